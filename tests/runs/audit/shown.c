/* Prints as JSON what the window, the page and the charts say about a scenario's run, and who led it when. Pictures
 * keep their text only as shapes, so the audit cannot read it from files.
 *
 * usage: shown SCENARIO */
#include "models/registry.h"
#include "viz/charts/charts.h"
#include "viz/window/player_internal.h"

#include <stdio.h>

static struct canvas *new_canvas(void) {
    return canvas_new(CANVAS_SVG, 1600, 900, THEME_LIGHT, "audit");
}

/* Frees the canvas. */
static void put_labels(struct json_writer *json, const char *key, struct canvas *canvas) {
    json_begin_array(json, key);
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        json_put_string(json, NULL, canvas_label(canvas, i)->text);
    }
    json_end(json);
    canvas_free(canvas);
}

static void put_charts(struct json_writer *json, const struct facts *facts) {
    static const struct {
        const char *name;
        void (*draw)(struct canvas *canvas, struct rect area, const struct facts *facts);
    } charts[] = {{"availability", availability_draw}, {"staleness", staleness_draw}, {"pacelc", pacelc_draw}};
    for (size_t i = 0; i < sizeof charts / sizeof charts[0]; i++) {
        struct canvas *canvas = new_canvas();
        charts[i].draw(canvas, (struct rect){0, 0, 1600, 900}, facts);
        put_labels(json, charts[i].name, canvas);
    }
}

static void put_leaders(struct json_writer *json, const struct run *run) {
    json_begin_array(json, "leaders");
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        json_begin_array(json, NULL);
        json_put_string(json, NULL, cluster_name(run->cluster, it->leader));
        json_put_seconds(json, NULL, it->from);
        json_put_seconds(json, NULL, it->until);
        json_end(json);
    }
    json_end(json);
}

int main(int argc, char **argv) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct text out = {0};
    struct scenario *scenario =
        argc == 2 ? scenario_read(argv[1], &(struct scenario_options){.models = &models}, &out) : NULL;
    if (scenario == NULL) {
        fprintf(stderr, "%s", out.length > 0 ? out.bytes : "usage: shown SCENARIO\n");
        text_free(&out);
        return 2;
    }
    struct player *player =
        player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
    const struct loaded_run *loaded = player_loaded_run(player);
    struct json_writer json = {.out = &out};
    struct canvas *window = canvas_new(CANVAS_SVG, 1600, 2400, THEME_LIGHT, "audit"); /* shows the whole report */
    player_show_tab(player, TAB_REPORT);
    player_draw(player, window);
    json_begin_object(&json, NULL);
    sentence_put(&loaded->sentence, &json);
    findings_put(&loaded->report.findings, &json);
    put_labels(&json, "window", window);
    put_charts(&json, loaded->facts);
    put_leaders(&json, loaded->run);
    json_end(&json);
    printf("%s\n", out.bytes);
    text_free(&out);
    player_free(player);
    return 0;
}
