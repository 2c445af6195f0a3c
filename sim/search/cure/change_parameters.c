/* Changes of parameters. They follow from a model's table of parameters and from its traits, so no model is named here.
 * Shares and distributions stay as they are: they describe what happens to a system, and are not its settings. */
#include "sim/search/cure/change.h"

#include "sim/run/setting.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"
#include "sim/scenario/product/like.h"
#include "sim/search/cure/product_words.h"

#include <assert.h>

enum {
    MOST_NODES_COUNTED = 64, /* a count with no higher limit is probably one of nodes */
    MOST_COUNTED = 7,        /* up to this many nodes, each number is tried */
    REPLICAS_SIZE = 4,       /* another number of copies is a larger change than another quorum */
    CHOICE_SIZE = 7,         /* another choice is another design, so other amounts come first */
    MOST_UNDONE = 4,         /* parameters that go back to their defaults together */
    HEARTBEATS = 10          /* in an election timeout */
};

#define SHORTEST_TIME (5 * SIM_MILLISECOND)

struct tuning {
    struct changes *changes;
    const struct scenario *scenario;
    uint32_t index;
    const struct system_config *system;
    const struct system_config *usual; /* the same without its "params", if that is valid; or else `system` */
    const cJSON *given;                /* its "params", as they were written */
    const struct product *product;
    struct traits traits;
};

/* ---- What the model says ---- */

static const void *value_of(const struct tuning *tuning, const struct parameter *parameter) {
    return (const char *)tuning->system->params + parameter->offset;
}

static int64_t integer_of(const struct tuning *tuning, const struct parameter *parameter) {
    return traits_integer(tuning->system, parameter->name);
}

/* The parameter of such a trait after `before`, or the first one; NULL: there is none. */
static const struct parameter *find_of_kind(const struct tuning *tuning, enum trait_kind kind,
                                            const struct parameter *before) {
    bool has_passed = before == NULL;
    for (const struct model_trait *it = NULL; (it = traits_next(&tuning->traits, kind, it)) != NULL;) {
        const struct parameter *named =
            it->parameter != NULL ? traits_parameter(tuning->system->model, it->parameter) : NULL;
        if (named != NULL && has_passed) {
            return named;
        }
        has_passed = has_passed || named == before;
    }
    return NULL;
}

static bool has_trait(const struct tuning *tuning, const struct parameter *parameter) {
    const struct model *model = tuning->system->model;
    for (const struct model_trait *it = model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        if (it->parameter != NULL && traits_parameter(model, it->parameter) == parameter) {
            return true;
        }
    }
    return false;
}

static bool is_written(const struct tuning *tuning, const struct parameter *parameter) {
    return common_name_given(tuning->given, tuning->system->model->name, parameter->name) != NULL;
}

static bool is_switch(const struct parameter *parameter) {
    return parameter->type == PARAM_FLAG || parameter->type == PARAM_CHOICE;
}

static bool is_integer(const struct parameter *parameter) {
    return parameter->type == PARAM_COUNT || parameter->type == PARAM_BYTES || parameter->type == PARAM_DURATION ||
           parameter->type == PARAM_DURATION_RANGE;
}

/* ---- Values as text ---- */

/* A range goes from the value to twice as much, unless it is the default. */
static sim_time end_of_range(const struct tuning *tuning, const struct parameter *parameter, sim_time start) {
    sim_time usual[2];
    memcpy(usual, (const char *)tuning->usual->params + parameter->offset, sizeof usual);
    return start == usual[0] ? usual[1] : 2 * start;
}

static const char *write_integer(const struct tuning *tuning, const struct parameter *parameter, int64_t value) {
    struct arena *arena = tuning->changes->arena;
    if (parameter->type == PARAM_DURATION_RANGE) {
        return arena_format(arena, "[\"%s\",\"%s\"]", change_time(arena, value),
                            change_time(arena, end_of_range(tuning, parameter, value)));
    }
    if (parameter->type == PARAM_DURATION) {
        return change_time(arena, value);
    }
    return arena_format(arena, "%lld%s", (long long)value, parameter->type == PARAM_BYTES ? "B" : "");
}

