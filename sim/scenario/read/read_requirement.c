/* The expectations "survive", "load" and "stay_in", and the keys that limit a goal to some requests. */
#include "sim/scenario/read/reader.h"

#include "sim/measure/clients/loss.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/places/places.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>
#include <string.h>

#define USUAL_RTO (30 * SIM_SECOND)
#define MOST_FACTOR 1000.0

/* ---- Clients and keys ---- */

static void mark_within(const struct network_config *network, uint32_t outer, bool *marks) {
    for (uint32_t place = 0; place < network->region_count; place++) {
        marks[place] |= network_is_within(network, place, outer);
    }
}

/* A city and its region mean the same. */
static uint32_t find_place(struct reader *reader, const cJSON *at, const char *name) {
    const struct network_config *network = &reader->scenario->network;
    for (uint32_t region = 0; region < network->region_count && region_index(network, name) == CONFIG_NO_REGION;
         region++) {
        const struct place *own = place_of_name(network->regions[region], regions_cloud(network));
        if (own != NULL && own == place_of_name(name, own->cloud)) {
            return region;
        }
    }
    return reader_region(reader, at, false, name);
}

static uint32_t read_place(struct reader *reader, const cJSON *item, const char *expected) {
    const char *name = reader_text(reader, item, expected);
    return name != NULL ? find_place(reader, item, name) : CONFIG_NO_REGION;
}

static bool has_clients(const struct scenario *scenario, const bool *marks) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; it->client_regions != NULL && i < it->clients; i++) {
            if (it->client_regions[i] != CONFIG_NO_REGION && marks[it->client_regions[i]]) {
                return true;
            }
        }
    }
    return false;
}

static void read_each(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const struct scenario *scenario = reader->scenario;
    bool *marks = reader_alloc(reader, scenario->network.region_count, sizeof *marks), are_placed = true;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        are_placed &= it->client_regions != NULL;
        for (uint32_t i = 0; are_placed && i < it->clients; i++) {
            if (!marks[it->client_regions[i]]) {
                mark_within(&scenario->network, network_region_of(&scenario->network, it->client_regions[i]), marks);
            }
        }
    }
    expectation->scope.places = marks;
    expectation->is_for_each = true;
    if (reader->source->problems.count == 0 && (!are_placed || scenario->workload_count == 0)) {
        reader_fail(reader, item,
                    "some clients are in no region; expected \"clients\" by region in each workload, such as "
                    "{\"us-east-1\": 5}");
    }
}

static void read_clients(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const struct network_config *network = &reader->scenario->network;
    if (cJSON_IsString(item) && text_is_same(item->valuestring, CLIENTS_EACH) &&
        region_index(network, CLIENTS_EACH) == CONFIG_NO_REGION) {
        read_each(reader, item, expectation);
        return;
    }
    const uint32_t place = read_place(reader, item, "a region or zone with clients");
    if (place == CONFIG_NO_REGION) {
        return;
    }
    bool *marks = reader_alloc(reader, network->region_count, sizeof *marks);
    mark_within(network, place, marks);
    expectation->scope.places = marks;
    expectation->clients = network->regions[place];
    if (reader->source->problems.count == 0 && !has_clients(reader->scenario, marks)) {
        reader_fail(reader, item, "\"%s\" has no clients; expected a place from the workload's \"clients\"",
                    item->valuestring);
    }
}

static const struct keys_config *find_homes(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].keys.kind == KEYS_HOMES && scenario->workloads[i].keys.homes != NULL) {
            return &scenario->workloads[i].keys;
        }
    }
    return NULL;
}

