/* Draws pictures of one run, either from a scenario or from files saved by spacelike run --out. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/view/view.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/output.h"
#include "sim/machine/inspect/step_watcher.h"
#include "sim/run/crash.h"
#include "sim/search/why/turning_point.h"
#include "sim/trace/choose.h"
#include "sim/trace/spans.h"
#include "viz/pictures/pictures.h"
#include "viz/pictures/pictures_many.h"
#include "viz/pictures/slides.h"
#include "viz/run/place_words.h"
#include "viz/run/replay/scene.h"
#include "viz/run/saved/saved_run.h"
#include "viz/run/violation/witness_run.h"

#include <stdlib.h>
#include <string.h>

/*
 * A run to draw. For a saved run, `run` is prepared but not executed, unless a picture needs data that the files do not
 * contain.
 */
struct viewed {
    const struct view_order *order;
    const struct scenario *scenario;
    const char *const *sets; /* settings of the scenario */
    uint32_t set_count;
    uint64_t tie_salt;
    bool is_listed[VIEW_MOST_PICTURES];
    struct run *run;
    struct facts *facts;
    struct run_report *report;   /* NULL: the run is drawn from its files */
    struct stage_log *stage_log; /* NULL: no picture shows the stage */
    const cJSON *summary;        /* of a saved run, if it is drawn from its files; else NULL */
    struct phrase notice;        /* that a replay is not the saved run; or "" */
    const struct viewed *stored; /* with a notice: the saved run, for each picture that can do with its files */
};

static bool list_pictures(struct viewed *viewed) {
    const char *names[VIEW_MOST_PICTURES], *others[VIEW_MOST_PICTURES];
    for (uint32_t i = 0; i < picture_count; i++) {
        names[i] = pictures[i].name;
    }
    for (uint32_t i = 0; i < many_picture_count; i++) {
        others[i] = many_pictures[i].name;
    }
    return view_list(viewed->order, names, picture_count, 0, others, many_picture_count,
                     "shows many runs: expected results of spacelike sweep --db or compare --json", viewed->is_listed);
}

static uint32_t needs_of_picture(const struct viewed *viewed, const struct picture *picture) {
    const bool has_moment = viewed->order->has_at && (picture->needs & PICTURE_NEEDS_MOMENT) != 0;
    if (viewed->summary != NULL && (picture->needs & PICTURE_PREFERS_FILES) != 0 && !has_moment) {
        return 0;
    }
    if (viewed->scenario == NULL) {
        return picture->needs;
    }
    const bool has_endpoints = viewed->scenario->design != NULL && (picture->needs & PICTURE_SHOWS_ENDPOINTS) != 0;
    const bool has_systems = viewed->scenario->system_count > 1 && (picture->needs & PICTURE_SHOWS_SYSTEMS) != 0;
    return picture->needs | (has_endpoints ? PICTURE_PREFERS_RUN : 0) | (has_systems ? PICTURE_NEEDS_RUN : 0);
}

static uint32_t needs_of(const struct viewed *viewed) {
    uint32_t needs = 0;
    for (uint32_t i = 0; i < picture_count; i++) {
        needs |= viewed->is_listed[i] ? needs_of_picture(viewed, &pictures[i]) : 0;
    }
    return needs;
}

static bool needs_moment(const struct viewed *viewed, bool has_stage) {
    for (uint32_t i = 0; i < picture_count; i++) {
        const bool shows_stage = has_stage && (pictures[i].needs & PICTURE_SHOWS_STAGE) != 0;
        if (viewed->is_listed[i] && (needs_of_picture(viewed, &pictures[i]) & PICTURE_NEEDS_MOMENT) != 0 &&
            !shows_stage) {
            return true;
        }
    }
    return false;
}

/* The run is cut off inside a step, so the steps that have led there are all that a picture can show. */
static _Noreturn void end_by_assertion(const struct viewed *viewed) {
    const struct picture *picture = picture_find("space-time");
    struct step_rows *steps =
        viewed->is_listed[0] || viewed->is_listed[picture - pictures] ? step_rows_of(viewed->run) : NULL;
    progress_clear();
    if (steps != NULL) {
        struct view_pictures drawn = {0};
        struct facts *facts = facts_of_run(viewed->run);
        struct canvas *canvas = view_canvas(viewed->order, facts->title);
        picture_draw(canvas, picture, &(struct picture_data){.facts = facts, .steps = steps});
        view_add(&drawn, viewed->order, picture->name, canvas);
        view_write(&drawn, viewed->order);
    }
    crash_end_by_assertion(viewed->run->cluster);
}

