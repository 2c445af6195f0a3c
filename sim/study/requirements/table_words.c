/* The words of the table of requirements: headings, reasons, the headline and the assumptions. */
#include "sim/study/requirements/table.h"

#include "sim/base/memory.h"
#include "sim/base/shell.h"
#include "sim/report/design/deployment.h"
#include "sim/report/goals.h"
#include "sim/report/metric_words.h"
#include "sim/scenario/places/cables.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/places/regions.h"
#include "sim/study/choice/words.h"

#include <stdlib.h>
#include <string.h>

/* ---- Columns ---- */

static struct requirement_column *add_column(struct requirement_table *table, uint32_t expectation,
                                             enum requirement_part part) {
    table->columns = memory_grow(table->columns, table->column_count, sizeof *table->columns);
    struct requirement_column *column = &table->columns[table->column_count++];
    *column = (struct requirement_column){.expectation = expectation, .part = part};
    return column;
}

static struct phrase time_limit_words(sim_time limit) {
    return phrase_of("≤ %s", limit > 0 ? phrase_value(UNIT_SECONDS, (double)limit / 1e9).text : "0 s");
}

static void add_loss_columns(struct requirement_table *table, const struct expectation *goal, uint32_t index) {
    const struct phrase group =
        goal->goal != NULL ? phrase_of("%s", goal->goal) : phrase_of("loss of a %s", goal->subject);
    struct requirement_column *column = add_column(table, index, PART_RTO);
    column->group = group;
    column->name = phrase_of("RTO");
    column->limit = time_limit_words(goal->rto);
    column->meaning =
        phrase_of("the time until the users are served again after any one %s is cut off and destroyed", goal->subject);
    if (goal->rpo != SIM_NEVER) {
        column = add_column(table, index, PART_RPO);
        column->group = group;
        column->name = phrase_of("RPO");
        column->limit = time_limit_words(goal->rpo);
        column->meaning = phrase_of("the age of the oldest acknowledged write that is lost with a %s", goal->subject);
    }
}

static struct phrase bound_words(const struct expectation *goal, double bound) {
    return text_is_same(goal->subject, METRIC_MONTHLY_COST) ? phrase_count(bound)
                                                            : metric_value_words(goal->subject, bound);
}

static struct phrase limit_words(const struct expectation *goal) {
    if (goal->has_equal) {
        return phrase_of("= %s", bound_words(goal, goal->equal).text);
    }
    if (goal->has_low && goal->has_high) {
        return phrase_of("%s to %s", bound_words(goal, goal->low).text, bound_words(goal, goal->high).text);
    }
    return phrase_of("%s %s", goal->has_high ? "≤" : "≥",
                     bound_words(goal, goal->has_high ? goal->high : goal->low).text);
}

static void name_metric(const struct scenario *scenario, const struct expectation *goal,
                        struct requirement_column *column) {
    const struct network_config *network = &scenario->network;
    struct expectation anywhere = *goal;
    anywhere.clients = NULL;
    anywhere.is_for_each = false;
    const struct phrase label =
        phrase_of("%s%s%s", metric_label_words(goal->subject).text, goal_scope_words(scenario, &anywhere).text,
                  goal_window_words(scenario, goal).text);
    column->limit = limit_words(goal);
    column->name = label;
    if (goal->is_for_each) {
        column->group = label;
        column->name = phrase_of("worst region");
    } else if (goal->clients != NULL) {
        column->group = label;
        column->name = phrase_of("%s", region_place(network, region_index(network, goal->clients)));
    }
}

void requirement_columns_fill(struct requirement_table *table) {
    const struct scenario *scenario = table->rows[0].design;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        struct expectation goal = scenario->expectations[i];
        if (goal.kind == EXPECT_SURVIVE) {
            add_loss_columns(table, &goal, i);
            continue;
        }
        struct requirement_column *column = add_column(table, i, PART_WHOLE);
        const char *own_name = goal.goal;
        goal.goal = NULL;
        column->name = column->meaning = goal_words(scenario, &goal);
        if (goal.kind == EXPECT_METRIC) {
            name_metric(scenario, &goal, column);
        } else if (goal.kind == EXPECT_CHECK) {
            column->name = phrase_of("%s%s", goal.subject, goal.is_violated ? " is violated" : "");
        } else if (goal.kind == EXPECT_LOAD) {
            column->name = phrase_of(!goal.is_rate ? "%s the load" : "a load of %s", goal.subject);
            column->limit = phrase_of("same limits");
            column->is_load = true;
            column->meaning = phrase_of(
                "the limits on metrics, except on the cost and after a loss, also hold at a load of %s, and no "
                "backlog grows; the cell shows the figure that is closest to its limit",
                goal.subject);
        } else if (goal.kind == EXPECT_STAY) {
            column->name = goal.keys != NULL ? phrase_of("keys of %s stay", goal.keys) : phrase_of("the keys stay");
        }
        if (own_name != NULL) {
            column->group = phrase_of("%s", "");
            column->name = phrase_of("%s", own_name);
        }
    }
    struct requirement_column *rest = add_column(table, RESULT_OF_REST, PART_WHOLE);
    rest->name = phrase_of("nothing else fails");
    rest->meaning = phrase_of("the design keeps its own guarantees, and no finding fails a run");
}

