/* What can be clicked on the screen of feeds: dials that change the scenario, and buttons that try a request. */
#include "viz/choice/feed_screen.h"

#include "sim/run/setting.h"
#include "sim/scenario/places/regions.h"
#include "sim/study/choice/feed_edit.h"
#include "viz/widgets/widgets.h"

#include <math.h>

enum { HEIGHT = 32, GAP = 8, PADDING = 12, STEP_WIDTH = 30, LEAST_VALUE_WIDTH = 52, LEADING = 20 };

/* Lays out boxes from left to right, in as many lines as they need. */
struct flow {
    struct rect area, last;
};

static struct rect flow_next(struct flow *flow, double width) {
    struct rect next = {flow->last.x + flow->last.width + GAP, flow->last.y, fmin(width, flow->area.width), HEIGHT};
    if (flow->last.width == 0) {
        next.x = flow->area.x;
        next.y = flow->area.y;
    } else if (next.x + next.width > flow->area.x + flow->area.width) {
        next.x = flow->area.x;
        next.y += HEIGHT + GAP;
    }
    flow->last = next;
    return next;
}

static double flow_height(const struct flow *flow) {
    return flow->last.width > 0 ? flow->last.y + HEIGHT + GAP - flow->area.y : 0;
}

static void draw_target(struct canvas *canvas, const struct canvas_target *target, enum ink ink, const char *text) {
    const struct rect rect = target->rect;
    canvas_text_within(canvas, rect.x + rect.width / 2, rect.y + rect.height / 2, rect.width, ANCHOR_MIDDLE,
                       TYPE_STRONG, ink, text);
    canvas_target(canvas, target);
}

static struct canvas_target target_of(struct rect rect, enum feed_item item, int64_t at) {
    return (struct canvas_target){.rect = rect, .kind = TARGET_ITEM, .node = item, .at = at};
}

/* ---- Dials ---- */

static void draw_dial(struct canvas *canvas, struct flow *flow, const struct scenario *design, enum feed_dial dial) {
    const double value = feed_dial_value(design, dial);
    const struct phrase words = value > 0 ? phrase_count(value) : phrase_of("none");
    const double name = canvas_measure(canvas, TYPE_BODY, feed_dial_names[dial]) + GAP;
    const double inner = fmax(canvas_measure(canvas, TYPE_STRONG, words.text), LEAST_VALUE_WIDTH);
    const struct rect whole = flow_next(flow, name + inner + 2 * STEP_WIDTH + GAP);
    const struct rect box = {whole.x + name, whole.y, inner + 2 * STEP_WIDTH, HEIGHT};
    canvas_text(canvas, whole.x, whole.y + HEIGHT / 2.0, ANCHOR_START, TYPE_BODY, INK_FAINT, feed_dial_names[dial]);
    stepper_draw(canvas, box,
                 &(struct stepper){.value = words.text,
                                   .less = {FEED_ITEM_LESS, dial, 0, NULL},
                                   .more = {FEED_ITEM_MORE, dial, 0, NULL}});
}

/* The last region with clients, if others have some too, and the scenario has no fault yet. Else CONFIG_NO_REGION. */
static uint32_t region_to_cut(const struct scenario *design) {
    const struct workload_config *workload = design->workloads;
    if (design->fault_count > 0 || workload->client_regions == NULL) {
        return CONFIG_NO_REGION;
    }
    const uint32_t last = workload->client_regions[workload->clients - 1];
    return last != workload->client_regions[0] ? last : CONFIG_NO_REGION;
}

static void draw_link(struct canvas *canvas, struct flow *flow, const struct feed_view *view, enum feed_item item,
                      int64_t at) {
    struct canvas_target target = target_of((struct rect){0}, item, at);
    const struct phrase words = feed_item_words(view, &target);
    target.rect = flow_next(flow, canvas_measure(canvas, TYPE_STRONG, words.text) + 2 * PADDING);
    canvas_rounded(canvas, target.rect, 8, pen_line(INK_LINE, 1));
    draw_target(canvas, &target, INK_TEXT, words.text);
}

