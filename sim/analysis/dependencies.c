#include "sim/analysis/dependencies.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/caller/node_calls.h"
#include "sim/run/checks/claimed.h"

#include <assert.h>
#include <stdlib.h>

/* What a call does to one key or message. */
struct access {
    uint32_t system;
    enum operation_kind kind;
    uint64_t key, session, sequence;
    int64_t value, expected, result;
    sim_time began, ended, lifetime; /* `ended` is SIM_NEVER unless it has succeeded */
    bool is_part, is_conditional, is_refused, has_failed, is_resent, is_repeat;
};

struct call_log {
    const struct cluster *cluster;
    struct access *accesses;
    uint32_t count, capacity;
    uint32_t *firsts; /* by call: its first access */
    uint32_t call_count, call_capacity;
};

/* ---- Recording ---- */

static void add_access(struct call_log *log, struct access access) {
    log->accesses = memory_reserve(log->accesses, log->count, &log->capacity, sizeof *log->accesses);
    log->accesses[log->count++] = access;
}

static void on_begin(void *context, uint32_t number, uint32_t system, const struct request *request) {
    struct call_log *log = context;
    assert(number == log->call_count);
    log->firsts = memory_reserve(log->firsts, log->call_count, &log->call_capacity, sizeof *log->firsts);
    log->firsts[log->call_count++] = log->count;
    struct access access = {.system = system,
                            .kind = request->kind,
                            .key = request->key,
                            .session = request->session,
                            .sequence = request->sequence,
                            .value = request->value,
                            .expected = request->expected,
                            .began = world_now(cluster_world(log->cluster)),
                            .ended = SIM_NEVER,
                            .lifetime = request->lifetime,
                            .is_conditional = request->version != 0};
    if (request->kind != OP_TRANSACTION && request->kind != OP_ACKNOWLEDGE) {
        add_access(log, access);
        return;
    }
    uint32_t count;
    const struct operation_part *parts = cluster_parts(log->cluster, request->value, &count);
    for (uint32_t i = 0; i < count; i++) {
        access.is_conditional |= parts[i].kind == OP_CAS;
    }
    for (const struct operation_part *it = parts; it < parts + count; it++) {
        access.is_part = true;
        access.kind = it->kind == OP_CAS ? OP_WRITE : it->kind; /* the whole transaction has the condition */
        access.kind = request->kind == OP_ACKNOWLEDGE && it->kind != OP_HANDLE ? OP_ACKNOWLEDGE : access.kind;
        access.key = it->key;
        access.value = it->value;
        add_access(log, access);
    }
}

static void on_end(void *context, uint32_t number, bool is_resent, const struct reply *reply) {
    struct call_log *log = context;
    const uint32_t first = log->firsts[number],
                   end = number + 1 < log->call_count ? log->firsts[number + 1] : log->count;
    uint32_t count = 0;
    const struct operation_part *parts =
        first < end && log->accesses[first].is_part ? cluster_parts(log->cluster, reply->value, &count) : nullptr;
    for (uint32_t i = first; i < end; i++) {
        struct access *it = &log->accesses[i];
        const bool is_void = it->is_part && it->is_conditional && reply->status == REPLY_OK && reply->value == 0;
        const bool has_result = !is_void && (!it->is_part || it->kind != OP_READ || i - first < count);
        it->is_resent = is_resent;
        it->has_failed = reply->status == REPLY_FAIL;
        it->is_refused = it->has_failed || (is_void && !is_resent);
        it->ended = reply->status == REPLY_OK && has_result ? world_now(cluster_world(log->cluster)) : SIM_NEVER;
        it->result = !it->is_part ? reply->value : i - first < count ? parts[i - first].value : 0;
    }
}

struct call_log *call_log_new(void) {
    return memory_new(1, sizeof(struct call_log));
}

void call_log_watch(struct call_log *log, struct run *run) {
    log->cluster = run->cluster;
    node_calls_watch(run->cluster, (struct node_call_watcher){log, on_begin, on_end});
}