struct phrase requirement_heading(const struct requirement_table *table, uint32_t column) {
    const struct requirement_column *it = &table->columns[column];
    const bool has_limit = it->limit.text[0] != '\0' && !it->is_load;
    return phrase_of("%s%s%s%s%s", it->group.text, it->group.text[0] != '\0' ? ": " : "", it->name.text,
                     has_limit ? " " : "", has_limit ? it->limit.text : "");
}

bool requirement_continues_group(const struct requirement_table *table, uint32_t column) {
    return column > 0 && column < table->column_count && table->columns[column].group.text[0] != '\0' &&
           text_is_same(table->columns[column].group.text, table->columns[column - 1].group.text);
}

void requirement_split_name(const struct requirement_column *column, struct phrase *top, struct phrase *middle) {
    enum { SHORT = 12 };
    const char *name = column->name.text;
    const int length = (int)strlen(name);
    int best = 0; /* the space that is nearest to the middle */
    for (int i = 1; i < length && length > SHORT && column->group.text[0] == '\0'; i++) {
        best = name[i] == ' ' && abs(2 * i - length) < abs(2 * best - length) ? i : best;
    }
    *top = best > 0 ? phrase_of("%.*s", best, name) : column->group;
    *middle = phrase_of("%s", best > 0 ? name + best + 1 : name);
}

/* ---- Cells ---- */

struct phrase requirement_cell_words(const struct requirement_cell *cell) {
    static const char *const marks[] = {[VERDICT_HOLDS] = "✓", [VERDICT_VIOLATED] = "✗", [VERDICT_INCONCLUSIVE] = "?"};
    return phrase_of("%s %s%s", cell->worst.shown, marks[cell->worst.verdict], cell->worst.is_near ? " ≈" : "");
}

struct phrase requirement_reason(const struct requirement_row *row, uint32_t column) {
    const struct requirement_cell *cell = &row->cells[column];
    struct phrase reason = cell->worst.reason;
    const struct case_result *before = column > 0 ? &row->cells[column - 1].worst : NULL;
    const bool follows_rto = before != NULL && cell->worst.part == PART_RPO &&
                             cell->worst.verdict == VERDICT_INCONCLUSIVE && before->verdict == VERDICT_VIOLATED &&
                             text_is_same(before->case_name, cell->worst.case_name);
    if (follows_rto || (before != NULL && text_is_same(reason.text, before->reason.text))) {
        return (struct phrase){""};
    }
    if (cell->failing_seeds > 0 && cell->failing_seeds < cell->seeds) {
        reason = phrase_of("%s (%u of %u seeds)", reason.text, cell->failing_seeds, cell->seeds);
    }
    if (cell->failing_cases > 1) {
        reason = phrase_of("%s; %s", reason.text,
                           phrase_fill("{} more {case does|cases do} not pass",
                                       phrase_count(cell->failing_cases - 1).text, cell->failing_cases == 2, "")
                               .text);
    }
    return reason;
}

struct phrase requirement_case_words(const struct requirement_cell *cell) {
    if (cell->results == 0) {
        return (struct phrase){""};
    }
    struct text name = {0};
    shell_word(&name, cell->worst.case_name);
    const struct phrase words = phrase_of("--case %s --seed %llu", name.bytes, (unsigned long long)cell->worst.seed);
    text_free(&name);
    return words;
}

/* ---- Around the table ---- */

static struct phrase headline_of(const struct requirement_table *table) {
    enum { MOST_NAMED = 3 };
    struct phrase names = {""};
    uint32_t named = 0, undecided = 0;
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        undecided += row->verdict == VERDICT_INCONCLUSIVE;
        if (row->verdict == VERDICT_HOLDS) {
            named++;
            names = phrase_of("%s%s“%s”", names.text,
                              named == 1                ? ""
                              : named == table->meeting ? " and "
                                                        : ", ",
                              row->name.text);
        }
    }
    if (table->row_count == 1) {
        const char *verb = undecided > 0 ? "is not known to meet" : named > 0 ? "meets" : "does not meet";
        return phrase_of("“%s” %s all requirements.", table->rows[0].name.text, verb);
    }
    if (named == 0) {
        return phrase_of("No design %s all requirements.", undecided > 0 ? "is known to meet" : "meets");
    }
    if (named == 1) {
        return phrase_of("%s is the only design that %s all requirements.", names.text,
                         undecided > 0 ? "is known to meet" : "meets");
    }
    if (named == table->row_count) {
        return phrase_of("%s designs meet all requirements.", named == 2 ? "Both" : phrase_of("All %u", named).text);
    }
    return named <= MOST_NAMED ? phrase_of("%s meet all requirements.", names.text)
                               : phrase_of("%u of %u designs meet all requirements.", named, table->row_count);
}

