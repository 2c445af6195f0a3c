/* How the reads of a store with quorums repair its replicas. The model's default is a write-back, which waits for as
 * many replicas as a write does. It must not overrule a stated level of reads. */
#include "sim/scenario/defaults/plan.h"

#include "sim/scenario/designs.h"

#include <stdio.h>
#include <string.h>

struct open_repair *fair_find_open_repairs(const struct reader *reader) {
    const cJSON *systems = json_get(reader->source->tree, "systems");
    struct open_repair *first = NULL;
    for (const cJSON *system = cJSON_IsObject(systems) ? systems->child : NULL; system != NULL; system = system->next) {
        const struct traits traits = fair_traits_of(reader, system);
        if (traits.model == NULL || json_get(system, "like") != NULL ||
            traits_parameter(traits.model, "read_repair") == NULL || traits_given(&traits, "read_repair") != NULL ||
            !traits_apply(&traits, "read_repair=write_back")) {
            continue;
        }
        struct open_repair *added = arena_alloc(&reader->source->arena, sizeof *added);
        *added = (struct open_repair){.system = arena_text(&reader->source->arena, system->string),
                                      .states_reads = traits_given(&traits, "r") != NULL ||
                                                      traits_given(&traits, "read_level") != NULL,
                                      .next = first};
        first = added;
    }
    return first;
}

/* The replicas that a level waits for; 0: it counts them by region. */
static int64_t size_of_level(const struct system_config *system, const char *level, const char *count) {
    const struct traits traits = {.model = system->model, .params = system->params};
    const int64_t replicas = traits_integer(system, "n");
    const struct {
        const char *name;
        int64_t size;
    } sizes[] = {
        {"counts", traits_integer(system, count)}, {"one", 1}, {"quorum", replicas / 2 + 1}, {"all", replicas}};
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        char condition[64];
        snprintf(condition, sizeof condition, "%s=%s", level, sizes[i].name);
        if (traits_apply(&traits, condition)) {
            return sizes[i].size;
        }
    }
    return 0;
}

/* Whether the replicas that answer a read may be too few for a write. */
static bool do_writes_need_more(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (traits_apply(&traits, "read_level=each_quorum write_level=quorum|local_quorum|each_quorum") ||
        traits_apply(&traits, "read_level=local_quorum write_level=local_quorum")) {
        return false;
    }
    const int64_t reads = size_of_level(system, "read_level", "r"), writes = size_of_level(system, "write_level", "w");
    if (writes == 1 || reads == traits_integer(system, "n")) {
        return false;
    }
    return writes == 0 || writes > reads;
}

static bool claims_linearizable(const struct system_config *system) {
    const struct model *model = system->model;
    for (const struct claim *it = model->claims; it != NULL && it->check != NULL; it++) {
        if (text_is_same(it->check, "linearizable")) {
            return model->claim_stands == NULL || model->claim_stands(it, system->params, system->nodes);
        }
    }
    return false;
}

/* False: a plug-in lacks that choice. */
static bool set_repair(struct reader *reader, struct system_config *system, const char *value) {
    const struct parameter *repair = traits_parameter(system->model, "read_repair");
    int32_t choice = 0;
    while (repair->choices[choice] != NULL && !text_is_same(repair->choices[choice], value)) {
        choice++;
    }
    if (repair->choices[choice] == NULL) {
        return false;
    }
    void *params = reader_alloc(reader, 1, system->model->params_bytes);
    memcpy(params, system->params, system->model->params_bytes);
    memcpy((char *)params + repair->offset, &choice, sizeof choice);
    system->params = params;
    cJSON *item = cJSON_GetObjectItemCaseSensitive(json_get(reader->source->tree, "systems"), system->name);
    designs_add(designs_object_at(item, "params"), repair->name, cJSON_CreateString(value));
    return true;
}

/* A design that gets fair defaults also does without a write-back that would not make it linearizable. Where the
 * write-back stays only because reads are open, it is written out, because the resolved text may state them.
 * Depends on: whether the scenario says what a read waits for, the levels, and the values on which the claim rests. */
void fair_defaults_repair_reads(struct reader *reader, const struct fair_filling *filling) {
    struct named_designs *designs = &reader->scenario->designs;
    for (const struct open_repair *it = filling->repairs; it != NULL && reader->source->problems.count == 0;
         it = it->next) {
        struct system_config *system = &reader->systems[reader_system(reader, NULL, it->system)];
        if (traits_parameter(system->model, "read_repair") == NULL) {
            continue; /* gateways have taken the name of a system with homes */
        }
        const bool has_levels = traits_parameter(system->model, "read_level") != NULL;
        const bool is_vain = it->is_filled && !claims_linearizable(system);
        if (!is_vain && !(has_levels && do_writes_need_more(system))) {
            continue;
        }
        if (set_repair(reader, system, it->states_reads ? "blocking" : "write_back") && it->states_reads) {
            const char *before = designs->own_defaults;
            designs->own_defaults =
                arena_format(reader->arena, "%s%sread_repair = blocking", before, before[0] != '\0' ? "; " : "");
        }
    }
}
