/* The workloads: which operations clients request, how often, from which system, and what they do without a reply. */
#include "sim/base/compare.h"
#include "sim/base/units.h"
#include "sim/scenario/defaults/fair_defaults.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/read/load/read_probes.h"
#include "sim/scenario/read/load/usual_feed.h"
#include "sim/scenario/read/network/homes.h"
#include "sim/scenario/read/reader.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Total for all workloads: each client takes 1.3 kB of the 14 GiB for a run's state. */
enum { MOST_CLIENTS = 10000000 };

static const char *kind_row(uint32_t index, const char **meaning) {
    const struct workload_description *row = index < WORKLOAD_KIND_COUNT ? &workload_kinds[index] : NULL;
    *meaning = row != NULL ? row->meaning : NULL;
    return row != NULL ? row->name : NULL;
}

static const char *const compared_by[] = {"value", "version", NULL}; /* enum compared_by */
static const char *const acknowledgements[] = {"after_work", "before_work", "never", "with_outcome",
                                               NULL}; /* enum acknowledge */
/* Marks the systems that begin with an election, and returns how long clients wait for them. One that has no leader
 * after two failovers is not starting up, but failing. Timeouts that are nearly alike split votes, and get four. */
static sim_time await_elections(const struct reader *reader) {
    sim_time longest = 0;
    for (uint32_t i = 0; i < reader->scenario->system_count; i++) {
        struct system_config *system = &reader->systems[i];
        const sim_time timeout = system->model != NULL && system->params != NULL ? traits_first_election(system) : 0;
        const sim_time wait = 2 * (system->failover > 2 * timeout ? system->failover : 2 * timeout);
        system->is_awaited = timeout > 0;
        longest = system->is_awaited && wait > longest ? wait : longest;
    }
    return SIM_SECOND + longest;
}

static bool read_from(struct reader *reader, const struct field *field, const cJSON *item, void *to) {
    struct workload_config *workload = to;
    if (cJSON_IsString(item) && text_is_same(item->valuestring, "ready")) {
        workload->ready_by = await_elections(reader);
        return true;
    }
    if (!cJSON_IsString(item) || isalpha((unsigned char)item->valuestring[0])) {
        return reader_fail_expected(reader, item, field->expected);
    }
    return reader_duration(reader, item, &workload->from);
}