static void execute(struct viewed *viewed) {
    struct run_options options = {.keep = KEEP_LOGS /* for what led to a violation */ |
                                          (viewed->scenario->design != NULL ? KEEP_STEPS : 0) /* for its steps */,
                                  .progress = is_terminal(stderr) ? progress_show : NULL,
                                  .tie_salt = viewed->tie_salt,
                                  .catches_assertions = true};
    single_expect_crash(viewed->scenario, viewed->sets, viewed->set_count, &options);
    viewed->report = memory_new(1, sizeof *viewed->report);
    viewed->run = evaluation_begin(viewed->scenario, &options, &(struct evaluation_plan){.confirms_effects = true});
    if ((needs_of(viewed) & PICTURE_SHOWS_STAGE) != 0) {
        viewed->stage_log = stage_log_new(viewed->run);
    }
    run_until(viewed->run, viewed->scenario->duration);
    evaluation_judge_rows(viewed->run);
    if (cluster_failed_assertion(viewed->run->cluster) != NULL) {
        end_by_assertion(viewed);
    }
    viewed->run->options.catches_assertions = false; /* other runs take these options */
    evaluation_finish(viewed->run);
    viewed->facts = facts_of_run(viewed->run);
    run_report_take(viewed->run, NULL, viewed->report);
    facts_take_report(viewed->facts, viewed->run, viewed->report);
    place_words_in_facts(viewed->facts);
    progress_clear();
}

static void forget_run(struct viewed *viewed) {
    facts_free(viewed->facts);
    run_free(viewed->run);
    stage_log_free(viewed->stage_log);
    free(viewed->report);
    viewed->facts = NULL;
    viewed->run = NULL;
    viewed->stage_log = NULL;
    viewed->report = NULL;
}

static bool find_node(const char *command, const struct facts *facts, const char *name, node_id *node) {
    const char *names[256];
    uint32_t count = 0;
    for (uint32_t i = 0; i < facts->node_count; i++) {
        if (strcmp(facts->nodes[i].name, name) == 0) {
            *node = i;
            return true;
        }
        if (count < 256) {
            names[count++] = facts->nodes[i].name;
        }
    }
    const char *near = text_suggest(name, names, count);
    if (near != NULL) {
        usage_error(command, "--node %s: there is no such node; did you mean %s?", name, near);
    } else {
        usage_error(command, "--node %s: there is no such node", name);
    }
    return false;
}

static enum exit_status draw_pictures(const struct viewed *viewed, const struct picture_data *data) {
    const struct viewed *stored = viewed->stored;
    struct view_pictures drawn = {0};
    enum exit_status status = EXIT_HELD;
    for (uint32_t i = 0; i < picture_count && status == EXIT_HELD; i++) {
        if (!viewed->is_listed[i]) {
            continue;
        }
        struct canvas *canvas = view_canvas(viewed->order, data->facts->title);
        if (stored != NULL && (needs_of_picture(stored, &pictures[i]) & PICTURE_NEEDS_RUN) == 0) {
            picture_draw(canvas, &pictures[i],
                         &(struct picture_data){.facts = stored->facts, .summary = stored->summary});
        } else {
            picture_draw(canvas, &pictures[i], data);
        }
        status = view_add(&drawn, viewed->order, pictures[i].name, canvas);
    }
    return exit_worse(status, view_write(&drawn, viewed->order));
}