/* The value that `system` has, as for --set; "": it is of another type. */
static const char *write_value(const struct tuning *tuning, const struct system_config *system,
                               const struct parameter *parameter) {
    const void *value = (const char *)system->params + parameter->offset;
    if (parameter->type == PARAM_FLAG) {
        return *(const bool *)value ? "true" : "false";
    }
    if (parameter->type == PARAM_CHOICE) {
        return parameter->choices[*(const int32_t *)value];
    }
    if (parameter->type == PARAM_DURATION_RANGE) {
        struct arena *arena = tuning->changes->arena;
        const sim_time *range = value;
        return arena_format(arena, "[\"%s\",\"%s\"]", change_time(arena, range[0]), change_time(arena, range[1]));
    }
    return is_integer(parameter) ? write_integer(tuning, parameter, *(const int64_t *)value) : "";
}

/* Whether the scenario gives it another value than its default. */
static bool is_unusual(const struct tuning *tuning, const struct parameter *parameter) {
    const char *own = write_value(tuning, tuning->system, parameter);
    return is_written(tuning, parameter) &&
           (own[0] == '\0' || !text_is_same(own, write_value(tuning, tuning->usual, parameter)));
}

/* ---- One change ---- */

static const char *path_of(const struct tuning *tuning, const char *name) {
    return arena_format(tuning->changes->arena, "systems.%s.params.%s", tuning->system->name, name);
}

static struct change begin_change(const struct tuning *tuning, const struct parameter *parameter) {
    struct arena *arena = tuning->changes->arena;
    struct change change =
        change_of_system(arena, tuning->scenario, tuning->index, arena_format(arena, "params.%s", parameter->name), "");
    change.rank = has_trait(tuning, parameter) ? RANK_MAIN : RANK_OTHER;
    change.is_written = is_written(tuning, parameter);
    change.is_likely = change.is_written || change.rank == RANK_MAIN;
    change.is_switch = is_switch(parameter);
    return change;
}

static void raise_rank(struct change *change, enum change_rank rank) {
    change->rank = rank < change->rank ? rank : change->rank;
    change->is_likely = true;
}

static void mark_majority(struct change *change) {
    raise_rank(change, RANK_USUAL);
    change->size = 0;
}

/* A row with a flag or a choice often says how the product works, and not what one can set. */
static void name_in_product(const struct tuning *tuning, struct change *change, const struct parameter *parameter,
                            const char *value) {
    struct arena *arena = tuning->changes->arena;
    const struct product_words words = product_words_find(arena, tuning->product, parameter->name, value);
    const bool is_fixed = words.is_lacking || (is_switch(parameter) && words.text[0] != '\0');
    if (words.has_value) {
        raise_rank(change, RANK_WRITTEN);
    } else if (is_fixed && !words.is_noted && !is_written(tuning, parameter)) {
        change->is_foreign = true;
    }
    if (strstr(change->products, words.text) == NULL) {
        change->products =
            arena_format(arena, "%s%s%s", change->products, change->products[0] != '\0' ? "; " : "", words.text);
    }
}

/* `value` is as for --set, and `shown` is for readers. */
static void set_shown(const struct tuning *tuning, struct change *change, const struct parameter *parameter,
                      const char *value, const char *shown) {
    struct arena *arena = tuning->changes->arena;
    const cJSON *given = common_name_given(tuning->given, tuning->system->model->name, parameter->name);
    change->words =
        arena_format(arena, "%s%s%s %s", change->words, change->set_count > 0 ? ", " : "", parameter->name, shown);
    if (given != NULL && !text_is_same(given->string, parameter->name)) {
        change_add_set(arena, change, arena_format(arena, "%s=null", path_of(tuning, given->string)));
    }
    change_add_set(arena, change, arena_format(arena, "%s=%s", path_of(tuning, parameter->name), value));
    if (is_unusual(tuning, parameter)) {
        const bool is_default = text_is_same(value, write_value(tuning, tuning->usual, parameter));
        raise_rank(change, is_default ? RANK_USUAL : RANK_WRITTEN);
    }
    if (tuning->product != NULL) {
        name_in_product(tuning, change, parameter, value);
    }
}

