#include "sim/report/findings/missing_need.h"

#include "sim/analysis/service/cells.h"
#include "sim/analysis/survival/needs.h"
#include "sim/base/memory.h"
#include "sim/diagnose/limit_setting.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_DEPTH = 4, MOST_COUNT = 16 /* a greater count is not one of nodes */ };

/* A need that is not met. All zero: there is none. */
struct shortage {
    uint32_t up, count, least; /* of its nodes */
    uint32_t system;           /* that has it: the one that is called, or one that this uses */
    node_id first;             /* of its nodes */
};

static bool is_short(struct shortage shortage) {
    return shortage.up < shortage.least;
}

/* The way that lacks the fewest nodes explains most. A first leader that is gone explains least. */
static bool explains_more(struct shortage one, struct shortage other) {
    if ((one.count > 1) != (other.count > 1)) {
        return one.count > 1;
    }
    return one.least - one.up < other.least - other.up;
}

/* ---- Needs ---- */

static struct shortage find_shortage(struct needs *needs, uint32_t system, enum survival_request request, uint64_t lost,
                                     int depth);

static struct shortage find_in_way(struct needs *needs, const struct system_plan *plan, const struct way *way,
                                   uint64_t lost, int depth) {
    for (const struct threshold *it = way->needs; it < way->needs + way->need_count; it++) {
        struct shortage shortage = {.count = it->count,
                                    .least = it->least,
                                    .system = (uint32_t)(plan->system - needs->scenario->systems),
                                    .first = it->count > 0 ? plan->members[it->first] : NODE_NONE};
        for (uint32_t i = 0; i < it->count; i++) {
            shortage.up += (lost >> plan->members[it->first + i] & 1) == 0;
        }
        if (is_short(shortage)) {
            return shortage;
        }
    }
    for (uint32_t i = 0; i < way->use_count && depth < MOST_DEPTH; i++) {
        struct used_system used = way->uses[i];
        const struct use_config *use = needs_use(plan->system, 0, &used);
        const struct shortage shortage = find_shortage(needs, use->system, used.request, lost, depth + 1);
        if (is_short(shortage)) {
            return shortage;
        }
    }
    return (struct shortage){0};
}

static bool has_node_for(const struct system_plan *plan, const struct way *way, uint64_t lost) {
    for (uint32_t i = 0; way->is_at != NULL && i < plan->system->nodes; i++) {
        if (way->is_at[i] && (lost >> (plan->system->first_node + i) & 1) == 0) {
            return true;
        }
    }
    return way->is_at == NULL;
}

static struct shortage find_shortage(struct needs *needs, uint32_t system, enum survival_request request, uint64_t lost,
                                     int depth) {
    const struct system_plan *plan = needs_plan(needs, system, request);
    struct shortage best = {0};
    for (uint32_t i = 0; plan->is_told && i < plan->way_count; i++) {
        if (!has_node_for(plan, &plan->ways[i], lost)) {
            continue;
        }
        const struct shortage shortage = find_in_way(needs, plan, &plan->ways[i], lost, depth);
        if (!is_short(shortage)) {
            return shortage;
        }
        best = !is_short(best) || explains_more(shortage, best) ? shortage : best;
    }
    return best;
}

struct question {
    const struct scenario *scenario;
    uint32_t system;
    enum survival_request request;
    uint64_t down;
    const uint64_t *cuts;
};

static bool has_any_way(const struct system_plan *plan, uint64_t lost) {
    bool has_way = !plan->is_told || plan->way_count == 0;
    for (uint32_t i = 0; i < plan->way_count && !has_way; i++) {
        has_way = has_node_for(plan, &plan->ways[i], lost);
    }
    return has_way;
}

/* As the node sees it that is best off. `is_told` may be NULL. */
static struct shortage answer(const struct question *question, bool *is_told) {
    const struct system_config *system = &question->scenario->systems[question->system];
    struct needs *needs = needs_new(question->scenario);
    struct shortage best = {0};
    bool is_met = false;
    for (node_id node = system->first_node; node < system->first_node + system->nodes && !is_met; node++) {
        const uint64_t lost = question->down | question->cuts[node];
        if ((question->down >> node & 1) == 0 &&
            has_any_way(needs_plan(needs, question->system, question->request), lost)) {
            const struct shortage shortage = find_shortage(needs, question->system, question->request, lost, 0);
            is_met = !is_short(shortage);
            best = is_met || !is_short(best) || explains_more(shortage, best) ? shortage : best;
        }
    }
    if (is_told != NULL) {
        *is_told = needs_plan(needs, question->system, question->request)->is_told;
    }
    needs_free(needs);
    return best;
}

