#include "sim/report/story/violation_story.h"

#include "sim/check/checks.h"
#include "sim/check/relevance.h"
#include "sim/run/words/names.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static sim_time time_of_violation(const struct run *run, const struct run_check *check) {
    return check->result.at >= 0 ? check->result.at : run->ended;
}

static void add_story_line(struct violation_story *story, sim_time at, const char *text) {
    assert(story->count < VIOLATION_STORY_LINES);
    struct story_line *line = &story->lines[story->count++];
    *line = (struct story_line){.at = at};
    snprintf(line->text, sizeof line->text, "%.239s", text);
}

/* ---- Operations ---- */

/* "": stories do not tell of this kind. */
static struct phrase deed_words(const struct run *run, const struct operation *it) {
    const char *client = verdict_client(run->cluster, it), *name = operation_name((enum operation_kind)it->kind);
    switch (it->kind) {
    case OP_READ:
        return phrase_of("%s reads key %" PRIu64 ", and gets the value %" PRId64, client, it->key, it->result);
    case OP_WRITE:
        if (it->value == 0) {
            return phrase_of("%s deletes key %" PRIu64, client, it->key);
        }
        return phrase_of("%s writes %" PRId64 " to key %" PRIu64, client, it->value, it->key);
    case OP_CAS:
    case OP_INCREMENT:
    case OP_APPEND:
        return phrase_of("%s sends its %s for key %" PRIu64, client, name, it->key);
    case OP_POST:
        return phrase_of("user %" PRIu64 " writes post %" PRId64, it->key, it->value);
    case OP_RETRACT:
        return phrase_of("user %" PRIu64 " retracts post %" PRId64, it->key, it->value);
    case OP_FOLLOW:
    case OP_UNFOLLOW:
        return phrase_of("user %" PRIu64 " %ss user %" PRId64, it->key, name, it->value);
    case OP_LOAD:
        return phrase_of("user %" PRIu64 " loads a page", it->key);
    default:
        return (struct phrase){""};
    }
}

static struct phrase reply_words(const struct run *run, const struct operation *it) {
    if (relevance_without_result(it) != NULL) {
        return phrase_of("%s", relevance_without_result(it));
    }
    return phrase_of("%s answers after %s",
                     it->served_by != NODE_NONE ? cluster_name(run->cluster, it->served_by) : "the system",
                     phrase_time(it->completed - it->invoked).text);
}

/* Adds the latest operations that have this relevance. */
static void add_operations(const struct run *run, const struct run_check *check, enum relevance wanted,
                           struct violation_story *story) {
    const struct history *history = load_history(run->load);
    const struct check_result *result = &check->result;
    for (uint32_t i = history->count; i-- > 0 && story->count < VIOLATION_STORY_LINES;) {
        const struct operation *it = &history->operations[i];
        const bool has_same_data =
            check->workload == UINT16_MAX || run->data.first[it->workload] == run->data.first[check->workload];
        if (!has_same_data || relevance_of(result, it) != wanted || it->invoked > time_of_violation(run, check)) {
            continue;
        }
        const struct phrase deed = deed_words(run, it);
        if (deed.text[0] == '\0') {
            continue;
        }
        add_story_line(story, it->invoked, phrase_of("%s; %s", deed.text, reply_words(run, it).text).text);
        if (wanted == RELEVANCE_NAMED && result->kind == VIOLATION_LOST) {
            story->lost_after = it->invoked;
        }
    }
}

void violation_story_of_loss(const struct run *run, sim_time at, struct violation_story *story) {
    const struct history *history = load_history(run->load);
    *story = (struct violation_story){0};
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        const bool is_loss = check->result.verdict == VERDICT_VIOLATED && check->result.kind == VIOLATION_LOST;
        for (uint32_t i = 0; i < history->count && is_loss; i++) {
            const struct operation *it = &history->operations[i];
            if (it->kind == OP_WRITE && it->invoked <= at && it->completed >= at &&
                relevance_of(&check->result, it) == RELEVANCE_NAMED) {
                add_story_line(story, it->invoked,
                               phrase_of("%s; %s", deed_words(run, it).text, reply_words(run, it).text).text);
                return;
            }
        }
    }
}

/* ---- Roles ---- */

/* "follower in term 3", "down" */
static struct phrase role_words(const struct run *run, node_id node, sim_time at) {
    bool is_paused = false;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const enum fault_kind kind = run->scenario->faults[it->fault].kind;
        if (it->start > at || it->end <= at || !fault_hits_node(it, node)) {
            continue;
        }
        if (fault_harms(kind, HARM_DOWN)) {
            return phrase_of("%s", kind == FAULT_REPLACE ? "being replaced" : "down");
        }
        is_paused = is_paused || fault_harms(kind, HARM_PAUSE);
    }
    struct probe role = {.a = ROLE_NONE};
    for (uint32_t i = 0; i < run->logs.event_count && run->logs.events[i].at <= at; i++) {
        if (run->logs.events[i].kind == PROBE_ROLE && run->logs.events[i].node == node) {
            role = run->logs.events[i];
        }
    }
    if (role.a == ROLE_NONE) {
        return phrase_of("%s", is_paused ? "paused" : "no role");
    }
    return phrase_of("%s%s in %s %" PRIu64, is_paused ? "paused " : "", cluster_role_name(role.a),
                     story_round_name(run->scenario, node), (uint64_t)role.b);
}

/* Neighbours with the same role share their words. What does not fit into a line begins the next one. */
static void add_roles(const struct run *run, const struct system_config *system, sim_time at,
                      struct violation_story *story) {
    enum { FULL_BYTES = 140, MOST_ALIKE = 4 };
    const node_id end = system->first_node + system->nodes;
    struct phrase line = {""};
    for (node_id node = system->first_node; node < end && story->count < VIOLATION_STORY_LINES;) {
        const struct phrase role = role_words(run, node, at);
        const node_id first = node++;
        struct phrase names = names_node(run->scenario, first);
        for (; node < end && node - first < MOST_ALIKE && text_is_same(role_words(run, node, at).text, role.text);
             node++) {
            names = phrase_of("%s%s", names.text, names_next(run->scenario, node - 1, node).text);
        }
        line = phrase_of("%s%s%s (%s)", line.text, line.text[0] != '\0' ? "; " : "roles: ", names.text, role.text);
        if (node == end || strlen(line.text) > FULL_BYTES) {
            add_story_line(story, at, line.text);
            line.text[0] = '\0';
        }
    }
}

static bool is_of_liveness(const struct run_check *check) {
    const enum violation_kind kind = check->result.kind;
    return kind == VIOLATION_STUCK || kind == VIOLATION_DIVERGED || check_find(check->name)->is_timely;
}

void violation_story_tell(const struct run *run, struct violation_story *story) {
    const struct run_check *first = run_explained_violation(run);
    *story = (struct violation_story){0};
    if (first == NULL || first->about != NULL) {
        return; /* the requests of services have stories of their own */
    }
    add_operations(run, first, RELEVANCE_NAMED, story);
    for (uint32_t i = 0; i < run->scenario->system_count && is_of_liveness(first) && run->logs.event_count > 0; i++) {
        const struct system_config *system = &run->scenario->systems[i];
        if (system->model->has_leader && system->nodes > 1 && (first->system == UINT32_MAX || first->system == i)) {
            add_roles(run, system, time_of_violation(run, first), story);
        }
    }
    add_operations(run, first, RELEVANCE_CHANGE, story);
}
