/* Shared by the files of baselines. */
#ifndef SIM_STUDY_BASELINE_BASELINE_INTERNAL_H
#define SIM_STUDY_BASELINE_BASELINE_INTERNAL_H

#include "sim/format/stored_json.h"
#include "sim/report/findings/finding_list.h"
#include "sim/study/baseline/baseline.h"

enum { BASELINE_FORMAT = 1 };

/* A baseline as read from its file: the tree has the structure that baseline_add writes. */
struct baseline {
    struct stored_json stored;
    uint64_t first, last;       /* range of seeds */
    const char *const *metrics; /* metrics to compare; none: the default ones */
    uint32_t metric_count;
    size_t scenarios; /* number of scenarios that are compared in total; 0: only this one */
};

void baseline_add_finding(struct baseline_result *result, enum baseline_change change, const char *metric,
                          const char *window, double was, double is);

/* The entry of the store's scenario: by its name, its file, or else its content. NULL: the baseline has none. */
const cJSON *baseline_find_kept(const struct baseline *baseline, struct store *store);
bool baseline_is_changed(const struct baseline *baseline, const cJSON *kept, struct store *store,
                         const struct scenario *scenario);

/* ---- baseline_scope.c and baseline_guarantees.c ---- */

void baseline_put_scope(struct json_writer *json, const struct scenario *scenario);
void baseline_put_guarantees(struct json_writer *json, const struct scenario *scenario);
void baseline_compare_guarantees(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope);

bool baseline_check_conditions(struct stored_json *stored, const cJSON *scenario); /* an older baseline has none */

/* ---- baseline_expectations.c ---- */

void baseline_put_expectations(struct json_writer *json, const struct scenario *scenario);
bool baseline_check_expectations(struct stored_json *stored, const cJSON *scenario); /* an older baseline has none */
/* Call it when `scope` knows which faults have other names. */
void baseline_compare_expectations(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope);

/* ---- baseline_survival.c ---- */

void baseline_put_survival(struct json_writer *json, const struct scenario *scenario);
bool baseline_check_survival(struct stored_json *stored, const cJSON *scenario); /* an older baseline has none */
void baseline_compare_survival(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope);

/* ---- baseline_warnings.c ---- */

void baseline_put_known_warnings(struct json_writer *json);
void baseline_put_warnings(struct json_writer *json, const struct findings *pool);
/* `kept` is the scenario's entry in the baseline. */
void baseline_compare_warnings(const struct baseline *baseline, const cJSON *kept, const struct findings *pool,
                               struct baseline_result *result);

#endif
