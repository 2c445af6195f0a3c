/* Which failures count as bugs: the models' claims, under which faults they hold, and for which systems. */
#include "sim/run/checks/claimed.h"

#include "tests/support/check_main.h"

/* ---- Models without behaviour, only with claims ---- */

static bool has_three(const struct claim *claim, const void *params, size_t nodes) {
    return params == NULL && (nodes == 3 || claim->unless == NULL);
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    (void)state, (void)key, (void)value;
    return false;
}

static const struct claim store_claims[] = {{"linearizable", "crash", NULL},
                                            {"convergence", "crash pause", "fewer than three nodes"},
                                            {"linearizable", "crash pause", NULL},
                                            {"election-safety", "crash", NULL},
                                            {NULL, NULL, NULL}};
static const struct claim front_claims[] = {{"linearizable", "crash pause", NULL}, {NULL, NULL, NULL}};
static const struct claim no_claims[] = {{NULL, NULL, NULL}};
static const struct model_use passes_on[] = {{.name = "log"}, {.name = "base", .is_passed_on = true}, {.name = NULL}};

static const struct model store = {.claims = store_claims, .claim_stands = has_three};
static const struct model front = {.claims = front_claims, .uses = passes_on, .peek = peek};
static const struct model proxy = {.claims = front_claims, .uses = passes_on};
static const struct model silent = {.claims = no_claims};
static const struct model unknown = {.claims = NULL};

/* ---- Their scenarios ---- */

struct made {
    const struct model *models[4]; /* three nodes each */
    uint32_t logs[4], bases[4];    /* the systems that each one uses as "log" and "base", numbered from 1; 0: none */
    uint32_t targets[4];           /* the targets of workloads, numbered from 1 */
    enum fault_kind faults[4];
    uint32_t fault_count;
};

static bool ask(const struct made *made, bool (*question)(const struct scenario *scenario, const char *check),
                const char *check) {
    struct system_config systems[4] = {0};
    struct use_config uses[4][2];
    struct workload_config workloads[4] = {0};
    struct fault_config faults[4] = {0};
    struct scenario scenario = {
        .systems = systems, .workloads = workloads, .faults = faults, .fault_count = made->fault_count};
    for (uint32_t i = 0; i < 4; i++) {
        uses[i][0] = (struct use_config){.system = made->logs[i] - 1};
        uses[i][1] = (struct use_config){.system = made->bases[i] - 1};
        systems[i] = (struct system_config){.model = made->models[i], .nodes = 3, .uses = uses[i], .use_count = 2};
        workloads[i].target = made->targets[i] - 1;
        faults[i].kind = made->faults[i];
        scenario.system_count += made->models[i] != NULL;
        scenario.workload_count += made->targets[i] != 0;
    }
    return question(&scenario, check);
}

static bool holds(struct made made, const char *check) {
    return ask(&made, claimed_holds, check);
}

static bool is_bypassed(struct made made, const char *check) {
    return ask(&made, claimed_is_bypassed, check);
}

static bool is_unknown_to(const struct scenario *scenario, const char *check) {
    (void)check;
    return claimed_is_unknown(scenario);
}

/* ---- Cases ---- */

START_TEST(a_claim_has_to_bear_every_fault) {
    struct made made = {.models = {&store}, .targets = {1}};
    ck_assert(holds(made, "linearizable"));
    made.fault_count = 2;
    made.faults[0] = FAULT_CRASH;
    made.faults[1] = FAULT_PAUSE; /* the second claim for the same check covers pauses */
    ck_assert(holds(made, "linearizable"));
    made.faults[1] = FAULT_PARTITION;
    ck_assert(!holds(made, "linearizable"));
    made.faults[0] = FAULT_PARTITION;
    made.faults[1] = FAULT_CRASH;
    ck_assert(!holds(made, "linearizable"));
    made.fault_count = 0;
    ck_assert(!holds(made, "sequential"));
}
END_TEST

START_TEST(a_claim_that_the_parameters_void_is_none) {
    struct system_config system = {.model = &store, .nodes = 3};
    struct workload_config workload = {.target = 0};
    const struct scenario scenario = {
        .systems = &system, .system_count = 1, .workloads = &workload, .workload_count = 1};
    ck_assert(claimed_holds(&scenario, "convergence"));
    system.nodes = 2;
    ck_assert(!claimed_holds(&scenario, "convergence"));
    ck_assert(claimed_holds(&scenario, "linearizable"));
    system.params = &system;
    ck_assert(!claimed_holds(&scenario, "linearizable"));
}
END_TEST