static const struct field workload_fields[] = {
    {.name = "kind",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct workload_config, kind),
     .is_required = true,
     .row = kind_row},
    {.name = "target",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\"}",
     .expected = "the name of a system",
     .meaning = "The system that the clients call. Optional if there is only one"},
    {.name = "clients",
     .type = FIELD_CUSTOM,
     .schema = "{\"anyOf\": [{\"$ref\": \"#/$defs/count\"}, {\"type\": \"object\", \"additionalProperties\": "
               "{\"$ref\": \"#/$defs/count\"}}]}",
     .expected = "a whole number from 1, or an object of regions and numbers",
     .meaning = "Number of clients, in total or per region. A total is spread over the regions of the target's nodes. "
                "Default: 1, or one in each of these regions"},
    {.name = "arrivals",
     .type = FIELD_CUSTOM,
     .object = &arrivals_type,
     .meaning =
         "When clients start operations. By default, each client starts the next one as soon as it gets a reply"},
    {.name = "judged",
     .type = FIELD_SHARE,
     .offset = offsetof(struct workload_config, judged),
     .preset = "1",
     .meaning =
         "Share of the keys whose operations are checked, at least 0.01%; a very large run cannot keep them all. "
         "Latency, availability, throughput and outages still cover all operations. For a feed: share of the "
         "loads that are measured, and of the users whose pages are judged for staleness"},
    {.name = "ramp",
     .role = KEY_LOAD_CHANGE,
     .type = FIELD_CUSTOM,
     .schema = "{\"$ref\": \"#/$defs/ramp\"}",
     .expected = "points such as [[\"0s\", 1], [\"30s\", 10]]",
     .meaning = "As in \"arrivals\""},
    {.name = "mix",
     .type = FIELD_CUSTOM,
     .object = &mix_type,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"$ref\": \"#/$defs/share\"}}", /* endpoints */
     .meaning = "Share of each operation; the sum is 1. Default: for kv, register and rows, half reads and half "
                "writes; for requests, only requests; for append, half reads and half appends; for feed, 95% loads and "
                "5% posts; for questions, half orders, 40% timelines and 10% friends; for counter and set, half reads. "
                "For api, the keys are endpoints"},
    {.name = "keys",
     .type = FIELD_CUSTOM,
     .object = &keys_type,
     .meaning = "How operations choose their keys. Default: uniform over 1000 keys; kinds register, requests, counter "
                "and set use 1 key; kind append 10 keys, each replaced after 32 appends; kind rows 10 keys, all "
                "replaced together after two writes per key"},
    {.name = "ycsb",
     .type = FIELD_CUSTOM,
     .schema = "{\"enum\": [\"A\", \"B\", \"C\", \"D\", \"F\"]}",
     .expected = "one of \"A\", \"B\", \"C\", \"D\", \"F\"",
     .meaning = "Mix and keys of this workload of the Yahoo Cloud Serving Benchmark (Cooper and others, SoCC 2010); "
                "\"keys\" overrides its keys"},
    {.name = "compare",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct workload_config, compare),
     .choices = compared_by,
     .preset = "\"value\"",
     .meaning = "What a cas compares: the value that its client last saw, or the version. The version also changes if "
                "an old value is written again"},
    {.name = "lifetime",
     .type = FIELD_DURATION,
     .offset = offsetof(struct workload_config, lifetime),
     .meaning = "Lifetime of written values. Default: unlimited"},
    {.name = "parts",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"integer\", \"minimum\": 1, \"maximum\": 64}",
     .expected = "a whole number from 1 to 64",
     .meaning = "Kinds append and rows: maximum number of operations in a transaction. Default: 4. Kinds queue and "
                "log: messages that a client sends in one transaction, all or none. Default: no transactions"},
    {.name = "least_parts",
     .type = FIELD_COUNT,
     .offset = offsetof(struct workload_config, least_parts),
     .preset = "1",
     .low = 1,
     .high = PARTS_MOST,
     .meaning = "Kinds append and rows: minimum number of operations in a transaction"},
    {.name = "distinct_keys",
     .type = FIELD_FLAG,
     .offset = offsetof(struct workload_config, has_distinct_keys),
     .preset = "false",
     .meaning = "Kinds append and rows: a transaction uses each key at most once. Ranges may overlap"},
    {.name = "lasting_keys",
     .type = FIELD_FLAG,
     .offset = offsetof(struct workload_config, has_lasting_keys),
     .preset = "false",
     .meaning = "Kinds append and rows: keep the same keys for the whole run. Otherwise new keys replace them after "
                "some changes. That keeps lists short and some rows absent, but spreads the contention over more keys"},
    {.name = "writes_per_key",
     .type = FIELD_COUNT,
     .offset = offsetof(struct workload_config, writes_per_key),
     .low = 1,
     .high = 1e6,
     .meaning = "Kinds append and rows: changes after which a key is replaced. Default: 32 for a list, 2 for a row"},
    {.name = "value_size",
     .type = FIELD_BYTES32,
     .offset = offsetof(struct workload_config, value_bytes),
     .preset = "\"64B\"",
     .meaning = "Size of each value"},
    {.name = "existing_keys",
     .type = FIELD_COUNT64,
     .offset = offsetof(struct workload_config, existing_keys),
     .high = 1e12,
     .meaning = "Number of keys that already have a value of size \"value_size\" at the start, counted from the first "
                "key. The value counts as "
                "0. Default: all keys, for the kinds kv, register and staleness. In the model memory, clients find "
                "none of them. "
                "These keys count in each copy between nodes, and in a restart that loads the data"},
    {.name = "from",
     .role = KEY_LOAD_START,
     .type = FIELD_CUSTOM,
     .read = read_from,
     .schema = "{\"anyOf\": [{\"$ref\": \"#/$defs/duration\"}, {\"const\": \"ready\"}]}",
     .expected = "a duration such as \"2s\", or \"ready\"",
     .meaning = "Earliest time of the first operation. With \"ready\", clients wait until the systems have elected "
                "their first leaders, but at most for 1 s and two to four failover times. Default: \"ready\"; with "
                "textbook defaults and without designs 0s, which is a cold start"},
    {.name = "until",
     .role = KEY_LOAD_CHANGE,
     .type = FIELD_DURATION,
     .offset = offsetof(struct workload_config, until),
     .meaning = "No operation starts at or after this time. Default: the scenario's duration. Payments stop 10 s "
                "earlier, or after three quarters of a short run, so that orders can finish"},
    {.name = "extra_operations",
     .role = KEY_LOAD_CHANGE,
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"array\", \"minItems\": 1, \"items\": {\"anyOf\": [{\"$ref\": \"#/$defs/duration\"}, "
               "{\"type\": \"object\", \"properties\": {\"at\": {\"$ref\": \"#/$defs/duration\"}, "
               "\"operation\": {\"enum\": [\"read\", \"write\", \"load\", \"post\"]}, "
               "\"key\": {\"type\": \"integer\", \"minimum\": 0}, \"through\": {\"type\": \"string\"}, "
               "\"from\": {\"type\": \"string\"}}, "
               "\"required\": [\"at\", \"operation\", \"key\"], \"additionalProperties\": false}]}}",
     .expected = "times such as [\"12.5s\"]",
     .meaning =
         "Times of additional operations, in ascending order. An entry may spell one out: {\"at\": \"12.5s\", "
         "\"operation\": \"write\", \"key\": 7, \"through\": \"store/2\"}. With \"from\": REGION, a client there "
         "sends it by its usual route. The key after the workload's last one is free for such entries"},
    {.name = "probes",
     .role = KEY_LOAD_CHANGE,
     .type = FIELD_OBJECT,
     .offset = offsetof(struct workload_config, probes),
     .object = &probes_type,
     .meaning = "Evenly spaced requests of each kind, from each region and for each home, which measure how long the "
                "first fault stops the service. The cases of \"survive\" have them"},
    {.name = "reconnect",
     .role = KEY_LOAD_CHANGE,
     .type = FIELD_CUSTOM,
     .offset = offsetof(struct workload_config, reconnect),
     .read = read_reconnect,
     .schema = RECONNECT_SCHEMA,
     .expected = RECONNECT_EXPECTED,
     .meaning = "Time after which clients whose region is isolated for good go on in the nearest other region with "
                "clients. \"usual\" assumes 10s. Default: \"never\""},
    {.name = "after",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"array\", \"minItems\": 1, \"items\": {\"$ref\": \"#/$defs/duration\"}}",
     .expected = "durations such as [\"0ms\", \"5ms\"]",
     .meaning = "Kind staleness: delays between the acknowledgement of a write and the reads. Default: [\"0ms\"]"},
    {.name = "limit",
     .type = FIELD_CUSTOM,
     .object = &limit_type,
     .meaning = "The rate limit per user (a key) that the system should enforce"},
    {.name = "objective",
     .type = FIELD_CUSTOM,
     .object = &objective_type,
     .meaning = "The service-level objective. It sets the error budget and the alarms"},
    {.name = "topic",
     .type = FIELD_COUNT64,
     .offset = offsetof(struct workload_config, topic),
     .preset = "1",
     .meaning = "Number of the queue or topic. This key and those below are for the kinds queue and log"},
    {.name = "consumers",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"integer\", \"minimum\": 0}",
     .expected = "a whole number",
     .meaning = "Number of consumers, which receive the messages that the clients send. Default: 1"},
    {.name = "groups",
     .type = FIELD_COUNT,
     .offset = offsetof(struct workload_config, consumers.groups),
     .low = 1,
     .high = 1000000,
     .preset = "1",
     .meaning = "Number of consumer groups; consumers join them in turn. The members of a group share the messages"},
    {.name = "group",
     .type = FIELD_COUNT,
     .offset = offsetof(struct workload_config, consumers.group),
     .low = 1,
     .high = 1000000000,
     .preset = "1",
     .meaning = "Number of the first group. Workloads with the same number share a group"},
    {.name = "batch",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"integer\", \"minimum\": 1, \"maximum\": 64}",
     .expected = "a whole number from 1 to 64",
     .meaning = "Maximum number of messages that a consumer receives at a time. Default: 1, for kind log 64"},
    {.name = "work",
     .type = FIELD_DIST,
     .offset = offsetof(struct workload_config, consumers.work),
     .preset = "\"1ms\"",
     .meaning = "Time that a consumer needs per message"},
    {.name = "acknowledge",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct workload_config, consumers.acknowledge),
     .choices = acknowledgements,
     .preset = "\"after_work\"",
     .meaning = "When a consumer acknowledges messages; with_outcome: atomically, in the transaction that sends their "
                "results"},
    {.name = "outcome_topic",
     .type = FIELD_COUNT64,
     .offset = offsetof(struct workload_config, consumers.outcome_topic),
     .low = 1,
     .high = 1e12,
     .meaning = "Topic to which a consumer sends the result of each message, for consumers of another workload"},
    {.name = "time_to_crash",
     .type = FIELD_DIST,
     .offset = offsetof(struct workload_config, consumers.lives),
     .meaning = "Time until a consumer crashes and loses its state. Default: never"},
    {.name = "downtime",
     .type = FIELD_DURATION,
     .offset = offsetof(struct workload_config, consumers.absence),
     .preset = "\"1s\"",
     .meaning = "How long a consumer is down after a crash"},
    {.name = "posters",
     .type = FIELD_CUSTOM,
     .object = &keys_type,
     .meaning = "Which users post. This key and those below are for the kind feed. Default: the same as \"keys\"; "
                "without these, zipf with the exponent 0.8 if the graph has celebrities. \"keys\" "
                "chooses the users of all other operations; user 1 has the most followers"},
    {.name = "page",
     .type = FIELD_COUNT,
     .offset = offsetof(struct workload_config, feed.page),
     .low = 1,
     .high = PARTS_MOST,
     .preset = "20",
     .meaning = "Number of posts that a user loads at a time"},
    {.name = "audited",
     .type = FIELD_COUNT,
     .offset = offsetof(struct workload_config, feed.audited),
     .low = 1,
     .high = 100000,
     .preset = "100",
     .meaning =
         "Number of users whose pages are loaded again at the end. Posts that are still missing then count as lost"},
    {.name = "settles",
     .type = FIELD_DURATION,
     .offset = offsetof(struct workload_config, feed.settles),
     .preset = "\"5s\"",
     .meaning =
         "Time without other operations before the final loads or reads, at most a quarter of the run. An earlier "
         "\"until\" extends it"},
    {.name = "negative",
     .type = FIELD_SHARE,
     .offset = offsetof(struct workload_config, negative),
     .preset = "0",
     .meaning = "Share of the additions that are negative. Each addition adds or subtracts 1 to 5"},
    {.name = NULL}};

