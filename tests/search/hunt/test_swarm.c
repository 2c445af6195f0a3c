/* Random scenarios: each seed gives a valid one within the model's claims, and its faults end before the quiet
 * period in which progress is required. */
#include "tests/support/check_main.h"
#ifndef CORE_ALONE
#include "models/ext/cache/cache.h"
#include "models/ext/gossip/swim.h"
#include "sim/ext/models/check/members.h"
#endif

#include "models/leader/leader.h"
#include "models/quorum/quorum.h"
#include "models/raft/raft.h"
#include "sim/search/hunt/hunt.h"
#include "sim/search/hunt/swarm_profiles.h"
#include "sim/search/shrink/shrink.h"
#include "tests/search/hunt/drawn_models.h"
#include "tests/search/hunt/drawn_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct model *const rafts[] = {&rf_model};
static const struct model_list models = {.models = rafts, .count = 1};

static struct swarm_options options_of(const char *const *params, uint32_t count) {
    return (struct swarm_options){.models = &models, .model = &rf_model, .params = params, .param_count = count};
}

static struct scenario *draw(const struct swarm_options *options, uint64_t seed) {
    struct text errors = {0};
    struct scenario *scenario = swarm_draw(options, seed, &errors);
    ck_assert_msg(scenario != NULL, "seed %llu: %s", (unsigned long long)seed, errors.bytes);
    text_free(&errors);
    return scenario;
}

/* Scenarios for Raft, by seed, drawn once for all tests. */
enum { SEEDS = 200, SHARE_SEEDS = 1000 /* for a share that is near its limit */ };
static struct scenario *drawn[SEEDS + 1];
static struct scenario *healed[SEEDS + 1]; /* as many, of the seeds without an ending */

static bool has_ending(const struct swarm_options *options, uint64_t seed) {
    const char *name = swarm_find_origin(options, seed).profile;
    const struct profile *profile = swarm_profiles;
    while (name != NULL && !text_is_same(profile->name, name)) {
        profile++;
    }
    return profile->ending != ENDING_NONE;
}

/* Draws the next seed after `*seed` whose faults all heal. An ending has other faults, and other clients. */
static struct scenario *draw_healed(const struct swarm_options *options, uint64_t *seed) {
    do {
        ++*seed;
    } while (has_ending(options, *seed));
    return draw(options, *seed);
}

static void draw_all(void) {
    struct swarm_options options = options_of(NULL, 0);
    for (uint64_t seed = 1, last = 0; seed <= SEEDS; seed++) {
        drawn[seed] = draw(&options, seed);
        healed[seed] = draw_healed(&options, &last);
    }
}

static void free_all(void) {
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        scenario_free(drawn[seed]);
        scenario_free(healed[seed]);
    }
}

START_TEST(every_seed_draws_a_good_scenario) {
    uint32_t faults = 0, without = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = drawn[seed];
        ck_assert_uint_eq(scenario->seed, seed);
        ck_assert_uint_ge(scenario->node_count, 3);
        ck_assert_int_le(scenario->duration, 60 * SIM_SECOND);
        faults += scenario->fault_count;
        without += scenario->fault_count == 0;
    }
    ck_assert_uint_gt(faults, 2 * 200);
    ck_assert_uint_lt(without, 20);
}
END_TEST

START_TEST(a_seed_draws_the_same_again) {
    struct swarm_options options = options_of(NULL, 0);
    struct scenario *one = draw(&options, 12345), *again = draw(&options, 12345), *other = draw(&options, 12346);
    ck_assert_str_eq(one->resolved, again->resolved);
    ck_assert_str_ne(one->resolved, other->resolved);
    scenario_free(one);
    scenario_free(again);
    scenario_free(other);
}
END_TEST

START_TEST(a_parameter_that_is_set_changes_nothing_else) {
    static const char *const bug[] = {"bug=R02"};
    struct swarm_options plain = options_of(NULL, 0), broken = options_of(bug, 1);
    struct scenario *one = draw(&plain, 7), *other = draw(&broken, 7);
    ck_assert_uint_eq(one->fault_count, other->fault_count);
    ck_assert_uint_eq(one->node_count, other->node_count);
    ck_assert_int_eq(one->duration, other->duration);
    ck_assert_ptr_nonnull(strstr(other->resolved, "\"bug\": \"R02\""));
    scenario_free(one);
    scenario_free(other);
}
END_TEST

/* A role has an effect only beside certain other settings. */
START_TEST(the_roles_of_a_single_leader_are_drawn) {
    static const struct model *const both[] = {&leader_model, &rf_model};
    static const struct model_list list = {.models = both, .count = 2};
    const struct swarm_options options = {.models = &list, .model = &leader_model};
    uint32_t arbiters = 0, step_down = 0, named = 0, ranked = 0;
    for (uint64_t seed = 1; seed <= 2000; seed++) {
        struct scenario *scenario = draw(&options, seed);
        const struct system_config *system = &scenario->systems[0];
        if (system->model == &leader_model) {
            const struct leader_params *params = system->params;
            arbiters += leader_data_nodes(params, system->nodes) < system->nodes;
            step_down += params->steps_down && !params->fencing && params->failover == LEADER_QUORUM;
            named += leader_names_standbys(params);
            ranked += leader_names_standbys(params) && params->standbys != NULL;
        }
        scenario_free(scenario);
    }
    ck_assert(arbiters > 0 && step_down > 0 && named > 0 && ranked > 0);
}
END_TEST

static bool has_fault(const struct scenario *scenario, enum fault_kind kind) {
    bool has_it = false;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        has_it = has_it || scenario->faults[i].kind == kind;
    }
    return has_it;
}

/* Raft's claims about replaced machines do not tolerate late messages. */
static bool is_claimed(enum fault_kind kind) {
    return kind == FAULT_REPLACE || fault_is_borne(rf_model.claims[0].faults, kind);
}

static const struct rf_params *params_of(const struct scenario *scenario) {
    return scenario->systems[0].params;
}

