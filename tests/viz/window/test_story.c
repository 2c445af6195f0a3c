/* The story of a run is true. Its sentences and arrows are compared with the probes and messages of the same run. */
#include "models/registry.h"
#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/report/design/survival_words.h"
#include "sim/report/story/deed_story.h"
#include "sim/run/words/names.h"
#include "sim/scenario/edit/edit.h"
#include "sim/search/hunt/swarm.h"
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "viz/pictures/slides.h"
#include "viz/run/story_words.h"
#include "viz/session/loaded_run.h"

#include <check.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct model_list models;

/* ---- What has happened ---- */

struct seen_message {
    sim_time at;
    const char *type;
    node_id from, to;
    bool is_delivery;
};

static struct {
    const struct run *run;
    struct probe *probes;
    struct seen_message *messages;
    uint32_t probe_count, message_count;
} seen;

static void on_probe(void *context, const struct probe *probe) {
    (void)context;
    seen.probes = memory_grow(seen.probes, seen.probe_count, sizeof *seen.probes);
    seen.probes[seen.probe_count++] = *probe;
}

static void add_message(const struct message_notice *notice, bool is_delivery) {
    seen.messages = memory_grow(seen.messages, seen.message_count, sizeof *seen.messages);
    seen.messages[seen.message_count++] =
        (struct seen_message){world_now(seen.run->world), notice->type, notice->from, notice->to, is_delivery};
}

static void on_sent(void *context, const struct message_notice *notice) {
    (void)context;
    add_message(notice, false);
}

static void on_delivered(void *context, const struct message_notice *notice) {
    (void)context;
    add_message(notice, true);
}

static void on_crashed(void *context, node_id node) {
    on_probe(context, &(struct probe){.at = world_now(seen.run->world), .node = node, .kind = PROBE_KIND_COUNT});
}

static void on_booted(void *context, node_id node, bool is_restart) {
    (void)is_restart;
    on_probe(context,
             &(struct probe){.at = world_now(seen.run->world), .node = node, .kind = PROBE_KIND_COUNT, .a = 1});
}

/* Crashes and starts are kept among the probes. */
static bool is_up_at(node_id node, sim_time at) {
    bool is_up = true;
    for (const struct probe *it = seen.probes; it < seen.probes + seen.probe_count && it->at <= at; it++) {
        is_up = it->node == node && it->kind == PROBE_KIND_COUNT ? it->a == 1 : is_up;
    }
    return is_up;
}

static void watch(void *context, struct run *run) {
    (void)context;
    seen.run = run;
    seen.probe_count = seen.message_count = 0;
    cluster_observe(run->cluster, (struct cluster_observer){.context = &seen,
                                                            .probe = on_probe,
                                                            .ignored_probes = 1u << PROBE_MEASURE,
                                                            .wants_steps = true,
                                                            .crashed = on_crashed,
                                                            .booted = on_booted,
                                                            .sent = on_sent,
                                                            .delivered = on_delivered});
}

#define ANY UINT64_MAX

static bool has_probe(node_id node, enum probe_kind kind, uint64_t a, uint64_t b, struct interval time) {
    for (const struct probe *it = seen.probes; it < seen.probes + seen.probe_count; it++) {
        if (it->node == node && it->kind == kind && (a == ANY || it->a == a) && (b == ANY || it->b == b) &&
            it->at >= time.from && it->at <= time.until) {
            return true;
        }
    }
    return false;
}

static bool has_message(struct seen_message wanted) {
    for (const struct seen_message *it = seen.messages; it < seen.messages + seen.message_count; it++) {
        if (it->from == wanted.from && it->to == wanted.to && it->is_delivery == wanted.is_delivery &&
            (it->is_delivery ? it->at <= wanted.at : it->at >= wanted.at) && strcmp(it->type, wanted.type) == 0) {
            return true;
        }
    }
    return false;
}

/* ---- The facts of a line ---- */

enum told { OF_VOTES, OF_PROMISES, OF_STEP_DOWN, OF_DISCARD, OF_PROPOSAL, OF_CHOICE, OF_FAILURES, OF_ARROWS, CLAIMS };

static uint32_t checked[CLAIMS];

