#include "viz/choice/feed_trial.h"

#include "sim/analysis/feed_facts.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/load/aim.h"
#include "sim/measure/feeds/fan_out.h"
#include "sim/measure/feeds/feed_copies.h"
#include "sim/run/run.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <math.h>

#define STEP (50 * SIM_MILLISECOND) /* between two looks at the run */
#define LEAD_TIME (2 * SIM_SECOND)  /* of other users' requests before the trial */

struct watch {
    struct inspector stage; /* first, so that a mark finds the watch */
    struct feed_trial *trial;
    struct run *run;
    uint64_t author, reader;
    sim_time post_at, load_at; /* SIM_NEVER: there is none */
    uint64_t post;             /* the feed's number for it; 0: unknown so far */
    uint64_t fetched;          /* a bit for each post of the page */
};

/* ---- Who acts ---- */

/* 0: the workload has no such poster. */
static uint64_t author_of(const struct scenario *design, enum feed_author author) {
    const struct keys_config *posters = &design->workloads[0].feed.posters;
    const uint64_t celebrities = design->graph.celebrity_count, end = posters->first + posters->count;
    const uint64_t first_ordinary = posters->first > celebrities ? posters->first : celebrities + 1;
    if (author == AUTHOR_CELEBRITY) {
        return posters->first <= celebrities ? posters->first : 0;
    }
    if (author == AUTHOR_ORDINARY) {
        return first_ordinary < end ? (first_ordinary + end) / 2 : 0;
    }
    return posters->first; /* it does not post, but has a follower */
}

bool feed_order_is_possible(const struct scenario *design, struct feed_order order) {
    const struct workload_config *workload = design->workloads;
    if (design->workload_count == 0 || workload->kind != WORKLOAD_FEED || author_of(design, order.author) == 0) {
        return false;
    }
    return (order.author == AUTHOR_NONE || workload_can_aim(workload, OP_POST)) &&
           (!order.loads || workload_can_aim(workload, OP_LOAD));
}

static sim_time moment_of(const struct scenario *design) {
    const struct workload_config *workload = design->workloads;
    const sim_time from = workload->from > design->warmup ? workload->from : design->warmup;
    const sim_time until = workload->until < design->duration ? workload->until : design->duration;
    const sim_time lead = (until - from) / 2 < LEAD_TIME ? (until - from) / 2 : LEAD_TIME;
    return from + lead;
}

/* ---- A run ---- */

static void add_operation(cJSON *list, sim_time at, const char *kind, uint64_t user) {
    if (at != SIM_NEVER) {
        cJSON *entry = cJSON_CreateObject();
        json_set_time(entry, "at", at);
        cJSON_AddStringToObject(entry, "operation", kind);
        cJSON_AddNumberToObject(entry, "key", (double)user);
        cJSON_AddStringToObject(entry, "from", "clients");
        cJSON_AddItemToArray(list, entry);
    }
}

static struct scenario *with_operations(const struct scenario *design, uint64_t seed, const struct watch *watch) {
    static const char *const replaced[] = {"extra_operations", "judged"};
    cJSON *tree = derive_tree(design), *workload = derive_workload(tree, 0);
    derive_drop(tree, KEY_EXPERIMENT);
    derive_set_seed(tree, seed);
    for (size_t i = 0; i < sizeof replaced / sizeof replaced[0]; i++) {
        cJSON_DeleteItemFromObjectCaseSensitive(workload, replaced[i]);
    }
    cJSON *list = cJSON_AddArrayToObject(workload, "extra_operations");
    add_operation(list, watch->post_at, "post", watch->author);
    add_operation(list, watch->load_at, "load", watch->reader);
    struct scenario *tried = derive_read(design, tree, NULL);
    cJSON_Delete(tree);
    if (tried != NULL) {
        tried->seed = seed;
    }
    return tried;
}

/* NULL: it has not begun. The history moves as it grows, so the result is valid only until the run goes on. */
static const struct operation *find_operation(const struct watch *watch, enum operation_kind kind) {
    const struct history *history = load_history(watch->run->load);
    const sim_time at = kind == OP_POST ? watch->post_at : watch->load_at;
    const uint64_t user = kind == OP_POST ? watch->author : watch->reader;
    for (uint32_t i = history->count; i-- > 0 && history->operations[i].invoked >= at;) {
        const struct operation *it = &history->operations[i];
        if (it->invoked == at && it->kind == kind && it->key == user) {
            return it;
        }
    }
    return NULL;
}

