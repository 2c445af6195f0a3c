/* The marks of the stage agree with what the same nodes tell through their probes, timers and inspectors. */
#include "models/registry.h"
#include "viz/run/playback.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint32_t seen[STAGE_SENTENCE + 1];

static long long inspected(const struct playback *playback, node_id node, const char *name) {
    struct text lines = {0};
    char start[64];
    snprintf(start, sizeof start, "\n%s: ", name);
    text_add(&lines, "\n");
    playback_inspect(playback, node, &lines);
    const char *line = strstr(lines.bytes, start);
    ck_assert_msg(line != NULL, "no line %s", name);
    long long value = strtoll(line + strlen(start), NULL, 10);
    text_free(&lines);
    return value;
}

static uint64_t probed_term(const struct moment_node *node, uint64_t index) {
    uint64_t term = 0;
    for (uint32_t i = 0; i < node->part_count && node->parts[i].first <= index; i++) {
        term = node->parts[i].term;
    }
    return term;
}

static void check_raft(const struct playback *playback, const struct moment *moment, const struct stage_item *item) {
    const struct moment_node *node = &moment->nodes[item->node];
    if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(strtoll(item->text, NULL, 10), inspected(playback, item->node, "term"));
        ck_assert(item->is_hollow == (node->look.role != ROLE_LEADER));
    } else if (item->kind == STAGE_CELL) {
        ck_assert_uint_le(item->index, node->end);
        ck_assert(item->is_hollow == (item->index > node->commit));
        ck_assert(item->text[0] == '\0' || strtoull(item->text, NULL, 10) == probed_term(node, item->index));
    } else if (item->kind == STAGE_COUNTDOWN) {
        sim_time due;
        ck_assert_ptr_nonnull(playback_timer(playback, item->node, "election", &due));
        ck_assert_uint_eq(item->index, (uint64_t)(due - moment->at));
    } else if (item->kind == STAGE_TALLY) { /* a candidate with a majority would be the leader */
        ck_assert_uint_eq(item->whole, 3);
        ck_assert((item->members >> item->node & 1) != 0 && __builtin_popcountll(item->members) < 3);
    }
}

static void check_paxos(const struct playback *playback, const struct moment *moment, const struct stage_item *item) {
    (void)moment;
    if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(strtoll(item->text, NULL, 10), inspected(playback, item->node, "promised ballot"));
    } else if (item->kind == STAGE_CELL) {
        ck_assert_int_le((long long)item->index, inspected(playback, item->node, "last slot"));
        ck_assert(!item->is_hollow || (long long)item->index > inspected(playback, item->node, "decided"));
    } else if (item->kind == STAGE_TALLY) {
        ck_assert_int_eq((long long)item->index, inspected(playback, item->node, "ballot"));
        ck_assert_uint_eq(item->colour, item->node + 1);
    }
}

static void check_quorum(const struct playback *playback, const struct moment *moment, const struct stage_item *item) {
    if (item->kind == STAGE_VERSION && item->is_hollow) {
        ck_assert_int_gt(inspected(playback, item->node, "hints"), 0);
    } else if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(strtoll(item->note, NULL, 10), inspected(playback, item->node, "hints"));
        uint32_t replicas = 0;
        for (uint32_t i = 0; i < moment->stages[0].count; i++) {
            replicas += strncmp(moment->stages[0].items[i].note, "replica ", 8) == 0;
        }
        ck_assert_uint_eq(replicas, 3);
    }
}

static void check_feed(const struct playback *playback, const struct moment *moment, const struct stage_item *item) {
    (void)moment;
    if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(strtoll(item->text, NULL, 10), inspected(playback, item->node, "posts being pushed"));
    } else if (item->kind == STAGE_BAR && item->whole > 0) {
        ck_assert_uint_lt(item->index, item->whole);
        ck_assert_int_gt(inspected(playback, item->node, "batches in flight"), 0);
    }
}

static const struct {
    const char *file, *faults;
    void (*check)(const struct playback *playback, const struct moment *moment, const struct stage_item *item);
    unsigned kinds; /* those that must appear */
} cases[] = {
    {"raft/leader-partition", "faults=[{\"at\": \"2s\", \"for\": \"3s\", \"partition\": {\"isolate\": \"leader\"}}]",
     check_raft, 1 << STAGE_CELL | 1 << STAGE_COUNTDOWN | 1 << STAGE_TALLY},
    {"paxos/leader-partition", "faults=[{\"at\": \"2s\", \"for\": \"3s\", \"partition\": {\"isolate\": \"leader\"}}]",
     check_paxos, 1 << STAGE_CELL | 1 << STAGE_TALLY},
    {"quorum/sloppy-partition", "faults=[{\"at\": \"2s\", \"for\": \"3s\", \"partition\": {\"isolate\": \"store/1\"}}]",
     check_quorum, 1 << STAGE_VERSION},
    {"feed/push", "faults=[]", check_feed, 1 << STAGE_BAR},
};

START_TEST(marks_agree_with_the_state_and_change_nothing) {
    const char *const sets[] = {"duration=6s", "warmup=1s", "expect=[]", "answer=-", cases[_i].faults};
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = 5};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/%s.json", getenv("TEST_ROOT"), cases[_i].file);
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct playback *watched = playback_new(scenario, 0), *unwatched = playback_new(scenario, 0);
    memset(seen, 0, sizeof seen);
    for (sim_time at = 0; at < scenario->duration; at += 37 * SIM_MILLISECOND) {
        playback_seek(watched, at);
        struct moment *moment = playback_moment(watched);
        playback_add_stages(watched, moment, NULL);
        const struct stage *stage = &moment->stages[0];
        for (uint32_t i = 0; i < stage->count; i++) {
            seen[stage->items[i].kind]++;
            cases[_i].check(watched, moment, &stage->items[i]);
        }
        moment_free(moment);
    }
    for (unsigned kind = 0; kind <= STAGE_SENTENCE; kind++) {
        bool is_needed = kind == STAGE_BADGE || kind == STAGE_SENTENCE || (cases[_i].kinds >> kind & 1) != 0;
        ck_assert_msg(!is_needed || seen[kind] > 0, "no mark of kind %u", kind);
    }
    playback_seek(watched, scenario->duration);
    playback_seek(unwatched, scenario->duration);
    ck_assert_uint_eq(playback_hash(watched), playback_hash(unwatched));
    playback_free(watched);
    playback_free(unwatched);
    scenario_free(scenario);
    text_free(&errors);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("stage");
    TCase *tests = tcase_create("stage");
    tcase_set_timeout(tests, 120);
    tcase_add_loop_test(tests, marks_agree_with_the_state_and_change_nothing, 0, sizeof cases / sizeof cases[0]);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/check_main.h"