/* Finds the critical path of the requested operation. It is not an error if there is none. */
static bool find_spans(const struct viewed *viewed, struct spans *spans) {
    const struct view_order *order = viewed->order;
    struct text error = {0};
    uint32_t index;
    *spans = (struct spans){0};
    if (viewed->run->player != NULL) { /* among several charts, this one is left out */
        if (order->path != NULL) {
            usage_error(order->command,
                        "the chart \"waterfall\" is not for a script: its requests wait for the next step");
        }
        return order->path == NULL;
    }
    if (choose_operation(viewed->run, order->operation != NULL ? order->operation : "slowest", &index, &error)) {
        struct critical_paths paths = critical_paths_of(viewed->run, &index, 1);
        *spans = spans_of(viewed->run, &paths.items[0]);
        critical_paths_free(&paths);
    } else if (error.length > 0) {
        usage_error(order->command, "--operation %s", error.bytes);
        text_free(&error);
        return false;
    }
    return true;
}

/* Finds the turning point of the failure. If there is none, prints that and returns false. */
static bool find_decision(const struct run *run, struct turning_point *turning) {
    const struct turning_options options = {.progress = is_terminal(stderr) ? progress_show_futures : NULL};
    if (!turning_has_failure(run)) {
        fprintf(stderr, "spacelike view: this run does not fail, so no moment decided it\n");
        return false;
    }
    turning_of_run(run, &options, turning);
    progress_clear();
    if (turning_decided_at(turning) <= 0) {
        fprintf(stderr, "spacelike view: no single moment decided the failure; for details: spacelike why\n");
        return false;
    }
    return true;
}

/* Storage for the labels that a scene request points to. */
struct slice_words {
    char label[96], failure[FINGERPRINT_BYTES + 32];
    struct turning_point turning;
};

/* Marks what decided the failure. A violation judged at the end of the run has no time of its own, so the picture
 * shows the turning point. */
static void add_decision(const struct viewed *viewed, node_id node, struct slice_words *words,
                         struct scene_wish *wish) {
    const struct fingerprint *failure = &words->turning.trial.fingerprint;
    if (!find_decision(viewed->run, &words->turning)) {
        return;
    }
    if (!viewed->order->has_at && !scene_has_violation(viewed->facts)) {
        static const char expected[] = "expected ";
        size_t skipped = strncmp(failure->text, expected, strlen(expected)) == 0 ? strlen(expected) : 0;
        snprintf(words->failure, sizeof words->failure, "%.*s is violated at the end",
                 fingerprint_title(failure) - (int)skipped, failure->text + skipped);
        *wish = scene_of_decision(viewed->facts, turning_decided_at(&words->turning), words->turning.node);
        wish->failure = words->failure;
        if (node != NODE_NONE) {
            wish->chosen = node;
            wish->chosen_is_now = false;
        }
    }
    wish->decided = turning_decided_at(&words->turning);
    wish->decided_by = turning_event(&words->turning);
}

static struct scene_wish wish_for_slice(const struct viewed *viewed, node_id node, struct slice_words *words) {
    const struct view_order *order = viewed->order;
    struct scene_wish wish = {.at = order->at, .chosen = node, .wants_slice = true};
    if (!order->has_at && node == NODE_NONE) {
        wish = scene_usual_slice(viewed->facts, words->label, sizeof words->label);
    } else if (!order->has_at) {
        wish.at = scene_usual_moment(viewed->facts);
    }
    if (order->wants_why) {
        add_decision(viewed, node, words, &wish);
    }
    wish.span = order->span;
    return wish;
}

/* Prints a message and returns false if an option belongs to a chart that is not drawn. */
static bool uses_all_options(const struct view_order *order, uint32_t needs) {
    static const char diagram[] = "the space-time diagram: --chart space-time";
    const struct {
        bool is_given;
        uint32_t needs;
        const char *option, *chart;
    } uses[] = {{order->wants_why, PICTURE_NEEDS_SLICE, "--why", diagram},
                {order->span > 0, PICTURE_NEEDS_SLICE, "--span", diagram},
                {order->node != NULL, PICTURE_NEEDS_SLICE, "--node", diagram},
                {order->operation != NULL, PICTURE_NEEDS_WAY, "--operation", "--chart waterfall"},
                {order->has_at, PICTURE_NEEDS_SLICE | PICTURE_NEEDS_MOMENT | PICTURE_NEEDS_ARCHITECTURE, "--at",
                 "a chart of one moment: --chart stage, architecture or space-time"}};
    for (size_t i = 0; i < sizeof uses / sizeof uses[0]; i++) {
        if (uses[i].is_given && (needs & uses[i].needs) == 0) {
            usage_error(order->command, "%s needs %s", uses[i].option, uses[i].chart);
            return false;
        }
    }
    return true;
}