static void read_key_scope(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const struct keys_config *keys = find_homes(reader->scenario);
    const char *name = reader_text(reader, item, "\"home\", \"foreign\", or a region with clients");
    expectation->keys = name;
    if (name == NULL || (keys == NULL && reader->source->problems.count > 0)) {
        return;
    }
    if (keys == NULL) {
        reader_fail(reader, item,
                    "no key has a home; expected \"keys\": {\"homes\": {\"count\": 1000}} in the workload");
        return;
    }
    if (text_has_word("home foreign", name)) {
        expectation->scope.keys = text_is_same(name, "home") ? SCOPE_HOME_KEYS : SCOPE_FOREIGN_KEYS;
        if (expectation->kind == EXPECT_STAY) {
            reader_fail(reader, item, "\"%s\" depends on the client; expected the region whose keys must stay", name);
        }
        return;
    }
    const uint32_t place = find_place(reader, item, name);
    if (place == CONFIG_NO_REGION) {
        return;
    }
    expectation->keys = reader->scenario->network.regions[place];
    expectation->scope.keys = SCOPE_KEYS_OF_HOME;
    expectation->scope.home = keys->homes[place];
    if (keys->homes[place] >= keys->home_count || network_region_of(&reader->scenario->network, place) != place) {
        reader_fail(reader, item, "\"%s\" is no home; expected \"home\", \"foreign\", or a region with clients", name);
    }
}

void read_request_scope(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const cJSON *clients = json_get(item, "clients"), *keys = json_get(item, "keys");
    if (clients == NULL && keys == NULL) {
        return;
    }
    if (expectation->kind == EXPECT_METRIC && expectation->subject != NULL &&
        !metric_takes_scope(expectation->subject)) {
        reader_fail(reader, clients != NULL ? clients : keys,
                    "\"%s\" does not apply to %s; expected the latency, availability or throughput of an operation, "
                    "such as write.latency.p99",
                    clients != NULL ? "clients" : "keys", expectation->subject);
        return;
    }
    if (clients != NULL) {
        const size_t mark = reader_enter(reader, "clients");
        read_clients(reader, clients, expectation);
        reader_leave(reader, mark);
    }
    if (keys != NULL) {
        const size_t mark = reader_enter(reader, "keys");
        read_key_scope(reader, keys, expectation);
        reader_leave(reader, mark);
    }
}

/* ---- The requirements ---- */

static void check_placed(struct reader *reader, const cJSON *at) {
    const struct scenario *scenario = reader->scenario;
    for (uint32_t i = 0; i < scenario->system_count && reader->source->problems.count == 0; i++) {
        const struct system_config *it = &scenario->systems[i];
        bool is_placed = it->regions != NULL;
        for (uint32_t node = 0; is_placed && node < it->nodes - it->client_nodes; node++) {
            is_placed = it->regions[node] != CONFIG_NO_REGION;
        }
        if (!is_placed) {
            reader_fail(reader, at, "the nodes of \"%s\" are in no region; expected a \"placement\" for that system",
                        it->name);
        }
    }
}

static bool writes_anything(const struct workload_config *workload) {
    double reads = 0;
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        reads += operation_kinds[kind].reads ? workload->mix[kind] : 0;
    }
    return !reader_sum_is_one(reads);
}

static void check_rpo(struct reader *reader, const cJSON *item) {
    const struct scenario *scenario = reader->scenario;
    bool has_writes = false;
    for (uint32_t i = 0; i < scenario->workload_count && reader->source->problems.count == 0; i++) {
        const struct workload_description *kind = &workload_kinds[scenario->workloads[i].kind];
        has_writes |= writes_anything(&scenario->workloads[i]);
        if (kind->family != FAMILY_REGISTERS && kind->family != FAMILY_MESSAGES && kind->family != FAMILY_FEEDS) {
            reader_fail(reader, item,
                        "lost writes cannot be measured for a workload of the kind \"%s\"; expected \"rpo\": \"any\"",
                        kind->name);
        }
    }
    if (!has_writes && reader->source->problems.count == 0) {
        reader_fail(reader, item, "the clients write nothing; expected writes in their \"mix\", or \"rpo\": \"any\"");
    }
}

