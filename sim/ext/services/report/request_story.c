#include "sim/ext/services/report/request_story.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/ext/services/measure/effects.h"
#include "sim/ext/services/report/request_words.h"
#include "sim/report/story/story.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_FAULTS = 4 };

struct teller {
    const struct run *run;
    const struct run_check *check; /* NULL: the request is given */
    const struct journal *journal;
    struct work_index index;
    struct request_story story;
    bool *is_involved; /* by system */
    bool has_loss;     /* a store has lost a change or message of these requests */
};

/* ---- The requests ---- */

static void choose(struct request_story *story, uint64_t id) {
    for (uint32_t i = 0; i < story->count; i++) {
        id = story->ids[i] == id ? 0 : id;
    }
    if (id != 0 && story->count < VERDICT_REQUESTS) {
        story->ids[story->count++] = id;
    }
}

/* The change that a read found: the last one with that value which the store applied before the reply. NULL: none. */
static const struct change_record *source_of(const struct journal *journal, const struct step_record *read,
                                             const struct own_part *own) {
    const struct design_step *steps = journal->design->steps;
    const struct change_record *source = NULL;
    for (uint32_t i = 0; i < journal->change_count && journal->changes[i].sent < own->ended; i++) {
        const struct change_record *change = &journal->changes[i];
        if (change->key == read->key && change->value == own->found && change->applied <= own->ended &&
            steps[change->step].table == steps[read->step].table &&
            (source == NULL || change->applied >= source->applied)) {
            source = change;
        }
    }
    return source;
}

/* The request that put a reader's answer where the reader found it, if that is not the request whose value it is.
 * Otherwise 0. */
static uint64_t find_copier(const struct teller *teller, const struct operation *reader) {
    struct request_work work = request_work_of(&teller->index, (uint64_t)reader->value);
    const struct change_record *source = NULL;
    for (uint32_t i = work.step_count; i-- > 0;) {
        const struct step_record *record = &teller->journal->steps[work.steps[i]];
        const struct own_part own = request_work_own_part(&work, i);
        if (teller->journal->design->steps[record->step].kind == STEP_READ && own.found == reader->result) {
            source = source_of(teller->journal, record, &own);
            break;
        }
    }
    request_work_free(&work);
    return source != NULL && source->id != (uint64_t)reader->result ? source->id : 0;
}

static bool is_named(const struct check_result *result, const struct operation *operation) {
    if (result->requests[0] != 0) {
        bool is_there = false;
        for (uint32_t i = 0; i < VERDICT_REQUESTS; i++) {
            is_there = is_there || result->requests[i] == (uint64_t)operation->value;
        }
        return is_there;
    }
    return verdict_names_reply(result, operation);
}

/* The read that made the violation certain, or else the last one that the checker names. NULL: none. */
static const struct operation *find_reader(const struct check_result *result, const struct history *reads) {
    const struct operation *reader = NULL;
    int best = 1;
    for (uint32_t i = 0; i < reads->count && reads->operations[i].invoked <= result->at; i++) {
        const struct operation *it = &reads->operations[i];
        int rank = 2 * (it->completed == result->at) + is_named(result, it);
        reader = rank >= best ? it : reader;
        best = rank >= best ? rank : best;
    }
    return reader;
}

/* The last successful write of the reader's key that ended before the reader began; 0: none. */
static uint64_t find_missed_write(const struct history *writes, const struct operation *reader) {
    uint64_t last = 0;
    for (uint32_t i = 0; i < writes->count; i++) {
        const struct operation *it = &writes->operations[i];
        if (it->key == reader->key && it->outcome == OUTCOME_OK && it->expected == 0 &&
            it->completed < reader->invoked) {
            last = (uint64_t)it->value;
        }
    }
    return last;
}

/* Chooses the named operations, apart from the one with the id `skipped`. */
static void choose_named(struct teller *teller, const struct history *history, int64_t skipped) {
    const struct check_result *result = &teller->check->result;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked <= result->at; i++) {
        if (history->operations[i].value != skipped && is_named(result, &history->operations[i])) {
            choose(&teller->story, (uint64_t)history->operations[i].value);
        }
    }
}

/* A checker of reads and writes sees only answers. The cause may be a third request, which copied an old value. Then
 * the request that first wrote this value adds nothing to the story. */
static void choose_for_registers(struct teller *teller) {
    struct history reads = requests_history(teller->run->measures, teller->check->about->of);
    struct history writes = requests_history(teller->run->measures, teller->check->about->writes);
    const struct operation *reader = find_reader(&teller->check->result, &reads);
    int64_t skipped = 0;
    if (reader != NULL) {
        uint64_t copier = find_copier(teller, reader);
        choose(&teller->story, (uint64_t)reader->value);
        choose(&teller->story, copier);
        skipped = copier != 0 ? reader->result : 0;
    }
    uint32_t before = teller->story.count;
    choose_named(teller, &writes, skipped);
    if (reader != NULL && teller->story.count == before) {
        choose(&teller->story, find_missed_write(&writes, reader));
    }
    choose_named(teller, &reads, 0);
    free(reads.operations);
    free(writes.operations);
}