static const struct field limit_fields[] = {
    {.name = "most",
     .type = FIELD_COUNT,
     .offset = offsetof(struct limit_config, most),
     .low = 1,
     .high = 1e9,
     .is_required = true,
     .meaning = "Number of requests"},
    {.name = "per",
     .type = FIELD_DURATION,
     .offset = offsetof(struct limit_config, per),
     .low = 1e-9,
     .high = -1,
     .preset = "\"1s\"",
     .meaning = "Length of the period to which the limit applies; any period of this length counts"},
    {.name = NULL}};

const struct object_type limit_type = {
    .name = "limit", .what = "an object such as {\"most\": 100, \"per\": \"1min\"}", .fields = limit_fields};

const struct object_type workload_type = {.name = "workload",
                                          .what = "an object that describes a workload",
                                          .fields = workload_fields,
                                          .also = &policy_type,
                                          .also_offset = offsetof(struct workload_config, policy)};

/* Whether the kind is known. */
static bool has_kind(const cJSON *item, const struct workload_config *workload) {
    const cJSON *kind = json_get(item, "kind");
    return cJSON_IsString(kind) && strcmp(kind->valuestring, workload_kinds[workload->kind].name) == 0;
}

static bool lists_field(uint32_t kind, const char *name) {
    const char *const *field = workload_kinds[kind].fields;
    while (field != NULL && *field != NULL && !text_is_same(*field, name)) {
        field++;
    }
    return field != NULL && *field != NULL;
}

