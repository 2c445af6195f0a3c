#include "sim/ext/services/check/designs.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/base/units.h"
#include "sim/check/additions.h"
#include "sim/check/chances.h"
#include "sim/check/linear/linear.h"
#include "sim/ext/services/check/releases.h"
#include "sim/ext/services/design/wait_graph.h"
#include "sim/ext/services/measure/effects.h"
#include "sim/ext/services/measure/request_start.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static void name_request(struct check_result *result, uint64_t id) {
    for (uint32_t i = 0; i < VERDICT_REQUESTS && id != 0; i++) {
        if (result->requests[i] == 0 || result->requests[i] == id) {
            result->requests[i] = id;
            return;
        }
    }
}

/* "1.204 s". The story of the requests has more exact times. */
static const char *moment(char text[static VERDICT_TIME_BYTES], sim_time at) {
    return units_print_moment(text, VERDICT_TIME_BYTES, at);
}

/* "key 12", or "the key of request 7" */
static void add_key(struct check_result *result, uint64_t key) {
    char text[ID_WORDS_BYTES];
    verdict_name_key(result, key);
    verdict_add(result, id_kind_of(key) == ID_COUNT ? "key %s" : "the key of %s", id_words(text, key));
}

/* "at 1.204 s by api/2 (write db.orders)" */
static void add_change(const struct journal *journal, uint32_t number, struct check_result *result) {
    const struct change_record *change = &journal->changes[number - 1];
    char at[VERDICT_TIME_BYTES];
    const sim_time time = change->times > 0 ? change->applied : change->sent;
    verdict_name_node(result, journal->tasks[change->task].node, time);
    verdict_name_key(result, change->key);
    verdict_add(result, "at %s by %s (%s)", moment(at, time),
                cluster_name(journal->cluster, journal->tasks[change->task].node),
                journal->design->steps[change->step].text);
}

static void leave_open(struct check_result *result, uint64_t count, const char *what) {
    if (result->verdict == VERDICT_HOLDS && count > 0) {
        result->verdict = VERDICT_INCONCLUSIVE;
        verdict_add(result, "for %" PRIu64 " %s%s, neither a reply nor the final state shows what the store applied",
                    count, what, count == 1 ? "" : "s");
    }
}

/* ---- How often each request has its effect ---- */

struct tally {
    uint64_t count;
    const struct judged_request *first;
};

static void note(struct tally *tally, const struct judged_request *request, bool applies) {
    tally->first = applies && tally->count == 0 ? request : tally->first;
    tally->count += applies;
}

static void tell_lost(const struct journal *journal, const struct effects *effects, struct tally lost,
                      const char *table, struct check_result *result) {
    const struct request_effects *found = effects_of(effects, lost.first->id);
    char id[ID_WORDS_BYTES], at[VERDICT_TIME_BYTES];
    verdict_violate(result, VIOLATION_LOST, journal_now(journal));
    result->count = lost.count;
    verdict_name_node(result, NODE_NONE, lost.first->started);
    name_request(result, lost.first->id);
    verdict_add(result, "%" PRIu64 " of %" PRIu64 " requests %s no effect in %s; the first: %s, which began at %s",
                lost.count, result->looked_at, lost.count == 1 ? "has" : "have", table, id_words(id, lost.first->id),
                moment(at, lost.first->started));
    if (lost.first->is_ok) {
        verdict_add(result, " and was answered ok at %s", moment(at, lost.first->ended));
    }
    if (found != NULL && found->changes[0] != 0) {
        verdict_add(result, "; its change was applied ");
        add_change(journal, found->changes[0], result);
        verdict_add(result, ", and later undone");
    }
}

static void tell_repeated(const struct journal *journal, const struct effects *effects, struct tally repeated,
                          const char *table, struct check_result *result) {
    const struct request_effects *found = effects_of(effects, repeated.first->id);
    uint32_t first = found->changes[0], second = found->changes[1] != 0 ? found->changes[1] : first;
    if (journal->changes[second - 1].applied < journal->changes[first - 1].applied) {
        first = second;
        second = found->changes[0];
    }
    sim_time at = journal->changes[second - 1].applied;
    char id[ID_WORDS_BYTES];
    verdict_add(result, "%s%" PRIu64 " of %" PRIu64 " requests %s more than one effect in %s; the first: %s, ",
                result->verdict == VERDICT_VIOLATED ? "\n" : "", repeated.count, result->looked_at,
                repeated.count == 1 ? "has" : "have", table, id_words(id, found->id));
    at = at != SIM_NEVER ? at : journal_now(journal);
    if (result->kind == VIOLATION_LOST) { /* the result counts the losses */
        result->at = at;
    } else {
        verdict_violate(result, VIOLATION_REPEATED, at);
        result->count = repeated.count;
    }
    name_request(result, found->id);
    add_change(journal, first, result);
    if (found->changes[1] != 0) {
        verdict_add(result, " and ");
        add_change(journal, second, result);
    } else {
        verdict_add(result, ", whose retry the store applied again");
    }
}