/* For a count, a size or a duration. */
static void set_integer(const struct tuning *tuning, struct change *change, const struct parameter *parameter,
                        int64_t value) {
    struct arena *arena = tuning->changes->arena;
    const char *written = write_integer(tuning, parameter, value), *shown = written;
    if (text_is_same(written, write_value(tuning, tuning->system, parameter))) {
        return;
    }
    if (parameter->type == PARAM_DURATION_RANGE) {
        shown = arena_format(arena, "%s to %s", change_time(arena, value),
                             change_time(arena, end_of_range(tuning, parameter, value)));
    }
    if (value == 0 && parameter->type == PARAM_COUNT && traits_integer(tuning->usual, parameter->name) == 0) {
        shown = "0 (the default)"; /* it often stands for all nodes, or for a majority */
    }
    set_shown(tuning, change, parameter, written, shown);
    const double distance = change_distance(integer_of(tuning, parameter), value);
    change->size = distance > change->size ? distance : change->size;
    if (value > 0 && (parameter->type == PARAM_DURATION || parameter->type == PARAM_DURATION_RANGE)) {
        change->halves[change->half_count++] =
            arena_format(arena, "%s=%s", path_of(tuning, parameter->name), write_integer(tuning, parameter, value / 2));
    }
}

static struct scenario *apply_change(const struct tuning *tuning, const struct change *change) {
    return derive_from_origin(tuning->scenario, change->sets, change->set_count);
}

/* Read leases and bounds on staleness rest on the leader's own lease. */
static void set_needed_lease(const struct tuning *tuning, struct change *change) {
    const char *setting = traits_lease_setting(tuning->system->model);
    if (setting == NULL || strpbrk(setting, " |<") != NULL || traits_apply(&tuning->traits, setting)) {
        return;
    }
    const int length = (int)strcspn(setting, "=");
    const struct parameter *parameter =
        traits_parameter(tuning->system->model, arena_format(tuning->changes->arena, "%.*s", length, setting));
    struct scenario *alone = apply_change(tuning, change);
    if (alone == NULL && parameter != NULL && setting[length] == '=') {
        set_shown(tuning, change, parameter, setting + length + 1, setting + length + 1);
        change->size += CHOICE_SIZE;
    }
    scenario_free(alone);
}

static struct change add_word(const struct tuning *tuning, const struct parameter *parameter, const char *value,
                              const char *shown, double size) {
    struct change change = begin_change(tuning, parameter);
    set_shown(tuning, &change, parameter, value, shown);
    change.size = size;
    if (parameter->type == PARAM_CHOICE) { /* two choices are two ideas */
        change.family = change.sets[change.set_count - 1];
    }
    set_needed_lease(tuning, &change);
    changes_add(tuning->changes, &change);
    return change;
}

/* ---- Values that belong together ---- */

/* A shorter election timeout needs more heartbeats, and another number of replicas has another majority. */
static void set_linked(const struct tuning *tuning, struct change *change, const struct parameter *parameter,
                       int64_t value) {
    const struct parameter *heartbeat = find_of_kind(tuning, TRAIT_HEARTBEAT, NULL);
    if (parameter == find_of_kind(tuning, TRAIT_ELECTION_TIMEOUT, NULL) && heartbeat != NULL &&
        value < integer_of(tuning, parameter) && value / HEARTBEATS < integer_of(tuning, heartbeat)) {
        set_integer(tuning, change, heartbeat, value / HEARTBEATS);
    }
    if (parameter == find_of_kind(tuning, TRAIT_REPLICAS, NULL)) {
        for (const struct parameter *it = NULL; (it = find_of_kind(tuning, TRAIT_QUORUM, it)) != NULL;) {
            set_integer(tuning, change, it, value / 2 + 1);
        }
        change->size += REPLICAS_SIZE;
    }
}

