#include "sim/study/requirements/table.h"

#include "sim/base/memory.h"
#include "sim/report/expectation.h"
#include "sim/scenario/designs.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool is_same_expectation(const struct expectation *one, const struct expectation *other) {
    struct text words[2] = {{0}};
    expectation_words(one, &words[0]);
    expectation_words(other, &words[1]);
    const bool is_same = text_is_same(words[0].bytes, words[1].bytes);
    text_free(&words[0]);
    text_free(&words[1]);
    return is_same;
}

const char *requirement_table_refusal(struct scenario *const *designs, uint32_t count) {
    static const char differ[] = "the designs have different \"expect\"; expected the same requirements for all";
    const struct scenario *first = designs[0];
    if (first->expectation_count == 0 || first->script != NULL) {
        return "there are no requirements; expected some in \"expect\", as in spacelike new requirements";
    }
    for (uint32_t i = 0; i < first->expectation_count; i++) {
        if (first->expectations[i].seed_last != 0 || first->expectations[i].kind == EXPECT_SOMETIMES) {
            return "expect: found \"seeds\" or \"sometimes\", which only test judges; expected goals that every run "
                   "must meet";
        }
    }
    for (uint32_t row = 1; row < count; row++) {
        if (designs[row]->expectation_count != first->expectation_count) {
            return differ;
        }
        for (uint32_t i = 0; i < first->expectation_count; i++) {
            if (!is_same_expectation(&first->expectations[i], &designs[row]->expectations[i])) {
                return differ;
            }
        }
    }
    return NULL;
}

struct requirement_table *requirement_table_new(struct scenario *const *designs, uint32_t count) {
    assert(count > 0 && requirement_table_refusal(designs, count) == NULL);
    struct requirement_table *table = memory_new(1, sizeof *table);
    table->rows = memory_new(count, sizeof *table->rows);
    table->row_count = count;
    for (uint32_t i = 0; i < count; i++) {
        const char *name = designs_chosen_name(designs[i]);
        table->rows[i].design = designs[i];
        table->rows[i].name = phrase_of("%s", name != NULL ? name : designs[i]->title);
    }
    requirement_columns_fill(table);
    for (uint32_t i = 0; i < count; i++) {
        table->rows[i].cells = memory_new(table->column_count, sizeof *table->rows[i].cells);
    }
    return table;
}

void requirement_table_free(struct requirement_table *table) {
    for (uint32_t i = 0; i < table->row_count; i++) {
        free(table->rows[i].cells);
        free(table->rows[i].results);
    }
    free(table->rows);
    free(table->columns);
    free(table);
}

void requirement_table_add(struct requirement_table *table, uint32_t row, const char *bytes, size_t length) {
    assert(row < table->row_count && length % sizeof(struct case_result) == 0);
    struct requirement_row *it = &table->rows[row];
    for (size_t i = 0; i < length / sizeof(struct case_result); i++) {
        it->results = memory_reserve(it->results, it->result_count, &it->result_capacity, sizeof *it->results);
        it->results[it->result_count++] = case_results_at(bytes, i);
    }
}

/* By case, then by seed. */
static int compare_results(const void *a, const void *b) {
    const struct case_result *one = a, *other = b;
    const int by_case = strcmp(one->case_name, other->case_name);
    if (by_case != 0) {
        return by_case;
    }
    if (one->seed != other->seed) {
        return one->seed < other->seed ? -1 : 1;
    }
    const int by_reason = strcmp(one->reason.text, other->reason.text);
    return by_reason != 0 ? by_reason : strcmp(one->shown, other->shown);
}

static bool is_in_column(const struct case_result *result, const struct requirement_column *column) {
    return result->expectation == column->expectation && result->part == column->part;
}

