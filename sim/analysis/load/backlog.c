#include "sim/analysis/load/backlog.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/load/judged.h"
#include "sim/machine/work.h"
#include "sim/measure/messages/messages.h"
#include "sim/measure/systems/pending_items.h"
#include "sim/run/additions.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MOST_LOOKS = 200, LEAST_LOOKS = 20, QUARTERS = 4 };

static const double least_growth = 3;      /* items */
static const double deviations = 3;        /* of the noise, which growth has to exceed */
static const double doubt_when_full = 0.5; /* factor on the noise: growth is then likely, and needs less evidence */

struct gauge {
    double levels[MOST_LOOKS + 1]; /* the last one is for the looks after a burst */
    sim_time emptied;              /* the first of those looks at which it was as low as at the start; 0: none */
    sim_time last_wait;            /* end of the last wait, for items that are counted after the run */
    sim_time shortest_wait;        /* the shortest wait of such an item; 0: none has ended */
};

struct backlogs {
    const struct run *run;
    struct interval loaded;
    sim_time times[MOST_LOOKS];
    uint32_t looks, later_looks;
    /* By kind; then by table, by system, by system, one for all clients, and by system. */
    struct gauge *gauges[GAUGE_KIND_COUNT];
    uint32_t counts[GAUGE_KIND_COUNT];
    struct gauge waited; /* the sum of the times that the operations of GAUGE_CLIENTS have waited, in seconds */
    uint32_t *asked;     /* for load_under_way */
    uint64_t *log_ends;  /* by node, at the last look */
    uint64_t messages, dropped_messages;
};

/* ---- Looking ---- */

/* A workload is a peak that passes if another one goes on after it, for at least as long as it has lasted. */
static bool is_burst(const struct scenario *scenario, const struct workload_config *workload) {
    if (workload->until >= scenario->duration) {
        return false;
    }
    const struct load_dial dial = load_dial_of(scenario);
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        const sim_time until = it->until < scenario->duration ? it->until : scenario->duration;
        const bool goes_on = it->from < workload->until && until - workload->until >= workload->until - workload->from;
        if (it != workload && load_dial_turns(&dial, it) && goes_on) {
            return true;
        }
    }
    return false;
}

/* The time in which the workloads that make up the load all run; if there is none, the time in which any does. */
struct interval backlogs_time(const struct scenario *scenario) {
    const struct load_dial dial = load_dial_of(scenario);
    struct interval all = {scenario->warmup, scenario->duration}, any = {scenario->duration, 0};
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        if (load_dial_turns(&dial, workload) && !is_burst(scenario, workload)) {
            const sim_time from = workload_steady_from(workload);
            all.from = from > all.from ? from : all.from;
            all.until = workload->until < all.until ? workload->until : all.until;
            any.from = from < any.from ? from : any.from;
            any.until = workload->until > any.until ? workload->until : any.until;
        }
    }
    any.until = any.until < scenario->duration ? any.until : scenario->duration;
    return all.from < all.until ? all : any;
}

struct backlogs *backlogs_new(const struct run *run) {
    struct backlogs *backlogs = memory_new(1, sizeof *backlogs);
    backlogs->run = run;
    backlogs->loaded = backlogs_time(run->scenario);
    backlogs->counts[GAUGE_TABLE] = run->scenario->services.table_count;
    backlogs->counts[GAUGE_MESSAGES] = backlogs->counts[GAUGE_CORES] = run->scenario->system_count;
    backlogs->counts[GAUGE_CLIENTS] = 1;
    backlogs->counts[GAUGE_FOLLOWERS] = run->scenario->system_count;
    for (int kind = 0; kind < GAUGE_KIND_COUNT; kind++) {
        backlogs->gauges[kind] = memory_new(backlogs->counts[kind] + 1, sizeof(struct gauge));
    }
    backlogs->asked = memory_new(run->scenario->endpoint_count, sizeof *backlogs->asked);
    backlogs->log_ends = memory_new(run->scenario->node_count, sizeof *backlogs->log_ends);
    return backlogs;
}

