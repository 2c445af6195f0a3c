/* Two designs side by side, and the sentences that tell what happens to the user's own requests. */
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "tests/viz/window/user.h"
#include "viz/atlas/atlas_gallery.h"
#include "viz/charts/pacelc_plot.h"
#include "viz/choice/choice_gallery.h"
#include "viz/choice/choice_picture.h"
#include "viz/session/narration.h"
#include "viz/session/scores.h"
#include "viz/session/usual_scenario.h"
#include "viz/session/waiting.h"
#include "viz/window/player_internal.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

#define THREE_REGIONS "\"us-east-1\": 2, \"eu-central-1\": 2, \"ap-northeast-1\": 2"
#define RAFT_AND_QUORUMS                                                                                               \
    "\"A\": {\"model\": \"raft\"}, \"B\": {\"model\": \"quorum\", \"params\": {\"r\": 1, \"w\": 1}}"
#define PAXOS_AND_LEADER                                                                                               \
    "\"A\": {\"model\": \"paxos\"}, "                                                                                  \
    "\"B\": {\"model\": \"leader\", \"params\": {\"replication\": \"async\", \"reads\": \"any\"}}"
#define STORES(clients, designs)                                                                                       \
    "{\"defaults\": \"textbook\", \"duration\": \"15s\", \"workload\": {\"kind\": \"kv\", \"clients\": {" clients      \
    "}, \"arrivals\": "                                                                                                \
    "{\"poisson\": \"20/s\"}, \"keys\": {\"uniform\": {\"count\": 5}}}, \"designs\": {" designs "}}"

static const char feed[] =
    "{\"defaults\": \"textbook\", \"duration\": \"20s\", \"inputs\": {\"graph\": {\"users\": 200, \"followers\": "
    "{\"power\": {\"least\": 4}}, "
    "\"celebrities\": [150]}}, \"systems\": {\"feed\": {\"model\": \"feed\", \"nodes\": 2, \"params\": {\"fanout\": "
    "\"pull\"}}}, \"workload\": {\"kind\": \"feed\", \"clients\": {\"us-east-1\": 2, \"eu-west-1\": 2}, "
    "\"arrivals\": {\"poisson\": \"10/s\"}}}";

static const struct rect everywhere = {0, 0, 1e4, 1e4};

static struct user *open_race(const char *scenario) {
    struct text error = {0};
    struct user *user = user_open("race.json", scenario, &error);
    ck_assert_msg(user != NULL, "%s", error.bytes);
    user->form = CANVAS_MARKUP; /* these cases read labels, so no pixels are painted */
    ck_assert(user_click(user, "Nodes"));
    return user;
}

/* The clock stays where it is. */
static void press(struct user *user, const char *words) {
    ck_assert_msg(user_click(user, words), "nothing is called “%s” in: %s", words, user_hears(user, NULL));
}

static void act(struct user *user, const char *words) {
    press(user, words);
    user_rest(user);
}

static void choose(struct user *user, const char *menu, const char *choice) {
    press(user, menu);
    act(user, choice);
}

static void go_to(struct user *user, sim_time at) {
    player_seek(user->player, at);
    user_rest(user);
}

static void expect_said(struct user *user, const char *words) {
    const char *said = user_hears(user, NULL);
    ck_assert_msg(strstr(said, words) != NULL, "expected “%s” in: %s", words, said);
}

static void expect_unsaid(struct user *user, const char *words) {
    const char *said = user_hears(user, NULL);
    ck_assert_msg(strstr(said, words) == NULL, "found “%s” in: %s", words, said);
}

static const struct loaded_run *run_of(const struct user *user, uint32_t column) {
    return user->player->session->runs[column];
}

static struct side side_of(const struct user *user, uint32_t column) {
    return (struct side){run_of(user, column)->scenario, run_of(user, column)->recording, run_of(user, column)->facts,
                         player_now(user->player)};
}

static sim_time next_election(const struct user *user, uint32_t column, sim_time after) {
    const struct side side = side_of(user, column);
    return side_next_election(&side, after);
}

static bool has_stepped_down(const struct user *user, uint32_t column, node_id node) {
    const struct side side = side_of(user, column);
    return side_has_stepped_down(&side, node);
}

static struct score score_of(const struct user *user, uint32_t column, uint32_t lane) {
    return score_of_lane(run_of(user, column), lane, player_now(user->player));
}

static bool shows_in(const struct user *user, uint32_t column, const char *text) {
    return user_sees(user, user->player->columns[column].area, text);
}

