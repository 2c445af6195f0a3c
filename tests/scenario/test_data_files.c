/* Data files beside a scenario, as users have them: arrival times, and who follows whom. */
#include "tests/scenario/fake_model.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <zlib.h>

#include "tests/support/check_main.h"

static char folder[64];
static struct text errors;

static const char *path_of(const char *name) {
    static char path[256];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    return path;
}

static void write_file(const char *name, const char *text) {
    FILE *file = fopen(path_of(name), "wb");
    ck_assert_ptr_nonnull(file);
    fputs(text, file);
    fclose(file);
}

static void setup(void) {
    memset(&errors, 0, sizeof errors);
    strcpy(folder, "/tmp/spacelike-test-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    write_file("trace.json", "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"9s\", \"systems\": "
                             "{\"s\": {\"model\": \"fake\"}}, "
                             "\"workload\": {\"kind\": \"kv\", \"arrivals\": {\"trace\": \"data\"}}}");
    write_file("graph.json", "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"9s\", \"systems\": "
                             "{\"s\": {\"model\": \"fake\"}}, "
                             "\"inputs\": {\"graph\": {\"edges\": \"data\"}}}");
}

static void teardown(void) {
    const char *const names[] = {"trace.json", "graph.json", "data"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        unlink(path_of(names[i]));
    }
    rmdir(folder);
    text_free(&errors);
}

static struct scenario *read_scenario(const char *name) {
    struct scenario_options options = {.models = &fake_models};
    return scenario_read(path_of(name), &options, &errors);
}

static void check_told(const char *expected) {
    ck_assert_msg(errors.bytes != NULL && strstr(errors.bytes, expected) != NULL, "expected \"%s\", found \"%s\"",
                  expected, errors.bytes != NULL ? errors.bytes : "");
}

/* ---- Arrivals ---- */

static const struct {
    const char *lines;
    int64_t times[4]; /* in ms */
} traces[] = {
    {"0.5\n1s\n2500ms\n", {500, 1000, 2500}},
    {"# seconds\r\n1\r\n\r\n2\r\n", {1000, 2000}},
    {"1700000000.10\n1700000000.35\n1700000001.20\n", {0, 250, 1100}},
    {"1700000000100\n1700000000350\n", {0, 250}},                                /* milliseconds */
    {"1700000000100000\n1700000000350000\n", {0, 250}},                          /* microseconds */
    {"1700000000100000000\n1700000000350000000\n", {0, 250}},                    /* nanoseconds */
    {"1700000000\n1700000001\n1700000001\n1700000001\n", {0, 1000, 1333, 1667}}, /* three in the same second */
    {"2024-02-28T23:59:59.5Z\n2024-02-29 00:00:01.5\n2024-02-29T01:00:02.5+01:00\n", {0, 2000, 3000}},
    {"1999-12-31T23:59:59.0Z\n2000-01-01T00:00:00.0Z\n", {0, 1000}},
    /* Log lines are written when the requests complete. */
    {"1.2.3.4 - - [10/Oct/2000:13:55:38 -0700] \"GET /b HTTP/1.0\" 200 5\n"
     "1.2.3.4 - - [10/Oct/2000:13:55:36 -0700] \"GET /a HTTP/1.0\" 200 5\n",
     {0, 2000}},
    {"id,timestamp,path\n7,0.25,/a\n8,1.5,\"/b\"\n", {250, 1500}},
    {"time\n0.25\n1.5\n", {250, 1500}},
    /* As spreadsheets save them. */
    {"Requests of May\n\ntime,path\n0.25,/a\n1.5,/b\n", {250, 1500}},
    {"sep=;\ntime;path\n0.25;/a,b\n1.5;/b\n", {250, 1500}},
    {"time,path\n5/12/2025 11:59:59 PM,/a\n5/13/2025 12:00:01 AM,/b\n", {0, 2000}},
    {"time,path\n31.05.2025 23:59:59,/a\n01.06.2025 00:00:02,/b\n", {0, 3000}},
};

START_TEST(arrivals_are_read_as_people_have_them) {
    write_file("data", traces[_i].lines);
    struct scenario *scenario = read_scenario("trace.json");
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    const struct workload_config *workload = &scenario->workloads[0];
    for (uint32_t i = 0; i < workload->trace_count; i++) {
        ck_assert_int_eq((workload->trace[i] + SIM_MILLISECOND / 2) / SIM_MILLISECOND, traces[_i].times[i]);
    }
    ck_assert(workload->trace_count == 4 || traces[_i].times[workload->trace_count] == 0);
    ck_assert_uint_ge(workload->trace_count, 2);
    scenario_free(scenario);
}
END_TEST