void backlogs_carry(struct backlogs *backlogs, struct parcel *parcel) {
    parcel_carry(parcel, backlogs->times, sizeof backlogs->times);
    parcel_carry(parcel, &backlogs->looks, sizeof backlogs->looks);
    parcel_carry(parcel, &backlogs->later_looks, sizeof backlogs->later_looks);
    parcel_carry(parcel, &backlogs->waited, sizeof backlogs->waited);
    parcel_carry(parcel, &backlogs->messages, sizeof backlogs->messages);
    parcel_carry(parcel, &backlogs->dropped_messages, sizeof backlogs->dropped_messages);
    parcel_carry(parcel, backlogs->log_ends, backlogs->run->scenario->node_count * sizeof *backlogs->log_ends);
    for (int kind = 0; kind < GAUGE_KIND_COUNT; kind++) {
        parcel_carry(parcel, backlogs->gauges[kind], backlogs->counts[kind] * sizeof(struct gauge));
    }
}

struct backlogs *backlogs_copy(struct backlogs *backlogs) {
    struct backlogs *copy = backlogs_new(backlogs->run);
    struct text bytes = {0};
    backlogs_carry(backlogs, &(struct parcel){.out = &bytes});
    struct parcel parcel = parcel_open(bytes.bytes, bytes.length);
    backlogs_carry(copy, &parcel);
    text_free(&bytes);
    return copy;
}

void backlogs_free(struct backlogs *backlogs) {
    for (int kind = 0; kind < GAUGE_KIND_COUNT; kind++) {
        free(backlogs->gauges[kind]);
    }
    free(backlogs->asked);
    free(backlogs->log_ends);
    free(backlogs);
}

/* The entries that only the leader has. The level stays while no follower gets any: that is a fault, and not load. */
static void look_at_followers(struct backlogs *backlogs, uint32_t index, uint32_t look) {
    const struct cluster *cluster = backlogs->run->cluster;
    const struct system_config *system = cluster_system(cluster, index);
    const node_id leader = system->is_replicated ? cluster_leader(cluster, index) : NODE_NONE;
    uint64_t longest = 0;
    bool has_moved = false;
    for (node_id node = system->first_node; leader != NODE_NONE && node < system->first_node + system->nodes; node++) {
        const uint64_t end = cluster_log_end(cluster, node);
        if (node != leader && end > longest && cluster_can_talk(cluster, leader, node)) {
            longest = end;
            has_moved = end > backlogs->log_ends[node];
        }
        backlogs->log_ends[node] = end;
    }
    double *levels = backlogs->gauges[GAUGE_FOLLOWERS][index].levels;
    if (has_moved) {
        levels[look] = fmax(0, (double)cluster_log_end(cluster, leader) - (double)longest);
    } else if (look > 0) {
        levels[look] = levels[look - 1];
    }
}

/* The whole load is a burst if the run goes on for at least as long after it. */
static bool ends_early(const struct backlogs *backlogs) {
    const struct interval loaded = backlogs->loaded;
    return loaded.from < loaded.until && backlogs->run->scenario->duration - loaded.until >= loaded.until - loaded.from;
}

static sim_time next_later_look(const struct backlogs *backlogs) {
    const sim_time step = (backlogs->run->scenario->duration - backlogs->loaded.until) / (MOST_LOOKS + 1);
    const bool is_due = ends_early(backlogs) && step > 0 && backlogs->later_looks < MOST_LOOKS;
    return is_due ? backlogs->loaded.until + step * (backlogs->later_looks + 1) : SIM_NEVER;
}

/* Each look falls at an irregular moment of its interval, so that looks never keep step with periodic work. */
sim_time backlogs_next(const struct backlogs *backlogs) {
    const struct interval loaded = backlogs->loaded;
    const uint32_t look = backlogs->looks;
    const double within = (double)(hash_mix(look + 1) % 1024) / 1024;
    sim_time next = loaded.from + (sim_time)((double)(loaded.until - loaded.from) * (look + within) / MOST_LOOKS);
    if (look > 0 && next <= backlogs->times[look - 1]) {
        next = backlogs->times[look - 1] + 1;
    }
    if (backlogs->run->scenario->workload_count == 0) {
        return SIM_NEVER;
    }
    return look < MOST_LOOKS && next < loaded.until && backlogs->later_looks == 0 ? next : next_later_look(backlogs);
}

