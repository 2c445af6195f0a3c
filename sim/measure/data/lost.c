/* Compares the final state with the history. */
#include "sim/measure/data/lost.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/machine/cluster.h"
#include "sim/machine/operation.h"
#include "sim/measure/time/interval.h"

#include <stdlib.h>

static uint64_t lost_of_counter(const struct evidence *evidence, const struct key_history *key_history,
                                const int64_t *values, uint32_t count) {
    int64_t best = values[0], sum = 0, least = INT64_MAX;
    for (uint32_t i = 1; i < count; i++) {
        best = values[i] > best ? values[i] : best;
    }
    for (uint32_t i = 0; i < key_history->acked_count; i++) {
        int64_t amount = evidence->history->operations[key_history->acked[i]].value;
        sum += amount;
        least = amount < least ? amount : least;
    }
    return sum > best ? (uint64_t)((sum - best + least - 1) / least) : 0;
}

/* The first acknowledged write that is certainly newer than the value. False if its writer is unknown, as for a list
 * whose last element was never acknowledged. */
static bool find_newer(const struct evidence *evidence, const struct key_history *key_history, int64_t value,
                       uint32_t *first) {
    const struct version *version = key_history_find_version(key_history, value);
    const bool is_known = value == 0 || version != NULL;
    const bool is_doubtful = value > 0 && value <= key_history->repeats_up_to;
    *first =
        is_known && !is_doubtful ? key_history_first_newer(evidence, key_history, version) : key_history->acked_count;
    return is_known;
}

/* A value as a list: the elements that were appended, in ascending order, and the value that they were appended to. */
struct final_list {
    int64_t *elements, start;
    uint32_t count, capacity;
};

static int compare_elements(const void *left, const void *right) {
    return compare_signed(*(const int64_t *)left, *(const int64_t *)right);
}

/* Takes the last element off a list. The cluster knows the lists of most stores; the history knows those that were
 * acknowledged. */
static bool split_list(const struct evidence *evidence, const struct key_history *key_history,
                       const struct finals *finals, int64_t *list, int64_t *element) {
    const struct version *version = key_history_find_version(key_history, *list);
    const struct operation *writer = version != NULL ? &evidence->history->operations[version->operation] : NULL;
    if (writer == NULL) {
        return finals->cluster != NULL && cluster_list(finals->cluster, *list, list, element);
    }
    if (writer->kind != OP_APPEND) {
        return false;
    }
    *element = writer->value;
    *list = operation_unappend(*list, writer->value);
    return true;
}

/* A list that can expire may start again at any time, so it counts as a plain value. */
static bool keeps_lists(const struct evidence *evidence, const struct key_history *key_history) {
    bool has_append = false;
    for (uint32_t i = 0; i < key_history->count; i++) {
        has_append = has_append || evidence->history->operations[key_history->operations[i]].kind == OP_APPEND;
    }
    return has_append && !key_history->expires;
}

/* free() the result's `elements`. */
static struct final_list list_of(const struct evidence *evidence, const struct key_history *key_history,
                                 const struct finals *finals, int64_t value) {
    struct final_list list = {.start = value};
    if (!keeps_lists(evidence, key_history)) {
        return list;
    }
    /* The bound only guards against a cycle of digests: even with retries, a list is far shorter. */
    const uint64_t most = 100 * (uint64_t)key_history->count;
    int64_t element;
    while (list.start != 0 && list.count < most && split_list(evidence, key_history, finals, &list.start, &element)) {
        list.elements = memory_reserve(list.elements, list.count, &list.capacity, sizeof *list.elements);
        list.elements[list.count++] = element;
    }
    if (list.count > 0) {
        qsort(list.elements, list.count, sizeof *list.elements, compare_elements);
    }
    return list;
}

static bool has_element(const struct final_list *list, const struct operation *write) {
    return write->kind == OP_APPEND && list->count > 0 &&
           bsearch(&write->value, list->elements, list->count, sizeof *list->elements, compare_elements) != NULL;
}

/* Marks the acknowledged writes that a final value has, or can have replaced. An append replaces nothing. False if the
 * value's origin is unknown. */
static bool mark_kept(const struct evidence *evidence, const struct key_history *key_history,
                      const struct finals *finals, int64_t value, bool *is_kept) {
    struct final_list list = list_of(evidence, key_history, finals, value);
    uint32_t after_value, after_start;
    const bool has_writer = find_newer(evidence, key_history, value, &after_value);
    const bool has_start = find_newer(evidence, key_history, list.start, &after_start);
    for (uint32_t i = 0; i < after_value; i++) {
        const struct operation *write = &evidence->history->operations[key_history->acked[i]];
        if (i < after_start || has_element(&list, write)) {
            is_kept[i] = true;
        }
    }
    free(list.elements);
    return has_writer || has_start;
}

