#include "sim/search/hunt/swarm.h"

#include "sim/base/hash.h"
#include "sim/base/maths.h"
#include "sim/check/progress/majority.h"
#include "sim/check/progress/progress.h"
#include "sim/check/progress/stability.h"
#include "sim/format/json.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/run.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/guess.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/hunt/bounded/bounded_faults.h"
#include "sim/search/hunt/swarm_internal.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Draws ---- */

struct draw swarm_topic(const struct swarm *swarm, const char *topic) {
    return draw_at(draw_key(swarm->seed, DRAW_SWARM, hash_text(topic)), swarm->attempt);
}

bool swarm_chance(struct draw *draw, double probability) {
    return draw_unit(draw) < probability;
}

double swarm_log_uniform(struct draw *draw, double low, double high) {
    return low * maths_exp(draw_unit(draw) * maths_log(high / low));
}

double swarm_round(double value) {
    double unit = 1;
    while (value / unit >= 100) {
        unit *= 10;
    }
    return (double)(int64_t)(value / unit + 0.5) * unit;
}

sim_time swarm_time(struct draw *draw, double low_ms, double high_ms) {
    return (sim_time)swarm_round(swarm_log_uniform(draw, low_ms * 1e6, high_ms * 1e6));
}

/* ---- Parameters that are set ---- */

static bool sets(const char *setting, const char *parameter) {
    size_t length = strlen(parameter);
    return strncmp(setting, parameter, length) == 0 && setting[length] == '=';
}

const char *swarm_next_setting(const char **at, size_t *length) {
    if (*at == NULL || **at == '\0') {
        return NULL;
    }
    const char *setting = *at;
    *length = strcspn(setting, " ");
    *at += *length + strspn(setting + *length, " ");
    return setting;
}

/* Parameters of the boundary that the run crosses, or near which it stays. */
static const char *boundary_params(const struct swarm *swarm) {
    const struct boundary *boundary = swarm->edge != NULL ? swarm->edge : swarm->options->boundary;
    return boundary != NULL ? boundary->params : NULL;
}

/* The last setting wins, so the user's settings override the boundary's. */
const char *swarm_setting(const struct swarm *swarm, const char *parameter) {
    const struct swarm_options *options = swarm->options;
    const char *at = boundary_params(swarm), *setting, *found = NULL;
    size_t length;
    while ((setting = swarm_next_setting(&at, &length)) != NULL) {
        found = sets(setting, parameter) ? setting : found;
    }
    for (uint32_t i = 0; i < options->param_count; i++) {
        found = sets(options->params[i], parameter) ? options->params[i] : found;
    }
    return found != NULL ? found + strlen(parameter) + 1 : NULL;
}

bool swarm_is_set(const struct swarm *swarm, const char *parameter) {
    return swarm_setting(swarm, parameter) != NULL;
}

cJSON *swarm_parameter(const struct swarm *swarm, const char *name) {
    const struct parameter *parameter = swarm->options->model->parameters;
    while (parameter != NULL && parameter->name != NULL && strcmp(parameter->name, name) != 0) {
        parameter++;
    }
    if (parameter == NULL || parameter->name == NULL) {
        return NULL;
    }
    const cJSON *system = json_get(json_get(swarm->root, "systems"), swarm->systems[0].name);
    const cJSON *drawn = json_get(json_get(system, "params"), name);
    const char *set = swarm_setting(swarm, name);
    if (set == NULL) {
        return drawn != NULL ? cJSON_Duplicate(drawn, true) : cJSON_Parse(parameter->preset);
    }
    cJSON *value = cJSON_ParseWithOpts(set, NULL, true);
    return value != NULL ? value : cJSON_CreateString(set);
}

/* ---- The scenario ---- */

void swarm_add_seed(const struct swarm *swarm) {
    cJSON_DeleteItemFromObjectCaseSensitive(swarm->root, "tie_salt");
    derive_set_seed(swarm->root, swarm->seed);
    struct draw draw = swarm_topic(swarm, "ties");
    if (swarm_chance(&draw, 0.5)) {
        cJSON_AddNumberToObject(swarm->root, "tie_salt", (double)draw_between(&draw, 1, 1000000));
    }
}