/* A request that is still under way may yet get its effect, or undo one. */
static void check_effects(const struct check *check, const struct check_question *question,
                          struct check_result *result) {
    const struct journal *journal = journal_of(question->cluster);
    const struct effects *effects = measures_effects(question->measures, question->subject->table);
    bool needs_one = strcmp(check->name, "at-most-once") != 0, allows_one = strcmp(check->name, "at-least-once") != 0;
    bool may_undo = false;
    for (uint32_t i = 0; i < journal->design->step_count; i++) {
        const struct design_step *step = &journal->design->steps[i];
        may_undo = may_undo || (step->table == question->subject->table && (step->by < 0 || step->kind == STEP_DELETE));
    }
    struct tally lost = {0}, repeated = {0}, open = {0}, waiting = {0};
    bool has_evidence = false; /* some request owes an effect, or has had one */
    uint32_t count;
    struct judged_request *requests = requests_of(question->measures, question->subject->of, &count);
    for (const struct judged_request *it = requests; count > 0 && it < requests + count; it++) {
        const struct request_effects *found = effects_of(effects, it->id);
        int64_t least = found != NULL ? found->least : 0, most = found != NULL ? found->most : 0;
        bool is_pending = effects_are_pending(effects, it->id);
        bool is_owed = needs_one && it->is_owed && (!is_pending || least > 0);
        bool is_limited = allows_one && !(is_pending && may_undo);
        result->looked_at += is_owed || (is_limited && (!needs_one || most > 0));
        has_evidence = has_evidence || is_owed || (found != NULL && found->changes[0] != 0);
        note(&waiting, it, needs_one && it->is_owed && !is_owed);
        note(&lost, it, is_owed && most < 1);
        note(&repeated, it, is_limited && least > 1);
        note(&open, it, (is_owed && least < 1) || (is_limited && most > 1));
    }
    const char *table = journal->design->tables[question->subject->table].name;
    if (lost.count > 0) {
        tell_lost(journal, effects, lost, table, result);
    }
    if (repeated.count > 0) {
        tell_repeated(journal, effects, repeated, table, result);
    }
    if (!has_evidence) {
        result->looked_at = 0;
    }
    leave_open(result, open.count, "request");
    verdict_weigh_waiting(result, waiting.count, result->looked_at, "requests");
    free(requests);
}

/* ---- Effects in both tables, or in neither ---- */

enum presence { EFFECT_IS_ABSENT, EFFECT_IS_PRESENT, EFFECT_IS_UNKNOWN };

static enum presence presence_of(const struct effects *effects, uint64_t id) {
    const struct request_effects *found = effects_of(effects, id);
    if (found == NULL || found->most < 1) {
        return EFFECT_IS_ABSENT;
    }
    return found->least > 0 ? EFFECT_IS_PRESENT : EFFECT_IS_UNKNOWN;
}

/* The requests that have an effect in one table only. */
struct halves {
    uint64_t count, first;
};

struct pairing {
    const struct effects *effects[2];
    struct halves only_in[2];
    uint64_t looked_at, open, waiting;
};

static void pair_request(struct pairing *pairing, uint64_t id) {
    const enum presence one = presence_of(pairing->effects[0], id), other = presence_of(pairing->effects[1], id);
    const bool is_pending =
        effects_are_pending(pairing->effects[0], id) || effects_are_pending(pairing->effects[1], id);
    pairing->waiting += is_pending;
    if (is_pending || (one == EFFECT_IS_ABSENT && other == EFFECT_IS_ABSENT)) {
        return;
    }
    pairing->looked_at++;
    if (one == EFFECT_IS_UNKNOWN || other == EFFECT_IS_UNKNOWN) {
        pairing->open++;
    } else if (one != other) {
        struct halves *halves = &pairing->only_in[one == EFFECT_IS_PRESENT ? 0 : 1];
        if (halves->count++ == 0 || id < halves->first) {
            halves->first = id;
        }
    }
}

