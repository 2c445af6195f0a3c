/* Learns which calls of a service occur together. A cache miss causes a query and a write to the cache, and each
 * endpoint has its own calls. If no simple rule describes that, the scenario lists the paths that requests take. */
#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/learn/traces/learning.h"

#include <stdlib.h>

enum { MOST_USES = 64, MOST_PATHS = 32 };

/* ---- Simple rules ---- */

static int compare_shares(const void *a, const void *b) {
    const double *one = a, *other = b;
    return (*one < *other) - (*one > *other);
}

/* How the calls of a visit depend on each other. Of three simple rules, this picks the one that best matches the
 * variance of the number of calls in the traces. */
static enum learned_shares nearest_rule(const struct learned_service *service) {
    double shares[256] = {0}, sum = 0, some = 0, independent = 0, nested = 0;
    uint32_t count = 0, served = service->calling;
    for (uint32_t i = 0; i < service->use_count; i++) {
        for (uint32_t k = 0; k < service->uses[i].counts.most && count < 256; k++) {
            double share = (double)service->uses[i].counts.with[k] / served;
            shares[count++] = share < 1 ? share : 1;
        }
    }
    qsort(shares, count, sizeof *shares, compare_shares);
    for (uint32_t i = 0; i < count; i++) {
        sum += shares[i];
        some += shares[i] < 1 ? shares[i] : 0;
        independent += shares[i] * (1 - shares[i]);
        nested += (2 * i + 1) * shares[i];
    }
    nested -= sum * sum;
    double seen = service->squares / served - sum * sum, exclusive = some * (1 - some);
    double off[] = {independent - seen, nested - seen, some <= 1 ? exclusive - seen : 1e9};
    enum learned_shares best = SHARES_INDEPENDENT;
    for (int i = 0; i < 3; i++) {
        off[i] = off[i] < 0 ? -off[i] : off[i];
        best = off[i] < 0.9 * off[best] && off[best] > 0.02 ? (enum learned_shares)i : best;
    }
    return best;
}

/* The share of the visits that would call exactly these services under the rule. */
static double share_under(const struct learned_service *service, enum learned_shares rule, uint64_t called) {
    double product = 1, least_called = 1, most_other = 0, optional = 0;
    uint32_t optional_called = 0;
    for (uint32_t i = 0; i < service->use_count; i++) {
        double share = (double)service->uses[i].counts.with[0] / service->calling;
        bool is_called = (called >> i & 1) != 0;
        product *= is_called ? share : 1 - share;
        least_called = is_called && share < least_called ? share : least_called;
        most_other = !is_called && share > most_other ? share : most_other;
        optional += share < 1 ? share : 0;
        optional_called += is_called && share < 1;
    }
    double share = rule == SHARES_INDEPENDENT ? product
                   : rule == SHARES_NESTED    ? least_called - most_other
                   : optional_called == 0     ? 1 - optional
                   : optional_called == 1     ? least_called
                                              : 0;
    return share > 0 ? share : 0;
}

/* Whether the rule gives each set of services the share that it has in the traces, within random variation. */
static bool describes(const struct learned_service *service, enum learned_shares rule) {
    for (uint32_t i = 0; i < service->path_count; i++) {
        double seen = 0, expected = service->calling * share_under(service, rule, service->paths[i].called);
        for (uint32_t k = 0; k < service->path_count; k++) {
            seen += service->paths[k].called == service->paths[i].called ? service->paths[k].visits : 0;
        }
        if ((seen > expected ? seen - expected : expected - seen) > 3 * maths_sqrt(seen)) {
            return false;
        }
    }
    return true;
}

/* ---- Paths ---- */

void learned_paths_free(struct learned_service *service) {
    for (uint32_t i = 0; i < service->path_count; i++) {
        for (uint32_t k = 0; k < service->use_count; k++) {
            free(service->paths[i].counts[k].with);
        }
        free(service->paths[i].counts);
    }
    free(service->paths);
    service->paths = NULL;
    service->path_count = 0;
}

/* Returns NULL if there are too many paths. */
static struct learned_path *path_at(struct learned_service *service, uint32_t operation, uint64_t called) {
    for (uint32_t i = 0; i < service->path_count; i++) {
        if (service->paths[i].operation == operation && service->paths[i].called == called) {
            return &service->paths[i];
        }
    }
    if (service->path_count > MOST_PATHS) {
        return NULL;
    }
    service->paths = memory_grow(service->paths, service->path_count, sizeof *service->paths);
    service->paths[service->path_count] = (struct learned_path){
        .operation = operation, .called = called, .counts = memory_new(service->use_count, sizeof(struct call_counts))};
    return &service->paths[service->path_count++];
}