/* Long enough to reveal endless elections. */
#define MINORITY_OUTAGE (STABILITY_SETTLES + 3 * SIM_SECOND)

/* Extra run time to detect stuck work: something counts as stuck only a minute after the faults have ended. */
#define PATIENCE (130 * SIM_SECOND)

/* Counters and sets are read once more at the end: after 5 s without faults, and two deadlines before the end. */
#define FINAL_READS (20 * SIM_SECOND)

bool swarm_lingers(const struct model *model) {
    return (model->operations & (1u << OP_LOAD | 1u << OP_ORDER)) != 0;
}

bool swarm_is_patient(const struct swarm *swarm) {
    return swarm->profile->need == CHECK_NEEDS_PATIENCE;
}

uint32_t swarm_replicated_operations(const struct model *model) {
    const uint32_t served = model->operations & (1u << OP_SUM | 1u << OP_ELEMENTS | 1u << OP_ECHO);
    const bool is_store = (model->operations & 1u << OP_WRITE) != 0 && check_claimed_by(model, "set-complete") == NULL;
    return is_store && served == 1u << OP_ELEMENTS ? 0 : served;
}

static bool uses_sets(const struct swarm *swarm) {
    const struct check *wanted = swarm->wanted != NULL ? check_find(swarm->wanted->check) : NULL;
    return wanted != NULL && wanted->family == CHECK_SETS && swarm_replicated_operations(swarm->options->model) == 0;
}

/* How much longer the run must go on without clients, until the model's work is over and has been read. */
static sim_time time_to_settle(const struct swarm *swarm) {
    const struct model *model = swarm->options->model;
    sim_time time = 0;
    if (swarm_lingers(model)) {
        time += swarm->profile->waits_for_posts ? 2 * REDELIVERY : REDELIVERY;
    }
    if (swarm->has_sets || (swarm_replicated_operations(model) & (1u << OP_SUM | 1u << OP_ELEMENTS)) != 0) {
        time += FINAL_READS;
    }
    return time;
}

/* A run has a storm, perhaps the outage of a minority, a time to recover, and a quiet period. */
static void draw_times(struct swarm *swarm) {
    const struct profile *profile = swarm->profile;
    struct draw draw = swarm_topic(swarm, "times");
    swarm->scale = swarm_chance(&draw, 0.6) ? 1 : swarm_round(swarm_log_uniform(&draw, 50, 200)) / 100;
    swarm->scale = swarm_keeps_presets(swarm) ? 1 : swarm->scale; /* repairs take their default time */
    const double storm_s = (double)draw_between(&draw, 6, 12) * swarm->scale;
    const sim_time calm = (sim_time)(70 * swarm->scale) * 100 * SIM_MILLISECOND;
    swarm->has_sets = uses_sets(swarm);
    swarm->loses_node = profile->need == CHECK_NEEDS_LOSS;
    swarm->cuts_for_good = profile->need == CHECK_NEEDS_LASTING_CUT;
    swarm->is_overloaded = profile->stops_clients_early || profile->is_small; /* small batches clear a backlog slowly */
    swarm->faults_end = (sim_time)(storm_s * 10) * 100 * SIM_MILLISECOND;
    if (profile->ending != ENDING_NONE) {
        swarm_draw_end_of_faults(swarm);
    }
    swarm->minority_outage = profile->has_minority_outage ? MINORITY_OUTAGE : 0;
    swarm->quiet_period = calm / 2 + time_to_settle(swarm);
    swarm->end = swarm->faults_end + swarm->minority_outage + calm / 2 + swarm->quiet_period;
    swarm->end += swarm->loses_node ? DETECTION_BOUND : 0;
    swarm->end += swarm_is_patient(swarm) ? PATIENCE : 0;
    if (profile->stops_clients_early) {
        swarm->quiet_period = swarm->end - (sim_time)((0.3 + 0.6 * draw_unit(&draw)) * (double)swarm->faults_end);
    }
}