/* Two majorities, the quorums that just overlap, and the smallest ones. */
static void add_quorum_pairs(const struct tuning *tuning) {
    const struct parameter *replicas = find_of_kind(tuning, TRAIT_REPLICAS, NULL);
    const struct parameter *read = find_of_kind(tuning, TRAIT_QUORUM, NULL);
    const struct parameter *write = read != NULL ? find_of_kind(tuning, TRAIT_QUORUM, read) : NULL;
    if (replicas == NULL || write == NULL) {
        return;
    }
    const int64_t n = integer_of(tuning, replicas);
    struct change majorities = begin_change(tuning, read);
    set_integer(tuning, &majorities, read, n / 2 + 1);
    set_integer(tuning, &majorities, write, n / 2 + 1);
    mark_majority(&majorities);
    majorities.size = tuning->product != NULL ? 0.1 : 0; /* a product's users know its level better */
    majorities.family = majorities.words;
    changes_add(tuning->changes, &majorities);
    for (int64_t r = n; r >= 0; r--) {
        struct change change = begin_change(tuning, read);
        set_integer(tuning, &change, read, r > 0 ? r : 1);
        set_integer(tuning, &change, write, r > 0 ? n + 1 - r : 1);
        change.family = change.words;
        changes_add(tuning->changes, &change);
    }
}

/* A choice with each value of a main amount that only this choice uses: a hybrid fan-out with its threshold. */
static void add_with_amounts(const struct tuning *tuning, const struct change *choice) {
    struct scenario *changed = apply_change(tuning, choice);
    if (changed == NULL) {
        return;
    }
    const struct traits after = {.model = tuning->system->model, .params = changed->systems[tuning->index].params};
    for (const struct model_trait *it = after.model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        const bool is_main = it->kind == TRAIT_MAIN || it->kind == TRAIT_STALENESS_BOUND;
        const struct parameter *amount =
            is_main && it->parameter != NULL ? traits_parameter(after.model, it->parameter) : NULL;
        if (amount == NULL || !is_integer(amount) || traits_apply(&tuning->traits, it->when) ||
            !traits_apply(&after, it->when)) {
            continue;
        }
        int64_t values[LADDER_MOST];
        const uint32_t count = change_ladder(integer_of(tuning, amount), values);
        for (uint32_t i = 0; i < count; i++) {
            struct change both = *choice;
            set_integer(tuning, &both, amount, values[i]);
            set_linked(tuning, &both, amount, values[i]);
            both.size = choice->size + change_distance(integer_of(tuning, amount), values[i]);
            both.is_switch = false;
            changes_add(tuning->changes, &both);
        }
    }
    scenario_free(changed);
}

/* Parameters with the same list of choices, such as the levels of reads and writes, also change together. */
static void add_choice(const struct tuning *tuning, const struct parameter *parameter, int32_t choice) {
    const char *name = parameter->choices[choice];
    struct change change = begin_change(tuning, parameter);
    uint32_t levels = 0;
    for (const struct parameter *it = tuning->system->model->parameters; it->name != NULL; it++) {
        levels += it->choices == parameter->choices;
        if (it->choices == parameter->choices && choice != *(const int32_t *)value_of(tuning, it)) {
            set_shown(tuning, &change, it, name, name);
        }
    }
    change.family = change.words;
    change.size = CHOICE_SIZE + 1;
    if (text_has_word("quorum local_quorum", name) && change.rank <= RANK_WRITTEN) {
        mark_majority(&change);
    }
    if (levels > 1) {
        changes_add(tuning->changes, &change);
    }
    if (choice != *(const int32_t *)value_of(tuning, parameter)) {
        const struct change alone = add_word(tuning, parameter, name, name, CHOICE_SIZE);
        add_with_amounts(tuning, &alone);
    }
}