#define TRUE_OF(line, condition)                                                                                       \
    ck_assert_msg(condition, "seed %" PRIu64 ", at %" PRId64 " ns: %s (%s)", seen.run->seed, (line)->at, (line)->text, \
                  #condition)

/* A message that waits for a write never leaves if a fault hits its sender first, or if the run ends. */
static bool may_hold_back(node_id node, sim_time at) {
    for (uint32_t i = 0; i < cluster_occurrence_count(seen.run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(seen.run->cluster, i);
        if (it->end >= at && it->start <= at + SIM_SECOND && fault_hits_node(it, node)) {
            return true;
        }
    }
    return at + SIM_SECOND > seen.run->ended;
}

static void check_arrows(const struct story_line *line) {
    for (const struct story_leg *leg = line->legs; leg < line->legs + line->leg_count; leg++) {
        for (uint64_t senders = leg->from; senders != 0; senders &= senders - 1) {
            for (uint64_t receivers = leg->to; receivers != 0; receivers &= receivers - 1) {
                const node_id from = leg->first + (node_id)__builtin_ctzll(senders);
                const node_id to = leg->first + (node_id)__builtin_ctzll(receivers);
                TRUE_OF(line, has_message((struct seen_message){line->at, leg->type, from, to, !leg->is_ahead}) ||
                                  (leg->is_ahead && may_hold_back(from, line->at)));
                checked[OF_ARROWS]++;
            }
        }
    }
}

/* Each node from which its last arrows come has published this, and the sentence names or counts it. */
static void check_supporters(const struct story_line *line, enum probe_kind kind, uint64_t a, uint64_t round) {
    const struct story_leg *answers = &line->legs[line->leg_count > 0 ? line->leg_count - 1 : 0];
    for (uint64_t rest = answers->from; rest != 0; rest &= rest - 1) {
        const node_id node = answers->first + (node_id)__builtin_ctzll(rest);
        TRUE_OF(line, has_probe(node, kind, a, round, (struct interval){0, line->at}));
        TRUE_OF(line, strstr(line->text, names_node(seen.run->scenario, node).text) != NULL ||
                          strstr(line->text, " more") != NULL);
    }
}

static uint64_t number_after(const struct story_line *line, const char *words) {
    const char *at = strstr(line->text, words);
    TRUE_OF(line, at != NULL);
    return strtoull(at + strlen(words), NULL, 10);
}

static uint64_t item_of(const struct story_line *line) {
    return number_after(line, strstr(line->text, " for slot ") != NULL ? " for slot " : " for key ");
}

static void check_discard(const struct story_line *line, node_id node) {
    uint64_t end = 0, discarded = 0;
    for (const struct probe *it = seen.probes; it < seen.probes + seen.probe_count && it->at <= line->at; it++) {
        if (it->node == node && it->kind == PROBE_TRUNCATE) {
            discarded = it->at == line->at && discarded == 0 ? end + 1 - it->truncate.index : discarded;
            end = it->truncate.index - 1;
        } else if (it->node == node && (it->kind == PROBE_APPEND || it->kind == PROBE_LOG_RESET)) {
            end = it->a;
        }
    }
    TRUE_OF(line,
            strstr(line->text, phrase_of(" discards %s entr", phrase_count((double)discarded).text).text) != NULL);
}

/* The node with whose name the line begins; NODE_NONE: none. */
static node_id subject_of(const struct story_line *line, const char **rest) {
    node_id found = NODE_NONE;
    *rest = line->text;
    for (node_id node = 0; node < seen.run->scenario->node_count; node++) {
        const struct phrase name = phrase_of("%s ", names_node(seen.run->scenario, node).text);
        if (strncmp(line->text, name.text, strlen(name.text)) == 0 && line->text + strlen(name.text) > *rest) {
            found = node;
            *rest = line->text + strlen(name.text);
        }
    }
    return found;
}

static bool begins(const char *text, const char *start) {
    return strncmp(text, start, strlen(start)) == 0;
}

static void check_deed(const struct story_line *line) {
    const char *deed;
    const node_id node = subject_of(line, &deed);
    const struct interval now = {line->at, line->at};
    const bool has_cause = strstr(deed, ", because ") != NULL;
    if (begins(deed, "is elected leader of term ") && has_cause) {
        TRUE_OF(line, has_probe(node, PROBE_ROLE, ROLE_LEADER, number_after(line, " of term "), now));
        check_supporters(line, PROBE_VOTE, node, number_after(line, " of term "));
        checked[OF_VOTES]++;
    } else if (begins(deed, "is elected leader of ballot ") && has_cause) {
        const uint64_t others = line->leg_count > 0 ? line->legs[0].from : 0;
        TRUE_OF(line, has_probe(node, PROBE_COUNT_PROMISE, 0, number_after(line, " of ballot "), now));
        TRUE_OF(line, number_after(line, "because ") == 1 + (uint64_t)__builtin_popcountll(others));
        check_supporters(line, PROBE_PROMISE, 0, number_after(line, " of ballot "));
        checked[OF_PROMISES]++;
    } else if (begins(deed, "starts an election ")) {
        TRUE_OF(line, has_probe(node, PROBE_VOTE, node, number_after(line, " for term "), now));
    } else if (begins(deed, "steps down")) {
        TRUE_OF(line, has_probe(node, PROBE_ROLE, ANY, ANY, now) && has_cause);
        TRUE_OF(line, strstr(deed, " of term ") == NULL ||
                          has_probe(node, PROBE_ROLE, ANY, number_after(line, " of term "), now));
        checked[OF_STEP_DOWN]++;
    } else if (begins(deed, "discards ")) {
        check_discard(line, node);
        checked[OF_DISCARD]++;
    } else if (begins(deed, "proposes ")) {
        TRUE_OF(line, has_probe(node, PROBE_PROPOSE, item_of(line), number_after(line, " in ballot "), now));
        checked[OF_PROPOSAL]++;
    } else if (begins(deed, "learns that ")) {
        TRUE_OF(line, has_probe(node, PROBE_DECIDE, item_of(line), ANY, (struct interval){0, line->at}));
        TRUE_OF(line, has_probe(node, PROBE_PROPOSE, item_of(line), number_after(line, " in ballot "),
                                (struct interval){0, line->at}));
        checked[OF_CHOICE]++;
    } else if (strstr(deed, " is chosen for ") != NULL) {
        uint64_t acceptors = 0;
        for (node_id other = 0; other < seen.run->scenario->node_count; other++) {
            acceptors += has_probe(other, PROBE_ACCEPT, item_of(line), number_after(line, " in ballot "),
                                   (struct interval){0, line->at});
        }
        TRUE_OF(line, acceptors >= number_after(line, "because "));
    } else if (strcmp(deed, "is back") == 0 && node != NODE_NONE) {
        TRUE_OF(line, is_up_at(node, line->at));
    } else if (strstr(deed, " in vain, because ") != NULL) {
        TRUE_OF(line,
                number_after(line, " only ") < number_after(line, strstr(deed, "needs ") != NULL ? "needs " : "need "));
        TRUE_OF(line, cluster_occurrence_count(seen.run->cluster) > 0 &&
                          cluster_occurrence(seen.run->cluster, 0)->start <= line->at);
        checked[OF_FAILURES]++;
    }
}

/* A counter that has wrapped around has 20 digits, and the name of a post fewer. */
static void check_sense(const struct story_line *line, sim_time end) {
    TRUE_OF(line, line->at >= 0 && line->at <= end);
    TRUE_OF(line, !begins(line->text, "no node") && strstr(line->text, " 0 times") == NULL);
    for (const char *at = line->text; *at != '\0'; at++) {
        TRUE_OF(line, strspn(at, "0123456789") < 20);
    }
}

static void check_story(const struct story *story) {
    ck_assert_uint_le(story->count, STORY_LINES);
    const bool ends_badly = story->count > 0 && story->lines[story->count - 1].is_violation;
    for (uint32_t i = 0; i < story->count; i++) {
        const struct story_line *line = &story->lines[i];
        check_sense(line, ends_badly ? world_now(seen.run->world) : seen.run->ended);
        TRUE_OF(line, line->at >= (i > 0 ? story->lines[i - 1].at : 0) && line->text[0] != '\0');
        TRUE_OF(line,
                line->is_violation || (strchr(line->text, '{') == NULL && strstr(line->text, "another node") == NULL));
        check_arrows(line);
        if (line->rank != STORY_OF_MODEL) { /* those are samples of metrics */
            check_deed(line);
        }
    }
}

/* Hunts draw storms, of whose events a story has only a few. So a sample of the other lines is checked too. */
static void check_run(const struct scenario *scenario) {
    struct run *run =
        evaluation_begin(scenario, &(struct run_options){.keep = KEEP_LOGS, .checks = CHECKS_NO_CLAIMS, .watch = watch},
                         &evaluation_of_rows);
    struct story *story = memory_new(1, sizeof *story);
    run_until(run, scenario->duration);
    run_finish_measures(run);
    story_tell_as(run, &(struct story_wish){.is_plain = true}, story);
    check_story(story);
    uint32_t count;
    struct story_line *all = deed_story(run, &count);
    for (uint32_t i = 0; i < count; i++) {
        check_sense(&all[i], run->ended);
    }
    for (uint32_t i = 0; i < count; i += 1 + count / 40) {
        names_replace(run, all[i].text, sizeof all[i].text);
        check_arrows(&all[i]);
        check_deed(&all[i]);
    }
    free(all);
    free(story);
    run_free(run);
}

static const struct model *find_model(const char *name) {
    uint32_t index = 0;
    while (index < model_registry_count && strcmp(model_registry[index]->name, name) != 0) {
        index++;
    }
    ck_assert_uint_lt(index, model_registry_count);
    return model_registry[index];
}

START_TEST(the_stories_of_200_generated_runs_are_true) {
    static const struct {
        const char *model;
        uint64_t seeds;
    } hunts[] = {{"raft", 70}, {"paxos", 70}, {"quorum", 40}, {"feed", 20}};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    for (size_t i = 0; i < sizeof hunts / sizeof hunts[0]; i++) {
        const struct swarm_options options = {.models = &models, .model = find_model(hunts[i].model)};
        for (uint64_t seed = 1; seed <= hunts[i].seeds; seed++) {
            struct text errors = {0};
            struct scenario *scenario = swarm_draw(&options, seed, &errors);
            ck_assert_msg(scenario != NULL, "%s", errors.bytes);
            check_run(scenario);
            scenario_free(scenario);
            text_free(&errors);
        }
    }
    for (int claim = 0; claim < CLAIMS; claim++) {
        ck_assert_msg(checked[claim] >= 10, "only %u lines of kind %d", checked[claim], claim);
    }
}
END_TEST

START_TEST(the_stories_of_the_examples_are_true) {
    static const char *const names[] = {"raft/leader-partition.json",
                                        "raft/two-candidates.json",
                                        "paxos/duel.json",
                                        "new/raft.jsonc",
                                        "new/paxos.jsonc",
                                        "new/quorum.jsonc",
                                        "raft/figure-8.json",
                                        "raft/deposed-read.json",
                                        "new/pacelc.jsonc",
                                        "new/feed.jsonc"};
    struct text errors = {0};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario *scenario = scenario_read(phrase_of("%s/../scenarios/%s", getenv("TEST_ROOT"), names[_i]).text,
                                              &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    check_run(scenario);
    scenario_free(scenario);
}
END_TEST

/* ---- Single runs ---- */

static struct loaded_run *load_seed(const char *name, uint64_t seed) {
    struct text errors = {0};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario *scenario =
        scenario_read(phrase_of("%s/../%s", getenv("TEST_ROOT"), name).text,
                      &(struct scenario_options){.models = &models, .has_seed = seed > 0, .seed = seed}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    return loaded_run_new(scenario, &(struct run_options){0});
}

static struct loaded_run *load(const char *name) {
    return load_seed(name, 0);
}

/* Returns the last of these lines, which come in this order. */
static const struct story_line *expect_lines(const struct story *story, const char *const *wanted) {
    const struct story_line *line = story->lines;
    for (; *wanted != NULL; wanted++, line++) {
        while (line < story->lines + story->count && strstr(line->text, *wanted) == NULL) {
            line++;
        }
        ck_assert_msg(line < story->lines + story->count, "no line has: %s", *wanted);
    }
    return line - 1;
}

static bool slide_shows(const struct loaded_run *loaded, const struct story_line *line, const char *text) {
    struct slides *slides = slides_new(loaded->run, loaded->facts, loaded->stage_log, loaded->counterexample);
    struct canvas *canvas = canvas_new(CANVAS_PNG, SLIDE_WIDTH, SLIDE_HEIGHT, THEME_LIGHT, "test");
    bool is_shown = false;
    slides_draw(slides, canvas, (uint32_t)(line - loaded->facts->story.lines));
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        is_shown = is_shown || strcmp(canvas_label(canvas, i)->text, text) == 0;
    }
    canvas_free(canvas);
    slides_free(slides);
    return is_shown;
}

START_TEST(each_change_of_leader_has_its_cause) {
    struct loaded_run *loaded = load_seed("scenarios/new/raft.jsonc", 5); /* Ireland wins, and hands over */
    const struct story *story = &loaded->facts->story;
    const struct story_line *hand_over = expect_lines(
        story,
        (const char *[]){"Ireland asks for pre-votes for term 2, because it has not heard from Virginia 1 for 614 ms",
                         "Virginia 1 steps down, because no majority has answered it",
                         "Ireland is elected leader of term 2, because Oregon 1 and Oregon 2 vote for it",
                         "users in Oregon are served again, after a stop of 1.1 s",
                         "Ireland hands over to Oregon 2, because the design prefers a leader there", NULL});
    ck_assert_uint_eq(hand_over->leg_count, 3);
    ck_assert_str_eq(hand_over->legs[1].type, "raft.timeout_now");
    ck_assert_ptr_nonnull(strstr(story_in_force(story, 15 * SIM_SECOND)->text,
                                 "so users in Virginia are not served: they reach 2 of 5 voters, and need 3"));
    ck_assert_ptr_nonnull(strstr(story_in_force(story, 25 * SIM_SECOND)->text, "is elected leader of term 4"));
    loaded_run_free(loaded);
}
END_TEST

START_TEST(ballots_without_a_quorum_are_no_duel) {
    struct loaded_run *loaded = load("scenarios/new/paxos.jsonc");
    const struct story *story = &loaded->facts->story;
    ck_assert_str_eq(
        story_in_force(story, 18025 * SIM_MILLISECOND)->text,
        "Oregon 1, Oregon 2 and Ireland try ballots 4 to 33 in vain, because they reach only 3 of 5 nodes, and need 4");
    expect_lines(story, (const char *[]){"Virginia 1 asks for promises in ballot 36 (phase 1), because Oregon 1 "
                                         "refuses ballot 1 in favour of ballot 34",
                                         NULL});
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_round_of_paxos_has_its_steps) {
    struct loaded_run *loaded = load("tests/data/stories/round.json");
    expect_lines(
        &loaded->facts->story,
        (const char *[]){
            "Virginia asks for promises in ballot 1 (phase 1)", "Oregon promises ballot 1 to Virginia",
            "2 of 3 nodes have promised it (phase 1)", "Virginia proposes A1 for slot 1 in ballot 1 (phase 2)",
            "A1 is chosen for slot 1, because 2 of 3 nodes have accepted it in ballot 1 (phase 2): Virginia and Oregon",
            "Virginia learns that A1 is chosen", NULL});
    ck_assert(slide_shows(loaded, &loaded->facts->story.lines[loaded->facts->story.count - 1], "accepts: needs 2"));
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_wrong_proposal_has_its_values_and_its_promises) {
    struct loaded_run *loaded = load("tests/data/stories/wrong-value.json");
    const struct story_line *step =
        expect_lines(&loaded->facts->story, (const char *[]){"store/1 proposes A2 (ballot 1) for slot 2 in ballot 6, "
                                                             "although store/3 and store/4 reported C1 (ballot 5)",
                                                             NULL});
    ck_assert(step->is_wrong_step && step->leg_count == 1 && step->legs[0].from == 0xc && step->legs[0].to == 1);
    ck_assert_uint_eq(loaded->counterexample->culprit, 0);
    expect_lines(&loaded->facts->story, (const char *[]){"slot 2 is decided twice: C1, then A2", NULL});
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_stale_read_is_shown_when_the_replica_answers) {
    struct loaded_run *loaded = load("tests/data/stories/one-replica.json");
    const struct counterexample *it = loaded->counterexample;
    ck_assert_int_eq(it->at / 1000, 245637);
    ck_assert(it->node == 2 && it->culprit == NODE_NONE && it->step.leg_count == 1);
    ck_assert_ptr_nonnull(
        strstr(it->explanation.text, "store/3 answers the read with version 13, because version 14 reaches it only"));
    ck_assert_ptr_nonnull(strstr(it->explanation.text, "store/1 confirmed the write"));
    expect_lines(&loaded->facts->story,
                 (const char *[]){"with version 13, after 1.3 ms; that version was only on store/3", NULL});
    loaded_run_free(loaded);
}
END_TEST

START_TEST(the_deposed_leader_is_blamed_for_its_read) {
    struct loaded_run *loaded = load("tests/data/stories/deposed.json");
    const struct counterexample *it = loaded->counterexample;
    ck_assert(it->culprit == 1 && it->at > 10387 * SIM_MILLISECOND && it->at < it->result.at);
    ck_assert_str_eq(it->headline.text,
                     "store/2 serves a read in term 1 without asking a majority, after another leader was elected");
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_fault_without_an_end_adds_nothing_after_the_run) {
    static const char *const designs[] = {"raft", "paxos", "quorum", "leader"};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    for (size_t i = 0; i < sizeof designs / sizeof designs[0]; i++) {
        struct text text = {0}, errors = {0};
        text_add(
            &text,
            "{\"duration\": \"12s\", \"designs\": {\"one\": {\"model\": \"%s\"}}, \"workload\": {\"kind\": \"kv\", "
            "\"clients\": {\"us-east-1\": 4, \"eu-central-1\": 3, \"ap-northeast-1\": 3}, "
            "\"arrivals\": {\"poisson\": \"50/s\"}}, "
            "\"faults\": [{\"at\": \"5s\", \"partition\": {\"isolate\": [\"ap-northeast-1\"]}}]}",
            designs[i]);
        struct scenario *scenario = scenario_parse(text.bytes, strlen(text.bytes), "endless.json",
                                                   &(struct scenario_options){.models = &models}, &errors);
        ck_assert_msg(scenario != NULL, "%s", errors.bytes);
        check_run(scenario);
        scenario_free(scenario);
        text_free(&text);
        text_free(&errors);
    }
}
END_TEST

START_TEST(counts_and_times_are_named_for_what_they_are) {
    struct loaded_run *loaded = load("scenarios/new/quorum.jsonc");
    const struct story_line *replay =
        expect_lines(&loaded->facts->story, (const char *[]){"keeps 251 writes as hints", "replays", NULL});
    ck_assert_str_eq(replay->text, "store replays 181 hints: the writes that nodes have missed");
    loaded_run_free(loaded);
    loaded = load("scenarios/new/feed.jsonc");
    expect_lines(&loaded->facts->story,
                 (const char *[]){
                     "begins to push a post of user 1 to 16,500 active followers, 9 ms after it was written", NULL});
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_value_is_chosen_before_a_node_learns_of_it) {
    struct loaded_run *loaded = load("scenarios/paxos/duel.json");
    const struct story *story = &loaded->facts->story;
    const struct story_line *choice = expect_lines(
        story,
        (const char *[]){
            "A5 is chosen for key 4, because 2 of 3 nodes have accepted it in ballot 4 (phase 2): left and middle",
            NULL});
    ck_assert_int_eq((choice->at + SIM_MILLISECOND / 2) / SIM_MILLISECOND, 4027);
    const struct story_line *learned = expect_lines(story, (const char *[]){"right learns that A5 is chosen", NULL});
    ck_assert(slide_shows(loaded, learned, "its value is chosen"));
    ck_assert(!slide_shows(loaded, learned, "outbid by 11")); /* ballot 10 has two accepts */
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_node_is_back_when_it_runs) {
    struct loaded_run *loaded = load("scenarios/raft/two-candidates.json");
    const struct story_line *back = expect_lines(&loaded->facts->story, (const char *[]){"store/3 is back", NULL});
    ck_assert(back->at > 3 * SIM_SECOND && slide_shows(loaded, back, "follower") && !slide_shows(loaded, back, "down"));
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_node_is_not_back_while_another_fault_holds_it) {
    static const char *const cases[][3] = {
        {"crash", "\"for\": \"3s\", \"crash\": \"store/1\"", "a fault ends, but another keeps store/1 down"},
        {"crash", "\"for\": \"3s\", \"pause\": \"store/1\"", "a fault ends, but another keeps store/1 paused"},
        {"pause", "\"kill-process\": \"store/1\"", "a fault ends, but another keeps store/1 down"},
        {"crash", "\"restart\": \"store/1\"", "a fault ends, but store/1 was restarted earlier"},
        {"crash", "\"for\": \"0.5s\", \"crash\": \"store/1\"", "store/1 is back"}};
    struct text text = {0}, errors = {0};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    text_add(&text,
             "{\"duration\": \"6s\", \"systems\": {\"store\": {\"model\": \"quorum\", \"nodes\": 3}}, \"faults\": "
             "[{\"at\": \"1s\", \"for\": \"2s\", \"%s\": \"store/1\"}, {\"at\": \"2s\", %s}]}",
             cases[_i][0], cases[_i][1]);
    struct scenario *scenario =
        scenario_parse(text.bytes, text.length, "two.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct loaded_run *loaded = loaded_run_new(scenario, &(struct run_options){0});
    const struct story_line *end = expect_lines(&loaded->facts->story, (const char *[]){cases[_i][2], NULL});
    ck_assert_int_eq(end->at / (100 * SIM_MILLISECOND), 30);
    loaded_run_free(loaded);
    text_free(&text);
}
END_TEST

START_TEST(a_duel_has_a_promise_a_refusal_the_choice_and_an_adopted_value) {
    struct loaded_run *loaded = load("scenarios/paxos/duel.json");
    const struct story *story = &loaded->facts->story;
    expect_lines(story, (const char *[]){"middle promises ballot ", "middle refuses ballot 2", "A5 is chosen",
                                         "and reports that it has accepted A5",
                                         "right proposes A5 instead of its own B5", "learns that A5 is chosen", NULL});
    for (uint32_t i = 0; i < story->count; i++) {
        ck_assert_msg(story->lines[i].leg_count > 0 && story->lines[i].left_out == 0, "%s", story->lines[i].text);
    }
    loaded_run_free(loaded);
}
END_TEST

START_TEST(the_row_of_an_election_is_that_of_its_winner) {
    struct loaded_run *loaded = load_seed("scenarios/new/raft.jsonc", 5);
    const struct story_line *win =
        expect_lines(&loaded->facts->story, (const char *[]){"Oregon 2 is elected leader of term 3", NULL});
    ck_assert(slide_shows(loaded, win, "elected") && !slide_shows(loaded, win, "counting"));
    loaded_run_free(loaded);
}
END_TEST

START_TEST(a_split_vote_shows_its_candidates) {
    struct loaded_run *loaded = load("scenarios/raft/two-candidates.json");
    const struct story *story = &loaded->facts->story;
    const struct story_line *split =
        expect_lines(story, (const char *[]){"a split vote: store/1 and store/2 are candidates in term 12", NULL});
    expect_lines(story, (const char *[]){"store/1, store/2 and store/3 are candidates in term 1,",
                                         "is elected leader of term 11", NULL});
    ck_assert(slide_shows(loaded, split, "candidate") && !slide_shows(loaded, split, "follower"));
    ck_assert_ptr_nonnull(strstr(split[1].text, "store/2 is elected leader of term 15"));
    loaded_run_free(loaded);
}
END_TEST

START_TEST(figure_8_has_its_write_and_its_crashes) {
    struct loaded_run *loaded = load("scenarios/raft/figure-8.json");
    const struct story *story = &loaded->facts->story;
    expect_lines(story,
                 (const char *[]){"writer/1 writes", "store/1 crashes", "store/5 crashes", "by counting its replicas",
                                  "store/1 crashes", "leader-completeness is violated", NULL});
    uint32_t moments = 0;
    for (uint32_t i = 0; i < story->count; i++) {
        moments += story->lines[i].at / SIM_MILLISECOND == 4200;
    }
    ck_assert_uint_eq(moments, 1);
    loaded_run_free(loaded);
}
END_TEST

START_TEST(the_panel_has_the_names_and_the_users_of_the_map) {
    struct loaded_run *loaded = load("scenarios/paxos/duel.json");
    const struct survival survival = survival_of(loaded->scenario);
    const struct phrase words = survival_words(loaded->scenario, &survival);
    ck_assert_msg(strstr(words.text, "store/") == NULL && strstr(words.text, "left") != NULL, "%s", words.text);
    ck_assert_uint_eq(edit_count_all_users(loaded->scenario, "right"), 1);
    loaded_run_free(loaded);
}
END_TEST

START_TEST(an_elected_node_is_drawn_as_leader) {
    struct loaded_run *loaded = load("scenarios/new/paxos.jsonc");
    const struct story_line *win =
        expect_lines(&loaded->facts->story, (const char *[]){"Virginia 1 is elected leader of ballot 36", NULL});
    ck_assert(!slide_shows(loaded, win, "candidate") && !slide_shows(loaded, win + 1, "candidate"));
    loaded_run_free(loaded);
}
END_TEST

START_TEST(no_text_of_a_slide_covers_another) {
    static const char *const names[] = {"scenarios/new/raft.jsonc", "scenarios/paxos/duel-with-backoff.json",
                                        "tests/data/stories/wrong-value.json", "results/bugs/quorum-Q02.json",
                                        "results/bugs/feed-two-counts.json"};
    struct loaded_run *loaded = load(names[_i]);
    struct slides *slides = slides_new(loaded->run, loaded->facts, loaded->stage_log, loaded->counterexample);
    ck_assert_uint_ge(loaded->facts->story.count, 3);
    for (uint32_t i = 0; i < loaded->facts->story.count; i++) {
        struct canvas *canvas = canvas_new(CANVAS_PNG, SLIDE_WIDTH, SLIDE_HEIGHT, THEME_LIGHT, "test");
        struct text report = {0};
        slides_draw(slides, canvas, i);
        ck_assert_msg(label_faults(canvas, &report) == 0, "%s, slide %u: %s", names[_i], i + 1, report.bytes);
        ck_assert_ptr_nonnull(
            find_label(canvas, story_place_words(&loaded->facts->story, &loaded->facts->story.lines[i]).text));
        canvas_free(canvas);
    }
    slides_free(slides);
    loaded_run_free(loaded);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("story");
    TCase *tests = tcase_create("story");
    tcase_set_timeout(tests, 600);
    tcase_add_test(tests, a_round_of_paxos_has_its_steps);
    tcase_add_test(tests, a_wrong_proposal_has_its_values_and_its_promises);
    tcase_add_test(tests, a_fault_without_an_end_adds_nothing_after_the_run);
    tcase_add_test(tests, a_value_is_chosen_before_a_node_learns_of_it);
    tcase_add_test(tests, a_node_is_back_when_it_runs);
    tcase_add_loop_test(tests, a_node_is_not_back_while_another_fault_holds_it, 0, 5);
    tcase_add_test(tests, a_duel_has_a_promise_a_refusal_the_choice_and_an_adopted_value);
    tcase_add_test(tests, a_split_vote_shows_its_candidates);
    tcase_add_test(tests, figure_8_has_its_write_and_its_crashes);
    tcase_add_test(tests, the_panel_has_the_names_and_the_users_of_the_map);
    tcase_add_loop_test(tests, no_text_of_a_slide_covers_another, amount_is_few() ? 2 : 0, 5);
    if (!amount_is_few()) {
        tcase_add_test(tests, a_stale_read_is_shown_when_the_replica_answers);
        tcase_add_test(tests, the_deposed_leader_is_blamed_for_its_read);
        tcase_add_test(tests, the_stories_of_200_generated_runs_are_true);
        tcase_add_loop_test(tests, the_stories_of_the_examples_are_true, 0, 10);
        tcase_add_test(tests, each_change_of_leader_has_its_cause);
        tcase_add_test(tests, ballots_without_a_quorum_are_no_duel);
        tcase_add_test(tests, counts_and_times_are_named_for_what_they_are);
        tcase_add_test(tests, the_row_of_an_election_is_that_of_its_winner);
        tcase_add_test(tests, an_elected_node_is_drawn_as_leader);
    }
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
