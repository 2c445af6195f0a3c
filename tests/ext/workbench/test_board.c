/* What a page says about a run. Loads are even and times constant, so the numbers follow from the scenario. */
#include "models/registry.h"
#include "sim/format/json.h"
#include "sim/scenario/source.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"
#include "viz/ext/workbench/board.h"
#include "viz/ext/workbench/question.h"
#include "viz/run/replay/pace.h"
#include "viz/session/loaded_run.h"

#include <stdlib.h>
#include <string.h>

/* In these texts, ' stands for ". */
static const char server[] =
    "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'systems': {'api': {'model': 'station', 'service': "
    "{'request': '10ms'}}},"
    "'workload': {'kind': 'requests', 'target': 'api', 'clients': 5, 'arrivals': {'uniform': '20/s'}, 'deadline': "
    "'10s'}}";

static const char clicks[] =
    "{'title': 't', 'defaults': 'textbook', 'duration': '30s', 'warmup': '3s', 'network': {'latency': '0.5ms'}, "
    "'systems': {"
    "'api': {'model': 'service', 'cores': 4, 'endpoints': {'click': [{'compute': '2ms'}, {'chance': 0.25, 'do': "
    "[{'wait': '8ms'}]}, {'publish': 'kafka.clicks'}]}},"
    "'kafka': {'like': 'kafka', 'params': {'session_timeout': '10s'}},"
    "'counter': {'model': 'service', 'consumes': {'kafka.clicks': [{'increment': 'stats.clicks'}]}},"
    "'stats': {'like': 'postgres'}},"
    "'workload': {'kind': 'api', 'target': 'api', 'clients': 20, 'arrivals': {'uniform': '100/s'}, 'from': '3s', "
    "'until': '25s', 'mix': {'click': 1}},"
    "'faults': [{'at': '9s', 'for': '6s', 'crash': 'counter'}],"
    "'expect': [{'check': 'at-most-once', 'of': 'click', 'in': 'stats.clicks', 'goal': 'no click is counted twice'}]}";

static const char raft[] =
    "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'warmup': '2s', 'systems': {'store': {'model': 'raft', "
    "'nodes': 3}},"
    "'workload': {'kind': 'kv', 'clients': 10, 'arrivals': {'poisson': '100/s'}, 'deadline': '100ms'}, 'faults': "
    "[{'crash': 'leader', 'at': '8s'}]}";

struct shown {
    struct loaded_run *loaded;
    struct board board;
    struct run_outcome *outcome;
    struct text text;
    cJSON *json; /* the last answer */
};

static struct scenario *read_with(const char *quoted, const char *set, const char *other_set) {
    static struct model_list models;
    const char *sets[] = {set, other_set};
    struct text text = {0}, errors = {0};
    models = (struct model_list){model_registry, model_registry_count};
    for (const char *at = quoted; *at != '\0'; at++) {
        text_add(&text, "%c", *at == '\'' ? '"' : *at);
    }
    const struct scenario_options options = {
        .models = &models, .sets = sets, .set_count = (uint32_t)(set != NULL) + (other_set != NULL)};
    struct scenario *scenario = scenario_parse(text.bytes, text.length, "t.json", &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&text);
    text_free(&errors);
    return scenario;
}

static struct json_writer writer_of(struct shown *shown) {
    text_free(&shown->text);
    cJSON_Delete(shown->json);
    shown->json = NULL;
    return (struct json_writer){.out = &shown->text};
}

static const cJSON *item_at(struct shown *shown, const char *path) {
    bool is_found;
    shown->json = shown->json != NULL ? shown->json : cJSON_Parse(shown->text.bytes);
    const cJSON *item = source_follow_path(shown->json, path, &is_found);
    ck_assert_msg(is_found, "no %s in %.2000s", path, shown->text.bytes);
    return item;
}

static const char *words_at(struct shown *shown, const char *path) {
    return item_at(shown, path)->valuestring;
}

