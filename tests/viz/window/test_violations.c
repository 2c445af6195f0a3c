/* The window explains the violation of each planted bug of Raft, Paxos, quorums and feeds; and it names nodes, values
 * and messages as readers know them. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/check/checks.h"
#include "sim/run/words/names.h"
#include "sim/run/words/short_times.h"
#include "sim/scenario/model_traits.h"
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "viz/run/request_marks.h"
#include "viz/window/player_internal.h"

#include <check.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct model_list models;

static struct player *open_scenario(struct scenario *scenario, const struct text *errors) {
    ck_assert_msg(scenario != NULL, "%s", errors->bytes);
    return player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
}

static const struct scenario_options *reading(void) {
    static const struct scenario_options options = {.models = &models};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    return &options;
}

static struct player *open_text(const char *text) {
    struct text errors = {0};
    return open_scenario(scenario_parse(text, strlen(text), "test.json", reading(), &errors), &errors);
}

static struct canvas *draw(struct player *player) {
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1600, 900, THEME_LIGHT, "test");
    struct text report = {0};
    player_draw(player, canvas);
    ck_assert_msg(label_faults(canvas, &report) == 0, "%s: %s", player->loaded->facts->title, report.bytes);
    return canvas;
}

/* Also across the end of a line. */
static bool says(struct player *player, const char *words) {
    struct canvas *canvas = draw(player);
    struct text all = {0};
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        text_add(&all, "%s ", canvas_label(canvas, i)->text);
    }
    const bool is_said = strstr(all.bytes, words) != NULL;
    text_free(&all);
    canvas_free(canvas);
    return is_said;
}

static void click(struct player *player, const char *label) {
    struct canvas *canvas = draw(player);
    const struct label *it = find_label(canvas, label);
    ck_assert_msg(it != NULL, "%s", label);
    player_click(player, canvas, it->rect.x + 2, it->rect.y + 2);
    canvas_free(canvas);
}

/* ---- A model in which one node lacks the planted bug ---- */

static struct {
    const struct model *model;
    int32_t *bug, planted;
    node_id node;
} cure;

static const struct model *switch_bug(const struct node *node) {
    *cure.bug = node_self(node) == cure.node ? 0 : cure.planted;
    return cure.model;
}

static void cured_recover(struct node *node, void *state) {
    switch_bug(node)->recover(node, state);
}

static void cured_message(struct node *node, void *state, const struct message *message) {
    switch_bug(node)->message(node, state, message);
}

static void cured_timer(struct node *node, void *state, uint32_t timer) {
    switch_bug(node)->timer(node, state, timer);
}

static void cured_request(struct node *node, void *state, const struct request *request) {
    switch_bug(node)->request(node, state, request);
}

static enum admin_answer cured_admin(struct node *node, void *state, const struct admin_request *request) {
    return switch_bug(node)->admin(node, state, request);
}

static void cured_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    switch_bug(node)->disk_done(node, state, ticket, failed);
}

static bool happens_if_cured(const struct scenario *original, const struct counterexample *it, node_id node) {
    struct scenario scenario = *original;
    struct system_config system = original->systems[0];
    struct model model = *system.model;
    ck_assert_uint_eq(scenario.system_count, 1);
    cure.model = system.model;
    cure.bug = (int32_t *)((uintptr_t)system.params + traits_parameter(&model, "bug")->offset);
    cure.planted = *cure.bug;
    cure.node = node;
    model.recover = cured_recover;
    model.message = cured_message;
    model.timer = cured_timer;
    model.request = cured_request;
    model.admin = model.admin != NULL ? cured_admin : NULL;
    model.disk_done = cured_disk_done;
    system.model = &model;
    scenario.systems = &system;
    struct run *run = evaluate(&scenario, &(struct run_options){.keep = KEEP_STEPS}, &evaluation_of_rows);
    struct counterexample *again = counterexample_of(run);
    const bool happens = again != NULL && again->at == it->at && again->culprit == it->culprit;
    *cure.bug = cure.planted;
    free(again);
    run_free(run);
    return happens;
}