/* What waits at a paused node is no work that the system fails to finish: the others go on without it. */
static void read_levels(struct backlogs *backlogs, uint32_t look) {
    const struct run *run = backlogs->run;
    for (uint32_t table = 0; table < backlogs->counts[GAUGE_TABLE]; table++) {
        FOR_ADDITIONS(it, evidence_additions, table_level) {
            backlogs->gauges[GAUGE_TABLE][table].levels[look] = (*it)->table_level(run, table);
        }
    }
    for (uint32_t system = 0; system < backlogs->counts[GAUGE_CORES]; system++) {
        backlogs->gauges[GAUGE_CORES][system].levels[look] = 0;
        look_at_followers(backlogs, system, look);
    }
    for (node_id node = 0; node < cluster_node_count(run->cluster); node++) {
        if (!cluster_is_paused(run->cluster, node)) {
            backlogs->gauges[GAUGE_CORES][cluster_system_of(run->cluster, node)].levels[look] +=
                cluster_queue_line(run->cluster, node).waiting;
        }
    }
    backlogs->gauges[GAUGE_CLIENTS]->levels[look] = load_under_way(run->load, backlogs->asked);
    backlogs->waited.levels[look] = load_waited_s(run->load);
}

static void look_after_burst(struct backlogs *backlogs, sim_time now) {
    backlogs->later_looks++;
    read_levels(backlogs, MOST_LOOKS);
    for (uint32_t kind = 0; kind < GAUGE_KIND_COUNT; kind++) {
        for (struct gauge *it = backlogs->gauges[kind]; it < backlogs->gauges[kind] + backlogs->counts[kind]; it++) {
            it->emptied = it->emptied == 0 && it->levels[MOST_LOOKS] <= it->levels[0] ? now : it->emptied;
        }
    }
}

void backlogs_look(struct backlogs *backlogs) {
    const sim_time now = world_now(backlogs->run->world);
    if (now < backlogs_next(backlogs)) {
        return;
    }
    if (now < backlogs->loaded.until) {
        backlogs->times[backlogs->looks] = now;
        read_levels(backlogs, backlogs->looks++);
    } else if (ends_early(backlogs)) {
        look_after_burst(backlogs, now);
    }
}

void backlogs_follow(struct backlogs *backlogs, struct run *run) {
    assert(run == backlogs->run);
    while (backlogs_next(backlogs) != SIM_NEVER && !run->was_stopped && !world_is_stopped(run->world)) {
        run_until(run, backlogs_next(backlogs));
        backlogs_look(backlogs);
    }
}

/* ---- Messages ---- */

static uint32_t first_look_from(const struct backlogs *backlogs, sim_time time) {
    uint32_t low = 0, high = backlogs->looks;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (backlogs->times[middle] < time) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static void add_wait(const struct backlogs *backlogs, struct gauge *gauge, sim_time from, sim_time until) {
    gauge->last_wait = until > gauge->last_wait ? until : gauge->last_wait;
    if (until != SIM_NEVER && (gauge->shortest_wait == 0 || until - from < gauge->shortest_wait)) {
        gauge->shortest_wait = until - from + 1;
    }
    for (uint32_t look = first_look_from(backlogs, from); look < backlogs->looks && backlogs->times[look] < until;
         look++) {
        gauge->levels[look]++;
    }
}

static void count_published(void *context, uint32_t table, struct interval waited, bool is_dropped) {
    struct backlogs *backlogs = context;
    assert(table < backlogs->counts[GAUGE_TABLE]);
    backlogs->messages++;
    backlogs->dropped_messages += is_dropped;
    if (!is_dropped) {
        add_wait(backlogs, &backlogs->gauges[GAUGE_TABLE][table], waited.from, waited.until);
    }
}

bool backlogs_have_consumers(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].consumers.count > 0) {
            return true;
        }
    }
    return false;
}

static void count_sent(struct backlogs *backlogs) {
    const struct run *run = backlogs->run;
    if (!backlogs_have_consumers(run->scenario)) {
        return;
    }
    const struct messages *messages = measures_messages(run->measures);
    const struct operation *operations = load_judged(run->load)->operations;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        backlogs->messages++;
        backlogs->dropped_messages += fate->state == MESSAGE_LOST;
        if (fate->handled > 0 || fate->state == MESSAGE_WAITS) {
            add_wait(backlogs, &backlogs->gauges[GAUGE_MESSAGES][messages->groups[fate->group].system],
                     operations[fate->sent].invoked, fate->handled > 0 ? operations[fate->at].completed : SIM_NEVER);
        }
    }
}

/* Such as the posts that a feed has yet to push. */
static void count_pending(struct backlogs *backlogs) {
    const struct pending_items *all = measures_pending_items(backlogs->run->measures);
    for (uint32_t i = 0; i < all->count; i++) {
        const struct pending_item *it = &all->items[i];
        if (it->pending != 0) {
            add_wait(backlogs, &backlogs->gauges[GAUGE_MESSAGES][it->system], it->since,
                     (it->pending & ~it->settled) != 0 ? SIM_NEVER : it->last_settled);
        }
    }
}

