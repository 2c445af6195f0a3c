/* Each mark agrees with what the same nodes tell in other ways: through their inspectors, probes, timers and stored
 * values, and through the history of the clients. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "viz/run/replay/playback.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_PROBES = 1 << 16 };

/* A second run of the scenario, which nobody watches. It is at the time of the mark that is checked. */
static struct run *other;
static struct probe probes[MOST_PROBES]; /* its votes and its reach so far */
static uint32_t probe_count;
static const struct moment *moment;
static const struct stage *stage;

static void keep_probe(void *context, const struct probe *probe) {
    (void)context;
    if (probe->kind == PROBE_VOTE || probe->kind == PROBE_REACH) {
        ck_assert_uint_lt(probe_count, MOST_PROBES);
        probes[probe_count++] = *probe;
    }
}

struct question {
    struct inspector base;
    const char *name;
    int64_t answer;
    bool is_answered;
};

static void take_number(struct inspector *to, const char *name, int64_t value) {
    struct question *question = (struct question *)to;
    if (strcmp(name, question->name) == 0) {
        question->answer = value;
        question->is_answered = true;
    }
}

static int64_t inspected(node_id node, const char *name) {
    struct question question = {.base = stage_inspector_of(other, NULL).base, .name = name};
    question.base.number = take_number;
    cluster_inspect(other->cluster, node, &question.base);
    ck_assert_msg(question.is_answered, "no number %s", name);
    return question.answer;
}

static int64_t number_in(const char *text) {
    return strtoll(text, NULL, 10);
}

static uint64_t probed_term(const struct moment_node *node, uint64_t index) {
    uint64_t term = 0;
    for (uint32_t i = 0; i < node->part_count && node->parts[i].first <= index; i++) {
        term = node->parts[i].term;
    }
    return term;
}

static bool has_bit(uint64_t members, node_id node) {
    return (members >> node & 1) != 0;
}

/* ---- All models ---- */

struct timer_search {
    const struct stage_item *countdown;
    sim_time due;
};

static void look_at_timer(void *context, sim_time at, uint64_t order, const struct event *event) {
    struct timer_search *search = context;
    (void)order;
    if (event->node == search->countdown->node && cluster_event_is_own(event)) {
        struct event_summary summary = cluster_event_summary(other->cluster, event);
        if (summary.kind == EVENT_SUMMARY_TIMER && strcmp(summary.name, search->countdown->text) == 0) {
            search->due = at;
        }
    }
}

static void check_countdown(const struct stage_item *item) {
    struct timer_search search = {item, item->at};
    world_each_pending(other->world, look_at_timer, &search);
    ck_assert_uint_eq(item->index, (uint64_t)(search.due - item->at));
}

static void check_log_cell(const struct stage_item *item) {
    const struct moment_node *node = &moment->nodes[item->node];
    ck_assert_uint_le(item->index, node->end);
    ck_assert(item->is_hollow == (item->index > node->commit));
    ck_assert(item->text[0] == '\0' || (uint64_t)number_in(item->text) == probed_term(node, item->index));
}

/* ---- Raft ---- */

static uint64_t probed_votes(node_id candidate, uint64_t term) {
    uint64_t voters = 0;
    for (uint32_t i = 0; i < probe_count; i++) {
        if (probes[i].kind == PROBE_VOTE && probes[i].a == candidate && probes[i].b == term) {
            voters |= UINT64_C(1) << probes[i].node;
        }
    }
    return voters;
}

static void check_raft(const struct stage_item *item) {
    if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(number_in(item->text), inspected(item->node, "term"));
        ck_assert(item->is_hollow == (moment->nodes[item->node].look.role != ROLE_LEADER));
    } else if (item->kind == STAGE_CELL) {
        check_log_cell(item);
    } else if (item->kind == STAGE_TALLY && strcmp(item->text, "votes") == 0) {
        const struct stage_rounds rounds = stage_rounds_of(stage, STAGE_MOST_ROUNDS);
        ck_assert_str_eq(rounds.steps[1], "votes");
        for (const struct stage_round *it = rounds.rounds; it < rounds.rounds + rounds.count; it++) {
            ck_assert_uint_eq(it->steps[1].members, probed_votes(it->last->owner, it->last->index));
            ck_assert(strcmp(it->outcome, "elected") != 0 || __builtin_popcountll(it->steps[1].members) >= 3);
        }
        ck_assert_uint_eq(item->whole, 3);
    }
}

