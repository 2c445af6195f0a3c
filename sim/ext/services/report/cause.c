#include "sim/ext/services/report/cause.h"

#include "sim/ext/services/check/designs.h"
#include "sim/ext/services/measure/effects.h"
#include "sim/ext/services/report/request_story.h"
#include "sim/ext/services/report/request_words.h"
#include "sim/report/design/fault_words.h"

#include <string.h>

struct analysis {
    const struct run *run;
    const struct journal *journal;
    const struct request_work *work;
    uint32_t table;
};

static const char *keeper_of(const struct analysis *it, uint32_t table) {
    return it->run->scenario->systems[it->journal->design->tables[table].system].name;
}

static const struct fault_occurrence *crash_between(const struct run *run, node_id node, sim_time from,
                                                    sim_time until) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start >= from && it->start <= until && fault_does(run, it, HARM_DOWN) && fault_hits_node(it, node)) {
            return it;
        }
    }
    return NULL;
}

/* ---- An effect that happened twice ---- */

/* A fault of the node, or of a system that it needed, while it worked on the task; NULL: none. */
static const struct fault_occurrence *fault_during(const struct analysis *it, const struct task_record *task,
                                                   sim_time until) {
    const struct service_design *design = it->journal->design;
    const struct handler *handler = &design->handlers[task->handler];
    for (uint32_t i = 0; i < cluster_occurrence_count(it->run->cluster); i++) {
        const struct fault_occurrence *fault = cluster_occurrence(it->run->cluster, i);
        if (fault->start <= until && fault->end >= task->arrived &&
            (fault->target_count == 0 || fault_hits_node(fault, task->node) ||
             fault_hits_system(it->run, fault, design->tables[it->table].system) ||
             (handler->endpoint == 0 && fault_hits_system(it->run, fault, design->tables[handler->table].system)))) {
            return fault;
        }
    }
    return NULL;
}

static void tell_redelivery(const struct analysis *it, const struct task_record *first,
                            const struct task_record *second, struct cause *cause) {
    const struct phrase node = node_words(it->run, first->node);
    const char *queue = keeper_of(it, it->journal->design->handlers[first->handler].table);
    const struct fault_occurrence *crash = crash_between(it->run, first->node, first->arrived, second->arrived);
    const uint32_t system = it->journal->design->tables[it->journal->design->handlers[first->handler].table].system;
    const sim_time visibility = system_time_parameter(&it->run->scenario->systems[system], "visibility");
    if (first->cause != second->cause) {
        cause->words = phrase_of("The message was sent to %s twice, and both copies were handled.", queue);
    } else if (crash != NULL) {
        cause->fault = crash;
        cause->words = phrase_of("%s had done the work, but had not yet told %s, which delivered the message again.",
                                 node.text, queue);
    } else if (visibility > 0 && first->ended != SIM_NEVER && first->ended - first->arrived > visibility) {
        cause->words = phrase_of("%s took %s for the message, but %s delivers it again after %s.", node.text,
                                 phrase_time(first->ended - first->arrived).text, queue, phrase_time(visibility).text);
        cause->fault = fault_during(it, first, second->arrived);
        cause->is_certain = true;
    } else if (first->result != RESULT_OK) {
        cause->words =
            phrase_of("%s did its part, but %s failed or gave up waiting, so %s delivered the message again.",
                      keeper_of(it, it->table), node.text, queue);
    } else {
        cause->words =
            phrase_of("%s had done the work, but %s did not hear of it in time, and delivered the message again.",
                      node.text, queue);
    }
}

static void tell_repetition(const struct analysis *it, const struct request_effects *effects, struct cause *cause) {
    const struct change_record *first = &it->journal->changes[effects->changes[0] - 1];
    const struct task_record *task = &it->journal->tasks[first->task];
    const struct phrase node = node_words(it->run, task->node);
    if (effects->changes[1] == 0) {
        cause->words = phrase_of("%s got no reply from %s in time and tried again, but both attempts took effect.",
                                 node.text, keeper_of(it, it->table));
        return;
    }
    const struct task_record *again = &it->journal->tasks[it->journal->changes[effects->changes[1] - 1].task];
    if (task == again) {
        cause->words = phrase_of("The steps of %s make this change more than once.", node.text);
    } else if (task->origin == TASK_MESSAGE && again->origin == TASK_MESSAGE && task->handler == again->handler) {
        tell_redelivery(it, task, again, cause);
    } else if (task->handler != again->handler || task->origin == TASK_TICK) {
        cause->words = phrase_of("Both %s and %s made the change.", node.text, node_words(it->run, again->node).text);
    } else {
        cause->fault = crash_between(it->run, task->node, task->arrived, again->arrived);
        cause->words =
            phrase_of("%s made the change, but %s, so the work was done again.", node.text,
                      cause->fault != NULL ? "crashed before it was finished" : "its caller got no reply in time");
    }
}

/* ---- An effect that is missing ---- */

static bool tell_crash(const struct analysis *it, struct cause *cause) {
    for (uint32_t i = it->work->task_count; i-- > 0;) {
        const struct task_record *task = &it->journal->tasks[it->work->tasks[i]];
        if (task->result == RESULT_CRASHED) {
            struct text words = {0};
            request_crash_words(it->work, i, &words);
            cause->words =
                phrase_of("%s %s, and nothing made up for it.", node_words(it->run, task->node).text, words.bytes);
            cause->fault = crash_between(it->run, task->node, task->arrived, task->ended);
            text_free(&words);
            return true;
        }
    }
    return false;
}