#ifndef CORE_ALONE
/* If the companion has a parameter with the same name, that one is not set. */
START_TEST(what_a_model_needs_is_drawn_beside_it) {
    static const struct model *const both[] = {&cache_model, &rf_model};
    static const struct model_list list = {.models = both, .count = 2};
    static const char *const bug[] = {"bug=H01"};
    struct swarm_options options = {.models = &list, .model = &cache_model, .params = bug, .param_count = 1};
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct scenario *scenario = draw(&options, seed);
        ck_assert_uint_eq(scenario->system_count, 2);
        ck_assert_str_eq(scenario->systems[0].name, "cache");
        ck_assert_uint_eq(scenario->systems[0].uses[0].system, 1);
        ck_assert_ptr_eq(scenario->systems[1].model, &rf_model);
        ck_assert_uint_eq(scenario->workloads[0].target, 0);
        ck_assert_int_eq(((const struct cache_params *)scenario->systems[0].params)->bug, CACHE_BUG_H01);
        ck_assert_int_eq(((const struct rf_params *)scenario->systems[1].params)->bug, 0);
        scenario_free(scenario);
    }
}
END_TEST
#endif

START_TEST(faults_stay_within_what_the_model_claims) {
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = drawn[seed];
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            const struct fault_config *fault = &scenario->faults[i];
            ck_assert_msg(is_claimed(fault->kind), "seed %llu: %s", (unsigned long long)seed, fault->name);
            int64_t bound = params_of(scenario)->max_clock_drift_ppm;
            bool loses_power = fault->kind == FAULT_CRASH || fault->kind == FAULT_TORN_WRITE;
            ck_assert(!loses_power || scenario->systems[0].disk_delay == 0); /* it would lose acknowledged writes */
            double ppm = fault->ppm < 0 ? -fault->ppm : fault->ppm;
            ck_assert(fault->kind != FAULT_CLOCK_DRIFT || ppm <= 0.8 * (double)bound);
        }
    }
}
END_TEST

/* A scenario that adds members would be rejected, and the seed would test nothing. */
START_TEST(a_model_without_operators_is_asked_for_no_members) {
    struct model model = *drawn_models[DRAWN_STORE];
    model.admin = NULL;
    const struct model *const one[] = {&model};
    const struct model_list list = {.models = one, .count = 1};
    struct swarm_options options = {.models = &list, .model = &model, .goes_beyond = true};
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct scenario *scenario = draw(&options, seed);
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            ck_assert(!fault_asks_leader(scenario->faults[i].kind));
        }
        scenario_free(scenario);
    }
}
END_TEST

START_TEST(only_hunts_beyond_the_claims_skew_the_clocks_of_clients) {
    const struct model *const one[] = {&quorum_model};
    const struct model_list list = {.models = one, .count = 1};
    uint32_t skews[2] = {0, 0};
    for (uint64_t seed = 1; seed <= 100; seed++) {
        const bool goes_beyond = seed % 2 == 1;
        struct swarm_options options = {.models = &list, .model = &quorum_model, .goes_beyond = goes_beyond};
        struct scenario *scenario = draw(&options, seed);
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            skews[goes_beyond] += fault_skews_clients(&scenario->faults[i]);
        }
        scenario_free(scenario);
    }
    ck_assert_uint_eq(skews[false], 0);
    ck_assert_uint_gt(skews[true], 0);
}
END_TEST

/* With 5% loss, a round among three nodes loses 0.2 of its four messages, and waits 10 ms for that on average. One
 * operation at a time makes 100 a second, and a hunt that judges progress asks for 30% of that. */
START_TEST(the_load_leaves_time_for_lost_messages) {
    static const char *const single[] = {"batch=1", "heartbeat=50ms"};
    struct swarm_options options = options_of(single, 2);
    uint32_t lossy = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct scenario *scenario = draw(&options, seed);
        if (strstr(scenario->resolved, "\"loss\": 0.05,") != NULL &&
            strstr(scenario->resolved, "\"progress\"") != NULL && scenario->workloads[0].arrivals == ARRIVALS_POISSON) {
            ck_assert_double_le(scenario->workloads[0].rate, 30);
            lossy++;
        }
        scenario_free(scenario);
    }
    ck_assert_uint_ge(lossy, 3);
}
END_TEST

/* Whether one of the sequence's steps begins or ends shortly before this time, or begins just after it. */
static bool is_near_a_step(const struct scenario *scenario, sim_time time) {
    const sim_time unit = params_of(scenario)->election_timeout[0];
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_config *step = &scenario->faults[i];
        for (sim_time at = step->at; at < step->at + step->count * step->every; at += step->every) {
            if (time >= at - 2 * unit && time <= at + step->length + unit) {
                return true;
            }
        }
    }
    return false;
}

START_TEST(some_clients_of_a_lease_come_when_a_sequence_strikes) {
    static const char *const lease[] = {"reads=lease"};
    struct swarm_options options = options_of(lease, 1);
    uint32_t aimed = 0, near = 0, operations = 0;
    for (uint64_t count = 0, seed = 0; count < SHARE_SEEDS; count++) {
        struct scenario *scenario = draw_healed(&options, &seed);
        const struct workload_config *workload = &scenario->workloads[0];
        bool is_aimed = workload->besides_count > 0 && workload->arrivals == ARRIVALS_POISSON && workload->rate == 2;
        for (uint32_t i = 0; is_aimed && i < scenario->fault_count; i++) {
            ck_assert(scenario->faults[i].every == 0 || strstr(scenario->faults[i].name, "sequence-") != NULL);
        }
        for (uint32_t i = 0; is_aimed && i < workload->besides_count; i++, operations++) {
            near += is_near_a_step(scenario, workload->besides[i]);
        }
        aimed += is_aimed;
        scenario_free(scenario);
    }
    ck_assert_uint_gt(aimed, SHARE_SEEDS / 5);
    ck_assert_uint_lt(aimed, SHARE_SEEDS / 2);
    ck_assert_uint_gt(near, operations * 95 / 100);
}
END_TEST

/* ---- All that is drawn ----
 *
 * A seed always gives the same scenario, so that it can be tried again, and every possible choice is drawn sometimes.
 */

