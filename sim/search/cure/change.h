/* The changes that a search for a cure tries. None touches the load, the expectations or a planted bug. Only a
 * new disk touches a fault. */
#ifndef SIM_SEARCH_CURE_CHANGE_H
#define SIM_SEARCH_CURE_CHANGE_H

#include "sim/format/json.h"
#include "sim/report/findings/finding_list.h"
#include "sim/scenario/scenario.h"

enum { CHANGE_MOST_STEPS = 2, CHANGE_MOST_HALVES = 20 };

/* What an operator would try first. */
enum change_rank {
    RANK_LIMIT,   /* a greater value of the limit that the finding names */
    RANK_USUAL,   /* a majority, or the default of a parameter that the scenario has changed */
    RANK_WRITTEN, /* another value of such a setting, or a level that the product names */
    RANK_MAIN,    /* the model says that the parameter decides answers */
    RANK_CLIENTS,
    RANK_OTHER,
    RANK_MOVE,
    RANK_HARDWARE
};

struct change {
    const char *const *sets; /* "path=value" each, as for --set */
    uint32_t set_count;
    /* Further settings that halve each changed duration. A change that fails with them has no margin. */
    const char *halves[CHANGE_MOST_HALVES];
    uint32_t half_count;
    const char *words;    /* "r 2, w 2" */
    const char *products; /* the product's own words: "consistency QUORUM"; "": they are not known */
    const char *family;   /* the same for changes that differ only in their size */
    uint32_t system;      /* that it changes, or whose clients it changes */
    uint32_t steps;       /* 1, or 2 for two changes together */
    const char *needs;    /* how fast a device must be, as a sentence; NULL: it changes none */
    enum change_rank rank;
    double size;      /* within its rank: about the logarithm of the factor */
    bool is_likely;   /* it is tried in the first round */
    bool is_switch;   /* it sets a flag or a choice, not an amount */
    bool is_foreign;  /* the product lacks one of its values, so it is left out */
    bool is_of_limit; /* it raises the limit that the finding names */
    bool ends_stall;  /* it replaces the disk that a fault slows, so that fault has no effect */
    /* With it, the system starts so late that the faults must come later by this time. The last `delay_sets` of its
     * settings do that to the scenario's own faults. */
    sim_time delay;
    uint32_t delay_sets;
    bool is_written; /* it is a parameter that the scenario sets */
};

/* All texts are in the arena. */
struct changes {
    struct arena *arena;
    struct change *items;
    uint32_t count, capacity;
};

/* The changes for this finding. Some may give no valid scenario. */
void changes_add_all(struct changes *changes, const struct scenario *scenario, const struct run_finding *finding);

bool change_comes_before(const struct change *one, const struct change *other);
bool change_overlaps(const struct change *one, const struct change *other); /* both set the same value */
/* One change, and then another one that was found for the scenario with the first. */
struct change change_join(struct arena *arena, const struct change *first, const struct change *second);

/* ---- For the files that find changes ---- */

void changes_add(struct changes *changes, const struct change *change);
void change_add_set(struct arena *arena, struct change *change, const char *set);
/* `written` is the system as the scenario's author wrote it, or NULL. */
void changes_add_parameters(struct changes *changes, const struct scenario *scenario, uint32_t system,
                            const cJSON *written, const struct finding_limit *limit);
/* Values in the product's own words. `changes` has those of the model's parameters, which it does not repeat. */
void changes_add_of_product(struct changes *changes, const struct scenario *scenario, uint32_t system);
void changes_add_machines(struct changes *changes, const struct scenario *scenario, uint32_t system);
void changes_add_devices(struct changes *changes, const struct scenario *scenario, uint32_t system);
void changes_add_new_disks(struct changes *changes, const struct scenario *scenario);
/* A change of a key of the system, still without settings. */
struct change change_of_system(struct arena *arena, const struct scenario *scenario, uint32_t system, const char *key,
                               const char *words);

enum { LADDER_MOST = 10, LIMIT_VALUES = 3 };
/* The value that has helped in a trial, and greater ones in case that has no margin. `step` is below LIMIT_VALUES. */
int64_t change_limit_value(const struct finding_limit *limit, int step);
/* Round values that are about 2, 5, 20 and 100 times as large as `value`, and as small. Returns their number. */
uint32_t change_ladder(int64_t value, int64_t values[LADDER_MOST]);
int64_t change_round(int64_t value);                         /* to the nearest of 1, 2, 5, 10, 20 and so on */
double change_distance(int64_t from, int64_t to);            /* as `size` */
const char *change_time(struct arena *arena, sim_time time); /* "200ms" */
const char *change_workload_path(struct arena *arena, const struct workload_config *workload); /* for --set */

#endif
