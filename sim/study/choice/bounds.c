#include "sim/study/choice/bounds.h"

#include "sim/judge/pacelc.h"
#include "sim/measure/metric_name.h"
#include "sim/study/choice/home_candidates.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define ROUNDING 1e-9
#define HANDOVER_S 5.0 /* after a fault, the preferred leader is back within this time */

/* ---- Scores ---- */

double score_stale(const struct variant *variant, double measured) {
    const double least = 1e-6;
    return fmax(measured, variant->is_never_stale ? 0 : least);
}

static bool is_better_by(const struct score *one, const struct score *other, double margin) {
    const double factor = 1 - margin;
    return one->time_s[ACCESS_READ] < factor * other->time_s[ACCESS_READ] ||
           one->time_s[ACCESS_WRITE] < factor * other->time_s[ACCESS_WRITE] || one->stale < factor * other->stale ||
           one->served > (1 + margin) * other->served || one->nodes < other->nodes ||
           (!one->has_outage && other->has_outage);
}

bool score_stands_out(const struct score *one, const struct score *other) {
    return is_better_by(one, other, SCORE_CLEARLY);
}

bool score_beats(const struct score *one, const struct score *other) {
    return !is_better_by(other, one, ROUNDING) && score_stands_out(one, other);
}

static double mean_of(const double *weights, const double *values) {
    double sum = 0, total = 0;
    for (uint32_t home = 0; home < SEARCH_MOST_HOMES; home++) {
        if (weights[home] > 0) {
            sum += weights[home] * values[home];
            total += weights[home];
        }
    }
    return total > 0 ? sum / total : 0;
}

double score_weigh(const struct search_problem *problem, enum access access, const double by_home[SEARCH_MOST_HOMES]) {
    return mean_of(problem->shares[access], by_home);
}

double score_time(const struct score *score, double weight_of_reads) {
    return weight_of_reads * score->time_s[ACCESS_READ] + (1 - weight_of_reads) * score->time_s[ACCESS_WRITE];
}

double problem_read_share(const struct search_problem *problem) {
    double share = 0;
    for (uint32_t home = 0; home < problem->homes.count; home++) {
        share += problem->shares[ACCESS_READ][home];
    }
    return share;
}

/* ---- Times ---- */

static double least_of(const struct dist *times) {
    return dist_is_constant(times) ? dist_mean(times) / 1e9 : 0;
}

static double one_way(const struct search_problem *problem, uint32_t from, uint32_t to) {
    return problem->one_way_s[from * problem->sample->network.region_count + to];
}

static double round_trip(const struct search_problem *problem, uint32_t a, uint32_t b) {
    return one_way(problem, a, b) + one_way(problem, b, a);
}

/* Until a node has the replies of its nearest quorum, and for a write those of all holders of read leases. */
static double quorum_time(const struct search_problem *problem, const struct candidate *candidate, uint32_t asker,
                          enum access access) {
    double times[CANDIDATE_MOST_NODES] = {0};
    for (uint32_t node = 0; node < candidate->variant->nodes; node++) {
        const double time =
            node == asker ? 0 : round_trip(problem, candidate->regions[asker], candidate->regions[node]);
        uint32_t at = node;
        for (; at > 0 && times[at - 1] > time; at--) {
            times[at] = times[at - 1];
        }
        times[at] = time;
    }
    double time = times[candidate->variant->quorums[access] - 1];
    for (uint32_t left = access == ACCESS_WRITE ? candidate_holders(problem, candidate) : 0; left != 0;
         left &= left - 1) {
        const uint32_t holder = (uint32_t)__builtin_ctz(left);
        time = holder == asker ? time
                               : fmax(time, round_trip(problem, candidate->regions[asker], candidate->regions[holder]));
    }
    return time + candidate->variant->syncs[access] * least_of(&problem->sample->systems[0].disk_sync);
}

static bool needs_leader(const struct variant *variant, enum access access) {
    return variant->has_leader && (access == ACCESS_WRITE || variant->read_path != DESIGN_READS_NEARBY);
}

