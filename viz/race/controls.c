/* The controls on the figure: those of each design, and the clock, the load and the regions, which all share. */
#include "viz/race/race_internal.h"

#include <math.h>
#include <string.h>

enum { HEIGHT = 30, LABEL_HEIGHT = 18, GAP = 10, SIGN_WIDTH = 28, ARROW_WIDTH = 22, LINE_HEIGHT = 56 };

static void draw_frame(struct canvas *canvas, struct rect box, enum ink ink) {
    canvas_rounded(canvas, box, 7, pen_fill(INK_PAPER, 1));
    canvas_rounded(canvas, box, 7, pen_line(ink, 1));
}

/* Widths do not follow the value, so that no click moves a control from under the pointer. */
static double stepper_width(struct canvas *canvas, const char *value) {
    const bool is_count = value[strspn(value, "0123456789,")] == '\0' && strlen(value) <= 2;
    return 2 * SIGN_WIDTH + (is_count ? 14 : fmax(canvas_measure(canvas, TYPE_STRONG, value) - 12, 46));
}

/* `which` names the target for less, and `which + 1` that for more. */
static void draw_stepper(struct canvas *canvas, struct rect box, const char *value, enum race_item item, uint32_t side,
                         uint32_t which) {
    const double y = box.y + box.height / 2, left = box.x + SIGN_WIDTH / 2.0,
                 right = box.x + box.width - SIGN_WIDTH / 2.0;
    const struct pen pen = pen_line(INK_FAINT, 1.5);
    draw_frame(canvas, box, INK_LINE);
    canvas_line(canvas, left - 4, y, left + 4, y, pen);
    canvas_line(canvas, right - 4, y, right + 4, y, pen);
    canvas_line(canvas, right, y - 4, right, y + 4, pen);
    canvas_text(canvas, box.x + box.width / 2, y, ANCHOR_MIDDLE, TYPE_STRONG, INK_TEXT, value);
    race_target(canvas, (struct rect){box.x, box.y, box.width / 2, box.height}, item, side, which);
    race_target(canvas, (struct rect){box.x + box.width / 2, box.y, box.width / 2, box.height}, item, side, which + 1);
}

static double chooser_width(struct canvas *canvas, const char *value) {
    return canvas_measure(canvas, TYPE_STRONG, value) + 11 + ARROW_WIDTH;
}

static void draw_chooser(struct canvas *canvas, struct rect box, const char *value, enum ink frame) {
    const double y = box.y + box.height / 2, x = box.x + box.width - ARROW_WIDTH / 2.0 - 1;
    draw_frame(canvas, box, frame);
    canvas_text_within(canvas, box.x + 10, y, box.width - 10 - ARROW_WIDTH, ANCHOR_START, TYPE_STRONG, INK_TEXT, value);
    canvas_path(canvas, (const struct point[]){{x - 4, y - 2}, {x + 4, y - 2}, {x, y + 3}}, 3, true,
                pen_fill(INK_FAINT, 1));
}

/* ---- Of one design ---- */

struct row {
    struct canvas *canvas;
    struct rect area;
    struct point at;
};

/* Draws the label, and returns the place for the control below it. */
static struct rect add_control(struct row *row, const char *label, double width) {
    width = fmax(width, canvas_measure(row->canvas, TYPE_AXIS, label) + 2);
    if (row->at.x + width > row->area.x + row->area.width &&
        row->at.y + 2 * LINE_HEIGHT <= row->area.y + row->area.height + 8) {
        row->at = (struct point){row->area.x, row->at.y + LINE_HEIGHT};
    }
    const struct rect box = {row->at.x, row->at.y + LABEL_HEIGHT, width, HEIGHT};
    canvas_text(row->canvas, box.x + 2, row->at.y + 7, ANCHOR_START, TYPE_AXIS, INK_FAINT, label);
    row->at.x += width + GAP;
    return box;
}