/* A ringed node has run the bug's line, if the step needs the bug at this very node. */
static void check_ring(const char *name, const struct scenario *scenario, const struct counterexample *it) {
    static const char *const ringed[] = {"R01", "R02", "R18", "R26", "R30", "P01", "P04",
                                         "P06", "Q01", "Q02", "Q03", "Q05", "Q06"};
    for (size_t i = 0; i < sizeof ringed / sizeof ringed[0]; i++) {
        ck_assert_msg(strstr(name, ringed[i]) == NULL || it->culprit != NODE_NONE, "%s has no ring", name);
    }
    if (it->culprit != NODE_NONE && strstr(name, "disjoint-quorums") == NULL) { /* that is a setting of all nodes */
        ck_assert_msg(happens_if_cured(scenario, it, NODE_NONE), "%s does not repeat", name);
        ck_assert_msg(!happens_if_cured(scenario, it, it->culprit), "%s rings an innocent node", name);
    }
}

/* Times in which no node has the bug, in order: each after `from`, up to and including `until`. */
struct cures {
    struct interval times[4];
    uint32_t count;
};

static bool happens_without_bug(const struct scenario *scenario, const struct counterexample *it, struct cures cures) {
    int32_t *bug = NULL;
    for (const struct system_config *system = scenario->systems; system < scenario->systems + scenario->system_count;
         system++) {
        const struct parameter *parameter = traits_parameter(system->model, "bug");
        int32_t *own = parameter != NULL ? (int32_t *)((uintptr_t)system->params + parameter->offset) : NULL;
        bug = own != NULL && *own != 0 ? own : bug;
    }
    ck_assert_ptr_nonnull(bug);
    const int32_t planted = *bug;
    struct run *run =
        evaluation_begin(scenario, &(struct run_options){.catches_assertions = true}, &evaluation_of_rows);
    for (uint32_t i = 0; i < cures.count; i++) {
        run_advance(run, cures.times[i].from, UINT64_MAX);
        *bug = 0;
        run_advance(run, cures.times[i].until, UINT64_MAX);
        *bug = planted;
    }
    run_until(run, scenario->duration);
    evaluation_finish(run);
    bool happens = false;
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        happens =
            happens || (check->result.verdict == VERDICT_VIOLATED && strcmp(check->name, it->check->name) == 0 &&
                        check->result.at == it->result.at && strcmp(check->result.detail, it->result.detail) == 0);
    }
    run_free(run);
    return happens;
}

/* Some changed code does nothing wrong by itself when it runs, so the named step is a later one: a vote is sent early,
 * and the harm is that it is counted. The story then has a moment that leads to the very step of the changed code. */
enum lead {
    AT_MOMENT,  /* it runs at that moment */
    AT_ARRIVAL, /* when a node gets the message of that moment; with several, each is enough */
    IN_REQUEST  /* it orders the steps of the request that begins or ends then */
};

static const struct early_bug {
    const char *name, *moment;
    enum lead lead;
    struct arrivals {
        const char *type;
        node_id to;
        uint32_t count;
        const struct run *run;
        struct cures last;
    } arrivals;
} early_bugs[] = {{"raft-R02", "store/1 votes for store/2", .lead = AT_MOMENT},
                  {"raft-R19", " sends append_reply ", .lead = AT_MOMENT},
                  {"raft-R26", "store/2 writes version 6 to key 0", .lead = AT_MOMENT}, /* it keeps no session */
                  {"paxos-P03", "store/1 sends accepted ", .lead = AT_MOMENT},
                  {"paxos-P07", "store/1 sends tell {question 1, slot 0}", .lead = AT_MOMENT},
                  {"raft-R21", "store/3 is elected leader of term 2", AT_ARRIVAL, {"raft.vote", 0, .count = 1}},
                  {"raft-late-grant", "granted that lease", AT_ARRIVAL, {"raft.grant", 0, .count = 1}},
                  {"paxos-late-grant", "granted that lease", AT_ARRIVAL, {"paxos.grant", 4, .count = 3}},
                  {"quorum-Q02", "acknowledges client 1's write", .lead = IN_REQUEST},
                  {"quorum-Q04", "acknowledges client 1's write", .lead = IN_REQUEST},
                  {"feed-F01", "asks to follow", .lead = IN_REQUEST},
                  {"feed-F02", "loads the page", .lead = IN_REQUEST},
                  {"feed-short-ids", " posts", .lead = IN_REQUEST}};