/* ---- Calm time ---- */

static bool overlaps(struct interval step, sim_time from, sim_time until) {
    return from <= step.until && step.from < until;
}

static bool is_ramp_rising(const struct workload_config *workload, struct interval step) {
    for (uint32_t i = 1; i < workload->ramp_count; i++) {
        const struct ramp_point *before = &workload->ramp[i - 1], *after = &workload->ramp[i];
        if (after->factor > before->factor && overlaps(step, before->at, after->at)) {
            return true;
        }
    }
    return false;
}

static bool recurs(const struct fault_config *fault) {
    return fault->schedule == FAULT_RANDOM || (fault->schedule == FAULT_EVERY && fault->count == 0);
}

static bool is_lasting(const struct run *run, const struct fault_occurrence *occurrence) {
    const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
    return occurrence->end == SIM_NEVER && fault->length == SIM_NEVER && fault->drawn_length == NULL;
}

/* No fault or peak that passes is under way, and the load does not rise. */
static bool is_calm(const struct run *run, struct interval step) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        if (!recurs(&scenario->faults[occurrence->fault]) && !is_lasting(run, occurrence) &&
            overlaps(step, occurrence->start, occurrence->end)) {
            return false;
        }
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        const struct phase_config *phase = &scenario->phases[i];
        bool passes = phase->length < scenario->duration - phase->at;
        if (phase->rate != 1 && passes && overlaps(step, phase->at, phase->at + phase->length)) {
            return false;
        }
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        if (is_ramp_rising(it, step) || (overlaps(step, it->from, it->until) && is_burst(scenario, it))) {
            return false;
        }
    }
    return true;
}

/* A system has to keep up with what a lasting fault leaves of it. That can be seen if a quarter of the time remains. */
static sim_time last_lasting_fault(const struct backlogs *backlogs) {
    const struct run *run = backlogs->run;
    const sim_time latest = backlogs->loaded.until - (backlogs->loaded.until - backlogs->loaded.from) / QUARTERS;
    sim_time last = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        if (is_lasting(run, occurrence) && occurrence->start <= latest && occurrence->start > last) {
            last = occurrence->start;
        }
    }
    return last;
}

/* The looks that end a calm step. */
struct calm {
    uint32_t looks[MOST_LOOKS], count;
    double seconds;
};

static struct calm find_calm(const struct backlogs *backlogs) {
    struct calm calm = {.count = 0};
    for (uint32_t look = first_look_from(backlogs, last_lasting_fault(backlogs)) + 1; look < backlogs->looks; look++) {
        const struct interval step = {backlogs->times[look - 1], backlogs->times[look]};
        if (is_calm(backlogs->run, step)) {
            calm.looks[calm.count++] = look;
            calm.seconds += (double)(step.until - step.from) / 1e9;
        }
    }
    return calm;
}

/* ---- Growth ---- */

static double change_at(const struct gauge *gauge, uint32_t look) {
    return gauge->levels[look] - gauge->levels[look - 1];
}

/* By how much chance moves the level. A steady number n of items in progress varies by about the root of n. And each
 * gap in the calm time adds the difference between two looks. */
static double noise_of(const struct gauge *gauge, const struct calm *calm, double level) {
    double sum = 0, deviation = 0;
    uint32_t gaps = 0;
    for (uint32_t i = 0; i < calm->count; i++) {
        sum += change_at(gauge, calm->looks[i]);
        gaps += i > 0 && calm->looks[i] != calm->looks[i - 1] + 1;
    }
    for (uint32_t i = 0; i < calm->count; i++) {
        deviation += fabs(change_at(gauge, calm->looks[i]) - sum / calm->count) / calm->count;
    }
    return sqrt(fmax(level, 0) + (gaps + 1) * deviation * deviation);
}

/* Items a second; 0 if the backlog does not grow. It grows if it rises clearly in the last three quarters of the calm
 * time, and if two thirds of a clear rise remain without the quarter in which it rises most. The lowest and highest
 * levels of quarters are compared, because bursts and work in batches do not change these. */
