/* What services add to `why` and to game days. swarm_design.c has their part in hunts. */
#include "sim/ext/services/design/journal.h"
#include "sim/ext/services/search/event_words.h"
#include "sim/search/trial/additions.h"

#include <assert.h>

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

static void see_step(void *context, const struct step_record *record) {
    struct step_watch *watch = context;
    const struct service_design *design = watch->run->scenario->design;
    const struct design_step *step = &design->steps[record->step];
    char id[ID_WORDS_BYTES];
    if (watch->words.text[0] == '\0' || record->ended == SIM_NEVER) {
        watch->words =
            phrase_of("%s %s \"%s: %s\"", id_words(id, record->id), record->ended == SIM_NEVER ? "begins" : "ends",
                      design->handlers[step->handler].name, step->text);
    }
}

static void watch_steps(const struct run *run, struct step_watch *watch) {
    struct journal *journal = journal_of(run->cluster);
    assert(watch == NULL || watch->run == run);
    if (journal != NULL) {
        journal->observer = watch != NULL ? see_step : NULL;
        journal->observer_context = watch;
    }
}

const struct search_addition searches_of_services = {
    .has_worked = has_tasks, .describe_event = event_words, .watch_steps = watch_steps};