static void note_arrival(void *context, const struct message_notice *notice) {
    struct arrivals *it = context;
    if (text_is_same(notice->type, it->type) && notice->to == it->to) {
        const sim_time now = world_now(it->run->world);
        memmove(it->last.times, it->last.times + 1, (it->count - 1) * sizeof *it->last.times);
        it->last.times[it->count - 1] = (struct interval){now - 1, now};
        it->last.count = it->count;
    }
}

static struct cures cures_of_early_bug(const struct early_bug *bug, const struct loaded_run *loaded, sim_time named) {
    const struct story *story = &loaded->facts->story;
    const struct story_line *line = story->lines;
    while (line < story->lines + story->count && strstr(line->text, bug->moment) == NULL) {
        line++;
    }
    ck_assert_msg(line < story->lines + story->count, "%s lacks the moment: %s", bug->name, bug->moment);
    if (bug->lead == AT_ARRIVAL) {
        struct arrivals arrivals = bug->arrivals;
        struct run *run =
            evaluation_begin(loaded->scenario, &(struct run_options){.catches_assertions = true}, &evaluation_of_rows);
        cluster_observe(run->cluster, (struct cluster_observer){.context = &arrivals, .delivered = note_arrival});
        arrivals.run = run;
        run_advance(run, named, UINT64_MAX);
        run_free(run);
        return arrivals.last;
    }
    const struct history *history = load_history(loaded->run->load);
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        if (bug->lead == IN_REQUEST && (it->invoked == line->at || it->completed == line->at)) {
            return (struct cures){{{it->invoked, it->completed < named ? it->completed : named - 1}}, 1};
        }
    }
    return (struct cures){{{line->at - 1, line->at}}, 1};
}

/* The violation needs the bug at the very nanosecond of the step that is named. */
static void check_step(const char *name, const struct loaded_run *loaded) {
    const struct counterexample *it = loaded->counterexample;
    const struct scenario *scenario = loaded->scenario;
    const sim_time at = it->step.text[0] != '\0' ? it->step.at : it->at;
    struct interval step = {at - 1, at};
    struct cures cures = {.count = 0};
    ck_assert_msg((it->node != NODE_NONE || it->step_node != NODE_NONE) && at <= it->result.at, "%s names no step",
                  name);
    ck_assert_msg(happens_without_bug(scenario, it, cures), "%s does not repeat", name);
    for (size_t i = 0; i < sizeof early_bugs / sizeof early_bugs[0]; i++) {
        if (text_is_same(name, early_bugs[i].name)) {
            ck_assert_msg(happens_without_bug(scenario, it, (struct cures){{step}, 1}), "%s is not early", name);
            cures = cures_of_early_bug(&early_bugs[i], loaded, at);
        }
    }
    if (text_is_same(name, "quorum-Q06")) { /* if this attempt spares the hint, the next one drops it */
        step.until = it->result.at;
        ck_assert(happens_without_bug(scenario, it, (struct cures){{{at, it->result.at}}, 1}));
    }
    cures.times[cures.count++] = step;
    ck_assert_msg(!happens_without_bug(scenario, it, cures), "%s names the wrong step", name);
}

/* ---- Violations ---- */