void call_log_free(struct call_log *log) {
    free(log->accesses);
    free(log->firsts);
    free(log);
}

/* ---- What an access says ---- */

static bool adds_element(const struct access *it) {
    return it->kind == OP_APPEND || it->kind == OP_PUT;
}

static bool may_have_changed(const struct access *it) {
    const bool has_failed_cas = it->kind == OP_CAS && it->ended != SIM_NEVER && it->result == 0;
    const bool changes = it->kind == OP_WRITE || it->kind == OP_CAS || it->kind == OP_INCREMENT || adds_element(it);
    return changes && !it->is_refused && !has_failed_cas;
}

/* A repeated call gets the first one's reply, which says nothing about the time of the repetition. */
static bool has_changed(const struct access *it) {
    const bool is_certain = it->is_part ? it->kind != OP_INCREMENT : !it->is_conditional || it->kind == OP_CAS;
    return may_have_changed(it) && it->ended != SIM_NEVER && !it->is_repeat && is_certain;
}

static int64_t written_value(const struct access *it) {
    return it->kind == OP_INCREMENT ? it->result : it->value;
}

/* The value that the key had when the access came. False: its reply does not show that. */
static bool has_seen(const struct access *it, int64_t *value) {
    const bool reads = it->kind == OP_READ || it->kind == OP_ELEMENTS;
    *value = reads ? it->result : it->kind == OP_CAS ? it->expected : it->result - it->value;
    const bool compares = has_changed(it) && !it->is_conditional && (it->kind == OP_CAS || it->kind == OP_INCREMENT);
    return compares || (reads && it->ended != SIM_NEVER && !it->is_repeat);
}

/* ---- One key ---- */

struct key_changes {
    const struct cluster *cluster;
    const struct access **items; /* in the order in which they began */
    uint32_t count;
};

/* False also if the list is unknown. */
static bool lacks_element(const struct cluster *cluster, int64_t list, int64_t wanted) {
    for (int64_t element; list != 0;) {
        if (!cluster_list(cluster, list, &list, &element) || element == wanted) {
            return false;
        }
    }
    return true;
}

/* Whether a key that has `value` at the time `at` certainly lacks the effect of this change. */
static bool is_missing(const struct key_changes *changes, const struct access *change, int64_t value, sim_time at) {
    if (adds_element(change) ? !lacks_element(changes->cluster, value, change->value)
                             : value == written_value(change)) {
        return false;
    }
    bool is_older = value == 0 || adds_element(change);
    for (uint32_t i = 0; i < changes->count && changes->items[i]->began < at; i++) {
        const struct access *it = changes->items[i];
        const bool is_before = it->ended < change->began;
        const bool has_expired = it->lifetime > 0 && it->lifetime <= at - it->began && value == 0;
        const bool explains = adds_element(change) ? !adds_element(it) : written_value(it) == value;
        if (!is_before && (explains || has_expired)) {
            return false;
        }
        is_older |= explains;
    }
    return is_older;
}

/* The acknowledged change that began last, of those that ended before this time; nullptr: none. */
static const struct access *find_latest(const struct key_changes *changes, uint32_t count, sim_time before) {
    while (count > 0 && (!has_changed(changes->items[count - 1]) || changes->items[count - 1]->ended >= before)) {
        count--;
    }
    return count > 0 ? changes->items[count - 1] : nullptr;
}

static bool is_lost(const struct run *run, const struct key_changes *changes, const struct access *change,
                    const int64_t *finals, uint32_t final_count) {
    for (uint32_t i = 0; i < final_count; i++) {
        if (!is_missing(changes, change, finals[i], world_now(run->world) + 1)) {
            return false;
        }
    }
    return final_count > 0;
}

static void keep_first(struct breach *first, struct breach found) {
    if (first->kind == BREACH_NONE || found.acknowledged < first->acknowledged) {
        *first = found;
    }
}