static struct shown *show(const char *text, const char *set, const char *other_set, const struct shown *before) {
    struct shown *shown = calloc(1, sizeof *shown);
    ck_assert_ptr_nonnull(shown);
    shown->loaded = loaded_run_new(read_with(text, set, other_set), &(struct run_options){0});
    shown->board = board_of(shown->loaded->run, shown->loaded->facts, &shown->loaded->readings);
    shown->outcome = run_outcome_of(shown->loaded->run, &shown->loaded->report.cells, &shown->board.course);
    struct json_writer json = writer_of(shown);
    board_put_run(&shown->board, shown->outcome, before != NULL ? before->outcome : NULL, &json);
    return shown;
}

static void look_at(struct shown *shown, double seconds) {
    struct json_writer json = writer_of(shown);
    board_put_moment(&shown->board, (sim_time)(seconds * 1e9), &json);
}

static void forget(struct shown *shown) {
    writer_of(shown);
    run_outcome_free(shown->outcome);
    loaded_run_free(shown->loaded);
    free(shown);
}

/* ---- The sentence ---- */

/* 110 come in a second and 100 leave, so a request that comes at t takes t / 10. The last to finish came at 20 s / 1.1.
 */
START_TEST(an_overload_is_never_good) {
    const char *const goals[] = {NULL, "expect=[{\"metric\": \"request.availability\", \"at_least\": 0.99}]"};
    struct shown *calm = show(server, goals[_i], NULL, NULL),
                 *busy = show(server, "workload.arrivals.uniform=110/s", goals[_i], calm);
    ck_assert_str_eq(words_at(calm, "sentence.tone"), "good");
    ck_assert_str_eq(words_at(busy, "sentence.tone"), "bad");
    ck_assert_ptr_nonnull(strstr(words_at(busy, "sentence.lead"), "queue for the cores of api grows by 10"));
    ck_assert_ptr_nonnull(strstr(words_at(busy, "sentence.rest"), " at 110 requests a second"));
    ck_assert_ptr_nonnull(strstr(words_at(busy, "sentence.cause"), "api is overloaded"));
    ck_assert_str_eq(words_at(busy, "change.tone"), "worse");
    ck_assert_double_eq_tol(item_at(busy, "lanes.1.values.100")->valuedouble, 1.02, 0.02);
    ck_assert_double_eq_tol(item_at(busy, "lanes.1.before.100")->valuedouble, 0.011, 0.002);
    ck_assert_str_eq(words_at(busy, "lanes.0.words.175"), "11 of 11 served");
    ck_assert_str_eq(words_at(busy, "lanes.0.words.190"), "no requests"); /* unfinished, and not failed */
    forget(calm);
    forget(busy);
}
END_TEST

START_TEST(the_missed_goal_leads_with_its_number_and_suspected_cause) {
    struct shown *it = show(server, "faults=[{\"at\": \"4.99s\", \"for\": \"5s\", \"refuse\": \"api\"}]",
                            "expect=[{\"metric\": \"request.availability\", \"at_least\": 0.9}]", NULL);
    ck_assert_str_eq(words_at(it, "sentence.lead"), "25% of the requests fail");
    ck_assert_str_eq(words_at(it, "sentence.rest"), " overall; it is worst when api refuses all requests");
    ck_assert_str_eq(words_at(it, "goals.0.words"), "At least 90% of the requests succeed");
    ck_assert_str_eq(words_at(it, "goals.0.state"), "missed");
    forget(it);
}
END_TEST

