#include "sim/ext/services/report/summary_design.h"

#include "sim/ext/services/report/failure_words.h"
#include "sim/ext/services/report/handler_times.h"
#include "sim/ext/services/report/lock_words.h"
#include "sim/ext/services/report/request_story.h"

#include <stdlib.h>

static void add_part(const struct handler *handler, const struct time_part *part, struct json_writer *json) {
    static const char *const kinds[] = {
        [TIME_OUTSIDE] = "outside", [TIME_THREAD] = "thread", [TIME_POOL] = "pool", [TIME_STEP] = "step"};
    struct text name = {0};
    time_part_words(handler, part, &name);
    json_begin_object(json, NULL);
    json_put_string(json, "name", name.bytes);
    json_put_string(json, "kind", kinds[part->kind]);
    if (part->step != NULL) {
        json_put_string(json, "path", part->step->place.path);
    }
    json_put_number(json, "mean_s", part->mean_s);
    json_put_number(json, "slowest_mean_s", part->slow_s);
    json_put_count(json, "failures", part->failed);
    json_end(json);
    text_free(&name);
}

static void add_lock_waits(const struct run *run, const struct handler *waiter, struct json_writer *json) {
    const struct service_design *design = run->scenario->design;
    struct lock_groups groups = lock_groups_of(run);
    json_begin_array(json, "lock_waits");
    for (uint32_t i = 0; i < groups.count; i++) {
        const struct lock_group *group = &groups.items[i];
        if (&design->handlers[group->waiter] != waiter) {
            continue;
        }
        struct text holder = {0};
        handler_words(design, &design->handlers[group->holder], &holder);
        json_begin_object(json, NULL);
        json_put_string(json, "table", design->tables[group->table].name);
        json_put_string(json, "holder", holder.bytes);
        json_put_count(json, "count", group->count);
        json_put_seconds(json, "mean_s", group->total / group->count);
        json_put_count(json, "failures", group->failed);
        json_put_count(json, "deadlocks", group->deadlocks);
        json_put_string(json, "text", lock_group_words(run, group).text);
        json_end(json);
        text_free(&holder);
    }
    json_end(json);
    free(groups.items);
}

static void add_failures(const struct run *run, struct json_writer *json) {
    const struct failures failures = failures_in(run, (struct interval){0, SIM_NEVER});
    if (failures.count == 0) {
        return;
    }
    json_begin_array_lines(json, "failed_requests");
    for (uint32_t i = 0; i < failures.count; i++) {
        const struct failure_group *group = &failures.groups[i];
        json_begin_object(json, NULL);
        json_put_string(json, "endpoint", run->scenario->design->endpoints[group->endpoint - 1]);
        json_put_string(json, "path", group->step != NULL ? group->step->place.path : NULL);
        json_put_string(json, "reason", failure_reason_name(group->reason));
        json_put_string(json, "system", run->scenario->systems[group->system].name);
        json_put_count(json, "count", group->count);
        json_put_string(json, "text", failure_group_words(run, group).text);
        json_end(json);
    }
    json_end(json);
    free(failures.groups);
}

void summary_add_handlers(const struct run *run, struct json_writer *json) {
    if (journal_with_steps(run->cluster) == NULL) {
        return;
    }
    struct design_times all = design_times_of(run);
    json_begin_array_lines(json, "handlers");
    for (uint32_t h = 0; h < all.count; h++) {
        const struct handler_times *times = &all.handlers[h];
        json_begin_object(json, NULL);
        json_put_string(json, "system", run->scenario->systems[times->handler->system].name);
        json_put_string(json, times->handler->endpoint != 0 ? "endpoint" : "consumes", times->handler->name);
        json_put_count(json, "count", times->count);
        json_put_number(json, "mean_s", times->mean_s);
        json_put_number(json, "slowest_mean_s", times->slow_s);
        json_begin_array(json, "parts");
        for (uint32_t i = 0; i < times->part_count; i++) {
            add_part(times->handler, &times->parts[i], json);
        }
        json_end(json);
        if (journal_of(run->cluster)->lock_wait_count > 0) {
            add_lock_waits(run, times->handler, json);
        }
        json_end(json);
    }
    json_end(json);
    design_times_free(&all);
    add_failures(run, json);
}

static void add_event(const struct run *run, const struct request_event *event, struct json_writer *json) {
    char id[ID_WORDS_BYTES];
    json_begin_object(json, NULL);
    json_put_seconds(json, "at_s", event->at);
    json_put_string(json, "request", event->id != 0 ? id_words(id, event->id) : NULL);
    json_put_string(json, "node", event->node != NODE_NONE ? cluster_name(run->cluster, event->node) : NULL);
    json_put_string(json, "text", event->text);
    if (event->path != NULL) {
        json_put_string(json, "path", event->path);
    }
    json_end(json);
}

void summary_add_story(const struct run *run, const struct run_check *check, struct json_writer *json) {
    struct request_story story = request_story_of(run, check);
    if (story.count > 0) {
        json_begin_object(json, "story");
        json_put_strings(json, "sentences", (const char *const *)story.sentences, story.count);
        json_begin_array(json, "timeline");
        for (uint32_t i = 0; i < story.event_count; i++) {
            add_event(run, &story.events[i], json);
        }
        json_end(json);
        json_put_count(json, "left_out", story.left_out);
        json_end(json);
    }
    request_story_free(&story);
}

void summary_add_ids(const struct check_result *result, struct json_writer *json) {
    char id[ID_WORDS_BYTES];
    json_begin_array(json, "keys");
    for (uint32_t i = 0; i < result->key_count; i++) {
        json_put_string(json, NULL, id_words(id, result->keys[i]));
    }
    json_end(json);
    json_begin_array(json, "requests");
    for (uint32_t i = 0; i < VERDICT_REQUESTS && result->requests[i] != 0; i++) {
        json_put_string(json, NULL, id_words(id, result->requests[i]));
    }
    json_end(json);
}
