#include "sim/run/words/caveats.h"

#include "sim/load/judged.h"
#include "sim/measure/clients/client_time.h"
#include "sim/run/claimed.h"
#include "sim/run/cut_off_doubt.h"
#include "sim/run/words/course.h"
#include "sim/run/words/fault_words.h"
#include "sim/run/words/goals.h"
#include "sim/run/words/product_gaps.h"
#include "sim/run/words/quorum_events.h"
#include "sim/scenario/cables.h"
#include "sim/scenario/regions.h"

#include <string.h>

enum { MOST_VOTERS = 64, MOST_MOMENTS = 64 }; /* limits of the search for the longest round trip */

static void add(struct caveats *caveats, struct phrase words) {
    if (caveats->count < CAVEATS_MOST) {
        caveats->items[caveats->count++] = words;
    }
}

static const char *name_of(const struct workload_config *workload) {
    return workload->name[0] != '\0' ? workload->name : "clients";
}

/* ---- Election timeouts ---- */

static sim_time best_round_trip(const struct run *run, const struct system_config *system, sim_time at) {
    sim_time best = SIM_NEVER;
    for (uint32_t i = 0; i < system->nodes; i++) {
        const sim_time trip = quorum_round_trip(run, system, system->first_node + i, at);
        best = trip < best ? trip : best;
    }
    return best;
}

static void keep_longer(sim_time *longest, sim_time trip) {
    if (trip != SIM_NEVER && trip > *longest) {
        *longest = trip;
    }
}

/* The longest round trip to a quorum. It looks at each leader, and at the best candidate whenever a fault begins. */
static sim_time longest_round_trip(const struct run *run, const struct system_config *system) {
    sim_time longest = 0;
    keep_longer(&longest, best_round_trip(run, system, 0));
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && i < MOST_MOMENTS; i++) {
        keep_longer(&longest, best_round_trip(run, system, cluster_occurrence(run->cluster, i)->start));
    }
    for (uint32_t i = 0; i < measures_leadership_count(run->measures) && i < MOST_MOMENTS; i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (it->leader - system->first_node < system->nodes) {
            keep_longer(&longest, quorum_round_trip(run, system, it->leader, it->from));
        }
    }
    return longest;
}

static void add_election_timeout(struct caveats *caveats, const struct run *run, const struct system_config *system) {
    static const char *const names[] = {"election_timeout", "leader_timeout", "view_timeout", "failover_timeout",
                                        "sync_limit"};
    for (size_t i = 0; i < sizeof names / sizeof names[0] && system_is_led(system) && system->nodes <= MOST_VOTERS;
         i++) {
        const sim_time timeout = system_time_parameter(system, names[i]);
        const sim_time trip = timeout > 0 ? longest_round_trip(run, system) : 0;
        if (trip > timeout) {
            add(caveats,
                phrase_of("%s: %s can be as short as %s, but a round trip to a majority takes up to %s in this run. "
                          "So elections can fail, and leaders step down.",
                          system->name, names[i], phrase_time(timeout).text, phrase_time(trip).text));
        }
    }
}

/* ---- Clients ---- */

static void add_unplaced_clients(struct caveats *caveats, const struct run *run,
                                 const struct workload_config *workload) {
    const struct system_config *target = &run->scenario->systems[workload->target];
    bool is_spread = false;
    for (uint32_t i = 1; i < target->nodes; i++) {
        is_spread = is_spread || cluster_region_of(run->cluster, target->first_node + i) !=
                                     cluster_region_of(run->cluster, target->first_node);
    }
    if (is_spread && cluster_region_of(run->cluster, workload->first_client) == CONFIG_NO_REGION) {
        add(caveats,
            phrase_of("%s: they have no region, so they are near every node, and are not cut off with a region. "
                      "To place them: \"clients\": {\"%s\": %u}.",
                      name_of(workload), run->scenario->network.regions[0], workload->clients));
    }
}

static void add_spared_clients(struct caveats *caveats, const struct scenario *scenario) {
    static const char *const directions[] = {"", "from", "to", "from and to"};
    static const char *const keys[] = {"", "\"from\"", "\"to\"", "\"from\" and \"to\""};
    for (uint32_t i = 0; i < scenario->fault_count && scenario->workload_count > 0; i++) {
        const uint32_t spared = fault_spared_messages(&scenario->faults[i]);
        if (spared != 0) {
            add(caveats, phrase_of("the fault \"%s\" spares messages %s clients, because \"all\" means all nodes. To "
                                   "include them, set %s to " ALL_WITH_CLIENTS ".",
                                   scenario->faults[i].name, directions[spared], keys[spared]));
            return;
        }
    }
}

static void add_start(struct caveats *caveats, const struct run *run) {
    const struct history *history = load_judged(run->load);
    const sim_time started = course_started(run);
    bool has_failure = false;
    for (uint32_t i = 0; i < history->count && started > run->scenario->warmup; i++) {
        const struct operation *it = &history->operations[i];
        if (it->outcome != OUTCOME_OK && it->invoked >= run->scenario->warmup && course_counts(run, it)) {
            if (it->invoked >= started) {
                return;
            }
            has_failure = true;
        }
    }
    if (has_failure && cut_off_doubt_requests(run).hanging == 0) {
        add(caveats, phrase_of("requests fail only while the system starts: it has no leader for the first %s. To "
                               "leave that time out: \"warmup\": \"%llds\".",
                               phrase_time(started).text, (long long)started / SIM_SECOND + 1));
    }
}