/* The requests that begin at a handler from which both tables can be reached, each once. */
static void pair_requests(const struct check_question *question, const uint32_t tables[2], struct pairing *pairing) {
    const struct journal *journal = journal_of(question->cluster);
    bool reaches[2][DESIGN_MOST_HANDLERS] = {{false}};
    for (uint32_t side = 0; side < 2; side++) {
        bool marked[DESIGN_MOST_TABLES] = {false};
        marked[tables[side]] = true;
        design_mark_sources(journal->design, reaches[side], marked, true);
    }
    struct sort_entry *ids = memory_new(2 * (size_t)journal->task_count, sizeof *ids);
    uint32_t count = 0;
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        const bool is_request = id_kind_of(task->id) == ID_REQUEST || id_kind_of(task->id) == ID_TICK;
        if (is_request && task->is_judged && reaches[0][task->handler] && reaches[1][task->handler]) {
            ids[count++] = (struct sort_entry){task->id, i};
        }
    }
    sort_entries(ids, ids + count, count);
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || ids[i].key != ids[i - 1].key) {
            pair_request(pairing, ids[i].key);
        }
    }
    free(ids);
}

/* The result counts the larger of the two groups. */
static void check_both_or_neither(const struct check_question *question, struct check_result *result) {
    const struct journal *journal = journal_of(question->cluster);
    const uint32_t tables[] = {question->subject->table, question->subject->other_table};
    struct pairing pairing = {
        .effects = {measures_effects(question->measures, tables[0]), measures_effects(question->measures, tables[1])}};
    pair_requests(question, tables, &pairing);
    result->looked_at = pairing.looked_at;
    const uint32_t side = pairing.only_in[1].count > pairing.only_in[0].count ? 1 : 0;
    const struct halves halves = pairing.only_in[side];
    if (halves.count > 0) {
        char id[ID_WORDS_BYTES];
        verdict_violate(result, VIOLATION_LOST, journal_now(journal));
        result->count = halves.count;
        name_request(result, halves.first);
        verdict_add(result, "%" PRIu64 " of %" PRIu64 " requests %s an effect in %s, but none in %s; the first: %s, ",
                    halves.count, result->looked_at, halves.count == 1 ? "has" : "have",
                    journal->design->tables[tables[side]].name, journal->design->tables[tables[1 - side]].name,
                    id_words(id, halves.first));
        add_change(journal, effects_of(pairing.effects[side], halves.first)->changes[0], result);
    }
    if (pairing.only_in[1 - side].count > 0) {
        verdict_add(result, "\n%" PRIu64 " had an effect only in %s", pairing.only_in[1 - side].count,
                    journal->design->tables[tables[1 - side]].name);
    }
    leave_open(result, pairing.open, "request");
    verdict_weigh_waiting(result, pairing.waiting, result->looked_at, "requests");
}

uint32_t designs_missing_table(const struct measures *measures, const struct check_subject *subject, uint64_t id) {
    const bool has_first = presence_of(measures_effects(measures, subject->table), id) == EFFECT_IS_PRESENT;
    return has_first ? subject->other_table : subject->table;
}

/* ---- Once per key ---- */

/* Whether two requests have the same key. `entries` has room for twice their number. */
static bool is_contested(const struct judged_request *requests, uint32_t count, struct sort_entry *entries) {
    for (uint32_t i = 0; i < count; i++) {
        entries[i] = (struct sort_entry){requests[i].key, i};
    }
    sort_entries(entries, entries + count, count);
    for (uint32_t i = 1; i < count; i++) {
        if (entries[i].key == entries[i - 1].key) {
            return true;
        }
    }
    return false;
}

