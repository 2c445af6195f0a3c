#include "sim/ext/services/analysis/later_work.h"

#include "sim/analysis/load/backlog.h"
#include "sim/load/judged.h"
#include "sim/measure/messages/messages.h"

#include <stdlib.h>

struct losses {
    double lost, count;
};

static void note(const struct run *run, struct losses *losses, sim_time began, bool is_lost) {
    if (began >= run->scenario->warmup) {
        losses->count++;
        losses->lost += is_lost;
    }
}

static void count_published(const struct run *run, const struct journal *journal, struct losses *losses) {
    const struct published published = published_trace(journal);
    for (uint32_t i = 0; i < published.count; i++) {
        const struct published_fate *fate = &published.fates[i];
        note(run, losses, journal->changes[fate->change - 1].sent, later_work_is_gone(journal, fate));
    }
    free(published.fates);
}

static void count_sent(const struct run *run, struct losses *losses) {
    if (!backlogs_have_consumers(run->scenario)) {
        return;
    }
    const struct messages *messages = measures_messages(run->measures);
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        note(run, losses, load_judged(run->load)->operations[fate->sent].invoked, fate->state == MESSAGE_LOST);
    }
}

bool later_work_is_gone(const struct journal *journal, const struct published_fate *fate) {
    bool is_known = true;
    return fate->handled == 0 && !fate->is_running && !published_is_held(journal, fate, &is_known) && is_known;
}

static struct later_work work_of(struct losses losses, const char *words) {
    return (struct later_work){losses.count > 0 ? losses.lost / losses.count : 0, losses.count, words};
}

struct later_work later_work_of(const struct run *run) {
    const struct journal *journal = journal_of(run->cluster);
    struct losses messages = {0}, tasks = {0};
    count_published(run, journal, &messages);
    count_sent(run, &messages);
    for (uint32_t i = 0; journal != NULL && i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (task->origin == TASK_BACKGROUND) {
            note(run, &tasks, task->arrived, task->result == RESULT_FAILED || task->result == RESULT_ERROR);
        }
    }
    const struct later_work one = work_of(messages, "messages are dropped, or fail for good");
    const struct later_work other = work_of(tasks, "work in the background fails");
    return other.lost > one.lost || one.count == 0 ? other : one;
}