static void make_from_model(struct swarm *swarm) {
    char title[128];
    snprintf(title, sizeof title, "Random faults %" PRIu64 " for %s", swarm->seed, swarm->options->model->name);
    cJSON_AddStringToObject(swarm->root, "defaults", DEFAULTS_TEXTBOOK); /* it draws all that matters */
    cJSON_AddStringToObject(swarm->root, "title", title);
    draw_times(swarm);
    json_set_time(swarm->root, "duration", swarm->end);
    double bound = swarm_preset_drift_bound(swarm->options->model);
    for (const struct model_use *use = swarm->options->model->uses; use != NULL && use->name != NULL; use++) {
        const struct model *used = swarm_find_used(swarm->options, use);
        double other = used != NULL ? swarm_preset_drift_bound(used) : bound;
        bound = other < bound ? other : bound;
    }
    swarm_allow_drift(swarm, bound);
    swarm_draw_systems(swarm);
    swarm_draw_network(swarm);
    swarm_draw_workload(swarm);
    if (swarm->profile->draw_load != NULL) {
        swarm->profile->draw_load(swarm);
        return;
    }
    swarm_draw_homes(swarm);
    swarm_draw_surroundings(swarm);
}

/* Reads the scenario as drawn so far, with the parameters of the user and of the boundary. Only the last attempt gets
 * messages, because these need a text to point into. */
static struct scenario *read_drawn(const struct swarm *swarm, bool is_draft, struct text *errors) {
    const struct swarm_options *options = swarm->options;
    struct text text = {0}, sets[64] = {{0}};
    const char *settings[64], *setting;
    const char *at = boundary_params(swarm);
    uint32_t count = 0;
    size_t length;
    while (options->model != NULL && count < 64 && (setting = swarm_next_setting(&at, &length)) != NULL) {
        text_add(&sets[count++], "systems.%s.params.%.*s", swarm_hunted_name(options->model), (int)length, setting);
    }
    for (uint32_t i = 0; options->model != NULL && i < options->param_count && count < 64; i++) {
        text_add(&sets[count++], "systems.%s.params.%s", swarm_hunted_name(options->model), options->params[i]);
    }
    for (uint32_t i = 0; swarm->behind != NULL && i < swarm->behind->param_count && count < 64; i++) {
        text_add(&sets[count++], "systems.%s.params.%s", swarm->behind_name, swarm->behind->params[i]);
    }
    for (uint32_t i = 0; i < count; i++) {
        settings[i] = sets[i].bytes;
    }
    if (options->model == NULL) {
        guesses_keep_unchanged(swarm->root, options->scenario);
    }
    const struct scenario_options reading = {.models = options->models,
                                             .sets = settings,
                                             .set_count = count,
                                             .is_draft = is_draft,
                                             .is_resolved = options->model != NULL};
    const char *path = options->scenario_path != NULL ? options->scenario_path : "drawn.json";
    struct scenario *scenario = scenario_of_tree(swarm->root, path, &reading);
    if (scenario == NULL && swarm->attempt + 1 == SWARM_MOST_ATTEMPTS) {
        json_print(swarm->root, &text);
        text_add(&text, "\n");
        scenario = scenario_parse(text.bytes, text.length, path, &reading, errors);
    }
    text_free(&text);
    for (uint32_t i = 0; i < count; i++) {
        text_free(&sets[i]);
    }
    return scenario;
}

/* Draws the faults, and stops clients early enough if replicas are to be compared. A check is not judged if this run
 * leaves no time for it. */
