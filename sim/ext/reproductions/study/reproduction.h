/* Reproductions: compare our figures with published ones, or with closed forms.
 *
 * A reproduction is a folder with `reproduction.json` and its scenarios. The file names experiments (sweeps of a
 * scenario) and figures (one number of an experiment with its interval, and what it is compared with). Three files are
 * generated beside it, and depend only on version, files and models: README.md has the figures as a table and a
 * conclusion; figures.csv has one line per figure, for charts; samples.csv has one line per run, with the metrics that
 * the experiments name under "samples". The folder's parent has README.md, with a table of all scores, and
 * host-times.tsv, the only file that differs between machines. Finished runs are stored in NAME/runs/EXPERIMENT.db
 * (sim/study/sweep/store.h), from which an interrupted reproduction continues. */
#ifndef SIM_STUDY_REPRODUCTION_REPRODUCTION_H
#define SIM_STUDY_REPRODUCTION_REPRODUCTION_H

#include "sim/base/arena.h"
#include "sim/ext/reproductions/statistics/theory.h"
#include "sim/format/json_write.h"
#include "sim/study/sweep/points.h"
#include "sim/study/sweep/sweep.h"

/* Confidence level of all intervals here: in tables of a hundred correct figures, one table in ten has a figure outside
 * its interval. */
#define REPRODUCTION_LEVEL 0.999

struct experiment {
    const char *name, *scenario; /* `scenario` is a path relative to the working directory */
    const char **sets;
    uint32_t set_count;
    struct grid grid;
    uint64_t first, last, quick_last; /* ranges of seeds */
    const char **quick_sets;          /* replaces `sets` for a quick run: all of `sets`, plus further settings */
    uint32_t quick_set_count;
    const struct study_metric *extra;       /* an additional study metric; NULL means none */
    const char **samples, **sample_windows; /* metrics for samples.csv */
    uint32_t sample_count;
    const char **kept; /* names of metrics that the figures and samples need; ends with NULL */
};

enum statistic {
    STATISTIC_MEAN,     /* mean over the runs; interval by Student's t */
    STATISTIC_RMS,      /* root mean square over the runs; interval by Student's t on the squares */
    STATISTIC_QUANTILE, /* quantile over the runs; interval from order statistics */
    STATISTIC_MAX,      /* maximum of all runs; no interval */
    STATISTIC_SHARE,    /* share of the runs whose value is above a limit; Wilson interval */
    STATISTIC_HELD      /* share of the runs in which a check held; Wilson interval */
};

enum comparison {
    COMPARISON_EQUAL,   /* the interval should contain the given figure */
    COMPARISON_ABOVE,   /* the whole interval should lie above it */
    COMPARISON_BELOW,   /* the whole interval should lie below it */
    COMPARISON_DIFFERS, /* the interval should not contain it: "because" says why */
    COMPARISON_BESIDE   /* both are shown but not compared, because the source omits something: "because" says what */
};

struct figure {
    const char *name;
    uint32_t experiment;
    uint64_t point; /* point in the experiment's grid */
    const char *metric, *window;
    enum statistic statistic;
    double quantile, above; /* for STATISTIC_QUANTILE and STATISTIC_SHARE */
    enum comparison comparison;
    bool has_given;
    double given;                /* the published figure, or that of the closed form */
    const struct theory *theory; /* NULL: published */
    double arguments[THEORY_MOST_ARGUMENTS];
    double precision; /* largest half width of the interval, as a share of the value */
    const char *unit; /* "ms", "s", "%", "" */
    const char *because;
    /* Its cell in the page's matrix, which it uses instead of a table line; NULL means none. */
    const char *row, *column;
};

struct reproduction {
    const char *name, *folder; /* "mm1", "results/mm1" */
    const char *title, *question, *source, *says;
    struct experiment *experiments;
    uint32_t experiment_count;
    struct figure *figures;
    uint32_t figure_count;
    struct arena arena; /* owns all of the above */
};

/* On failure, returns NULL with messages of the form "file:line:column: ...". */
struct reproduction *reproduction_read(const char *folder, const char *name, const struct model_list *models,
                                       struct text *errors);
void reproduction_free(struct reproduction *reproduction);

/* ---- Figures ---- */

enum agreement {
    FINDING_AGREES,
    FINDING_CONTRADICTS,
    FINDING_OPEN,  /* there are too few runs to tell */
    FINDING_BESIDE /* the figure is shown for information only */
};

struct measured {
    struct estimate ours; /* without an interval: low and high are NaN */
    uint64_t runs;        /* number of runs that have a value */
    uint64_t example;     /* with STATISTIC_SHARE, the first seed whose value is not above the limit; 0: none */
    enum agreement finding;
};

/* Measures each figure, from the stores of the experiments. */
bool reproduction_measure(const struct reproduction *reproduction, struct store *const *stores,
                          struct measured *measured, struct text *error);

/* The worst finding: "contradicts" is worse than "open", and "open" is worse than "agrees". */
enum agreement reproduction_finding(const struct reproduction *reproduction, const struct measured *measured);

/* The number of runs behind each figure; 0 if the figures differ in that. */
uint64_t reproduction_common_runs(const struct reproduction *reproduction, const struct measured *measured);

/* Counts of figures. */
struct score {
    uint32_t bounds, bounds_held; /* a bound that holds is no agreement */
    uint32_t contradict;
    uint32_t given, inside; /* figures with a value, judged or not; those whose interval contains it */
    double furthest;        /* their largest difference, as a share of the given value */
};

struct score reproduction_score(const struct reproduction *reproduction, const struct measured *measured);

/* ---- Generated files ---- */

/* A value in the figure's unit, "50.21 ms", with as many digits as the interval (low to high) supports; NaN: "-". */
void figure_show(const struct figure *figure, double value, const struct estimate *interval, struct text *out);
/* The same without the unit. */
void figure_show_number(const struct figure *figure, double value, const struct estimate *interval, struct text *out);

const char *finding_word(enum agreement finding); /* "agrees", "contradicts", ... */
/* For readers: the same, except that only a match with a value is called agreement. */
const char *figure_finding_words(const struct figure *figure, enum agreement finding);
bool figure_has_bound(const struct figure *figure);

/* These write the matrix of the figures that have a cell, and the commands that run its examples. Both write nothing if
 * there are no such figures. `notes[i]` is the number of the reason why figure i is not judged; 0: it is judged. */
void reproduction_matrix(const struct reproduction *reproduction, const struct measured *measured,
                         const uint32_t *notes, struct text *out);
void reproduction_commands(const struct reproduction *reproduction, const struct measured *measured, struct text *out);
void reproduction_page(const struct reproduction *reproduction, const struct measured *measured, struct text *out);
void reproduction_figures_csv(const struct reproduction *reproduction, const struct measured *measured,
                              struct text *out);
/* Nothing is added if no experiment has samples. */
bool reproduction_samples_csv(const struct reproduction *reproduction, struct store *const *stores, struct text *out,
                              struct text *error);

/* A row of the table of all reproductions. `score` is NULL if the reproduction has not been measured. */
void reproduction_index_row(const char *name, const char *title, const struct score *score, struct text *out);
/* Writes the page `around` with that table. It replaces an earlier table, or else goes before the first section. */
void reproduction_index(const char *around, const char *rows, struct text *out);

/* The figures as JSON, an object. */
void reproduction_json(const struct reproduction *reproduction, const struct measured *measured,
                       struct json_writer *json);

#endif