START_TEST(what_clients_see_is_claimed_by_all_systems_they_call) {
    ck_assert(holds((struct made){.models = {&silent, &store}, .targets = {2}}, "linearizable"));
    ck_assert(!holds((struct made){.models = {&silent, &store}, .targets = {1}}, "linearizable"));
    ck_assert(!holds((struct made){.models = {&silent, &store}, .targets = {1, 2}}, "linearizable"));
    ck_assert(!holds((struct made){.models = {&silent, &store}, .targets = {2, 1}}, "linearizable"));
    ck_assert(!holds((struct made){.models = {&silent, &store}}, "linearizable"));
}
END_TEST

START_TEST(what_nodes_say_is_claimed_by_any_system) {
    ck_assert(holds((struct made){.models = {&store, &silent}, .targets = {2}}, "election-safety"));
    ck_assert(holds((struct made){.models = {&silent, &store}}, "election-safety"));
    ck_assert(!holds((struct made){.models = {&silent, &unknown}, .targets = {1}}, "election-safety"));
}
END_TEST

START_TEST(checks_of_histories_and_of_ends_are_for_clients) {
    static const char *const to_clients[] = {"linearizable", "no-lost-writes", "convergence", "exactly-once"};
    static const char *const others[] = {"election-safety", "membership", "littles-law", "crash"};
    for (int i = 0; i < 4; i++) {
        ck_assert_msg(claimed_is_to_clients(to_clients[i]), "%s", to_clients[i]);
        ck_assert_msg(!claimed_is_to_clients(others[i]), "%s", others[i]);
    }
}
END_TEST

/* A front that caches values cannot know of writes to the system behind it. */
START_TEST(writes_behind_a_front_void_its_claims) {
    const struct made below = {.models = {&front, &store}, .bases = {2}, .targets = {1, 2}};
    ck_assert(is_bypassed(below, "linearizable"));
    ck_assert(!holds(below, "linearizable"));
    ck_assert(!is_bypassed(below, "convergence")); /* this check only looks at the final values */
    ck_assert(!is_bypassed(below, "no such check"));

    struct made other = below;
    other.targets[1] = 1; /* all workloads use the front */
    ck_assert(!is_bypassed(other, "linearizable"));
    ck_assert(holds(other, "linearizable"));
    other = below;
    other.models[0] = &proxy; /* which holds nothing */
    ck_assert(!is_bypassed(other, "linearizable"));
    other = below;
    other.bases[0] = 0;
    other.logs[0] = 2; /* clients send no operations there */
    ck_assert(!is_bypassed(other, "linearizable"));
}
END_TEST

START_TEST(a_front_is_bypassed_through_others_too) {
    /* The first system calls the second, which calls the third. The fourth also calls the third. */
    const struct made chain = {.models = {&front, &proxy, &store, &proxy}, .bases = {2, 3, 0, 3}, .targets = {1, 4}};
    ck_assert(is_bypassed(chain, "linearizable"));
    struct made other = chain;
    other.bases[3] = 1; /* the fourth calls the front */
    ck_assert(!is_bypassed(other, "linearizable"));
    other.models[2] = &silent;
    other.targets[1] = 2; /* between the front and the data */
    ck_assert(is_bypassed(other, "linearizable"));
    other = chain;
    other.models[0] = &proxy;
    other.models[3] = &front; /* the last system is the front, and the first workload bypasses it */
    ck_assert(is_bypassed(other, "linearizable"));
}
END_TEST

START_TEST(models_without_claims_are_unknown) {
    ck_assert(ask(&(struct made){.models = {&silent, &unknown}}, is_unknown_to, NULL));
    ck_assert(!ask(&(struct made){.models = {&unknown, &store}}, is_unknown_to, NULL));
    ck_assert(!ask(&(struct made){.models = {&store, &silent}}, is_unknown_to, NULL));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("claimed");
    TCase *tests = tcase_create("claimed");
    tcase_add_test(tests, a_claim_has_to_bear_every_fault);
    tcase_add_test(tests, a_claim_that_the_parameters_void_is_none);
    tcase_add_test(tests, what_clients_see_is_claimed_by_all_systems_they_call);
    tcase_add_test(tests, what_nodes_say_is_claimed_by_any_system);
    tcase_add_test(tests, checks_of_histories_and_of_ends_are_for_clients);
    tcase_add_test(tests, writes_behind_a_front_void_its_claims);
    tcase_add_test(tests, a_front_is_bypassed_through_others_too);
    tcase_add_test(tests, models_without_claims_are_unknown);
    suite_add_tcase(suite, tests);
    return suite;
}
