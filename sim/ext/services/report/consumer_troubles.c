#include "sim/ext/services/report/consumer_troubles.h"

#include "sim/base/memory.h"
#include "sim/ext/services/design/journal.h"
#include "sim/run/words/phrase.h"

#include <assert.h>
#include <stdlib.h>

/* A message that fails this often and never succeeds is a poison message. A few waiting messages are just in flight. */
enum { POISON_FAILURES = 5, FEW_WAITING = 10 };

struct consumer_record {
    uint32_t attempts, failures;
    sim_time first_failure;
    uint32_t recent_successes; /* in the last second */
    uint64_t poison_id;        /* the request behind the unhandled message that failed most */
    uint32_t poison_failures;  /* 0: there is no poison message */
};

struct message_record {
    uint64_t id;
    uint32_t failures;
    bool has_succeeded;
};

static struct consumer_record record_of(const struct run *run, const struct journal *journal, uint32_t handler) {
    struct consumer_record record = {.first_failure = SIM_NEVER};
    struct message_record *messages = memory_new(journal->change_count + (size_t)1, sizeof *messages); /* by cause */
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (task->handler != handler || task->origin != TASK_MESSAGE || task->result == RESULT_OPEN ||
            task->result == RESULT_CRASHED) {
            continue;
        }
        struct message_record *message = &messages[task->cause];
        record.attempts++;
        if (task->result != RESULT_FAILED && task->result != RESULT_ERROR) {
            message->has_succeeded = true;
            record.recent_successes += task->ended >= run->ended - SIM_SECOND;
            continue;
        }
        if (record.failures++ == 0) {
            record.first_failure = task->arrived;
        }
        message->failures++;
        message->id = task->id;
    }
    for (uint32_t cause = 1; cause <= journal->change_count; cause++) {
        const struct message_record *message = &messages[cause];
        if (!message->has_succeeded && message->failures >= POISON_FAILURES &&
            message->failures > record.poison_failures) {
            record.poison_id = message->id;
            record.poison_failures = message->failures;
        }
    }
    free(messages);
    return record;
}

static struct phrase failure_words(const struct consumer_record *record, const char *source) {
    char id[ID_WORDS_BYTES];
    assert(record->failures > 0);
    if (record->poison_failures == record->failures) {
        return phrase_of("fails %s times on one message of %s (%s), from %s on", phrase_count(record->failures).text,
                         source, id_words(id, record->poison_id), phrase_clock(record->first_failure).text);
    }
    const struct phrase all =
        phrase_of("fails in %s of %s attempts at messages of %s, first at %s", phrase_count(record->failures).text,
                  phrase_count(record->attempts).text, source, phrase_clock(record->first_failure).text);
    if (record->poison_failures == 0) {
        return all;
    }
    return phrase_of("%s; the message of %s fails %s times and never succeeds", all.text,
                     id_words(id, record->poison_id), phrase_count(record->poison_failures).text);
}

static void add_consumer(const struct run *run, const struct journal *journal, uint32_t index, struct text *out) {
    const struct handler *handler = &journal->design->handlers[index];
    const struct consumer_record record = record_of(run, journal, index);
    const int64_t waiting = journal_backlog(journal, handler->table, handler->rank);
    const bool is_behind = waiting >= FEW_WAITING && waiting > record.recent_successes;
    if (record.failures == 0 && !is_behind) {
        return;
    }
    text_add(out, "%s%s ", out->length > 0 ? "\n" : "", journal->design->systems[handler->system].name);
    if (record.failures == 0) {
        text_add(out, "has not handled %s messages of %s by the end.", phrase_count((double)waiting).text,
                 handler->name);
    } else if (is_behind) {
        text_add(out, "%s; %s messages still wait.", failure_words(&record, handler->name).text,
                 phrase_count((double)waiting).text);
    } else {
        text_add(out, "%s.", failure_words(&record, handler->name).text);
    }
}

void consumer_troubles_add(const struct run *run, struct text *out) {
    const struct journal *journal = journal_of(run->cluster);
    for (uint32_t i = 0; journal != NULL && i < journal->design->handler_count; i++) {
        if (journal->design->handlers[i].endpoint == 0) {
            add_consumer(run, journal, i, out);
        }
    }
}
