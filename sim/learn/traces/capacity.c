/* Learns a service's capacity: its nodes, their cores, and the time that a request needs on a core. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/learning.h"

#include <stdlib.h>

/* ---- Nodes ---- */

static void count_nodes(struct learning *learning) {
    const struct visits *visits = learning->visits;
    uint32_t count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        bool is_router = learning_service(learning, visit->service)->part == VISIT_ROUTER;
        if ((!visit->is_repeated || visit->is_error) && !is_router) {
            learning->order[count++] =
                (struct sort_entry){.key = (uint64_t)visit->service << 32 | visit->node, .what = i};
        }
    }
    sort_entries(learning->order, learning->spare, count);
    double squares = 0;
    for (uint32_t i = 0, begin = 0; i < count; i++) {
        bool is_last = i + 1 == count || learning->order[i + 1].key != learning->order[i].key;
        if (!is_last) {
            continue;
        }
        struct learned_service *service = learning_service(learning, (uint32_t)(learning->order[i].key >> 32));
        double here = i + 1 - begin, all = service->visits;
        squares += all > 1 ? here * (here - 1) / (all * (all - 1)) : 1; /* probability that two visits share a node */
        service->nodes_seen++;
        begin = i + 1;
        if (begin == count || learning->order[begin].key >> 32 != learning->order[i].key >> 32) {
            service->nodes = 1 / squares < service->nodes_seen ? (uint32_t)(1 / squares + 0.5) : service->nodes_seen;
            squares = 0;
        }
    }
}

/* ---- Cores ---- */

/* `events` are the starts and ends of a node's busy intervals, in order. Returns the largest number of overlapping
 * intervals, and records for each interval how many others were open at its start. */
static uint32_t count_together(const struct sort_entry *events, uint32_t count, uint32_t *others) {
    uint32_t now = 0, most = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t index = (uint32_t)(events[i].what >> 1);
        bool is_begin = (events[i].what & 1) != 0;
        if (is_begin) {
            others[index] = now++;
            most = now > most ? now : most;
        } else {
            now--;
        }
    }
    return most;
}

/* Events of one node, in order of time; at the same time, ends come first. */
static void count_at_nodes(struct learning *learning, uint32_t *others) {
    const struct visits *visits = learning->visits;
    uint32_t count = 2 * visits->busy_count;
    struct sort_entry *events = memory_new(count, sizeof *events), *spare = memory_new(count, sizeof *spare);
    for (uint32_t i = 0; i < visits->busy_count; i++) {
        events[2 * i] = (struct sort_entry){.key = sort_key_of(visits->busy[i].until), .what = 2 * (uint64_t)i};
        events[2 * i + 1] = (struct sort_entry){.key = sort_key_of(visits->busy[i].from), .what = 2 * (uint64_t)i + 1};
    }
    /* The sort is stable: by kind, then by time, then by node. */
    for (uint32_t pass = 0; pass < 3; pass++) {
        for (uint32_t i = 0; i < count; i++) {
            const struct busy *busy = &visits->busy[events[i].what >> 1];
            const struct visit *visit = &visits->items[busy->visit];
            bool is_begin = (events[i].what & 1) != 0;
            events[i].key = pass == 0   ? is_begin
                            : pass == 1 ? sort_key_of(is_begin ? busy->from : busy->until)
                                        : (uint64_t)visit->service << 32 | visit->node;
        }
        sort_entries(events, spare, count);
    }
    for (uint32_t i = 0, begin = 0; i < count; i++) {
        if (i + 1 == count || events[i + 1].key != events[i].key) {
            struct learned_service *service = learning_service(learning, (uint32_t)(events[i].key >> 32));
            uint32_t most = count_together(events + begin, i + 1 - begin, others);
            service->cores = most > service->cores ? most : service->cores;
            begin = i + 1;
        }
    }
    free(events);
    free(spare);
}

/* ---- Service times of other systems' traces ----
 *
 * Their spans do not separate work from waiting for a core. But a visit that overlaps with few others does not wait. So
 * we look for the number of overlapping visits at which visits start to take longer. That is the number of cores, and
 * the visits with fewer overlaps show the service time. */

enum { MOST_OTHERS = 256, LEAST_VISITS = 30 };

struct crowd { /* visits that overlapped with the same number of others */
    double sum;
    uint32_t count;
};

/* Whether the time of this visit between its calls counts as work. */
static bool shows_work(const struct visit *visit) {
    return !visit->is_exact && !visit->is_unseen && (visit->part == VISIT_WHOLE || visit->part == VISIT_NODE);
}

static sim_time own_time(const struct visit *visit) {
    return visit->until - visit->from - visit->in_calls - visit->connecting;
}

/* A visit that makes more calls often works longer, too. This is a least-squares fit of work against calls. */
struct line {
    double count, calls, work, calls_squared, work_squared, products; /* sums */
    bool has_parallel;
};

