#include "sim/scenario/read/load/read_probes.h"

#include "sim/scenario/designs.h"

#include <ctype.h>

static const char *const real_loads[] = {"always", "briefly", "never", nullptr}; /* enum real_load */
static const char *const real_load_meanings[] = {"probes only add what it sends less than once a second",
                                                 "for 1 s before the first fault, and for the last 3 s",
                                                 "there are only probes", nullptr};

static const struct field probes_fields[] = {
    {.name = "real_load",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct probes_config, real_load),
     .choices = real_loads,
     .choice_meanings = real_load_meanings,
     .preset = "\"always\"",
     .meaning = "When the workload's own arrivals run"},
    {.name = "read_back",
     .type = FIELD_FLAG,
     .offset = offsetof(struct probes_config, reads_back),
     .preset = "false",
     .meaning =
         "About once a second, each client writes a key of its own and reads it back, in place of other requests"},
    {.name = nullptr}};

const struct object_type probes_type = {
    .name = "probes", .what = "an object such as {\"real_load\": \"briefly\"}", .fields = probes_fields};

bool read_reconnect(struct reader *reader, const struct field *field, const cJSON *item, void *to) {
    struct reconnect_config *reconnect = to;
    const char *text = cJSON_GetStringValue(item);
    if (text != nullptr && text_has_word("usual never", text)) {
        const bool is_usual = text_is_same(text, "usual");
        *reconnect = (struct reconnect_config){is_usual, is_usual, USUAL_RECONNECT};
        return true;
    }
    if (text == nullptr || isalpha((unsigned char)text[0])) {
        return reader_fail_expected(reader, item, field->expected);
    }
    *reconnect = (struct reconnect_config){.moves = true};
    return reader_duration(reader, item, &reconnect->after);
}

static sim_time first_fault(const struct scenario *scenario) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        first = scenario->faults[i].at < first ? scenario->faults[i].at : first;
    }
    return first;
}

static bool has_router(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        has |= scenario->systems[i].model->home != nullptr;
    }
    return has;
}

static void check_probes(struct reader *reader, const cJSON *item, const struct workload_config *workload) {
    const struct workload_description *kind = &workload_kinds[workload->kind];
    if (workload_is_light(workload) && !workload_can_be_light(workload)) {
        reader_fail(reader, json_get(item, "real_load"),
                    "%s cannot be replaced by probes; expected \"real_load\": \"always\"",
                    workload->arrivals == ARRIVALS_TRACE ? "a trace" : "a load with a backlog or a final audit");
    }
    if (workload->probes.reads_back && kind->family != FAMILY_REGISTERS) {
        reader_fail(reader, json_get(item, "read_back"),
                    "the kind %s has no keys to read back; expected no \"read_back\"", kind->name);
    }
}

void probes_fill(struct reader *reader) {
    const struct scenario *scenario = reader->scenario;
    const cJSON *item = nullptr;
    for (struct workload_config *it = reader->workloads; it < reader->workloads + scenario->workload_count; it++) {
        item = designs_next_workload(reader->source->tree, item);
        it->probes.are_sent = json_get(item, "probes") != nullptr;
        it->probes.are_by_home = it->keys.kind == KEYS_HOMES && has_router(scenario);
        it->probes.loss = first_fault(scenario);
        it->probes.tail = (it->until < scenario->duration ? it->until : scenario->duration) - LOAD_AFTER_LOSS;
        check_probes(reader, json_get(item, "probes"), it);
    }
}
