/* Runs the checks of finished runs on random runs and histories, and compares the complete results with stored ones
 * (stored.h). Each check is called through its row in the table, for both systems of the run. */
#include "sim/base/extensions.h"
#include "sim/check/checks.h"
#include "sim/check/data/final.h"
#include "sim/check/progress/progress.h"
#include "sim/check/shared_history.h"
#ifndef CORE_ALONE
#include "sim/ext/models/check/isolation.h"
#endif

#include "sim/inputs/graph.h"
#include "tests/check/ended.h"
#include "tests/check/random_ends.h"
#include "tests/check/stored.h"

#include "tests/support/check_main.h"

static void judge_row(const struct check *check, uint32_t system, struct check_memory *memory) {
    static const struct limit_config limit = {.most = 2, .per = 5 * SIM_SECOND};
    const struct check_question question = {.cluster = ended.cluster,
                                            .history = &ended.history,
                                            .measures = ended.measures,
                                            .systems = cluster_system(ended.cluster, 0),
                                            .system = system,
                                            .workload = (uint16_t)system,
                                            .check = check,
                                            .variant = check->variant,
                                            .limit = &limit,
                                            .max_steps = 300,
                                            .settles = 5 * SIM_SECOND,
                                            .memory = memory};
    struct check_result result = {.at = -1};
    if (check->judge(&question, &result)) {
        stored_result(check->name, &result);
    }
}

/* ---- What the rows of the table do not show ---- */

static void tell_state(uint32_t system) {
    static const char *const sentences[] = {"", ".", "They differ.", "They differ"};
    struct check_result result = {0};
    snprintf(result.detail, sizeof result.detail, "%s", sentences[ended.history.count % 4]);
    final_tell_state(ended.cluster, ended.measures, system, &result);
    stored_text("state", result.detail);
}

static void judge_progress_within(uint32_t system) {
    sim_time bound = (1 + ended.history.count % 4) * SIM_SECOND;
    struct progress_question question = {ended.cluster, &ended.history, (uint16_t)system, system, bound, 0,
                                         NULL,          false};
    struct check_result result = progress_check(&question);
    stored_result("progress within seconds", &result);
}

static void write_transactions(uint32_t system) {
    struct text text = {0};
#ifndef CORE_ALONE
    isolation_write(ended.cluster, &ended.history, (uint16_t)system, &text);
#endif
    stored_text("transactions", text.length > 0 ? text.bytes : "");
    text_free(&text);
}

static const struct family {
    const char *name;
    void (*make)(struct draw *draw); /* NULL: the checks need no history */
    uint32_t runs, histories;        /* histories of each run */
    const char *checks;
    void (*judge_more)(uint32_t system);
} families[] = {
    {"nodes", NULL, 1000, 1, "stable-leader membership detection littles-law no-exits", NULL},
    {"registers", random_end_registers, 300, 10,
     "no-lost-writes convergence expiry fresh-reads exactly-once no-returning-values", tell_state},
    {"register-rows", random_end_registers, 10, 10, "linearizable sequential read-your-writes monotonic-reads", NULL},
    {"progress", random_end_progress, 500, 4, "progress", judge_progress_within},
    {"messages", random_end_messages, 400, 15,
     "exactly-once at-least-once at-most-once message-order no-stuck-messages no-missed-messages all-or-none offsets "
     "appended-once",
     NULL},
    {"transactions", random_end_transactions, 30, 30, "read-committed strict-serializable", write_transactions},
    {"replicated", random_end_replicated, 300, 10, "set-complete counter-converges", NULL},
    {"requests", random_end_requests, 200, 8, "echoes unique-ids rate-limit no-double-orders no-half-orders", NULL},
    {"feeds", random_end_feeds, 2, 2500, "timelines", NULL},
};

static void judge_history(const struct family *family, const struct check *const *rows) {
    for (uint32_t system = 0; system < ENDED_SYSTEMS; system++) {
        struct check_memory memory = {0};
        for (const struct check *const *row = rows; *row != NULL; row++) {
            judge_row(*row, system, &memory);
        }
        if (family->judge_more != NULL) {
            family->judge_more(system);
        }
    }
}