static void find_lost_write(const struct run *run, const struct key_changes *changes, struct breach *first) {
    const struct access *latest = find_latest(changes, changes->count, SIM_NEVER);
    if (latest == nullptr) {
        return;
    }
    uint32_t count;
    int64_t *finals = measures_final_values(run->measures, latest->system, latest->key, &count);
    for (uint32_t i = 0; i < changes->count; i++) {
        const struct access *it = changes->items[i];
        if ((it == latest || (adds_element(it) && has_changed(it))) && is_lost(run, changes, it, finals, count)) {
            keep_first(first, (struct breach){BREACH_LOST_WRITE, it->system, .acknowledged = it->ended});
            break;
        }
    }
    free(finals);
}

static void find_old_value(const struct access *accesses, uint32_t count, const struct key_changes *changes,
                           sim_time until, struct breach *first) {
    uint32_t begun = 0;
    for (const struct access *it = accesses; it < accesses + count && it->began <= until; it++) {
        int64_t value;
        const struct access *latest = has_seen(it, &value) ? find_latest(changes, begun, it->began) : nullptr;
        if (latest != nullptr && is_missing(changes, latest, value, it->ended)) {
            keep_first(first, (struct breach){BREACH_OLD_VALUE, it->system, latest->ended, it->ended});
            return;
        }
        begun += may_have_changed(it);
    }
}

/* The caller has tried the key again and again, and never got through. */
static void find_refusal(const struct access *accesses, uint32_t count, struct breach *first) {
    constexpr uint32_t least_failures = 3;
    const struct access *since = nullptr;
    uint32_t failures = 0;
    for (const struct access *it = accesses; it < accesses + count; it++) {
        failures = it->ended != SIM_NEVER ? 0 : failures + it->has_failed;
        since = failures == 1 && it->has_failed ? it : since;
    }
    if (failures >= least_failures) {
        keep_first(first, (struct breach){BREACH_REFUSAL, since->system, .acknowledged = since->began});
    }
}

/* ---- Messages and orders ---- */

/* The messages that consumers have finished, ascending; free() them. */
static int64_t *list_handled(const struct call_log *log, const struct run *run, size_t *count) {
    const struct history *history = load_history(run->load);
    int64_t *handled = memory_new((size_t)log->count + history->count + 1, sizeof *handled);
    *count = 0;
    for (const struct access *it = log->accesses; it < log->accesses + log->count; it++) {
        if (it->kind == OP_ACKNOWLEDGE) {
            handled[(*count)++] = it->value;
        }
    }
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        if (it->kind == OP_HANDLE) {
            handled[(*count)++] = it->value;
        }
    }
    sort_integers(handled, *count);
    return handled;
}

static int compare_messages(const void *one, const void *other) {
    return compare_signed(*(const int64_t *)one, *(const int64_t *)other);
}

static void find_lost_messages(const struct call_log *log, const struct run *run, const bool *is_needed,
                               struct breach *first) {
    size_t count;
    int64_t *handled = list_handled(log, run, &count);
    for (const struct access *it = log->accesses; it < log->accesses + log->count; it++) {
        if (!is_needed[it->system]) {
            continue;
        }
        if (it->kind == OP_SEND && it->ended != SIM_NEVER &&
            bsearch(&it->value, handled, count, sizeof *handled, compare_messages) == nullptr &&
            measures_lacks_message(run->measures, it->system, it->key, 0, it->value)) {
            keep_first(first, (struct breach){BREACH_LOST_MESSAGE, it->system, .acknowledged = it->ended});
        }
    }
    free(handled);
}

/* At a system that does not remember requests. A write that is repeated can bring an old value back. */
static bool counts_twice(const struct access *it, bool needs_fresh_reads) {
    const bool is_again = it->is_resent || (it->is_repeat && (it->session != 0 || it->kind == OP_ORDER));
    return it->kind == OP_ORDER || it->kind == OP_INCREMENT
               ? is_again
               : it->kind == OP_WRITE && !it->is_conditional && is_again && needs_fresh_reads;
}

