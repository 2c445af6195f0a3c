/* Shows the designs of a scenario side by side, in a file. */
#include "sim/command/base/pages/page.h"
#include "sim/command/sweep/choice_show.h"
#include "sim/command/view/view.h"
#include "sim/host/workers.h"
#include "viz/choice/choice_gallery.h"
#include "viz/choice/requirement_gallery.h"
#include "viz/choice/requirement_picture.h"

#include <sys/stat.h>

static int run_task(void *context, uint64_t task, struct text *out) {
    const struct gallery *gallery = context;
    gallery->kind->run(gallery->state, task, out);
    return 0;
}

static bool take_result(void *context, const struct worker_result *result) {
    const struct gallery *gallery = context;
    if (result->status != 0) {
        fprintf(stderr, "spacelike view: a run has crashed. %s\n", result->note);
    }
    gallery->kind->take(gallery->state, result->task, result->bytes, result->length);
    return true;
}

/* The usual picture, unless the order names another one that shows all designs. */
static enum choice_chart chart_of(const struct view_order *order) {
    if (order->path == NULL || order->charts == NULL) {
        return CHOICE_CHART_USUAL;
    }
    if (text_is_same(order->charts, "table")) {
        return CHOICE_CHART_TABLE;
    }
    if (text_is_same(view_chart_name(order->charts), "fan-out")) {
        return CHOICE_CHART_FAN_OUT;
    }
    return text_is_same(order->charts, "pacelc") ? CHOICE_CHART_PACELC : CHOICE_CHART_USUAL;
}

static enum exit_status write_picture(const struct view_order *order, const struct choice *choice) {
    const struct choice_file file = {
        order->path, order->form, order->theme, order->width, order->has_size ? order->height : 0, chart_of(order)};
    return choice_write_picture(order->command, choice, &file);
}

static enum exit_status show_designs(const struct view_order *order, const char *text) {
    struct text error = {0};
    struct gallery gallery = choice_gallery_with(order->operand, text, &order->reading, &error);
    if (gallery.kind == NULL) {
        fprintf(stderr, "%s", error.bytes);
        text_free(&error);
        return EXIT_INPUT;
    }
    workers_run(gallery.kind->task_count(gallery.state), 0, run_task, take_result, &gallery);
    const enum exit_status status = write_picture(order, choice_of_gallery(gallery));
    gallery.kind->free(gallery.state);
    return status;
}

static enum exit_status write_requirements(const struct view_order *order, const struct requirement_table *table) {
    if (table == NULL) {
        return usage_error(order->command, "%s has no table of requirements; spacelike compare says why",
                           order->operand);
    }
    return page_write_picture(order->command, order->path, requirement_picture(table, order->form, order->theme))
               ? EXIT_HELD
               : EXIT_INPUT;
}

struct round {
    struct gallery gallery; /* first, for run_task and take_result */
    uint64_t first;
};

static int run_in_round(void *context, uint64_t task, struct text *out) {
    return run_task(context, ((struct round *)context)->first + task, out);
}

static bool take_in_round(void *context, const struct worker_result *result) {
    struct worker_result numbered = *result;
    numbered.task += ((struct round *)context)->first;
    return take_result(context, &numbered);
}

/* False: the scenario has no requirements. */
static bool show_requirements(const struct view_order *order, const char *text, enum exit_status *status) {
    struct round round = {requirement_gallery_open(order->operand, text, &order->reading), 0};
    if (round.gallery.kind == NULL) {
        return false;
    }
    for (uint64_t end; (end = round.gallery.kind->task_count(round.gallery.state)) > round.first; round.first = end) {
        workers_run(end - round.first, 0, run_in_round, take_in_round, &round);
    }
    *status = write_requirements(order, requirement_gallery_table(round.gallery));
    round.gallery.kind->free(round.gallery.state);
    return true;
}

/* Whether an option asks for one run, or for another chart. */
static bool asks_for_more(const struct view_order *order) {
    const struct scenario_options *reading = &order->reading;
    const bool is_of_run = order->has_at || order->span > 0 || order->node != NULL || order->operation != NULL ||
                           order->wants_why || order->tells_frames;
    return is_of_run || (order->charts != NULL && chart_of(order) == CHOICE_CHART_USUAL) || order->metric_count > 0 ||
           order->window != NULL || designs_count_changes(reading->sets, reading->set_count) < reading->set_count;
}

bool view_choice(const struct view_order *order, enum exit_status *status) {
    struct stat about;
    if (order->opens_window || asks_for_more(order) || stat(order->operand, &about) != 0 || !S_ISREG(about.st_mode)) {
        return false;
    }
    struct source source;
    size_t length = 0;
    const char *problem;
    source_init(&source);
    const char *text = source_read_file(&source, order->operand, &length, &problem);
    const cJSON *designs =
        text != NULL && source_load(&source, order->operand, text, length) ? json_get(source.tree, "designs") : NULL;
    const bool is_scenario = cJSON_IsObject(designs) && cJSON_GetArraySize(designs) > 1;
    const bool is_result = cJSON_IsArray(designs) && cJSON_GetNumberValue(json_get(source.tree, "schema")) == 1 &&
                           !order->reading.has_seed && order->reading.set_count == 0;
    struct choice *stored = is_result ? choice_of_json(source.tree) : NULL;
    const bool is_usual = order->charts == NULL && order->path != NULL;
    struct requirement_table *table = is_result && is_usual ? requirement_table_of_json(source.tree) : NULL;
    bool is_shown = is_usual && text != NULL && !is_result && show_requirements(order, text, status);
    if (table != NULL) {
        *status = write_requirements(order, table);
        requirement_table_free(table);
        is_shown = true;
    } else if (!is_shown && (is_scenario || stored != NULL)) {
        *status = is_scenario ? show_designs(order, text) : write_picture(order, stored);
        is_shown = true;
    }
    choice_free(stored);
    source_free(&source);
    return is_shown;
}