static void check_planted_bug(const char *name, struct player *player) {
    const struct run *run = player->loaded->run;
    const struct counterexample *it = player->loaded->counterexample;
    sim_time first = SIM_NEVER;
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        if (check->result.verdict == VERDICT_VIOLATED && check->result.at < first) {
            first = check->result.at;
        }
    }
    ck_assert_msg(!player_is_playing(player) && player_now(player) == it->at && it->at <= first, "%s", name);
    const char *const wanted[] = {it->headline.text, it->explanation.text, it->rule.text, "Save as slides",
                                  it->state_count > 0 ? it->states[0].text : ""};
    struct canvas *canvas = draw(player);
    struct text all = {0};
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        text_add(&all, "%s ", canvas_label(canvas, i)->text);
    }
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        ck_assert_msg(strstr(all.bytes, wanted[i]) != NULL, "%s lacks: %s", name, wanted[i]);
    }
    ck_assert_msg(strstr(all.bytes, "Before,") == NULL && strstr(all.bytes, "contradicted") == NULL, "%s", name);
    const struct story *story = &player->loaded->facts->story;
    ck_assert_msg(story->count > 1 && counterexample_is_told_by(it, story_moment_now(player)), "%s", name);
    if (strstr(name, "disjoint-quorums") == NULL) { /* that is a setting */
        check_step(name, player->loaded);
    }
    check_ring(name, run->scenario, it);
    ck_assert_msg(it->culprit != NODE_NONE || it->is_of_step || it->state_count == 0,
                  "%s marks a node that broke no rule", name);
    if (check_is_of_steps(check_find(it->check->name)) && it->at == it->result.at) {
        ck_assert_msg(it->node == it->check->result.events[0].who && it->state_count > 0, "%s", name);
    }
    text_free(&all);
    canvas_free(canvas);
    player_free(player);
}

static struct player *open_path(const char *path, const char *set) {
    struct scenario_options options = *reading();
    struct text errors = {0};
    options.sets = &set;
    options.set_count = set != NULL;
    return open_scenario(scenario_read(path, &options, &errors), &errors);
}