/* The window shows the runs of the text that it saves, and each stopwatch is an operation of such a run. */
static void expect_repeatable(struct user *user) {
    struct text text = {0};
    user_work(user);
    ck_assert(session_text(user->player->session, &text, &(struct phrase){""}));
    for (uint32_t i = 0; i < user->player->session->run_count; i++) {
        const struct loaded_run *loaded = run_of(user, i);
        const struct scenario_options reading = {.models = &user->models,
                                                 .design = designs_chosen_name(loaded->scenario)};
        struct scenario *scenario = scenario_parse(text.bytes, text.length, "race.json", &reading, &(struct text){0});
        ck_assert_ptr_nonnull(scenario);
        struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
        const struct history *history = load_history(run->load);
        ck_assert_uint_eq(run->trace_hash, loaded->run->trace_hash);
        for (uint32_t k = 0; k < loaded->recording->request_count; k++) {
            const struct recorded_request *request = &loaded->recording->requests[k];
            bool is_found = false;
            for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
                is_found = is_found || (it->invoked == request->at && it->completed == request->ended &&
                                        it->kind == request->kind && it->outcome == request->outcome);
            }
            ck_assert_msg(is_found, "request %u is not in the run of %s", k, text.bytes);
        }
        run_free(run);
        scenario_free(scenario);
    }
    text_free(&text);
}

START_TEST(a_stale_read_is_caused_and_cured) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    choose(user, "Region Tokyo", "Cut off Tokyo");
    act(user, "Write from Virginia");
    act(user, "Read from Tokyo");
    expect_said(user, "A: Tokyo’s read timed out");
    expect_said(user, "B: Tokyo read 0 in 1.0 ms, but that is stale");
    expect_unsaid(user, "no node holds it");
    expect_said(user, "A did not serve Tokyo.");
    expect_said(user, "B kept serving, and ");
    act(user, "Heal");
    choose(user, "Raise r of", "Raise r of");
    act(user, "Read from Tokyo");
    expect_said(user, "B (r: 3): Tokyo read 1 in 221 ms"); /* Frankfurt is 220 ms away */
    expect_repeatable(user);
    user_close(user);
}
END_TEST

START_TEST(the_trip_of_a_user_is_not_that_of_the_leader) {
    struct user *user = open_race(STORES(THREE_REGIONS, PAXOS_AND_LEADER));
    act(user, "Write from Frankfurt");
    expect_said(user, "87 ms for a round trip from Frankfurt to the leader in Virginia");
    expect_said(user, "87 ms for a round trip from the leader in Virginia to Frankfurt");
    user_close(user);
}
END_TEST

static bool tells_of_loss(const struct user *user, uint32_t side) {
    return strstr(column_cost(user->player, side).text, "It lost acknowledged writes.") != NULL;
}

START_TEST(a_lost_write_is_called_lost) {
    struct user *user = open_race(STORES(THREE_REGIONS, PAXOS_AND_LEADER));
    press(user, "Region Virginia");
    press(user, "Cut off Virginia");
    player_tick(user->player, 0.01);
    act(user, "Write from Virginia");
    expect_said(user, "B: Virginia wrote 1 in 2.0 ms");
    act(user, "Heal");
    expect_said(user, "B: Your acknowledged write of 1 is overwritten");
    act(user, "Read from Virginia");
    expect_said(user, "and no node holds it now");
    ck_assert(!tells_of_loss(user, 0) && tells_of_loss(user, 1));
    user_close(user);
}
END_TEST

START_TEST(a_loss_that_later_writes_hide_has_a_note) {
    struct user *user = open_race(
        "{\"defaults\": \"textbook\", \"duration\": \"15s\", \"workload\": {\"kind\": \"kv\", \"clients\": "
        "{" THREE_REGIONS "}, \"arrivals\": "
        "{\"poisson\": \"20/s\"}, \"keys\": {\"uniform\": {\"count\": 5}}}, \"faults\": [{\"at\": \"5s\", "
        "\"lose-disk\": \"all\"}], \"designs\": {\"A\": {\"model\": \"quorum\"}, \"B\": {\"model\": \"leader\"}}}");
    go_to(user, 4 * SIM_SECOND);
    ck_assert(!tells_of_loss(user, 0) && !tells_of_loss(user, 1));
    go_to(user, 10 * SIM_SECOND);
    ck_assert(tells_of_loss(user, 0) && tells_of_loss(user, 1));
    user_close(user);
}
END_TEST

