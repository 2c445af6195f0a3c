#include "viz/ext/workbench/follow.h"

#include "sim/base/memory.h"
#include "sim/ext/services/report/request_story.h"
#include "sim/ext/services/report/request_words.h"
#include "sim/report/design/fault_words.h"
#include "sim/trace/critical_paths.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_SEGMENTS = 40 };

struct follower {
    const struct run *run;
    struct followed *followed;
    sim_time began; /* -1: no step yet */
};

/* ---- Which request ---- */

bool follow_is_possible(const struct run *run, const struct time_series *course) {
    return course->ok + course->failed > 0 ||
           (journal_of(run->cluster) != NULL && journal_of(run->cluster)->task_count > 0);
}

static bool is_worse(const struct operation *one, const struct operation *other, bool wants_failure) {
    if ((one->outcome == OUTCOME_OK) != (other->outcome == OUTCOME_OK)) {
        return (one->outcome != OUTCOME_OK) == wants_failure;
    }
    return one->completed - one->invoked > other->completed - other->invoked;
}

/* NULL: no request has ended. */
static const struct operation *choose(const struct run *run, const struct sentence *sentence, sim_time at) {
    const struct history *history = load_history(run->load);
    const struct operation *chosen = NULL, *last = NULL;
    const bool has_period = at < 0 && sentence->period.until > sentence->period.from;
    at = at >= 0 ? at : has_period ? sentence->period.from : (run->scenario->warmup + run->ended) / 2;
    for (const struct operation *it = history->operations;
         history->count > 0 && it < history->operations + history->count; it++) {
        if (!time_series_counts(run, it)) {
            continue;
        }
        if (has_period && sentence->check != NULL && it->completed == sentence->period.from) {
            return it; /* its reply broke the check */
        }
        if (it->invoked >= at && (chosen == NULL || (has_period && it->invoked < sentence->period.until &&
                                                     is_worse(it, chosen, sentence->is_about_failures)))) {
            chosen = it;
        }
        last = it;
    }
    return chosen != NULL ? chosen : last;
}

/* ---- Steps ---- */

static struct phrase box_of(const struct run *run, node_id node) {
    const struct scenario *scenario = run->scenario;
    if (node < scenario->node_count) {
        return phrase_of("%s", scenario->systems[cluster_system_of(run->cluster, node)].name);
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (node - scenario->workloads[i].first_client < workload_endpoints(&scenario->workloads[i])) {
            return phrase_of("users:%u", i);
        }
    }
    return phrase_of("%s", "");
}

static void add_step(struct follower *it, const struct told_step *step) {
    struct followed *followed = it->followed;
    const bool is_first = it->began < 0;
    it->began = is_first ? step->at : it->began;
    followed->steps = memory_grow(followed->steps, followed->count, sizeof *followed->steps);
    struct told_step *added = &followed->steps[followed->count++];
    *added = *step;
    added->time = is_first ? phrase_clock(step->at) : phrase_of("+%s", phrase_time(step->at - it->began).text);
    added->words = phrase_capital(step->words.text, it->run->scenario);
}

/* ---- In a design ---- */

static struct phrase arrow_of(const struct run *run, const struct request_event *event) {
    const struct service_design *design = run->scenario->design;
    for (uint32_t i = 0; event->path != NULL && i < design->step_count; i++) {
        const struct design_step *step = &design->steps[i];
        const struct system_config *service = &design->systems[design->handlers[step->handler].system];
        if (step->place.path == event->path && step->use != DESIGN_NONE) {
            return phrase_of("%s>%s", service->name, design->systems[service->uses[step->use].system].name);
        }
    }
    if (event->consumer != NULL) {
        return phrase_of("%s>%s", design->systems[design->tables[event->consumer->table].system].name,
                         design->systems[event->consumer->system].name);
    }
    return phrase_of("%s", "");
}

static struct phrase arrow_of_users(const struct run *run, const struct operation *operation) {
    const struct scenario *scenario = run->scenario;
    return phrase_of("users:%u>%s", operation->workload,
                     scenario->systems[scenario->workloads[operation->workload].target].name);
}

static bool is_first_of_request(const struct request_story *story, uint32_t place) {
    uint32_t first = 0;
    while (story->events[first].id != story->events[place].id) {
        first++;
    }
    return first == place;
}