static void take_spread(struct watch *watch, const struct stage_mark *mark) {
    if (watch->post == 0 && mark->request != NULL) {
        const struct operation *post = find_operation(watch, OP_POST);
        watch->post = post != NULL && post->value == mark->request->value ? mark->key : 0;
    }
    if (mark->key == watch->post && mark->note == NULL && !mark->is_hollow) {
        watch->trial->timelines = (double)mark->whole;
        if (world_now(watch->run->world) <= watch->load_at) {
            watch->trial->written = fmax(watch->trial->written, (double)mark->index);
        }
    }
}

static void take_merge(struct watch *watch, const struct stage_mark *mark) {
    const struct operation *load = mark->request->key == watch->reader ? find_operation(watch, OP_LOAD) : NULL;
    if (load != NULL && load->outcome != OUTCOME_OK && !mark->is_hollow) {
        watch->trial->lists = (double)mark->index;
        watch->trial->has_timeline = mark->title != NULL;
        watch->fetched = mark->members;
    }
}

static void on_mark(struct inspector *to, const struct stage_mark *mark) {
    struct watch *watch = (struct watch *)to;
    if (mark->kind == STAGE_SPREAD) {
        take_spread(watch, mark);
    } else if (mark->kind == STAGE_MERGE && mark->request != NULL) {
        take_merge(watch, mark);
    }
}

static const char *name_member(struct inspector *to, size_t member) {
    (void)to, (void)member;
    return "";
}

/* False: the run has ended. */
static bool advance(struct run *run, sim_time *until) {
    if (*until >= run->scenario->duration) {
        return false;
    }
    *until = *until + STEP < run->scenario->duration ? *until + STEP : run->scenario->duration;
    run_until(run, *until);
    return true;
}

/* NULL, with the trouble, if it has no success. */
static const struct operation *await(const struct watch *watch, enum operation_kind kind, sim_time *until) {
    const struct operation *it;
    while ((it = find_operation(watch, kind)) == NULL || it->completed > *until) {
        if (!advance(watch->run, until)) {
            break;
        }
    }
    if (it == NULL || it->outcome != OUTCOME_OK) {
        watch->trial->trouble = phrase_of("The %s has failed.", kind == OP_POST ? "post" : "page");
        return NULL;
    }
    return it;
}

static void follow_post(const struct watch *watch, sim_time *until) {
    const struct run *run = watch->run;
    const uint32_t feed = run->scenario->workloads[0].target;
    sim_time arrived;
    do {
        arrived = fan_out_arrival(run->measures, feed, find_operation(watch, OP_POST));
    } while (arrived == SIM_NEVER && advance(watch->run, until));
    watch->trial->visible_s = arrived != SIM_NEVER ? (double)(arrived - watch->post_at) / SIM_SECOND : (double)NAN;
    watch->trial->is_first_copy = feed_copies_are_unknown(measures_feed_copies(run->measures), feed);
}

static void take_page(const struct watch *watch, const struct operation *load) {
    uint32_t count = 0;
    const struct operation_part *posts = cluster_parts(watch->run->cluster, load->result, &count);
    watch->trial->page_s = (double)(load->completed - load->invoked) / SIM_SECOND;
    for (uint32_t i = 0; i < count && watch->post != 0; i++) {
        if ((uint64_t)posts[i].expected == watch->post) {
            watch->trial->has_post = true;
            watch->trial->is_post_fetched = i < 64 && (watch->fetched >> i & 1) != 0;
        }
    }
}

/* Returns when the author had the reply; SIM_NEVER: there was none. `follows`: it goes on until all can see the post.
 */
static sim_time run_watched(const struct scenario *design, uint64_t seed, struct watch *watch, bool follows) {
    struct scenario *tried = with_operations(design, seed, watch);
    if (tried == NULL) {
        watch->trial->trouble = phrase_of("This design takes no such request.");
        return SIM_NEVER;
    }
    watch->run = evaluation_begin(tried, &(struct run_options){.checks = CHECKS_NO_CLAIMS | CHECKS_DEFER_SOMETIMES},
                                  &evaluation_of_rows);
    run_stop_judging(watch->run);
    cluster_watch_stage(watch->run->cluster, &watch->stage);
    sim_time until = watch->post_at < watch->load_at ? watch->post_at : watch->load_at;
    const struct operation *post = watch->post_at != SIM_NEVER ? await(watch, OP_POST, &until) : NULL;
    const sim_time answered = post != NULL ? post->completed : SIM_NEVER;
    const struct operation *load = watch->load_at != SIM_NEVER ? await(watch, OP_LOAD, &until) : NULL;
    if (load != NULL) {
        take_page(watch, load);
    }
    if (answered != SIM_NEVER && follows) {
        follow_post(watch, &until);
    }
    run_free(watch->run);
    scenario_free(tried);
    return answered;
}

