#include "sim/measure/clients/recovery.h"

#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/load/quota.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/value.h"

#include <assert.h>
#include <stdlib.h>

static constexpr sim_time overdue_by = SIM_SECOND;

/* Tells the bad requests of an outage from the usual ones, by Page's cumulative sum (Continuous Inspection Schemes,
 * 1954). It weighs the usual share against its square root. A run has a false alarm less than once in a hundred. */
struct detector {
    double up, down, score, threshold; /* `up` is 0 if no request is usually bad, and below 0 if all are */
    bool is_alarmed;                   /* by the last request */
    uint32_t troubled;
    sim_time troubled_at; /* when the last such request began */
    sim_time served_at;   /* the first success since; SIM_NEVER: there is none */
    sim_time asked_at;    /* when that request began */
};

struct followed_group {
    struct request_group before; /* with its counts before the loss */
    sim_time normal_sum;         /* of the latencies of its good requests then */
    uint32_t normal_count;
    uint32_t later, asked;  /* requests since the loss; and those that have ended, or are bad */
    sim_time longest_delay; /* of a good request, beyond what is normal */
    uint32_t aborts;        /* in a row */
    sim_time first_abort;
    struct detector usual, lenient;
};

struct groups {
    struct followed_group *items;
    uint32_t count, capacity;
};

/* ---- Bad requests ---- */

static struct detector detector_for(double share, uint32_t requests) {
    struct detector detector = {.up = share >= 1 ? -1 : 0, .served_at = SIM_NEVER};
    if (share > 0 && share < 1) {
        const double raised = maths_sqrt(share);
        detector.up = maths_log(raised / share);
        detector.down = maths_log((1 - share) / (1 - raised));
        detector.threshold = 5 + maths_log(1.0 + requests);
        detector.score = detector.threshold / 2; /* trouble is likeliest right after the loss */
    }
    return detector;
}

static void detect(struct detector *it, const struct operation *request, bool is_bad, bool is_answered) {
    it->score = is_bad ? it->score + it->up : it->score > it->down ? it->score - it->down : 0;
    it->is_alarmed = is_bad && it->up >= 0 && (it->is_alarmed || it->score >= it->threshold);
    if (it->is_alarmed) {
        it->score = it->threshold / 2;
        it->troubled++;
        it->troubled_at = request->invoked;
        it->served_at = SIM_NEVER;
    }
    if (is_answered && request->completed < it->served_at) {
        it->served_at = request->completed;
        it->asked_at = request->invoked;
    }
}

/* A compare-and-set that finds another value, and a request over its quota, get the reply that they should. */
static bool is_answered(const struct measures *measures, const struct operation *it) {
    return it->completed != SIM_NEVER &&
           (it->outcome == OUTCOME_OK || operation_is_left_out(it) || measures_is_served(measures, it));
}

/* Beyond what is normal. */
static sim_time delay_of(const struct measures *measures, const struct followed_group *group,
                         const struct operation *it) {
    const sim_time latency = (it->completed == SIM_NEVER ? measures->evidence.ended : it->completed) - it->invoked;
    return latency - (group->normal_count > 0 ? group->normal_sum / group->normal_count : 0);
}

/* True: it is bad. A conflict is no sign of an outage, unless nothing else gets through. Call it for a group's requests
 * in their order. */
static bool take_request(const struct measures *measures, struct followed_group *group, const struct operation *it) {
    constexpr uint32_t most_aborts = 4;
    const bool is_aborted = it->offset == OPERATION_ABORTED;
    group->first_abort = group->aborts == 0 ? it->invoked : group->first_abort;
    group->aborts = is_aborted ? group->aborts + 1 : 0;
    const bool is_blocked = group->aborts > most_aborts && it->invoked - group->first_abort > overdue_by;
    const bool has_failed = it->completed != SIM_NEVER && !is_answered(measures, it) && (!is_aborted || is_blocked);
    return has_failed || delay_of(measures, group, it) > overdue_by;
}

/* ---- Groups ---- */

static bool is_same_kind(const struct request_group *one, const struct request_group *other) {
    return one->kind == other->kind && one->endpoint == other->endpoint && one->workload == other->workload;
}

static bool is_same_group(const struct request_group *one, const struct request_group *other) {
    return one->place == other->place && one->home == other->home && is_same_kind(one, other);
}