/* Rejects a key that other kinds list and this one does not: it would have no effect. */
static void check_field(struct reader *reader, const cJSON *item, enum workload_kind kind) {
    struct text names = {0};
    uint32_t left = 0;
    if (lists_field(kind, item->string)) {
        return;
    }
    for (uint32_t other = 0; other < WORKLOAD_KIND_COUNT; other++) {
        left += lists_field(other, item->string);
    }
    if (left == 0) {
        return;
    }
    text_add(&names, left > 1 ? "kinds" : "kind");
    for (uint32_t other = 0; other < WORKLOAD_KIND_COUNT; other++) {
        if (lists_field(other, item->string)) {
            text_add(&names, " %s%s", workload_kinds[other].name, left > 2 ? "," : left == 2 ? " and" : "");
            left--;
        }
    }
    reader_fail(reader, item, "\"%s\" only applies to %s; expected no \"%s\"", item->string, names.bytes, item->string);
    text_free(&names);
}

static void read_existing_keys(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *existing = json_get(item, "existing_keys");
    bool has_data =
        workload->kind == WORKLOAD_KV || workload->kind == WORKLOAD_REGISTER || workload->kind == WORKLOAD_STALENESS;
    if (existing == NULL) {
        workload->existing_keys = has_data ? workload->keys.count : 0;
    } else if (workload->existing_keys > workload->keys.count) {
        size_t mark = reader_enter(reader, "existing_keys");
        reader_fail(reader, existing, "found %" PRIu64 "; expected at most the number of keys, %" PRIu64,
                    workload->existing_keys, workload->keys.count);
        reader_leave(reader, mark);
    }
}