START_TEST(regions_and_round_trips_change_the_answer) {
    struct user *user = open_race(STORES("\"us-east-1\": 3, \"eu-central-1\": 1", RAFT_AND_QUORUMS));
    act(user, "Write from Frankfurt");
    choose(user, "Change or cut the link between Virginia and Frankfurt", "30 ms");
    expect_said(user, "30 ms for a round trip from Frankfurt to the leader in Virginia");
    choose(user, "Add a city", "Sydney");
    act(user, "Read from Sydney");
    expect_said(user, "A: Sydney read 1");
    act(user, "Remove Sydney");
    expect_said(user, "A: Frankfurt wrote 1");
    expect_repeatable(user);
    user_close(user);
}
END_TEST

START_TEST(a_removed_region_leaves_a_placement_of_counts) {
    struct user *user = open_race(
        STORES(THREE_REGIONS, "\"A\": {\"model\": \"raft\", \"placement\": {\"us-east-1\": 2, \"eu-central-1\": 1, "
                              "\"ap-northeast-1\": 2}}, \"B\": {\"model\": \"quorum\"}"));
    act(user, "Remove Tokyo");
    ck_assert_uint_eq(run_of(user, 0)->recording->place_count, 2);
    ck_assert_uint_eq(run_of(user, 0)->scenario->node_count, 3);
    expect_repeatable(user);
    user_close(user);
}
END_TEST

/* Any request in the cut-off region fails or waits under Raft, and none does with quorums of one. */
START_TEST(the_scores_count_what_is_not_served) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    const sim_time cut_at = player_now(user->player);
    choose(user, "Region Tokyo", "Cut off Tokyo");
    go_to(user, cut_at + 8 * SIM_SECOND);
    ck_assert_str_eq(run_of(user, 0)->facts->marks->lanes[0].name.text, "Tokyo");
    ck_assert_str_eq(score_of(user, 0, 0).texts[2].text, "all");
    ck_assert_str_eq(score_of(user, 0, 2).texts[2].text, "none");
    ck_assert_str_eq(score_of(user, 1, 0).texts[2].text, "none");
    ck_assert(score_of(user, 1, 0).is_bad[3] && !score_of(user, 0, 2).is_bad[3]);
    user_close(user);
}
END_TEST

/* The spot of a design in the plot of "Compare all", after the runs of one seed. */
static struct point spot_of(const struct user *user, const char *design) {
    const struct scenario_options reading = {.models = &user->models, .has_seed = true, .seed = 1};
    const struct gallery gallery = choice_gallery_with("race.json", document_now(user->player->session->document)->text,
                                                       &reading, &(struct text){0});
    for (uint64_t task = 0; task < gallery.kind->task_count(gallery.state); task++) {
        struct text result = {0};
        gallery.kind->run(gallery.state, task, &result);
        gallery.kind->take(gallery.state, task, result.bytes, result.length);
        text_free(&result);
    }
    struct canvas *canvas = canvas_new(CANVAS_MARKUP, 1600, gallery_height(gallery, 1600), THEME_LIGHT, "");
    gallery.kind->draw(gallery.state, canvas);
    const struct choice *choice = choice_of_gallery(gallery);
    uint32_t row = 0, count, marks = 0;
    while (strcmp(choice->rows[row].name.text, design) != 0) {
        ck_assert_uint_lt(++row, choice->row_count);
    }
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    for (uint32_t i = 0; i < count; i++) {
        marks += targets[i].node == CHOICE_ROW && targets[i].at == row;
    }
    ck_assert_uint_gt(marks, 0);
    const struct point spot = pacelc_spots_of(choice).normally[row];
    canvas_free(canvas);
    gallery.kind->free(gallery.state);
    return spot;
}

START_TEST(a_changed_setting_moves_the_mark_in_the_plot) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    ck_assert_double_lt(spot_of(user, "B").x, 0.01);
    press(user, "Raise r of");
    ck_assert_double_gt(spot_of(user, "B (r: 2)").x, 0.1); /* Tokyo's nearest neighbour is further away */
    user_close(user);
}
END_TEST

START_TEST(a_post_fans_out_only_where_it_is_pushed) {
    struct user *user = open_race(feed);
    press(user, "+ Race another design");
    press(user, "New: Push");
    expect_said(user, "For a fair race");
    choose(user, "Post…", "Post from Virginia");
    choose(user, "Load…", "Load from Ireland");
    expect_said(user, "Your design: Ireland saw post 1");
    expect_said(user, "Push: Ireland saw post 1");
    const uint32_t pulled = run_of(user, 0)->recording->requests[0].message_count;
    ck_assert_uint_gt(run_of(user, 1)->recording->requests[0].message_count, pulled);
    expect_repeatable(user);
    user_close(user);
}
END_TEST