/* nullptr: the operation is no request of the load. */
static struct followed_group *find_group(const struct measures *measures, struct groups *groups,
                                         const struct operation *it) {
    const struct cluster_config *config = cluster_configuration(measures->cluster);
    const struct workload_config *workload = &measures->evidence.config->workloads[it->workload];
    const bool is_load = it->invoked < workload->until; /* an audit follows it */
    if (!is_load || it->process >= config->client_count || it->offset == OPERATION_NOT_SENT ||
        !evidence_is_counted(&measures->evidence, it->kind, it->workload)) {
        return nullptr;
    }
    const struct request_group wanted = {.workload = it->workload,
                                         .kind = it->kind,
                                         .endpoint = workload->endpoint_mix_count > 0 ? it->offset : 0,
                                         .place = config->client_regions[it->process],
                                         .home =
                                             workload->probes.are_by_home ? keys_home_of(&workload->keys, it->key) : 0};
    for (uint32_t i = 0; i < groups->count; i++) {
        if (is_same_group(&groups->items[i].before, &wanted)) {
            return &groups->items[i];
        }
    }
    groups->items = memory_reserve(groups->items, groups->count, &groups->capacity, sizeof *groups->items);
    groups->items[groups->count] = (struct followed_group){.before = wanted};
    return &groups->items[groups->count++];
}

/* Finds what is normal before the loss, and counts the requests that were bad in `counted`. */
static struct groups list_groups(const struct measures *measures, sim_time loss, struct interval counted) {
    const struct history *all = measures_all_operations(measures);
    struct groups groups = {};
    for (const struct operation *it = all->operations; it < all->operations + all->count; it++) {
        struct followed_group *group = find_group(measures, &groups, it);
        if (group != nullptr && it->completed < loss && is_answered(measures, it)) {
            group->normal_sum += it->completed - it->invoked;
            group->normal_count++;
        } else if (group != nullptr && it->completed >= loss) {
            group->later++;
        }
    }
    for (const struct operation *it = all->operations; it < all->operations + all->count && it->invoked < counted.until;
         it++) {
        struct followed_group *group = find_group(measures, &groups, it);
        if (group != nullptr && it->invoked >= counted.from && it->completed <= counted.until) {
            group->before.asked++;
            group->before.bad += take_request(measures, group, it);
        }
    }
    return groups;
}

static struct usual_failures counts_of(const struct groups *groups) {
    struct usual_failures counts = {memory_new(groups->count + 1, sizeof *counts.items), groups->count};
    for (uint32_t i = 0; i < groups->count; i++) {
        counts.items[i] = groups->items[i].before;
    }
    return counts;
}

struct usual_failures recovery_count_failures(const struct measures *measures, sim_time from) {
    const struct groups groups = list_groups(measures, from, (struct interval){from, SIM_NEVER});
    const struct usual_failures counts = counts_of(&groups);
    free(groups.items);
    return counts;
}

/* A small group may have been lucky. So it begins with one bad request, among as many as its kind needs for one. */
static double usual_share(const struct usual_failures *usual, const struct request_group *group, double unseen) {
    double asked = unseen, bad = unseen, own_asked = 0, own_bad = 0;
    for (uint32_t i = 0; i < usual->count; i++) {
        const struct request_group *it = &usual->items[i];
        asked += is_same_kind(it, group) ? it->asked : 0;
        bad += is_same_kind(it, group) ? it->bad : 0;
        own_asked += is_same_group(it, group) ? it->asked : 0;
        own_bad += is_same_group(it, group) ? it->bad : 0;
    }
    if (bad == 0) {
        return 0;
    }
    const double own = (own_bad + 1) / (own_asked + asked / bad);
    return unseen > 0 && bad / asked > own ? bad / asked : own;
}

static void follow_groups(const struct measures *measures, struct groups *groups, const struct usual_failures *usual,
                          struct interval time) {
    constexpr double unseen = 3; /* bad requests that a sample without any does not rule out */
    const struct usual_failures before = counts_of(groups);
    for (struct followed_group *it = groups->items; it < groups->items + groups->count; it++) {
        it->usual = detector_for(usual_share(usual, &it->before, 0), it->later);
        it->lenient = detector_for(usual_share(&before, &it->before, unseen), it->later);
    }
    free(before.items);
    const struct history *all = measures_all_operations(measures);
    for (const struct operation *it = all->operations; it < all->operations + all->count && it->invoked < time.until;
         it++) {
        struct followed_group *group = it->completed >= time.from ? find_group(measures, groups, it) : nullptr;
        const bool is_trouble = group != nullptr && take_request(measures, group, it);
        if (group != nullptr && !is_trouble && delay_of(measures, group, it) > group->longest_delay) {
            group->longest_delay = delay_of(measures, group, it);
        }
        if (is_trouble || (group != nullptr && it->completed != SIM_NEVER)) {
            group->asked++;
            detect(&group->usual, it, is_trouble, is_answered(measures, it));
            detect(&group->lenient, it, is_trouble, is_answered(measures, it));
        }
    }
}

/* ---- All groups ---- */

static sim_time time_of(const struct followed_group *group, const struct detector *detector, sim_time loss) {
    if (detector->troubled == 0) {
        return group->longest_delay;
    }
    return detector->served_at == SIM_NEVER ? SIM_NEVER : detector->served_at - loss;
}

static void raise_to(sim_time *most, sim_time time) {
    *most = time > *most ? time : *most;
}