/* The scenario that a hunt has found; or else the script that notices the bug, without what it expects. */
static struct player *open_bug(const char *model, const char *bug) {
    const struct phrase stored = phrase_of("%s/../results/bugs/%s-%s.json", getenv("TEST_ROOT"), model, bug);
    if (access(stored.text, R_OK) == 0) {
        return open_path(stored.text, NULL);
    }
    glob_t found;
    struct player *player = NULL;
    ck_assert_int_eq(
        glob(phrase_of("%s/models/transcripts/%s/*.steps", getenv("TEST_ROOT"), model).text, 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc && player == NULL; i++) {
        FILE *file = fopen(found.gl_pathv[i], "r");
        struct text script = {0}, errors = {0};
        ck_assert_ptr_nonnull(file);
        for (char line[512]; fgets(line, sizeof line, file) != NULL;) {
            text_add(&script, "%s", line[0] == '>' || line[0] == '!' ? "" : line);
        }
        fclose(file);
        if (strstr(script.bytes, phrase_of("It notices the bug %s.", bug).text) != NULL) {
            const struct phrase set = phrase_of("systems.store.params.bug=%s", bug);
            struct scenario_options options = *reading();
            options.sets = (const char *[]){set.text};
            options.set_count = 1;
            player =
                open_scenario(scenario_parse(script.bytes, script.length, "bug.steps", &options, &errors), &errors);
        }
        text_free(&script);
    }
    globfree(&found);
    ck_assert_msg(player != NULL, "%s %s has neither a scenario nor a script", model, bug);
    return player;
}

START_TEST(each_planted_bug_opens_at_its_explanation) {
    static const char *const names[] = {"raft", "paxos", "quorum", "feed"};
    uint32_t index = 0, count = 0;
    while (!text_is_same(model_registry[index]->name, names[_i])) {
        ck_assert_uint_lt(++index, model_registry_count);
    }
    for (const char *const *bug = traits_parameter(model_registry[index], "bug")->choices + 1; *bug != NULL; bug++) {
        if (!has_extensions && text_is_same(*bug, "R18")) {
            continue; /* it violates a check of an extension */
        }
        check_planted_bug(phrase_of("%s-%s", names[_i], *bug).text, open_bug(names[_i], *bug));
        count++;
    }
    ck_assert_uint_ge(count, 5);
    if (_i == 0) {
        check_planted_bug("raft-R01-figure-8", open_bug("raft", "R01-figure-8"));
    }
}
END_TEST

START_TEST(the_voter_without_a_disk_is_the_culprit) {
    struct player *player = open_text(
        "{\"duration\": \"10ms\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3, "
        "\"placement\": [\"us-east-1\", \"us-east-1\", \"us-west-2\"], \"params\": {\"leaders\": [\"us-east-1\"], "
        "\"bug\": \"R02\"}}}, \"expect\": [{\"check\": \"raft-steps\"}]}");
    const struct counterexample *it = player->loaded->counterexample;
    ck_assert(says(player, "Virginia 1 counts a vote of Virginia 2 in term 1 that is not durable"));
    ck_assert(says(player, "Virginia 2 has its vote for Virginia 1 in memory, but not on disk"));
    ck_assert(says(player, "The rule (Raft 5.2)") && !says(player, "has enough votes") && !says(player, "store/"));
    ck_assert(it->culprit == 1 && it->has_message && it->message.from == 1 && it->message.to == 0);
    ck_assert_str_eq(it->message.type, "raft.vote_reply");
    click(player, "Virginia 1 votes for itself in term 1");
    ck_assert(player_now(player) < it->at && says(player, "Moment "));
    player_play(player, true);
    while (player_is_playing(player)) {
        player_tick(player, 0.1);
    }
    ck_assert(player_now(player) == it->at && !player->playhead.has_ended); /* it does not play past the violation */
    player_free(player);
}
END_TEST

/* With R19, leader and followers all count entries before their sync. A single node can only blame itself. */
START_TEST(an_early_commit_is_ringed_only_if_no_reply_can_have_caused_it) {
    const int nodes = _i == 0 ? 1 : 3;
    struct text scenario = {0};
    text_add(&scenario,
             "{\"duration\": \"2s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": %d, "
             "\"params\": {\"bug\": \"R19\"}}}, \"expect\": [{\"check\": \"raft-steps\"}]}",
             nodes);
    struct player *player = open_text(scenario.bytes);
    const struct counterexample *it = player->loaded->counterexample;
    ck_assert(says(player, "which is not durable on a majority") && says(player, "It is durable on"));
    ck_assert_uint_eq(it->culprit, nodes == 1 ? it->node : NODE_NONE);
    text_free(&scenario);
    player_free(player);
}
END_TEST

static struct player *open_file(const char *name, const char *set) {
    return open_path(phrase_of("%s/../scenarios/%s", getenv("TEST_ROOT"), name).text, set);
}

START_TEST(a_rule_that_the_scenario_does_not_list_names_the_node) {
    struct player *player = open_file("raft/vote-not-durable.json", "defaults=textbook");
    ck_assert_str_eq(player->loaded->counterexample->check->name, "election-safety");
    ck_assert_uint_eq(player->loaded->counterexample->culprit, 2);
    ck_assert(says(player, "store/3 votes for store/1 in term 5") &&
              says(player, "store/3 votes for store/2 in term 5"));
    player_free(player);
    player = open_file("new/raft.jsonc", "systems.store.params.bug=R18");
    ck_assert_uint_eq(player->loaded->counterexample->culprit, 0);
    ck_assert(says(player, "Virginia 1 acknowledges a write") && says(player, "Virginia 1 steps down"));
    player_free(player);
}
END_TEST

START_TEST(it_opens_before_the_first_stale_read_at_the_node_that_has_asked_too_few) {
    struct player *player = open_file("new/quorum.jsonc", "systems.store.params.bug=Q01");
    const struct request_marks *marks = player->loaded->facts->marks;
    ck_assert_uint_gt(marks->stale_count, 0);
    for (uint32_t i = 0; i < marks->stale_count; i++) {
        ck_assert_double_le(fact_seconds(player_now(player) - marks->stale[i].invoked),
                            (double)marks->stale[i].took_s + 1e-6);
    }
    ck_assert(player->loaded->counterexample->culprit != NODE_NONE && says(player, "its settings ask for 2 nodes"));
    ck_assert_uint_eq(player->script->key, player->loaded->counterexample->result.keys[0]);
    player_free(player);
}
END_TEST

static bool has_cause(const struct player *player, const char *words) {
    const struct story *causes = &player->loaded->facts->story;
    for (uint32_t i = 0; i < causes->count; i++) {
        if (strstr(causes->lines[i].text, words) != NULL) {
            return true;
        }
    }
    return false;
}

/* The leader steps down because of the cut. Raft does not read the wall clock. */
START_TEST(only_the_fault_that_is_needed_is_a_cause) {
    struct player *player = open_text(
        "{\"duration\": \"8s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3, "
        "\"placement\": [\"us-east-1\", \"us-west-2\", \"eu-west-1\"], \"params\": {\"leaders\": [\"us-east-1\"], "
        "\"bug\": \"R18\"}}}, "
        "\"workload\": {\"kind\": \"kv\", \"clients\": {\"us-east-1\": 2, \"eu-west-1\": 2}, \"keys\": {\"uniform\": "
        "{\"count\": 20}}, \"arrivals\": {\"poisson\": \"100/s\"}}, "
        "\"faults\": [{\"at\": \"0.5s\", \"clock-jump\": {\"of\": \"store\", \"by\": \"1ms\"}}, {\"at\": \"1s\", "
        "\"partition\": {\"isolate\": \"us-east-1\"}}], \"expect\": [{\"check\": \"linearizable\"}]}");
    ck_assert(has_cause(player, "is cut off") && has_cause(player, "Virginia steps down"));
    ck_assert(!has_cause(player, "clock") && !has_cause(player, "votes for") && !has_cause(player, "is elected"));
    player_free(player);
}
END_TEST

START_TEST(causes_follow_the_key_or_the_post) {
    static const char *const cases[][2] = {{"quorum-Q02", "(as a hint)"},
                                           {"quorum-Q03", "goes back from version"},
                                           {"quorum-Q04", "that version was on no replica"},
                                           {"quorum-Q06", "drops its hint"},
                                           {"feed-F01", "asks to follow"},
                                           {"feed-F02", "has pushed the post"},
                                           {"feed-early-acknowledgement", "crashes"},
                                           {"feed-two-counts", "is not pushed"},
                                           {"feed-unsure-job", "no node begins to push it"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct player *player = open_file(phrase_of("../results/bugs/%s.json", cases[i][0]).text, "title=A run");
        const struct operation *page = player->loaded->counterexample->page;
        ck_assert_msg(has_cause(player, cases[i][1]), "%s", cases[i][0]);
        ck_assert(page == NULL || says(player, phrase_of("The page of user %u, at", (unsigned)page->key).text));
        player_free(player);
    }
}
END_TEST

START_TEST(the_report_says_why_as_the_terminal_does) {
    struct player *player = open_text(
        "{\"duration\": \"12s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3}}, \"workload\": "
        "{\"kind\": \"kv\", \"arrivals\": {\"poisson\": \"50/s\"}, \"retries\": {\"attempts\": 1}}, "
        "\"faults\": [{\"at\": \"5s\", \"for\": \"5s\", \"pause\": \"leader\"}]}");
    click(player, "Report");
    ck_assert(says(player, "Why ") && says(player, "for a silent node. With \"retries\""));
    player_free(player);
    player = open_file("raft/deposed-read.json", "duration=21s");
    click(player, "Report");
    ck_assert(says(player, "Why A read does not see the latest write") &&
              says(player, "linearizable is violated key 0"));
    player_free(player);
}
END_TEST

START_TEST(the_lane_of_a_side_has_its_stop) {
    struct player *player = open_text(
        "{\"duration\": \"6s\", \"systems\": {\"store\": {\"model\": \"quorum\", \"nodes\": 3}}, "
        "\"workload\": {\"kind\": \"kv\", \"clients\": 2, \"arrivals\": {\"poisson\": \"400/s\"}}, "
        "\"faults\": [{\"at\": \"1s\", \"for\": \"3s\", \"partition\": {\"groups\": [[\"store/1\", {\"clients\": "
        "\"store/1\"}], "
        "[\"store/2\", \"store/3\", {\"clients\": \"store/2\"}]]}}]}");
    const struct request_marks *marks = player->loaded->facts->marks;
    ck_assert(marks->lane_count == 2 && marks->stop_count >= 1);
    ck_assert_str_eq(marks->lanes[marks->stops[0].lane].name.text, "side store/1");
    ck_assert_double_eq_tol(marks->stops[0].length_s, 3, 0.1);
    ck_assert(says(player, "stopped for 3"));
    player_free(player);
}
END_TEST

START_TEST(stops_have_their_lengths_and_a_cut_log_its_rest) {
    struct player *player = open_file("new/raft.jsonc", "duration=24s");
    click(player, "State");
    player_seek(player, 10800 * SIM_MILLISECOND);
    struct moment *moment = playback_moment(player->loaded->playback);
    const unsigned rest = (unsigned)(moment->nodes[0].end - moment->nodes[0].commit) - 4; /* four have a column */
    const double stop_s = player->loaded->report.cells.periods[1].stop.length_s;
    ck_assert(says(player, phrase_of(" %u more", rest).text) && says(player, "not served for 10 s"));
    ck_assert(says(player, phrase_of("stopped for %s", phrase_seconds(stop_s).text).text));
    moment_free(moment);
    player_free(player);
}
END_TEST

START_TEST(a_written_value_has_one_name) {
    struct player *player = open_text(
        "{\"duration\": \"70ms\", \"systems\": {\"store\": {\"model\": \"quorum\", \"nodes\": 2, "
        "\"placement\": [\"us-east-1\", \"eu-west-1\"], \"params\": {\"r\": 1, \"w\": 1}}}, \"workload\": {\"kind\": "
        "\"kv\", \"clients\": {\"us-east-1\": 5, \"eu-west-1\": 3}, \"keys\": {\"uniform\": {\"count\": 1}}, "
        "\"arrivals\": {\"poisson\": \"300/s\"}}, \"expect\": [{\"check\": \"linearizable\"}]}");
    const struct facts *facts = player->loaded->facts;
    uint32_t writes = 0;
    for (const struct operation *it = facts->operations; it < facts->operations + facts->operation_count; it++) {
        if (it->kind == OP_WRITE) {
            struct phrase words = phrase_of("store/2 has %lld, \"store/2\" and store/3 read 0.", (long long)it->value);
            names_replace(player->loaded->run, words.text, sizeof words.text);
            const struct phrase wanted =
                phrase_of("Ireland has version %u, \"store/2\" and store/3 read nothing.", ++writes);
            ck_assert_str_eq(words.text, wanted.text);
            ck_assert_uint_eq(stage_version_of(player->script, it->value, 1, it->invoked).number, writes);
        }
    }
    ck_assert(writes > 2 && says(player, "A read of key 0 returns") && !says(player, "00000000"));
    player_free(player);
}
END_TEST

START_TEST(times_are_as_short_as_their_order_allows) {
    static const char *const cases[][2] = {
        {"from 0.057844422 s to 0.059608646 s, 1.5 s", "from 0.058 s to 0.060 s, 1.5 s"},
        {"at 9.999999999 s, 0.1234567 of key 12", "at 10.000 s, 0.1234567 of key 12"},
        {"1.000412345 s is after 1.000 s", "1.0004 s is after 1.000 s"},
        {"2.00012345 s, 2.00012345 s and 2.00016789 s", "2.0001 s, 2.0001 s and 2.0002 s"},
        {"0.000031234 s", "0.00003 s"},
        {"3.000000001 s and 3.000000002 s", "3.000000001 s and 3.000000002 s"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct phrase words = phrase_of("%s", cases[i][0]);
        short_times(words.text);
        ck_assert_str_eq(words.text, cases[i][1]);
    }
}
END_TEST

START_TEST(findings_and_lists_name_nodes_by_place) {
    struct player *player = open_text(
        "{\"duration\": \"9s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3, "
        "\"placement\": [\"us-east-1\", \"us-east-1\", \"eu-west-1\"], \"params\": {\"leaders\": [\"us-east-1\"]}}}, "
        "\"workload\": {\"kind\": \"kv\", \"clients\": {\"us-east-1\": 1}, \"arrivals\": {\"poisson\": \"20/s\"}}, "
        "\"faults\": [{\"at\": \"2s\", \"lose-disk\": \"store/3\"}]}");
    const struct scenario *scenario = player->loaded->scenario;
    const struct run_finding *lags = findings_find(&player->loaded->report.findings, FINDING_REPLICA_LAGS);
    ck_assert_ptr_nonnull(lags);
    ck_assert_str_eq(lags->subject.text, "store/3");
    click(player, "Report");
    ck_assert(says(player, "Ireland falls behind") && !says(player, "store/"));
    const struct phrase members = names_members(scenario, 0, 7), target = names_target(scenario, 2);
    ck_assert_str_eq(members.text, "Virginia 1, Virginia 2, Ireland");
    ck_assert_str_eq(target.text, "the node in Ireland");
    player_free(player);
}
END_TEST

static uint32_t count_targets(struct player *player, enum target_kind kind) {
    struct canvas *canvas = draw(player);
    uint32_t count, found = 0;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    for (uint32_t i = 0; i < count; i++) {
        found += targets[i].kind == kind;
    }
    canvas_free(canvas);
    return found;
}

START_TEST(a_map_is_calm_and_an_open_election_is_counting) {
    struct player *player = open_text(
        "{\"duration\": \"6s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3, "
        "\"placement\": [\"us-east-1\", \"us-west-2\", \"eu-west-1\"], \"params\": {\"leaders\": [\"us-east-1\"]}}}, "
        "\"workload\": {\"kind\": \"kv\", \"clients\": {\"us-east-1\": 2, \"eu-west-1\": 2}, \"arrivals\": "
        "{\"poisson\": "
        "\"200/s\"}}, \"faults\": [{\"at\": \"2s\", \"partition\": {\"isolate\": \"us-east-1\"}}]}");
    const sim_time elected = player->loaded->facts->leaderships[1].from;
    player_seek(player, 1500 * SIM_MILLISECOND);
    ck_assert(count_targets(player, TARGET_MESSAGE) == 0 && count_targets(player, TARGET_WALL) == 0);
    click(player, "All traffic");
    ck_assert(count_targets(player, TARGET_MESSAGE) > 0 && says(player, "entries or heartbeat") &&
              !says(player, "raft."));
    player_seek(player, elected - 100 * SIM_MILLISECOND); /* the request for votes is still on its way */
    click(player, "State");
    ck_assert(says(player, "counting") && count_targets(player, TARGET_WALL) > 0);
    click(player, "Story");
    player_seek(player, elected);
    ck_assert(says(player, "Oregon") && !says(player, "store/"));
    click(player, "Messages");
    ck_assert(says(player, "time runs downwards") && says(player, "Virginia Oregon Ireland"));
    player_free(player);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("violations");
    TCase *tests = tcase_create("violations");
    tcase_set_timeout(tests, 600);
    tcase_add_test(tests, the_voter_without_a_disk_is_the_culprit);
    tcase_add_loop_test(tests, an_early_commit_is_ringed_only_if_no_reply_can_have_caused_it, 0, 2);
    tcase_add_test(tests, only_the_fault_that_is_needed_is_a_cause);
    tcase_add_test(tests, a_written_value_has_one_name);
    tcase_add_test(tests, times_are_as_short_as_their_order_allows);
    tcase_add_test(tests, findings_and_lists_name_nodes_by_place);
    tcase_add_test(tests, a_map_is_calm_and_an_open_election_is_counting);
    if (!amount_is_few()) {
        tcase_add_test(tests, causes_follow_the_key_or_the_post);
        tcase_add_test(tests, the_lane_of_a_side_has_its_stop);
        tcase_add_loop_test(tests, each_planted_bug_opens_at_its_explanation, 0, 4);
        tcase_add_test(tests, a_rule_that_the_scenario_does_not_list_names_the_node);
        tcase_add_test(tests, it_opens_before_the_first_stale_read_at_the_node_that_has_asked_too_few);
        tcase_add_test(tests, stops_have_their_lengths_and_a_cut_log_its_rest);
        tcase_add_test(tests, the_report_says_why_as_the_terminal_does);
    }
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