static bool takes_share_of_keys(const struct workload_config *workload) {
    return workload->kind != WORKLOAD_FEED && workload_kinds[workload->kind].unsampled == NULL;
}

/* If workloads judged different keys, a check could see a read without the write that it returned. */
static void check_judged(struct reader *reader, const cJSON *item, const struct workload_config *workload) {
    const cJSON *judged = json_get(item, "judged");
    const struct workload_description *kind = &workload_kinds[workload->kind];
    const struct workload_config *first = reader->scenario->workloads;
    while (first < workload && !takes_share_of_keys(first)) {
        first++;
    }
    size_t mark = reader_enter(reader, "judged");
    if (kind->unsampled != NULL && workload->judged < 1) {
        reader_fail(reader, judged, "the kind %s cannot judge a share of its keys, because %s; expected no \"judged\"",
                    kind->name, kind->unsampled);
    } else if (takes_share_of_keys(workload) && workload->judged < 0.0001) {
        reader_fail(reader, judged, "found %g%%; expected at least 0.01%%", 100 * workload->judged);
    } else if (takes_share_of_keys(workload) && workload->judged != first->judged && first->judged > 0) {
        reader_fail(
            reader, judged != NULL ? judged : item,
            "this workload judges %g%% of the keys; expected %g%%, as in \"%s\", because workloads can share keys",
            100 * workload->judged, 100 * first->judged, first->name);
    }
    reader_leave(reader, mark);
}

static void read_target_system(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *target = json_get(item, "target");
    if (target == NULL) {
        workload->target = reader->scenario->system_count == 1 ? 0 : UINT32_MAX;
        if (reader->scenario->system_count > 1) {
            reader_fail(reader, item, "\"target\" is missing; expected the name of one of the systems");
        }
        return;
    }
    size_t mark = reader_enter(reader, "target");
    workload->target = cJSON_IsString(target)
                           ? reader_system(reader, target, target->valuestring)
                           : (reader_fail_expected(reader, target, "the name of a system"), UINT32_MAX);
    reader_leave(reader, mark);
}

