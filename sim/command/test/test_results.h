/* The points of spacelike test, and their results in other forms than TAP. */
#ifndef SIM_COMMAND_TEST_TEST_RESULTS_H
#define SIM_COMMAND_TEST_TEST_RESULTS_H

#include "sim/command/base/additions.h"
#include "sim/command/base/paths.h"
#include "sim/report/findings/finding_list.h"

#define TEST_STOPPED "not run, because the tests were stopped"

/* One line of TAP: a scenario with a seed, an expectation over many seeds, or a design of a challenge. */
struct test_point {
    const char *path;
    size_t about; /* index of its scenario */
    struct option_list sets;
    bool has_seed;
    uint64_t seed;
    uint32_t expectation;                 /* index of an expectation over many seeds; UINT32_MAX: the scenario itself */
    uint64_t first, last;                 /* the seeds to run if the expectation names none */
    char *named_design;                   /* one of the file's "designs"; NULL: it has none */
    char *named_case, *case_setting;      /* one of its cases (cases.h), or NULL. Then it owns `sets`, which end so */
    struct text case_results;             /* of that case's runs (case_results.h) */
    const struct test_addition *addition; /* runs the point; NULL: the command itself does */
    uint64_t added_test;                  /* the number that the addition gave it */
    char *design_label;                   /* a design of a challenge, or a step of a job; NULL: it is neither */
    const char *skipped;                  /* reason for skipping it; NULL: it runs */
    bool is_done;
    bool is_repeat; /* a hunt that failed only by what an earlier point reports */
    enum exit_status status;
    double wall_s;
    char *brief;               /* for a comparison with the baseline: the first thing that failed; may be NULL */
    char *output;              /* diagnostics; for a scenario, they end with its findings */
    struct findings *findings; /* from findings_copy; NULL: the point is no run of a scenario */
};

/* A scenario's description of itself; NULL if the scenario cannot be read. */
struct about {
    char *title, *question;
};

struct test {
    uint64_t seed_count;     /* for each scenario, from its own seed on; 0: not given */
    struct option_list sets; /* as in a point */
    struct path_list files;
    struct about *abouts; /* one per file */
    size_t about_count;
    struct test_point *points;
    size_t point_count;
    size_t step_count;  /* the last points are those of a job's further steps (job.h) */
    struct text notes;  /* what these have to say besides failures */
    struct text totals; /* and their part of the last line */
    size_t printed;     /* number of points printed so far, in order */
    struct text told;   /* the findings that these have about the current design */
    bool with_large;
    bool with_all_designs;
    bool with_hashes;
    bool is_json; /* stdout gets JSON at the end, instead of TAP */
    bool is_job;
    bool is_terminal; /* stdout gets a summary at the end, instead of TAP */
    bool has_player;  /* the report can play back the failures */
    enum exit_status worst;
    size_t failed;
};

bool test_was_stopped(const struct test_point *point);

/* The label of a test point: "", "seed 7", "expectation 2 over its seeds"; free() it. */
char *test_label_of(const struct test_point *point);
struct scenario *test_read_scenario(const struct test_point *point, bool has_seed, uint64_t seed, struct text *errors);
/* With the seed that the point's result is about, which can be a later one than its own. */
struct scenario *test_read_reported(const struct test_point *point, struct text *errors);

/* The points of one scenario, or of one of its designs, with their findings pooled. */
struct test_pool {
    char *name;
    size_t first, count; /* of its points */
    struct findings *findings;
};
struct test_pools {
    struct test_pool *items;
    uint32_t count;
};
struct test_pools test_pools_of(const struct test *test);
void test_pools_free(struct test_pools *pools);

void test_print_summary(const struct test *test); /* test_summary.c */
enum exit_status test_write_junit(const struct test *test, const char *path);
/* `again` is the command line as it was typed. */
enum exit_status test_write_report(const struct test *test, const char *path, const char *again, double wall_s);
void test_tell_github(const struct test *test);
void test_print_json(const struct test *test, bool is_stopped);

static inline bool test_points_share_design(const struct test_point *one, const struct test_point *other) {
    return one->about == other->about &&
           (one->named_design == NULL || text_is_same(one->named_design, other->named_design));
}

#endif