/* A file can have several mistakes. Each set of its unusual values goes back to the defaults. */
static void add_defaults(const struct tuning *tuning) {
    const struct parameter *unusual[MOST_UNDONE];
    uint32_t count = 0;
    for (const struct parameter *it = tuning->system->model->parameters;
         it != NULL && it->name != NULL && count < MOST_UNDONE; it++) {
        if (is_unusual(tuning, it) && (is_switch(it) || is_integer(it)) && !text_is_same(it->name, "bug")) {
            unusual[count++] = it;
        }
    }
    for (uint32_t set = 1; set < 1u << count; set++) {
        struct change change = begin_change(tuning, unusual[__builtin_ctz(set)]);
        for (uint32_t left = set; left != 0; left &= left - 1) {
            const struct parameter *it = unusual[__builtin_ctz(left)];
            const char *value = write_value(tuning, tuning->usual, it);
            if (is_switch(it)) {
                set_shown(tuning, &change, it, value, value);
            } else {
                set_integer(tuning, &change, it, traits_integer(tuning->usual, it->name));
            }
        }
        if (__builtin_popcount(set) > 1) {
            change.size = 2.0 * CHOICE_SIZE * __builtin_popcount(set);
            changes_add(tuning->changes, &change);
        }
    }
}

/* ---- Each type ---- */

static sim_time longest_round_trip(const struct tuning *tuning) {
    const struct network_config *network = &tuning->scenario->network;
    const uint32_t *regions = tuning->system->regions;
    const uint32_t nodes = tuning->system->nodes < MOST_NODES_COUNTED ? tuning->system->nodes : MOST_NODES_COUNTED;
    sim_time longest = (sim_time)(2 * dist_mean(&network->base.latency));
    for (uint32_t i = 0; regions != NULL && i < nodes * nodes; i++) {
        const uint32_t from = regions[i / nodes], to = regions[i % nodes];
        if (from != CONFIG_NO_REGION && to != CONFIG_NO_REGION) {
            const sim_time time = network->round_trip[(size_t)from * network->region_count + to];
            longest = time > longest ? time : longest;
        }
    }
    return longest;
}

/* Timers that fire too often make a run very long, and elections that never end even more so. */
static bool is_too_short(const struct tuning *tuning, const struct parameter *parameter, sim_time time) {
    if (parameter == find_of_kind(tuning, TRAIT_ELECTION_TIMEOUT, NULL) && time < integer_of(tuning, parameter)) {
        return time < longest_round_trip(tuning) || time < HEARTBEATS * SHORTEST_TIME;
    }
    return time > 0 && time < SHORTEST_TIME;
}

/* The default number of copies may be all nodes. Fewer cost less, so they must not rank behind it. */
static bool is_on_way_to_default(const struct tuning *tuning, const struct parameter *parameter, int64_t value) {
    return parameter == find_of_kind(tuning, TRAIT_REPLICAS, NULL) && is_unusual(tuning, parameter) &&
           value > integer_of(tuning, parameter) && value < traits_integer(tuning->usual, parameter->name);
}

