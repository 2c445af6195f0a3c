/* Sets that are added to and read.
 *
 * set: the last read that succeeded holds every element whose addition succeeded. set-full: every read counts. An
 * element is known once its addition, or the first read that shows it, has completed. It is lost if, after it was
 * known, a read began that lacks it, and no later read shows it. It is stable if from some time on every read shows it,
 * and stale if it is stable but a read that began after it was known lacks it. Reads may lack an element only while it
 * is not known. These are Jepsen's checkers of the same names. In addition, no read may show an element twice, or one
 * whose addition had not begun when the read ended. */
#include "sim/base/memory.h"
#include "sim/ext/histories/recorded/judge.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_LISTED = 8 };

struct element {
    value_id value;
    uint32_t add;     /* recorded operation of its first addition */
    bool is_added;    /* an addition succeeded */
    bool is_in_final; /* in the final read */
    uint32_t known;   /* position from which it is known; UINT32_MAX: never */
    uint32_t present; /* index + 1 of the last invoked read that shows it; 0 if there is none */
    uint32_t absent;  /* like `present`, for reads that lack it and completed after its addition began */
};

struct set_history {
    struct recorded *recorded;
    struct element *elements;
    uint32_t count, capacity;
    uint32_t *element_of; /* by value: element + 1, or 0 */
    uint32_t *reads;      /* successful reads, by invocation */
    uint32_t read_count;
};

/* In Maelstrom, nodes broadcast the elements that they add. */
static bool is_add(const char *name) {
    return strcmp(name, "add") == 0 || strcmp(name, "broadcast") == 0;
}

static void mark_added(struct set_history *set, uint32_t index, value_id value) {
    const struct recorded_operation *operation = &set->recorded->operations[index];
    if (set->element_of[value] == 0) {
        set->elements = memory_reserve(set->elements, set->count, &set->capacity, sizeof *set->elements);
        set->elements[set->count++] = (struct element){.value = value, .add = index, .known = UINT32_MAX};
        set->element_of[value] = set->count;
    }
    struct element *element = &set->elements[set->element_of[value] - 1];
    if (operation->outcome == OUTCOME_OK) {
        element->is_added = true;
        element->known = operation->completed < element->known ? operation->completed : element->known;
    }
}

static bool read_set(struct set_history *set, struct read_error *error) {
    struct recorded *recorded = set->recorded;
    set->reads = memory_new(recorded->count, sizeof *set->reads);
    value_id *values = memory_new(recorded->count, sizeof *values);
    bool is_read = true;
    for (uint32_t i = 0; i < recorded->count && is_read; i++) {
        const struct recorded_operation *operation = &recorded->operations[i];
        const char *name = recorded_function(recorded, operation);
        if (is_add(name)) {
            values[i] = datum_value(&recorded->document, recorded_value(operation));
        } else if (strcmp(name, "read") != 0) {
            is_read = judge_fail_function(recorded, i, "add, broadcast or read", error);
        } else if (operation->outcome == OUTCOME_OK && !datum_is_nil(operation->result)) {
            if (!datum_is_sequence(operation->result)) {
                is_read = read_fail(error, operation->result, "a read of a set returns a list or set of its elements");
            }
            set->reads[set->read_count++] = i;
            for (uint32_t e = 0; is_read && e < operation->result->count; e++) {
                datum_value(&recorded->document, datum_at(&recorded->document, operation->result, e));
            }
        }
    }
    set->element_of = memory_new(recorded->document.values.count, sizeof *set->element_of);
    for (uint32_t i = 0; i < recorded->count && is_read; i++) {
        if (is_add(recorded_function(recorded, &recorded->operations[i]))) {
            mark_added(set, i, values[i]);
        }
    }
    free(values);
    return is_read;
}

static void free_set(struct set_history *set) {
    free(set->elements);
    free(set->element_of);
    free(set->reads);
}

static value_id element_at(const struct set_history *set, const struct recorded_operation *read, uint32_t index) {
    return datum_value(&set->recorded->document, datum_at(&set->recorded->document, read->result, index));
}

static void list_element(const struct set_history *set, struct text *out, value_id value, uint64_t place) {
    char shown[48];
    if (place < MOST_LISTED) {
        text_add(out, "%s%s", place == 0 ? "" : ", ",
                 values_show(&set->recorded->document.values, value, shown, sizeof shown));
    } else if (place == MOST_LISTED) {
        text_add(out, ", ...");
    }
}

/* Counts a case of the finding, and lists its element if it is among the first few. */
static void find_element(const struct set_history *set, struct judgement *judgement, const char *name, value_id value) {
    judgement_find(judgement, name, NULL);
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        struct history_finding *finding = &judgement->findings[i];
        if (strcmp(finding->name, name) == 0) {
            list_element(set, &finding->example, value, finding->count - 1);
        }
    }
}

/* ---- Elements that no read may return ---------------------------------------------------------------------------- */

