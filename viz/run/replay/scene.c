#include "viz/run/replay/scene.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEPT_TRANSITS = 1 << 16, SHOWN_TRANSITS = 110, MOST_TRIES = 4000, CROWD = 40 };

static const sim_time search = 120 * SIM_MILLISECOND; /* how much later the chosen moment may be */
static const sim_time memory = 30 * SIM_SECOND;       /* older messages are not kept */

/* ---- An interesting moment ---- */

/* Steps through the events after the requested time, to the moment with the most activity. */
static struct moment *livelier_moment(struct scene *scene, sim_time until) {
    struct moment *best = tracer_moment(scene->tracer);
    uint64_t ended = 0;
    uint32_t most = tracer_activity(scene->tracer, &ended);
    for (uint32_t i = 0; i < MOST_TRIES && world_now(scene->run->world) < until; i++) {
        if (run_advance(scene->run, until, 1) == 0) {
            break;
        }
        const uint32_t activity = tracer_activity(scene->tracer, &ended);
        if (activity > most) {
            most = activity;
            moment_free(best);
            best = tracer_moment(scene->tracer);
        }
    }
    return best;
}

/* ---- The chosen event of a slice ---- */

static void choose_event(struct scene *scene, const struct scene_wish *wish) {
    struct trace_slice *slice = scene->slice;
    node_id chosen = wish->chosen;
    bool chosen_is_free = chosen == NODE_NONE;
    if (chosen == NODE_NONE && !wish->chosen_is_now && cluster_node_count(scene->run->cluster) > 0) {
        for (uint32_t s = 0; s < scene->run->scenario->system_count && chosen == NODE_NONE; s++) {
            chosen = cluster_leader(scene->run->cluster, s);
        }
    }
    slice->chosen_label = wish->label;
    sim_time published;
    node_id publisher = tracer_last_probe(scene->tracer, &published);
    if (chosen_is_free && publisher != NODE_NONE && published == wish->at) {
        /* A probe was published at exactly this time, so this event caused the violation. */
        slice->has_chosen = true;
        slice->chosen_node = publisher;
        slice->chosen_at = published;
        return;
    }
    if (wish->failure != NULL && chosen_is_free) { /* the deciding event did not happen at a node */
        return;
    }
    if (wish->chosen_is_now && chosen != NODE_NONE) {
        slice->has_chosen = true;
        slice->chosen_node = chosen;
        slice->chosen_at = wish->at;
        return;
    }
    for (uint32_t i = 0; i < slice->transit_count; i++) {
        const struct message_transit *transit = &slice->transits[i];
        bool is_of_it = chosen == NODE_NONE ? transit->to < slice->node_count : transit->to == chosen;
        if (is_of_it && transit->fate == FATE_ARRIVES && transit->ends <= slice->until &&
            (!slice->has_chosen || transit->ends >= slice->chosen_at)) {
            slice->has_chosen = true;
            slice->chosen_node = transit->to;
            slice->chosen_at = transit->ends;
        }
    }
}

/*
 * With very many nodes, only the messages that lead to the chosen event are readable. So the slice goes back far enough
 * to contain a few dozen of them, however long it becomes.
 */
static void narrow_to_past(struct trace_slice *slice) {
    enum { MOST_MESSAGES = 60, MOST_MEMBERS = 22 };
    sim_time *horizons = memory_new(slice->node_count + 1, sizeof *horizons);
    bool *has_effect = memory_new(slice->transit_count + 1, sizeof *has_effect);
    bool *is_member = memory_new(slice->node_count + 1, sizeof *is_member);
    trace_slice_causal_past(slice, horizons, has_effect);
    uint32_t messages = 0, members = 0;
    sim_time from = slice->until;
    for (uint32_t i = slice->transit_count; i-- > 0 && messages < MOST_MESSAGES && members < MOST_MEMBERS;) {
        const struct message_transit *transit = &slice->transits[i];
        if (has_effect[i] && transit->from < slice->node_count) {
            messages++;
            members += !is_member[transit->from];
            is_member[transit->from] = true;
            from = transit->sent;
        }
    }
    if (messages > 0) {
        slice->from = from - (slice->until - from) / 50 > slice->from ? from - (slice->until - from) / 50 : slice->from;
    }
    free(horizons);
    free(has_effect);
    free(is_member);
}

/* A node's last event may be well before the requested time. In that case the slice ends with that event, unless it
 * shows a script. */
static void take_slice(struct scene *scene, const struct scene_wish *wish) {
    bool is_crowd = cluster_node_count(scene->run->cluster) > CROWD, is_free = wish->span == 0;
    sim_time back = is_crowd && is_free ? memory : wish->span;
    scene->slice = tracer_slice(scene->tracer, wish->at, back, SHOWN_TRANSITS);
    choose_event(scene, wish);
    if (is_free && scene->slice->has_chosen && scene->slice->chosen_at < wish->at && scene->run->player == NULL) {
        struct trace_slice *whole = scene->slice;
        scene->slice = tracer_slice(scene->tracer, whole->chosen_at, back, SHOWN_TRANSITS);
        scene->slice->has_chosen = true;
        scene->slice->chosen_node = whole->chosen_node;
        scene->slice->chosen_at = whole->chosen_at;
        scene->slice->chosen_label = whole->chosen_label;
        trace_slice_free(whole);
    }
    if (is_crowd && is_free && scene->slice->has_chosen) {
        narrow_to_past(scene->slice);
    } else if (is_free && scene->slice->has_chosen) {
        scene->slice = scene_reach_back(scene->tracer, wish, scene->slice);
    }
    scene->slice->has_decided = wish->decided > 0;
    scene->slice->decided_at = wish->decided;
    scene->slice->decided_by = wish->decided_by;
    scene->slice->failure = wish->failure;
}