START_TEST(results_are_the_stored_ones) {
    static const struct graph_edge edges[] = {{0, 1}, {0, 2}, {0, 3}, {1, 0}, {2, 1}, {3, 0}, {3, 2}};
    static struct graph *built;
    const struct graph_config graph = {.users = 4, .active = 1, .edges = edges, .edge_count = 7, .built = &built};
    const struct family *family = &families[_i];
    const struct check *rows[16] = {NULL}, **last = rows;
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (text_has_word(family->checks, check->name)) {
            *last++ = check;
        }
    }
    ended.graph = graph_of(&graph);
    for (uint64_t run = 0, round = 0; run < family->runs; run++) {
        struct draw draw = stored_round(round++);
        random_end(&draw);
        for (uint32_t i = 0; i < family->histories; i++) {
            draw = stored_round(round++);
            ended_clear();
            if (family->make != NULL) {
                family->make(&draw);
            }
            ended_judge();
            judge_history(family, rows);
        }
        ended_free();
    }
    graph_drop(&graph);
    stored_compare(family->name);
}
END_TEST

/* ---- Workloads that share data ---- */

enum { SYSTEMS = 4, WORKLOADS = 4 };

/* Each system passes operations on to none, one or two of those after it. */
START_TEST(shared_data_is_the_stored_one) {
    static const struct model_use passing[] = {
        {.name = "one", .is_passed_on = true}, {.name = "other", .is_passed_on = true}, {.name = NULL}};
    static const enum workload_kind kinds[] = {WORKLOAD_KV,   WORKLOAD_KV,     WORKLOAD_REGISTER, WORKLOAD_REQUESTS,
                                               WORKLOAD_FEED, WORKLOAD_APPEND, WORKLOAD_ROWS,     WORKLOAD_SET};
    struct ended_setup setup = ended_usual();
    setup.models[0].uses = passing;
    for (uint64_t round = 0; round < 300; round++) {
        struct draw draw = stored_round(round);
        struct use_config uses[SYSTEMS][2];
        struct system_config systems[SYSTEMS];
        struct workload_config workloads[WORKLOADS];
        struct operation operations[WORKLOADS + 1];
        for (uint32_t i = 0; i < SYSTEMS; i++) {
            for (uint32_t k = 0; k < 2; k++) {
                uint32_t used = i + 1 + number_below(&draw, SYSTEMS);
                uses[i][k] = (struct use_config){.name = passing[k].name, .system = used < SYSTEMS ? used : UINT32_MAX};
            }
            systems[i] = (struct system_config){.name = "part",
                                                .model = &setup.models[0],
                                                .nodes = 1,
                                                .first_node = i,
                                                .cores = 1,
                                                .uses = uses[i],
                                                .use_count = 2};
        }
        for (uint16_t i = 0; i < WORKLOADS; i++) {
            workloads[i] = (struct workload_config){.kind = ONE_OF(&draw, kinds)};
            workloads[i].target = number_below(&draw, SYSTEMS);
        }
        for (uint16_t i = 0; i <= WORKLOADS; i++) { /* the last index belongs to no workload */
            operations[i] = (struct operation){.key = 10u + i, .workload = i};
        }
        const struct cluster_config config = {
            .network = &setup.network, .systems = systems, .system_count = SYSTEMS, .node_count = SYSTEMS};
        const struct history history = {.operations = operations, .count = WORKLOADS + 1};
        struct world *world = world_new((struct world_options){.state_bytes = 1 << 22, .record_bytes = 1 << 20});
        struct shared_data data =
            data_share(world_state(world), cluster_new(world, &config), &history, workloads, WORKLOADS);
        for (uint32_t i = 0; i < WORKLOADS; i++) {
            STORED("workloads", data.first[i], data.system[i], data.is_shared[i], data.is_unclear[i]);
        }
        for (uint32_t i = 0; i < data.history->count; i++) {
            STORED("operations", data.history->operations[i].key, data.history->operations[i].workload);
        }
        STORED("operations", data.history == &history);
        world_free(world);
    }
    stored_compare("shared-data");
}
END_TEST

static bool needs_extension(const struct family *family) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (text_has_word(family->checks, check->name) && check_is_absent(check)) {
            return true;
        }
    }
    return false;
}

static Suite *make_suite(void) {
    Suite *suite = suite_create("stored ends");
    TCase *tests = tcase_create("ends");
    for (int i = 0; i < (int)(sizeof families / sizeof families[0]); i++) {
        if (has_extensions || !needs_extension(&families[i])) {
            tcase_add_loop_test(tests, results_are_the_stored_ones, i, i + 1);
        }
    }
    tcase_add_test(tests, shared_data_is_the_stored_one);
    suite_add_tcase(suite, tests);
    return suite;
}