static void read_time_limit(struct reader *reader, const cJSON *item, const char *key, sim_time *to) {
    if (json_get(item, key) != NULL) {
        const size_t mark = reader_enter(reader, key);
        reader_duration(reader, json_get(item, key), to);
        reader_leave(reader, mark);
    }
}

static void read_survive(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    static const char *const units[] = {"node", "zone", "region", NULL}; /* as in enum loss_unit */
    const char *rpo = cJSON_GetStringValue(json_get(item, "rpo"));
    int32_t unit = LOSS_OF_NODE;
    reader_choice(reader, item, "survive", units, &unit);
    expectation->unit = (enum loss_unit)unit;
    expectation->subject = units[unit];
    expectation->rto = USUAL_RTO;
    if (json_get(item, "reconnect") == NULL) {
        expectation->reconnect = (struct reconnect_config){true, true, USUAL_RECONNECT};
    } else if (unit == LOSS_OF_NODE) {
        reader_fail(reader, json_get(item, "reconnect"), "no users are lost with a node; expected no \"reconnect\"");
    }
    read_time_limit(reader, item, "rto", &expectation->rto);
    if (rpo != NULL && text_is_same(rpo, "any")) {
        expectation->rpo = SIM_NEVER;
    } else {
        read_time_limit(reader, item, "rpo", &expectation->rpo);
        check_rpo(reader, item);
    }
    if (expectation->unit != LOSS_OF_NODE) {
        check_placed(reader, item);
    }
}

/* 0: some workload has no rate. */
static double total_rate(const struct scenario *scenario) {
    double rate = 0;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if (it->arrivals != ARRIVALS_POISSON && it->arrivals != ARRIVALS_UNIFORM) {
            return 0;
        }
        rate += it->rate;
    }
    return rate;
}

static void read_load(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    static const char expected[] = "a factor such as \"3x\", or a rate such as \"5000/s\"";
    const char *text = reader_text(reader, item, expected);
    const double now = total_rate(reader->scenario);
    expectation->subject = text != NULL ? text : "";
    if (text == NULL || reader->source->problems.count > 0) {
        return;
    }
    char error[160];
    double rate = 0;
    const size_t digits = strspn(text, "0123456789.");
    const bool is_factor = text_is_same(text + digits, "x");
    expectation->is_rate = !is_factor;
    const char *as_rate = is_factor ? arena_format(&reader->source->arena, "%.*s/s", (int)digits, text) : text;
    if (!units_read_rate(as_rate, &rate, error, sizeof error)) {
        reader_fail_expected(reader, item, expected);
    } else if (now == 0) {
        reader_fail(reader, item,
                    "the clients have no rate to raise; expected \"arrivals\" such as {\"poisson\": \"500/s\"} in each "
                    "workload");
    } else {
        expectation->factor = is_factor ? rate : rate / now;
    }
    if (expectation->factor > MOST_FACTOR) {
        reader_fail_expected(reader, item, "at most 1000 times the workload's rate");
    }
}

/* A cloud's region may be listed although this design does not use it, or has another name for it. */
static void mark_named(struct reader *reader, const cJSON *at, const char *name, bool *marks) {
    const struct network_config *network = &reader->scenario->network;
    const struct place *named = place_of_name(name, CLOUD_NONE);
    if (named == NULL || region_index(network, name) != CONFIG_NO_REGION) {
        const uint32_t place = reader_region(reader, at, false, name);
        if (place != CONFIG_NO_REGION) {
            mark_within(network, place, marks);
        }
        return;
    }
    for (uint32_t region = 0; region < network->region_count; region++) {
        const struct place *own = place_of_name(network->regions[region], named->cloud);
        if (own != NULL && own == place_of_name(name, own->cloud)) {
            mark_within(network, region, marks);
        }
    }
}