static void check_requests_per_key(const struct check_question *question, struct check_result *result) {
    uint32_t count, ok = 0, extra = 0;
    struct judged_request *requests = requests_of(question->measures, question->subject->of, &count);
    struct sort_entry *entries = memory_new(2 * (size_t)count, sizeof *entries);
    for (uint32_t i = 0; i < count; i++) {
        entries[ok] = (struct sort_entry){(uint64_t)requests[i].ended, i};
        ok += requests[i].is_ok;
    }
    sort_entries(entries, entries + ok, ok);
    for (uint32_t i = 0; i < ok; i++) {
        entries[i].key = requests[entries[i].what].key;
    }
    sort_entries(entries, entries + ok, ok);
    const struct judged_request *one = NULL, *other = NULL;
    struct releases releases = releases_find(question->measures, journal_of(question->cluster), question->subject->of);
    for (uint32_t i = 1; i < ok; i++) {
        const struct judged_request *before = &requests[entries[i - 1].what], *next = &requests[entries[i].what];
        if (next->key != before->key || releases_take(&releases, before, next)) {
            continue;
        }
        if (extra++ == 0 || next->ended < other->ended) {
            one = before;
            other = next;
        }
    }
    releases_free(&releases);
    result->looked_at = ok;
    if (extra > 0) {
        char ids[2][ID_WORDS_BYTES], times[2][VERDICT_TIME_BYTES];
        verdict_violate(result, VIOLATION_REPEATED, other->ended);
        result->count = extra;
        verdict_name_node(result, NODE_NONE, one->ended);
        verdict_name_node(result, NODE_NONE, other->ended);
        name_request(result, one->id);
        name_request(result, other->id);
        verdict_add(result, "%u of %u ok requests got a key that another one already had; the first: ", extra, ok);
        add_key(result, one->key);
        verdict_add(result, " went to %s at %s, and to %s at %s", id_words(ids[0], one->id),
                    moment(times[0], one->ended), id_words(ids[1], other->id), moment(times[1], other->ended));
    } else if (ok > 0 && !is_contested(requests, count, entries)) {
        result->looked_at = 0;
        verdict_add(result, "no two requests had the same key; use fewer keys");
    }
    free(entries);
    free(requests);
}

static int compare_with_request(const void *id, const void *request) {
    uint64_t a = *(const uint64_t *)id, b = ((const struct judged_request *)request)->id;
    return (a > b) - (a < b);
}

/* The effects of one key so far. A deletion frees the key. */
struct key_count {
    int64_t least, most, peak;
    uint32_t first, second; /* the changes that gave it two effects */
};

static void count_effect(const struct journal *journal, uint32_t number, enum change_fate fate, int64_t effects,
                         struct key_count *key) {
    const struct design_step *step = &journal->design->steps[journal->changes[number - 1].step];
    if (step->kind == STEP_DELETE) {
        key->peak = key->least > key->peak ? key->least : key->peak;
        key->least = 0;
        key->most = fate == FATE_APPLIED ? 0 : key->most;
        return;
    }
    key->least += fate == FATE_APPLIED || effects < 0 ? effects : 0;
    key->most += fate == FATE_APPLIED || effects > 0 ? effects : 0;
    if (fate == FATE_APPLIED && effects > 0 && key->peak < 2) {
        key->first = key->least == effects ? number : key->first;
        key->second = key->least - effects < 2 ? number : key->second;
    }
}

static void check_effects_per_key(const struct check_question *question, struct check_result *result) {
    const struct journal *journal = journal_of(question->cluster);
    const struct effects *effects = measures_effects(question->measures, question->subject->table);
    uint32_t count = 0, wrong = 0, open = 0;
    bool is_of_all = question->subject->of.endpoint == 0;
    struct judged_request *requests = is_of_all ? NULL : requests_of(question->measures, question->subject->of, &count);
    struct key_count key = {0}, first = {0};
    for (uint32_t i = 0; i < effects->change_count; i++) {
        const struct change_record *change = &journal->changes[effects->changes[i] - 1];
        const struct design_step *step = &journal->design->steps[change->step];
        if (!journal_judges(journal, change->key)) {
            continue;
        }
        bool counts =
            is_of_all || effects->weights[i] < 0 || step->kind == STEP_DELETE ||
            (count > 0 && bsearch(&change->id, requests, count, sizeof *requests, compare_with_request) != NULL);
        if (counts && (effects->fates[i] == FATE_APPLIED || effects->fates[i] == FATE_UNKNOWN)) {
            count_effect(journal, effects->changes[i], (enum change_fate)effects->fates[i], effects->weights[i], &key);
            result->looked_at++;
        }
        if (i + 1 == effects->change_count || journal->changes[effects->changes[i + 1] - 1].key != change->key) {
            bool is_wrong = key.least > 1 || key.peak > 1;
            bool is_earlier = wrong == 0 || key.second < first.second;
            first = is_wrong && is_earlier ? key : first;
            wrong += is_wrong;
            open += key.most > 1;
            key = (struct key_count){0};
        }
    }
    if (wrong > 0) {
        const struct change_record *changes[] = {&journal->changes[(first.first != 0 ? first.first : first.second) - 1],
                                                 &journal->changes[first.second - 1]};
        verdict_violate(result, VIOLATION_REPEATED, changes[1]->times > 0 ? changes[1]->applied : journal_now(journal));
        result->count = wrong;
        verdict_add(result, "%u key%s more than one effect in %s; the first: ", wrong, wrong == 1 ? " has" : "s have",
                    journal->design->tables[question->subject->table].name);
        add_key(result, changes[0]->key);
        for (uint32_t i = 0; i < 2; i++) {
            char id[ID_WORDS_BYTES];
            name_request(result, changes[i]->id);
            verdict_add(result, "%s for %s ", i == 0 ? "," : ", and", id_words(id, changes[i]->id));
            add_change(journal, (uint32_t)(changes[i] - journal->changes) + 1, result);
        }
    }
    leave_open(result, open, "key");
    free(requests);
}