static void add_fault(struct follower *it, sim_time at, uint32_t *next) {
    const struct run *run = it->run;
    for (; *next < cluster_occurrence_count(run->cluster); ++*next) {
        const struct fault_occurrence *fault = cluster_occurrence(run->cluster, *next);
        if (fault->start == at) {
            const sim_time began = it->began;
            add_step(it,
                     &(struct told_step){.at = at,
                                         .words = fault_event_words(run, fault),
                                         .box = box_of(run, fault->target_count > 0 ? fault->targets[0] : NODE_NONE),
                                         .is_central = true});
            it->began = began; /* times count from the request */
            ++*next;
            return;
        }
    }
}

/* Which value a store began with matters to a checker, but not to a reader. */
static struct phrase plain_event(const struct request_event *event) {
    if (event->initial_in != NULL) {
        return phrase_of("found the key in %s", event->initial_in);
    }
    return phrase_of("%s", event->is_plain_reply ? "got its reply" : event->text);
}

static void add_story(struct follower *it, const struct request_story *story) {
    uint32_t next_fault = 0;
    for (uint32_t i = 0; i < story->event_count; i++) {
        const struct request_event *event = &story->events[i];
        if (event->id == 0) {
            add_fault(it, event->at, &next_fault);
            continue;
        }
        char id[ID_WORDS_BYTES];
        const struct phrase whose =
            story->count > 1 ? phrase_of(" (%s)", id_words(id, event->id)) : phrase_of("%s", "");
        const struct operation *operation = request_operation(it->run, event->id);
        const bool is_reply = operation != NULL && event->node >= it->run->scenario->node_count;
        const bool has_users = is_reply || (operation != NULL && is_first_of_request(story, i));
        const bool has_succeeded = is_reply && operation->outcome == OUTCOME_OK;
        add_step(it,
                 &(struct told_step){.at = event->at,
                                     .words = phrase_of("%s %s%s", node_words(it->run, event->node).text,
                                                        plain_event(event).text, whose.text),
                                     .box = box_of(it->run, event->node),
                                     .arrow = has_users ? arrow_of_users(it->run, operation) : arrow_of(it->run, event),
                                     .path = event->path,
                                     .is_back = is_reply,
                                     .is_central = event->is_central && !has_succeeded});
    }
}

/* ---- In other systems ---- */

static struct told_step step_of_segment(const struct run *run, const struct path_segment *segment) {
    const struct phrase node = node_words(run, segment->node), took = phrase_time(segment->until - segment->from);
    struct told_step step = {.at = segment->from, .box = box_of(run, segment->node)};
    if (segment->part == PART_NETWORK) {
        const struct phrase to = box_of(run, segment->peer);
        const bool is_reply = segment->status >= 0;
        step.words = phrase_of("%s %s %s", node.text, is_reply ? "replies to" : "sends a message to",
                               node_words(run, segment->peer).text);
        if (strcmp(step.box.text, to.text) != 0) {
            step.is_back = is_reply;
            step.arrow = phrase_of("%s>%s", is_reply ? to.text : step.box.text, is_reply ? step.box.text : to.text);
        }
    } else if (segment->part == PART_SERVICE) {
        step.words = phrase_of("%s works for %s", node.text, took.text);
    } else if (segment->part == PART_RETRY) {
        step.words = segment->peer != NODE_NONE ? phrase_of("%s waits %s for %s, in vain", node.text, took.text,
                                                            node_words(run, segment->peer).text)
                                                : phrase_of("%s waits %s before it tries again", node.text, took.text);
    } else {
        step.words = phrase_of("%s waits %s %s", node.text, took.text, part_phrases[segment->part]);
    }
    return step;
}

