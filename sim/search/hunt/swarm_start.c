/* Seeds that start from a shipped scenario. Their authors have arranged what random draws seldom find: regions, several
 * workloads, other dependencies, or faults in just the order that breaks a careless protocol.
 *
 * The model's scenarios take turns. In one round they keep their own faults, and in the next they get drawn ones. */
#include "sim/format/json.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/derive.h"
#include "sim/search/hunt/swarm_internal.h"
#include "sim/search/hunt/swarm_values.h"

#include <string.h>

enum { MOST_SETTINGS = 64, LEAST_TURNS = 10 }; /* a model with few scenarios spends fewer seeds on them */

static const struct swarm_start *choose_start(const struct swarm_options *options, uint64_t seed, uint64_t *round) {
    uint64_t count = 0;
    for (const struct swarm_start *each = options->starts; each->model != NULL; each++) {
        count += strcmp(each->model, options->model->name) == 0;
    }
    uint64_t turns = count > LEAST_TURNS ? count : LEAST_TURNS, turn = seed / SWARM_TURN % turns;
    if (turn >= count) {
        return NULL;
    }
    const struct swarm_start *start = options->starts;
    while (strcmp(start->model, options->model->name) != 0 || turn-- > 0) {
        start++;
    }
    *round = seed / SWARM_TURN / turns;
    return start;
}

/* NULL if the user's settings do not fit the scenario. */
static struct scenario *read_start(const struct swarm_options *options, const struct swarm_start *start) {
    struct text errors = {0}, texts[MOST_SETTINGS] = {{0}};
    const char *sets[MOST_SETTINGS];
    struct scenario_options reading = {.models = options->models, .sets = sets, .set_count = options->param_count};
    for (uint32_t i = 0; i < options->param_count; i++) {
        text_add(&texts[i], "systems.%s.params.%s", start->system, options->params[i]);
        sets[i] = texts[i].bytes;
    }
    struct scenario *scenario = scenario_parse(start->text, strlen(start->text), "drawn.json", &reading, &errors);
    for (uint32_t i = 0; i < options->param_count; i++) {
        text_free(&texts[i]);
    }
    text_free(&errors);
    return scenario;
}

/* Whether the user has set more than a deliberate bug. */
static bool is_altered(const struct swarm_options *options) {
    bool has_more = false;
    for (uint32_t i = 0; i < options->param_count; i++) {
        has_more = has_more || strncmp(options->params[i], "bug=", strlen("bug=")) != 0;
    }
    return has_more;
}

/* The kinds of faults under which a store or a queue keeps its data. Other systems have none to lose. */
static uint32_t kinds_survived(const struct system_config *system) {
    const struct model *model = system->model;
    uint32_t kinds = (model->operations & (1u << OP_WRITE | 1u << OP_SEND)) == 0 ? UINT32_MAX : 0;
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        bool keeps_data = strcmp(claim->check, "linearizable") == 0 || strcmp(claim->check, "at-least-once") == 0;
        if (keeps_data && (model->claim_stands == NULL || model->claim_stands(claim, system->params, system->nodes))) {
            kinds |= swarm_kinds_borne(claim);
        }
    }
    return kinds;
}

/* The checks that the models claim under the scenario's own faults. Invariants always count; other checks only if the
 * author has asked for them, because their claims may have conditions on clients and times. */
static cJSON *list_checks(const struct swarm *swarm, const struct scenario *start) {
    cJSON *expect = cJSON_CreateArray();
    for (const struct check *check = checks; check->name != NULL; check++) {
        bool is_asked = swarm_find_given(json_get(swarm->root, "expect"), check->name) != NULL;
        bool counts = swarm_has_to_end(check) ? is_asked && !is_altered(swarm->options)
                                              : is_asked || check->evidence == CHECK_PROBES;
        if (counts && claimed_holds(start, check->name)) {
            cJSON *wanted = cJSON_CreateObject();
            cJSON_AddStringToObject(wanted, "check", check->name);
            cJSON_AddItemToArray(expect, wanted);
        }
    }
    return expect;
}

static struct scenario *with_own_faults(const struct swarm_options *options, uint64_t seed,
                                        const struct scenario *start, struct text *errors) {
    struct swarm swarm = {.options = options, .seed = seed, .profile = swarm_profiles, .root = derive_tree(start)};
    struct text text = {0};
    cJSON_ReplaceItemInObjectCaseSensitive(swarm.root, "expect", list_checks(&swarm, start));
    swarm_add_seed(&swarm);
    json_print(swarm.root, &text);
    struct scenario *scenario = scenario_parse(text.bytes, text.length, "drawn.json",
                                               &(struct scenario_options){.models = options->models}, errors);
    text_free(&text);
    cJSON_Delete(swarm.root);
    return scenario;
}

static struct scenario *vary(const struct swarm_options *options, uint64_t seed, const struct scenario *start,
                             const char *hunted, bool prefers_own, const struct profile **profile,
                             struct text *errors) {
    const struct swarm_options as_given = {.models = options->models, .scenario = start->resolved};
    /* The scenario's timeouts were not chosen for other faults. */
    struct swarm swarm = {
        .options = &as_given, .seed = seed, .profile = swarm_profiles, .is_from_start = true, .has_odd_value = true};
    for (uint32_t i = 0; i < start->system_count; i++) {
        swarm.forbidden |= strcmp(start->systems[i].name, hunted) != 0 ? ~kinds_survived(&start->systems[i]) : 0;
    }
    bool keeps_faults = swarm.forbidden == UINT32_MAX || (prefers_own && start->fault_count > 0);
    if (keeps_faults) {
        return with_own_faults(options, seed, start, errors);
    }
    struct scenario *scenario = swarm_complete(&swarm, errors);
    *profile = swarm.profile;
    return scenario;
}

struct scenario *swarm_draw_from_start(const struct swarm_options *options, uint64_t seed,
                                       const struct profile **profile) {
    uint64_t round = 0;
    bool is_due = options->starts != NULL && seed % SWARM_TURN == SWARM_TURN / 2 && swarm_is_plain(options) &&
                  !options->goes_beyond && options->param_count <= MOST_SETTINGS;
    const struct swarm_start *chosen = is_due ? choose_start(options, seed, &round) : NULL;
    struct scenario *start = chosen != NULL ? read_start(options, chosen) : NULL, *scenario = NULL;
    /* With other parameters, a model may need other dependencies. */
    if (start != NULL && !claimed_is_unknown(start) && (start->system_count == 1 || !is_altered(options))) {
        struct text errors = {0};
        scenario = vary(options, seed, start, chosen->system, round % 2 == 0, profile, &errors);
        text_free(&errors);
    }
    scenario_free(start);
    if (scenario != NULL && scenario->expectation_count == 0) { /* nothing is claimed, so the seed would be wasted */
        scenario_free(scenario);
        return NULL;
    }
    return scenario;
}