/* ---- Lost updates ---- */

/* The requests that want to change the table, ascending by key. A request that was aborted or has given up leaves no
 * change, but its task has the key. free() the result. */
static struct sort_entry *list_writers(const struct journal *journal, const struct effects *effects, uint32_t table,
                                       uint32_t *count) {
    bool writes[DESIGN_MOST_HANDLERS] = {false};
    for (uint32_t i = 0; i < journal->design->step_count; i++) {
        const struct design_step *step = &journal->design->steps[i];
        writes[step->handler] |= step->table == table && (step->lock != ROW_LOCK_NONE || step_has_effect(step));
    }
    struct sort_entry *writers = memory_new((size_t)effects->change_count + journal->task_count, 2 * sizeof *writers);
    for (*count = 0; *count < effects->change_count; ++*count) {
        const struct change_record *change = &journal->changes[effects->changes[*count] - 1];
        writers[*count] = (struct sort_entry){change->key, change->id};
    }
    for (uint32_t i = 0; i < journal->task_count; i++) {
        if (writes[journal->tasks[i].handler]) {
            writers[(*count)++] = (struct sort_entry){journal->tasks[i].key, journal->tasks[i].id};
        }
    }
    sort_entries(writers, writers + *count, *count);
    return writers;
}

/* Counts the applied changes of keys that several requests want to change. A blind write has not read its key. */
static uint64_t count_contested(const struct check_question *question, bool with_blind_writes) {
    const struct journal *journal = journal_of(question->cluster);
    const struct effects *effects = measures_effects(question->measures, question->subject->table);
    uint32_t count, next = 1;
    struct sort_entry *writers = list_writers(journal, effects, question->subject->table, &count);
    uint64_t contested = 0, contested_key = UINT64_MAX;
    for (uint32_t i = 0; i < effects->change_count; i++) {
        const struct change_record *change = &journal->changes[effects->changes[i] - 1];
        for (; next < count && writers[next].key <= change->key; next++) {
            if (writers[next].key == writers[next - 1].key && writers[next].what != writers[next - 1].what) {
                contested_key = writers[next].key;
            }
        }
        const bool is_blind = journal->design->steps[change->step].kind == STEP_WRITE && change->read_at == 0;
        contested +=
            effects->fates[i] == FATE_APPLIED && change->key == contested_key && (with_blind_writes || !is_blind);
    }
    free(writers);
    return contested;
}

static void tell_lost_update(const struct journal *journal, uint32_t number, uint32_t replaced,
                             struct check_result *result) {
    const struct change_record *write = &journal->changes[number - 1], *lost = &journal->changes[replaced - 1];
    char id[ID_WORDS_BYTES], at[VERDICT_TIME_BYTES];
    name_request(result, write->id);
    name_request(result, lost->id);
    verdict_add(result, "%s read ", id_words(id, write->id));
    add_key(result, write->key);
    verdict_add(result, " at %s, and replaced it ", verdict_time(at, write->read_at));
    add_change(journal, number, result);
    verdict_add(result, ", without having seen the change of %s ", id_words(id, lost->id));
    add_change(journal, replaced, result);
}

