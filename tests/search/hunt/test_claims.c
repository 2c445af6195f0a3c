/* Tests the models' claims. A hunt within a model's claims must find no violation, and a hunt at each boundary must
 * find the violation that theory predicts. The models' own tables define all of this.
 *
 * The environment variable CLAIMS_SEEDS sets the number of seeds per hunt. Without it there are few, and only the
 * first boundary of each model is tried. CLAIMS_MODEL selects a single model, CLAIMS_PART=2/8 the second of every
 * eight, and CK_RUN_CASE one of "claims", "designs", "boundaries" and "beyond". */
#include "sim/base/extensions.h"
#include "tests/support/check_main.h"

#include "models/registry.h"
#include "sim/search/hunt/hunt.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint64_t seeds(void) {
    const char *given = getenv("CLAIMS_SEEDS");
    return given != NULL ? strtoull(given, NULL, 10) : 10;
}

/* With CLAIMS_IN_TURNS, each commit has a range of its own. */
static uint64_t first_seed(void) {
    const char *turn = getenv("SPACELIKE_TURN");
    return getenv("CLAIMS_IN_TURNS") != NULL && turn != NULL ? 1 + strtoull(turn, NULL, 10) * seeds() : 1;
}

static bool tries_all(void) {
    return getenv("CLAIMS_SEEDS") != NULL;
}

/* The model `program` has nothing to run without a user's program: tests/ext/programs/program_mistakes hunts it with
 * real programs. */
static bool is_tried(const struct model *model) {
    const char *given = getenv("CLAIMS_MODEL");
    return strcmp(model->name, "program") != 0 && (given == NULL || strcmp(given, model->name) == 0);
}

enum { MOST_PARAMS = 4 };

/* Settings that change what a model claims. Hunts also try the claims that hold with them. */
static const struct design {
    const char *model;
    const char *params[MOST_PARAMS]; /* unused: NULL */
} designs[] = {
    {"cache", {"writes=through", "stampede=lock"}},
    {"cache", {"writes=back", "copies=1"}},
    {"chain", {"reads=craq"}},
    {"feed", {"fanout=hybrid", "threshold=3"}},
    {"feed", {"fanout=pull"}},
    {"gossip", {"spreading=forever", "mode=push"}},
    {"gossip", {"spreading=forever", "mode=pull"}},
    {"ids", {"scheme=auto_increment"}},
    {"ids", {"scheme=hlc"}},
    {"ids", {"scheme=tickets"}},
    {"ids", {"scheme=ulid"}},
    {"ids", {"scheme=uuid4"}},
    {"ids", {"clock_back=borrow"}},
    {"ids", {"worker=leased"}},
    {"leader", {"failover=detector", "replication=sync"}},
    {"leader", {"failover=never", "replication=async"}},
    {"leader", {"reads=session", "fencing=false"}},
    {"leader", {"replication=sync", "fencing=false"}},
    {"lock", {"lock=lease", "gives_up=true"}},
    {"lock", {"lock=redlock", "gives_up=true"}},
    {"lock", {"lock=row", "ttl=0s", "gives_up=true"}},
    {"lock", {"lock=sequential", "gives_up=true"}},
    {"memory", {"remember=true", "persist=always"}},
    {"memory", {"remember=true", "copies=1", "wait=1"}},
    {"memory", {"remember=true", "copies=2", "wait=2", "persist=always"}},
    {"multileader", {"conflicts=counter", "topology=ring"}},
    {"multileader", {"conflicts=siblings", "topology=star"}},
    {"outbox", {"publish=captured"}},
    {"outbox", {"publish=event_first"}},
    {"payments", {"unsure=leave"}},
    {"pubsub", {"delivery=at_most_once", "subscribers=volatile"}},
    {"pubsub", {"ordered=true"}},
    {"queue", {"delivery=at_most_once"}},
    {"queue", {"mirrors=none"}},
    {"queue", {"ordered=true"}},
    {"quorum", {"anti_entropy=50ms", "handoff=none"}},
    {"quorum", {"r=2", "w=2", "read_repair=blocking"}},
    {"quorum", {"r=2", "w=2", "read_repair=none"}},
    {"quorum", {"versions=siblings"}},
    {"shards", {"commit=coordinator", "joins=1", "slots=4"}},
    {"shards", {"moving=catch_up", "joins=1", "slots=4"}},
    {"shards", {"moving=dual_write", "joins=1", "slots=4"}},
    {"ratelimit", {"where=store"}},
    {"ratelimit", {"where=local", "algorithm=leaky_bucket"}},
    {"ratelimit", {"where=local", "algorithm=gcra", "burst=1"}},
    {"transactions", {"control=snapshot"}},
    {"transactions", {"control=snapshot", "level=repeatable_read"}},
    {"transactions", {"control=optimistic"}},
    {"transactions", {"control=timestamps"}},
    {"transactions", {"deadlocks=wound_wait"}},
    {"rpc", {"lists=cursor"}},
    {"saga", {"protocol=choreographed"}},
    {"saga", {"protocol=two-phase"}},
    {"vr", {"reads=lease", "checkpoint_every=5", "checkpoint_trailing=0"}},
    {"zab", {"reads=log", "snapshot_every=5", "snapshot_trailing=0"}},
};

