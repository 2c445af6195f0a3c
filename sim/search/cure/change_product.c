/* Changes that come from a product's table, and not from its model's parameters: each value that a row names, the other
 * value of each flag, amounts that stand for keys of the system, and amounts that only work together. */
#include "sim/search/cure/change.h"

#include "sim/scenario/derive.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/translations.h"
#include "sim/search/cure/product_words.h"

#include <assert.h>

enum { ROW_SIZE = 9, MORE_REPLICAS = 2 }; /* a row ranks after the same change in the model's words */

struct product_tuning {
    struct changes *changes;
    const struct scenario *scenario;
    uint32_t index;
    const struct product *product;
    const cJSON *system;       /* as it runs, with the product's defaults written out */
    const cJSON *translations; /* may be NULL */
};

/* The scenario's entry for this setting; NULL: it does not state it. */
static const cJSON *find_stated(const struct product_tuning *it, const char *name) {
    for (const cJSON *entry = it->translations != NULL ? it->translations->child : NULL; entry != NULL;
         entry = entry->next) {
        struct named_setting setting;
        if (text_is_same(json_get(entry, "system")->valuestring, it->scenario->systems[it->index].name) &&
            product_setting_find(it->product, json_get(entry, "setting")->valuestring, &setting) &&
            text_is_same(setting.name, name)) {
            return entry;
        }
    }
    return NULL;
}

/* Takes the value. It keeps the scenario's spelling of the name. */
static void add_setting(const struct product_tuning *it, struct change *change, const char *name, cJSON *value) {
    struct arena *arena = it->changes->arena;
    const cJSON *stated = find_stated(it, name);
    const char *key = stated != NULL ? json_get(stated, "setting")->valuestring : name;
    char *printed = cJSON_PrintUnformatted(value);
    const char *text = cJSON_IsString(value) ? value->valuestring : printed;
    const char *joint = change->set_count > 0 ? ", " : "";
    change->words = arena_format(arena, "%s%s%s %s", change->words, joint, key, text);
    change->products = arena_format(arena, "%s%s%s %s", change->products, joint, key, text);
    change_add_set(arena, change, arena_format(arena, "systems.%s.params.%s=%s", it->system->string, key, text));
    cJSON_free(printed);
    cJSON_Delete(value);
}

static bool has_same_sets(const struct change *one, const struct change *other) {
    bool is_same = one->set_count == other->set_count;
    for (uint32_t i = 0; i < one->set_count && is_same; i++) {
        is_same = text_is_same(one->sets[i], other->sets[i]);
    }
    return is_same;
}

enum change_outcome { IS_INVALID, CHANGES_NOTHING, CHANGES_SYSTEM };

static enum change_outcome find_outcome(const struct product_tuning *it, const struct change *change) {
    struct scenario *changed = derive_from_origin(it->scenario, change->sets, change->set_count);
    if (changed == NULL) {
        return IS_INVALID;
    }
    cJSON *tree = like_parse(changed->resolved);
    const bool is_same = cJSON_Compare(it->system, json_get(json_get(tree, "systems"), it->system->string), true);
    cJSON_Delete(tree);
    scenario_free(changed);
    return is_same ? CHANGES_NOTHING : CHANGES_SYSTEM;
}

/* Takes the value. */
static struct change begin_change(const struct product_tuning *it, const struct named_setting *setting, cJSON *value,
                                  double size, bool is_amount) {
    struct arena *arena = it->changes->arena;
    struct change change =
        change_of_system(arena, it->scenario, it->index, arena_format(arena, "params.%s", setting->name), "");
    change.rank = RANK_WRITTEN;
    change.is_written = find_stated(it, setting->name) != NULL;
    change.is_switch = !is_amount;
    change.size = change.is_written ? size : ROW_SIZE + size;
    add_setting(it, &change, setting->name, value);
    if (!is_amount) { /* two values are two ideas */
        change.family = change.sets[0];
    }
    return change;
}

/* Takes the value. A setting that has no effect alone comes with the one that it needs. */
static void add_value(const struct product_tuning *it, const struct named_setting *setting, cJSON *value, double size,
                      bool is_amount) {
    struct arena *arena = it->changes->arena;
    struct change change = begin_change(it, setting, value, size, is_amount);
    enum change_outcome outcome = find_outcome(it, &change);
    if (outcome != CHANGES_SYSTEM && setting->rule.needs != NULL) {
        cJSON *needed = cJSON_Parse(arena_format(arena, "{%s}", setting->rule.needs));
        assert(needed != NULL && needed->child != NULL);
        if (outcome == IS_INVALID || setting->rule.is_idle_alone) {
            add_setting(it, &change, needed->child->string, cJSON_Duplicate(needed->child, true));
            outcome = find_outcome(it, &change);
        }
        cJSON_Delete(needed);
    }
    for (uint32_t i = 0; i < it->changes->count && outcome == CHANGES_SYSTEM; i++) {
        struct change *known = &it->changes->items[i];
        if (has_same_sets(known, &change)) {
            known->is_likely = true;
            known->rank = known->rank < change.rank ? known->rank : change.rank;
            return;
        }
    }
    if (outcome == CHANGES_SYSTEM) {
        changes_add(it->changes, &change);
    }
}

/* In the spelling of its default. */
static void add_flag(const struct product_tuning *it, const struct named_setting *setting) {
    const bool has_words = setting->usual != NULL && text_has_word("yes no", setting->usual->value);
    for (int is_on = 0; is_on <= 1; is_on++) {
        add_value(it, setting, has_words ? cJSON_CreateString(is_on ? "yes" : "no") : cJSON_CreateBool(is_on), ROW_SIZE,
                  false);
    }
}