/* ---- Paxos ---- */

static void check_paxos(const struct stage_item *item) {
    if (item->kind == STAGE_BADGE) {
        /* A candidate shows its own ballot, which it promises last. */
        if (number_in(item->text) != inspected(item->node, "promised ballot")) {
            ck_assert_int_eq(number_in(item->text), inspected(item->node, "ballot"));
            ck_assert_int_gt(number_in(item->text), inspected(item->node, "promised ballot"));
        }
    } else if (item->kind == STAGE_CELL && moment->nodes[item->node].look.is_up) {
        ck_assert_int_le((int64_t)item->index, inspected(item->node, "last slot"));
        ck_assert(!item->is_hollow || (int64_t)item->index > inspected(item->node, "decided"));
    } else if (item->kind == STAGE_TALLY && item->members != 0 && item->owner != item->node) {
        ck_assert_uint_eq(item->members, UINT64_C(1) << item->node);
        ck_assert_int_eq((int64_t)item->index, inspected(item->node, "promised ballot"));
        ck_assert_uint_eq(item->colour, item->owner + 1);
    }
}

/* An acceptor's promise is the highest ballot that it has agreed to, and a chosen value has enough accepts. */
static void check_single_paxos(const struct stage_item *item) {
    const struct stage_rounds rounds = stage_rounds_of(stage, STAGE_MOST_ROUNDS);
    uint64_t highest = 0;
    for (const struct stage_round *it = rounds.rounds; it < rounds.rounds + rounds.count; it++) {
        highest = has_bit(it->steps[0].members | it->steps[1].members, item->node) ? it->last->index : highest;
        ck_assert(strstr(it->outcome, "is chosen") == NULL || __builtin_popcountll(it->steps[1].members) >= 2);
        ck_assert(it->steps[1].members == 0 || __builtin_popcountll(it->steps[0].members) >= 2);
    }
    if (item->kind == STAGE_BADGE && item->is_hollow) {
        ck_assert_int_eq(number_in(item->text), (int64_t)highest);
    } else if (item->kind == STAGE_TALLY && item->failed != 0 && item->key == stage->key) {
        ck_assert_int_gt(number_in(stage_find(stage, STAGE_BADGE, item->node)->text), (int64_t)item->index);
    }
}

/* ---- Quorums ---- */

static void check_copy(const struct stage_item *item) {
    int64_t value = 0;
    cluster_peek(other->cluster, item->node, item->key, &value);
    ck_assert_int_eq((int64_t)item->index, value);
}

/* The measures and the stage decide in different ways whether a read is stale. */
static void check_calls(void) {
    const struct stage_pair pair = stage_pair_of(stage);
    if (pair.read == NULL || pair.read->operation->completed > stage->at ||
        pair.read->operation->outcome != OUTCOME_OK) {
        return;
    }
    ck_assert_int_eq(__builtin_popcountll(stage_replies(stage, pair.read)->members), 2);
    ck_assert(pair.write == NULL || __builtin_popcountll(stage_replies(stage, pair.write)->members) == 2);
    ck_assert(pair.read->is_stale ==
              (stage_version_of_call(stage->script, pair.read).outdated <= pair.read->operation->invoked));
}

static void check_quorum(const struct stage_item *item) {
    int64_t value = 0;
    if (item->kind == STAGE_VERSION && item->is_hollow) {
        ck_assert(item->whole == 0 || inspected(item->node, "hints") > 0);
    } else if (item->kind == STAGE_VERSION) {
        check_copy(item);
    } else if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(number_in(item->note), inspected(item->node, "hints"));
        check_calls();
    } else if (item->kind == STAGE_PLACE && item->index >= item->whole) { /* only replicas have a copy */
        cluster_peek(other->cluster, item->owner, stage->key, &value);
        ck_assert_int_eq(value, 0);
    } else if (item->kind == STAGE_REPLIES && item->whole == 0) { /* a replica answers */
        ck_assert_uint_eq(item->members, 0);
    } else if (item->kind == STAGE_REPLIES) {
        ck_assert_uint_eq(item->whole, 2);
        ck_assert_int_le(__builtin_popcountll(item->members), 2);
    }
}

/* ---- Feeds ---- */

