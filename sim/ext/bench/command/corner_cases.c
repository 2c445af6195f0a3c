/* The scenarios of `bench --corners`. Each follows from its number alone. */
#include "sim/ext/bench/command/bench.h"

#include "sim/base/draw.h"
#include "sim/base/shell.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/scenario/derive.h"
#include "sim/search/cure/cure_search.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define ONE_OF(draw, array) ((array)[draw_below(draw, sizeof(array) / sizeof((array)[0]))])

static const char *const regions[] = {"us-east-1", "us-west-2", "eu-west-1"};

const char *corner_model(uint64_t number) {
    static const char *const models[CORNER_MODELS] = {"feed", "raft", "paxos", "quorum"};
    return models[number % CORNER_MODELS];
}

/* ---- The scenario as a user writes it ---- */

static void add_clients(struct text *text, uint32_t region_count) {
    text_add(text, "\"clients\": {");
    for (uint32_t i = 0; i < region_count; i++) {
        text_add(text, "%s\"%s\": 4", i > 0 ? ", " : "", regions[i]);
    }
    text_add(text, "}");
}

static void add_store(struct text *text, const char *model, uint32_t region_count, struct draw *draw) {
    static const uint32_t node_counts[] = {3, 3, 4, 5, 6}, rates[] = {50, 100, 200, 400},
                          key_counts[] = {1, 100, 10000};
    static const uint32_t read_tenths[] = {1, 5, 9};
    const uint32_t nodes = ONE_OF(draw, node_counts), rate = ONE_OF(draw, rates), keys = ONE_OF(draw, key_counts);
    const uint32_t reads = ONE_OF(draw, read_tenths);
    text_add(text, "\"systems\": {\"store\": {\"model\": \"%s\", \"nodes\": %u, \"placement\": [", model, nodes);
    for (uint32_t i = 0; i < nodes; i++) {
        text_add(text, "%s\"%s\"", i > 0 ? ", " : "", regions[i * region_count / nodes]);
    }
    text_add(text,
             "]}}, \"workload\": {\"kind\": \"kv\", \"arrivals\": {\"poisson\": \"%u/s\"}, "
             "\"mix\": {\"read\": 0.%u, \"write\": 0.%u}, \"keys\": {\"uniform\": {\"count\": %u}}, ",
             rate, reads, 10 - reads, keys);
    add_clients(text, region_count);
    text_add(text, "}");
}

static void add_feed(struct text *text, uint32_t region_count, struct draw *draw) {
    static const char *const fan_outs[] = {"push", "pull", "hybrid"};
    static const uint32_t rates[] = {20, 50, 100};
    const char *fan_out = ONE_OF(draw, fan_outs);
    const uint32_t rate = ONE_OF(draw, rates);
    text_add(text,
             "\"inputs\": {\"graph\": {\"users\": 1000, \"followers\": {\"power\": {\"least\": 10, \"most\": 200}}, "
             "\"celebrities\": [800], \"posts\": 2}}, "
             "\"systems\": {\"feed\": {\"model\": \"feed\", \"params\": {\"fanout\": \"%s\"%s}}}, "
             "\"workload\": {\"kind\": \"feed\", \"arrivals\": {\"poisson\": \"%u/s\"}, "
             "\"mix\": {\"load\": 0.8, \"post\": 0.2}, ",
             fan_out, strcmp(fan_out, "hybrid") == 0 ? ", \"threshold\": 500" : "", rate);
    add_clients(text, region_count);
    text_add(text, "}");
}

static void add_outage(struct text *text, const char *model, uint32_t region_count, struct draw *draw) {
    static const enum fault_kind kinds[] = {FAULT_PARTITION, FAULT_PARTITION, FAULT_PARTITION,
                                            FAULT_CRASH,     FAULT_PAUSE,     FAULT_STALL_DISK};
    static const char *const of_feed[] = {"feed/1", "feed-store/1", "feed-store", "feed-queue"};
    static const char *const of_store[] = {"store/1", "store/minority", "store/majority", "store"};
    static const uint32_t lengths_s[] = {3, 6, 10};
    const enum fault_kind kind = ONE_OF(draw, kinds);
    const uint32_t length_s = ONE_OF(draw, lengths_s);
    const char *target = strcmp(model, "feed") == 0 ? ONE_OF(draw, of_feed) : ONE_OF(draw, of_store);
    if (kind == FAULT_PARTITION && region_count > 1 && draw_below(draw, 3) > 0) {
        target = regions[draw_below(draw, region_count)];
    }
    text_add(text, "\"faults\": [{\"at\": \"3s\", \"for\": \"%us\", \"%s\": ", length_s, fault_kind_name(kind));
    text_add(text, kind == FAULT_PARTITION ? "{\"isolate\": \"%s\"}}]" : "\"%s\"}]", target);
}

static void add_scenario(struct text *text, uint64_t number, struct draw *draw) {
    const char *model = corner_model(number);
    const uint32_t region_count = (uint32_t)draw_between(draw, 1, 3);
    text_add(text, "{\"duration\": \"18s\", \"seed\": %" PRIu64 ", ", number);
    if (draw_below(draw, 3) == 0) {
        text_add(text, "\"machine\": \"typical\", ");
    }
    if (draw_below(draw, 3) == 0) {
        text_add(text, "\"network\": {\"transport\": \"tcp\"}, ");
    }
    if (strcmp(model, "feed") == 0) {
        add_feed(text, region_count, draw);
    } else {
        add_store(text, model, region_count, draw);
    }
    text_add(text, ", ");
    add_outage(text, model, region_count, draw);
    text_add(text, "}");
}

/* ---- The changes that cures try ---- */

/* Half of the changes are among those that a search tries first. It returns the scenario itself if no search would run
 * the change, and otherwise frees it. */
static struct scenario *add_change(struct scenario *scenario, struct draw *draw, struct text *command) {
    struct arena arena;
    arena_init(&arena, "the changes of a scenario", (size_t)1 << 26);
    struct changes changes = {.arena = &arena};
    changes_add_all(&changes, scenario, &(struct run_finding){.fact.kind = FINDING_KINDS});
    assert(changes.count > 0);
    const bool wants_likely = draw_below(draw, 2) == 0;
    const struct change *change = &changes.items[draw_below(draw, changes.count)];
    for (uint32_t i = 0; i < changes.count && wants_likely && !change->is_likely; i++) {
        change = &changes.items[draw_below(draw, changes.count)];
    }
    struct scenario *changed = derive_from_origin(scenario, change->sets, change->set_count);
    if (!cure_is_sound(scenario, changed)) {
        scenario_free(changed);
        changed = NULL;
    }
    for (uint32_t i = 0; changed != NULL && i < change->set_count; i++) {
        text_add(command, " --set ");
        shell_word(command, change->sets[i]);
    }
    arena_free_all(&arena);
    if (changed == NULL) {
        return scenario;
    }
    scenario_free(scenario);
    return changed;
}

struct scenario *corner_scenario(uint64_t number, struct text *command) {
    struct draw draw = draw_at(draw_purpose_key(number, DRAW_SWARM), 0);
    struct text text = {0};
    add_scenario(&text, number, &draw);
    text_add(command, "echo ");
    shell_word(command, text.bytes);
    text_add(command, " | spacelike run /dev/stdin");
    struct scenario *scenario = bench_scenario(text.bytes, built_in_models(), "title=bench");
    for (uint64_t steps = draw_below(&draw, CHANGE_MOST_STEPS + 1); steps > 0; steps--) {
        scenario = add_change(scenario, &draw, command);
    }
    text_free(&text);
    return scenario;
}