static bool is_chosen_from_list(const cJSON *control) {
    return json_get(control, "choices") != NULL || cJSON_IsBool(json_get(control, "value"));
}

static double setting_width(struct canvas *canvas, const cJSON *control) {
    const struct phrase value = race_value_words(json_get(control, "value"));
    const double label = canvas_measure(canvas, TYPE_AXIS, json_get(control, "label")->valuestring) + 2;
    double width = is_chosen_from_list(control) ? chooser_width(canvas, "off") : stepper_width(canvas, value.text);
    const cJSON *choice;
    cJSON_ArrayForEach(choice, json_get(control, "choices")) {
        width = fmax(width, chooser_width(canvas, race_value_words(choice).text));
    }
    return fmax(label, width);
}

static double settings_width(struct canvas *canvas, const struct side *side) {
    double width = stepper_width(canvas, "0") + GAP;
    for (uint32_t i = 0; i < side->control_count; i++) {
        width += setting_width(canvas, side->controls[i]) + GAP;
    }
    return width;
}

double controls_height(struct canvas *canvas, const struct race *race, double width) {
    const double least_name = 130;
    double lines = 1;
    for (uint32_t side = 0; side < race->side_count; side++) {
        const double name = fmin(chooser_width(canvas, race_original_name(race, side).text), least_name);
        lines = name + settings_width(canvas, &race->sides[side]) > width ? 2 : lines;
    }
    return lines * LINE_HEIGHT;
}

static void draw_design(struct row *row, const struct race *race, uint32_t side) {
    struct phrase name = race_shown_name(race, side);
    const bool is_edited =
        strcmp(race_original_name(race, side).text, designs_chosen_name(race->sides[side].scenario)) != 0;
    const double rest = row->area.height > LINE_HEIGHT ? 0 : settings_width(row->canvas, &race->sides[side]);
    const double width =
        fmax(fmin(chooser_width(row->canvas, race_original_name(race, side).text), row->area.width - rest), 84);
    if (is_edited && chooser_width(row->canvas, name.text) > width) { /* the controls say the rest */
        name.text[strcspn(name.text, " ")] = '\0';
    }

    const struct rect box = add_control(row, is_edited ? "design, edited" : "design", width);
    draw_chooser(row->canvas, box, name.text, INK_TEXT);
    race_target(row->canvas, box, RACE_DESIGN, side, 0);
}

void controls_draw(struct canvas *canvas, const struct race *race, uint32_t side) {
    const struct side *own = &race->sides[side];
    const struct rect area = race->layout.sides[side].controls;
    const struct phrase nodes = phrase_count(own->scenario->systems[own->scenario->workloads[0].target].nodes);
    struct row row = {canvas, area, {area.x, area.y}};
    draw_design(&row, race, side);
    draw_stepper(canvas, add_control(&row, "nodes", stepper_width(canvas, nodes.text)), nodes.text, RACE_NODES_STEP,
                 side, 0);
    for (uint32_t i = 0; i < own->control_count; i++) {
        const cJSON *control = own->controls[i];
        const struct phrase value = race_value_words(json_get(control, "value"));
        const struct rect box =
            add_control(&row, json_get(control, "label")->valuestring, setting_width(canvas, control));
        if (is_chosen_from_list(control)) {
            draw_chooser(canvas, box, value.text, INK_LINE);
            race_target(canvas, box, RACE_SETTING, side, i);
        } else {
            draw_stepper(canvas, box, value.text, RACE_SETTING_STEP, side, 2 * i);
        }
    }
    if (race->side_count == 1) {
        const struct rect box = add_control(&row, "race against", chooser_width(canvas, "another design"));
        draw_chooser(canvas, box, "another design", INK_BLUE);
        race_target(canvas, box, RACE_DESIGN, 1, 0);
    }
}

/* ---- Shared by all ---- */

