#include "sim/ext/services/report/hot_key.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/ext/services/design/journal.h"

#include <stdlib.h>

static const double hot_share = 0.7; /* of the time; from there on, waits in a queue grow steeply */

struct key_work {
    uint32_t messages, of_all;
    sim_time busy;
};

static struct key_work hottest_key(const struct journal *journal, uint32_t handler, struct interval period) {
    struct sort_entry *entries = memory_new(2 * (size_t)journal->task_count, sizeof *entries);
    uint32_t count = 0;
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (task->handler == handler && task->origin == TASK_MESSAGE && task->result == RESULT_OK &&
            task->began >= period.from && task->ended <= period.until) {
            entries[count++] = (struct sort_entry){task->key, i};
        }
    }
    sort_entries(entries, entries + count, count);
    struct key_work hottest = {0}, key = {0};
    for (uint32_t i = 0; i < count; i++) {
        const struct task_record *task = &journal->tasks[entries[i].what];
        if (i == 0 || entries[i].key != entries[i - 1].key) {
            key = (struct key_work){.of_all = count};
        }
        key.messages++;
        key.busy += task->ended - task->began;
        hottest = key.busy > hottest.busy ? key : hottest;
    }
    free(entries);
    return hottest;
}

struct phrase hot_key_words(const struct run *run, struct interval period) {
    const struct journal *journal = journal_of(run->cluster);
    for (uint32_t i = 0; journal != NULL && i < journal->design->handler_count; i++) {
        const struct handler *handler = &journal->design->handlers[i];
        const struct design_table *source = handler->endpoint == 0 ? &journal->design->tables[handler->table] : NULL;
        if (source == NULL || (source->kind == TABLE_TOPIC && !source->has_offsets)) {
            continue; /* a queue keeps no order */
        }
        const struct key_work key = hottest_key(journal, i, period);
        if (key.messages > 1 && (double)key.busy >= hot_share * (double)(period.until - period.from)) {
            return phrase_of("%s, one key has %s of the messages of %s. They run one after the other, and "
                             "take %s of that time.",
                             phrase_capital(phrase_span(period.from, period.until).text, NULL).text,
                             phrase_share((double)key.messages / key.of_all).text, source->name,
                             phrase_share((double)key.busy / (double)(period.until - period.from)).text);
        }
    }
    return phrase_of("%s", "");
}