struct feed_trial feed_trial_run(const struct scenario *design, uint64_t seed, struct feed_order order) {
    assert(order.author != AUTHOR_NONE || order.loads);
    struct feed_trial trial = {.is_done = true};
    if (!feed_order_is_possible(design, order)) {
        trial.trouble = phrase_of("This design has no such user.");
        return trial;
    }
    const bool posts = order.author != AUTHOR_NONE;
    struct watch watch = {.stage = {.mark = on_mark, .name = name_member},
                          .trial = &trial,
                          .author = author_of(design, order.author),
                          .post_at = posts ? moment_of(design) : SIM_NEVER,
                          .load_at = posts ? SIM_NEVER : moment_of(design)};
    watch.reader = feed_typical_follower(design, watch.author);
    const sim_time answered = run_watched(design, seed, &watch, !order.loads);
    if (answered != SIM_NEVER && order.loads) { /* the run is the same until then */
        trial = (struct feed_trial){.is_done = true};
        watch.load_at = answered + 1;
        watch.post = 0;
        run_watched(design, seed, &watch, true);
    }
    return trial;
}

/* ---- Words ---- */

struct phrase feed_order_words(const struct scenario *design, struct feed_order order) {
    const uint32_t *regions = design->workloads[0].client_regions;
    const bool has_place = regions != NULL && regions[0] != CONFIG_NO_REGION;
    const struct phrase where =
        phrase_of("%s%s", has_place ? " in " : "", has_place ? region_place(&design->network, regions[0]) : "");
    if (order.author == AUTHOR_NONE) {
        return phrase_of(
            "In a run of each design, a typical user loads a page%s. Post first, to see who misses a post.",
            where.text);
    }
    size_t followers;
    graph_followers(graph_of(&design->graph), author_of(design, order.author), &followers);
    return phrase_of("In a run of each design, %s with %s followers posts%s.%s",
                     order.author == AUTHOR_CELEBRITY ? "a celebrity" : "a user", phrase_count((double)followers).text,
                     where.text, order.loads ? " Right after the reply, a typical follower loads a page there." : "");
}

static struct phrase count_of(double count, const char *noun) {
    return phrase_of("%s %s%s", phrase_count(count).text, noun, count == 1 ? "" : "s");
}

static struct phrase page_words(const struct feed_trial *trial, struct feed_order order) {
    struct phrase sources = count_of(trial->lists, "list");
    if (trial->has_timeline) {
        sources = trial->lists > 0 ? phrase_of("1 timeline and %s", sources.text) : phrase_of("1 timeline");
    }
    const struct phrase page = phrase_of("It read %s in %s.", sources.text, phrase_seconds(trial->page_s).text);
    if (order.author == AUTHOR_NONE) {
        return page;
    }
    if (trial->has_post || trial->timelines == 0) {
        return phrase_of("The page %s the post. %s", trial->has_post ? "has" : "misses", page.text);
    }
    return phrase_of("The page misses the post: %s of %s had it. %s", phrase_count(trial->written).text,
                     count_of(trial->timelines, "timeline").text, page.text);
}

struct phrase feed_trial_words(const struct feed_trial *trial, struct feed_order order) {
    if (!trial->is_done || trial->trouble.text[0] != '\0') {
        return trial->is_done ? trial->trouble : phrase_of("Running …");
    }
    if (order.loads) {
        return page_words(trial, order);
    }
    const struct phrase written = trial->written > 0 ? count_of(trial->written, "timeline") : phrase_of("No timeline");
    if (isnan(trial->visible_s)) {
        return phrase_of("%s written. The run ends before all can see the post.", written.text);
    }
    return phrase_of("%s written. %s after %s.", written.text,
                     trial->is_first_copy ? "The post is stored" : "All can see the post",
                     phrase_seconds(trial->visible_s).text);
}