/* The calls of one visit, by service. */
static void add_visit(const struct learning *learning, struct learned_service *service, uint32_t operation,
                      const struct sort_entry *calls, uint32_t count) {
    uint32_t counts[MOST_USES] = {0};
    uint64_t called = 0;
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t use = 0; use < service->use_count; use++) {
            if (service->uses[use].service == learning->service_of[(uint32_t)calls[i].key] - 1) {
                counts[use]++;
                called |= UINT64_C(1) << use;
            }
        }
    }
    struct learned_path *path = called != 0 ? path_at(service, operation, called) : NULL;
    if (path == NULL) {
        return;
    }
    path->visits++;
    for (uint32_t use = 0; use < service->use_count; use++) {
        for (uint32_t nth = 0; nth < counts[use]; nth++) {
            call_counts_add(&path->counts[use], nth);
        }
    }
}

/* Finds the paths of the services that are `wanted`, by index. */
static void find_paths(struct learning *learning, const struct sort_entry *calls, uint32_t count, const bool *wanted,
                       bool by_operation) {
    for (uint32_t from = 0, until; from < count; from = until) {
        for (until = from; until < count && calls[until].key >> 32 == calls[from].key >> 32; until++) {
        }
        const struct visit *caller = &learning->visits->items[calls[from].key >> 32];
        uint32_t service = learning->service_of[caller->service] - 1;
        if (wanted[service]) {
            add_visit(learning, &learning->learned.services[service], by_operation ? caller->operation : SPANS_NO_WORD,
                      calls + from, until - from);
        }
    }
}

static int compare_paths(const void *a, const void *b) {
    const struct learned_path *one = a, *other = b;
    return one->visits != other->visits   ? (one->visits < other->visits) - (one->visits > other->visits)
           : one->called != other->called ? (one->called > other->called) - (one->called < other->called)
                                          : (one->operation > other->operation) - (one->operation < other->operation);
}

/* ---- The choice ---- */

/* Whether the visits that call the service differ in how often they call it. */
static bool varies(const struct call_counts *counts) {
    return counts->with[counts->most - 1] < counts->with[0];
}

static enum learned_shares choose_shares(const struct learned_service *service) {
    uint32_t optional = 0, varying = 0;
    for (uint32_t i = 0; i < service->use_count; i++) {
        const struct call_counts *counts = &service->uses[i].counts;
        optional += varies(counts) || counts->with[0] < service->calling;
        varying += varies(counts);
    }
    if (optional <= 1) { /* a second call needs a first one */
        return varying > 0 ? SHARES_NESTED : SHARES_INDEPENDENT;
    }
    if (service->part == VISIT_ROUTER) {
        return SHARES_EXCLUSIVE;
    }
    enum learned_shares rule = nearest_rule(service);
    bool has_paths = service->path_count > 1 && service->path_count <= MOST_PATHS;
    return has_paths && (varying > 0 || !describes(service, rule)) ? SHARES_PATHS : rule;
}

/* Each entry of "uses" has a pool of its own, so paths would multiply the connections. */
static bool may_have_paths(const struct learned_service *service) {
    for (uint32_t i = 0; i < service->use_count; i++) {
        if (service->uses[i].waited > 0) {
            return false;
        }
    }
    return service->use_count > 1 && service->use_count <= MOST_USES;
}

void learn_shares(struct learning *learning, const struct sort_entry *calls, uint32_t count) {
    struct learned *learned = &learning->learned;
    bool *wanted = memory_new(learned->service_count, sizeof *wanted);
    for (uint32_t i = 0; i < learned->service_count; i++) {
        wanted[i] = may_have_paths(&learned->services[i]);
    }
    find_paths(learning, calls, count, wanted, true);
    for (uint32_t i = 0; i < learned->service_count; i++) { /* names may contain ids: try again without them */
        wanted[i] = learned->services[i].path_count > MOST_PATHS;
        if (wanted[i]) {
            learned_paths_free(&learned->services[i]);
        }
    }
    find_paths(learning, calls, count, wanted, false);
    for (uint32_t i = 0; i < learned->service_count; i++) {
        struct learned_service *service = &learned->services[i];
        service->shares = choose_shares(service);
        if (service->shares == SHARES_PATHS) {
            qsort(service->paths, service->path_count, sizeof *service->paths, compare_paths);
        } else {
            learned_paths_free(service);
        }
    }
    free(wanted);
}