static void note_wrong(struct remains *remains, uint64_t count, const struct key_history *key_history, uint32_t write,
                       int64_t value) {
    if (remains->wrong == 0 && count > 0) {
        remains->key = key_history->key;
        remains->system = key_history->system;
        remains->write = write;
        remains->value = value;
    }
    remains->wrong += count;
}

/* Whether clients that match the filter used the key, at any time. */
static bool is_asked(const struct filter *filter, const struct key_history *key_history) {
    for (uint32_t i = 0; i < key_history->count; i++) {
        const struct operation *it = &filter->evidence->history->operations[key_history->operations[i]];
        if (filter_has_kind(filter, it->kind, it->workload)) {
            return true;
        }
    }
    return false;
}

/* For a register: checks each write separately. A write is lost only if it is missing whichever of the values wins in
 * the end. False if the origin of a value is unknown. `list` may be NULL. */
static bool judge_writes(const struct filter *filter, const struct key_history *key_history,
                         const struct finals *finals, const int64_t *values, uint32_t count, struct remains *remains,
                         struct lost_list *list) {
    bool *is_kept = memory_new(key_history->acked_count, sizeof *is_kept);
    bool is_known = true;
    for (uint32_t i = 0; i < count && is_known; i++) {
        if (i == 0 || values[i] != values[i - 1]) {
            is_known = mark_kept(filter->evidence, key_history, finals, values[i], is_kept);
        }
    }
    for (uint32_t i = 0; i < key_history->acked_count && is_known; i++) {
        uint32_t write = key_history->acked[i];
        if (!filter_matches_operation(filter, write)) {
            continue;
        }
        bool is_hidden =
            is_kept[i] && finals->is_discarded != NULL &&
            finals->is_discarded(finals->context, key_history->system, &filter->evidence->history->operations[write]);
        remains->judged++;
        remains->hidden += is_hidden;
        note_wrong(remains, !is_kept[i] || is_hidden, key_history, write, values[0]);
        if (list != NULL && (!is_kept[i] || is_hidden)) {
            list->writes = memory_reserve(list->writes, list->count, &list->capacity, sizeof *list->writes);
            list->writes[list->count++] = write;
        }
    }
    free(is_kept);
    return is_known;
}

static bool judge_keys(const struct filter *filter, const struct key_histories *key_histories,
                       const struct finals *finals, struct remains *remains, struct lost_list *list) {
    const struct evidence *evidence = filter->evidence;
    bool is_all = list == NULL && window_has_all(filter->window, evidence->config->warmup, evidence->ended);
    int64_t *values = memory_new(finals->most, sizeof *values);
    bool was_judged = false;
    *remains = (struct remains){0};
    for (uint32_t s = 0; s < key_histories->count; s++) {
        const struct key_history *key_history = &key_histories->items[s];
        bool is_counter = key_history->kind == KEY_COUNTER;
        if (key_history->kind == KEY_UNORDERED || key_history->acked_count == 0 || (is_counter && !is_all) ||
            !is_asked(filter, key_history)) {
            continue;
        }
        uint32_t count = finals->of(finals->context, key_history->system, key_history->key, true, values);
        bool is_known = count > 0;
        if (is_known && is_counter) {
            remains->judged += key_history->acked_count;
            note_wrong(remains, lost_of_counter(evidence, key_history, values, count), key_history,
                       key_history->acked[0], values[0]);
        } else if (is_known) {
            is_known = judge_writes(filter, key_history, finals, values, count, remains, list);
        }
        remains->unknown += count == 0 ? key_history->acked_count : 0;
        was_judged = was_judged || is_known;
    }
    free(values);
    return was_judged;
}

bool lost_writes(const struct filter *filter, const struct key_histories *key_histories, const struct finals *finals,
                 struct remains *remains) {
    return judge_keys(filter, key_histories, finals, remains, NULL);
}

struct lost_list lost_list_writes(const struct filter *filter, const struct key_histories *key_histories,
                                  const struct finals *finals) {
    const struct window always = {NULL, &(struct interval){0, SIM_NEVER}, 1};
    struct filter ever = *filter;
    struct lost_list list = {0};
    struct remains remains;
    ever.window = &always;
    list.is_judged = judge_keys(&ever, key_histories, finals, &remains, &list);
    return list;
}

/* ---- Replicas that differ ---- */

/* The end time of the last write that may have happened: SIM_NEVER if that write is still open, -1 if there is no such
 * write. */
static sim_time last_write_end(const struct evidence *evidence, const struct key_history *key_history) {
    sim_time last = -1;
    for (uint32_t i = 0; i < key_history->count; i++) {
        const struct operation *it = &evidence->history->operations[key_history->operations[i]];
        if (it->kind != OP_READ && it->completed > last) {
            last = it->completed;
        }
    }
    return last;
}