static void choose_requests(struct teller *teller) {
    if (check_find(teller->check->name)->about == CHECK_ABOUT_REGISTERS) {
        choose_for_registers(teller);
    } else {
        for (uint32_t i = 0; i < VERDICT_REQUESTS; i++) {
            choose(&teller->story, teller->check->result.requests[i]);
        }
    }
    qsort(teller->story.ids, teller->story.count, sizeof *teller->story.ids, compare_uint64s);
}

/* ---- Their events ---- */

/* Takes the text over. An event without words is dropped. */
static void add_event(struct teller *teller, struct request_event event, struct text *words) {
    struct request_story *story = &teller->story;
    if (words->length > 0 && event.at != SIM_NEVER) {
        event.text = memory_text(words->bytes);
        event.order = story->event_count;
        story->events = memory_grow(story->events, story->event_count, sizeof *story->events);
        story->events[story->event_count++] = event;
    }
    text_free(words);
}

static bool is_checked(const struct teller *teller, uint32_t table) {
    return table != DESIGN_NONE && teller->check != NULL &&
           (table == teller->check->about->table || table == teller->check->about->other_table);
}

static bool is_undone(const struct teller *teller, const struct change_record *change) {
    const struct effects *effects =
        measures_effects(teller->run->measures, teller->journal->design->steps[change->step].table);
    for (uint32_t i = 0; i < effects->change_count; i++) {
        if (&teller->journal->changes[effects->changes[i] - 1] == change) {
            return effects->fates[i] == FATE_UNDONE;
        }
    }
    return false;
}

/* Looking a step up in the journal takes time, so a request with very many steps shows only its central ones. */
static void add_step(struct teller *teller, const struct request_work *work, uint32_t place, uint32_t *central) {
    const struct step_record *record = &teller->journal->steps[work->steps[place]];
    const struct design_step *step = &teller->journal->design->steps[record->step];
    struct request_event event = {.at = record->began,
                                  .id = work->id,
                                  .node = record->node,
                                  .path = step->place.path,
                                  .is_central = is_checked(teller, step->table) || record->result == RESULT_FAILED};
    if ((event.is_central ? (*central)++ : place) >= REQUEST_STORY_EVENTS) {
        teller->story.left_out++;
        return;
    }
    const struct own_part own = request_work_own_part(work, place);
    struct text words = {0};
    request_step_words(work, place, &words);
    if (own.change != NULL && own.change->times > 0) {
        event.at = own.change->applied;
        if (is_undone(teller, own.change)) {
            teller->has_loss = true;
            text_add(&words, "; the store later lost this");
        }
    } else if (step->kind == STEP_READ && own.result == RESULT_DONE) {
        const struct change_record *source = source_of(teller->journal, record, &own);
        event.at = source != NULL && source->applied >= record->began ? own.ended : event.at;
        if (id_kind_of((uint64_t)own.found) == ID_INITIAL && step->lock == ROW_LOCK_NONE) {
            event.initial_in = teller->journal->design->tables[step->table].name;
        }
    }
    if (step->table != DESIGN_NONE) {
        teller->is_involved[teller->journal->design->tables[step->table].system] = true;
    }
    add_event(teller, event, &words);
}

/* Arrivals are added before steps, and ends after them, which is their order at equal times. */
static void add_request(struct teller *teller, const struct request_work *work) {
    const struct operation *operation = request_operation(teller->run, work->id);
    struct text words = {0};
    for (uint32_t i = 0; i < work->task_count; i++) {
        const struct task_record *task = &teller->journal->tasks[work->tasks[i]];
        teller->is_involved[cluster_system_of(teller->run->cluster, task->node)] = true;
        if (i < REQUEST_STORY_EVENTS && request_work_owns(work, task)) {
            request_arrival_words(work, i, &words);
            struct request_event arrival = {.at = task->arrived, .id = work->id, .node = task->node};
            if (task->origin == TASK_MESSAGE) {
                arrival.consumer = &teller->journal->design->handlers[task->handler];
            }
            add_event(teller, arrival, &words);
        }
    }
    for (uint32_t i = 0, central = 0; i < work->step_count; i++) {
        add_step(teller, work, i, &central);
    }
    struct request_event end = {.id = work->id, .is_central = true};
    for (uint32_t i = 0; i < work->task_count; i++) {
        const struct task_record *task = &teller->journal->tasks[work->tasks[i]];
        if (task->result == RESULT_CRASHED) {
            end.at = task->ended;
            end.node = task->node;
            request_crash_words(work, i, &words);
            add_event(teller, end, &words);
        }
    }
    if (operation != NULL) {
        end.at = operation->completed;
        end.node = cluster_node_count(teller->run->cluster) + operation->process;
        end.is_plain_reply = operation->outcome == OUTCOME_OK && operation->expected == 0 &&
                             (operation->result == 0 || id_kind_of((uint64_t)operation->result) == ID_INITIAL);
        request_answer_words(work, operation, &words);
        add_event(teller, end, &words);
    }
    teller->has_loss = teller->has_loss || request_undelivered(work) != NULL;
}