static double time_through(const struct search_problem *problem, const struct candidate *candidate, uint32_t client,
                           uint32_t entry, enum access access) {
    const uint32_t leader = candidate->regions[0], first = candidate->regions[entry];
    const double there = round_trip(problem, client, first);
    if (!needs_leader(candidate->variant, access) || entry == 0) {
        return there + quorum_time(problem, candidate, entry, access);
    }
    assert(access == ACCESS_READ); /* a follower asks the leader about it; a write goes to the leader itself */
    return there + round_trip(problem, first, leader) + quorum_time(problem, candidate, 0, access);
}

double bounds_time(const struct search_problem *problem, const struct candidate *candidate, uint32_t home,
                   enum access access) {
    const uint32_t client = problem->homes.items[home];
    if (candidate->variant->homes_survive != FAILURE_USUAL) {
        return home_least_time(problem, candidate->variant, client, access);
    }
    if (candidate->variant->read_path == DESIGN_READS_AT_LEADER ||
        (candidate->variant->has_leader && access == ACCESS_WRITE)) {
        return time_through(problem, candidate, client, 0, access);
    }
    double nearest = INFINITY, least = INFINITY;
    for (uint32_t node = 0; node < candidate->variant->nodes; node++) {
        const double time = one_way(problem, client, candidate->regions[node]);
        nearest = time < nearest ? time : nearest;
    }
    for (uint32_t node = 0; node < candidate->variant->nodes; node++) {
        if (problem->has_own_route || one_way(problem, client, candidate->regions[node]) <= nearest) {
            const double time = time_through(problem, candidate, client, node, access);
            least = time < least ? time : least;
        }
    }
    return least;
}

/* ---- Cuts ---- */

/* Whether clients are served while `cut` is cut off: by their side, outside or inside it, and by their access. */
struct cut_service {
    bool serves[2][ACCESS_COUNT];
};

static struct cut_service service_in(const struct search_problem *problem, const struct candidate *candidate,
                                     uint32_t cut) {
    const struct variant *variant = candidate->variant;
    if (variant->homes_survive != FAILURE_USUAL) {
        const bool serves_inside = variant->homes_survive == FAILURE_OF_ZONE && problem->unit == FAILURE_OF_REGION;
        return (struct cut_service){{{true, true}, {serves_inside, serves_inside}}};
    }
    const uint32_t inside = candidate_nodes_in(problem, candidate, cut), reached[] = {variant->nodes - inside, inside};
    const int leader_side = network_is_within(&problem->sample->network, candidate->regions[0], cut);
    struct cut_service service;
    for (int side = 0; side < 2; side++) {
        for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
            const uint32_t of_leader = side == leader_side ? variant->staying_quorum : variant->electing_quorum;
            const bool relies_on_leader = needs_leader(variant, access) || variant->has_holders;
            service.serves[side][access] = reached[side] >= (relies_on_leader ? of_leader : variant->quorums[access]);
        }
    }
    return service;
}

bool bounds_can_serve(const struct search_problem *problem, const struct candidate *candidate, uint32_t cut,
                      uint32_t client, enum access access) {
    return service_in(problem, candidate, cut).serves[search_is_within(problem, client, cut)][access];
}

bool bounds_survive_node(const struct search_problem *problem, const struct variant *variant) {
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        const uint32_t needed = needs_leader(variant, access) ? variant->electing_quorum : variant->quorums[access];
        for (uint32_t home = 0; needed >= variant->nodes && home < problem->homes.count; home++) {
            if (problem->shares[access][home] > 0) {
                return false;
            }
        }
    }
    return true;
}

bool bounds_allow_failover(const struct search_problem *problem, const struct candidate *candidate) {
    if (candidate->variant->homes_survive != FAILURE_USUAL) {
        return home_allows_failover(problem, candidate->variant);
    }
    /* A cut demands nothing for the clients that it hits, but they outlive a single node. */
    if (problem->failover > 0 && !bounds_survive_node(problem, candidate->variant)) {
        return false;
    }
    for (uint32_t node = 0; node < candidate->variant->nodes && problem->failover > 0; node++) {
        const uint32_t cut = search_unit_of(problem, candidate->regions[node]);
        const struct cut_service service = service_in(problem, candidate, cut);
        for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
            for (uint32_t home = 0; !service.serves[0][access] && home < problem->homes.count; home++) {
                const bool are_only_users = problem->survives_loss && search_region_share(problem, cut) > 1 - ROUNDING;
                if (problem->shares[access][home] > 0 &&
                    (are_only_users || !search_is_within(problem, problem->homes.items[home], cut))) {
                    return false;
                }
            }
        }
    }
    return true;
}