static void check_feed(const struct stage_item *item) {
    if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(number_in(item->text), inspected(item->node, "posts being pushed"));
    } else if (item->kind == STAGE_SPREAD && item->index > 0 && item->note[0] == '\0') {
        bool is_probed = false;
        for (uint32_t i = probe_count; i-- > 0 && probes[i].at == item->at;) {
            is_probed =
                is_probed || (probes[i].a == item->key && probes[i].b == item->index && probes[i].c == item->whole);
        }
        ck_assert(is_probed);
    } else if (item->kind == STAGE_SPREAD && item->note[0] != '\0') { /* only a celebrity's post is fetched */
        ck_assert_int_le(number_in(item->text + strlen("user ")), inspected(item->node, "celebrities"));
    } else if (item->kind == STAGE_MERGE) {
        ck_assert(item->title[0] != '\0' || item->members == (UINT64_C(1) << item->whole) - 1);
        ck_assert(item->index > 0 || item->members == 0);
    } else if (item->kind == STAGE_READER) {
        ck_assert_uint_lt(item->index, item->whole);
        ck_assert_int_gt(inspected(item->node, "requests in progress"), 0);
    }
}

/* ---- Other models ---- */

static const char *badge_name;

static void check_other(const struct stage_item *item) {
    if (item->kind == STAGE_BADGE) {
        ck_assert_int_eq(number_in(item->text), inspected(item->node, badge_name));
    } else if (item->kind == STAGE_CELL && moment->nodes[item->node].has_log) {
        check_log_cell(item);
    } else if (item->kind == STAGE_VERSION) {
        check_copy(item);
    }
}

/* ---- The cases ---- */

#define CUT(node) "faults=[{\"at\": \"1.5s\", \"for\": \"1.5s\", \"partition\": {\"isolate\": \"" node "\"}}]"
#define KIND(name) (1u << STAGE_##name)

static const struct {
    const char *file, *sets[2];
    void (*check)(const struct stage_item *item);
    unsigned kinds; /* those that must appear */
    const char *badge;
} cases[] = {
    {"raft/leader-partition",
     {CUT("leader"), "seed=1"},
     check_raft,
     KIND(BADGE) | KIND(CELL) | KIND(COUNTDOWN) | KIND(TALLY),
     NULL},
    {"paxos/leader-partition",
     {CUT("leader"), "seed=1"},
     check_paxos,
     KIND(BADGE) | KIND(CELL) | KIND(COUNTDOWN) | KIND(TALLY),
     NULL},
    {"paxos/duel", {"faults=[]", "seed=1"}, check_single_paxos, KIND(BADGE) | KIND(TALLY) | KIND(SENTENCE), NULL},
    {"quorum/sloppy-two-sides",
     {"faults=[{\"at\": \"1.5s\", \"for\": \"1.5s\", \"partition\": {\"groups\": [[\"east\"], [\"west\"]]}}]",
      "seed=1"},
     check_quorum,
     KIND(BADGE) | KIND(VERSION) | KIND(PLACE) | KIND(REPLIES) | KIND(SENTENCE),
     NULL},
    {"feed/hybrid", {"faults=[]", "seed=1"}, check_feed, KIND(BADGE) | KIND(SPREAD) | KIND(MERGE) | KIND(READER), NULL},
    {"raft/leader-partition",
     {CUT("leader"), "systems.store={\"model\": \"leader\", \"nodes\": 3}"},
     check_other,
     KIND(BADGE) | KIND(CELL) | KIND(COUNTDOWN),
     "epoch"},
    {"log/healthy", {"faults=[]", "seed=1"}, check_other, KIND(BADGE) | KIND(CELL), "partitions led"},
    /* The cases from CORE_CASES on have models of extensions. */
    {"raft/leader-partition",
     {CUT("leader"), "systems.store={\"model\": \"zab\", \"nodes\": 3}"},
     check_other,
     KIND(BADGE) | KIND(CELL) | KIND(COUNTDOWN),
     "current epoch"},
    {"raft/leader-partition",
     {CUT("leader"), "systems.store={\"model\": \"vr\", \"nodes\": 3}"},
     check_other,
     KIND(BADGE) | KIND(CELL) | KIND(COUNTDOWN),
     "view"},
    {"raft/leader-partition",
     {CUT("store/2"), "systems.store={\"model\": \"chain\", \"nodes\": 4}"},
     check_other,
     KIND(BADGE) | KIND(CELL),
     "epoch"},
    {"quorum/healthy",
     {CUT("store/2"), "systems.store={\"model\": \"multileader\", \"nodes\": 3}"},
     check_other,
     KIND(VERSION),
     NULL},
};
enum { CORE_CASES = 7, CASES = sizeof cases / sizeof cases[0] };