static double growth_of(const struct gauge *gauge, const struct calm *calm, bool is_full) {
    assert(calm->count >= QUARTERS);
    double lowest[QUARTERS] = {INFINITY, INFINITY, INFINITY, INFINITY};
    double highest[QUARTERS] = {-INFINITY, -INFINITY, -INFINITY, -INFINITY};
    double level = gauge->levels[calm->looks[0] - 1]; /* as if there were only calm time */
    double left = INFINITY;                           /* the true lowest level in the last quarter */
    for (uint32_t i = 0; i < calm->count; i++) {
        const uint32_t look = calm->looks[i], quarter = i * QUARTERS / calm->count;
        level += change_at(gauge, look);
        lowest[quarter] = fmin(lowest[quarter], level);
        highest[quarter] = fmax(highest[quarter], level);
        if (quarter == QUARTERS - 1) {
            left = fmin(left, gauge->levels[look]);
        }
    }
    const double second = lowest[2] - lowest[1], third = lowest[3] - lowest[2], fourth = highest[3] - highest[2];
    const double growth = second + third + fourth;
    const double noise = noise_of(gauge, calm, lowest[1]) * (is_full ? doubt_when_full : 1);
    const bool is_clear = fmin(growth, left) >= fmax(least_growth, deviations * noise);
    const bool goes_on = growth - fmax(second, fmax(third, fourth)) >= (deviations - 1) * noise;
    return is_clear && goes_on ? growth / (calm->seconds * (QUARTERS - 1) / QUARTERS) : 0;
}

/* The rise in the calm steps from `first` to before `end`. Its variance is that of a random walk with such steps. */
struct rise {
    double items, variance;
};

static struct rise rise_of(const struct gauge *gauge, const struct calm *calm, uint32_t first, uint32_t end) {
    assert(first < end && end <= calm->count);
    struct rise rise = {0};
    for (uint32_t i = first; i < end; i++) {
        rise.items += change_at(gauge, calm->looks[i]);
    }
    for (uint32_t i = first; i < end; i++) {
        const double deviation = change_at(gauge, calm->looks[i]) - rise.items / (end - first);
        rise.variance += deviation * deviation;
    }
    return rise;
}

/* No stable queue wanders further than a random walk. And an overload adds the same in each second, whereas a system
 * that only fills up to its steady level adds less and less. But so does an overload that begins to shed work. */
static bool is_rise_clear(const struct gauge *gauge, const struct calm *calm, double shed_share) {
    const double much_shed = 0.05;
    const double least_kept = 0.8; /* of the early rise; retries and batches bend that of an overload a little */
    const uint32_t half = (calm->count - calm->count / QUARTERS) / 2, middle = calm->count - half;
    const struct rise early = rise_of(gauge, calm, middle - half, middle);
    const struct rise late = rise_of(gauge, calm, middle, calm->count);
    const double noise = sqrt(early.variance + late.variance);
    const bool slows_down = late.items + noise < least_kept * early.items;
    return early.items + late.items >= deviations * noise && (!slows_down || shed_share > much_shed);
}

static double sum_of_quarter(const struct gauge *gauge, const struct calm *calm, uint32_t quarter) {
    double sum = 0;
    for (uint32_t i = 0; i < calm->count; i++) {
        sum += i * QUARTERS / calm->count == quarter ? gauge->levels[calm->looks[i]] : 0;
    }
    return sum;
}

/* More operations are also open if more happen to arrive. In a backlog, each of them waits longer, by the same factor
 * (Little's law). Half of that rise is enough. */
static bool do_waits_grow(const struct backlogs *backlogs, const struct calm *calm) {
    const struct gauge *open = backlogs->gauges[GAUGE_CLIENTS];
    const double early = sum_of_quarter(open, calm, 1), late = sum_of_quarter(open, calm, QUARTERS - 1);
    const double early_s = sum_of_quarter(&backlogs->waited, calm, 1);
    const double late_s = sum_of_quarter(&backlogs->waited, calm, QUARTERS - 1);
    if (early_s <= 0 || late <= 0) {
        return true;
    }
    return (late_s / late) / (early_s / early) - 1 >= (late / early - 1) / 2;
}

/* The growth of all items, even if only a share of them is judged. */
static double whole_growth(const struct run *run, enum gauge_kind kind, uint32_t index, double growth) {
    const bool is_sampled =
        kind == GAUGE_MESSAGES || (kind == GAUGE_TABLE && run->scenario->services.tables[index].is_topic);
    return is_sampled && load_is_sampled(run->load) ? growth / load_judged_share(run->load) : growth;
}

static struct backlog_growth find_shed_work(const struct backlogs *backlogs) {
    const struct load_ended ended = load_ended(backlogs->run->load);
    const double failed = (double)(ended.fail + ended.unknown), requests = failed + (double)ended.ok;
    const double messages = (double)backlogs->messages;
    const double failed_share = failed / fmax(requests, 1);
    const double dropped_share = (double)backlogs->dropped_messages / fmax(messages, 1);
    if (dropped_share > failed_share) {
        return (struct backlog_growth){.shed_share = dropped_share, .shed_of = messages};
    }
    return (struct backlog_growth){.shed_share = failed_share, .shed_of = requests};
}