static double most_served(const struct search_problem *problem, const struct candidate *candidate) {
    double served = 0;
    for (uint32_t i = 0; i < problem->cuts.count; i++) {
        const struct cut_service service = service_in(problem, candidate, problem->cuts.items[i]);
        for (uint32_t home = 0; home < problem->homes.count; home++) {
            const bool *serves = service.serves[network_is_within(&problem->sample->network, problem->homes.items[home],
                                                                  problem->cuts.items[i])];
            served += serves[ACCESS_READ] * problem->shares[ACCESS_READ][home] +
                      serves[ACCESS_WRITE] * problem->shares[ACCESS_WRITE][home];
        }
    }
    return served / problem->cuts.count;
}

/* ---- Goals ---- */

/* A goal about the reads or the writes of all workloads, or of one. */
struct goal_subject {
    enum access access;
    const char *figure;              /* "latency.p99" */
    double rates[SEARCH_MOST_HOMES]; /* of the requests that it covers */
    bool is_steady;                  /* these rates hold throughout the run */
    double deadline_s;               /* the longest */
};

static bool find_subject(const struct search_problem *problem, const struct expectation *goal,
                         struct goal_subject *subject) {
    const struct scenario *scenario = problem->sample;
    const struct metric_name metric = metric_name_of(goal->subject);
    const char *name = metric.own;
    const bool is_read = metric.first == METRIC_READ;
    if (goal->kind != EXPECT_METRIC || (!is_read && metric.first != METRIC_WRITE) ||
        goal->scope.keys == SCOPE_KEYS_OF_HOME) {
        return false;
    }
    *subject = (struct goal_subject){.access = is_read ? ACCESS_READ : ACCESS_WRITE,
                                     .figure = name + strcspn(name, ".") + 1,
                                     .is_steady = scenario->phase_count == 0};
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if (metric.owner_length == 0 || metric_is_owned_by(goal->subject, it->name)) {
            search_add_rates(problem, it, it->mix[is_read ? OP_READ : OP_WRITE], subject->rates);
            subject->is_steady &= it->arrivals != ARRIVALS_CLOSED && it->ramp_count == 0 &&
                                  it->from <= scenario->warmup && it->until >= scenario->duration;
            subject->deadline_s = fmax(subject->deadline_s, (double)it->policy.deadline / 1e9);
        }
    }
    for (uint32_t home = 0; home < problem->homes.count && goal->scope.places != NULL; home++) {
        subject->rates[home] *= goal->scope.places[problem->homes.items[home]];
    }
    return true;
}

static bool is_in(const struct expectation *goal, const char *windows) {
    return goal->until == 0 && text_has_word(windows, goal->window != NULL ? goal->window : "all");
}

static double measured_s(const struct scenario *scenario) {
    return (double)(scenario->duration - scenario->warmup) / 1e9;
}

/* The region that the scenario's only fault cuts off, once and within the measured time; else CONFIG_NO_REGION. */
static uint32_t only_cut(const struct scenario *scenario) {
    const struct fault_config *fault = scenario->faults;
    if (scenario->fault_count != 1 || fault->kind != FAULT_PARTITION || fault->form != PARTITION_ISOLATE) {
        return CONFIG_NO_REGION;
    }
    const bool is_timed = fault->schedule == FAULT_ONCE && !fault_is_random(fault) && fault->on.message == NULL &&
                          fault->at >= scenario->warmup && fault->length <= scenario->duration - fault->at;
    const bool is_region = fault->groups[0].count == 1 && fault->groups[0].members[0].kind == SELECT_REGION;
    return is_timed && is_region ? fault->groups[0].members[0].index : CONFIG_NO_REGION;
}

