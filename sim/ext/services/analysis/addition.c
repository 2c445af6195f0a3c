/* What services record in a run: their journal, the backlogs of their tables and topics, and what they lose. */
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/ext/services/analysis/later_work.h"
#include "sim/measure/metric_name.h"
#include "sim/run/additions.h"

#include <math.h>
#include <stdlib.h>

static void begin_journal(struct run *run) {
    if (run->scenario->design != NULL) {
        struct journal *journal = journal_new(run->cluster, run->scenario->design);
        journal->keeps_steps = run_keeps(run, KEEP_STEPS);
        journal_judge_like(journal, run->load, run_is_streaming(run));
    }
}

/* Lists that no step takes from are data, and not work. */
static bool is_taken_from(const struct service_design *design, uint32_t table) {
    for (uint32_t i = 0; i < design->step_count; i++) {
        if (design->steps[i].kind == STEP_TAKE && design->steps[i].table == table) {
            return true;
        }
    }
    return false;
}

/* Topics are counted after the run, because only then is it known which of their messages were dropped. */
static double table_level(const struct run *run, uint32_t index) {
    const struct journal *journal = journal_of(run->cluster);
    const struct design_table *table = &journal->design->tables[index];
    uint32_t ranks = table->kind == TABLE_TOPIC ? 0 : table->consumer_count;
    if (table->kind == TABLE_LISTS) {
        ranks = is_taken_from(journal->design, index) ? 1 : 0;
    }
    double level = 0;
    for (uint32_t rank = 0; rank < ranks; rank++) {
        level = fmax(level, (double)journal_backlog(journal, index, rank));
    }
    return level;
}

static void each_published(const struct run *run, message_visitor *visit, void *context) {
    const struct journal *journal = journal_of(run->cluster);
    struct published published = published_trace(journal);
    for (uint32_t i = 0; i < published.count; i++) {
        const struct published_fate *fate = &published.fates[i];
        const struct change_record *change = &journal->changes[fate->change - 1];
        visit(context, journal->design->steps[change->step].table,
              (struct interval){change->applied, fate->handled > 0 ? fate->at : SIM_NEVER},
              later_work_is_gone(journal, fate));
    }
    free(published.fates);
}

/* Whether a read turns to another system if it finds nothing. */
static bool has_fallback(const struct service_design *design, uint32_t read) {
    const uint32_t system = design->tables[design->steps[read].table].system;
    for (const struct design_step *it = design->steps; it < design->steps + design->step_count; it++) {
        const bool asks_another =
            it->kind == STEP_CALL || (it->kind == STEP_READ && design->tables[it->table].system != system);
        for (uint32_t above = it->parent; asks_another && above != DESIGN_NONE; above = design->steps[above].parent) {
            if (above == read) {
                return design->steps[read].other.count > 0;
            }
        }
    }
    return false;
}

static bool is_cache(const struct run *run, uint32_t system) {
    const struct service_design *design = run->scenario->design;
    bool is_read = false;
    for (uint32_t i = 0; design != NULL && i < design->step_count; i++) {
        const struct design_step *step = &design->steps[i];
        if (step->table == DESIGN_NONE || design->tables[step->table].system != system || step->kind == STEP_WRITE ||
            step->kind == STEP_DELETE) {
            continue;
        }
        if (step->kind != STEP_READ || !has_fallback(design, i)) {
            return false;
        }
        is_read = true;
    }
    return is_read;
}

/* The messages of topics have a finding of their own. */
static double count_lost_changes(const struct run *run, uint32_t index) {
    const struct design_table *table = &run->scenario->design->tables[index];
    double lost = 0;
    const bool is_known = table->kind != TABLE_TOPIC && !is_cache(run, table->system) &&
                          measures_value(run->measures, metric_of_owner(table->name, "effect.lost").name,
                                         measures_find_window(run->measures, "all"), &lost);
    return is_known ? lost : 0;
}

static bool has_tasks(const struct run *run, uint32_t system) {
    const struct journal *journal = journal_of(run->cluster);
    for (uint32_t i = 0; journal != NULL && i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        const bool is_health_check = task->origin == TASK_CALLED && task->id == 0;
        if (!is_health_check && journal->design->handlers[task->handler].system == system) {
            return true;
        }
    }
    return false;
}

static void add_backlogs(const struct run *run, struct time_series *course) {
    const struct journal *journal = journal_of(run->cluster);
    if (journal == NULL) {
        return;
    }
    int64_t *backlogs = memory_new(journal->design->table_count, sizeof *backlogs), total = 0;
    const struct journal_sample *sample = journal->samples;
    for (uint32_t i = 0, next = 0; i < COURSE_SLICES; i++) {
        int64_t most = total;
        for (; next < journal->sample_count && sample[next].at < time_series_time(course, i + 1); next++) {
            if (sample[next].kind == SAMPLE_BACKLOG) {
                total += sample[next].value - backlogs[sample[next].subject];
                backlogs[sample[next].subject] = sample[next].value;
                most = total > most ? total : most;
            }
        }
        course->slices[i].backlog = (double)most;
        course->has_backlog = course->has_backlog || most > 0;
    }
    free(backlogs);
}

const struct evidence_addition evidence_of_services = {.prepare = begin_journal,
                                                       .has_worked = has_tasks,
                                                       .add_to_time_series = add_backlogs,
                                                       .table_level = table_level,
                                                       .each_message = each_published,
                                                       .is_cache = is_cache,
                                                       .count_lost_changes = count_lost_changes};
