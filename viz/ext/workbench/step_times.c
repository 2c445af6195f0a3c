#include "viz/ext/workbench/step_times.h"

#include "sim/base/memory.h"
#include "sim/ext/services/report/lock_waits.h"
#include "sim/ext/services/report/request_work.h"
#include "sim/run/words/phrase.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

struct tally {
    double runs, failed, seconds;
};

/* The steps inside these may overlap, or outlast them. */
static bool includes_inner(const struct design_step *step) {
    return step->kind == STEP_PARALLEL || step->kind == STEP_REPEAT || step->kind == STEP_SEQUENCE ||
           step->kind == STEP_BACKGROUND || step->kind == STEP_BATCH || step->kind == STEP_TAKE;
}

static bool has_ended(const struct run *run, const struct step_record *record) {
    return record->began >= run->scenario->warmup && record->ended != SIM_NEVER && record->result != RESULT_CRASHED;
}

static struct tally *count_steps(const struct run *run, const struct journal *journal) {
    struct tally *tallies = memory_new(journal->design->step_count, sizeof *tallies);
    for (uint32_t i = 0; i < journal->step_count; i++) {
        const struct step_record *it = &journal->steps[i],
                                 *outer = it->parent != DESIGN_NONE ? &journal->steps[it->parent] : NULL;
        if (has_ended(run, it)) {
            const double seconds = (double)(it->ended - it->began) / 1e9;
            tallies[it->step].runs++;
            tallies[it->step].failed += it->result == RESULT_FAILED;
            tallies[it->step].seconds += seconds;
            if (outer != NULL && has_ended(run, outer) && !includes_inner(&journal->design->steps[outer->step])) {
                tallies[outer->step].seconds -= seconds;
            }
        }
    }
    return tallies;
}

static double mean_of(const struct tally *tally) {
    return tally->runs > 0 && tally->seconds / tally->runs > 1e-9 ? tally->seconds / tally->runs : 0;
}

static void put_row(struct json_writer *json, const char *path, double mean, double slowest, const char *note,
                    sim_time locked) {
    json_begin_object(json, path);
    json_put_string(json, "time", mean > 0 ? phrase_seconds(mean).text : "");
    json_put_number(json, "bar", mean > 0 ? round(mean / slowest * 100) / 100 : 0);
    json_put_string(json, "note", note);
    if (locked > 0) {
        json_put_format(json, "lock", "locked for %s", phrase_time(locked).text);
    }
    json_end(json);
}

/* A branch has the path of its first step, without the number. */
static void put_branch(struct json_writer *json, const struct service_design *design, const struct tally *tallies,
                       uint32_t outer, struct step_list branch) {
    if (branch.count > 0) {
        const char *path = design->steps[branch.first].place.path;
        const struct phrase id = phrase_of("%.*s", (int)(strrchr(path, '.') - path), path);
        if (strcmp(id.text, design->steps[outer].place.path) != 0) {
            const double share = tallies[branch.first].runs / tallies[outer].runs;
            put_row(json, id.text, 0, 0, share < 1 ? phrase_share(share).text : "", 0);
        }
    }
}

/* 0: the step takes no lock, or too few have queued for it. */
static sim_time lock_time(const struct run *run, const struct design_step *step) {
    if (step->table == DESIGN_NONE || (!step_has_effect(step) && step->lock == ROW_LOCK_NONE)) {
        return 0;
    }
    return lock_hold_of(run, step->table, step->handler, (struct interval){run->scenario->warmup, SIM_NEVER}).mean;
}

void step_times_put(const struct run *run, struct json_writer *json, const char *key) {
    const struct journal *journal = journal_with_steps(run->cluster);
    json_begin_object(json, key);
    if (journal != NULL) {
        const struct service_design *design = journal->design;
        struct tally *tallies = count_steps(run, journal);
        double *slowest = memory_new(design->handler_count, sizeof *slowest);
        for (uint32_t i = 0; i < design->step_count; i++) {
            slowest[design->steps[i].handler] = fmax(slowest[design->steps[i].handler], mean_of(&tallies[i]));
        }
        for (uint32_t i = 0; i < design->step_count; i++) {
            const struct design_step *step = &design->steps[i];
            if (tallies[i].runs > 0) {
                put_row(json, step->place.path, mean_of(&tallies[i]), slowest[step->handler],
                        tallies[i].failed > 0
                            ? phrase_of("%s fail", phrase_share(tallies[i].failed / tallies[i].runs).text).text
                            : "",
                        lock_time(run, step));
                put_branch(json, design, tallies, i, step->body);
                put_branch(json, design, tallies, i, step->other);
                put_branch(json, design, tallies, i, step->on_error);
            }
        }
        free(tallies);
        free(slowest);
    }
    json_end(json);
}