static void draw_clock(struct canvas *canvas, const struct race *race, struct rect room) {
    const struct rect button = {room.x, room.y, HEIGHT + 2, HEIGHT};
    const double x = button.x + button.width / 2, y = button.y + HEIGHT / 2.0;
    draw_frame(canvas, button, INK_LINE);
    if (race_is_playing(race)) {
        canvas_rect(canvas, (struct rect){x - 5, y - 6, 3.5, 12}, pen_fill(INK_TEXT, 1));
        canvas_rect(canvas, (struct rect){x + 1.5, y - 6, 3.5, 12}, pen_fill(INK_TEXT, 1));
    } else {
        canvas_path(canvas, (const struct point[]){{x - 4, y - 6}, {x + 6, y}, {x - 4, y + 6}}, 3, true,
                    pen_fill(INK_TEXT, 1));
    }
    race_target(canvas, button, RACE_PLAY, 0, 0);
    const double left = button.x + button.width + 8;
    const struct rect time =
        canvas_text(canvas, left, y, ANCHOR_START, TYPE_STRONG, INK_TEXT, phrase_of("%.2f s", race->at / 1e9).text);
    const double digit = pow(10, fmax(floor(log10(1 / fmax(race->speed, 1e-9))) - 1, 0));
    const struct phrase slower =
        phrase_of("%s times slower", phrase_count(round(1 / fmax(race->speed, 1e-9) / digit) * digit).text);
    const char *state = !race_is_playing(race) ? "waits for you" : race->speed < 0.6 ? slower.text : "real time";
    const struct phrase simulating = phrase_of("simulating: %u%%", race->rest.percent);
    if (race_is_simulating(race) && race->rest.percent > 0) {
        state = simulating.text;
    }
    if (left + time.width + 8 + canvas_measure(canvas, TYPE_BODY, state) < room.x + room.width) {
        canvas_text(canvas, left + time.width + 8, y, ANCHOR_START, TYPE_BODY, INK_FAINT, state);
    }
}

void world_controls_draw(struct canvas *canvas, const struct race *race) {
    const struct rect area = race->layout.world;
    const double top = area.y + (area.height - HEIGHT) / 2;
    const char *add = race->layout.is_stacked ? "+ Region" : "Add a region";
    double right = area.x + area.width;
    if (race->sides[0].scenario->workloads[0].client_regions != NULL) {
        const struct rect box = {right - button_width(canvas, add), top, button_width(canvas, add), HEIGHT};
        button_draw(canvas, box, add, BUTTON_PLAIN);
        race_target(canvas, box, RACE_ADD_REGION, 0, 0);
        right = box.x - GAP;
    }
    const struct phrase seed = phrase_of("seed %llu", (unsigned long long)race->sides[0].scenario->seed);
    const double seed_width = fmin(stepper_width(canvas, seed.text), 200);
    if (race->layout.is_stacked) {
        draw_stepper(canvas, (struct rect){area.x, race->layout.timeline.y - HEIGHT, seed_width, HEIGHT}, seed.text,
                     RACE_SEED_STEP, 0, 0);
    } else {
        right -= seed_width;
        draw_stepper(canvas, (struct rect){right, top, seed_width, HEIGHT}, seed.text, RACE_SEED_STEP, 0, 0);
        right -= GAP;
    }
    if (race->sides[0].load != NULL) {
        const struct phrase rate = race_value_words(json_get(race->sides[0].load, "value"));
        const struct rect box = {right - stepper_width(canvas, rate.text), top, stepper_width(canvas, rate.text),
                                 HEIGHT};
        draw_stepper(canvas, box, rate.text, RACE_LOAD_STEP, 0, 0);
        right = canvas_text(canvas, box.x - 7, top + HEIGHT / 2.0, ANCHOR_END, TYPE_BODY, INK_FAINT, "load").x - GAP;
    }
    draw_clock(canvas, race, (struct rect){area.x, top, right - area.x, HEIGHT});
}