START_TEST(the_follower_of_a_race_is_in_the_middle_of_the_push) {
    struct user *user = open_race(feed);
    const struct scenario *scenario = run_of(user, 0)->scenario;
    size_t count;
    const uint32_t *followers =
        graph_followers(graph_of(&scenario->graph), recording_own_key(scenario, OP_POST), &count);
    ck_assert_uint_eq(count, 150);
    ck_assert_uint_eq(recording_own_key(scenario, OP_LOAD), followers[75]);
    user_close(user);
}
END_TEST

START_TEST(the_usual_race_offers_feeds) {
    struct user *user = open_race(usual_scenario);
    choose(user, "Choose first design", "Race feeds");
    ck_assert(user_sees(user, everywhere, "Timelines written"));
    expect_said(user, "Hybrid did the least work, but with 1 seed, its lead over push may be chance");
    press(user, "Nodes");
    expect_said(user, "push: ");
    expect_said(user, "pull: ");
    press(user, "Undo");
    expect_said(user, "Raft: ");
    user_close(user);
}
END_TEST

START_TEST(writes_that_hang_do_not_look_healthy) {
    struct user *user = open_race(
        "{\"defaults\": \"textbook\", \"duration\": \"15s\", \"workload\": {\"kind\": \"kv\", \"clients\": "
        "{" THREE_REGIONS "}, \"arrivals\": "
        "{\"poisson\": \"60/s\"}, \"deadline\": \"30s\", \"retries\": {\"attempts\": 1}}, \"faults\": [{\"at\": "
        "\"6s\", \"stall-disk\": \"all\"}], \"designs\": {" RAFT_AND_QUORUMS "}}");
    go_to(user, 5900 * SIM_MILLISECOND);
    ck_assert_str_eq(score_of(user, 0, 0).texts[2].text, "none");
    go_to(user, 7500 * SIM_MILLISECOND); /* the last 2 s still have successes */
    const struct score score = score_of(user, 0, 0);
    ck_assert_ptr_nonnull(strstr(score.texts[1].text, "waits 1."));
    ck_assert_ptr_nonnull(strstr(score.texts[2].text, " waiting"));
    expect_said(user, "stall");
    expect_said(user, "A has stopped for 1.");
    user_close(user);
}
END_TEST

START_TEST(the_clock_rests_after_the_election) {
    struct user *user = open_race(STORES(THREE_REGIONS, PAXOS_AND_LEADER));
    choose(user, "Region Virginia", "Cut off Virginia");
    expect_said(user, " is elected leader of ballot ");
    expect_unsaid(user, "No node leads");
    choose(user, "Node Frankfurt", "Crash");
    expect_said(user, "The node in Frankfurt is down. Virginia is cut off");
    user_close(user);
}
END_TEST

/* The words are those of the story, whose own test compares them with the run. */
START_TEST(an_election_is_told_and_played_slowly) {
    static const char *const scenarios[] = {STORES(THREE_REGIONS, RAFT_AND_QUORUMS),
                                            STORES(THREE_REGIONS, PAXOS_AND_LEADER),
                                            STORES(THREE_REGIONS, PAXOS_AND_LEADER)};
    static const char *const wins[] = {" is elected leader of term 2, because ", "2 of 3 nodes have promised it",
                                       " is elected leader of term 2, when it gets "};
    const uint32_t side = _i == 2;
    struct user *user = open_race(scenarios[_i]);
    const sim_time cut_at = player_now(user->player);
    choose(user, "Region Virginia", "Cut off Virginia");
    const sim_time elected = next_election(user, side, cut_at), before = elected - 20 * SIM_MILLISECOND;
    go_to(user, before);
    ck_assert(shows_in(user, side, _i == 1 ? "promise" : "vote reply"));
    ck_assert_double_lt(waiting_stretch(user->player->session, (double)before, SIM_NEVER).speed, 0.2);
    ck_assert_double_eq(waiting_stretch(user->player->session, (double)cut_at, SIM_NEVER).speed, 1);
    go_to(user, cut_at + SIM_SECOND / 2);
    expect_unsaid(user, wins[_i]);
    go_to(user, elected);
    expect_said(user, wins[_i]);

    go_to(user, elected + 4 * SIM_SECOND);
    act(user, "Heal");
    expect_said(user, "Virginia is elected leader of ");
    expect_said(user, "hands over to Virginia, because the design prefers a leader there");
    user_close(user);
}
END_TEST