static bool read_client_count(struct reader *reader, const cJSON *item, uint32_t least, double *count) {
    if (cJSON_IsNumber(item) && item->valuedouble > MOST_CLIENTS) {
        return reader_fail(reader, item,
                           "found %.15g; expected at most %d, to fit in memory; fewer clients with faster \"arrivals\" "
                           "cause the same load",
                           item->valuedouble, MOST_CLIENTS);
    }
    return reader_count(reader, item, least, MOST_CLIENTS, count);
}

struct client_group {
    const struct network_config *network;
    uint32_t region, clients;
};

static int compare_client_groups(const void *left, const void *right) {
    const struct client_group *a = left, *b = right;
    return compare_then(compare_unsigned(b->clients, a->clients), regions_compare(a->network, a->region, b->region));
}

/* The region with the most clients gets the first numbers, wherever the file lists it. Each consumer is in the region
 * of one of the clients. */
static void number_clients(struct reader *reader, const cJSON *clients, struct workload_config *workload) {
    struct client_group *groups =
        arena_alloc(&reader->source->arena, (size_t)cJSON_GetArraySize(clients) * sizeof *groups);
    uint32_t *regions = reader_alloc(reader, workload_endpoints(workload), sizeof *regions), count = 0, at = 0;
    for (const cJSON *child = clients->child; child != NULL; child = child->next) {
        groups[count] =
            (struct client_group){&reader->scenario->network, reader_region(reader, child, true, child->string),
                                  (uint32_t)child->valuedouble};
        if (groups[count++].region == CONFIG_NO_REGION) {
            return; /* the regions have been refused */
        }
    }
    qsort(groups, count, sizeof *groups, compare_client_groups);
    for (const struct client_group *group = groups; group < groups + count; group++) {
        for (uint32_t i = 0; i < group->clients; i++) {
            regions[at++] = group->region;
        }
    }
    for (; at < workload_endpoints(workload); at++) {
        regions[at] = regions[at - workload->clients];
    }
    workload->client_regions = regions;
}

static void read_clients(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *clients = json_get(item, "clients"), *child;
    uint32_t consumers = workload->consumers.count, least = consumers > 0 ? 0 : 1;
    double count = 1, sum = 0;
    workload->clients = 1;
    if (clients == NULL) {
        return;
    }
    size_t mark = reader_enter(reader, "clients");
    if (!cJSON_IsObject(clients)) {
        workload->clients = read_client_count(reader, clients, least, &count) ? (uint32_t)count : 1;
        reader_leave(reader, mark);
        return;
    }
    uint32_t before = reader->source->problems.count;
    cJSON_ArrayForEach(child, clients) {
        size_t inner = reader_enter(reader, child->string);
        reader_region(reader, child, true, child->string);
        if (read_client_count(reader, child, 0, &count)) {
            sum += count;
        }
        reader_leave(reader, inner);
    }
    if (reader->source->problems.count == before && (sum < 1 || sum > MOST_CLIENTS)) {
        reader_fail(reader, clients, "found %.0f clients in total; expected 1 to %d", sum, MOST_CLIENTS);
    }
    if (reader->source->problems.count == before) {
        workload->clients = (uint32_t)sum;
    }
    /* With too many endpoints the run is refused below, so no memory is spent on them here. */
    if (reader->source->problems.count == before &&
        sum + consumers <= SCENARIO_MOST_ENDPOINTS - reader->scenario->endpoint_count) {
        number_clients(reader, clients, workload);
    }
    reader_leave(reader, mark);
}

static void read_after(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *after = json_get(item, "after");
    if (!lists_field(workload->kind, "after")) {
        return;
    }
    size_t mark = reader_enter(reader, "after");
    uint32_t count = after == NULL
                         ? 1
                         : reader_array(reader, after, 1, READER_MOST_ELEMENTS, "durations such as [\"0ms\", \"5ms\"]");
    if (count != UINT32_MAX) {
        sim_time *offsets = reader_alloc(reader, count, sizeof *offsets);
        const char **texts = reader_alloc(reader, count, sizeof *texts);
        texts[0] = "0ms"; /* the default if no offsets are given */
        const cJSON *child = after == NULL ? NULL : after->child;
        for (uint32_t i = 0; i < count && child != NULL; i++, child = child->next) {
            size_t inner = reader_enter_element(reader, i);
            reader_duration(reader, child, &offsets[i]);
            texts[i] = arena_format(reader->arena, "%s", cJSON_IsString(child) ? child->valuestring : "");
            reader_leave(reader, inner);
        }
        workload->after = offsets;
        workload->after_texts = texts;
        workload->after_count = count;
    }
    reader_leave(reader, mark);
}