static struct phrase conditions_of(const struct requirement_table *table) {
    struct choice *users = memory_new(1, sizeof *users);
    for (uint32_t i = 0; i < table->row_count; i++) {
        choice_setting_add(&users->setting, table->rows[i].design);
    }
    const struct phrase words = choice_users(users);
    free(users);
    bool has_fewer = false;
    for (uint32_t i = 0; i < table->row_count * table->column_count; i++) {
        has_fewer |= table->rows[i / table->column_count].cells[i % table->column_count].seeds < table->seeds;
    }
    return table->seeds > 1 ? phrase_of("%s · worst of %s%llu seeds", words.text, has_fewer ? "up to " : "",
                                        (unsigned long long)table->seeds)
                            : phrase_of("%s · 1 seed", words.text);
}

static void add_note(struct requirement_table *table, struct phrase note) {
    for (uint32_t i = 0; i < table->note_count; i++) {
        if (text_is_same(table->notes[i].text, note.text)) {
            return;
        }
    }
    if (table->note_count < TABLE_MOST_NOTES) {
        table->notes[table->note_count++] = note;
    }
}

static bool has_kind(const struct scenario *scenario, enum expectation_kind kind, const char *subject) {
    for (const struct expectation *it = scenario->expectations;
         it < scenario->expectations + scenario->expectation_count; it++) {
        if (it->kind == kind && (subject == NULL || text_is_same(it->subject, subject))) {
            return true;
        }
    }
    return false;
}

static struct phrase machine_words(const struct scenario *design) {
    const uint32_t cores = design->systems[design->workload_count > 0 ? design->workloads[0].target : 0].cores;
    return design->machine.is_ideal ? phrase_of("unlimited CPU and NIC bandwidth")
                                    : phrase_fill("{} {core|cores} a node", phrase_count(cores).text, cores == 1, "");
}

static struct phrase loss_words(const struct scenario *design) {
    struct phrase words = {""};
    for (const struct expectation *it = design->expectations; it < design->expectations + design->expectation_count;
         it++) {
        if (it->kind == EXPECT_SURVIVE && it->unit == LOSS_OF_REGION) {
            return it->reconnect.moves
                       ? phrase_of(". After a loss, no operator helps, and a region's users reconnect to the nearest "
                                   "other one after %s%s",
                                   it->reconnect.after > 0 ? phrase_time(it->reconnect.after).text : "0 s",
                                   it->reconnect.is_assumed ? ", at best" : "")
                       : phrase_of(". After a loss, no operator helps, and a region's users are gone");
        }
        words = it->kind == EXPECT_SURVIVE ? phrase_of(". After a loss, no operator helps") : words;
    }
    return words;
}

static void add_assumptions(struct requirement_table *table) {
    const struct scenario *first = table->rows[0].design;
    struct phrase machine = machine_words(first);
    bool is_estimated = false, has_fitted_costs = false;
    for (uint32_t i = 0; i < table->row_count; i++) {
        const struct scenario *design = table->rows[i].design;
        machine =
            text_is_same(machine_words(design).text, machine.text) ? machine : phrase_of("each design's own machine");
        is_estimated |= regions_are_estimated(&design->network);
        has_fitted_costs |= machine_has_fitted_costs(design);
    }
    machine = phrase_of("%s%s", machine.text, has_fitted_costs ? ", with processor times as measured on etcd" : "");
    const bool has_load = has_kind(first, EXPECT_LOAD, NULL);
    add_note(
        table,
        phrase_of("Assumed: %s%s%s%s%s.", is_estimated ? "estimated round trips; " : "", machine.text,
                  has_load && cases_replace_machine(first) ? ", but the runs with more load use a typical machine" : "",
                  has_kind(first, EXPECT_METRIC, METRIC_MONTHLY_COST) ? ". A month has 730 hours at today's load" : "",
                  loss_words(first).text));
}

void requirement_words_fill(struct requirement_table *table) {
    table->headline = headline_of(table);
    table->conditions = conditions_of(table);
    add_assumptions(table);
    for (struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        struct phrase gap = {""}, bill = {""}; /* the longest gap says most */
        for (const struct case_result *it = row->results; it < row->results + row->result_count; it++) {
            bill = bill.text[0] == '\0' ? it->bill : bill;
            gap = strlen(it->gap.text) > strlen(gap.text) ? it->gap : gap;
        }
        row->deployment = phrase_of("%s%s%s", deployment_words(row->design).text,
                                    bill.text[0] != '\0' ? ". A month: " : "", bill.text);
        const size_t product = strcspn(gap.text, ":");
        bool is_told = gap.text[0] == '\0';
        for (uint32_t i = 0; i < table->note_count; i++) {
            is_told |= strncmp(table->notes[i].text, gap.text, product + 1) == 0;
        }
        if (!is_told) {
            add_note(table, phrase_of("%s.", gap.text));
        }
        for (uint32_t i = 0; i < table->column_count; i++) {
            if (row->cells[i].worst.is_near) {
                table->near_note = phrase_of("≈ fails by less than the usual error of estimated round trips (%s)",
                                             phrase_share(CABLES_MEDIAN_ERROR_PERCENT / 100.0).text);
            }
        }
    }
}
