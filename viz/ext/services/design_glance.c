#include "viz/ext/services/design_glance.h"

#include "sim/base/memory.h"
#include "sim/ext/services/design/journal.h"

#include <stdlib.h>

enum { SMALL_BACKLOG = 10 };

static uint32_t consumer_of(const struct glance *glance, uint32_t system) {
    const struct service_design *design = glance->run->scenario->design;
    for (uint32_t i = 0; i < design->table_count; i++) {
        if (design->tables[i].system == system && design->tables[i].consumer_count > 0) {
            return design->handlers[design->tables[i].consumers[0]].system;
        }
    }
    return UINT32_MAX;
}

static void take_backlogs(struct glance *glance, const struct journal *journal) {
    int64_t *backlogs = memory_new(journal->design->table_count, sizeof *backlogs);
    for (uint32_t i = 0; i < journal->sample_count && journal->samples[i].at <= glance->at; i++) {
        const struct journal_sample *sample = &journal->samples[i];
        if (sample->kind == SAMPLE_BACKLOG) {
            struct glance_system *system = &glance->systems[journal->design->tables[sample->subject].system];
            system->backlog_since = system->backlog < SMALL_BACKLOG ? sample->at : system->backlog_since;
            system->backlog += (double)(sample->value - backlogs[sample->subject]);
            system->backlog_before =
                sample->at <= glance->architecture->from ? system->backlog : system->backlog_before;
            backlogs[sample->subject] = sample->value;
        }
    }
    for (uint32_t i = 0; i < journal->design->system_count; i++) {
        struct glance_system *system = &glance->systems[i];
        system->has_backlog = system->backlog >= SMALL_BACKLOG && system->backlog >= system->asked / 2;
    }
    free(backlogs);
}

static void take_threads(struct glance *glance, const struct journal *journal) {
    for (uint32_t i = 0; i < journal->task_count && journal->tasks[i].arrived <= glance->at; i++) {
        const struct task_record *it = &journal->tasks[i];
        if (it->origin == TASK_CALLED && it->began > glance->at && it->ended > glance->at) {
            glance->systems[journal->design->handlers[it->handler].system].without_thread++;
        }
    }
}

void design_glance_add(struct glance *glance) {
    const struct journal *journal = journal_of(glance->run->cluster);
    if (journal == NULL) {
        return;
    }
    for (uint32_t i = 0; i < journal->design->system_count; i++) {
        glance->systems[i].consumer = consumer_of(glance, i);
    }
    take_backlogs(glance, journal);
    take_threads(glance, journal);
}