/* A backlog also rises until the first items are done. So the time that shows growth is several times theirs. */
static bool is_long_enough(const struct backlogs *backlogs, enum gauge_kind kind, const struct gauge *gauge,
                           const struct calm *calm) {
    const struct measures *measures = backlogs->run->measures;
    double shortest_s = gauge->last_wait == 0      ? 0
                        : gauge->shortest_wait > 0 ? (double)gauge->shortest_wait / 1e9
                                                   : (double)INFINITY;
    if (kind == GAUGE_CLIENTS && !measures_shortest_latency(measures, &shortest_s)) {
        const struct load_ended ended = load_ended(backlogs->run->load);
        shortest_s = ended.fail + ended.unknown > 0 ? 0 : (double)INFINITY;
    }
    return QUARTERS * shortest_s <= calm->seconds;
}

/* 0: it is not, or the system has shed work instead. */
static sim_time find_worked_off(const struct gauge *gauge, double shed_share) {
    const double little_shed = 0.01;
    const sim_time at = gauge->last_wait > gauge->emptied ? gauge->last_wait : gauge->emptied;
    return gauge->emptied > 0 && at != SIM_NEVER && shed_share <= little_shed ? at : 0;
}

struct backlog_growth backlogs_find_growth(struct backlogs *backlogs, bool is_full) {
    const struct calm calm = find_calm(backlogs);
    FOR_ADDITIONS(it, evidence_additions, each_message) {
        (*it)->each_message(backlogs->run, count_published, backlogs);
    }
    count_sent(backlogs);
    count_pending(backlogs);
    struct backlog_growth found = find_shed_work(backlogs);
    for (uint32_t kind = 0; kind < GAUGE_KIND_COUNT && calm.count >= LEAST_LOOKS; kind++) {
        for (uint32_t i = 0; i < backlogs->counts[kind] && !found.is_clear; i++) {
            const struct gauge *gauge = &backlogs->gauges[kind][i];
            const double growth = growth_of(gauge, &calm, is_full);
            const bool grows = growth > 0 && (kind != GAUGE_CLIENTS || do_waits_grow(backlogs, &calm));
            const bool is_of_messages = kind == GAUGE_TABLE || kind == GAUGE_MESSAGES;
            const double shed_share = is_of_messages
                                          ? (double)backlogs->dropped_messages / fmax((double)backlogs->messages, 1)
                                          : found.shed_share;
            const sim_time worked_off_at = grows ? find_worked_off(gauge, shed_share) : 0;
            found.is_clear = grows && is_rise_clear(gauge, &calm, found.shed_share) &&
                             is_long_enough(backlogs, (enum gauge_kind)kind, gauge, &calm);
            if (found.is_clear || (grows && found.per_second == 0)) {
                found.per_second = whole_growth(backlogs->run, (enum gauge_kind)kind, i, growth);
                found.kind = (enum gauge_kind)kind;
                found.index = i;
                found.worked_off_at = worked_off_at;
                found.is_of_cores = kind == GAUGE_CORES;
            }
        }
    }
    return found;
}

static double mean_level(const struct gauge *gauge, uint32_t first, uint32_t count) {
    double level = 0;
    for (uint32_t look = first; look < first + count; look++) {
        level += gauge->levels[look] / count;
    }
    return level;
}

double backlogs_last_level(const struct backlogs *backlogs, const struct backlog_growth *growth) {
    assert(growth->per_second > 0);
    const uint32_t count = backlogs->looks / QUARTERS;
    return mean_level(&backlogs->gauges[growth->kind][growth->index], backlogs->looks - count, count);
}

bool backlogs_have_risen(const struct backlogs *backlogs) {
    const uint32_t count = backlogs->looks / QUARTERS;
    for (uint32_t kind = 0; kind < GAUGE_KIND_COUNT; kind++) {
        for (uint32_t i = 0; i < backlogs->counts[kind]; i++) {
            const double early = mean_level(&backlogs->gauges[kind][i], 0, count);
            const double late = mean_level(&backlogs->gauges[kind][i], backlogs->looks - count, count);
            if (late - early >= fmax(least_growth, sqrt(early))) {
                return true;
            }
        }
    }
    return false;
}