static const char scenario_text[] =
    "{\"title\": \"Two systems\", \"defaults\": \"textbook\", \"duration\": \"40s\", \"warmup\": \"1s\","
    "\"systems\": {\"store\": {\"model\": \"store-model\", \"nodes\": 3}, \"jobs\": {\"model\": \"queue-model\", "
    "\"nodes\": 5}},"
    "\"faults\": [{\"at\": \"5s\", \"crash\": \"store/1\"}],"
    "\"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"arrivals\": {\"uniform\": \"10/s\"}, \"until\": "
    "\"35s\"},"
    "\"expect\": [{\"check\": \"linearizable\", \"is\": \"violated\"}, {\"check\": \"progress\"},"
    "{\"metric\": \"write.availability\", \"at_least\": 0.5}]}";

/* Clients' operations before and after the quiet period stay as they are, and so does a plan longer than 20 s. The
 * drawn clocks belong to the first of three systems with different limits, and the smallest limit applies. */
static const char plan_text[] =
    "{\"title\": \"A plan\", \"defaults\": \"textbook\", \"duration\": \"30s\", \"vary\": {\"defaults\": \"textbook\", "
    "\"duration\": [\"1s\"]}, \"phases\": [{\"name\": "
    "\"peak\", \"at\": \"9s\", "
    "\"for\": \"1s\"}],"
    "\"systems\": {\"strict\": {\"model\": \"store-model\", \"params\": {\"max_clock_drift_ppm\": 50}},"
    "\"lax\": {\"model\": \"store-model\", \"nodes\": 4, \"params\": {\"max_clock_drift_ppm\": 9000}},"
    "\"jobs\": {\"model\": \"queue-model\", \"nodes\": 2}},"
    "\"workloads\": {\"early\": {\"kind\": \"kv\", \"target\": \"strict\", \"arrivals\": {\"uniform\": \"10/s\"}, "
    "\"until\": \"5s\"},"
    "\"late\": {\"kind\": \"kv\", \"target\": \"lax\", \"arrivals\": {\"uniform\": \"10/s\"}, \"from\": \"29s\"},"
    "\"always\": {\"kind\": \"kv\", \"target\": \"lax\", \"arrivals\": {\"uniform\": \"10/s\"}}},"
    "\"expect\": [{\"check\": \"detection\"}, {\"check\": \"convergence\"}]}";

/* A model without claims, so its author's expectations count. The scenario is so short that it is extended. */
static const char short_text[] =
    "{\"title\": \"Short\", \"defaults\": \"textbook\", \"duration\": \"2s\", \"systems\": {\"shop\": {\"model\": "
    "\"shop-model\", \"nodes\": 3}},"
    "\"workload\": {\"kind\": \"payments\", \"arrivals\": {\"uniform\": \"10/s\"}},"
    "\"expect\": [{\"check\": \"no-double-orders\"}, {\"check\": \"no-half-orders\", \"is\": \"violated\"}]}";

/* Too short for any fault. */
static const char tiny_text[] =
    "{\"title\": \"Tiny\", \"defaults\": \"textbook\", \"duration\": \"300ms\", \"systems\": {\"store\": {\"model\": "
    "\"store-model\", \"nodes\": 3}},"
    "\"workload\": {\"kind\": \"kv\", \"arrivals\": {\"uniform\": \"10/s\"}}}";

static const struct list {
    const char *name;
    uint32_t model; /* DRAWN_COUNT: the scenario */
    const char *scenario;
    uint64_t seeds;
    const char *param;
    int boundary; /* a boundary of the model, numbered from 1 */
    bool goes_beyond;
} lists[] = {{.name = "store", .model = DRAWN_STORE, .seeds = 1000},
             {.name = "store-beyond", .model = DRAWN_STORE, .seeds = 50, .param = "replicas=2", .goes_beyond = true},
             {.name = "store-lease", .model = DRAWN_STORE, .seeds = 50, .boundary = 1},
             {.name = "store-local", .model = DRAWN_STORE, .seeds = 30, .boundary = 2},
             {.name = "store-own", .model = DRAWN_STORE, .seeds = 20, .param = "reads=log", .boundary = 1},
             {.name = "queue", .model = DRAWN_QUEUE, .seeds = 60},
             {.name = "queue-topics", .model = DRAWN_QUEUE, .seeds = 30, .param = "topics=3"},
             {.name = "library", .model = DRAWN_LIBRARY, .seeds = 40},
             {.name = "feed", .model = DRAWN_FEED, .seeds = 60},
             {.name = "ids", .model = DRAWN_IDS, .seeds = 40},
             {.name = "shop", .model = DRAWN_SHOP, .seeds = 40},
             {.name = "answers", .model = DRAWN_ANSWERS, .seeds = 40},
             {.name = "limiter", .model = DRAWN_LIMITER, .seeds = 40},
             {.name = "spread", .model = DRAWN_SPREAD, .seeds = 40},
             {.name = "guard", .model = DRAWN_GUARD, .seeds = 60},
             {.name = "scenario", .model = DRAWN_COUNT, .scenario = scenario_text, .seeds = 60},
             {.name = "plan", .model = DRAWN_COUNT, .scenario = plan_text, .seeds = 40},
             {.name = "short", .model = DRAWN_COUNT, .scenario = short_text, .seeds = 40},
             {.name = "tiny", .model = DRAWN_COUNT, .scenario = tiny_text, .seeds = 20}};

static void draw_table(const struct list *list, struct text *table) {
    const struct model_list made = {.models = drawn_models, .count = DRAWN_COUNT};
    struct swarm_options options = {.models = &made, .goes_beyond = list->goes_beyond};
    if (list->model == DRAWN_COUNT) {
        options.scenario = list->scenario;
    } else {
        options.model = drawn_models[list->model];
        options.boundary = list->boundary > 0 ? &options.model->boundaries[list->boundary - 1] : NULL;
        options.params = &list->param;
        options.param_count = list->param != NULL;
    }
    struct drawn_table *rows = drawn_table_new();
    for (uint64_t seed = 1; seed <= list->seeds; seed++) {
        struct scenario *scenario = draw(&options, seed);
        drawn_table_add(rows, scenario->resolved);
        scenario_free(scenario);
    }
    drawn_table_print(rows, table);
}

