#include "sim/study/requirements/table.h"

#include "sim/base/memory.h"
#include "sim/report/expectation.h"
#include "sim/scenario/designs.h"

#include <assert.h>
#include <math.h>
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

static int rank_of(enum verdict verdict) {
    return verdict == VERDICT_VIOLATED ? 2 : verdict == VERDICT_INCONCLUSIVE;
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

static bool is_worse(const struct case_result *one, const struct case_result *other) {
    return one->verdict != other->verdict ? rank_of(one->verdict) > rank_of(other->verdict)
                                          : one->strain > other->strain;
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
        if (is_in_column(it, column) && (cell.results++ == 0 || is_worse(it, &cell.worst))) {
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

void requirement_table_finish(struct requirement_table *table) {
    bool needs_rest = false;
    table->verdict = VERDICT_HOLDS;
    for (struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        if (row->result_count > 0) {
            qsort(row->results, row->result_count, sizeof *row->results, compare_results);
        }
        row->verdict = VERDICT_HOLDS;
        for (uint32_t i = 0; i < table->column_count; i++) {
            row->cells[i] = make_cell(row, &table->columns[i]);
            table->seeds = row->cells[i].seeds > table->seeds ? row->cells[i].seeds : table->seeds;
            const enum verdict verdict = row->cells[i].worst.verdict;
            row->verdict = rank_of(verdict) > rank_of(row->verdict) ? verdict : row->verdict;
        }
        needs_rest |= row->cells[table->column_count - 1].worst.verdict != VERDICT_HOLDS;
        table->meeting += row->verdict == VERDICT_HOLDS;
        table->verdict = rank_of(row->verdict) > rank_of(table->verdict) ? row->verdict : table->verdict;
    }
    assert(table->columns[table->column_count - 1].expectation == RESULT_OF_REST);
    table->column_count -= !needs_rest;
    requirement_words_fill(table);
}

/* ---- JSON ---- */

static void put_place(const struct requirement_column *column, struct json_writer *json) {
    static const char *const parts[] = {[PART_WHOLE] = NULL, [PART_RTO] = "rto", [PART_RPO] = "rpo"};
    if (column->expectation == RESULT_OF_REST) {
        json_put_null(json, "expect");
    } else {
        json_put_count(json, "expect", column->expectation);
    }
    json_put_string(json, "part", parts[column->part]);
}

static void put_cell(const struct requirement_row *row, const struct requirement_column *column,
                     const struct case_result *worst, struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_string(json, "design", row->name.text);
    put_place(column, json);
    json_put_number(json, "value", worst->value);
    json_put_number(json, "limit", worst->limit);
    json_put_string(json, "shown", worst->shown);
    json_put_string(json, "verdict", verdict_name(worst->verdict));
    json_put_string(json, "case", worst->case_name);
    json_put_seed(json, "seed", worst->seed);
    if (worst->verdict != VERDICT_HOLDS) {
        json_put_string(json, "reason", worst->reason.text);
    }
    json_end(json);
}

void requirement_table_put(const struct requirement_table *table, struct json_writer *json) {
    json_put_string(json, "verdict", verdict_name(table->verdict));
    json_put_string(json, "headline", table->headline.text);
    json_put_count(json, "seeds", table->seeds);
    json_begin_array_lines(json, "designs");
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        json_begin_object(json, NULL);
        json_put_string(json, "name", row->name.text);
        json_put_string(json, "verdict", verdict_name(row->verdict));
        json_end(json);
    }
    json_end(json);
    json_begin_array_lines(json, "columns");
    for (uint32_t i = 0; i < table->column_count; i++) {
        json_begin_object(json, NULL);
        put_place(&table->columns[i], json);
        json_put_string(json, "name", requirement_heading(table, i).text);
        json_put_string(json, "meaning", table->columns[i].meaning.text);
        json_end(json);
    }
    json_end(json);
    json_begin_array_lines(json, "cells");
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        for (uint32_t i = 0; i < table->column_count; i++) {
            put_cell(row, &table->columns[i], &row->cells[i].worst, json);
        }
    }
    json_end(json);
    json_begin_array_lines(json, "notes");
    for (uint32_t i = 0; i < table->note_count; i++) {
        json_put_string(json, NULL, table->notes[i].text);
    }
    json_end(json);
}