static void add_value_limit(const struct product_tuning *it, const struct named_setting *setting) {
    const struct scenario *scenario = it->scenario;
    int64_t largest = 0;
    for (const struct workload_config *load = scenario->workloads;
         load < scenario->workloads + scenario->workload_count; load++) {
        largest = load->target == it->index && load->value_bytes > largest ? load->value_bytes : largest;
    }
    if (largest > scenario->systems[it->index].value_limit_bytes) {
        const struct amount room = {AMOUNT_BYTES, (double)change_round(2 * largest)};
        add_value(it, setting, product_write_amount(setting->rule.unit, room), 0, true);
    }
}

/* Patroni would shorten a longer retry_timeout again, unless the ttl has room for a round with two retries. */
static void add_longer_retries(const struct product_tuning *it, const struct named_setting *setting) {
    static const int64_t factors[] = {2, 5, 10};
    const struct system_config *system = &it->scenario->systems[it->index];
    const int64_t loop_s = traits_integer(system, "renew_every") / SIM_SECOND;
    const int64_t now_s = traits_integer(system, "fence_after") / SIM_SECOND - loop_s;
    for (size_t i = 0; i < sizeof factors / sizeof factors[0] && now_s > 0; i++) {
        const int64_t retry_s = factors[i] * now_s, ttl_s = loop_s + 2 * retry_s;
        struct change change =
            begin_change(it, setting, cJSON_CreateNumber((double)retry_s), change_distance(now_s, retry_s), true);
        if (ttl_s * SIM_SECOND > traits_integer(system, "election_timeout")) {
            add_setting(it, &change, "ttl", cJSON_CreateNumber((double)ttl_s));
            changes_add(it->changes, &change);
        }
    }
}

/* If every broker has a replica already, a further one needs a further broker. */
static void add_replica_with_broker(const struct product_tuning *it, const struct named_setting *setting) {
    const struct system_config *system = &it->scenario->systems[it->index];
    const int64_t replicas = traits_integer(system, "replication");
    const uint32_t nodes = system->nodes - system->client_nodes + 1;
    if (replicas == traits_integer(system, "brokers")) {
        struct arena *arena = it->changes->arena;
        struct change change = begin_change(it, setting, cJSON_CreateNumber((double)replicas + 1), 0, true);
        change.words = arena_format(arena, "nodes %u, %s", nodes, change.words);
        change.family = change.words;
        change_add_set(arena, &change, arena_format(arena, "systems.%s.nodes=%u", system->name, nodes));
        changes_add(it->changes, &change);
    }
}

static void add_amounts(const struct product_tuning *it, const struct named_setting *setting) {
    const char *formula = setting->rule.formula;
    const cJSON *stated = find_stated(it, setting->name);
    const double one = product_unit_amount(setting->rule.unit).value;
    struct amount now;
    if (formula_assigns(formula, "queue.value_limit")) {
        add_value_limit(it, setting);
    } else if (setting->rule.method == PRODUCT_BY_TTL && formula_assigns(formula, "fence_after")) {
        add_longer_retries(it, setting);
    } else if (it->product->counting == PRODUCT_COUNTS_BROKERS && formula_assigns(formula, "replication")) {
        add_replica_with_broker(it, setting);
    } else if (formula_assigns(formula, "voters")) {
        add_value(it, setting, cJSON_CreateNumber(it->scenario->systems[it->index].nodes + MORE_REPLICAS), 0, true);
    } else if (stated != NULL && strncmp(formula, "disk.", strlen("disk.")) == 0 &&
               product_read_amount(setting->rule.unit, json_get(stated, "value"), &now)) {
        int64_t values[LADDER_MOST];
        const int64_t from = (int64_t)(now.value / one);
        for (uint32_t i = 0, count = change_ladder(from, values); i < count; i++) {
            const struct amount other = {now.kind, (double)values[i] * one};
            add_value(it, setting, product_write_amount(setting->rule.unit, other), change_distance(from, values[i]),
                      true);
        }
    }
}

static void add_row(const struct product_tuning *it, const struct product_setting *row) {
    char name[FORMULA_NAME_BYTES];
    struct named_setting setting;
    if (!product_setting_find(it->product, product_row_name(row, name), &setting) || !setting.is_settable ||
        product_words_repeat_default(&setting, row)) {
        return;
    }
    const bool has_formula = setting.rule.formula != NULL && setting.rule.formula[0] != '\0';
    const bool has_own_value = row != setting.usual && row->params != NULL && row->params[0] != '\0';
    if (has_formula && setting.rule.unit == PRODUCT_IN_FLAG) {
        add_flag(it, &setting);
    } else if (has_own_value || (row == setting.usual && find_stated(it, name) != NULL)) {
        add_value(it, &setting, product_row_value(&setting, row), ROW_SIZE, false);
    }
    if (has_formula && row == setting.usual) {
        add_amounts(it, &setting);
    }
}

void changes_add_of_product(struct changes *changes, const struct scenario *scenario, uint32_t system) {
    cJSON *tree = like_parse(scenario->resolved), *translations = translations_of(scenario);
    const cJSON *item = json_get(json_get(tree, "systems"), scenario->systems[system].name);
    const struct product_tuning it = {changes, scenario, system, like_product(item), item, translations};
    for (const struct product_setting *row = NULL;
         it.product != NULL && (row = product_next_row(it.product, NULL, row)) != NULL;) {
        add_row(&it, row);
    }
    cJSON_Delete(tree);
    cJSON_Delete(translations);
}
