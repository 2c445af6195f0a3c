#include "sim/scenario/read/dropped_settings.h"

#include "sim/load/workload_kind.h"
#include "sim/machine/cluster.h"
#include "sim/machine/operation.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/translations.h"
#include "sim/scenario/read/warnings.h"

/* Scenarios state no version, so any file may be from an earlier release. */
static bool is_option(const struct reader *reader, const cJSON *item) {
    const struct source *source = reader->source;
    return source->is_from_file && source->problems.files[json_place_of(&source->places, item).file].is_option;
}

static void drop(struct reader *reader, const cJSON *item, const char *name, const char *problem) {
    const struct json_place place = json_place_of(&reader->source->places, item);
    if (is_option(reader, item)) {
        problems_add(&reader->source->problems, place.file, place.line, place.column, "%s", problem);
    } else if (reader->scenario->dropped == nullptr) {
        warn_of_no_effect(reader, item, "%s", problem);
        reader->scenario->dropped = arena_text(reader->arena, name);
    }
}

/* ---- Operations ---- */

static void check_operation(struct reader *reader, const cJSON *load, const struct system_config *system,
                            const struct model_trait *lack, const char *name, double share) {
    constexpr double rounding = 1e-9;
    if (share <= rounding || !text_has_word(lack->parameter, name)) {
        return;
    }
    const cJSON *item = json_get(json_get(load, "mix"), name);
    item = item != nullptr ? item : json_get(load, json_get(load, "ycsb") != nullptr ? "ycsb" : "kind");
    drop(reader, item != nullptr ? item : load, name,
         arena_format(reader->arena, "the model \"%s\" has no operation \"%s\"%s%s; expected a \"mix\" without it",
                      system->model->name, name, lack->when != nullptr ? " with " : "",
                      lack->when != nullptr ? lack->when : ""));
}

static void check_operations(struct reader *reader, const cJSON *load, const struct workload_config *workload,
                             const struct system_config *system, const struct model_trait *lack) {
    if (workload_kinds[workload->kind].family == FAMILY_TRANSACTIONS) { /* its mix is that of their parts */
        check_operation(reader, load, system, lack, operation_name(OP_TRANSACTION), 1);
        return;
    }
    for (enum operation_kind kind = 0; kind < OPERATION_COUNT; kind++) {
        double share = workload->mix[kind] - (kind == OP_WRITE ? workload->deletions : 0);
        share += kind == OP_CAS ? (double)workload->read_modify_write - workload->insertions - workload->renewals : 0;
        check_operation(reader, load, system, lack, operation_name(kind), share);
    }
    check_operation(reader, load, system, lack, "delete", workload->deletions);
    check_operation(reader, load, system, lack, "insert", workload->insertions);
    check_operation(reader, load, system, lack, "renew", workload->renewals);
}

/* ---- Parameters ---- */

/* The product's setting that the author has stated for this parameter; nullptr: none. */
static const char *find_product_word(struct reader *reader, const char *system, const char *parameter) {
    cJSON *entries = translations_of(reader->scenario);
    const char *word = nullptr;
    for (const cJSON *it = entries != nullptr ? entries->child : nullptr; it != nullptr; it = it->next) {
        const cJSON *gives = json_get(it, "gives");
        const bool sets_it =
            json_get(gives, parameter) != nullptr || json_get(json_get(gives, "params"), parameter) != nullptr;
        if (sets_it && text_is_same(json_get(it, "system")->valuestring, system)) {
            word = arena_text(reader->arena, json_get(it, "setting")->valuestring);
        }
    }
    cJSON_Delete(entries);
    return word;
}

/* A stored scenario also states the defaults of a product, which its author did not ask for. */
static void check_sets(struct reader *reader, const struct system_config *system, const char *parameter) {
    const cJSON *item = json_get(json_get(reader->source->tree, "systems"), system->name);
    const cJSON *given = json_get(json_get(item, "params"), parameter);
    const char *word = find_product_word(reader, system->name, parameter);
    const bool is_own = given != nullptr && (json_get(item, "like") == nullptr ||
                                             (is_option(reader, given) && !warn_is_inherited(reader, item, given)));
    if (word != nullptr || is_own) {
        word = word != nullptr ? word : parameter;
        drop(reader, given != nullptr ? given : item, word,
             arena_format(reader->arena,
                          "sets always merge by union, so they ignore \"%.100s\"; expected a workload of the kind kv, "
                          "or no such setting",
                          word));
    }
}

/* ---- A workload ---- */

/* The system to which this one forwards its clients' operations; the last, if there are several; nullptr: none. */
static const struct system_config *find_next(const struct scenario *scenario, const struct system_config *system) {
    const struct system_config *next = nullptr;
    for (uint32_t i = 0; system->model->uses != nullptr && i < system->use_count; i++) {
        if (system->uses[i].system != UINT32_MAX && model_use_at(system->model, i)->is_passed_on) {
            next = &scenario->systems[system->uses[i].system];
        }
    }
    return next;
}

static void check_workload(struct reader *reader, const cJSON *load, const struct workload_config *workload) {
    const struct scenario *scenario = reader->scenario;
    const struct system_config *system = &scenario->systems[workload->target];
    for (uint32_t hops = 0; system != nullptr && hops < scenario->system_count;
         hops++, system = find_next(scenario, system)) {
        const struct traits traits = {.model = system->model, .params = system->params};
        const struct model_trait *lack = traits_next(&traits, TRAIT_LACKS_OPERATIONS, nullptr);
        const struct model_trait *ignored = traits_next(&traits, TRAIT_IGNORED_BY_SETS, nullptr);
        if (lack != nullptr) {
            check_operations(reader, load, workload, system, lack);
        }
        if (ignored != nullptr && workload_kinds[workload->kind].family == FAMILY_SETS) {
            check_sets(reader, system, ignored->parameter);
        }
    }
}

void dropped_settings_find(struct reader *reader) {
    const struct scenario *scenario = reader->scenario;
    const cJSON *load = nullptr;
    for (uint32_t i = 0;
         i < scenario->workload_count && (load = designs_next_workload(reader->source->tree, load)) != nullptr; i++) {
        check_workload(reader, load, &scenario->workloads[i]);
    }
}