/* Without settings: the value is not worth a run. */
static struct change change_integer(const struct tuning *tuning, const struct parameter *parameter, int64_t value) {
    const struct change none = {.set_count = 0};
    const bool is_time = parameter->type == PARAM_DURATION || parameter->type == PARAM_DURATION_RANGE;
    const double number = is_time ? (double)value / 1e9 : (double)value;
    const bool has_range = parameter->low < parameter->high;
    if (has_range && (number < parameter->low || number > parameter->high)) {
        return none;
    }
    if (is_time && is_too_short(tuning, parameter, value)) {
        return none;
    }
    if (parameter == find_of_kind(tuning, TRAIT_ELECTION_TIMEOUT, NULL) && value > integer_of(tuning, parameter) &&
        value > tuning->scenario->duration / 3) {
        return none; /* the first election would take most of the run */
    }
    struct change change = begin_change(tuning, parameter);
    set_integer(tuning, &change, parameter, value);
    if (change.set_count == 0) {
        return none;
    }
    if (is_on_way_to_default(tuning, parameter, value)) {
        raise_rank(&change, RANK_USUAL);
    }
    const enum change_rank rank = change.rank; /* the linked values only follow */
    set_linked(tuning, &change, parameter, value);
    change.rank = rank;
    if (rank <= RANK_WRITTEN && phrase_ends_with(parameter->name, "quorum") && value == tuning->system->nodes / 2 + 1) {
        mark_majority(&change);
    }
    return change;
}

static void add_integer(const struct tuning *tuning, const struct parameter *parameter, int64_t value) {
    const struct change change = change_integer(tuning, parameter, value);
    changes_add(tuning->changes, &change);
}

static void add_limit_value(const struct tuning *tuning, const struct parameter *parameter, int64_t value,
                            double size) {
    struct change change = change_integer(tuning, parameter, value);
    change.rank = RANK_LIMIT;
    change.size = size;
    change.is_likely = change.is_of_limit = true;
    changes_add(tuning->changes, &change);
}

/* The default comes first if it is among the values, because it also suits what this scenario does not try. */
static void add_limit(const struct tuning *tuning, const struct finding_limit *limit) {
    const struct parameter *parameter = traits_parameter(tuning->system->model, limit->parameter);
    assert(parameter != NULL && is_integer(parameter));
    const int64_t usual = traits_integer(tuning->usual, parameter->name);
    if (usual >= change_limit_value(limit, 0) && usual <= change_limit_value(limit, LIMIT_VALUES - 1)) {
        add_limit_value(tuning, parameter, usual, 0);
    }
    for (int step = 0; step < LIMIT_VALUES; step++) {
        add_limit_value(tuning, parameter, change_limit_value(limit, step), 1 + step);
    }
}

static void add_around(const struct tuning *tuning, const struct parameter *parameter, int64_t middle) {
    int64_t values[LADDER_MOST];
    const uint32_t count = change_ladder(middle, values);
    add_integer(tuning, parameter, middle);
    for (uint32_t i = 0; i < count; i++) {
        add_integer(tuning, parameter, values[i]);
    }
}

static void add_integers(const struct tuning *tuning, const struct parameter *parameter) {
    int64_t from = integer_of(tuning, parameter);
    if (parameter->type == PARAM_COUNT && parameter->high > 0 && parameter->high <= MOST_NODES_COUNTED) {
        for (int64_t value = 1; value <= tuning->system->nodes && value <= MOST_COUNTED; value++) {
            add_integer(tuning, parameter, value);
        }
    }
    if (from == 0) { /* it is off, so the values lie around a common one */
        from = parameter->type == PARAM_COUNT ? 1000 : SIM_SECOND;
    }
    add_around(tuning, parameter, from);
    if (parameter == find_of_kind(tuning, TRAIT_ELECTION_TIMEOUT, NULL)) { /* too large a step has a price here */
        add_integer(tuning, parameter, change_round(from / 10));
        add_integer(tuning, parameter, change_round(from * 10));
    }
    if (is_unusual(tuning, parameter)) {
        add_around(tuning, parameter, traits_integer(tuning->usual, parameter->name));
    }
    add_integer(tuning, parameter, 0);
}