/* ---- The setting that demands it ---- */

/* Gives a switch its value number `step`, or lowers a count that far. False: there is no such value. */
static bool relax(const struct parameter *parameter, void *value, int step) {
    switch (parameter->type) {
    case PARAM_FLAG:
        *(bool *)value = !*(bool *)value;
        return step == 0;
    case PARAM_CHOICE:
        *(int32_t *)value = step;
        return parameter->choices[step] != NULL;
    case PARAM_COUNT:
        *(int64_t *)value -= 1 + step;
        return *(int64_t *)value < MOST_COUNT && (double)*(int64_t *)value >= parameter->low && *(int64_t *)value >= 0;
    default:
        return false;
    }
}

/* Whether the needs are met with another value of the parameter. */
static bool demands_it(const struct question *question, const struct parameter *parameter) {
    struct scenario other = *question->scenario;
    const struct system_config *system = &other.systems[question->system];
    const struct model *model = system->model;
    struct system_config *systems = memory_new(other.system_count, sizeof *systems);
    char *params = memory_new(model->params_bytes, 1);
    memcpy(systems, other.systems, other.system_count * sizeof *systems);
    systems[question->system].params = params;
    other.systems = systems;
    struct question relaxed = *question;
    relaxed.scenario = &other;
    bool is_met = false, has_value = true;
    for (int step = 0; has_value && !is_met; step++) {
        memcpy(params, system->params, model->params_bytes);
        has_value = relax(parameter, params + parameter->offset, step);
        bool is_valid =
            has_value && (model->check_params == NULL || model->check_params(params, system->nodes) == NULL);
        for (uint32_t i = 0; is_valid && model->check_use != NULL && i < system->use_count; i++) {
            const uint32_t used = system->uses[i].system;
            is_valid = used != UINT32_MAX || model->check_use(params, i, NULL) == NULL;
        }
        bool is_told = false;
        is_met = is_valid && !is_short(answer(&relaxed, &is_told)) && is_told;
    }
    free(params);
    free(systems);
    return is_met;
}

/* One that the scenario states comes first, and then the first of the model's table. "": none is enough. */
static struct phrase find_setting(const struct question *question) {
    const struct system_config *system = &question->scenario->systems[question->system];
    struct phrase first = {""};
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        if (text_is_same(it->name, "bug") || !demands_it(question, it)) {
            continue;
        }
        bool is_written;
        const struct phrase name = limit_setting_name(question->scenario, system, it->name, &is_written);
        if (is_written) {
            return name;
        }
        first = first.text[0] == '\0' ? name : first;
    }
    return first;
}

/* ---- Words ---- */

static struct phrase shortage_words(const struct question *question, struct shortage shortage) {
    assert(is_short(shortage));
    const struct system_config *system = &question->scenario->systems[shortage.system];
    const struct phrase setting = find_setting(question);
    const struct phrase demand = setting.text[0] != '\0' ? phrase_of(" because of %s", setting.text) : setting;
    if (shortage.count == 1) {
        return phrase_of("%s/%u is down or cut off, and no other node stands in%s", system->name,
                         shortage.first - system->first_node + 1, demand.text);
    }
    const struct phrase which = shortage.system != question->system
                                    ? phrase_of("nodes of %s, which it depends on,", system->name)
                                    : phrase_of(shortage.count < system->nodes ? "replicas" : "nodes");
    return phrase_of("%u of %u %s %s up and connected, and %u %s needed%s", shortage.up, shortage.count, which.text,
                     shortage.up == 1 ? "is" : "are", shortage.least, shortage.least == 1 ? "is" : "are", demand.text);
}