static unsigned check_item(const struct stage_item *item, void (*check)(const struct stage_item *item)) {
    if (item->kind == STAGE_COUNTDOWN) {
        check_countdown(item);
        return item->index > 0 ? KIND(COUNTDOWN) : 0;
    }
    check(item);
    return 1u << item->kind;
}

/* The next time to look at: that of a mark of the followed key, or of one without a key, but at most 37 ms later. */
static sim_time next_time(const struct stage_script *script, sim_time at) {
    const struct stage_thread *thread = stage_script_thread(script, stage_script_key(script, at));
    const struct stage_span spans[] = {script->plain, thread != NULL ? thread->marks : script->plain};
    sim_time next = at + 37 * SIM_MILLISECOND;
    for (size_t i = 0; i < 2; i++) {
        uint32_t passed = stage_span_until(spans[i], at).count;
        next = passed < spans[i].count && spans[i].items[passed]->at < next ? spans[i].items[passed]->at : next;
    }
    return next;
}

static struct scenario *read_case(int number) {
    const char *const sets[] = {"defaults=textbook", "duration=4s",         "warmup=1s",          "expect=[]",
                                "answer=-",          cases[number].sets[0], cases[number].sets[1]};
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = sizeof sets / sizeof sets[0]};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/%s.json", getenv("TEST_ROOT"), cases[number].file);
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    return scenario;
}

START_TEST(marks_agree_with_the_state_and_change_nothing) {
    struct scenario *scenario = read_case(_i);
    struct run *run = evaluation_begin(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct stage_log *log = stage_log_new(run);
    run_advance(run, scenario->duration, UINT64_MAX);
    evaluation_finish(run);
    struct facts *facts = facts_of_run(run);
    ck_assert_uint_eq(stage_main_system(run), 0);
    struct stage_script *script = stage_script_new(run, facts, log, 0, &(struct stage_wish){0});
    struct playback *playback = playback_new(scenario, 0);
    unsigned seen = 0;
    other = evaluation_begin(scenario, &(struct run_options){0}, &evaluation_of_rows);
    probe_count = 0;
    badge_name = cases[_i].badge;
    cluster_observe(other->cluster, (struct cluster_observer){.probe = keep_probe});
    for (sim_time at = SIM_MILLISECOND; at < scenario->duration; at = next_time(script, at)) {
        playback_seek(playback, at);
        run_advance(other, at, UINT64_MAX);
        struct moment *now = playback_moment(playback);
        struct stage *shown = playback_stage(playback, now, script);
        ck_assert_ptr_nonnull(shown);
        moment = now;
        stage = shown;
        for (uint32_t i = 0; i < stage->now.count; i++) {
            seen |= check_item(&stage->now.items[i], cases[_i].check);
        }
        const struct stage_span spans[] = {stage->plain, stage->keyed};
        for (size_t s = 0; s < 2; s++) {
            for (uint32_t i = spans[s].count; i-- > 0 && spans[s].items[i]->at == at;) {
                seen |= check_item(spans[s].items[i], cases[_i].check);
            }
        }
        ck_assert(stage_sentence_of(stage, moment).text[0] != '\0');
        stage_free(shown);
        moment_free(now);
    }
    ck_assert_uint_eq(seen & cases[_i].kinds, cases[_i].kinds);
    playback_seek(playback, scenario->duration);
    run_advance(other, scenario->duration, UINT64_MAX);
    ck_assert_uint_eq(playback_hash(playback), world_hash(other->world));
    ck_assert_uint_eq(run->trace_hash, world_hash(other->world));
    playback_free(playback);
    stage_script_free(script);
    facts_free(facts);
    run_free(other);
    run_free(run);
    stage_log_free(log);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("stage");
    TCase *tests = tcase_create("stage");
    tcase_set_timeout(tests, 120);
    tcase_add_loop_test(tests, marks_agree_with_the_state_and_change_nothing, 0, has_extensions ? CASES : CORE_CASES);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