static void check_updates(const struct check_question *question, struct check_result *result) {
    const struct journal *journal = journal_of(question->cluster);
    const struct effects *effects = measures_effects(question->measures, question->subject->table);
    const char *table = journal->design->tables[question->subject->table].name;
    uint32_t wrong = 0, open = 0, first = 0, first_replaced = 0;
    for (uint32_t i = 0; i < effects->change_count; i++) {
        const struct change_record *change = &journal->changes[effects->changes[i] - 1];
        if (!journal_judges(journal, change->key)) {
            continue;
        }
        uint32_t replaced = effects_overwritten(journal, effects, i);
        result->looked_at += effects->fates[i] == FATE_APPLIED;
        open += effects->fates[i] == FATE_UNKNOWN && change->read_at != 0;
        if (replaced != 0 && (wrong++ == 0 || change->applied < journal->changes[first - 1].applied)) {
            first = effects->changes[i];
            first_replaced = replaced;
        }
    }
    verdict_set_chances(result, count_contested(question, false));
    if (wrong > 0) {
        verdict_violate(result, VIOLATION_LOST, journal->changes[first - 1].applied);
        result->count = wrong;
        verdict_add(result,
                    "%u of %" PRIu64 " changes of %s overwrote an update that they had not read; the first: ", wrong,
                    result->looked_at, table);
        tell_lost_update(journal, first, first_replaced, result);
    } else if (result->looked_at == 0) {
        verdict_add(result, "nothing changed %s", table);
    }
    leave_open(result, open, "write");
}

/* ---- Deadlocks ---- */

static void tell_deadlock(const struct journal *journal, const struct deadlock_record *deadlock,
                          struct check_result *result) {
    char id[ID_WORDS_BYTES], at[VERDICT_TIME_BYTES];
    name_request(result, deadlock->id);
    name_request(result, deadlock->holder_id);
    verdict_name_node(result, deadlock->node, deadlock->at);
    verdict_add(result, "%s was in a cycle of waits at %s, when it waited for ",
                deadlock->id != 0 ? id_words(id, deadlock->id) : "a statement", moment(at, deadlock->at));
    add_key(result, deadlock->key);
    verdict_add(result, " of %s behind %s", journal->design->tables[deadlock->table].name,
                deadlock->holder_id != 0 ? id_words(id, deadlock->holder_id) : "another one");
    if (deadlock->is_hidden) {
        verdict_add(result, "; the cycle passes through a service, so no database can find it");
    }
}

static void check_deadlocks(const struct check_question *question, struct check_result *result) {
    const struct journal *journal = journal_of(question->cluster);
    const uint32_t table = question->subject->table;
    const struct deadlock_record *first = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < journal->deadlock_count; i++) {
        const struct deadlock_record *deadlock = &journal->deadlocks[i];
        if ((deadlock->table == table || deadlock->holder_table == table) && count++ == 0) {
            first = deadlock;
        }
    }
    const struct effects *effects = measures_effects(question->measures, table);
    result->looked_at = count;
    for (uint32_t i = 0; i < effects->change_count; i++) {
        result->looked_at += effects->fates[i] == FATE_APPLIED;
    }
    uint64_t contested = count_contested(question, true);
    if (result->looked_at == 0) { /* an insert that finds its row changes nothing, and nor does a read with a lock */
        result->looked_at = contested = wait_graph_contested(journal->waits, table);
    }
    const bool has_locks = journal->design->tables[table].is_sql;
    verdict_set_chances(result, has_locks ? count + contested : count);
    if (first != NULL) {
        verdict_violate(result, VIOLATION_STUCK, first->at);
        result->count = count;
        verdict_add(result, "%u deadlock%s %s; the first: ", count, count == 1 ? " involves" : "s involve",
                    journal->design->tables[table].name);
        tell_deadlock(journal, first, result);
    } else if (result->looked_at == 0) {
        verdict_add(result, "nothing changed %s", journal->design->tables[table].name);
    } else if (!has_locks) {
        verdict_add(result, "its store locks no rows, unlike one with \"like\": \"postgres\"");
    }
}

/* ---- Tables that agree ---- */

/* One table's side of a key. */
struct side {
    const struct design_table *table;
    const struct effects *effects;
    uint32_t at; /* in its changes */
    int64_t value;
    uint32_t last; /* the last change that was applied; 0: none */
};

/* Moves past the key's changes, and finds its final value. False: it is unknown. */
static bool read_side(const struct check_question *question, struct side *side, uint64_t key) {
    const struct journal *journal = journal_of(question->cluster);
    const struct effects *effects = side->effects;
    side->last = 0;
    for (; side->at < effects->change_count && journal->changes[effects->changes[side->at] - 1].key == key;
         side->at++) {
        side->last = effects->fates[side->at] == FATE_APPLIED ? effects->changes[side->at] : side->last;
    }
    bool is_known =
        measures_counter(question->measures, side->table->system, side->table->first_key + key, &side->value);
    side->value = side->value == 0 && side->last == 0 && key < side->table->filled ? VALUE_INITIAL : side->value;
    return is_known;
}