static const struct model *model_of(const struct design *design) {
    for (size_t i = 0; i < model_registry_count; i++) {
        if (strcmp(model_registry[i]->name, design->model) == 0) {
            return model_registry[i];
        }
    }
    return NULL;
}

static const struct hunt_result *hunt(struct swarm_options swarm, const struct design *design, uint64_t first,
                                      uint64_t last) {
    static struct hunt_result result;
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    swarm.models = &models;
    swarm.starts = swarm_shipped;
    swarm.params = design != NULL ? design->params : NULL;
    while (design != NULL && swarm.param_count < MOST_PARAMS && design->params[swarm.param_count] != NULL) {
        swarm.param_count++;
    }
    free(result.doubts);
    struct hunt_options options = {.swarm = &swarm, .seed_first = first, .seed_last = last, .finds_all = true};
    hunt_run(&options, &result);
    return &result;
}

static uint32_t count_claims(const struct model *model) {
    uint32_t count = 0;
    while (model->claims != NULL && model->claims[count].check != NULL) {
        count++;
    }
    return count;
}

static void expect_no_accusation(const struct model *model, const struct hunt_result *result) {
    ck_assert_msg(result->totals.failed == 0, "%s: seed %llu: %s: %s", model->name,
                  (unsigned long long)result->findings[0].seed, result->findings[0].trial.fingerprint.text,
                  result->findings[0].trial.detail);
}

START_TEST(a_model_is_not_accused_within_its_claims) {
    const struct model *model = model_registry[_i];
    const struct hunt_result *result =
        hunt((struct swarm_options){.model = model}, NULL, first_seed(), first_seed() + seeds() - 1);
    expect_no_accusation(model, result);
    ck_assert_uint_eq(result->totals.runs, seeds());
    /* A claim needs evidence: a run without a verdict has not tested anything. */
    ck_assert_msg(count_claims(model) == 0 || result->totals.inconclusive <= 2 + seeds() / 30,
                  "%s: %llu of %llu runs inconclusive", model->name, (unsigned long long)result->totals.inconclusive,
                  (unsigned long long)seeds());
}
END_TEST

START_TEST(a_model_is_not_accused_with_other_promises) {
    const struct design *design = &designs[_i];
    const struct model *model = model_of(design);
    ck_assert_ptr_nonnull(model);
    const struct hunt_result *result = hunt((struct swarm_options){.model = model}, design, 1, seeds() / 2);
    expect_no_accusation(model, result);
    ck_assert_uint_eq(result->totals.runs, seeds() / 2);
}
END_TEST