/* Whether a write acknowledged by `limit` is certainly newer than the value. */
static bool lacks_old_write(const struct evidence *evidence, const struct key_history *key_history, int64_t value,
                            sim_time limit) {
    const struct version *version = key_history_find_version(key_history, value);
    bool is_known = key_history->kind == KEY_REGISTER && (value == 0 || version != NULL) &&
                    (value <= 0 || value > key_history->repeats_up_to);
    for (uint32_t i = is_known ? key_history_first_newer(evidence, key_history, version) : key_history->acked_count;
         i < key_history->acked_count; i++) {
        if (evidence->history->operations[key_history->acked[i]].completed <= limit) {
            return true;
        }
    }
    return false;
}

static void judge_difference(const struct evidence *evidence, const struct key_history *key_history,
                             const int64_t *values, uint32_t count, sim_time limit, struct remains *remains) {
    bool is_wrong = last_write_end(evidence, key_history) <= limit;
    for (uint32_t i = 0; i < count && !is_wrong; i++) {
        is_wrong = lacks_old_write(evidence, key_history, values[i], limit);
    }
    remains->judged += is_wrong;
    remains->fresh += !is_wrong;
    note_wrong(remains, is_wrong, key_history, 0, values[0]);
}

/* A key with a lifetime expires at a time that clients do not know. So a replica that is already empty does not count
 * as different: the key merely expired there first. */
static bool is_different(const struct key_history *key_history, const int64_t *values, uint32_t count) {
    int64_t common = values[0];
    for (uint32_t i = 1; i < count; i++) {
        if (values[i] != common && !(key_history->expires && (values[i] == 0 || common == 0))) {
            return true;
        }
        common = common == 0 ? values[i] : common;
    }
    return false;
}

bool lost_divergent_keys(const struct filter *filter, const struct key_histories *key_histories,
                         const struct finals *finals, sim_time patience, struct remains *remains) {
    const struct evidence *evidence = filter->evidence;
    int64_t *values = memory_new(finals->most, sizeof *values);
    bool was_judged = false;
    *remains = (struct remains){0};
    for (uint32_t s = 0; s < key_histories->count; s++) {
        const struct key_history *key_history = &key_histories->items[s];
        sim_time last = last_write_end(evidence, key_history);
        if (last == SIM_NEVER || !is_asked(filter, key_history)) {
            continue;
        }
        uint32_t count = finals->of(finals->context, key_history->system, key_history->key, false, values);
        if (is_different(key_history, values, count)) {
            judge_difference(evidence, key_history, values, count, evidence->ended - patience, remains);
        } else {
            remains->judged += count > 1 && last >= 0;
        }
        remains->unknown += count == 0 ? key_history->acked_count : 0;
        was_judged = was_judged || count > 0;
    }
    free(values);
    return was_judged;
}

/* ---- Keys that outlive their lifetime ---- */

/* The time after the last write by which the key has certainly expired; 0: it may never expire. */
static sim_time longest_life(const struct evidence *evidence, const struct key_history *key_history) {
    sim_time longest = 0;
    for (uint32_t i = 0; i < key_history->count; i++) {
        const struct operation *it = &evidence->history->operations[key_history->operations[i]];
        sim_time lifetime = evidence->config->workloads[it->workload].lifetime;
        bool is_limited = lifetime > 0 && (it->kind == OP_READ || it->kind == OP_WRITE || it->kind == OP_CAS);
        if (!is_limited) {
            return 0;
        }
        longest = lifetime > longest ? lifetime : longest;
    }
    return EXPIRY_FACTOR * longest;
}

bool lost_outlived_keys(const struct filter *filter, const struct key_histories *key_histories,
                        const struct finals *finals, sim_time since, const sim_time *reached_at, sim_time patience,
                        struct remains *remains) {
    const struct evidence *evidence = filter->evidence;
    int64_t *values = memory_new(finals->most, sizeof *values);
    *remains = (struct remains){0};
    for (uint32_t s = 0; s < key_histories->count; s++) {
        const struct key_history *key_history = &key_histories->items[s];
        sim_time last = last_write_end(evidence, key_history), life = longest_life(evidence, key_history);
        last = last >= 0 && last < since ? since : last;
        if (life == 0 || last < 0 || last == SIM_NEVER || last + life + patience > evidence->ended ||
            !is_asked(filter, key_history)) {
            continue;
        }
        uint32_t count = finals->of(finals->context, key_history->system, key_history->key, true, values);
        bool is_left = count > 0;
        for (uint32_t i = 0; i < count; i++) {
            is_left = is_left && values[i] != 0;
        }
        const struct version *version = is_left ? key_history_find_version(key_history, values[0]) : NULL;
        if (version != NULL && !version->is_acked && reached_at[key_history->system] + life > evidence->ended) {
            continue; /* its client gave up, so its lifetime may have begun with the last entry of the log */
        }
        remains->judged += count > 0;
        remains->unknown += count == 0;
        note_wrong(remains, is_left, key_history, 0, count > 0 ? values[0] : 0);
    }
    free(values);
    return remains->judged > 0;
}
