/* The endpoints that a workload of the kind "api" calls. */
#include "sim/ext/services/scenario/design_reader.h"

#include "sim/scenario/read/additions.h"

static void read_shares(struct design_reader *reading, const cJSON *mix, uint32_t target, double *shares) {
    static const struct field share_field = {.name = "", .type = FIELD_SHARE};
    struct reader *reader = reading->reader;
    uint32_t before = reader->source->problems.count;
    double sum = 0;
    size_t mark = reader_enter(reader, "mix");
    if (!cJSON_IsObject(mix)) {
        reader_fail_expected(reader, mix, "an object of endpoints and shares, such as {\"get\": 0.9, \"edit\": 0.1}");
    }
    for (const cJSON *child = cJSON_IsObject(mix) ? mix->child : NULL; child != NULL; child = child->next) {
        uint16_t endpoint = names_endpoint(reading, child, true, target, child->string);
        size_t inner = reader_enter(reader, child->string);
        if (endpoint != 0 && reader_field(reader, &share_field, child, &shares[endpoint - 1])) {
            sum += shares[endpoint - 1];
        }
        reader_leave(reader, inner);
    }
    if (reader->source->problems.count == before && !reader_sum_is_one(sum)) {
        reader_fail(reader, mix, "the shares sum to %.15g; expected 1", sum);
    }
    reader_leave(reader, mark);
}

/* The endpoints that requests to `target` can reach, apart from "health": how many, and the first two. */
static uint32_t find_endpoints(const struct design_reader *reading, uint32_t target, const struct handler *found[2]) {
    const bool *reached = names_reached(reading, target);
    uint16_t health = design_find_endpoint(reading->design, "health", sizeof "health" - 1);
    uint32_t count = 0;
    for (uint32_t i = 0; i < reading->design->handler_count && count < 2; i++) {
        const struct handler *handler = &reading->handlers[i];
        if (reached[handler->system] && handler->endpoint != 0 && handler->endpoint != health &&
            (count == 0 || found[0]->endpoint != handler->endpoint)) {
            found[count++] = handler;
        }
    }
    return count;
}

void read_scripted_endpoint(struct reader *reader, struct reading_endpoint *endpoint) {
    const struct design_reader *reading = reader->design;
    if (reading == NULL) {
        return;
    }
    const struct scenario *scenario = reader->scenario;
    const bool *reached =
        names_reached(reading, (uint32_t)(scenario_system_of(scenario, endpoint->node) - scenario->systems));
    for (const struct handler *it = reading->handlers; it < reading->handlers + reading->design->handler_count; it++) {
        if (reached[it->system] && it->endpoint != 0) {
            text_add(endpoint->known, "%s%s", endpoint->known->length > 0 ? ", " : "", it->name);
            endpoint->number = text_is_same(it->name, endpoint->name) ? it->endpoint : endpoint->number;
        }
    }
}

bool read_api(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    struct design_reader *reading = reader->design;
    const cJSON *mix = json_get(item, "mix"), *kind = json_get(item, "kind");
    const struct handler *found[2];
    bool is_known = workload->target != UINT32_MAX && reader->systems[workload->target].model != NULL;
    uint32_t count = reading != NULL && is_known ? find_endpoints(reading, workload->target, found) : 0;
    if (workload->kind != WORKLOAD_API) {
        return count > 0 &&
               !reader_fail(reader, kind, "the clients call a service, which has endpoints; expected the kind \"api\"");
    }
    if (!is_known || (reading != NULL && reading->is_broken && count == 0)) {
        return true;
    }
    if (count == 0) {
        return !reader_fail(
            reader, kind, "\"%s\" has no endpoints; expected a service with \"endpoints\", or a system in front of one",
            reader->systems[workload->target].name);
    }
    if (json_get(item, "ycsb") != NULL || json_get(item, "existing_keys") != NULL) {
        reader_fail(reader, item,
                    "\"ycsb\" and \"existing_keys\" do not apply to the kind api; expected \"mix\" and \"tables\"");
    }
    double *shares = reader_alloc(reader, reading->design->endpoint_count, sizeof *shares);
    workload->mix[OP_REQUEST] = 1;
    workload->endpoint_mix = shares;
    workload->endpoint_mix_count = reading->design->endpoint_count;
    if (mix != NULL) {
        read_shares(reading, mix, workload->target, shares);
    } else if (count > 1) {
        reader_fail(reader, item,
                    "\"mix\" is missing; expected a share for each endpoint, such as {\"%s\": 0.9, \"%s\": 0.1}",
                    found[0]->name, found[1]->name);
    } else if (names_endpoint(reading, kind, false, workload->target, found[0]->name) != 0) {
        shares[found[0]->endpoint - 1] = 1;
    }
    return true;
}