/* Reports the first line in which the texts differ. */
static void compare_lines(const char *name, const char *expected, const char *found) {
    while (*expected != '\0' || *found != '\0') {
        int one = (int)strcspn(expected, "\n"), other = (int)strcspn(found, "\n");
        ck_assert_msg(one == other && strncmp(expected, found, (size_t)one) == 0, "%s has\n%.*s\nand not\n%.*s", name,
                      one, expected, other, found);
        expected += one + (expected[one] != '\0');
        found += other + (found[other] != '\0');
    }
}

START_TEST(seeds_draw_what_the_table_lists) {
    struct text table = {0}, path = {0};
    text_add(&path, "%s/data/drawn/%s.txt", getenv("TEST_ROOT"), lists[_i].name);
    draw_table(&lists[_i], &table);
    if (getenv("SPACELIKE_REWRITE") != NULL) {
        FILE *file = fopen(path.bytes, "w");
        ck_assert(file != NULL && fputs(table.bytes, file) >= 0 && fclose(file) == 0);
    }
    char *expected = calloc(1, 1 << 20);
    FILE *file = fopen(path.bytes, "r");
    ck_assert_msg(file != NULL, "%s is missing", path.bytes);
    ck_assert_uint_gt(fread(expected, 1, (1 << 20) - 1, file), 0);
    fclose(file);
    compare_lines(path.bytes, expected, table.bytes);
    free(expected);
    text_free(&table);
    text_free(&path);
}
END_TEST

/* A hunt cuts a scenario to 20 s. Faults take two thirds of it, and at least 0.7 s. Then the system has 3.5 s to
 * recover, and the clients are quiet for as long as in the scenario, but at least 3.5 s. */
START_TEST(a_hunted_scenario_has_time_for_faults_recovery_and_quiet) {
    static const struct {
        int duration_ms, until_ms, hunted_ms, quiet_ms;
    } cases[] = {{300, 300, 7700, 3500},      {1050, 1050, 7700, 3500},    {1200, 1200, 7800, 3500},
                 {9000, 9000, 13000, 3500},   {9000, 4000, 14500, 5000},   {18000, 17000, 19000, 3500},
                 {60000, 60000, 20333, 3500}, {60000, 50000, 26833, 10000}};
    const struct model_list made = {.models = drawn_models, .count = DRAWN_COUNT};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct text text = {0};
        text_add(&text,
                 "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"%dms\", \"systems\": {\"shop\": "
                 "{\"model\": \"shop-model\"}},"
                 "\"workload\": {\"kind\": \"payments\", \"arrivals\": {\"uniform\": \"10/s\"}, \"until\": \"%dms\"}}",
                 cases[i].duration_ms, cases[i].until_ms);
        const struct swarm_options options = {.models = &made, .scenario = text.bytes};
        struct scenario *scenario = draw(&options, 1);
        ck_assert_int_eq(scenario->duration / SIM_MILLISECOND, cases[i].hunted_ms);
        ck_assert_int_le(scenario->workloads[0].until, scenario->duration - cases[i].quiet_ms * SIM_MILLISECOND);
        scenario_free(scenario);
        text_free(&text);
    }
}
END_TEST

/* A link that fails has two different ends, and each node can be one of them. */
START_TEST(a_cut_link_joins_two_nodes) {
    uint32_t ends[2] = {0}; /* bits by node */
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        for (uint32_t i = 0; i < drawn[seed]->fault_count; i++) {
            const struct fault_config *fault = &drawn[seed]->faults[i];
            if (fault->kind != FAULT_PARTITION || fault->form != PARTITION_GROUPS ||
                fault->groups[0].members->kind != SELECT_NODE) {
                continue;
            }
            uint32_t one = fault->groups[0].members->index, other = fault->groups[1].members->index;
            ck_assert_uint_ne(one, other);
            ends[0] |= 1u << one;
            ends[1] |= 1u << other;
        }
    }
    ck_assert_uint_eq(ends[0] & ends[1] & 7, 7);
}
END_TEST

START_TEST(seeds_may_be_greater_than_a_number_of_json) {
    static const uint64_t seeds[] = {(UINT64_C(1) << 53) - 1, UINT64_C(1) << 53, (UINT64_C(1) << 53) + 1,
                                     UINT64_MAX - 1};
    struct swarm_options options = options_of(NULL, 0);
    for (size_t i = 0; i < sizeof seeds / sizeof seeds[0]; i++) {
        struct scenario *scenario = draw(&options, seeds[i]);
        ck_assert_uint_eq(scenario->seed, seeds[i]);
        scenario_free(scenario);
    }
}
END_TEST

START_TEST(what_was_drawn_is_told_in_lines) {
    static const char given[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"2500ms\", \"tie_salt\": 9, \"network\": "
        "{\"loss\": 0.1},"
        "\"systems\": {\"store\": {\"model\": \"store-model\", \"nodes\": 3}, \"jobs\": {\"model\": \"queue-model\"}},"
        "\"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"arrivals\": {\"uniform\": \"10/s\"}},"
        "\"faults\": [{\"at\": \"1s\", \"crash\": \"store/1\"}, {\"at\": \"2s\", \"pause\": \"store/2\"}]}";
    const struct model_list made = {.models = drawn_models, .count = DRAWN_COUNT};
    struct text errors = {0}, told = {0};
    struct scenario *scenario =
        scenario_parse(given, strlen(given), "given.json", &(struct scenario_options){.models = &made}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    swarm_describe(scenario, &told);
    ck_assert_str_eq(told.bytes,
                     "  lasts    2.5 s\n"
                     "  store    {\"model\":\"store-model\",\"nodes\":3}\n"
                     "  jobs     {\"model\":\"queue-model\"}\n"
                     "  network  {\"loss\":0.1}\n"
                     "  clients  {\"kind\":\"kv\",\"target\":\"store\",\"arrivals\":{\"uniform\":\"10/s\"}}\n"
                     "  fault    {\"at\":\"1s\",\"crash\":\"store/1\"}\n"
                     "  fault    {\"at\":\"2s\",\"pause\":\"store/2\"}\n"
                     "  tie salt 9\n");
    text_free(&told);
    scenario_free(scenario);
}
END_TEST

/* Only 600 bytes of an item are compared. */
START_TEST(what_is_long_is_cut) {
    for (int length = 600; length <= 601; length++) {
        struct text text = {0}, told = {0}, expected = {0};
        text_add(&text, "{\"network\": \"%0*d\"}", length - 2, 7);
        struct scenario scenario = {.resolved = text.bytes, .duration = 1234567890};
        swarm_describe(&scenario, &told);
        text_add(&expected, "  lasts    1.23 s\n  network  \"%0*d%s\n", length - 2, 7, length == 600 ? "\"" : "...");
        ck_assert_str_eq(told.bytes, expected.bytes);
        text_free(&text);
        text_free(&told);
        text_free(&expected);
    }
}
END_TEST

/* Two faults within the shortest election timeout; most of these seeds have several such pairs. */
static uint32_t close_pairs(const struct scenario *scenario) {
    uint32_t pairs = 0;
    for (uint32_t i = 0; i + 1 < scenario->fault_count; i++) {
        const struct fault_config *one = &scenario->faults[i], *next = one + 1;
        bool is_volley = strncmp(one->name, "volley-", 7) == 0 && strncmp(next->name, one->name, 8) == 0;
        sim_time apart = next->at - one->at - (one->length == SIM_NEVER ? 0 : one->length);
        bool is_close = is_volley && one->every == next->every && apart < params_of(scenario)->election_timeout[0];
        pairs += is_close && one->count > 1 && next->count > 1;
    }
    return pairs;
}

START_TEST(volleys_of_faults_follow_each_other_closely) {
    uint32_t with = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = healed[seed];
        with += close_pairs(scenario) > 0;
    }
    ck_assert_uint_gt(with, 60);
}
END_TEST

static bool expects(const struct scenario *scenario, const char *check) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (strcmp(scenario->expectations[i].subject, check) == 0) {
            return true;
        }
    }
    return false;
}

