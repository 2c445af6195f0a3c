#include "sim/ext/rare/study/rare.h"

#include "sim/evaluate/evaluate.h"
#include "sim/run/branch.h"

/* Stored in the world's memory, so that restoring the world restores it, too. */
struct danger {
    struct world *world;
    uint32_t faults; /* faults in progress */
};

struct splitting {
    const struct rare_plan *plan;
    struct run *run;
    const struct danger *danger;
    struct load_ended counted;
    uint64_t futures; /* number of branches so far; each has its own number */
    struct rare_result result;
};

/* ---- Danger ---- */

static void on_fault(void *context, uint32_t occurrence, bool starts) {
    struct danger *danger = context;
    (void)occurrence;
    danger->faults += starts ? 1u : UINT32_MAX;
    world_interrupt(danger->world);
}

static uint32_t level_of(const struct splitting *splitting) {
    uint32_t level = splitting->danger->faults;
    if (splitting->plan->queue_step > 0) {
        uint32_t longest = 0;
        for (node_id id = 0; id < cluster_node_count(splitting->run->cluster); id++) {
            uint32_t waiting = cluster_queue_line(splitting->run->cluster, id).waiting;
            longest = waiting > longest ? waiting : longest;
        }
        level = longest / splitting->plan->queue_step;
    }
    return level < RARE_LEVELS ? level : RARE_LEVELS - 1;
}

/* ---- Paths ---- */

/* Counts the operations that ended since the last call, at this level. */
static void account(struct splitting *splitting, uint32_t level) {
    double share = 1;
    for (uint32_t i = 1; i <= level; i++) {
        share /= splitting->plan->copies[i];
    }
    struct load_ended now = load_ended(splitting->run->load), before = splitting->counted;
    uint64_t failed = now.fail + now.unknown - before.fail - before.unknown;
    splitting->result.failed += share * (double)failed;
    splitting->result.all += share * (double)(failed + now.ok - before.ok);
    splitting->counted = now;
}

static void explore(struct splitting *splitting, uint32_t level, uint32_t floor);

/* Runs all copies except the first until their danger is lower again, and then restores the state for the first. */
static void copy(struct splitting *splitting, uint32_t level) {
    struct snapshot *here = run_save(splitting->run, NULL);
    for (uint32_t i = 1; i < splitting->plan->copies[level]; i++) {
        run_choose_future(splitting->run, ++splitting->futures);
        explore(splitting, level, level);
        run_restore(splitting->run, here);
        splitting->counted = load_ended(splitting->run->load);
    }
    snapshot_free(here);
}

/* Runs from a state at `level` until the danger is below `floor` or the run is over. */
static void explore(struct splitting *splitting, uint32_t level, uint32_t floor) {
    struct run *run = splitting->run;
    sim_time end = run->scenario->duration;
    while (world_now(run->world) < end) {
        splitting->result.events += world_run(run->world, end, splitting->plan->queue_step > 0 ? 1 : UINT64_MAX);
        uint32_t next = level_of(splitting);
        next = next > level + 1 ? level + 1 : next; /* one level at a time, each with its copies */
        if (next == level) {
            continue;
        }
        account(splitting, level);
        if (next < floor) {
            return;
        }
        bool is_higher = next > level;
        level = next;
        if (is_higher) {
            splitting->result.reached[level]++;
            copy(splitting, level);
        }
    }
    account(splitting, level);
}

struct rare_result rare_run(const struct scenario *scenario, const struct rare_plan *plan) {
    struct splitting splitting = {
        .plan = plan,
        .run = evaluation_begin(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows)};
    struct run *run = splitting.run;
    struct danger *danger = arena_alloc(world_state(run->world), sizeof *danger);
    danger->world = run->world;
    splitting.danger = danger;
    cluster_observe(run->cluster, (struct cluster_observer){.context = danger, .fault = on_fault});
    explore(&splitting, 0, 0);
    double hours = (double)scenario->duration / 3.6e12;
    splitting.result.cost_per_hour =
        scenario->tariffs != NULL ? measures_bill(run->cluster, scenario->tariffs, hours).total / hours : 0;
    run_free(run);
    return splitting.result;
}

/* ---- The plan ---- */

/* Each level gets as many copies as are needed for one of them to reach the next. */
struct rare_plan rare_plan_for(const struct scenario *scenario, uint32_t queue_step) {
    struct rare_plan plan = {.queue_step = queue_step};
    for (uint32_t i = 0; i < RARE_LEVELS; i++) {
        plan.copies[i] = 1;
    }
    for (uint32_t level = 1; level + 1 < RARE_LEVELS; level++) {
        struct rare_result tried = rare_run(scenario, &plan);
        while (tried.reached[level] > 0 && tried.reached[level + 1] == 0 && plan.copies[level] < RARE_COPIES) {
            plan.copies[level] = plan.copies[level] * 10 < RARE_COPIES ? plan.copies[level] * 10 : RARE_COPIES;
            tried = rare_run(scenario, &plan);
        }
        if (tried.reached[level + 1] == 0) { /* no run got further */
            plan.copies[level] = 1;
            break;
        }
        uint64_t paths = tried.reached[level] * plan.copies[level];
        uint64_t wanted = (paths + tried.reached[level + 1] / 2) / tried.reached[level + 1];
        plan.copies[level] = wanted < 1 ? 1 : wanted > RARE_COPIES ? RARE_COPIES : (uint32_t)wanted;
    }
    return plan;
}