/* Frees the violation. */
static enum exit_status write_slides(const struct viewed *viewed, struct counterexample *violation) {
    struct slides *slides = slides_new(viewed->run, viewed->facts, viewed->stage_log, violation);
    struct text bytes = {0}, error = {0};
    const bool is_written = slides_write(slides, viewed->order->theme, &bytes, &error) &&
                            output_write_file(viewed->order->path, &bytes, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike view: %s", error.bytes);
    }
    slides_free(slides);
    free(violation);
    text_free(&bytes);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

/* Scenes need a second run; the facts are already available. */
static enum exit_status draw(const struct viewed *viewed) {
    const struct view_order *order = viewed->order;
    const struct facts *facts = viewed->facts;
    struct scene *cluster_view = NULL, *slice = NULL;
    struct slice_words *words = NULL;
    uint32_t needs = needs_of(viewed);
    node_id node = NODE_NONE;
    if (order->has_at && order->at > facts->duration) {
        char end[48];
        return usage_error(order->command, "--at %s: the run ends at %s", order->at_text,
                           units_write_duration(end, sizeof end, facts->duration));
    }
    if (order->node != NULL && !find_node(order->command, facts, order->node, &node)) {
        return EXIT_INPUT;
    }
    if ((viewed->scenario != NULL && !options_suit_scenario(order->line, viewed->scenario)) ||
        !uses_all_options(order, needs)) {
        return EXIT_INPUT;
    }
    struct spans spans = {0};
    if ((needs & PICTURE_NEEDS_WAY) != 0 && !find_spans(viewed, &spans)) {
        return EXIT_INPUT;
    }
    struct counterexample *violation = (needs & PICTURE_NEEDS_MOMENT) != 0 ? counterexample_of(viewed->run) : NULL;
    facts_take_counterexample(viewed->facts, violation);
    if (order->wants_slides) {
        return write_slides(viewed, violation);
    }
    struct staged_scene *staged = NULL;
    if (viewed->stage_log != NULL) {
        staged = staged_scene_new(viewed->run, facts, viewed->stage_log, order->has_at ? &order->at : NULL, violation);
    }
    const bool is_at_violation = violation != NULL && (!order->has_at || order->at == violation->at);
    if (is_at_violation) {
        cluster_view = scene_of_violation(viewed->run, violation);
    } else if (needs_moment(viewed, staged != NULL)) {
        struct scene_wish wish = {.at = order->has_at ? order->at : scene_usual_moment(facts),
                                  .is_about = !order->has_at,
                                  .chosen = NODE_NONE};
        cluster_view = scene_new(viewed->scenario, viewed->tie_salt, &wish);
    }
    const bool is_slice_chosen = order->has_at || order->span > 0 || node != NODE_NONE || order->wants_why;
    struct step_rows *steps = (needs & PICTURE_NEEDS_SLICE) != 0 && !is_slice_chosen ? step_rows_of(viewed->run) : NULL;
    if ((needs & PICTURE_NEEDS_SLICE) != 0 && steps == NULL) {
        words = memory_new(1, sizeof *words);
        struct scene_wish wish = wish_for_slice(viewed, node, words);
        slice = scene_new(viewed->scenario, viewed->tie_salt, &wish);
    }
    struct witness witness = {0};
    if (needs & PICTURE_NEEDS_WITNESS) {
        witness_of_run(viewed->run, &witness);
    }
    struct architecture *architecture = NULL;
    if (needs & PICTURE_NEEDS_ARCHITECTURE) {
        architecture = architecture_of_run(viewed->run, order->has_at ? order->at : -1);
    }
    struct picture_data data = {.facts = facts,
                                .moment = cluster_view != NULL ? cluster_view->moment : NULL,
                                .staged = staged,
                                .slice = slice != NULL ? slice->slice : NULL,
                                .steps = steps,
                                .witness = &witness,
                                .spans = &spans,
                                .architecture = architecture,
                                .violation = is_at_violation ? violation : NULL,
                                .summary = viewed->summary,
                                .notice = viewed->notice.text};
    enum exit_status status = draw_pictures(viewed, &data);
    step_rows_free(steps);
    architecture_free(architecture);
    free(violation);
    witness_free(&witness);
    free(spans.items);
    staged_scene_free(staged);
    scene_free(cluster_view);
    scene_free(slice);
    free(words);
    return status;
}

static bool has_choice_of_many(const struct view_order *order) {
    if (order->metric_count > 0 || order->window != NULL) {
        usage_error(order->command, "--metric and --window are for results of many runs");
        return true;
    }
    return false;
}

enum exit_status view_scenario(const struct view_order *order) {
    struct viewed viewed = {.order = order};
    enum exit_status status = EXIT_INPUT;
    if (has_choice_of_many(order) || !list_pictures(&viewed)) {
        return EXIT_INPUT;
    }
    struct scenario *scenario = single_read_only_one(order->operand, &order->reading);
    if (scenario != NULL) {
        viewed.scenario = scenario;
        viewed.sets = order->reading.sets;
        viewed.set_count = order->reading.set_count;
        execute(&viewed);
        status = draw(&viewed);
    }
    forget_run(&viewed);
    scenario_free(scenario);
    return status;
}

static enum exit_status draw_with_replay(const struct viewed *stored, const struct saved_run *saved) {
    struct viewed replay = {.order = stored->order,
                            .scenario = stored->scenario,
                            .sets = (const char *const *)saved->sets,
                            .set_count = saved->set_count,
                            .tie_salt = saved->tie_salt};
    memcpy(replay.is_listed, stored->is_listed, sizeof replay.is_listed);
    execute(&replay);
    replay.notice = saved_run_difference(saved, replay.run);
    if (replay.notice.text[0] != '\0') {
        replay.stored = stored;
        if ((needs_of(stored) & PICTURE_NEEDS_RUN) != 0) {
            fprintf(stderr, "spacelike view: %s: warning: %s\n", saved->folder, replay.notice.text);
        } else {
            fprintf(stderr,
                    "note: this run can no longer be repeated, so it is drawn from its files, with less detail\n");
        }
    }
    const enum exit_status status = draw(&replay);
    forget_run(&replay);
    return status;
}

static enum exit_status draw_saved(struct viewed *viewed, struct saved_run *saved) {
    const uint32_t needs = needs_of(viewed);
    if (viewed->scenario != NULL) {
        viewed->run = evaluation_begin(viewed->scenario, &(struct run_options){0}, &evaluation_of_rows);
    } else if ((needs & (PICTURE_NEEDS_RUN | PICTURE_SHOWS_SYSTEMS)) != 0) {
        fprintf(stderr, "spacelike view: %s: this chart needs the scenario; overview, timeline and latency do not\n",
                saved->folder);
        return EXIT_INPUT;
    } else {
        fprintf(stderr, "note: the run is drawn without its scenario, so its nodes are unknown\n");
    }
    struct text error = {0};
    viewed->facts = saved_run_facts(saved, viewed->run, &error);
    if (viewed->facts == NULL) {
        fprintf(stderr, "%s", error.bytes);
        text_free(&error);
        return EXIT_INPUT;
    }
    if (viewed->scenario != NULL && (needs & (PICTURE_NEEDS_RUN | PICTURE_PREFERS_RUN)) != 0) {
        return draw_with_replay(viewed, saved);
    }
    return draw(viewed);
}

enum exit_status view_folder(const struct view_order *order) {
    struct viewed viewed = {.order = order};
    if (has_choice_of_many(order) || !list_pictures(&viewed)) {
        return EXIT_INPUT;
    }
    struct saved_run *saved = view_saved_run(order);
    if (saved == NULL) {
        return EXIT_INPUT;
    }
    struct scenario *scenario = view_saved_scenario(saved);
    viewed.scenario = scenario;
    viewed.summary = saved->summary.tree;
    const enum exit_status status = draw_saved(&viewed, saved);
    forget_run(&viewed);
    scenario_free(scenario);
    saved_run_free(saved);
    return status;
}