START_TEST(a_few_seeds_replace_machines_or_change_a_ring) {
    const struct model *const both[] = {&rf_model, &quorum_model};
    const struct swarm_options options = {.models = &(struct model_list){.models = both, .count = 2},
                                          .model = both[_i]};
    uint32_t count = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct scenario *scenario = draw(&options, seed);
        if (has_fault(scenario, both[_i] == &rf_model ? FAULT_REPLACE : FAULT_MEMBER_REMOVE)) {
            if (both[_i] == &rf_model) {
                ck_assert(expects(scenario, "state-machine-safety") && !expects(scenario, "stable-leader"));
            } else {
                ck_assert(expects(scenario, "ring-steps"));
            }
            const char *profile = swarm_find_origin(&options, seed).profile; /* most seeds of these change the ring */
            count += both[_i] == &rf_model || profile == NULL ||
                     !text_has_word("combinations small-combinations long-copies", profile);
        }
        scenario_free(scenario);
    }
    ck_assert_uint_ge(count, SEEDS / 50);
    ck_assert_uint_le(count, SEEDS / 10);
}
END_TEST

/* Raft claims that replicas converge only if no member is added or removed. Its other claims hold with membership
 * changes too. */
START_TEST(narrow_claims_are_judged_without_the_faults_that_they_do_not_bear) {
    uint32_t narrow = 0, wide = 0, followed = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = drawn[seed];
        bool has_changes = false;
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            enum fault_kind kind = scenario->faults[i].kind;
            has_changes = has_changes || kind == FAULT_MEMBER_ADD || kind == FAULT_MEMBER_REMOVE;
        }
        const bool is_narrow = expects(scenario, "stable-leader") || expects(scenario, "expiry");
        ck_assert(!has_fault(scenario, FAULT_REPLACE) || !is_narrow);
        followed += has_changes && (expects(scenario, "convergence") || expects(scenario, "majority-serves"));
        const int32_t stale_reads = params_of(scenario)->duties.stale_reads;
        ck_assert(expects(scenario, "linearizable") == (stale_reads == STALE_READS_OFF));
        ck_assert(expects(scenario, "bounded-staleness") == (stale_reads == STALE_READS_BOUNDED) ||
                  has_fault(scenario, FAULT_REPLACE));
        narrow += is_narrow;
        wide += has_changes;
    }
    ck_assert_uint_gt(narrow, 50);
    ck_assert_uint_gt(wide, 30);
    ck_assert_uint_gt(followed, wide / 4); /* liveness follows the voters of the time */
}
END_TEST

/* Leases fail if a clock drifts by more than allowed. Some seeds come close to that limit. */
START_TEST(some_seeds_stay_at_the_edge_of_a_claim) {
    uint32_t at_edge = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = healed[seed];
        const struct rf_params *params = params_of(scenario);
        at_edge += params->reads == RF_READS_LEASE && params->max_clock_drift_ppm >= 100000;
    }
    ck_assert_uint_gt(at_edge, 15);
}
END_TEST

START_TEST(in_a_lull_a_node_stays_ill) {
    uint32_t lulls = 0, judged = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = healed[seed];
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            const struct fault_config *fault = &scenario->faults[i];
            bool is_lull = strcmp(fault->name, "lull-1") == 0;
            lulls += is_lull;
            judged += is_lull && expects(scenario, "stable-leader");
            ck_assert(!is_lull || fault->length > 4 * SIM_SECOND);
        }
    }
    ck_assert_uint_gt(judged, 10);
    ck_assert_uint_gt(judged, lulls / 2); /* the other seeds have an unsuitable timeout */
}
END_TEST

static const struct fault_config *find_fault(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (strcmp(scenario->faults[i].name, name) == 0) {
            return &scenario->faults[i];
        }
    }
    return NULL;
}

enum pattern { SLEEPER, LATE, MACHINE, OLD, MEMBERS, HANDED_OVER, THIRD_NODE, STALLED, UNSEATED, PATTERNS };

static bool has_step(const struct scenario *scenario, enum fault_kind kind) {
    bool has_it = false;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        has_it = has_it || (scenario->faults[i].kind == kind && strncmp(scenario->faults[i].name, "sequence-", 9) == 0);
    }
    return has_it;
}