static void read_parts(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *parts = json_get(item, "parts"), *least = json_get(item, "least_parts");
    double count = workload_has_messages(workload) ? 0 : 4;
    size_t mark = reader_enter(reader, "parts");
    if (parts != NULL) {
        reader_count(reader, parts, 1, PARTS_MOST, &count);
    }
    reader_leave(reader, mark);
    workload->parts = (uint32_t)count;
    mark = reader_enter(reader, "least_parts");
    if (workload_has_transactions(workload) && least != NULL && workload->least_parts > workload->parts) {
        reader_fail(reader, least, "found %u; expected at most %u, the value of \"parts\"", workload->least_parts,
                    workload->parts);
    }
    reader_leave(reader, mark);
    if (workload->has_lasting_keys && workload->writes_per_key != 0) {
        reader_fail(reader, json_get(item, "writes_per_key"),
                    "found both \"writes_per_key\" and \"lasting_keys\"; expected one of them");
    }
}

static void check_distinct_keys(struct reader *reader, const cJSON *item, const struct workload_config *workload) {
    if (workload->has_distinct_keys && workload->parts > workload->keys.count) {
        reader_fail(reader, json_get(item, "distinct_keys"),
                    "a transaction has up to %u parts, but there are only %" PRIu64
                    " keys; expected more \"keys\" or fewer \"parts\"",
                    workload->parts, workload->keys.count);
    }
}

static void check_times(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *from = json_get(item, "from"), *until = json_get(item, "until");
    sim_time duration = reader->scenario->duration;
    if (duration > 0 && workload->from >= duration) {
        reader_fail(reader, from, "the workload starts after the run has ended; expected \"from\" before the duration");
    } else if (until != NULL && workload->until <= workload->from) {
        reader_fail(reader, until, "the workload ends before it starts; expected \"until\" after \"from\"");
    }
    if (until == NULL) {
        workload->until = workload_usual_end(workload, duration);
    }
}

static void check_trace(struct reader *reader, const cJSON *item, const struct workload_config *workload) {
    char first[32], end[32];
    if (workload->trace_count > 0 && workload_arrivals_outside(workload) == workload->trace_count) {
        reader_fail(reader, json_get(json_get(item, "arrivals"), "trace"),
                    "none of the %u arrivals happens before the workload ends at %s; the first is at %s (plain numbers "
                    "are seconds); expected at least one",
                    workload->trace_count, units_write_duration(end, sizeof end, workload->until),
                    units_write_duration(first, sizeof first, workload->trace[0]));
    }
}