static void look_at_present(struct set_history *set, struct judgement *judgement, uint32_t *last_read_of) {
    for (uint32_t r = 0; r < set->read_count; r++) {
        const struct recorded_operation *read = &set->recorded->operations[set->reads[r]];
        for (uint32_t i = 0; i < read->result->count; i++) {
            value_id value = element_at(set, read, i);
            if (last_read_of[value] == r + 1) {
                find_element(set, judgement, "duplicated", value);
                continue;
            }
            last_read_of[value] = r + 1;
            struct element *element = set->element_of[value] > 0 ? &set->elements[set->element_of[value] - 1] : NULL;
            if (element == NULL || set->recorded->operations[element->add].invoked > read->completed) {
                find_element(set, judgement, "unexpected", value);
                continue;
            }
            element->present = r + 1;
            element->known = read->completed < element->known ? read->completed : element->known;
        }
    }
}

/* ---- The final read -------------------------------------------------------------------------------------------------
 */

bool judge_set(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
               struct read_error *error) {
    (void)options;
    struct set_history set = {.recorded = recorded};
    bool is_read = read_set(&set, error);
    if (!is_read) {
        free_set(&set);
        return false;
    }
    judgement->looked_at += recorded->count;
    uint32_t last = UINT32_MAX;
    for (uint32_t i = 0; i < set.read_count; i++) {
        if (last == UINT32_MAX || recorded->operations[set.reads[i]].completed > recorded->operations[last].completed) {
            last = set.reads[i];
        }
    }
    if (last == UINT32_MAX) {
        judgement_doubt(judgement, "The set was never read.");
        free_set(&set);
        return true;
    }
    uint32_t *last_read_of = memory_new(recorded->document.values.count, sizeof *last_read_of);
    look_at_present(&set, judgement, last_read_of);
    free(last_read_of);
    const struct recorded_operation *read = &recorded->operations[last];
    for (uint32_t i = 0; i < read->result->count; i++) {
        value_id value = element_at(&set, read, i);
        if (set.element_of[value] > 0) {
            set.elements[set.element_of[value] - 1].is_in_final = true;
        }
    }
    uint32_t recovered = 0;
    for (uint32_t i = 0; i < set.count; i++) {
        if (set.elements[i].is_added && !set.elements[i].is_in_final) {
            find_element(&set, judgement, "lost", set.elements[i].value);
        }
        recovered += !set.elements[i].is_added && set.elements[i].is_in_final;
    }
    if (recovered > 0) {
        text_add(&judgement->note, "%" PRIu32 " element%s read although the addition was not acknowledged.", recovered,
                 recovered == 1 ? " was" : "s were");
    }
    free_set(&set);
    return true;
}

/* ---- Every read -----------------------------------------------------------------------------------------------------
 */

/* For each element, finds the last invoked read that lacks it. It works backwards from the last read, and keeps an
 * element on the list only while the reads show it. So the time is roughly linear in the total size of the reads. */
static void look_at_absent(struct set_history *set, uint32_t *last_read_of) {
    uint32_t *open = memory_new(set->count, sizeof *open);
    uint32_t open_count = set->count;
    uint32_t stamp = set->read_count + 1; /* larger than the stamps of look_at_present */
    for (uint32_t i = 0; i < set->count; i++) {
        open[i] = i;
    }
    for (uint32_t r = set->read_count; r-- > 0 && open_count > 0;) {
        const struct recorded_operation *read = &set->recorded->operations[set->reads[r]];
        for (uint32_t i = 0; i < read->result->count; i++) {
            last_read_of[element_at(set, read, i)] = stamp + r;
        }
        uint32_t kept = 0;
        for (uint32_t i = 0; i < open_count; i++) {
            struct element *element = &set->elements[open[i]];
            bool has_begun = set->recorded->operations[element->add].invoked < read->completed;
            if (has_begun && last_read_of[element->value] != stamp + r) {
                element->absent = r + 1;
            } else {
                open[kept++] = open[i];
            }
        }
        open_count = kept;
    }
    free(open);
}

static uint32_t invoked_at(const struct set_history *set, uint32_t read) {
    return set->recorded->operations[set->reads[read - 1]].invoked;
}

bool judge_set_full(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
                    struct read_error *error) {
    struct set_history set = {.recorded = recorded};
    bool is_read = read_set(&set, error);
    if (!is_read) {
        free_set(&set);
        return false;
    }
    judgement->looked_at += recorded->count;
    uint32_t *last_read_of = memory_new(recorded->document.values.count, sizeof *last_read_of);
    look_at_present(&set, judgement, last_read_of);
    look_at_absent(&set, last_read_of);
    uint32_t stable = 0, stale = 0, lost = 0;
    for (uint32_t i = 0; i < set.count; i++) {
        const struct element *element = &set.elements[i];
        bool is_missed = element->absent > 0 && invoked_at(&set, element->absent) > element->known;
        if (element->present > element->absent) {
            stable++;
            stale += is_missed;
            if (is_missed && options->is_linearizable) {
                find_element(&set, judgement, "stale", element->value);
            }
        } else if (is_missed) {
            lost++;
            find_element(&set, judgement, "lost", element->value);
        }
    }
    text_add(&judgement->note,
             "Elements: %" PRIu32 " stable (%" PRIu32 " of them stale for a while), %" PRIu32 " lost, %" PRIu32
             " never read.",
             stable, stale, lost, set.count - stable - lost);
    if (stable == 0 && judgement->finding_count == 0) {
        judgement_doubt(judgement, "No element stayed visible: there is nothing to judge.");
    }
    free(last_read_of);
    free_set(&set);
    return true;
}