/* Three nodes need two votes. Cut in three, each has only its own. */
START_TEST(the_map_says_why_no_node_leads) {
    struct user *user =
        open_race(_i == 0 ? STORES(THREE_REGIONS, RAFT_AND_QUORUMS) : STORES(THREE_REGIONS, PAXOS_AND_LEADER));
    ck_assert(!shows_in(user, 0, "stepped down"));
    choose(user, "Region Virginia", "Cut off Virginia");
    ck_assert(shows_in(user, 0, "stepped down") && has_stepped_down(user, 0, 0));
    ck_assert(!has_stepped_down(user, 0, 1) && !has_stepped_down(user, 0, 2));
    expect_unsaid(user, " in vain");
    choose(user, "Region Tokyo", "Cut off Tokyo");
    expect_said(user, " in vain, because it reaches only 1 of 3 nodes, and needs 2.");
    press(user, "Undo");
    act(user, "Heal");
    ck_assert(!shows_in(user, 0, "stepped down"));
    user_close(user);
}
END_TEST

/* Virginia is cut off again before it has got the leadership back. */
START_TEST(an_old_step_down_is_not_told_again) {
    struct user *user = open_race(STORES(THREE_REGIONS, PAXOS_AND_LEADER));
    choose(user, "Region Virginia", "Cut off Virginia");
    ck_assert(has_stepped_down(user, 1, 0));
    press(user, "Heal");
    go_to(user, player_now(user->player) + 100 * SIM_MILLISECOND);
    struct recorded_state states[RECORDING_MOST_NODES];
    recording_states(run_of(user, 1)->recording, player_now(user->player), states);
    ck_assert_int_ne(states[0].role, ROLE_LEADER);
    choose(user, "Region Virginia", "Cut off Virginia");
    ck_assert(!has_stepped_down(user, 1, 0));
    user_close(user);
}
END_TEST

/* The stage is small when the logs are unfolded below it, and several nodes ask for votes at once. */
START_TEST(no_text_covers_another_on_a_crowded_map) {
    static const char *const added[] = {"São Paulo", "Oregon", "Mumbai"};
    struct user *user = open_race(usual_scenario);
    struct text report = {0};
    for (int i = 0; i < _i; i++) {
        choose(user, "Add a city", added[i]);
    }
    const sim_time cut_at = player_now(user->player);
    press(user, "Region Virginia");
    press(user, "Cut off Virginia");
    press(user, "Write from Virginia");
    press(user, "Show the replicas");
    for (sim_time step = 0; step < 25; step++) {
        go_to(user, cut_at + step * 100 * SIM_MILLISECOND);
        ck_assert_msg(label_faults(user->canvas, &report) == 0, "%s", report.bytes);
    }
    user_close(user);
}
END_TEST

/* Only writes on both sides of a cut conflict. */
START_TEST(a_write_is_called_overwritten_only_if_its_successor_never_saw_it) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    choose(user, "Region Tokyo", "Cut off Tokyo");
    act(user, _i == 0 ? "Write from Tokyo" : "Write from Frankfurt");
    act(user, "Write from Virginia");
    act(user, "Heal");
    ck_assert(shows_in(user, 1, "wrote 1: overwritten") == (_i == 0));
    if (_i == 0) {
        expect_said(
            user, "B: Your acknowledged write of 1 is overwritten. During the cut, Tokyo wrote 1 and Virginia wrote 2");
    } else {
        expect_unsaid(user, "overwritten");
    }
    expect_unsaid(user, "A: Your acknowledged");
    user_close(user);
}
END_TEST

static struct rect below_stage(const struct user *user, uint32_t column) {
    const struct rect area = user->player->columns[column].area;
    return (struct rect){area.x, area.y + area.height - 190, area.width, 190};
}

static bool has_own_cell(const struct user *user, uint32_t column) {
    for (uint32_t i = 0; i < canvas_label_count(user->canvas); i++) {
        const struct label *label = canvas_label(user->canvas, i);
        if (rect_overlaps(below_stage(user, column), label->rect) && strcmp(label->text, "3") == 0) {
            return true;
        }
    }
    return false;
}

/* No term or ballot is as high as the number of the third write. */
START_TEST(looking_inside_keeps_the_clock_and_marks_the_write) {
    struct user *user =
        open_race(_i == 0 ? STORES(THREE_REGIONS, RAFT_AND_QUORUMS) : STORES(THREE_REGIONS, PAXOS_AND_LEADER));
    const sim_time before = player_now(user->player);
    press(user, "Show the logs");
    ck_assert_int_eq(player_now(user->player), before);
    ck_assert(!has_own_cell(user, 0) && !has_own_cell(user, 1));
    for (int i = 0; i < 3; i++) {
        act(user, "Write from Virginia");
    }
    go_to(user, player_now(user->player) + 4 * SIM_SECOND); /* many other entries follow */
    for (uint32_t side = 0; side < DOCUMENT_SIDES; side++) {
        ck_assert(user_sees(user, below_stage(user, side), "Frankfurt"));
        ck_assert(has_own_cell(user, side));
    }
    ck_assert(user_sees(user, below_stage(user, 0), _i == 0 ? "Logs" : "Slots"));
    user_close(user);
}
END_TEST