struct scene *scene_new(const struct scenario *scenario, uint64_t tie_salt, const struct scene_wish *wish) {
    struct scene *scene = memory_new(1, sizeof *scene);
    struct run_options options = {.tie_salt = tie_salt};
    sim_time from = wish->at > memory ? wish->at - memory : 0;
    if (wish->span > memory) {
        from = wish->at > wish->span ? wish->at - wish->span : 0;
    }
    scene->run = evaluation_begin(scenario, &options, &evaluation_of_rows);
    scene->tracer = tracer_new(scene->run, from, KEPT_TRANSITS);
    if (wish->wants_slice) {
        const sim_time worded = (wish->span > 0 ? wish->span : 0) + SIM_SECOND;
        run_advance(scene->run, wish->at > worded ? wish->at - worded : 0, UINT64_MAX);
        tracer_keep_words(scene->tracer);
    }
    run_advance(scene->run, wish->at, UINT64_MAX);
    if (wish->wants_slice) {
        take_slice(scene, wish);
    }
    sim_time last = wish->at + search < scenario->duration ? wish->at + search : scenario->duration;
    scene->moment = wish->is_about ? livelier_moment(scene, last) : tracer_moment(scene->tracer);
    return scene;
}

struct scene *scene_of_violation(const struct run *run, struct counterexample *violation) {
    const struct scene_wish wish = {.at = violation->at, .chosen = NODE_NONE};
    struct scene *scene = scene_new(run->scenario, run->options.tie_salt, &wish);
    scene->slice = tracer_slice(scene->tracer, violation->at, 0, SHOWN_TRANSITS);
    counterexample_find_message(violation, scene->slice);
    return scene;
}

void scene_free(struct scene *scene) {
    if (scene != NULL) {
        moment_free(scene->moment);
        trace_slice_free(scene->slice);
        tracer_free(scene->tracer);
        run_free(scene->run);
        free(scene);
    }
}

/* ---- Defaults ---- */

node_id scene_culprit(const struct facts *facts, sim_time at) {
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        if (facts->operations[i].completed == at) {
            return facts->node_count + facts->operations[i].process;
        }
    }
    return NODE_NONE;
}

/* The first violation, unless it is judged at the end of the run. */
static const struct story_line *timed_violation(const struct facts *facts) {
    for (uint32_t i = 0; i < facts->story.count; i++) {
        const struct story_line *line = &facts->story.lines[i];
        if (line->is_violation && !line->is_wrong_step) {
            return line->at < facts->duration ? line : NULL;
        }
    }
    return NULL;
}

bool scene_has_violation(const struct facts *facts) {
    return timed_violation(facts) != NULL;
}

sim_time scene_usual_moment(const struct facts *facts) {
    const struct story_line *violation = timed_violation(facts);
    if (violation != NULL) {
        return violation->at;
    }
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        const struct fact_fault *fault = &facts->faults[i];
        if (!fact_is_moment(fault)) {
            return fault->from + (fault->until - fault->from) / 2;
        }
    }
    return facts->is_script ? facts->duration : facts->duration / 2;
}

struct scene_wish scene_usual_slice(const struct facts *facts, char *label, size_t size) {
    sim_time after = facts->fault_count > 0 ? facts->faults[0].from : 0;
    struct scene_wish wish = {.at = scene_usual_moment(facts), .chosen = NODE_NONE, .wants_slice = true};
    const struct story_line *violation = timed_violation(facts);
    if (violation != NULL) {
        snprintf(label, size, "%.*s", (int)(violation->lead_bytes > 0 ? violation->lead_bytes : sizeof violation->text),
                 violation->text);
        wish.label = label;
        wish.chosen = scene_culprit(facts, violation->at);
        wish.chosen_is_now = wish.chosen != NODE_NONE;
        scene_add_violation_context(&wish, facts, facts->violation);
        return wish;
    }
    if (facts->is_script) {
        wish.chosen_is_now = true; /* so the last event is chosen, at whichever node */
        return wish;
    }
    for (uint32_t i = 0; i < facts->leadership_count; i++) {
        const struct leadership *leadership = &facts->leaderships[i];
        if (leadership->from >= after && leadership->leader < facts->node_count) {
            wish.at = leadership->from;
            wish.chosen = leadership->leader;
            wish.chosen_is_now = true;
            wish.fault = after;
            snprintf(label, size, "%s is leader of %s %llu", fact_node_name(facts, leadership->leader),
                     fact_round_name(facts, leadership->leader), (unsigned long long)leadership->term);
            wish.label = label;
            break;
        }
    }
    return wish;
}