/* The share of a goal's window in which the design certainly works as it was set up. */
static double undisturbed_share(const struct search_problem *problem, const struct candidate *candidate,
                                const struct expectation *goal) {
    const struct scenario *scenario = problem->sample;
    if (scenario->fault_count == 0 || !is_in(goal, "all normal connected")) {
        return scenario->fault_count == 0;
    }
    const struct variant *variant = candidate->variant;
    const uint32_t cut = only_cut(scenario);
    double calm_s = measured_s(scenario), window_s = calm_s;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        calm_s = fmin(calm_s, (double)(scenario->faults[i].at - scenario->warmup) / 1e9);
    }
    if (cut != CONFIG_NO_REGION) {
        const double connected_s = window_s - (double)scenario->faults[0].length / 1e9;
        const bool keeps_leader =
            !variant->has_leader || bounds_can_serve(problem, candidate, cut, candidate->regions[0], ACCESS_WRITE);
        calm_s = fmax(calm_s, connected_s - (keeps_leader ? 0 : HANDOVER_S));
        window_s = is_in(goal, "all") ? window_s : connected_s;
    }
    return calm_s > 0 ? calm_s / window_s : 0;
}

/* A lower bound of a goal's latency, if `sure` of its requests take at least `times`. `*home` is the one that
 * decides. A region's share of the requests varies from run to run, so each bound leaves a margin. */
static double least_latency(const struct goal_subject *subject, const double *times, double sure, uint32_t *home) {
    static const struct {
        const char *figure;
        double slower; /* share of the requests that must be at least that slow */
    } tails[] = {{"latency.p50", 0.56},
                 {"latency.p90", 0.14},
                 {"latency.p99", 0.025},
                 {"latency.p999", 0.01},
                 {"latency.max", 0.01}};
    double needed = 1 - ROUNDING, least = 0;
    for (size_t i = 0; i < sizeof tails / sizeof tails[0] && subject->is_steady; i++) {
        needed = strcmp(subject->figure, tails[i].figure) == 0 ? tails[i].slower : needed;
    }
    for (uint32_t i = 0; i < SEARCH_MOST_HOMES; i++) {
        double is_slower[SEARCH_MOST_HOMES];
        if (subject->rates[i] <= 0 || times[i] <= least) {
            continue;
        }
        for (uint32_t other = 0; other < SEARCH_MOST_HOMES; other++) {
            is_slower[other] = times[other] >= times[i];
        }
        if (sure * mean_of(subject->rates, is_slower) >= needed) {
            least = times[i];
            *home = i;
        }
    }
    const bool is_mean = subject->is_steady && strcmp(subject->figure, "latency.mean") == 0;
    return is_mean ? fmax(least, 0.9 * sure * mean_of(subject->rates, times)) : least;
}

/* An upper bound of a goal's availability, if the regions with `fails` are not served during the scenario's only cut.
 * Requests of its last deadline may succeed afterwards, and a lease may cover its start. */
static double most_availability(const struct scenario *scenario, const struct expectation *goal,
                                const struct goal_subject *subject, const double *fails) {
    const double margin = 0.8, lease_s = 1.5, length_s = (double)scenario->faults[0].length / 1e9;
    const bool is_of_cut = is_in(goal, pacelc_windows[PACELC_PARTITION]) || is_in(goal, scenario->faults[0].name);
    if (!subject->is_steady || (!is_of_cut && !is_in(goal, "all"))) {
        return 1;
    }
    const double failing_s = fmax(length_s - subject->deadline_s - (subject->access == ACCESS_READ ? lease_s : 0), 0);
    return 1 - margin * mean_of(subject->rates, fails) * failing_s / (is_of_cut ? length_s : measured_s(scenario));
}

static bool limits_latency(const struct expectation *goal, const struct goal_subject *subject) {
    return goal->has_high && metric_name_of(subject->figure).first == METRIC_LATENCY;
}

static bool limits_availability(const struct scenario *scenario, const struct expectation *goal,
                                const struct goal_subject *subject) {
    return goal->has_low && strcmp(subject->figure, "availability") == 0 && only_cut(scenario) != CONFIG_NO_REGION;
}