double feed_dials_draw(struct canvas *canvas, struct rect area, const struct feed_view *view) {
    struct flow flow = {.area = area};
    for (enum feed_dial dial = 0; dial < FEED_DIALS && view->live->has_dials; dial++) {
        const struct scenario *design = feed_dial_design(view->live->designs, view->choice->row_count, dial);
        if (design != NULL) {
            draw_dial(canvas, &flow, design, dial);
        }
    }
    draw_link(canvas, &flow, view, FEED_ITEM_TABLE, 0);
    if (view->live->has_dials && region_to_cut(view->live->designs[0]) != CONFIG_NO_REGION) {
        draw_link(canvas, &flow, view, FEED_ITEM_CUT, region_to_cut(view->live->designs[0]));
    }
    return flow_height(&flow);
}

/* ---- Buttons ---- */

bool feed_order_is_set(struct feed_order order) {
    return order.author != AUTHOR_NONE || order.loads;
}

static void draw_button(struct canvas *canvas, struct flow *flow, const struct feed_view *view, struct feed_order order,
                        bool is_column) {
    if (!feed_order_is_possible(view->live->designs[0], order)) {
        return;
    }
    struct canvas_target target =
        target_of((struct rect){0}, order.loads ? FEED_ITEM_LOAD : FEED_ITEM_POST, order.author);
    const struct phrase words = feed_item_words(view, &target);
    const bool is_pressed = order.loads ? view->live->order.loads : view->live->order.author == order.author;
    target.rect =
        flow_next(flow, is_column ? flow->area.width : canvas_measure(canvas, TYPE_STRONG, words.text) + 2 * PADDING);
    canvas_rounded(canvas, target.rect, HEIGHT / 2.0, pen_fill(INK_BLUE, is_pressed ? 1 : 0.08));
    canvas_rounded(canvas, target.rect, HEIGHT / 2.0, pen_line(INK_BLUE, 1.2));
    draw_target(canvas, &target, is_pressed ? INK_ON_BLUE : INK_BLUE, words.text);
}

double feed_buttons_draw(struct canvas *canvas, struct rect area, const struct feed_view *view, bool is_column) {
    struct flow flow = {.area = {area.x, area.y + LEADING + 2, area.width, 0}};
    draw_button(canvas, &flow, view, (struct feed_order){.author = AUTHOR_CELEBRITY}, is_column);
    draw_button(canvas, &flow, view, (struct feed_order){.author = AUTHOR_ORDINARY}, is_column);
    draw_button(canvas, &flow, view, (struct feed_order){.loads = true}, is_column);
    if (flow_height(&flow) == 0) {
        return 0;
    }
    canvas_text(canvas, area.x, area.y + LEADING / 2.0, ANCHOR_START, TYPE_BODY, INK_FAINT,
                view->choice->row_count > 1 ? "Try it in all designs at once" : "Try it");
    return LEADING + 2 + flow_height(&flow);
}

struct phrase feed_item_words(const struct feed_view *view, const struct canvas_target *target) {
    switch (target->node) {
    case FEED_ITEM_POST:
        return phrase_of("Post as %s", target->at == AUTHOR_CELEBRITY ? "a celebrity" : "an ordinary user");
    case FEED_ITEM_LOAD:
        return phrase_of("Load a follower’s page");
    case FEED_ITEM_LESS:
    case FEED_ITEM_MORE:
        return phrase_of("%s “%s”", target->node == FEED_ITEM_MORE ? "Raise" : "Lower", feed_dial_names[target->at]);
    case FEED_ITEM_CUT:
        return phrase_of("Cut off %s", region_place(&view->live->designs[0]->network, (uint32_t)target->at));
    default:
        return phrase_of("Regions and faults");
    }
}