static void read_workload(struct reader *reader, cJSON *item, struct workload_config *workload) {
    struct scenario *scenario = reader->scenario;
    workload->policy.retries.timeout = SIM_NEVER;
    uint32_t problems = reader->source->problems.count;
    reader_object(reader, &workload_type, item, workload);
    bool has_right_values = reader->source->problems.count == problems;
    if (!cJSON_IsObject(item)) {
        return;
    }
    bool is_known = has_kind(item, workload);
    read_target_system(reader, item, workload);
    if (is_known) {
        for (const cJSON *child = item->child; child != NULL; child = child->next) {
            check_field(reader, child, workload->kind);
        }
        read_consumers(reader, item, workload);
        read_parts(reader, item, workload);
    }
    read_clients(reader, item, workload);
    workload->first_client = scenario->endpoint_count;
    scenario->endpoint_count += workload_endpoints(workload);
    if (scenario->endpoint_count > SCENARIO_MOST_ENDPOINTS) {
        const cJSON *clients = json_get(item, "clients");
        reader_fail(reader, clients != NULL ? clients : item,
                    "too many nodes and clients; expected at most %d in total", SCENARIO_MOST_ENDPOINTS);
        scenario->endpoint_count = SCENARIO_MOST_ENDPOINTS;
    } else if (scenario->endpoint_count - scenario->node_count > MOST_CLIENTS) {
        reader_fail(reader, item, "found %u clients in all workloads; expected at most %d, to fit in memory",
                    scenario->endpoint_count - scenario->node_count, MOST_CLIENTS);
    }
    read_arrivals(reader, item, workload);
    workload->keys.count = workload_kinds[workload->kind].keys;
    if (is_known) {
        read_mix(reader, item, workload);
    }
    if (json_get(item, "keys") != NULL) {
        read_keys(reader, json_get(item, "keys"), "keys", &workload->keys);
    }
    homes_complete_keys(reader, item, workload);
    check_distinct_keys(reader, item, workload);
    read_existing_keys(reader, item, workload);
    if (is_known) {
        read_feed(reader, item, workload);
    }
    read_extra_operations(reader, json_get(item, "extra_operations"), workload);
    if (is_known && has_right_values) {
        check_judged(reader, item, workload);
    }
    read_route(reader, item, workload->target, workload->client_regions != NULL, &workload->policy);
    if (json_get(item, "route") == NULL && reader->source->problems.count == 0) {
        usual_feed_route_posts(reader->source->tree, reader->scenario, workload);
    }
    read_late_replies(reader, item, false, &workload->policy);
    if (json_get(item, "limit") != NULL) {
        size_t mark = reader_enter(reader, "limit");
        reader_object(reader, &limit_type, json_get(item, "limit"), &workload->limit);
        reader_leave(reader, mark);
    }
    read_objective(reader, json_get(item, "objective"), &workload->objective);
    if (is_known) {
        check_messages(reader, item, workload);
        read_after(reader, item, workload);
    }
    check_times(reader, item, workload);
    check_trace(reader, item, workload);
    fair_defaults_route_clients(reader, workload);
}

void read_workloads(struct reader *reader, const cJSON *root) {
    struct scenario *scenario = reader->scenario;
    cJSON *one = cJSON_GetObjectItemCaseSensitive(root, "workload"),
          *several = cJSON_GetObjectItemCaseSensitive(root, "workloads");
    scenario->endpoint_count = scenario->node_count;
    if (one != NULL && several != NULL && several->child != NULL && reader_is_set(reader, one)) {
        reader_fail(reader, one, "workload: the scenario has several workloads; expected a path such as workloads.%s",
                    several->child->string);
        return;
    }
    if (one != NULL && several != NULL) {
        reader_fail(reader, several, "found both \"workload\" and \"workloads\"; expected one of them");
        return;
    }
    size_t mark = reader_enter(reader, one != NULL ? "workload" : "workloads");
    if (several != NULL && (!cJSON_IsObject(several) || several->child == NULL)) {
        reader_fail_expected(reader, several,
                             "an object of at least one workload, such as {\"shop\": {\"kind\": \"kv\"}}");
    } else if (one != NULL || several != NULL) {
        uint32_t count = one != NULL ? 1 : (uint32_t)cJSON_GetArraySize(several), at = 0;
        struct workload_config *workloads = reader_alloc(reader, count, sizeof *workloads);
        scenario->workloads = reader->workloads = workloads;
        scenario->workload_count = count;
        if (one != NULL) {
            workloads[0].name = "";
            read_workload(reader, one, &workloads[0]);
        } else {
            cJSON *child;
            cJSON_ArrayForEach(child, several) {
                static const char *const none[] = {NULL};
                size_t inner = reader_enter(reader, child->string);
                reader_check_name(reader, child, true, child->string, none);
                workloads[at].name = arena_text(reader->arena, child->string);
                if (!reader_fail_set_name(reader, several, child, "workload", "kind")) {
                    read_workload(reader, child, &workloads[at]);
                }
                at++;
                reader_leave(reader, inner);
            }
        }
    }
    reader_leave(reader, mark);
}