static const char *const bad_traces[][2] = {
    {"100\n200\n350\n", "none of the 3 arrivals happens before the workload ends at 9s; the first is at 100s"},
    {"2024-02-28T23:59:59Z\n0.5\n", "data:2:1: found both dates and other times"},
    {"id,path\n7,/a\n", "data:1:1: \"id,path\" is not an arrival time"},
    {"time,path\n0.5,/a\n,/b\n", "data:3:1: \",/b\" is not an arrival time"},
    {"10/Oct/2000:13:55\n", "is not an arrival time"},
    {"[10/Oct/2000:13:55\n", "is not an arrival time"},
    {"2024-13-01T00:00:00Z\n", "is not an arrival time"},
    {"time,path\n5/6/2025 10:00:00,/a\n5/6/2025 10:00:01,/b\n", "data:2:1: \"5/6/2025 10:00:00\" may have the day or"},
    {"time,path\n0.5,/a\nTotal,1\n", "data:3:1: this is a row of totals"},
    {"", "data:1:1: found no arrival"},
};

START_TEST(what_is_no_arrival_is_told) {
    write_file("data", bad_traces[_i][0]);
    ck_assert_ptr_null(read_scenario("trace.json"));
    check_told(bad_traces[_i][1]);
}
END_TEST

START_TEST(arrivals_after_the_end_are_warned_of) {
    write_file("data", "1\n2\n9\n10\n");
    struct scenario *scenario = read_scenario("trace.json");
    ck_assert_ptr_nonnull(strstr(scenario->warnings, "ignoring 2 of 4 arrivals"));
    scenario_free(scenario);
}
END_TEST

/* ---- Followers ---- */

static const struct {
    const char *lines, *edges; /* in the order in which the followed users first appear */
} graphs[] = {
    {"12,7\n13,7\n", "12>7 13>7"},
    {"id_1,id_2\n12,7\n13,7\n", "12>7 13>7"},
    {"id,followee_id,follower_id\n1,7,12\n2,7,13\n", "12>7 13>7"},
    {"# FromNodeId ToNodeId\n12\t7\n13\t7\n", "12>7 13>7"},
    {"12 7 0.5\n13 7 0.25 \n", "12>7 13>7"}, /* weights */
    {"ann,bob\ncid,bob\n", "ann>bob cid>bob"},
};

START_TEST(edges_are_read_as_people_have_them) {
    write_file("data", graphs[_i].lines);
    struct scenario *scenario = read_scenario("graph.json");
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct text found = {0};
    for (uint64_t i = 0; i < scenario->graph.edge_count; i++) {
        const struct graph_edge *edge = &scenario->graph.edges[i];
        text_add(&found, "%s%s>%s", i == 0 ? "" : " ", scenario->graph.names[edge->follower],
                 scenario->graph.names[edge->followee]);
    }
    ck_assert_str_eq(found.bytes, graphs[_i].edges);
    ck_assert_ptr_nonnull(strstr(scenario->warnings, "data has 3 users and 2 edges"));
    text_free(&found);
    scenario_free(scenario);
}
END_TEST

static const char *const bad_graphs[][2] = {
    {"id,user_id,friend_id\n1,12,7\n", "data:1:1: \"id,user_id,friend_id\" does not say which user is the follower"},
    {"1\t2,3\n2\t1,3\n", "data:1:1: \"1␉2,3\" is not an edge"},
    {"1 2 3 4\n2 1 3\n", "data:2:1: \"2 1 3\" has a different number of fields"},
    {"1 | 2\n", "data:1:1: \"1 | 2\" is not an edge"},
    {"a -> b;\n", "is not an edge"},
    {"{\"from\": 1, \"to\": 2}\n", "is not an edge"},
    {"7\n", "data:1:1: \"7\" is not an edge"},
    {"follower,followee\n", "data:1:1: found no edge"},
};

START_TEST(what_is_no_edge_is_told) {
    write_file("data", bad_graphs[_i][0]);
    ck_assert_ptr_null(read_scenario("graph.json"));
    check_told(bad_graphs[_i][1]);
}
END_TEST

START_TEST(packed_files_are_unpacked) {
    gzFile file = gzopen(path_of("data"), "wb");
    gzputs(file, "12,7\n13,7\n");
    gzclose(file);
    struct scenario *scenario = read_scenario("graph.json");
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    ck_assert_uint_eq(scenario->graph.edge_count, 2);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("data files");
    TCase *tcase = tcase_create("data files");
    tcase_add_checked_fixture(tcase, setup, teardown);
    tcase_add_loop_test(tcase, arrivals_are_read_as_people_have_them, 0, (int)(sizeof traces / sizeof traces[0]));
    tcase_add_loop_test(tcase, what_is_no_arrival_is_told, 0, (int)(sizeof bad_traces / sizeof bad_traces[0]));
    tcase_add_test(tcase, arrivals_after_the_end_are_warned_of);
    tcase_add_loop_test(tcase, edges_are_read_as_people_have_them, 0, (int)(sizeof graphs / sizeof graphs[0]));
    tcase_add_loop_test(tcase, what_is_no_edge_is_told, 0, (int)(sizeof bad_graphs / sizeof bad_graphs[0]));
    tcase_add_test(tcase, packed_files_are_unpacked);
    suite_add_tcase(suite, tcase);
    return suite;
}