static void add_group(const struct measures *measures, const struct followed_group *group, sim_time loss,
                      struct loss_recovery *all) {
    const struct workload_config *workload = &measures->evidence.config->workloads[group->before.workload];
    const bool is_lost = load_lost_at(measures->cluster, group->before.place) != SIM_NEVER;
    if ((is_lost && !workload->reconnect.moves) || (group->asked == 0 && workload->until <= loss)) {
        return;
    }
    if (group->asked == 0) {
        all->has_untried = true;
        all->untried = group->before;
        return;
    }
    const struct detector *it = &group->usual;
    const sim_time time = time_of(group, it, loss), ended = measures->evidence.ended;
    const bool is_back = it->troubled > 0 && time != SIM_NEVER;
    const sim_time untested_from = it->troubled_at > loss ? it->troubled_at : loss;
    assert(time >= 0);
    raise_to(&all->between_requests,
             is_back && it->asked_at > untested_from ? time - (it->asked_at - untested_from) : time);
    const bool has_moved = is_back && workload->reconnect.moves && (is_lost || workload->policy.local_only) &&
                           time >= workload->reconnect.after;
    const sim_time after_move = has_moved ? time - workload->reconnect.after : time;
    raise_to(&all->without_reconnect, workload->reconnect.is_assumed ? after_move : time);
    raise_to(&all->of_service, has_moved && after_move <= 2 * overdue_by ? 0 : time);
    raise_to(&all->without_scattered, time_of(group, &group->lenient, loss));
    all->has_trouble |= it->troubled > 0;
    if (!all->is_known || time > all->time) {
        all->is_known = true;
        all->time = time;
        all->watched = (workload->until < ended ? workload->until : ended) - loss;
        all->troubled_share = (double)it->troubled / group->asked;
        all->slowest = group->before;
    }
}

static void demand_kind(const struct groups *groups, struct request_group kind, struct loss_recovery *all) {
    for (uint32_t i = 0; i < groups->count; i++) {
        if (is_same_kind(&groups->items[i].before, &kind)) {
            return;
        }
    }
    all->has_untried = true;
    all->untried = kind;
}

/* The operations of other mixes are parts, or lead to other kinds. */
static void add_workload(const struct groups *groups, const struct workload_config *workload, uint32_t index,
                         sim_time loss, struct loss_recovery *all) {
    const struct workload_description *kind = &workload_kinds[workload->kind];
    const bool has_plain_mix =
        kind->family == FAMILY_REGISTERS && kind->fixed_mix == nullptr && !workload->read_modify_write;
    for (uint32_t i = 0; i < OPERATION_COUNT && has_plain_mix && workload->until > loss; i++) {
        if (workload->mix[i] > 0) {
            demand_kind(groups, (struct request_group){index, i, .place = CONFIG_NO_REGION}, all);
        }
    }
    for (uint32_t i = 0; i < workload->endpoint_mix_count && workload->until > loss; i++) {
        if (workload->endpoint_mix[i] > 0) {
            demand_kind(groups, (struct request_group){index, OP_REQUEST, i + 1, .place = CONFIG_NO_REGION}, all);
        }
    }
    bool is_served = !workload->probes.are_sent, is_asked = workload_is_light(workload);
    for (const struct followed_group *it = groups->items; it < groups->items + groups->count; it++) {
        is_served |= it->before.workload == index && it->normal_count > 0;
        is_asked |= it->before.workload == index && it->before.asked > 0;
    }
    all->is_unserved |= is_asked && !is_served;
}

struct loss_recovery loss_recovery(const struct measures *measures, const struct usual_failures *usual,
                                   sim_time until) {
    const struct measures_config *config = measures->evidence.config;
    const sim_time loss = loss_moment(measures);
    struct loss_recovery all = {};
    if (loss == SIM_NEVER || (config->is_lean && config->needs != NEEDS_ALL)) {
        return all;
    }
    struct groups groups = list_groups(measures, loss, (struct interval){0, loss - 1});
    follow_groups(measures, &groups, usual, (struct interval){loss, until});
    for (uint32_t i = 0; i < groups.count; i++) {
        add_group(measures, &groups.items[i], loss, &all);
    }
    for (uint32_t i = 0; i < config->workload_count; i++) {
        add_workload(&groups, &config->workloads[i], i, loss, &all);
    }
    const struct history *history = measures_all_operations(measures);
    all.requests = history->count;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < loss; i++) {
        all.requests_before += history->operations[i].invoked >= loss - LOAD_BEFORE_LOSS;
    }
    free(groups.items);
    return all;
}

bool value_rto(const struct query *query, double *value) {
    const struct loss_recovery recovery = loss_recovery(query->measures, &(struct usual_failures){}, SIM_NEVER);
    *value = (double)recovery.time / 1e9;
    return query->is_all && recovery.is_known && recovery.time != SIM_NEVER;
}