static bool touches_story(const struct teller *teller, const struct fault_occurrence *occurrence) {
    const struct cluster *cluster = teller->run->cluster;
    bool touches = occurrence->target_count == 0;
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        node_id node = occurrence->targets[i];
        touches =
            touches || node >= cluster_node_count(cluster) || teller->is_involved[cluster_system_of(cluster, node)];
    }
    return touches;
}

/* The faults that were active during the story. After a loss, the next fault is a suspect, too. */
static void add_faults(struct teller *teller) {
    sim_time from = SIM_NEVER, until = 0;
    for (uint32_t i = 0; i < teller->story.event_count; i++) {
        sim_time at = teller->story.events[i].at;
        from = at < from ? at : from;
        until = at > until ? at : until;
    }
    if (from == SIM_NEVER) { /* a tick that no node ran */
        from = until = requests_start(teller->run->measures, teller->story.ids[0]);
    }
    bool wants_next = teller->has_loss;
    for (uint32_t i = 0, count = 0; i < cluster_occurrence_count(teller->run->cluster) && count < MOST_FAULTS; i++) {
        const struct fault_occurrence *it = cluster_occurrence(teller->run->cluster, i);
        bool is_touching = teller->story.event_count == count || touches_story(teller, it);
        if (is_touching && it->end >= from && (it->start <= until || wants_next)) {
            char does[200];
            struct text words = {0};
            story_fault(teller->run, it, does, sizeof does);
            text_add(&words, "%s: %s", teller->run->scenario->faults[it->fault].name, does);
            add_event(teller, (struct request_event){.at = it->start, .node = NODE_NONE, .is_central = true}, &words);
            wants_next = wants_next && it->start <= until;
            count++;
        }
    }
}

/* A fault comes before its consequences. */
static int by_time(const void *left, const void *right) {
    const struct request_event *a = left, *b = right;
    return a->at != b->at                 ? (a->at > b->at) - (a->at < b->at)
           : (a->id == 0) != (b->id == 0) ? (b->id == 0) - (a->id == 0)
                                          : (a->order > b->order) - (a->order < b->order);
}

static void shorten(struct request_story *story) {
    uint32_t central = 0, kept = 0;
    for (uint32_t i = 0; i < story->event_count; i++) {
        central += story->events[i].is_central;
    }
    uint32_t room = central < REQUEST_STORY_EVENTS ? REQUEST_STORY_EVENTS - central : 0; /* for the others */
    for (uint32_t i = 0; i < story->event_count; i++) {
        struct request_event event = story->events[i];
        if (kept < REQUEST_STORY_EVENTS && (event.is_central || room > 0)) {
            room -= !event.is_central;
            story->events[kept++] = event;
        } else {
            free(event.text);
            story->left_out++;
        }
    }
    story->event_count = kept;
}

static struct request_story tell(struct teller teller) {
    const struct run *run = teller.run;
    teller.index = work_index_make(teller.journal);
    teller.is_involved = memory_new(run->scenario->system_count, sizeof *teller.is_involved);
    if (teller.check != NULL) {
        choose_requests(&teller);
    }
    for (uint32_t i = 0; i < teller.story.count; i++) {
        struct request_work work = request_work_of(&teller.index, teller.story.ids[i]);
        struct text sentence = {0};
        request_sentence(run, &work, &sentence);
        teller.story.sentences[i] = memory_text(sentence.bytes);
        text_free(&sentence);
        add_request(&teller, &work);
        request_work_free(&work);
    }
    if (teller.story.count > 0) {
        add_faults(&teller);
    }
    if (teller.story.event_count > 0) {
        qsort(teller.story.events, teller.story.event_count, sizeof *teller.story.events, by_time);
    }
    shorten(&teller.story);
    work_index_free(&teller.index);
    free(teller.is_involved);
    return teller.story;
}

struct request_story request_story_of(const struct run *run, const struct run_check *check) {
    const struct teller teller = {.run = run, .check = check, .journal = journal_with_steps(run->cluster)};
    bool has_story = teller.journal != NULL && check->about != NULL && check->result.verdict == VERDICT_VIOLATED;
    return has_story ? tell(teller) : teller.story;
}

struct request_story request_story_of_one(const struct run *run, uint64_t id) {
    const struct teller teller = {
        .run = run, .journal = journal_with_steps(run->cluster), .story = {.ids = {id}, .count = 1}};
    return teller.journal != NULL ? tell(teller) : (struct request_story){0};
}

void request_story_free(struct request_story *story) {
    for (uint32_t i = 0; i < story->count; i++) {
        free(story->sentences[i]);
    }
    for (uint32_t i = 0; i < story->event_count; i++) {
        free(story->events[i].text);
    }
    free(story->events);
    *story = (struct request_story){0};
}
