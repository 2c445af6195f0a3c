/* The table of requirements as JSON. */
#include "sim/study/requirements/table.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"

#include <stdio.h>
#include <stdlib.h>

/* ---- Writing ---- */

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
    if (worst->is_near) {
        json_put_bool(json, "near", true);
    }
    if (worst->verdict != VERDICT_HOLDS) {
        json_put_string(json, "reason", worst->reason.text);
    }
    json_end(json);
}

void requirement_table_put(const struct requirement_table *table, struct json_writer *json) {
    json_put_string(json, "verdict", verdict_name(table->verdict));
    json_put_string(json, "headline", table->headline.text);
    json_put_string(json, "conditions", table->conditions.text);
    json_put_count(json, "seeds", table->seeds);
    json_put_count(json, "events", table->events);
    json_begin_array_lines(json, "designs");
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        json_begin_object(json, NULL);
        json_put_string(json, "name", row->name.text);
        json_put_string(json, "verdict", verdict_name(row->verdict));
        json_put_string(json, "deployment", row->deployment.text);
        json_end(json);
    }
    json_end(json);
    json_begin_array_lines(json, "columns");
    for (uint32_t i = 0; i < table->column_count; i++) {
        json_begin_object(json, NULL);
        put_place(&table->columns[i], json);
        json_put_string(json, "name", requirement_heading(table, i).text);
        json_put_string(json, "meaning", table->columns[i].meaning.text);
        json_begin_object(json, "heading");
        json_put_string(json, "group", table->columns[i].group.text);
        json_put_string(json, "name", table->columns[i].name.text);
        json_put_string(json, "limit", table->columns[i].limit.text);
        json_end(json);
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
    json_put_string(json, "near_note", table->near_note.text);
    json_begin_array_lines(json, "notes");
    for (uint32_t i = 0; i < table->note_count; i++) {
        json_put_string(json, NULL, table->notes[i].text);
    }
    json_end(json);
}

/* ---- Reading ---- */

static struct phrase phrase_at(const cJSON *object, const char *key) {
    const char *text = cJSON_GetStringValue(json_get(object, key));
    return phrase_of("%s", text != nullptr ? text : "");
}

/* An earlier release has only the whole name of a column. */
static struct requirement_column column_of(const cJSON *item) {
    const cJSON *heading = json_get(item, "heading");
    return (struct requirement_column){.group = phrase_at(heading, "group"),
                                       .name = phrase_at(heading != nullptr ? heading : item, "name"),
                                       .limit = phrase_at(heading, "limit"),
                                       .meaning = phrase_at(item, "meaning")};
}

static bool read_cell(const cJSON *item, struct requirement_cell *cell) {
    struct case_result *it = &cell->worst;
    const cJSON *seed = json_get(item, "seed");
    const double number = cJSON_GetNumberValue(seed);
    cell->results = 1;
    it->reason = phrase_at(item, "reason");
    it->is_near = cJSON_IsTrue(json_get(item, "near"));
    it->seed = cJSON_IsString(seed)             ? strtoull(seed->valuestring, nullptr, 10)
               : number >= 0 && number < 0x1p53 ? (uint64_t)number
                                                : 0;
    snprintf(it->shown, sizeof it->shown, "%.*s", text_fit(phrase_at(item, "shown").text, sizeof it->shown / 2),
             phrase_at(item, "shown").text);
    snprintf(it->case_name, sizeof it->case_name, "%.*s", (int)sizeof it->case_name - 1, phrase_at(item, "case").text);
    static const enum verdict verdicts[] = {VERDICT_HOLDS, VERDICT_VIOLATED, VERDICT_INCONCLUSIVE};
    for (size_t i = 0; i < sizeof verdicts / sizeof verdicts[0]; i++) {
        if (text_is_same(verdict_name(verdicts[i]), phrase_at(item, "verdict").text)) {
            it->verdict = verdicts[i];
            return true;
        }
    }
    return false;
}

struct requirement_table *requirement_table_of_json(const cJSON *json) {
    constexpr int most = 1000;
    const cJSON *designs = json_get(json, "designs"), *columns = json_get(json, "columns"),
                *cells = json_get(json, "cells");
    const int row_count = cJSON_GetArraySize(designs), column_count = cJSON_GetArraySize(columns);
    if (cJSON_GetNumberValue(json_get(json, "schema")) != 1 || row_count < 1 || row_count > most || column_count < 1 ||
        column_count > most || cJSON_GetArraySize(cells) != row_count * column_count) {
        return nullptr;
    }
    struct requirement_table *table = memory_new(1, sizeof *table);
    table->columns = memory_new((size_t)column_count, sizeof *table->columns);
    table->rows = memory_new((size_t)row_count, sizeof *table->rows);
    table->headline = phrase_at(json, "headline");
    table->conditions = phrase_at(json, "conditions");
    table->near_note = phrase_at(json, "near_note");
    for (const cJSON *it = columns->child; it != nullptr; it = it->next) {
        table->columns[table->column_count++] = column_of(it);
    }
    bool is_valid = true;
    const cJSON *cell = cells->child, *note;
    for (const cJSON *it = designs->child; it != nullptr; it = it->next) {
        struct requirement_row *row = &table->rows[table->row_count++];
        row->name = phrase_at(it, "name");
        row->deployment = phrase_at(it, "deployment");
        row->cells = memory_new(table->column_count, sizeof *row->cells);
        for (uint32_t i = 0; i < table->column_count; i++, cell = cell->next) {
            is_valid = read_cell(cell, &row->cells[i]) && is_valid;
        }
    }
    const cJSON *notes = json_get(json, "notes");
    cJSON_ArrayForEach(note, notes) {
        if (cJSON_IsString(note) && table->note_count < TABLE_MOST_NOTES) {
            table->notes[table->note_count++] = phrase_of("%s", note->valuestring);
        }
    }
    requirement_table_judge(table);
    if (!is_valid) {
        requirement_table_free(table);
    }
    return is_valid ? table : nullptr;
}