static void line_add(struct line *line, const struct visit *visit) {
    double calls = visit->calls, work = (double)own_time(visit);
    line->count++;
    line->calls += calls;
    line->work += work;
    line->calls_squared += calls * calls;
    line->work_squared += work * work;
    line->products += calls * work;
}

/* The work for each reply; 0 unless the calls explain at least half of the variance of the work. */
static sim_time line_slope(const struct line *line) {
    if (line->count < LEAST_VISITS || line->has_parallel) {
        return 0;
    }
    double of_calls = line->calls_squared - line->calls * line->calls / line->count;
    double of_work = line->work_squared - line->work * line->work / line->count;
    double both = line->products - line->calls * line->work / line->count;
    if (of_calls < 1 || both <= 0 || both * both < of_calls * of_work / 2) {
        return 0;
    }
    double slope = both / of_calls, most = line->work / line->calls;
    return (sim_time)(slope < most ? slope : most);
}

static bool is_alone(struct learning *learning, const struct visit *visit, uint32_t met) {
    const struct learned_service *service = learning_service(learning, visit->service);
    return shows_work(visit) && !visit->is_repeated && (!service->is_limited || met < service->cores);
}

/* `met` gives, for each visit, the largest number of other visits that overlapped with it. */
static void add_work(struct learning *learning, const uint32_t *met) {
    const struct visits *visits = learning->visits;
    struct line *lines = memory_new(learning->spans->words.count, sizeof *lines);
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (is_alone(learning, visit, met[i])) {
            line_add(&lines[visit->service], visit);
        }
        if (visit->is_parallel && visit->caller != NO_VISIT) {
            lines[visits->items[visit->caller].service].has_parallel = true;
        }
    }
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (is_alone(learning, visit, met[i])) {
            struct learned_service *service = learning_service(learning, visit->service);
            sim_time per_reply = line_slope(&lines[visit->service]), rest = own_time(visit) - per_reply * visit->calls;
            durations_add(&service->work, rest > 0 ? rest : 0);
            if (per_reply > 0 && service->reply_work.count == 0) {
                durations_add(&service->reply_work, per_reply);
            }
            service->alone += service->is_limited;
        }
    }
    free(lines);
}

static uint32_t find_limit(const struct crowd *crowds, uint32_t most) {
    double sum = 0;
    uint32_t count = 0;
    for (uint32_t others = 0; others < most; others++) {
        const struct crowd *crowd = &crowds[others];
        const struct crowd *next = &crowds[others + 1];
        double usual = count > 0 ? sum / count : 0;
        bool is_slower = crowd->count >= LEAST_VISITS && next->count >= LEAST_VISITS && count >= LEAST_VISITS &&
                         crowd->sum / crowd->count > 1.2 * usual && next->sum / next->count > 1.4 * usual;
        if (is_slower) {
            return others;
        }
        sum += crowd->sum;
        count += crowd->count;
    }
    return 0;
}

static void learn_work(struct learning *learning, const uint32_t *others) {
    const struct visits *visits = learning->visits;
    for (uint32_t i = 0; i < visits->wait_count; i++) {
        learning_service(learning, visits->items[visits->waits[i].visit].service)->is_limited = true;
    }
    uint32_t services = learning->learned.service_count;
    struct crowd *crowds = memory_new((uint64_t)services * (MOST_OTHERS + 1), sizeof *crowds);
    uint32_t *met = memory_new(visits->count, sizeof *met); /* by visit: peak number of overlapping visits */
    for (uint32_t i = 0; i < visits->busy_count; i++) {
        uint32_t *most = &met[visits->busy[i].visit];
        *most = others[i] > *most ? others[i] : *most;
    }
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (shows_work(visit) && met[i] <= MOST_OTHERS) {
            uint32_t service = learning->service_of[visit->service] - 1;
            struct crowd *crowd = &crowds[(uint64_t)service * (MOST_OTHERS + 1) + met[i]];
            crowd->sum += (double)own_time(visit);
            crowd->count++;
        }
    }
    for (uint32_t i = 0; i < services; i++) {
        struct learned_service *service = &learning->learned.services[i];
        uint32_t limit = find_limit(&crowds[(uint64_t)i * (MOST_OTHERS + 1)], MOST_OTHERS);
        if (limit > 0 && !service->is_exact) {
            service->cores = limit;
            service->is_limited = true;
        }
    }
    add_work(learning, met);
    free(met);
    free(crowds);
}

/* A round handles its replies on the cores of its caller. */
static void lend_cores(struct learning *learning) {
    const struct visits *visits = learning->visits;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (visit->part == VISIT_ROUND) {
            const struct learned_service *caller = learning_service(learning, visits->items[visit->caller].service);
            struct learned_service *round = learning_service(learning, visit->service);
            round->cores = caller->cores * caller->nodes;
            round->is_limited = caller->is_limited;
        }
    }
}

void learn_capacity(struct learning *learning) {
    uint32_t *others = memory_new(learning->visits->busy_count, sizeof *others);
    count_nodes(learning);
    count_at_nodes(learning, others);
    learn_work(learning, others);
    lend_cores(learning);
    free(others);
}