static bool has_found(const struct hunt_result *result, const char *check) {
    char name[64];
    for (uint32_t i = 0; i < result->finding_count; i++) {
        fingerprint_check_name(&result->findings[i].trial.fingerprint, name, sizeof name);
        if (strcmp(name, check) == 0) {
            return true;
        }
    }
    return false;
}

START_TEST(a_claim_ends_where_its_model_says) {
    const struct model *model = model_registry[_i];
    const uint64_t step = 10, most = 100 * seeds();
    const struct boundary *boundary = model->boundaries;
    for (; boundary->check != NULL; boundary++) {
        bool is_found = false;
        uint64_t first = 1;
        for (; first <= most && !is_found; first += step) {
            const struct swarm_options swarm = {.model = model, .boundary = boundary};
            is_found = has_found(hunt(swarm, NULL, first, first + step - 1), boundary->check);
        }
        ck_assert_msg(is_found, "%s: %s holds beyond its claim (%s, %s) for %llu seeds", model->name, boundary->check,
                      boundary->faults != NULL ? boundary->faults : "no further faults",
                      boundary->params != NULL ? boundary->params : "any parameters", (unsigned long long)most);
        if (!tries_all()) {
            break;
        }
    }
}
END_TEST

/* Garbled and lost disks may break any check. But the checks must report that: no assertion of the model may fail. */
START_TEST(a_model_does_not_crash_beyond_its_claims) {
    const struct model *model = model_registry[_i];
    const struct hunt_result *result =
        hunt((struct swarm_options){.model = model, .goes_beyond = true}, NULL, 1, seeds() / 2);
    ck_assert_uint_eq(result->totals.runs, seeds() / 2);
    for (uint32_t i = 0; i < result->finding_count; i++) {
        const struct trial *trial = &result->findings[i].trial;
        ck_assert_msg(!fingerprint_is_crash(&trial->fingerprint), "%s: seed %llu: %s", model->name,
                      (unsigned long long)result->findings[i].seed, trial->detail);
    }
}
END_TEST

/* Adds a case only if it has something to hunt, so that none passes without a run. */
static void add_case(Suite *suite, const char *name, const TTest *test, size_t count, bool (*has_work)(size_t)) {
    unsigned long part = 0, parts = 1;
    char *given = getenv("CLAIMS_PART");
    if (given != NULL) {
        part = strtoul(given, &given, 10) - 1;
        parts = strtoul(given + 1, NULL, 10);
    }
    TCase *cases = tcase_create(name);
    tcase_add_checked_fixture(cases, let_workers_end, NULL);
    tcase_set_timeout(cases, 1200);
    for (size_t i = part; i < count; i += parts) {
        if (has_work(i)) {
            tcase_add_loop_test(cases, test, (int)i, (int)i + 1);
        }
    }
    suite_add_tcase(suite, cases);
}

static bool is_model_tried(size_t index) {
    return is_tried(model_registry[index]);
}

/* The assertions of libraft are the library's own. */
static bool is_own_model_tried(size_t index) {
    return is_model_tried(index) && strcmp(model_registry[index]->name, "libraft") != 0;
}

static bool is_design_tried(size_t index) {
    const struct model *model = model_of(&designs[index]);
    return model != NULL ? is_tried(model) : has_extensions; /* with extensions, an unknown model fails the case */
}

static bool has_boundaries(size_t index) {
    const struct model *model = model_registry[index];
    return is_tried(model) && model->boundaries != NULL && model->boundaries[0].check != NULL;
}

static Suite *make_suite(void) {
    Suite *suite = suite_create("claims");
    add_case(suite, "claims", a_model_is_not_accused_within_its_claims, model_registry_count, is_model_tried);
    add_case(suite, "designs", a_model_is_not_accused_with_other_promises, sizeof designs / sizeof designs[0],
             is_design_tried);
    add_case(suite, "boundaries", a_claim_ends_where_its_model_says, model_registry_count, has_boundaries);
    add_case(suite, "beyond", a_model_does_not_crash_beyond_its_claims, model_registry_count, is_own_model_tried);
    return suite;
}
