/* Convergence observed in the replicas themselves: three nodes whose values change at known times. */
#include "sim/measure/data/convergence.h"
#include "sim/measure/measure.h"

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
enum { KEYS = 3 };

struct holder {
    int64_t values[KEYS];
};

/* Node i holds 10 + i for key 0, and 20 for key 1. After 5 ms times (3 - i), it sets key 0 to 12. */
static void start(struct node *node, void *state) {
    struct holder *holder = state;
    holder->values[0] = 10 + (int64_t)node_index(node);
    holder->values[1] = 20;
    node_arm(node, 0, (sim_time)(3 - node_index(node)) * 5 * MS);
}

static void timer(struct node *node, void *state, uint32_t number) {
    (void)node;
    (void)number;
    ((struct holder *)state)->values[0] = 12;
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    *value = ((const struct holder *)state)->values[key % KEYS];
    return *value != 0;
}

static const struct parameter no_parameters[] = {{.name = NULL}};
static const struct message_type no_messages[] = {{.name = NULL}};
static const char *const timers[] = {"take", NULL};
static const struct claim no_claims[] = {{.check = NULL}};
static const struct model holder_model = {.abi = SPACELIKE_ABI,
                                          .name = "holder",
                                          .state_bytes = sizeof(struct holder),
                                          .parameters = no_parameters,
                                          .messages = no_messages,
                                          .timers = timers,
                                          .claims = no_claims,
                                          .start = start,
                                          .timer = timer,
                                          .peek = peek};

static const struct system_config systems[] = {
    {.name = "holder", .model = &holder_model, .nodes = 3, .cores = 1, .queue_limit = 100}};
static const struct network_config network = {.base = {.given = PATH_LATENCY}};
static const struct cluster_config cluster_config = {
    .network = &network, .systems = systems, .system_count = 1, .node_count = 3};

static struct convergence_watch begin(struct world *world, const struct cluster *cluster) {
    struct written_keys *written = arena_alloc(world_state(world), sizeof *written);
    written_keys_begin_round(written);
    for (uint32_t key = 0; key < KEYS; key++) {
        written_keys_add(written, world_state(world), &(struct operation){.kind = OP_WRITE, .key = key}, key);
    }
    return convergence_begin(world_state(world), cluster, written, 0);
}

START_TEST(a_difference_is_watched_until_no_node_has_the_old_value) {
    struct world *world = world_new((struct world_options){.seed = 1});
    struct cluster *cluster = cluster_new(world, &cluster_config);
    cluster_start(cluster);
    struct convergence_watch watch = begin(world, cluster);
    ck_assert_uint_eq(watch.count, 3); /* key 0 alone */
    ck_assert_int_eq(watch.next, 1 * MS);
    sim_time converged = 0;
    for (sim_time at = 1 * MS; converged == 0; at += MS) {
        world_run(world, at, UINT64_MAX);
        converged = convergence_poll(&watch, cluster) ? at : 0;
        ck_assert_int_eq(watch.next, at + MS);
    }
    ck_assert_int_eq(converged, 15 * MS); /* node 0 is the last to adopt 12, the value that node 2 had all along */
    world_free(world);
}
END_TEST

START_TEST(replicas_that_agree_have_converged_at_once) {
    struct world *world = world_new((struct world_options){.seed = 1});
    struct cluster *cluster = cluster_new(world, &cluster_config);
    cluster_start(cluster);
    world_run(world, 20 * MS, UINT64_MAX);
    struct convergence_watch watch = begin(world, cluster);
    ck_assert_int_eq(watch.converged, 20 * MS);
    world_free(world);
}
END_TEST

START_TEST(nodes_that_are_down_are_not_waited_for) {
    struct world *world = world_new((struct world_options){.seed = 1});
    struct cluster *cluster = cluster_new(world, &cluster_config);
    cluster_start(cluster);
    struct convergence_watch watch = begin(world, cluster);
    world_run(world, 10 * MS, UINT64_MAX);
    ck_assert(!convergence_poll(&watch, cluster));
    cluster_crash(cluster, 0);
    ck_assert(convergence_poll(&watch, cluster));
    world_free(world);
}
END_TEST