static void draw_fault_schedule(struct swarm *swarm, const struct scenario *draft, const cJSON *expected) {
    swarm_draw_added(swarm, DRAWING_SETTINGS, draft, expected);
    if (swarm_draw_added(swarm, DRAWING_SCHEDULE, draft, expected)) {
        return;
    }
    bounded_faults_choose(swarm, draft);
    if (swarm->profile->ending != ENDING_NONE && swarm_draw_ending(swarm, draft, expected)) {
        return;
    }
    swarm->cuts_for_good = swarm->cuts_for_good && !swarm->has_odd_value && !swarm->is_overloaded && !swarm->is_rare &&
                           majority_clients_move(&draft->workloads[0].policy) &&
                           swarm_claims_what_needs(swarm, draft, CHECK_NEEDS_LASTING_CUT);
    if (swarm->cuts_for_good) {
        swarm->end += majority_usual_limit(&draft->systems[0]);
        json_set_time(swarm->root, "duration", swarm->end);
    }
    if (swarm->profile->stops_clients_early || draft->design != NULL ||
        swarm_claims_what_needs(swarm, draft, CHECK_NEEDS_SILENCE) ||
        swarm_claims_what_needs(swarm, draft, CHECK_NEEDS_CATCHING_UP) || claimed_is_unknown(draft)) {
        swarm_stop_clients(swarm);
    }
    swarm_find_limits(swarm, draft);
    if (swarm->is_bounded) {
        bounded_faults_draw(swarm, draft);
    } else if (!swarm_draw_added(swarm, DRAWING_FAULTS, draft, expected)) {
        swarm_draw_faults(swarm);
        if (swarm->options->model == NULL && swarm->scale > 1) { /* the usual mix seldom outlasts a failover */
            swarm_draw_long_faults(swarm, 2);
            swarm_draw_failover(swarm, run_failover_time(draft));
        }
    }
    if (swarm_claims_what_needs(swarm, draft, CHECK_NEEDS_LULL) && swarm->minority_outage > 0) {
        swarm_draw_minority_outage(swarm);
    }
    swarm->loses_node = swarm->loses_node && !swarm->has_odd_value && /* the failure may not be noticed in time */
                        swarm_claims_what_needs(swarm, draft, CHECK_NEEDS_LOSS);
    if (swarm->loses_node) {
        swarm_draw_loss(swarm);
    }
    if (swarm->cuts_for_good) {
        swarm_draw_lasting_cut(swarm, draft);
    }
}

/* Nothing that is drawn later depends on single arrivals, and a workload can have hundreds. So a draft has the first.
 */
static struct scenario *read_draft(const struct swarm *swarm, struct text *errors) {
    const cJSON *arrivals = json_get(json_get(swarm->root, "workload"), "extra_operations");
    if (!cJSON_IsArray(arrivals) || arrivals->child == NULL) {
        return read_drawn(swarm, true, errors);
    }
    cJSON *first = arrivals->child, *others = first->next;
    first->next = NULL;
    struct scenario *draft = read_drawn(swarm, true, errors);
    first->next = others;
    return draft;
}

/* If the gaps are drawn, this is the mean. */
static double count_occurrences(const struct fault_config *fault, sim_time duration) {
    if (fault->schedule == FAULT_EVERY && fault->count > 0) {
        return fault->count;
    }
    const sim_time gap = fault->schedule == FAULT_EVERY ? fault->every : fault->mean_gap;
    return gap > 0 ? 1 + (double)duration / (double)gap : 1;
}

static bool may_break_skew(const struct scenario *scenario, const struct check *check) {
    double jumps = 0;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        jumps += it->kind == FAULT_CLOCK_JUMP ? fabs((double)it->by) * count_occurrences(it, scenario->duration) : 0;
    }
    for (uint32_t i = 0; i < scenario->system_count && jumps > 0; i++) {
        const char *parameter = assumption_skew_parameter(&scenario->systems[i], check);
        if (parameter != NULL && jumps >= (double)traits_integer(&scenario->systems[i], parameter)) {
            return true;
        }
    }
    return false;
}

/* Removes the checks that assume closer clocks than the scenario's jumps allow, if these all hit one node. Laws assume
 * nothing, so they stay. Returns whether it has removed any. */
static bool drop_skewed_checks(const struct scenario *scenario, cJSON *expect) {
    const int before = cJSON_GetArraySize(expect);
    for (int i = before; i-- > 0;) {
        const char *name = cJSON_GetStringValue(json_get(cJSON_GetArrayItem(expect, i), "check"));
        const struct check *check = name != NULL ? check_find(name) : NULL;
        if (check != NULL && may_break_skew(scenario, check)) {
            cJSON_DeleteItemFromArray(expect, i);
        }
    }
    return cJSON_GetArraySize(expect) < before;
}