static void add_path(struct follower *it, const struct operation *operation) {
    const uint32_t index = (uint32_t)(operation - load_history(it->run->load)->operations);
    const sim_time took = operation->completed - operation->invoked;
    struct critical_paths paths = critical_paths_of(it->run, &index, 1);
    const uint32_t count = paths.count > 0 ? paths.items[0].segments.count : 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct path_segment *segment = &paths.items[0].segments.items[i];
        const sim_time length = segment->until - segment->from;
        if (length > 0 && (count <= MOST_SEGMENTS || length >= took / MOST_SEGMENTS)) {
            struct told_step step = step_of_segment(it->run, segment);
            step.is_central = length > took / 2;
            add_step(it, &step);
        }
    }
    critical_paths_free(&paths);
    add_step(it, &(struct told_step){
                     .at = operation->completed,
                     .words = phrase_of("the client %s", operation->outcome == OUTCOME_OK     ? "has its reply"
                                                         : operation->outcome == OUTCOME_FAIL ? "gets an error"
                                                                                              : "gives up"),
                     .box = phrase_of("users:%u", operation->workload),
                     .is_central = operation->outcome != OUTCOME_OK});
}

/* ---- The request ---- */

static struct phrase title_of(const struct run *run, const struct operation *operation) {
    const bool is_of_design = run->scenario->workloads[operation->workload].kind == WORKLOAD_API;
    return phrase_of("One %s%s at %s %s after %s",
                     is_of_design ? run->scenario->design->endpoints[operation->offset - 1]
                                  : operation_kinds[operation->kind].name,
                     is_of_design ? " request" : "", phrase_clock(operation->invoked).text,
                     operation->outcome == OUTCOME_OK ? "succeeds" : "fails",
                     phrase_time(operation->completed - operation->invoked).text);
}

/* A design that only has ticks has no operations. */
static uint64_t id_to_follow(const struct run *run, const struct operation *operation) {
    const struct journal *journal = journal_of(run->cluster);
    if (operation == NULL) {
        return journal != NULL && journal->task_count > 0 ? journal->tasks[journal->task_count / 2].id : 0;
    }
    return run->scenario->workloads[operation->workload].kind == WORKLOAD_API
               ? HISTORY_FIRST_ID + (uint64_t)(operation - load_history(run->load)->operations)
               : 0;
}

struct followed followed_of(const struct run *run, const struct sentence *sentence, sim_time at) {
    struct request_story story =
        at < 0 && sentence->check != NULL ? request_story_of(run, sentence->check) : (struct request_story){0};
    const struct operation *operation = story.count == 0 ? choose(run, sentence, at) : NULL;
    struct followed followed = {.title = story.count > 1     ? phrase_of("The requests that broke the goal")
                                         : story.count == 1  ? phrase_of("The first request that broke the goal")
                                         : operation != NULL ? title_of(run, operation)
                                                             : phrase_of("One piece of work")};
    struct follower follower = {.run = run, .followed = &followed, .began = -1};
    if (story.count == 0 && id_to_follow(run, operation) != 0) {
        story = request_story_of_one(run, id_to_follow(run, operation));
    }
    if (story.count > 0) {
        add_story(&follower, &story);
    } else if (operation != NULL) {
        add_path(&follower, operation);
    }
    followed.from = follower.began > 0 ? follower.began : 0;
    followed.left_out = story.left_out;
    request_story_free(&story);
    return followed;
}

void follow_put(const struct run *run, const struct sentence *sentence, sim_time at, struct json_writer *json) {
    const struct followed followed = followed_of(run, sentence, at);
    json_begin_object(json, NULL);
    json_put_string(json, "title", followed.title.text);
    json_begin_array(json, "steps");
    for (uint32_t i = 0; i < followed.count; i++) {
        const struct told_step *step = &followed.steps[i];
        json_begin_object(json, NULL);
        json_put_seconds(json, "at", step->at);
        json_put_string(json, "time", step->time.text);
        json_put_string(json, "words", step->words.text);
        json_put_string(json, "box", step->box.text[0] != '\0' ? step->box.text : NULL);
        json_put_string(json, "arrow", step->arrow.text[0] != '\0' ? step->arrow.text : NULL);
        json_put_bool(json, "is_back", step->is_back);
        json_put_string(json, "step", step->path);
        json_put_bool(json, "is_central", step->is_central);
        json_end(json);
    }
    json_end(json);
    json_put_seconds(json, "from", followed.from);
    json_put_seconds(json, "to", followed.count > 0 ? followed.steps[followed.count - 1].at : 0);
    json_put_count(json, "left_out", followed.left_out);
    json_end(json);
    free(followed.steps);
}