double goal_miss(const struct expectation *goal, double value) {
    if (expectation_allows(goal, value)) {
        return 0;
    }
    double bound = goal->has_equal ? goal->equal : goal->low;
    bound = goal->has_high && value > goal->high ? goal->high : bound;
    return fmin(fabs(value - bound) / fmax(fabs(value), fabs(bound)), 1);
}

/* `times` are by access and home. */
static double least_miss(const struct search_problem *problem, const struct candidate *candidate,
                         const struct expectation *goal, double times[ACCESS_COUNT][SEARCH_MOST_HOMES]) {
    const struct scenario *scenario = problem->sample;
    struct goal_subject subject;
    if (goal->kind != EXPECT_METRIC || !find_subject(problem, goal, &subject)) {
        return 0;
    }
    if (limits_latency(goal, &subject)) {
        const double *own = times[subject.access];
        uint32_t home = 0;
        for (uint32_t i = 0; i < problem->homes.count; i++) {
            if (subject.rates[i] > 0 && own[i] >= subject.deadline_s) { /* all these requests fail */
                return 1;
            }
        }
        const double least = least_latency(&subject, own, undisturbed_share(problem, candidate, goal), &home);
        return least > goal->high * (1 + ROUNDING) ? goal_miss(goal, least) : 0;
    }
    if (limits_availability(scenario, goal, &subject)) {
        double fails[SEARCH_MOST_HOMES] = {0};
        for (uint32_t home = 0; home < problem->homes.count; home++) {
            fails[home] =
                !bounds_can_serve(problem, candidate, only_cut(scenario), problem->homes.items[home], subject.access);
        }
        const double most = most_availability(scenario, goal, &subject, fails);
        return most < goal->low ? goal_miss(goal, most) : 0;
    }
    return 0;
}

struct closed_forms bounds_of(const struct search_problem *problem, const struct candidate *candidate) {
    struct closed_forms forms = {.score = {.stale = score_stale(candidate->variant, 0),
                                           .served = most_served(problem, candidate),
                                           .nodes = candidate_count_machines(candidate)}};
    double times[ACCESS_COUNT][SEARCH_MOST_HOMES] = {{0}};
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        double slowest_s = 0, means[SEARCH_MOST_HOMES] = {0};
        for (uint32_t home = 0; home < problem->homes.count; home++) {
            times[access][home] = problem->shares[access][home] > 0 ? bounds_time(problem, candidate, home, access) : 0;
            slowest_s = times[access][home] > slowest_s ? times[access][home] : slowest_s;
            means[home] = candidate->variant->homes_survive == FAILURE_USUAL
                              ? times[access][home]
                              : home_mean_time(problem, candidate->variant, home, access, (double)NAN, (double)NAN);
        }
        forms.score.time_s[access] = score_weigh(problem, access, means);
        forms.slowest_s += slowest_s;
    }
    for (uint32_t i = 0; i < problem->sample->expectation_count; i++) {
        forms.miss += least_miss(problem, candidate, &problem->sample->expectations[i], times);
    }
    return forms;
}

/* ---- Physics ---- */

static const char *home_name(const struct search_problem *problem, uint32_t home) {
    return problem->sample->network.regions[problem->homes.items[home]];
}

/* A second copy must be in another region, so a message must leave the client's region, and one must return. */
static double shortest_way_out(const struct search_problem *problem, uint32_t client) {
    const struct network_config *network = &problem->sample->network;
    double out = INFINITY, back = INFINITY;
    for (uint32_t other = 0; other < network->region_count; other++) {
        if (network_region_of(network, other) != network_region_of(network, client)) {
            out = fmin(out, one_way(problem, client, other));
            back = fmin(back, one_way(problem, other, client));
        }
    }
    return isinf(out) ? 0 : out + back;
}