static void read_stay(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const struct network_config *network = &reader->scenario->network;
    bool *marks = reader_alloc(reader, network->region_count, sizeof *marks);
    struct text names = {0};
    expectation->allowed_places = marks;
    expectation->subject = "";
    if (reader_array(reader, item, 1, READER_MOST_ELEMENTS, "an array of regions") == UINT32_MAX) {
        return;
    }
    for (const cJSON *it = item->child; it != NULL; it = it->next) {
        const char *name = reader_text(reader, it, "a region or zone");
        if (name != NULL) {
            mark_named(reader, it, name, marks);
            text_add(&names, "%s%s", names.length > 0 ? ", " : "", name);
        }
    }
    expectation->subject = arena_text(reader->arena, names.length > 0 ? names.bytes : "");
    text_free(&names);
    check_placed(reader, item);
}

void read_requirement(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    if (reader->source->problems.count == 0 && (reader->scenario->workload_count == 0 || reader->is_untimed)) {
        reader_fail(reader, item, "a requirement is about timed runs with clients; expected a workload, and no steps");
    }
    if (expectation->kind == EXPECT_SURVIVE) {
        read_survive(reader, item, expectation);
        return;
    }
    const char *key = expectation->kind == EXPECT_LOAD ? "load" : "stay_in";
    const size_t mark = reader_enter(reader, key);
    (expectation->kind == EXPECT_LOAD ? read_load : read_stay)(reader, json_get(item, key), expectation);
    reader_leave(reader, mark);
}

/* ---- All together ---- */

static void check_among_others(struct reader *reader, const cJSON *item, const struct expectation *all, uint32_t count,
                               const struct expectation *own) {
    bool has_bound = false, is_repeated = false;
    for (const struct expectation *it = all; it < all + count; it++) {
        has_bound |= cases_bounds_service(it);
        is_repeated |= it < own && it->kind == own->kind && text_is_same(it->subject, own->subject);
    }
    if (is_repeated) {
        reader_fail(reader, item, "\"%s\" is required above already; expected it once", own->subject);
    } else if (own->kind == EXPECT_LOAD && !has_bound) {
        reader_fail(reader, item,
                    "nothing says what must hold under this load; expected also a limit on a "
                    "metric, such as {\"metric\": \"write.latency.p99\", \"at_most\": \"100ms\"}");
    }
}

void check_requirements(struct reader *reader, const cJSON *items, struct expectation *expectations, uint32_t count) {
    if (reader->source->problems.count > 0) {
        return;
    }
    const cJSON *item = items->child;
    bool has_loss = false;
    for (uint32_t i = 0; i < count; i++) {
        has_loss |= expectations[i].kind == EXPECT_SURVIVE;
    }
    for (struct expectation *it = expectations; it < expectations + count; it++, item = item->next) {
        const size_t mark = reader_enter_element(reader, (uint32_t)(it - expectations));
        const bool is_cost = it->kind == EXPECT_METRIC && text_is_same(it->subject, METRIC_MONTHLY_COST);
        const bool is_of_loss = it->kind == EXPECT_METRIC && text_has_word(METRIC_RTO " " METRIC_RPO, it->subject);
        if (it->kind == EXPECT_SURVIVE || it->kind == EXPECT_LOAD) {
            it->needs_case = true;
            check_among_others(reader, item, expectations, count, it);
        } else if (it->kind == EXPECT_STAY || is_cost) {
            it->needs_case = reader->scenario->fault_count > 0; /* peaks belong to a healthy run */
        }
        it->needs_case |= it->is_after_loss && has_loss;
        if (it->is_after_loss && !has_loss && reader->scenario->fault_count == 0) {
            reader_fail(reader, json_get(item, "window"),
                        "nothing is lost; expected also a requirement such as {\"survive\": \"region\"}, or a fault");
        }
        if (is_cost && reader->scenario->tariffs == NULL) {
            reader_fail(reader, item, "nothing has a price; expected \"prices\" such as {\"node_hour\": 0.5}");
        } else if ((is_cost || is_of_loss) && json_get(item, "window") != NULL) {
            reader_fail(reader, json_get(item, "window"), "%s is about a whole run; expected no \"window\"",
                        it->subject);
        }
        reader_leave(reader, mark);
    }
}