START_TEST(a_crashed_consumer_counts_clicks_twice) {
    struct shown *it = show(clicks, NULL, NULL, NULL);
    const struct run *run = it->loaded->run;
    double repeated;
    ck_assert(measures_value(run->measures, "stats.clicks/effect.repeated", measures_find_window(run->measures, "all"),
                             &repeated));
    ck_assert_double_gt(repeated, 1);
    const struct phrase lead = phrase_of("%.0f clicks are counted twice", repeated);
    ck_assert_str_eq(words_at(it, "sentence.lead"), lead.text);
    ck_assert_str_eq(words_at(it, "sentence.rest"), " when counter crashes");
    ck_assert_ptr_nonnull(strstr(words_at(it, "sentence.cause"), "had not yet told kafka"));

    struct json_writer json = writer_of(it);
    board_put_request(&it->board, -1, &json);
    const char *first = strstr(it->text.bytes, "counter incremented"),
               *crash = strstr(it->text.bytes, "counter crashes");
    ck_assert(first != NULL && crash > first && strstr(crash, "counter incremented") != NULL);
    ck_assert_ptr_nonnull(strstr(crash, "\"kafka>counter\""));
    forget(it);
}
END_TEST

#define SHOP(steps, more)                                                                                              \
    "{'title': 't', 'defaults': 'textbook', 'duration': '21s', 'warmup': '1s', 'systems': {'api': {'model': "          \
    "'service', 'endpoints': {'buy': "                                                                                 \
    "[" steps "]}},"                                                                                                   \
    "'db': {'like': 'postgres'}}, 'workload': {'kind': 'api', 'target': 'api', 'clients': 20, 'arrivals': "            \
    "{'uniform': '100/s'}, 'from': '1s'}" more "}"

START_TEST(a_list_that_nobody_takes_from_is_no_backlog) {
    struct shown *it = show(SHOP("{'append': 'db.messages'}", ""), NULL, NULL, NULL);
    ck_assert_str_eq(words_at(it, "sentence.lead"), "Every request succeeds");
    look_at(it, 15);
    ck_assert_str_eq(words_at(it, "boxes.db.tone"), "plain");
    forget(it);
}
END_TEST

/* The only key gets 18 messages a second, and each takes 50 ms. */
START_TEST(a_hot_key_is_the_cause_of_a_delay) {
    struct shown *it =
        show("{'title': 't', 'defaults': 'textbook', 'duration': '40s', 'warmup': '10s', 'systems': {'api': {'model': "
             "'service', 'endpoints': "
             "{'send': [{'publish': 'log.m'}]}}, 'log': {'like': 'kafka'}, 'pusher': {'model': 'service', 'consumes': "
             "{'log.m': [{'wait': '50ms'}]}}}, 'workload': {'kind': 'api', 'target': 'api', 'clients': 5, 'arrivals': "
             "{'uniform': '18/s'}, 'from': '10s', 'keys': {'uniform': {'count': 1}}}, 'expect': [{'metric': "
             "'messages.delivery.p99', 'at_most': '10ms'}]}",
             NULL, NULL, NULL);
    ck_assert_msg(strstr(words_at(it, "sentence.cause"),
                         "one key has 100% of the messages of log.m. They run one after the other, and take 90% of") !=
                      NULL,
                  "%s", words_at(it, "sentence.cause"));
    forget(it);
}
END_TEST

/* The only server is down for a quarter of the run. */
START_TEST(each_figure_says_its_time) {
    struct shown *it =
        show(SHOP("{'write': 'db.t'}", ", 'faults': [{'at': '5s', 'for': '5s', 'crash': 'api'}]"), NULL, NULL, NULL);
    ck_assert_str_eq(words_at(it, "sentence.lead"), "No request succeeds for 5 s after the fault at 5 s");
    ck_assert_str_eq(words_at(it, "sentence.rest"), ", while api is down");
    ck_assert_str_eq(words_at(it, "sentence.span"), "from 1 s to 21 s");
    ck_assert_str_eq(words_at(it, "sentence.cause"), "At 6 s, api is down, so 100 requests wait.");
    forget(it);
    it = show(SHOP("{'write': 'db.t'}", ", 'faults': [{'at': '5s', 'for': '5s', 'crash': 'db'}]"), NULL, NULL, NULL);
    look_at(it, 8);
    ck_assert_str_eq(words_at(it, "span"), "from 7 s to 8 s");
    ck_assert_str_eq(words_at(it, "note.words"), "so all calls from api to it fail");
    forget(it);
}
END_TEST