static struct requirement_cell make_cell(const struct requirement_row *row, const struct requirement_column *column) {
    const struct case_result *const end = row->results + row->result_count, *last = NULL;
    struct requirement_cell cell = {.worst = {.verdict = VERDICT_INCONCLUSIVE,
                                              .value = (double)NAN,
                                              .limit = (double)NAN,
                                              .shown = "unknown",
                                              .reason = {"no run has ended"}}};
    for (const struct case_result *it = row->results; it < end; it++) {
        if (is_in_column(it, column) && (cell.results++ == 0 || case_result_is_worse(it, &cell.worst))) {
            cell.worst = *it;
        }
    }
    for (const struct case_result *it = row->results; it < end; it++) {
        if (text_is_same(it->case_name, cell.worst.case_name)) {
            cell.seeds += cell.seeds == 0 || it[-1].seed != it->seed;
        }
        if (is_in_column(it, column) && it->verdict == cell.worst.verdict && it->verdict != VERDICT_HOLDS) {
            const bool is_new_case = last == NULL || !text_is_same(last->case_name, it->case_name);
            cell.failing_cases += is_new_case;
            cell.failing_seeds +=
                text_is_same(it->case_name, cell.worst.case_name) && (is_new_case || last->seed != it->seed);
            last = it;
        }
    }
    return cell;
}

/* If a design falls behind without a fault, what a loss destroys grows with the time before it. */
static void unbound_losses(struct requirement_row *row) {
    bool falls_behind = false;
    for (const struct case_result *it = row->results; it < row->results + row->result_count; it++) {
        falls_behind |= it->falls_behind && text_is_same(it->case_name, "healthy");
    }
    for (struct case_result *it = row->results; it < row->results + row->result_count && falls_behind; it++) {
        if (it->part == PART_RPO && it->value > 0) {
            it->verdict = VERDICT_VIOLATED;
            it->value = (double)NAN;
            snprintf(it->shown, sizeof it->shown, "unbounded");
            it->reason = phrase_of("the design falls behind even without a fault, so ever older writes can be lost");
        }
    }
}

/* A latency that is too long at today's load needs no second explanation at a higher one. */
static void explain_once(const struct requirement_table *table, struct requirement_row *row) {
    for (uint32_t i = 0; i < table->column_count; i++) {
        struct case_result *it = &row->cells[i].worst;
        for (uint32_t k = 0; k < table->column_count && table->columns[i].is_load; k++) {
            const struct case_result *other = &row->cells[k].worst;
            it->is_latency &= table->columns[k].is_load || other->verdict != VERDICT_VIOLATED ||
                              !text_is_same(other->shown, it->shown);
        }
    }
}

static uint64_t count_seeds(const struct requirement_row *row) {
    uint64_t count = 0;
    for (const struct case_result *it = row->results; it < row->results + row->result_count; it++) {
        const struct case_result *first = row->results;
        while (first->seed != it->seed) {
            first++;
        }
        count += first == it;
    }
    return count;
}

static enum verdict worse(enum verdict one, enum verdict other) {
    return one == VERDICT_VIOLATED || other == VERDICT_HOLDS ? one : other;
}

void requirement_table_judge(struct requirement_table *table) {
    table->verdict = VERDICT_VIOLATED;
    for (struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        row->verdict = VERDICT_HOLDS;
        for (uint32_t i = 0; i < table->column_count; i++) {
            row->verdict = worse(row->verdict, row->cells[i].worst.verdict);
        }
        table->meeting += row->verdict == VERDICT_HOLDS;
        table->verdict = worse(table->verdict, row->verdict) == table->verdict ? row->verdict : table->verdict;
    }
}

void requirement_table_finish(struct requirement_table *table) {
    bool needs_rest = false;
    for (struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        unbound_losses(row);
        if (row->result_count > 0) {
            qsort(row->results, row->result_count, sizeof *row->results, compare_results);
        }
        for (uint32_t i = 0; i < table->column_count; i++) {
            row->cells[i] = make_cell(row, &table->columns[i]);
        }
        explain_once(table, row);
        for (uint32_t i = 0; i < row->result_count; i++) {
            table->events += row->results[i].events;
        }
        table->seeds = count_seeds(row) > table->seeds ? count_seeds(row) : table->seeds;
        needs_rest |= row->cells[table->column_count - 1].worst.verdict != VERDICT_HOLDS;
    }
    assert(table->columns[table->column_count - 1].expectation == RESULT_OF_REST);
    table->column_count -= !needs_rest;
    requirement_table_judge(table);
    requirement_words_fill(table);
}