static uint64_t next_key(const struct journal *journal, const struct side *side) {
    return side->at < side->effects->change_count ? journal->changes[side->effects->changes[side->at] - 1].key
                                                  : UINT64_MAX;
}

/* Whether a request that has changed the key is still under way to either table. */
static bool is_in_flux(const struct journal *journal, const struct side sides[2], uint64_t key) {
    for (const struct side *side = sides; side < sides + 2; side++) {
        for (uint32_t i = side->at; i-- > 0 && journal->changes[side->effects->changes[i] - 1].key == key;) {
            uint64_t id = journal->changes[side->effects->changes[i] - 1].id;
            if (effects_are_pending(sides[0].effects, id) || effects_are_pending(sides[1].effects, id)) {
                return true;
            }
        }
    }
    return false;
}

static void tell_difference(const struct journal *journal, const struct side sides[2], uint64_t key,
                            struct check_result *result) {
    add_key(result, key);
    for (uint32_t i = 0; i < 2; i++) {
        char text[ID_WORDS_BYTES];
        enum id_kind kind = id_kind_of((uint64_t)sides[i].value);
        verdict_add(result, "%s %s has %s%s", i == 0 ? ":" : ", but", sides[i].table->name,
                    kind == ID_REQUEST || kind == ID_TICK ? "the value of " : "",
                    sides[i].value == 0 ? "nothing" : id_words(text, (uint64_t)sides[i].value));
        if (sides[i].last != 0) {
            name_request(result, journal->changes[sides[i].last - 1].id);
            verdict_add(result, ", last changed ");
            add_change(journal, sides[i].last, result);
        }
    }
}

/* Keys that no request has changed. They differ if only one of the tables is filled. */
struct untouched_keys {
    uint64_t next, end; /* those from `next` up to `end` are not counted yet, and only one table has them */
    uint64_t count, first;
};

/* Counts the keys below `changed`, and moves past that one. Only for a judged key is it known that nothing changed
 * it. A table may have billions of keys, so counting stops at a million. */
static void count_untouched(const struct journal *journal, struct untouched_keys *keys, uint64_t changed) {
    enum { MOST_COUNTED = 1000000 };
    const uint64_t end = changed < keys->end ? changed : keys->end;
    for (uint64_t key = keys->next; key < end && keys->count < MOST_COUNTED; key++) {
        if (journal_judges(journal, key) && keys->count++ == 0) {
            keys->first = key;
        }
    }
    if (changed >= keys->next) {
        keys->next = changed < keys->end ? changed + 1 : keys->end;
    }
}

static void check_tables(const struct check_question *question, struct check_result *result) {
    const struct journal *journal = journal_of(question->cluster);
    const uint32_t tables[] = {question->subject->table, question->subject->other_table};
    struct side sides[2], first[2];
    uint64_t wrong = 0, open = 0, waiting = 0, first_key = 0;
    for (uint32_t i = 0; i < 2; i++) {
        first[i] = sides[i] = (struct side){.table = &journal->design->tables[tables[i]],
                                            .effects = measures_effects(question->measures, tables[i])};
    }
    const uint32_t full = sides[1].table->filled > sides[0].table->filled;
    struct untouched_keys untouched = {.next = sides[1 - full].table->filled, .end = sides[full].table->filled};
    for (;;) {
        uint64_t one = next_key(journal, &sides[0]), other = next_key(journal, &sides[1]),
                 key = one < other ? one : other;
        count_untouched(journal, &untouched, key);
        if (key == UINT64_MAX) {
            break;
        }
        bool is_known = read_side(question, &sides[0], key);
        is_known = read_side(question, &sides[1], key) && is_known;
        bool differs = is_known && sides[0].value != sides[1].value;
        if (!journal_judges(journal, key)) {
            continue;
        }
        if (differs && is_in_flux(journal, sides, key)) {
            waiting++;
            continue;
        }
        result->looked_at++;
        open += !is_known;
        if (differs && wrong++ == 0) {
            memcpy(first, sides, sizeof first);
            first_key = key;
        }
    }
    if (wrong > 0) {
        verdict_violate(result, VIOLATION_DIVERGED, journal_now(journal));
        result->count = wrong;
        verdict_add(result, "%" PRIu64 " of %" PRIu64 " changed keys differ%s at the end; the first is ", wrong,
                    result->looked_at, wrong == 1 ? "s" : "");
        tell_difference(journal, first, first_key, result);
    }
    if (untouched.count > 0) {
        verdict_violate(result, VIOLATION_DIVERGED, journal_now(journal));
        verdict_add(result, "%s%" PRIu64 " initial row%s of %s %s never copied to %s; the first is ",
                    wrong > 0 ? "\n" : "", untouched.count, untouched.count == 1 ? "" : "s", sides[full].table->name,
                    untouched.count == 1 ? "was" : "were", sides[1 - full].table->name);
        add_key(result, untouched.first);
        result->count += untouched.count;
        result->looked_at += untouched.count;
    }
    leave_open(result, open, "key");
    verdict_weigh_waiting(result, waiting, result->looked_at, "changed keys");
}