static void find_repetition(const struct call_log *log, const struct run *run, const bool *is_needed,
                            bool needs_fresh_reads, struct breach *first) {
    for (const struct access *it = log->accesses; it < log->accesses + log->count; it++) {
        if (is_needed[it->system] && counts_twice(it, needs_fresh_reads) &&
            !claimed_by(run->scenario, it->system, it->kind == OP_ORDER ? "no-double-orders" : "exactly-once")) {
            keep_first(first, (struct breach){BREACH_REPEATED_REQUEST, it->system, .acknowledged = it->began});
        }
    }
}

/* ---- All keys ---- */

static int compare_keys(const struct access *a, const struct access *b) {
    return compare_then(compare_unsigned(a->system, b->system), compare_unsigned(a->key, b->key));
}

/* A node that works on a request again may write another value for it. */
static int64_t identifying_value(const struct access *it) {
    return it->kind == OP_WRITE && it->session != 0 && !it->is_part ? 0 : it->value;
}

static int compare_identities(const struct access *a, const struct access *b) {
    const int of_call =
        compare_then(compare_unsigned(a->session, b->session), compare_unsigned(a->sequence, b->sequence));
    const int of_effect =
        compare_then(compare_unsigned(a->kind, b->kind), compare_signed(identifying_value(a), identifying_value(b)));
    return a->kind == OP_ORDER && b->kind == OP_ORDER ? of_effect : compare_then(of_effect, of_call);
}

static int by_identity(const void *one, const void *other) {
    const struct access *a = one, *b = other;
    return compare_then(compare_keys(a, b), compare_then(compare_identities(a, b), compare_signed(a->began, b->began)));
}

static int by_time(const void *one, const void *other) {
    const struct access *a = one, *b = other;
    return compare_then(compare_keys(a, b), compare_then(compare_signed(a->began, b->began), compare_identities(a, b)));
}

static void sort_accesses(struct call_log *log) {
    if (log->count == 0) {
        return;
    }
    qsort(log->accesses, log->count, sizeof *log->accesses, by_identity);
    for (struct access *it = log->accesses + 1; it < log->accesses + log->count; it++) {
        it->is_repeat = compare_keys(it - 1, it) == 0 && compare_identities(it - 1, it) == 0 &&
                        (!it[-1].is_refused || it[-1].is_repeat);
    }
    qsort(log->accesses, log->count, sizeof *log->accesses, by_time);
}

static bool is_by(struct breach breach, sim_time until) {
    return breach.kind != BREACH_NONE && breach.acknowledged <= until;
}

struct breach call_log_find_breach(struct call_log *log, const struct run *run, uint32_t system,
                                   struct dependency_needs needs, sim_time until) {
    bool *is_needed = memory_new(run->scenario->system_count, sizeof *is_needed);
    struct key_changes changes = {run->cluster,
                                  (const struct access **)memory_new((size_t)log->count + 1, sizeof(void *)), 0};
    struct breach first = {}, refusal = {};
    cluster_depend(run->cluster, system, is_needed);
    is_needed[system] = false;
    sort_accesses(log);
    for (uint32_t from = 0, end = 0; from < log->count; from = end) {
        const struct access *accesses = &log->accesses[from];
        for (changes.count = 0; end < log->count && compare_keys(accesses, &log->accesses[end]) == 0; end++) {
            if (may_have_changed(&log->accesses[end])) {
                changes.items[changes.count++] = &log->accesses[end];
            }
        }
        if (is_needed[accesses->system] && needs.fresh_reads) {
            find_old_value(accesses, end - from, &changes, until, &first);
        }
        if (is_needed[accesses->system]) {
            find_lost_write(run, &changes, &first);
            find_refusal(accesses, end - from, &refusal);
        }
    }
    find_lost_messages(log, run, is_needed, &first);
    if (needs.service && refusal.kind != BREACH_NONE && !is_by(first, until)) {
        first = refusal;
    }
    if (!is_by(first, until)) { /* a repetition may also be harmless */
        find_repetition(log, run, is_needed, needs.fresh_reads, &first);
    }
    free((void *)changes.items);
    free(is_needed);
    return is_by(first, until) ? first : (struct breach){};
}
