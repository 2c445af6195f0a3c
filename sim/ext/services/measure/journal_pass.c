#include "sim/ext/services/measure/journal_pass.h"

#include "sim/ext/services/measure/published.h"

#include <assert.h>
#include <string.h>

/* Tasks and exchanges have no workload, and so no deadline. */
static void add_work(struct pass *pass, const struct measures *measures, struct tally_subject subject,
                     struct interval time, bool is_ok) {
    subject.workload = UINT16_MAX;
    struct operation operation = {.invoked = time.from,
                                  .completed = time.until,
                                  .kind = subject.kind,
                                  .outcome = is_ok ? OUTCOME_OK : OUTCOME_INFO,
                                  .workload = subject.workload};
    if (pass_reaches(pass, time.from, time.until)) {
        tally_add_operation(pass->tally, subject, &measures->evidence, &operation, false);
    }
}

/* A request that still runs at the end is left out. */
static void take_task(struct pass *pass, const struct measures *measures, const struct journal *journal,
                      const struct task_record *task) {
    struct tally_subject subject = {.source = TALLY_TASKS, .kind = OP_REQUEST, .detail = task->handler};
    const struct interval time = {task->arrived, task->ended};
    if (!pass_reaches(pass, time.from, time.until)) {
        return;
    }
    if (task->origin == TASK_MESSAGE) {
        subject.kind = OP_HANDLE;
        add_work(pass, measures, subject, time, published_is_handled_by(task));
    } else if (task->origin <= TASK_TICK && task->result != RESULT_OPEN) {
        add_work(pass, measures, subject, time, task->result == RESULT_OK || task->result == RESULT_REJECTED);
    }
    if (published_is_handled_by(task)) {
        tally_add_event(pass->tally, (struct tally_subject){.source = TALLY_HANDLED}, task->ended);
    }
    if (task->origin <= TASK_TICK && task->began != SIM_NEVER) {
        subject = (struct tally_subject){.source = TALLY_THREAD_WAITS,
                                         .detail = journal->design->handlers[task->handler].system};
        tally_add_value(pass->tally, subject, task->arrived, task->began - task->arrived);
    }
}

static void take_sample(struct pass *pass, const struct journal_sample *sample) {
    static const uint8_t sources[] = {[SAMPLE_POOL_WAIT] = TALLY_POOL_WAITS,
                                      [SAMPLE_READ] = TALLY_READS,
                                      [SAMPLE_WRITE] = TALLY_WRITES,
                                      [SAMPLE_BACKLOG] = TALLY_BACKLOGS,
                                      [SAMPLE_CONSUMERS] = TALLY_CONSUMERS};
    const struct tally_subject subject = {.source = sources[sample->kind], .detail = sample->subject};
    bool counts = pass_reaches(pass, sample->at, sample->at);
    if (sample->kind == SAMPLE_BACKLOG || sample->kind == SAMPLE_CONSUMERS) {
        tally_set_level(pass->tally, subject, sample->at, sample->value);
    } else if (counts && sample->kind == SAMPLE_POOL_WAIT) {
        tally_add_value(pass->tally, subject, sample->at, sample->value);
    } else if (counts) {
        tally_add_event(pass->tally, subject, sample->at);
    }
}

static void remove_taken(void *records, size_t size, uint32_t *count, uint32_t *taken) {
    if (*taken > 0) {
        *count -= *taken;
        memmove(records, (const uint8_t *)records + *taken * size, *count * size);
        *taken = 0;
    }
}

static void take_journal(struct pass *pass, const struct measures *measures, struct journal *journal, sim_time before) {
    for (; pass->samples < journal->sample_count && journal->samples[pass->samples].at < before; pass->samples++) {
        take_sample(pass, &journal->samples[pass->samples]);
    }
    for (; pass->exchanges < journal->exchange_count && journal->exchanges[pass->exchanges].ended < before;
         pass->exchanges++) {
        const struct exchange_record *it = &journal->exchanges[pass->exchanges];
        add_work(pass, measures, (struct tally_subject){.source = TALLY_EXCHANGES, .kind = it->kind},
                 (struct interval){it->began, it->ended}, it->is_ok);
    }
    for (;
         pass->tasks < journal->unjudged_count && (pass->is_complete || journal->unjudged[pass->tasks].ended < before);
         pass->tasks++) {
        take_task(pass, measures, journal, &journal->unjudged[pass->tasks]);
    }
    if (measures->evidence.config->is_lean) {
        remove_taken(journal->samples, sizeof *journal->samples, &journal->sample_count, &pass->samples);
        remove_taken(journal->exchanges, sizeof *journal->exchanges, &journal->exchange_count, &pass->exchanges);
        remove_taken(journal->unjudged, sizeof *journal->unjudged, &journal->unjudged_count, &pass->tasks);
    }
}

static void take_other_tasks(struct pass *pass, const struct measures *measures, const struct journal *journal) {
    uint32_t count;
    const struct task_record *passing = journal_passing_tasks(journal, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (passing[i].is_busy) {
            take_task(pass, measures, journal, &passing[i]);
        }
    }
    for (uint32_t i = 0; i < journal->task_count; i++) {
        take_task(pass, measures, journal, &journal->tasks[i]);
    }
}

void journal_pass_take(struct pass *pass, const struct measures *measures, sim_time before) {
    struct journal *journal = journal_of(measures->cluster);
    if (journal == NULL) {
        return;
    }
    take_journal(pass, measures, journal, before);
    if (before == SIM_NEVER) {
        assert(pass->is_complete);
        take_other_tasks(pass, measures, journal);
    }
}