static void add_reals(const struct tuning *tuning, const struct parameter *parameter) {
    const double millionths = 1e6, value = *(const double *)value_of(tuning, parameter);
    int64_t values[LADDER_MOST];
    const int64_t from = value > 0 && value < 1e9 ? (int64_t)(value * millionths) : 0;
    const uint32_t count = change_ladder(from, values);
    for (uint32_t i = 0; i < count; i++) {
        const char *text = arena_format(tuning->changes->arena, "%g", (double)values[i] / millionths);
        struct change change = begin_change(tuning, parameter);
        set_shown(tuning, &change, parameter, text, text);
        change.size = change_distance(from, values[i]);
        changes_add(tuning->changes, &change);
    }
}

/* The region with most clients comes first. A new duty for some nodes is a larger change than another leader. */
static void add_lists(const struct tuning *tuning, const struct parameter *parameter) {
    const double least_size = parameter->type == PARAM_NODES ? CHOICE_SIZE : 1;
    const struct system_config *system = tuning->system;
    const struct network_config *network = &tuning->scenario->network;
    for (uint32_t i = 0; system->regions != NULL && i < system->nodes && i < MOST_NODES_COUNTED; i++) {
        if (system->regions[i] != CONFIG_NO_REGION) {
            const char *list = arena_format(tuning->changes->arena, "[\"%s\"]", network->regions[system->regions[i]]);
            const double size = least_size + 1.0 / (1 + region_clients(tuning->scenario, system->regions[i]));
            add_word(tuning, parameter, list, region_place(network, system->regions[i]), size);
        }
    }
    if (parameter->type == PARAM_NODES) {
        add_word(tuning, parameter, "all", "all", least_size + 1);
    }
    if (is_written(tuning, parameter)) {
        add_word(tuning, parameter, "[]", "none", parameter->type == PARAM_NODES ? 1 : 2);
    }
}

static void add_values(const struct tuning *tuning, const struct parameter *parameter) {
    switch (parameter->type) {
    case PARAM_FLAG: {
        const char *other = *(const bool *)value_of(tuning, parameter) ? "false" : "true";
        add_word(tuning, parameter, other, other, 1);
        break;
    }
    case PARAM_CHOICE:
        for (int32_t i = 0; parameter->choices[i] != NULL; i++) {
            add_choice(tuning, parameter, i);
        }
        break;
    case PARAM_COUNT:
    case PARAM_BYTES:
    case PARAM_DURATION:
    case PARAM_DURATION_RANGE:
        add_integers(tuning, parameter);
        break;
    case PARAM_REAL:
        add_reals(tuning, parameter);
        break;
    case PARAM_RANKS:
    case PARAM_NODES:
        add_lists(tuning, parameter);
        break;
    case PARAM_SHARE:
    case PARAM_DISTRIBUTION:
        break;
    }
}

void changes_add_parameters(struct changes *changes, const struct scenario *scenario, uint32_t system,
                            const cJSON *written, const struct finding_limit *limit) {
    assert(system < scenario->system_count && scenario->workload_count > 0);
    const struct system_config *config = &scenario->systems[system];
    const char *no_params = arena_format(changes->arena, "systems.%s.params=null", config->name);
    struct scenario *usual = json_get(written, "params") != NULL ? derive_from_origin(scenario, &no_params, 1) : NULL;
    const bool has_usual =
        usual != NULL && usual->system_count == scenario->system_count && usual->systems[system].model == config->model;
    const struct tuning tuning = {.changes = changes,
                                  .scenario = scenario,
                                  .index = system,
                                  .system = config,
                                  .usual = has_usual ? &usual->systems[system] : config,
                                  .given = json_get(written, "params"),
                                  .product = like_product(written),
                                  .traits = {.model = config->model, .params = config->params}};
    if (limit != NULL) {
        add_limit(&tuning, limit);
    }
    add_quorum_pairs(&tuning);
    for (const struct parameter *it = config->model->parameters; it != NULL && it->name != NULL; it++) {
        if (!text_is_same(it->name, "bug")) {
            add_values(&tuning, it);
        }
    }
    add_defaults(&tuning);
    scenario_free(usual);
}