START_TEST(looks_become_rarer) {
    struct world *world = world_new((struct world_options){.seed = 1});
    struct cluster *cluster = cluster_new(world, &cluster_config);
    cluster_start(cluster);
    struct convergence_watch watch = begin(world, cluster);
    world_run(world, SIM_SECOND, UINT64_MAX);
    convergence_poll(&watch, cluster);
    ck_assert_int_eq(watch.next, SIM_SECOND + 20 * MS);
    world_free(world);
}
END_TEST

/* All keys differ like key 0. */
START_TEST(a_comparison_goes_on_while_keys_have_converged) {
    enum { MANY = 3 * CONVERGENCE_MOST_DIFFERING };
    struct world *world = world_new((struct world_options){.seed = 1});
    struct cluster *cluster = cluster_new(world, &cluster_config);
    struct written_keys written = {0};
    cluster_start(cluster);
    written_keys_begin_round(&written);
    for (uint32_t i = 0; i < MANY; i++) {
        written_keys_add(&written, world_state(world), &(struct operation){.kind = OP_WRITE, .key = i * KEYS}, i);
    }
    struct convergence_watch watch = convergence_begin(world_state(world), cluster, &written, 0);
    world_run(world, 14 * MS, UINT64_MAX);
    ck_assert(!convergence_poll(&watch, cluster));
    ck_assert_uint_eq(watch.count, 3 * MANY);
    world_run(world, 15 * MS, UINT64_MAX);
    ck_assert(convergence_poll(&watch, cluster));
    world_free(world);
}
END_TEST

static void add_write(struct written_keys *written, struct arena *arena, int64_t value, struct interval time) {
    const struct operation write = {.kind = OP_WRITE,
                                    .value = value,
                                    .invoked = time.from,
                                    .completed = time.until,
                                    .outcome = time.until == SIM_NEVER ? OUTCOME_INFO : OUTCOME_OK};
    written_keys_add(written, arena, &write, (uint32_t)value);
}

START_TEST(the_newest_write_replaces_what_was_acknowledged_before_it_began) {
    struct world *world = world_new((struct world_options){.seed = 1});
    struct written_keys written = {0};
    written_keys_begin_round(&written);
    add_write(&written, world_state(world), 1, (struct interval){0, SIM_NEVER});
    ck_assert(written_keys_counts(&written, &written.keys[0]));
    ck_assert(!written_keys_has_replaced(&written, 0, &written.keys[0].newest, 0));
    written_keys_begin_round(&written);
    ck_assert(!written_keys_counts(&written, &written.keys[0])); /* unless it is added again, it has failed */
    add_write(&written, world_state(world), 2, (struct interval){1, 10});
    add_write(&written, world_state(world), 4, (struct interval){10, 12});
    add_write(&written, world_state(world), 3, (struct interval){2, 11});
    const struct newest_write newest = written.keys[0].newest;
    add_write(&written, world_state(world), 5, (struct interval){20, 21});
    for (int64_t value = 0; value <= 5; value++) {
        ck_assert_int_eq(written_keys_has_replaced(&written, 0, &newest, value), value == 0 || value == 2);
        ck_assert_int_eq(written_keys_has_replaced(&written, 0, &written.keys[0].newest, value),
                         value != 1 && value != 5);
    }
    world_free(world);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("settle");
    TCase *all = tcase_create("replicas");
    tcase_add_test(all, a_difference_is_watched_until_no_node_has_the_old_value);
    tcase_add_test(all, replicas_that_agree_have_converged_at_once);
    tcase_add_test(all, nodes_that_are_down_are_not_waited_for);
    tcase_add_test(all, looks_become_rarer);
    tcase_add_test(all, a_comparison_goes_on_while_keys_have_converged);
    tcase_add_test(all, the_newest_write_replaces_what_was_acknowledged_before_it_began);
    suite_add_tcase(suite, all);
    return suite;
}
