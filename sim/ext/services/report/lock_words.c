#include "sim/ext/services/report/lock_words.h"

#include <stdlib.h>

enum { FEW_GROUPS = 4 };

static const double small_share = 0.01, telling_share = 0.2, most_share = 0.5;

static struct phrase handler_name(const struct service_design *design, uint32_t index) {
    const struct handler *handler = &design->handlers[index];
    if (handler->endpoint == 0) {
        return phrase_of("%s", design->systems[handler->system].name);
    }
    struct text name = {0};
    handler_words(design, handler, &name);
    const struct phrase words = phrase_of("%s", name.bytes);
    text_free(&name);
    return words;
}

static struct phrase row_words(const struct service_design *design, const struct lock_group *group) {
    return phrase_of("a row of %s that %s%s has locked", design->tables[group->table].name,
                     group->holder == group->waiter ? "another " : "", handler_name(design, group->holder).text);
}

static struct phrase party_words(const struct lock_party *party) {
    char id[ID_WORDS_BYTES];
    return phrase_of("%s", party->id != 0 ? id_words(id, party->id) : "a handler");
}

/* "request 12, whose node api/1 went down at 3 s" */
static struct phrase holder_words(const struct run *run, const struct lock_wait *wait) {
    if (wait->holder.record != DESIGN_NONE) {
        const struct step_record *transaction = &journal_of(run->cluster)->steps[wait->holder.record];
        if (transaction->result == RESULT_CRASHED && transaction->ended <= wait->ended) {
            return phrase_of("%s, whose node %s went down at %s", party_words(&wait->holder).text,
                             cluster_name(run->cluster, transaction->node), phrase_clock(transaction->ended).text);
        }
    }
    return party_words(&wait->holder);
}

static struct phrase example_words(const struct run *run, const struct lock_wait *wait) {
    char id[ID_WORDS_BYTES];
    const struct phrase key =
        phrase_of("%s %s", id_kind_of(wait->key) == ID_COUNT ? "key" : "the key of", id_words(id, wait->key));
    const struct phrase waiter = party_words(&wait->waiter), holder = holder_words(run, wait);
    if (wait->outcome == LOCK_DEADLOCK) {
        return phrase_of("The first deadlock: at %s, %s is aborted while it waits for %s behind %s.",
                         phrase_clock(wait->ended).text, waiter.text, key.text, holder.text);
    }
    return phrase_of("The longest wait: from %s on, %s waits %s for %s behind %s.", phrase_clock(wait->began).text,
                     waiter.text, phrase_time(lock_wait_time(run, wait)).text, key.text, holder.text);
}

static struct phrase failure_words(const struct lock_group *group) {
    if (group->failed == 0) {
        return phrase_of("%s", "");
    }
    const struct phrase count = phrase_count(group->failed);
    if (group->deadlocks == group->failed) {
        return phrase_fill("; {} {wait ends|waits end} in a deadlock", count.text, group->failed == 1, "");
    }
    return phrase_fill(group->deadlocks == 0 ? "; {} {wait fails|waits fail}" : "; {} waits fail, {*} in a deadlock",
                       count.text, group->failed == 1, phrase_count(group->deadlocks).text);
}

struct phrase lock_group_words(const struct run *run, const struct lock_group *group) {
    const struct service_design *design = run->scenario->design;
    const bool is_one = group->count == 1;
    return phrase_of("%s waits %s for %s, for %s%s%s. %s", handler_name(design, group->waiter).text,
                     is_one ? "once" : phrase_of("%s times", phrase_count(group->count).text).text,
                     row_words(design, group).text, phrase_time(group->total / group->count).text,
                     is_one ? "" : " on average", failure_words(group).text, example_words(run, group->example).text);
}

uint32_t lock_groups_choose(struct lock_groups *groups) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < groups->count && count < FEW_GROUPS; i++) {
        const struct lock_group group = groups->items[i];
        if (group.failed > 0 || group.time_share >= small_share) {
            groups->items[i] = groups->items[count];
            groups->items[count++] = group;
        }
    }
    return count;
}

/* A handler's waits may be spread over several tables and holders. */
static double share_of_waiter(const struct lock_groups *groups, uint32_t waiter, bool is_about_time) {
    double share = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        if (groups->items[i].waiter == waiter) {
            share += is_about_time ? groups->items[i].time_share : groups->items[i].failure_share;
        }
    }
    return share;
}

struct phrase lock_queue_words(const struct run *run, struct interval period) {
    const struct service_design *design = run->scenario->design;
    struct lock_groups groups = lock_groups_in(run, period);
    struct phrase words = {""};
    for (uint32_t i = 0; i < groups.count && words.text[0] == '\0'; i++) {
        const struct lock_group *group = &groups.items[i];
        if (group->time_share < telling_share) {
            continue;
        }
        const struct lock_hold hold = lock_hold_of(run, group->table, group->holder, period);
        if (hold.mean > 0) {
            words = phrase_of("Requests queue for a row of %s, which each %s locks for %s%s.",
                              design->tables[group->table].name, handler_name(design, group->holder).text,
                              phrase_time(hold.mean).text, hold.is_statement ? " while it commits" : "");
        }
    }
    free(groups.items);
    return words;
}

struct phrase lock_cause_words(const struct run *run, struct interval period, bool is_about_time) {
    const struct service_design *design = run->scenario->design;
    struct lock_groups groups = lock_groups_in(run, period);
    struct phrase words = {""};
    for (uint32_t i = 0; i < groups.count && words.text[0] == '\0'; i++) {
        const struct lock_group *group = &groups.items[i];
        if (share_of_waiter(&groups, group->waiter, is_about_time) >= most_share) {
            words = phrase_of("%s waits for %s. %s", handler_name(design, group->waiter).text,
                              row_words(design, group).text, example_words(run, group->example).text);
        }
    }
    free(groups.items);
    return words;
}