static enum pattern pattern_of(const struct scenario *scenario, const struct fault_config *first) {
    const struct fault_config *second = find_fault(scenario, "sequence-2");
    if (second == NULL || (first->kind == FAULT_PARTITION && second->kind == FAULT_DEGRADE)) {
        return UNSEATED;
    }
    sim_time apart = second->at - first->at;
    ck_assert(second->count == first->count && second->every == first->every);
    switch (first->kind) {
    case FAULT_PAUSE: /* the leader is isolated while it is paused, and still is when it resumes */
        ck_assert(second->kind == FAULT_PARTITION && apart < first->length && second->length + apart > first->length);
        return SLEEPER;
    case FAULT_STALL_DISK:
        ck_assert(second->kind == FAULT_CRASH && find_fault(scenario, "sequence-3")->kind == FAULT_CLOCK_JUMP);
        return MACHINE;
    case FAULT_TRANSFER_LEADER:
        ck_assert(second->kind == FAULT_PARTITION && apart < first->length);
        return HANDED_OVER;
    case FAULT_PARTITION:
        if (second->kind == FAULT_STALL_DISK) { /* from the node's return until the end of the next cut */
            const struct fault_config *third = find_fault(scenario, "sequence-3");
            ck_assert(apart == first->length && third->at + third->length == second->at + second->length);
            return STALLED;
        }
        /* The node that restarts is not the far end of the cut link. */
        ck_assert(second->kind == FAULT_CRASH && apart < first->length);
        ck_assert_uint_ne(second->targets.members->index, first->groups[1].members->index);
        return THIRD_NODE;
    default:
        ck_assert(first->kind == FAULT_DEGRADE);
        return has_step(scenario, FAULT_MEMBER_REMOVE) ? MEMBERS : has_step(scenario, FAULT_PARTITION) ? LATE : OLD;
    }
}

START_TEST(some_faults_come_in_an_order_that_breaks_systems) {
    struct swarm_options options = options_of(NULL, 0);
    uint32_t counts[PATTERNS] = {0}, opposite = 0;
    for (uint64_t seed = 1; seed <= 500; seed++) {
        struct scenario *scenario = draw(&options, seed);
        const struct fault_config *first = find_fault(scenario, "sequence-1");
        const struct fault_config *second = find_fault(scenario, "sequence-2");
        enum pattern pattern = first != NULL ? pattern_of(scenario, first) : PATTERNS;
        if (pattern < PATTERNS) {
            counts[pattern]++;
        }
        if (pattern == LATE && second->kind == FAULT_PARTITION && second->form == PARTITION_ONE_WAY) {
            opposite += (first->targets.members->kind == SELECT_ALL) != (second->groups[0].members->kind == SELECT_ALL);
        }
        scenario_free(scenario);
    }
    for (int i = 0; i < PATTERNS; i++) {
        ck_assert_msg(counts[i] >= 4, "%d: %u", i, counts[i]);
    }
    ck_assert_uint_gt(opposite, 0); /* one direction is delayed, and then the other is cut */
}
END_TEST

START_TEST(faults_are_aimed_at_every_type_of_message) {
    for (const struct message_type *type = rf_model.messages; type->name != NULL; type++) {
        uint32_t aimed = 0;
        for (uint64_t seed = 1; seed <= SEEDS; seed++) {
            for (uint32_t i = 0; i < drawn[seed]->fault_count; i++) {
                const char *message = drawn[seed]->faults[i].on.message;
                aimed += message != NULL && strcmp(message, type->name) == 0;
            }
        }
        ck_assert_msg(aimed > 0, "%s", type->name);
    }
}
END_TEST

START_TEST(some_clients_stop_in_the_midst_of_a_fault) {
    const struct swarm_options options = options_of(NULL, 0);
    uint32_t quiet = 0;
    for (uint64_t count = 0, seed = 0; count < SHARE_SEEDS; count++) {
        struct scenario *scenario = draw_healed(&options, &seed);
        const struct fault_config *last = find_fault(scenario, "last");
        if (last != NULL) {
            sim_time end = last->at + (last->length == SIM_NEVER ? SIM_SECOND : last->length);
            quiet++;
            ck_assert_int_gt(scenario->workloads[0].until, last->at);
            ck_assert_int_lt(scenario->workloads[0].until, end);
            ck_assert(!expects(scenario, "progress"));
        }
        scenario_free(scenario);
    }
    /* The two profiles have 13 of 121 shares. Three standard deviations are 3% of the seeds. */
    ck_assert_double_eq_tol((double)quiet / SHARE_SEEDS, 13.0 / 121, 0.03);
}
END_TEST

#ifndef CORE_ALONE
START_TEST(a_failure_detector_loses_a_member_permanently) {
    static const struct model *const groups[] = {&swim_model};
    static const struct model_list list = {.models = groups, .count = 1};
    struct swarm_options options = {.models = &list, .model = &swim_model};
    uint32_t losses = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct scenario *scenario = draw(&options, seed);
        const struct fault_config *loss = find_fault(scenario, "loss");
        ck_assert_int_eq(loss != NULL, expects(scenario, "detection"));
        ck_assert(loss == NULL || (loss->length == SIM_NEVER && scenario->duration - loss->at > DETECTION_BOUND));
        losses += loss != NULL;
        scenario_free(scenario);
    }
    ck_assert_uint_gt(losses, 10);
}
END_TEST
#endif

/* Few seeds have such a cut, so a share of them needs more seeds than the other tests have. */
START_TEST(changes_of_members_meet_the_typical_machine_existing_data_and_regions) {
    static const char *const keys[] = {"\"machine\"", "\"existing_keys\"", "\"regions\""};
    uint32_t count = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = drawn[seed];
        count += strstr(scenario->resolved, keys[_i]) != NULL && strstr(scenario->resolved, "\"pair-1-2\"") != NULL &&
                 has_fault(scenario, FAULT_MEMBER_REMOVE) && expects(scenario, "changes-end");
    }
    ck_assert_uint_gt(count, 0);
}
END_TEST

START_TEST(cuts_that_never_heal_are_drawn_and_judged) {
    enum { MANY_SEEDS = 1000 };
    struct swarm_options options = options_of(NULL, 0);
    uint32_t lasting = 0, judged = 0;
    for (uint64_t seed = 1; seed <= MANY_SEEDS; seed++) {
        struct scenario *scenario = draw(&options, seed);
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            if (scenario->faults[i].form == PARTITION_LINKS && scenario->faults[i].length == SIM_NEVER) {
                const struct trial trial = trial_of(scenario, TRIAL_CHECKER_STEPS);
                lasting++;
                judged += check_set_has(&trial.checks_judged, "majority-serves");
            }
        }
        scenario_free(scenario);
    }
    ck_assert_uint_ge(judged, 15);
    ck_assert_uint_gt(2 * judged, lasting);
}
END_TEST