static bool tell_failure(const struct analysis *it, struct cause *cause) {
    for (uint32_t i = it->work->step_count; i-- > 0;) {
        const struct step_record *record = &it->journal->steps[it->work->steps[i]];
        if (record->result == RESULT_FAILED && it->journal->design->steps[record->step].use != DESIGN_NONE) {
            struct text words = {0};
            request_step_words(it->work, i, &words);
            if (words.length > 0) {
                cause->words = phrase_of("%s %s, and nothing made up for it.", node_words(it->run, record->node).text,
                                         words.bytes);
                text_free(&words);
                return true;
            }
        }
    }
    return false;
}

static void tell_loss(const struct analysis *it, const struct request_effects *effects, struct cause *cause) {
    const struct change_record *undelivered = request_undelivered(it->work);
    if (effects != NULL && effects->changes[0] != 0 && effects->most < 1) {
        cause->words = phrase_of("%s had made the change, and then lost it.", keeper_of(it, it->table));
    } else if (undelivered != NULL) {
        cause->words = phrase_of("%s had accepted the message, but no consumer ever got it.",
                                 keeper_of(it, it->journal->design->steps[undelivered->step].table));
    } else if (it->work->task_count == 0) {
        cause->words = phrase_of("No node ran it when it was due.");
    } else if (!tell_crash(it, cause) && !tell_failure(it, cause) && it->table != DESIGN_NONE) {
        cause->words =
            phrase_of("It ended without a step that changes %s.", it->journal->design->tables[it->table].name);
    }
}

/* ---- The check ---- */

/* The story has chosen the faults that touch its requests. */
static const struct fault_occurrence *fault_of_story(const struct run *run, const struct request_story *story) {
    for (uint32_t i = 0; i < story->event_count; i++) {
        for (uint32_t k = 0; story->events[i].id == 0 && k < cluster_occurrence_count(run->cluster); k++) {
            if (cluster_occurrence(run->cluster, k)->start == story->events[i].at) {
                return cluster_occurrence(run->cluster, k);
            }
        }
    }
    return NULL;
}

static void tell(struct analysis *it, const struct run_check *check, uint64_t id, struct cause *cause) {
    struct work_index index = work_index_make(it->journal);
    struct request_work work = request_work_of(&index, id);
    it->work = &work;
    if (strcmp(check->name, "once-per-key") == 0) {
        cause->words = phrase_of("Two requests for the same key both went through: neither saw the other.");
    } else if (strcmp(check->name, "no-lost-updates") == 0) {
        cause->words = phrase_of("A request wrote back what it had read, and another one had changed it in between.");
    } else if (strcmp(check->name, "no-deadlocks") == 0) {
        cause->words = phrase_of("Transactions waited for each other in a cycle.");
        cause->is_certain = true;
    } else if (strcmp(check->name, "tables-agree") == 0) {
        if (!tell_crash(it, cause) && !tell_failure(it, cause)) {
            cause->words = phrase_of("A change reached one table, but was lost or overwritten in the other.");
        }
    } else if (strcmp(check->name, "all-or-none") == 0) {
        it->table = designs_missing_table(it->run->measures, check->about, id);
        tell_loss(it, effects_of(measures_effects(it->run->measures, it->table), id), cause);
    } else if (it->table == DESIGN_NONE) {
        cause->words = phrase_of("A request got an older value than one that had been confirmed or seen before.");
    } else {
        const struct request_effects *effects = effects_of(measures_effects(it->run->measures, it->table), id);
        if (effects != NULL && effects->least > 1) {
            tell_repetition(it, effects, cause);
        } else {
            tell_loss(it, effects, cause);
        }
    }
    it->work = NULL;
    request_work_free(&work);
    work_index_free(&index);
}

static struct phrase initial_rows_words(const struct service_design *design, const struct check_subject *about) {
    const struct design_table *one = &design->tables[about->table], *other = &design->tables[about->other_table];
    if (one->filled == other->filled) {
        return phrase_of("%s", "");
    }
    const bool is_first = one->filled > other->filled;
    return phrase_of("%s has rows at the start that nothing copies to %s.", (is_first ? one : other)->name,
                     (is_first ? other : one)->name);
}

struct cause cause_of_check(const struct run *run, const struct run_check *check) {
    struct cause cause = {.at = -1};
    struct request_story story = request_story_of(run, check);
    if (story.count > 0) {
        const uint64_t id = check->result.requests[0] != 0 ? check->result.requests[0] : story.ids[0];
        struct analysis analysis = {.run = run, .journal = journal_of(run->cluster), .table = check->about->table};
        tell(&analysis, check, id, &cause);
        cause.fault = cause.fault != NULL || cause.is_certain ? cause.fault : fault_of_story(run, &story);
        cause.at = requests_start(run->measures, id) != SIM_NEVER ? requests_start(run->measures, id) : -1;
    }
    if (story.count == 0 && check->about != NULL && strcmp(check->name, "tables-agree") == 0) {
        cause.words = initial_rows_words(run->scenario->design, check->about);
    }
    cause.has_story = story.count > 0;
    request_story_free(&story);
    return cause;
}