/* ---- Endpoints as reads and writes ---- */

/* A value appears as the number of the request that wrote it. A rejected request has done nothing. */
static struct operation as_register(struct operation operation, bool is_read) {
    int64_t value = is_read ? operation.result : operation.value;
    value = value == VALUE_INITIAL                      ? 0
            : id_kind_of((uint64_t)value) == ID_REQUEST ? (int64_t)id_number((uint64_t)value)
                                                        : value;
    operation.kind = is_read ? OP_READ : OP_WRITE;
    operation.outcome = operation.expected != 0 ? OUTCOME_FAIL : operation.outcome;
    operation.value = is_read ? 0 : value;
    operation.result = value;
    operation.expected = operation.offset = operation.workload = 0;
    return operation;
}

struct history designs_registers(const struct measures *measures, const struct check_subject *subject, uint64_t **ids) {
    struct history reads = requests_on_judged_keys(measures, subject->of);
    struct history writes = requests_on_judged_keys(measures, subject->writes);
    struct history both = {.count = reads.count + writes.count};
    *ids = memory_new(both.count, sizeof **ids);
    both.operations = memory_new(both.count, sizeof *both.operations);
    for (uint32_t r = 0, w = 0; r + w < both.count;) {
        bool is_read =
            w == writes.count || (r < reads.count && reads.operations[r].invoked < writes.operations[w].invoked);
        const struct operation *next = is_read ? &reads.operations[r++] : &writes.operations[w++];
        (*ids)[r + w - 1] = (uint64_t)next->value;
        both.operations[r + w - 1] = as_register(*next, is_read);
    }
    free(reads.operations);
    free(writes.operations);
    return both;
}

static void check_registers(const struct check *check, const struct check_question *question,
                            struct check_result *result) {
    uint64_t *ids;
    struct history both = designs_registers(question->measures, question->subject, &ids);
    if (strcmp(check->name, "linearizable") == 0) {
        struct linear_witness witness = {0};
        *result = linear_check(&both, 0, &(struct linear_options){.max_steps = question->max_steps}, &witness);
        for (uint32_t i = 0; i < witness.conflict_count; i++) {
            name_request(result, ids[witness.conflict[i]]);
        }
        verdict_set_chances(result, chances_of_reads(&both, 0));
        linear_witness_free(&witness);
    } else {
        struct check_question renamed = *question;
        renamed.history = &both;
        renamed.workload = 0;
        check->judge(&renamed, result);
    }
    free(ids);
    free(both.operations);
}

struct check_result designs_check(const struct check *check, const struct check_question *question) {
    struct check_result result = {.verdict = VERDICT_HOLDS, .at = -1};
    if (check->about == CHECK_ABOUT_EFFECTS) {
        check_effects(check, question, &result);
    } else if (check->about == CHECK_ABOUT_KEYS) {
        (question->subject->table == DESIGN_NONE ? check_requests_per_key : check_effects_per_key)(question, &result);
    } else if (strcmp(check->name, "no-deadlocks") == 0) {
        check_deadlocks(question, &result);
    } else if (check->about == CHECK_ABOUT_UPDATES) {
        check_updates(question, &result);
    } else if (strcmp(check->name, "all-or-none") == 0) {
        check_both_or_neither(question, &result);
        result.missing_table = designs_missing_table(question->measures, question->subject, result.requests[0]);
    } else if (check->about == CHECK_ABOUT_TABLES) {
        check_tables(question, &result);
    } else {
        check_registers(check, question, &result);
    }
    if (result.requests[0] != 0) {
        result.request_began = requests_start(question->measures, result.requests[0]);
    }
    return result;
}

static bool judge_services(const struct check_question *question, struct check_result *result) {
    if (question->subject == NULL) {
        return false;
    }
    *result = designs_check(question->check, question);
    return true;
}

const struct check_addition checks_of_services = {judge_services, designs_registers};