START_TEST(faults_end_well_before_the_run) {
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct scenario *scenario = drawn[seed];
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            const struct fault_config *fault = &scenario->faults[i];
            bool is_instant = fault->length == SIM_NEVER;
            sim_time last = fault->at + fault->on.within + fault->on.delay + (is_instant ? 0 : fault->length);
            if (fault->schedule == FAULT_EVERY) {
                last += (sim_time)(fault->count - 1) * fault->every + fault->jitter;
            }
            ck_assert_msg(last <= scenario->duration - 3 * SIM_SECOND, "seed %llu: %s ends at %lld",
                          (unsigned long long)seed, fault->name, (long long)last);
        }
    }
}
END_TEST

/* ---- Hunts in child processes of the test ---- */

static struct hunt_result *hunt(const struct swarm_options *swarm, uint64_t last) {
    static struct hunt_result result;
    struct hunt_options options = {.swarm = swarm, .seed_first = 1, .seed_last = last, .jobs = 2};
    free(result.doubts);
    hunt_run(&options, &result);
    return &result;
}

START_TEST(correct_raft_is_not_accused) {
    struct swarm_options options = options_of(NULL, 0);
    const struct hunt_result *result = hunt(&options, 60);
    ck_assert_uint_eq(result->totals.runs, 60);
    ck_assert_uint_eq(result->totals.failed, 0);
    ck_assert_uint_lt(result->totals.inconclusive, 2);
    ck_assert_uint_eq(result->doubt_count, result->totals.inconclusive);
}
END_TEST

START_TEST(a_bug_is_found_and_its_scenario_fails_by_itself) {
    static const char *const bug[] = {"bug=R19"};
    struct swarm_options swarm = options_of(bug, 1);
    struct hunt_options options = {.swarm = &swarm};
    const struct hunt_result *result = hunt(&swarm, 200);
    ck_assert_uint_eq(result->finding_count, 1);
    struct text text = {0};
    hunt_scenario(&options, &result->findings[0], &text);
    struct trial trial = trial_run(text.bytes, text.length, &models);
    ck_assert_str_eq(trial.fingerprint.text, result->findings[0].trial.fingerprint.text);
    text_free(&text);
}
END_TEST

/* ---- A model that crashes ---- */

struct toy_params {
    bool unused;
};

static void toy_start(struct node *node, void *state) {
    (void)state;
    node_arm(node, 0, 10 * SIM_MILLISECOND);
}

static void toy_timer(struct node *node, void *state, uint32_t timer) {
    (void)state;
    node_arm(node, timer, 10 * SIM_MILLISECOND);
}

/* A bug like those of real models: when the node boots again, it crashes. */
static void toy_recover(struct node *node, void *state) {
    (void)node;
    (void)state;
    abort();
}

static void toy_request(struct node *node, void *state, const struct request *request) {
    (void)state;
    node_reply(node, request, (struct reply){.status = REPLY_OK});
}

static void toy_message(struct node *node, void *state, const struct message *message) {
    (void)node;
    (void)state;
    (void)message;
}

static const struct parameter toy_parameters[] = {{.name = NULL}};
static const struct message_type toy_messages[] = {{NULL, NULL}};
static const char *const toy_timers[] = {"tick", NULL};
static const char *const toy_records[] = {NULL};
static const struct model toy = {
    .abi = SPACELIKE_ABI,
    .name = "toy",
    .summary = "crashes when it restarts",
    .source = "this test",
    .state_bytes = 8,
    .params_bytes = sizeof(struct toy_params),
    .parameters = toy_parameters,
    .messages = toy_messages,
    .timers = toy_timers,
    .records = toy_records,
    .operations = 1u << OP_REQUEST,
    .start = toy_start,
    .recover = toy_recover,
    .message = toy_message,
    .timer = toy_timer,
    .request = toy_request,
};
static const struct model *const toys[] = {&toy};
static const struct model_list toy_models = {.models = toys, .count = 1};

/* A model that only serves these operations gets all of them. */
START_TEST(every_operation_that_a_model_serves_is_drawn) {
    struct model modest = toy;
    modest.operations = 1u << OP_READ | 1u << OP_CAS;
    const struct model *const only[] = {&modest};
    const struct model_list list = {.models = only, .count = 1};
    struct swarm_options swarm = {.models = &list, .model = &modest};
    double compared = 0, deleted = 0;
    uint32_t transactions = 0, expiring = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct scenario *scenario = draw(&swarm, seed);
        compared += scenario->workloads[0].mix[OP_CAS];
        scenario_free(scenario);
        struct swarm_options raft = options_of(NULL, 0);
        scenario = draw(&raft, seed);
        deleted += scenario->workloads[0].deletions;
        transactions += workload_has_transactions(&scenario->workloads[0]);
        expiring += scenario->workloads[0].lifetime > 0;
        scenario_free(scenario);
    }
    ck_assert(compared > 10);
    ck_assert(deleted > 0.5);
    ck_assert_uint_gt(transactions, 2);
    ck_assert_uint_gt(expiring, 2);
}
END_TEST

START_TEST(a_model_that_crashes_is_a_finding) {
    struct swarm_options swarm = {.models = &toy_models, .model = &toy};
    struct hunt_options options = {.swarm = &swarm};
    const struct hunt_result *result = hunt(&swarm, 100);
    ck_assert_uint_eq(result->finding_count, 1);
    ck_assert_ptr_nonnull(strstr(result->findings[0].trial.fingerprint.text, "crash: signal"));
    struct text text = {0};
    hunt_scenario(&options, &result->findings[0], &text);
    struct trial trial = trial_run(text.bytes, text.length, &toy_models);
    ck_assert_str_eq(trial.fingerprint.text, result->findings[0].trial.fingerprint.text);
    text_free(&text);
}
END_TEST

struct told {
    struct hunt_progress last;
    uint32_t calls, most;
};