/* With this seed, Tokyo wins, and then hands over to Frankfurt. */
START_TEST(the_clock_rests_after_a_handover_and_a_request_does_not_hide_it) {
    struct user *user = open_race(usual_scenario);
    press(user, "Type seed");
    user_type(user, "1");
    user_press(user, PLAYER_ENTER);
    choose(user, "Region Virginia", "Cut off Virginia");
    const struct facts *facts = run_of(user, 0)->facts;
    const sim_time won = facts->leaderships[facts->leadership_count - 1].from;
    ck_assert_int_ge(player_now(user->player), won + SCORED_TIME);
    go_to(user, won - 20 * SIM_MILLISECOND);
    expect_said(user, "Tokyo hands over to Frankfurt, because the design prefers a leader there.");
    act(user, "Write from Tokyo");
    expect_said(user, "Frankfurt is elected leader of term 3");
    user_close(user);
}
END_TEST

START_TEST(a_saved_race_begins_with_its_designs) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS ", \"C\": {\"model\": \"paxos\"}"));
    struct text text = {0};
    choose(user, "Choose second design", "A");
    act(user, "Write from Tokyo");
    choose(user, "Choose first design", "C");
    ck_assert(session_text(user->player->session, &text, &(struct phrase){""}));
    struct user *again = user_open("any-name.json", text.bytes, &text);
    ck_assert_int_eq(again->player->view.tab, TAB_NODES);
    for (uint32_t i = 0; i < DOCUMENT_SIDES; i++) {
        ck_assert_uint_eq(run_of(again, i)->run->trace_hash, run_of(user, i)->run->trace_hash);
        ck_assert_str_eq(column_name(again->player, i).text, i == 0 ? "C" : "A");
    }
    text_free(&text);
    user_close(again);
    user_close(user);
}
END_TEST

START_TEST(leaving_asks_only_after_a_change) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    press(user, "Show the replicas");
    press(user, "Messages");
    ck_assert(!player_press(user->player, PLAYER_ESCAPE));
    press(user, "Raise w of");
    ck_assert(!user_sees(user, everywhere, "write back")); /* a read still waits for one replica */
    press(user, "Raise r of");
    expect_said(user, "The default of “read repair” follows from that: it is now write back.");
    ck_assert(player_press(user->player, PLAYER_ESCAPE));
    expect_said(user, "Your changes are not saved.");
    ck_assert_int_eq(player_take_wish(user->player), WISH_NONE);
    user_press(user, PLAYER_ESCAPE);
    press(user, "Undo");
    press(user, "Undo");
    ck_assert(!player_press(user->player, PLAYER_ESCAPE));
    user_close(user);
}
END_TEST

/* The texts of the columns. The timeline has the future. */
static void list_texts(const struct user *user, struct text *texts) {
    for (uint32_t i = 0; i < canvas_label_count(user->canvas); i++) {
        const struct label *label = canvas_label(user->canvas, i);
        if (rect_overlaps(user->player->drawn.layout.main, label->rect)) {
            text_add(texts, "%s\n", label->text);
        }
    }
}

/* In the second round, the shape's run is not ready yet. */
START_TEST(escape_returns_from_a_shape_to_the_atlas) {
    const char *scenario = STORES(THREE_REGIONS, "\"A\": {\"model\": \"raft\"}");
    struct user *user = open_race(scenario);
    struct text error = {0};
    const struct gallery atlas = atlas_gallery_open("race.json", scenario, &user->models, &error);
    ck_assert_msg(atlas.kind != NULL, "%s", error.bytes);
    compare_free(user->player);
    user->player->options.gallery = atlas;
    user->player->options.gallery_name = "Atlas";
    player_show_tab(user->player, TAB_COMPARE);
    user_rest(user);

    user->is_hasty = _i == 1;
    press(user, "Watch the cut");
    ck_assert_int_eq(user->player->view.tab, TAB_NODES);
    ck_assert_int_eq(player_need(user->player) != SESSION_READY, _i == 1);
    user_press(user, PLAYER_ESCAPE);
    user_work(user);
    ck_assert_int_eq(user->player->view.tab, TAB_COMPARE);
    user_close(user);
    atlas.kind->free(atlas.state);
}
END_TEST