START_TEST(the_leader_s_fault_is_blamed_and_not_a_later_one) {
    struct shown *it = show(raft, "systems.store.nodes=5",
                            "faults=[{\"at\": \"8s\", \"partition\": {\"isolate\": \"leader\"}}, {\"at\": \"8.1s\", "
                            "\"slow-disk\": {\"of\": \"followers\", \"times\": 2}}]",
                            NULL);
    ck_assert_ptr_nonnull(strstr(words_at(it, "sentence.lead"), "% of the requests fail"));
    ck_assert_ptr_nonnull(strstr(words_at(it, "sentence.cause"), " takes over after "));
    ck_assert_ptr_null(strstr(words_at(it, "sentence.cause"), "disk"));
    forget(it);
}
END_TEST

START_TEST(a_question_about_time_gets_a_guess_in_time) {
    static const char *const questions[][2] = {
        {"question=How long is the outage?", "longest time without a leader"},
        {"question=How many writes succeed?", "successful writes from 8 s to 9 s"}};
    struct scenario *scenario =
        read_with(raft, questions[_i][0],
                  "answer=Of the writes, {=write.availability from 8s to 9s} succeed; {=election.time.max}.");
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct asked_number asked;
    ck_assert(question_asks_for(run, "", &asked));
    ck_assert_str_eq(asked.label.text, questions[_i][1]);
    ck_assert(_i == 0 || asked.value < 0.95); /* of that second, and not of the whole run */
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* ---- Moments and steps ---- */

START_TEST(boxes_arrows_and_steps_have_the_scenario_s_numbers) {
    struct shown *it = show(clicks, NULL, NULL, NULL);
    const cJSON *steps = item_at(it, "steps");
    ck_assert_str_eq(json_get(json_get(steps, "systems.api.endpoints.click.0"), "time")->valuestring, "2 ms");
    ck_assert_str_eq(json_get(json_get(steps, "systems.api.endpoints.click.1.do.0"), "time")->valuestring, "8 ms");
    /* Three standard errors of 2,200 draws are 2.8 points. */
    ck_assert_double_eq_tol(
        strtod(json_get(json_get(steps, "systems.api.endpoints.click.1.do"), "note")->valuestring, NULL), 25, 3.3);
    look_at(it, 3.05); /* the clients have just begun */
    ck_assert_double_eq_tol(item_at(it, "arrows.users:0>api.rate")->valuedouble, 100, 3);
    look_at(it, 8);
    ck_assert_double_eq_tol(item_at(it, "arrows.users:0>api.rate")->valuedouble, 100, 2);
    ck_assert_double_eq_tol(item_at(it, "arrows.api>kafka.rate")->valuedouble, 100, 2);
    ck_assert_str_eq(words_at(it, "boxes.api.detail"), "5% of the cores busy"); /* 100/s of 2 ms on 4 cores */
    ck_assert(cJSON_IsNull(item_at(it, "note")));
    look_at(it, 13);
    ck_assert_double_eq_tol(strtod(words_at(it, "boxes.kafka.number"), NULL), 400, 5); /* 4 s of 100/s */
    ck_assert_str_eq(words_at(it, "boxes.counter.nodes.0"), "down");
    ck_assert_str_eq(words_at(it, "note.title"), "kafka waits for counter");
    ck_assert_str_eq(words_at(it, "note.words"), "until its session ends, after 10 s");
    forget(it);
}
END_TEST

START_TEST(an_election_opens_the_run_and_plays_slowly) {
    struct shown *it = show(raft, NULL, NULL, NULL);
    const struct facts *facts = it->loaded->facts;
    const struct pace pace = pace_of(facts);
    const sim_time crash = 8 * SIM_SECOND, elected = facts->leaderships[facts->leadership_count - 1].from;
    ck_assert(pace.opening < crash && pace_advance(&pace, pace.opening, 2) >= crash);
    ck_assert_int_lt(pace_advance(&pace, crash, 0.7), elected);
    ck_assert_int_eq(pace_advance(&pace, pace.opening, 30), facts->duration);
    const struct phrase cause = phrase_of(" takes over after %.0f ms.", (double)(elected - crash) / 1e6);
    ck_assert_ptr_nonnull(strstr(words_at(it, "sentence.cause"), cause.text));
    look_at(it, 8.05);
    ck_assert_str_eq(words_at(it, "boxes.store.number"), "no leader");
    look_at(it, 12);
    ck_assert_ptr_nonnull(strstr(it->text.bytes, "\"leader\""));
    struct json_writer json = writer_of(it);
    board_put_request(&it->board, -1, &json);
    ck_assert_ptr_nonnull(strstr(words_at(it, "title"), " fails after 100 ms"));
    forget(it);
}
END_TEST

static bool on_progress(void *context, const struct run_progress *progress) {
    struct shown *shown = context;
    if (progress->now >= 5 * SIM_SECOND && shown->text.length == 0) {
        board_put_preview(shown->loaded->run, &shown->loaded->readings, &(struct json_writer){.out = &shown->text});
    }
    return true;
}

START_TEST(a_picture_comes_while_the_run_goes_on) {
    struct shown it = {0};
    struct loaded_run *loaded = loaded_run_load(read_with(clicks, NULL, NULL),
                                                &(struct run_options){.progress = on_progress, .progress_context = &it},
                                                (const struct loaded_run **)&it.loaded);
    ck_assert_str_eq(words_at(&it, "clock"), "4.9 s");
    ck_assert_double_eq_tol(item_at(&it, "arrows.api>kafka.rate")->valuedouble, 100, 2);
    struct run *plain = evaluate(loaded->scenario, &(struct run_options){0}, &evaluation_of_rows);
    ck_assert_uint_eq(loaded->run->trace_hash, plain->trace_hash);
    run_free(plain);
    writer_of(&it);
    loaded_run_free(loaded);
}
END_TEST

/* A slice is 0.1 s, and has two requests. They take 10 ms and the network's time, except from 5 s to 10 s. */
START_TEST(the_timeline_has_an_axis_and_words_for_each_slice) {
    struct shown *it = show(server, "faults=[{\"at\": \"4.99s\", \"for\": \"5s\", \"refuse\": \"api\"}]",
                            "workload.arrivals.ramp=[[\"0s\", 1], [\"14s\", 1], [\"15s\", 2]]", NULL);
    ck_assert_str_eq(words_at(it, "slices.70"), "7 s");
    ck_assert_str_eq(words_at(it, "axes.0.3.words"), "3 s");
    ck_assert_double_eq(item_at(it, "axes.0.3.at")->valuedouble, 3);
    ck_assert_str_eq(words_at(it, "lanes.0.words.30"), "2 of 2 served");
    ck_assert_str_eq(words_at(it, "lanes.0.words.70"), "0 of 2 served");
    ck_assert_str_eq(words_at(it, "lanes.1.words.30"), "11 ms");
    ck_assert_str_eq(words_at(it, "lanes.1.words.70"), "unknown, because none succeeded");
    ck_assert(cJSON_IsTrue(item_at(it, "lanes.1.partial.70")) && cJSON_IsFalse(item_at(it, "lanes.1.partial.30")));
    ck_assert_str_eq(words_at(it, "lanes.1.scale"), "0–30 ms");
    ck_assert_double_eq_tol(item_at(it, "lanes.1.most")->valuedouble, 0.03, 1e-9);
    ck_assert_str_eq(words_at(it, "bands.1.words"), "2 times the load");
    ck_assert_double_eq(item_at(it, "bands.1.from")->valuedouble, 15);
    forget(it);
}
END_TEST

START_TEST(a_followed_request_comes_from_the_users_and_its_reply_is_no_failure) {
    struct shown *it = show(clicks, NULL, NULL, NULL);
    struct json_writer json = writer_of(it);
    board_put_request(&it->board, -1, &json);
    ck_assert_str_eq(words_at(it, "steps.0.arrow"), "users:0>api");
    const cJSON *reply = item_at(it, "steps")->child;
    while (reply != NULL && !cJSON_IsTrue(json_get(reply, "is_back"))) {
        reply = reply->next;
    }
    ck_assert_ptr_nonnull(reply);
    ck_assert_str_eq(json_get(reply, "words")->valuestring, "The client got its reply");
    ck_assert(cJSON_IsFalse(json_get(reply, "is_central")));
    forget(it);
}
END_TEST

START_TEST(a_goal_that_has_not_moved_is_not_listed) {
    const char *goal = "expect=[{\"metric\": \"request.availability\", \"at_least\": 0.99}]";
    struct shown *before = show(server, goal, NULL, NULL),
                 *now = show(server, goal, "systems.api.service.request=20ms", before);
    ck_assert_int_gt(cJSON_GetArraySize(item_at(now, "change.moved")), 0);
    for (const cJSON *row = item_at(now, "change.moved")->child; row != NULL; row = row->next) {
        ck_assert_str_ne(json_get(row, "before")->valuestring, json_get(row, "after")->valuestring);
    }
    forget(before);
    forget(now);
}
END_TEST

/* ---- Noise ---- */

/* Other seeds are noise by definition. Half as much work again for each request is a result. */
/* The earlier crash has a stop of about the same length, and all figures of the whole run stay within their margins. */
START_TEST(a_late_crash_is_told_by_its_stop) {
    static const char store[] =
        "{\"duration\": \"30s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3}}, \"workload\": "
        "{\"kind\": \"kv\", \"arrivals\": {\"poisson\": \"100/s\"}}, "
        "\"faults\": [{\"at\": \"10s\", \"for\": \"5s\", \"crash\": \"leader\"}]}";
    struct shown *once = show(store, NULL, NULL, NULL);
    struct shown *twice = show(store,
                               "faults=[{\"at\": \"10s\", \"for\": \"5s\", \"crash\": \"leader\"}, "
                               "{\"at\": \"27.9s\", \"for\": \"5s\", \"crash\": \"leader\"}]",
                               NULL, once);
    struct shown *undone = show(store, NULL, NULL, twice);
    const struct phrase stop = phrase_seconds(twice->loaded->report.cells.periods[2].stop.length_s);
    const struct phrase worse = phrase_of(": %s, instead of none.", stop.text);
    const struct phrase better = phrase_of(": none, instead of %s.", stop.text);
    ck_assert_msg(phrase_ends_with(words_at(twice, "change.words"), worse.text), "%s", words_at(twice, "change.words"));
    ck_assert_str_eq(words_at(twice, "change.tone"), "worse");
    ck_assert(phrase_ends_with(words_at(undone, "change.words"), better.text));
    ck_assert_str_eq(words_at(undone, "change.tone"), "better");
    forget(once);
    forget(twice);
    forget(undone);
}
END_TEST

START_TEST(another_seed_is_rarely_a_result) {
    static const char noisy[] =
        "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'systems': {'api': {'model': 'station', 'service': "
        "{'request': "
        "{'exponential': {'mean': '2ms'}}}}},"
        "'workload': {'kind': 'requests', 'target': 'api', 'clients': 50, 'arrivals': {'poisson': '100/s'}}}";
    enum { SEEDS = 20 };
    struct shown *before = show(noisy, NULL, NULL, NULL);
    int results = 0;
    for (int seed = 2; seed < 2 + SEEDS; seed++) {
        struct shown *now = show(noisy, phrase_of("seed=%d", seed).text, NULL, before);
        results += strcmp(words_at(now, "change.tone"), "plain") != 0;
        forget(before);
        before = now;
    }
    ck_assert_int_le(results, 4); /* two metrics at the 5% level give 2 on average */
    struct shown *slower = show(noisy, "systems.api.service.request.exponential.mean=3ms", NULL, before);
    ck_assert_str_eq(words_at(slower, "change.tone"), "worse");
    forget(before);
    forget(slower);
}
END_TEST

/* Clients wait for up to 10 s, so every request succeeds in the end. Tokyo's are still not served during the cut. */
START_TEST(the_timeline_has_the_lanes_of_the_plots) {
    static const char regions[] =
        "{'defaults': 'textbook', 'duration': '20s', 'warmup': '2s', 'network': {'regions': ['us-east-1', "
        "'ap-northeast-1']},"
        "'systems': {'api': {'model': 'station', 'placement': {'us-east-1': 1}}},"
        "'workload': {'kind': 'requests', 'clients': {'us-east-1': 1, 'ap-northeast-1': 1}, 'until': '16s',"
        "'arrivals': {'uniform': '100/s'}, 'retries': {'timeout': '1s', 'attempts': 20}, 'deadline': '10s'},"
        "'faults': [{'at': '5s', 'for': '5s', 'partition': {'isolate': 'ap-northeast-1'}}]}";
    struct shown *it = show(regions, NULL, NULL, NULL);
    ck_assert_str_eq(words_at(it, "lanes.1.label"), "Virginia");
    ck_assert_str_eq(words_at(it, "lanes.0.label"), "Tokyo");
    ck_assert_str_eq(words_at(it, "lanes.0.region"), "ap-northeast-1");
    ck_assert_str_eq(words_at(it, "bands.0.words"), "Tokyo is cut off");
    ck_assert_str_eq(words_at(it, "lanes.0.words.10"), "warm-up");
    ck_assert_ptr_eq(strstr(words_at(it, "lanes.0.words.70"), "0 of "), words_at(it, "lanes.0.words.70"));
    ck_assert_ptr_null(strstr(words_at(it, "lanes.1.picture"), "vermilion"));
    ck_assert_ptr_nonnull(strstr(words_at(it, "lanes.0.picture"), "vermilion"));
    ck_assert_str_eq(words_at(it, "lanes.0.gaps.1.words"), "no requests");
    ck_assert_double_eq_tol(item_at(it, "lanes.0.gaps.1.from")->valuedouble, 16, 0.2);
    ck_assert_str_eq(words_at(it, "lanes.0.stops.0.words"), "not served for 5 s");
    ck_assert_double_eq(item_at(it, "lanes.0.stops.0.to")->valuedouble, 10);
    /* Tokyo sends 50 requests a second. Those of the cut wait, and so do those of the round trip before it. */
    ck_assert_double_eq_tol((double)it->board.course.waited, 50 * 5.15, 2);
    ck_assert_uint_eq(it->board.course.failed, it->board.course.waited);
    forget(it);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("board");
    TCase *tests = tcase_create("board");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, an_overload_is_never_good, 0, 2);
    tcase_add_test(tests, the_missed_goal_leads_with_its_number_and_suspected_cause);
    tcase_add_test(tests, a_list_that_nobody_takes_from_is_no_backlog);
    tcase_add_test(tests, an_election_opens_the_run_and_plays_slowly);
    tcase_add_test(tests, the_timeline_has_an_axis_and_words_for_each_slice);
    tcase_add_test(tests, the_timeline_has_the_lanes_of_the_plots);
    if (!amount_is_few()) {
        tcase_add_test(tests, a_crashed_consumer_counts_clicks_twice);
        tcase_add_test(tests, boxes_arrows_and_steps_have_the_scenario_s_numbers);
        tcase_add_test(tests, a_picture_comes_while_the_run_goes_on);
        tcase_add_test(tests, a_followed_request_comes_from_the_users_and_its_reply_is_no_failure);
        tcase_add_test(tests, another_seed_is_rarely_a_result);
        tcase_add_test(tests, the_leader_s_fault_is_blamed_and_not_a_later_one);
        tcase_add_test(tests, a_hot_key_is_the_cause_of_a_delay);
        tcase_add_test(tests, each_figure_says_its_time);
        tcase_add_loop_test(tests, a_question_about_time_gets_a_guess_in_time, 0, 2);
        tcase_add_test(tests, a_late_crash_is_told_by_its_stop);
        tcase_add_test(tests, a_goal_that_has_not_moved_is_not_listed);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