/* A shard has its copies on the nodes after its own. Such a store states no needs, because a copy may be unfit. */
static struct phrase coverage_words(const struct question *question) {
    const struct system_config *system = &question->scenario->systems[question->system];
    const uint32_t holders = 1 + (uint32_t)traits_integer(system, "copies");
    if (!traits_apply(&(struct traits){.model = system->model, .params = system->params}, "full_coverage=true")) {
        return (struct phrase){""};
    }
    for (uint32_t home = 0; home < system->nodes; home++) {
        uint32_t down = 0;
        for (uint32_t place = 0; place < holders; place++) {
            down += (uint32_t)(question->down >> (system->first_node + (home + place) % system->nodes) & 1);
        }
        if (down == holders) {
            bool is_written;
            return phrase_of("the shard of %s/%u has no primary, so all nodes refuse requests because of %s",
                             system->name, home + 1,
                             limit_setting_name(question->scenario, system, "full_coverage", &is_written).text);
        }
    }
    return (struct phrase){""};
}

/* The primaries of such a store watch each other, and one that hears no majority refuses requests. */
static struct phrase minority_words(const struct question *question) {
    const struct system_config *system = &question->scenario->systems[question->system];
    const struct traits traits = {.model = system->model, .params = system->params};
    if (traits_parameter(system->model, "full_coverage") == NULL ||
        (traits_integer(system, "copies") == 0 && !traits_apply(&traits, "gossip=true"))) {
        return (struct phrase){""};
    }
    const uint64_t up = (UINT64_MAX >> (64 - system->nodes)) << system->first_node & ~question->down;
    struct shortage best = {.count = system->nodes, .least = system->nodes / 2 + 1, .system = question->system};
    for (uint64_t left = up; left != 0; left &= left - 1) {
        const uint32_t reached = (uint32_t)__builtin_popcountll(up & ~question->cuts[__builtin_ctzll(left)]);
        best.up = reached > best.up ? reached : best.up;
    }
    return is_short(best) ? shortage_words(question, best) : (struct phrase){""};
}

static struct phrase stall_words(struct question question, const struct lost_nodes *lost) {
    const struct system_config *system = &question.scenario->systems[question.system];
    const uint64_t own = (UINT64_MAX >> (64 - system->nodes)) << system->first_node;
    const int stalled = __builtin_popcountll(lost->stalled & own);
    if (stalled == 0 || system->disk_delay > 0) {
        return (struct phrase){""};
    }
    bool is_written;
    struct phrase demand = limit_setting_name(question.scenario, system, "when", &is_written);
    if (demand.text[0] != '\0') {
        demand = phrase_of(" because of %s", text_is_same(demand.text, "when") ? "disk.when" : demand.text);
    }
    question.down |= lost->stalled;
    question.request = SURVIVAL_WRITE;
    if (system->nodes > 1 && ((own & ~question.down) == 0 || is_short(answer(&question, NULL)))) {
        return phrase_of("%d of %u disks %s stalled, and a write waits for syncs%s", stalled, system->nodes,
                         stalled == 1 ? "is" : "are", demand.text);
    }
    if (lost->leader != NODE_NONE && (lost->stalled >> lost->leader & 1) != 0) {
        return phrase_of("the leader's disk is stalled, and a write waits for its sync%s", demand.text);
    }
    return (struct phrase){""};
}

struct phrase missing_need_words(const struct scenario *scenario, uint32_t system, int kind,
                                 const struct lost_nodes *lost) {
    assert(scenario->node_count <= 64);
    struct question question = {scenario, system, kind == ACCESS_WRITE ? SURVIVAL_WRITE : SURVIVAL_READ, lost->down,
                                lost->cuts};
    const struct phrase minority = minority_words(&question);
    const struct phrase coverage = minority.text[0] != '\0' ? minority : coverage_words(&question);
    if (coverage.text[0] != '\0') {
        return coverage;
    }
    const struct system_config *config = &scenario->systems[system];
    if (traits_have(&(struct traits){.model = config->model, .params = config->params}, TRAIT_MASTER)) {
        const uint64_t others = (UINT64_MAX >> (64 - config->nodes) & ~UINT64_C(1)) << config->first_node;
        const bool is_down = (lost->down >> config->first_node & 1) != 0;
        if (is_down || (others != 0 && (others & ~lost->cuts[config->first_node]) == 0)) {
            return phrase_of("the master, %s/1, is %s, and no other node stands in", config->name,
                             is_down ? "down or paused" : "cut off");
        }
    }
    struct shortage shortage = answer(&question, NULL);
    if (!is_short(shortage) && kind == OUTAGE_OF_ALL) { /* the clients may only write */
        question.request = SURVIVAL_WRITE;
        shortage = answer(&question, NULL);
    }
    return is_short(shortage) ? shortage_words(&question, shortage) : stall_words(question, lost);
}