START_TEST(requirements_open_on_their_table) {
    struct text error = {0};
    struct user *user = user_open(
        "needs.json", STORES(THREE_REGIONS, RAFT_AND_QUORUMS "}, \"expect\": [{\"survive\": \"region\"}], \"let\": {"),
        &error);
    ck_assert_msg(user != NULL, "%s", error.bytes);
    user->form = CANVAS_MARKUP;
    user_rest(user);
    ck_assert_int_eq(user->player->view.tab, TAB_COMPARE);
    ck_assert(user_sees(user, everywhere, "RTO"));
    user_close(user);
}
END_TEST

START_TEST(a_preview_shows_what_the_whole_run_will) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    struct text before = {0}, stale = {0}, early = {0}, late = {0};
    act(user, "Write from Tokyo");
    if (_i == 1) {
        press(user, "Show the logs");
    }
    const struct loaded_run *unchanged = run_of(user, 1);
    const sim_time now = player_now(user->player);
    list_texts(user, &before);
    user->is_hasty = true;
    press(user, "Raise election timeout");
    list_texts(user, &stale);
    ck_assert_str_eq(before.bytes, stale.bytes);
    player_work(user->player);
    user_draw(user);
    ck_assert(run_of(user, 0)->is_preview);
    expect_said(user, "simulating");
    list_texts(user, &early);
    user_work(user);
    list_texts(user, &late);
    ck_assert_str_eq(early.bytes, late.bytes);
    ck_assert_int_eq(player_now(user->player), now);
    ck_assert_ptr_eq(run_of(user, 1), unchanged);
    expect_repeatable(user);

    press(user, "Region Virginia");
    press(user, "Cut off Virginia");
    user_work(user);
    ck_assert_int_ge(user->player->playhead.rest_at, next_election(user, 0, now));
    for (int i = 0; i < 4; i++) {
        text_free((struct text *[]){&before, &stale, &early, &late}[i]);
    }
    user_close(user);
}
END_TEST

static uint32_t count_in_timeline(const struct user *user, const char *text) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < canvas_label_count(user->canvas); i++) {
        const struct label *label = canvas_label(user->canvas, i);
        count += label->rect.y >= user->player->drawn.layout.timeline.y && strcmp(label->text, text) == 0;
    }
    return count;
}

START_TEST(the_race_says_what_the_latest_fault_has_cost_so_far) {
    struct user *user = open_race(usual_scenario);
    const sim_time crashed = player_now(user->player);
    press(user, "Node Virginia");
    press(user, "Crash");
    const sim_time elected = next_election(user, 0, crashed);
    go_to(user, crashed);
    ck_assert_str_eq(column_cost(user->player, 0).text, "");
    go_to(user, crashed + 1200 * SIM_MILLISECOND);
    ck_assert_int_gt(elected, crashed + 1200 * SIM_MILLISECOND);
    const char *so_far = "Raft has stopped for ";
    ck_assert_msg(strstr(column_cost(user->player, 0).text, so_far) != NULL, "%s", column_cost(user->player, 0).text);
    go_to(user, elected + 3 * SIM_SECOND);
    const struct phrase raft = column_cost(user->player, 0), quorums = column_cost(user->player, 1);
    ck_assert_msg(strncmp(raft.text, "Raft stopped for ", 17) == 0, "%s", raft.text);
    /* Clients find the new leader within a second or so. */
    ck_assert_double_eq_tol(strtod(raft.text + 17, NULL), (double)(elected - crashed) / 1e9 + 0.5, 1);
    /* Only Virginia's users wait, until they try another node. */
    ck_assert_msg(strstr(quorums.text, "Quorums of one stopped in Virginia for ") != NULL, "%s", quorums.text);
    ck_assert_ptr_nonnull(strstr(quorums.text, "% of its reads were stale."));
    ck_assert(shows_in(user, 0, "Raft stopped for ") && shows_in(user, 1, "stopped in Virginia for "));
    press(user, "Raise r of");
    ck_assert_uint_eq(count_in_timeline(user, "Quorums of one (r: 2)"), 1);
    user_close(user);
}
END_TEST

START_TEST(two_forms_of_a_design_have_different_names_in_the_timeline) {
    struct user *user = open_race(STORES(THREE_REGIONS, "\"Raft\": {\"model\": \"raft\"}, "
                                                        "\"Raft (nodes: 5)\": {\"model\": \"raft\", \"nodes\": 5}"));
    ck_assert_uint_eq(count_in_timeline(user, "Raft"), 1);
    ck_assert_uint_eq(count_in_timeline(user, "Raft (nodes: 5)"), 1);
    user_close(user);
}
END_TEST