static struct scenario *attempt(struct swarm *swarm, struct text *errors) {
    const struct swarm_options *options = swarm->options;
    swarm->root = options->model != NULL ? cJSON_CreateObject() : cJSON_Parse(options->scenario);
    swarm->system_count = 0;
    swarm->other = NULL;
    swarm->operation_s = 0;
    cJSON *given = cJSON_DetachItemFromObjectCaseSensitive(swarm->root, "expect");
    if (options->model != NULL) {
        make_from_model(swarm);
    } else if (swarm_has_servers(swarm)) {
        cJSON_DeleteItemFromObjectCaseSensitive(swarm->root, "vary");
    } else {
        swarm_take_scenario(swarm, given);
    }
    struct scenario *draft = read_draft(swarm, errors), *scenario = NULL;
    bool is_refitted =
        draft != NULL && options->model != NULL && (swarm_fit_value(swarm, draft) || swarm_fit_claim(swarm, draft));
    if (draft != NULL && !is_refitted && swarm_is_at_edge(swarm, draft) && swarm_has_claim(swarm, draft)) {
        swarm_add_seed(swarm);
        swarm_draw_transport(swarm, draft);
        draw_fault_schedule(swarm, draft, given);
        swarm_add_expectations(swarm, draft, given);
        scenario = read_drawn(swarm, false, errors);
        const bool obeys_claims = scenario != NULL && options->model != NULL && options->boundary == NULL;
        if (obeys_claims && drop_skewed_checks(scenario, cJSON_GetObjectItemCaseSensitive(swarm->root, "expect"))) {
            scenario_free(scenario);
            scenario = read_drawn(swarm, false, errors);
        }
    }
    scenario_free(draft);
    cJSON_Delete(given);
    cJSON_Delete(swarm->root);
    return scenario;
}

struct scenario *swarm_complete(struct swarm *swarm, struct text *errors) {
    size_t before = errors->length;
    struct scenario *scenario = NULL;
    while (scenario == NULL && swarm->attempt < SWARM_MOST_ATTEMPTS) {
        bool was_fitted = swarm->fitted != NULL;
        swarm->edge = swarm_keeps_presets(swarm) ? NULL : swarm->edge;
        swarm->tried = swarm_keeps_presets(swarm) ? NULL : swarm->tried;
        errors->length = before;
        scenario = attempt(swarm, errors);
        if (was_fitted || swarm->fitted == NULL) { /* otherwise repeat the same draws with the fitted parameters */
            cJSON_Delete(swarm->fitted);
            swarm->fitted = NULL;
            swarm->attempt++;
        }
    }
    if (scenario != NULL) {
        errors->length = before;
    }
    return scenario;
}

bool swarm_has_goals(const struct swarm_options *options) {
    return options->goals != NULL && strcmp(options->goals, "[]") != 0;
}

bool swarm_is_plain(const struct swarm_options *options) {
    return options->model != NULL && options->boundary == NULL && !swarm_has_goals(options);
}

struct scenario *swarm_draw_anew(const struct swarm_options *options, uint64_t seed, const struct profile **profile,
                                 struct text *errors) {
    struct swarm swarm = {.options = options, .seed = seed, .profile = swarm_profiles};
    struct swarm_options front;
    swarm_choose_value(&swarm);
    if (swarm.tried == NULL) {
        swarm_choose_front(&swarm, &front);
    }
    if (options->model != NULL) {
        swarm_choose_profile(&swarm, NULL);
    }
    if (swarm.tried == NULL) {
        swarm_choose_edge(&swarm); /* chosen only once; parameters that do not fit the boundary are drawn again */
        swarm_choose_claim(&swarm);
    }
    struct scenario *scenario = swarm_complete(&swarm, errors);
    *profile = swarm.profile;
    return scenario;
}

struct scenario *swarm_draw_seed(const struct swarm_options *options, uint64_t seed, bool *has_ending,
                                 struct text *errors) {
    const struct profile *profile = swarm_profiles;
    struct scenario *scenario = options->model != NULL ? swarm_draw_from_start(options, seed, &profile)
                                                       : swarm_draw_from_own_faults(options, seed);
    if (scenario == NULL) {
        scenario = swarm_draw_anew(options, seed, &profile, errors);
    }
    *has_ending = scenario != NULL && profile->ending != ENDING_NONE;
    return scenario;
}

struct scenario *swarm_draw(const struct swarm_options *options, uint64_t seed, struct text *errors) {
    bool has_ending;
    return swarm_draw_seed(options, seed, &has_ending, errors);
}