/* `goal` is NULL for the whole run. Returns whether there was something to say. */
static bool add_served_time(struct caveats *caveats, const struct run *run, uint32_t workload,
                            const struct expectation *goal) {
    const double nearly_all = 0.999;
    struct window own;
    struct interval interval;
    const struct window *window =
        goal != NULL ? run_expectation_window(run, goal, &own, &interval) : measures_find_window(run->measures, "all");
    double share;
    if (window == NULL || !measures_served_time(run->measures, workload, window, &share) || share >= nearly_all) {
        return false;
    }
    const struct phrase when = goal != NULL ? goal_window_words(run->scenario, goal) : phrase_of("%s", "");
    add(caveats,
        phrase_of("%s: each waits for its reply, so a blocked one hardly asks, and shares of operations hide outages. "
                  "They are served for %s of their time%s.",
                  name_of(&run->scenario->workloads[workload]), phrase_share(share).text, when.text));
    return true;
}

static bool are_same_window(const struct expectation *a, const struct expectation *b) {
    return a->from == b->from && a->until == b->until &&
           strcmp(a->window != NULL ? a->window : "all", b->window != NULL ? b->window : "all") == 0;
}

static void add_closed_load(struct caveats *caveats, const struct run *run, uint32_t workload) {
    const struct expectation *told = NULL;
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        const struct expectation *goal = &run->scenario->expectations[i];
        const bool is_bound = goal->kind == EXPECT_METRIC && (phrase_ends_with(goal->subject, "availability") ||
                                                              phrase_ends_with(goal->subject, "nines"));
        if (is_bound && (told == NULL || !are_same_window(told, goal)) &&
            add_served_time(caveats, run, workload, goal)) {
            told = goal;
        }
    }
    if (run->scenario->expectation_count == 0 && cluster_occurrence_count(run->cluster) > 0) {
        add_served_time(caveats, run, workload, NULL);
    }
}

/* Latencies are those of successes, so a bound on them is easiest to keep for a system that fails. */
static void add_latency_of_survivors(struct caveats *caveats, const struct run *run) {
    const double most_served = 0.9;
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct expectation *goal = run->expectations[i].expectation;
        const char *latency = goal->kind == EXPECT_METRIC ? strstr(goal->subject, ".latency.") : NULL;
        if (latency == NULL || run->expectations[i].verdict != VERDICT_HOLDS) {
            continue;
        }
        struct window own;
        struct interval interval;
        const struct window *window = run_expectation_window(run, goal, &own, &interval);
        const struct phrase metric = phrase_of("%.*s.availability", (int)(latency - goal->subject), goal->subject);
        double served;
        if (window != NULL && measures_value(run->measures, metric.text, window, &served) && served < most_served) {
            add(caveats, phrase_of("%s leaves out the %s that fail.", goal->subject, phrase_share(1 - served).text));
            return;
        }
    }
}

/* A pass says much less about a check that nothing in the design enforces. */
static void add_unclaimed_pass(struct caveats *caveats, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (scenario->design != NULL || claimed_is_unknown(scenario)) {
        return;
    }
    struct text names = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct expectation *goal = run->expectations[i].expectation;
        if (goal->kind == EXPECT_CHECK && !goal->is_violated && run->expectations[i].verdict == VERDICT_HOLDS &&
            claimed_is_to_clients(goal->subject) && !claimed_holds(scenario, goal->subject)) {
            text_add(&names, "%s%s", count++ > 0 ? ", " : "", goal->subject);
        }
    }
    if (count > 0) {
        add(caveats,
            phrase_fill("{} {holds|hold} in this run, but the models do not claim {it|them} with these settings "
                        "and faults. `spacelike hunt --strict` tries other faults.",
                        names.bytes, count == 1, ""));
    }
    text_free(&names);
}

/* Systems of one product often meet the same gaps. */
static void add_product_gaps(struct caveats *caveats, const struct run *run, uint32_t system) {
    const struct phrase gaps = product_gaps_words(run, system);
    if (gaps.text[0] == '\0') {
        return;
    }
    const struct phrase words = phrase_of("n%s.", gaps.text + 1);
    for (uint32_t i = 0; i < caveats->count; i++) {
        if (strcmp(caveats->items[i].text, words.text) == 0) {
            return;
        }
    }
    add(caveats, words);
}

struct caveats caveats_of(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    struct caveats caveats = {0};
    add_start(&caveats, run);
    add_latency_of_survivors(&caveats, run);
    add_unclaimed_pass(&caveats, run);
    add_spared_clients(&caveats, scenario);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        add_election_timeout(&caveats, run, &scenario->systems[i]);
        add_product_gaps(&caveats, run, i);
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_unplaced_clients(&caveats, run, &scenario->workloads[i]);
        if (scenario->workloads[i].arrivals == ARRIVALS_CLOSED) {
            add_closed_load(&caveats, run, i);
        }
    }
    if (regions_are_estimated(&scenario->network)) {
        add(&caveats, phrase_of("round trips between regions are estimated, nine in ten within %d%%. To give measured "
                                "ones: spacelike explain regions",
                                CABLES_P90_ERROR_PERCENT));
    }
    return caveats;
}