static struct phrase limit_of_writes(const struct search_problem *problem, const struct expectation *goal,
                                     const struct goal_subject *subject) {
    const struct scenario *scenario = problem->sample;
    const bool must_survive = problem->failover > 0 && problem->unit == FAILURE_OF_REGION &&
                              (problem->demands_freshness || problem->demands_durability);
    double values[SEARCH_MOST_HOMES] = {0}, others[SEARCH_MOST_HOMES] = {0};
    if (limits_latency(goal, subject) && must_survive) {
        uint32_t slowest = 0;
        for (uint32_t home = 0; home < problem->homes.count; home++) {
            values[home] = shortest_way_out(problem, problem->homes.items[home]);
        }
        if (least_latency(subject, values, 1, &slowest) > goal->high && values[slowest] > goal->high) {
            return phrase_of("A write that survives the loss of a region takes at least %s from %s.",
                             phrase_seconds(values[slowest]).text, home_name(problem, slowest));
        }
    }
    if (limits_availability(scenario, goal, subject) && problem->demands_freshness && !home_are_keys_apart(problem)) {
        for (uint32_t home = 0; home < problem->homes.count; home++) {
            values[home] = search_is_within(problem, problem->homes.items[home], only_cut(scenario));
            others[home] = 1 - values[home];
        }
        if (fmax(most_availability(scenario, goal, subject, values),
                 most_availability(scenario, goal, subject, others)) < goal->low) {
            return phrase_of("If both sides of a partition take writes, neither can answer a read that is certainly "
                             "fresh (the CAP theorem).");
        }
    }
    return (struct phrase){""};
}

/* Whether the goal fails if this home alone is too slow. */
static bool is_decided_by(const struct goal_subject *subject, uint32_t home) {
    double is_slow[SEARCH_MOST_HOMES] = {0};
    is_slow[home] = 1;
    return least_latency(subject, is_slow, 1, &home) >= 1;
}

/* A fresh read and a write must meet at some node, and each waits for that node's reply. */
static struct phrase limit_of_both(const struct search_problem *problem, const struct expectation *goal,
                                   const struct goal_subject *subject, const struct expectation *partner) {
    struct goal_subject other;
    if (!problem->demands_freshness || home_are_keys_apart(problem) || !limits_latency(goal, subject) ||
        !find_subject(problem, partner, &other) || other.access == subject->access ||
        !limits_latency(partner, &other)) {
        return (struct phrase){""};
    }
    for (uint32_t i = 0; i < problem->homes.count * problem->homes.count; i++) {
        const uint32_t a = i / problem->homes.count, b = i % problem->homes.count;
        const uint32_t from = problem->homes.items[a], to = problem->homes.items[b];
        double least = round_trip(problem, from, to);
        for (uint32_t via = 0; via < problem->sample->network.region_count; via++) {
            least = fmin(least, round_trip(problem, from, via) + round_trip(problem, via, to));
        }
        if (least > goal->high + partner->high && is_decided_by(subject, a) && is_decided_by(&other, b)) {
            const bool is_read = subject->access == ACCESS_READ;
            return phrase_of("In each of these designs, a fresh read in %s and a write in %s together take at least "
                             "%s; the goals allow %s.",
                             home_name(problem, is_read ? a : b), home_name(problem, is_read ? b : a),
                             phrase_seconds(least).text, phrase_seconds(goal->high + partner->high).text);
        }
    }
    return (struct phrase){""};
}

struct phrase bounds_physical_limit(const struct search_problem *problem, uint64_t goals) {
    const struct scenario *scenario = problem->sample;
    struct phrase limit = {""};
    for (uint32_t i = 0; i < scenario->expectation_count && i < 64 && limit.text[0] == '\0'; i++) {
        const struct expectation *goal = &scenario->expectations[i];
        struct goal_subject subject;
        if ((goals >> i & 1) == 0 || !find_subject(problem, goal, &subject)) {
            continue;
        }
        limit = subject.access == ACCESS_WRITE ? limit_of_writes(problem, goal, &subject) : limit;
        for (uint32_t other = 0; other < scenario->expectation_count && limit.text[0] == '\0'; other++) {
            limit = limit_of_both(problem, goal, &subject, &scenario->expectations[other]);
        }
    }
    if (limit.text[0] == '\0' && problem->failover > 0 && problem->unit == FAILURE_OF_REGION &&
        problem->demands_freshness && problem->cuts.count == 2 && problem->hosts.count == 2 &&
        !problem->has_own_placement) {
        return phrase_of("With two regions, a design that is never stale can survive the loss of only one of them; a "
                         "third region can break the tie.");
    }
    return limit;
}
