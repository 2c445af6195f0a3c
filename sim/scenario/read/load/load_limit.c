#include "sim/scenario/read/load/load_limit.h"

#include "sim/load/arrivals.h"

/* A history numbers its operations with 31 bits. */
#define MOST_REQUESTS 2e9
/* For each second of the run, or of a shorter one. Requests that arrive together fill the memory together. */
#define MOST_REQUESTS_A_SECOND 1e8

static void refuse_load(struct reader *reader, const cJSON *root, uint32_t index, double requests) {
    const char *name = reader->scenario->workloads[index].name;
    const cJSON *item = name[0] != '\0' ? json_get(json_get(root, "workloads"), name) : json_get(root, "workload");
    const cJSON *arrivals = json_get(item, "arrivals");
    const size_t mark = reader_enter(reader, name[0] != '\0' ? "workloads" : "workload");
    if (name[0] != '\0') {
        reader_enter(reader, name);
    }
    reader_enter(reader, "arrivals");
    char duration[48];
    reader_fail(reader, arrivals != NULL ? arrivals : item,
                "found a load of %.3g requests in %s; expected at most 2e9 in a run, and 1e8 for each of its seconds",
                requests, units_write_duration(duration, sizeof duration, reader->scenario->duration));
    reader_leave(reader, mark);
}

static void check_length(struct reader *reader, const cJSON *root) {
    const struct scenario *scenario = reader->scenario;
    for (uint32_t i = 0; i < scenario->system_count && reader->source->problems.count == 0; i++) {
        const struct model *model = scenario->systems[i].model;
        if (model->longest_run > 0 && scenario->duration > model->longest_run) {
            char found[48], most[48];
            const size_t mark = reader_enter(reader, "duration");
            reader_fail(
                reader, json_get(root, "duration"),
                "found %s; expected at most %s, because the ids of the model \"%s\" have no room for a later time",
                units_write_duration(found, sizeof found, scenario->duration),
                units_write_duration(most, sizeof most, model->longest_run), model->name);
            reader_leave(reader, mark);
        }
    }
}

void load_limit_check(struct reader *reader, const cJSON *root) {
    const struct scenario *scenario = reader->scenario;
    check_length(reader, root);
    if (reader->source->problems.count > 0 || scenario->script != NULL) { /* a script has no arrivals */
        return;
    }
    const struct load_config config = {
        .phases = scenario->phases, .phase_count = scenario->phase_count, .duration = scenario->duration};
    double all = 0, most = 0;
    uint32_t largest = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct arrivals arrivals = arrivals_prepare(&reader->source->arena, &scenario->workloads[i], &config);
        const double requests = arrivals_expected(&arrivals);
        all += requests;
        if (requests > most) {
            most = requests;
            largest = i;
        }
    }
    const double seconds = scenario->duration > SIM_SECOND ? (double)scenario->duration / 1e9 : 1;
    if (all > MOST_REQUESTS || all > MOST_REQUESTS_A_SECOND * seconds) {
        refuse_load(reader, root, largest, all);
    }
}