static double left_of(struct user *user, const char *words) {
    struct point at;
    ck_assert(user_find(user, words, &at));
    return at.x;
}

START_TEST(controls_stay_where_they_are) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    const double nodes = left_of(user, "Raise nodes in Tokyo"), users = left_of(user, "Raise users in Tokyo");
    press(user, "Raise nodes in Tokyo");
    for (int i = 0; i < 12; i++) {
        press(user, "Raise users in Tokyo");
    }
    ck_assert_double_eq(left_of(user, "Raise nodes in Tokyo"), nodes);
    ck_assert_double_eq(left_of(user, "Raise users in Tokyo"), users);
    user_close(user);
}
END_TEST

START_TEST(the_seed_changes_and_one_link_is_cut) {
    struct user *user = open_race(STORES(THREE_REGIONS, RAFT_AND_QUORUMS));
    press(user, "Raise seed");
    ck_assert(run_of(user, 0)->scenario->seed == 2 && run_of(user, 1)->scenario->seed == 2);
    choose(user, "Change or cut the link between Virginia and Tokyo", "Cut this link");
    expect_said(user, "The link between Virginia and Tokyo is cut");
    const struct side side = side_of(user, 0);
    ck_assert_int_eq(side_is_cut_at(&side, side.now, 0, 1) + side_is_cut_at(&side, side.now, 0, 2) +
                         side_is_cut_at(&side, side.now, 1, 2),
                     1);
    expect_repeatable(user);
    act(user, "Heal");
    expect_said(user, "The network is whole again");
    user_close(user);
}
END_TEST

START_TEST(the_sentence_tells_reads_from_writes) {
    struct user *user = open_race(usual_scenario);
    press(user, "Raise r of");
    choose(user, "Region Virginia", "Cut off Virginia");
    act(user, "Heal");
    expect_said(user, "Quorums of one (r: 2) let Virginia write, but not read");
    user_close(user);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("the race");
    TCase *cases = tcase_create("race");
    tcase_add_test(cases, a_stale_read_is_caused_and_cured);
    tcase_add_test(cases, the_trip_of_a_user_is_not_that_of_the_leader);
    tcase_add_test(cases, controls_stay_where_they_are);
    tcase_add_test(cases, the_seed_changes_and_one_link_is_cut);
    tcase_add_test(cases, the_sentence_tells_reads_from_writes);
    tcase_add_test(cases, a_lost_write_is_called_lost);
    tcase_add_loop_test(cases, escape_returns_from_a_shape_to_the_atlas, 0, 2);
    tcase_add_loop_test(cases, a_preview_shows_what_the_whole_run_will, 0, 2);
    tcase_add_test(cases, a_loss_that_later_writes_hide_has_a_note);
    tcase_add_test(cases, regions_and_round_trips_change_the_answer);
    tcase_add_test(cases, a_removed_region_leaves_a_placement_of_counts);
    tcase_add_test(cases, the_scores_count_what_is_not_served);
    tcase_add_test(cases, a_changed_setting_moves_the_mark_in_the_plot);
    tcase_add_test(cases, a_post_fans_out_only_where_it_is_pushed);
    tcase_add_test(cases, the_follower_of_a_race_is_in_the_middle_of_the_push);
    tcase_add_test(cases, the_usual_race_offers_feeds);
    tcase_add_test(cases, writes_that_hang_do_not_look_healthy);
    tcase_add_test(cases, the_clock_rests_after_the_election);
    tcase_add_loop_test(cases, an_election_is_told_and_played_slowly, 0, 3);
    tcase_add_loop_test(cases, the_map_says_why_no_node_leads, 0, 2);
    tcase_add_test(cases, an_old_step_down_is_not_told_again);
    tcase_add_loop_test(cases, no_text_covers_another_on_a_crowded_map, amount_is_all() ? 0 : 3, 4);
    tcase_add_loop_test(cases, a_write_is_called_overwritten_only_if_its_successor_never_saw_it, 0, 2);
    tcase_add_loop_test(cases, looking_inside_keeps_the_clock_and_marks_the_write, 0, 2);
    tcase_add_test(cases, the_clock_rests_after_a_handover_and_a_request_does_not_hide_it);
    tcase_add_test(cases, a_saved_race_begins_with_its_designs);
    tcase_add_test(cases, the_race_says_what_the_latest_fault_has_cost_so_far);
    tcase_add_test(cases, two_forms_of_a_design_have_different_names_in_the_timeline);
    tcase_add_test(cases, requirements_open_on_their_table);
    tcase_add_test(cases, leaving_asks_only_after_a_change);
    suite_add_tcase(suite, cases);
    return suite;
}