static bool hear(void *context, const struct hunt_progress *totals) {
    struct told *told = context;
    ck_assert(totals->runs == told->last.runs || totals->runs == told->last.runs + 1);
    ck_assert_uint_eq(totals->findings, totals->failed > 0); /* all runs fail in the same way */
    ck_assert(totals->wall_s >= told->last.wall_s);
    told->last = *totals;
    return ++told->calls < told->most;
}

START_TEST(totals_are_told_while_hunting) {
    struct swarm_options swarm = {.models = &toy_models, .model = &toy};
    struct told told = {.most = UINT32_MAX};
    struct hunt_options options = {.swarm = &swarm,
                                   .seed_first = 1,
                                   .seed_last = 30,
                                   .jobs = 2,
                                   .finds_all = true,
                                   .progress = hear,
                                   .progress_context = &told};
    static struct hunt_result result;
    hunt_run(&options, &result);
    const struct hunt_progress *totals = &result.totals;
    ck_assert_uint_eq(totals->runs, 30);
    ck_assert_uint_gt(totals->failed, 20);
    ck_assert_uint_eq(result.findings[0].seeds, totals->failed);
    ck_assert_uint_eq(result.finding_count, 1);
    ck_assert_uint_eq(hunt_clean(&result) + totals->failed + totals->inconclusive + totals->idle, 30);
    ck_assert_uint_eq(told.last.runs, 30);
    ck_assert_uint_eq(told.last.failed, totals->failed);
    free(result.doubts);
    told = (struct told){.most = 3};
    hunt_run(&options, &result);
    ck_assert_uint_ge(told.calls, 3);
    ck_assert_uint_lt(result.totals.runs, 30);
    free(result.doubts);
}
END_TEST

START_TEST(a_crash_can_be_shrunk) {
    static const char given[] =
        "{\"title\": \"A toy dies\", \"defaults\": \"textbook\", \"duration\": \"3s\", \"systems\": {\"store\": "
        "{\"model\": \"toy\", \"nodes\": 3}},"
        "\"faults\": [{\"at\": \"1s\", \"for\": \"100ms\", \"pause\": \"store/1\"},"
        "{\"at\": \"1s\", \"for\": \"100ms\", \"crash\": [\"store/2\", \"store/3\"]}]}";
    struct text errors = {0};
    struct scenario_options reading = {.models = &toy_models};
    struct scenario *scenario = scenario_parse(given, strlen(given), "toy.json", &reading, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct shrink_options options = {.models = &toy_models, .most_runs = 200};
    struct shrink_result result;
    shrink_scenario(scenario, &options, &result);
    ck_assert_ptr_nonnull(strstr(result.fingerprint.text, "crash: signal"));
    ck_assert_uint_eq(result.after.faults, 1);
    ck_assert_uint_lt(result.after.nodes, 3);
    text_free(&result.scenario);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("swarm");
    TCase *cases = tcase_create("draws"), *hunts = tcase_create("hunts");
    tcase_add_checked_fixture(hunts, let_workers_end, NULL);
    tcase_set_timeout(cases, 60);
    tcase_set_timeout(hunts, 120);
    tcase_add_unchecked_fixture(cases, draw_all, free_all);
    tcase_add_loop_test(cases, seeds_draw_what_the_table_lists, 0, sizeof lists / sizeof lists[0]);
    tcase_add_test(cases, what_was_drawn_is_told_in_lines);
    tcase_add_test(cases, what_is_long_is_cut);
    tcase_add_test(cases, a_hunted_scenario_has_time_for_faults_recovery_and_quiet);
    tcase_add_test(cases, a_cut_link_joins_two_nodes);
    tcase_add_test(cases, seeds_may_be_greater_than_a_number_of_json);
    tcase_add_test(cases, every_seed_draws_a_good_scenario);
    tcase_add_test(cases, a_seed_draws_the_same_again);
    tcase_add_test(cases, a_parameter_that_is_set_changes_nothing_else);
#ifndef CORE_ALONE
    tcase_add_test(cases, what_a_model_needs_is_drawn_beside_it);
#endif
    tcase_add_test(cases, the_roles_of_a_single_leader_are_drawn);
    tcase_add_test(cases, faults_stay_within_what_the_model_claims);
    tcase_add_loop_test(cases, a_few_seeds_replace_machines_or_change_a_ring, 0, 2);
    tcase_add_test(cases, a_model_without_operators_is_asked_for_no_members);
    tcase_add_test(cases, volleys_of_faults_follow_each_other_closely);
    tcase_add_test(cases, narrow_claims_are_judged_without_the_faults_that_they_do_not_bear);
    tcase_add_loop_test(cases, changes_of_members_meet_the_typical_machine_existing_data_and_regions, 0, 3);
    tcase_add_test(cases, some_seeds_stay_at_the_edge_of_a_claim);
    tcase_add_test(cases, only_hunts_beyond_the_claims_skew_the_clocks_of_clients);
    tcase_add_test(cases, the_load_leaves_time_for_lost_messages);
    tcase_add_test(cases, some_clients_of_a_lease_come_when_a_sequence_strikes);
    tcase_add_test(cases, in_a_lull_a_node_stays_ill);
    tcase_add_test(cases, some_faults_come_in_an_order_that_breaks_systems);
    tcase_add_test(cases, faults_are_aimed_at_every_type_of_message);
    tcase_add_test(cases, some_clients_stop_in_the_midst_of_a_fault);
#ifndef CORE_ALONE
    tcase_add_test(cases, a_failure_detector_loses_a_member_permanently);
#endif
    tcase_add_test(cases, cuts_that_never_heal_are_drawn_and_judged);
    tcase_add_test(cases, faults_end_well_before_the_run);
    tcase_add_test(hunts, correct_raft_is_not_accused);
    tcase_add_test(hunts, a_bug_is_found_and_its_scenario_fails_by_itself);
    tcase_add_test(hunts, every_operation_that_a_model_serves_is_drawn);
    tcase_add_test(hunts, a_model_that_crashes_is_a_finding);
    tcase_add_test(hunts, totals_are_told_while_hunting);
    tcase_add_test(hunts, a_crash_can_be_shrunk);
    suite_add_tcase(suite, cases);
    suite_add_tcase(suite, hunts);
    return suite;
}
