/* Each design is a column, with the names of the rows on the left. Designs that do not fit side by side form further
 * bands below. On a narrow picture, the names stand above the bars. */
#include "viz/choice/feed_screen.h"

#include "sim/study/choice/best.h"
#include "sim/study/choice/fan_out_rows.h"
#include "sim/study/choice/feed_answer.h"
#include "sim/study/choice/words.h"
#include "viz/canvas/paragraph.h"
#include "viz/charts/finding_list.h"
#include "viz/choice/choice_picture.h"

#include <assert.h>
#include <math.h>

enum {
    NARROW = 700,
    MARGIN = 26,
    GAP = 14,
    PADDING = 10, /* within a column */
    NAMES_WIDTH = 212,
    LEAST_COLUMN = 186,
    LEAST_NARROW_COLUMN = 150,
    WIDEST_COLUMN = 520,
    WIDEST_DRAWING = 360,
    ROW_HEIGHT = 44,
    BAR_HEIGHT = 18,
    STRIP_HEIGHT = 30,
    MOST_LINES = 40
};

static const enum fan_out_line lines[] = {LINE_WRITES, LINE_READS,     LINE_WORK,    LINE_HITS,
                                          LINE_STALE,  LINE_PAGE_TIME, LINE_DELIVERY};

struct sheet {
    struct canvas *canvas;
    const struct choice *choice;
    const struct feed_view *view;
    double left, width;
    double names, column; /* widths; `names` is 0 on a narrow picture */
    uint32_t per_band;
};

struct band {
    uint32_t first, end; /* rows of the choice */
};

static struct sheet lay_out(struct canvas *canvas, const struct feed_view *view) {
    const bool is_narrow = canvas_width(canvas) < NARROW;
    const uint32_t count = view->choice->row_count;
    struct sheet it = {.canvas = canvas, .choice = view->choice, .view = view, .left = is_narrow ? 8 : MARGIN};
    it.width = canvas_width(canvas) - 2 * it.left;
    it.names = is_narrow ? 0 : NAMES_WIDTH;
    const uint32_t most = (uint32_t)fmax((it.width - it.names) / (is_narrow ? LEAST_NARROW_COLUMN : LEAST_COLUMN), 1);
    const uint32_t bands = (count + most - 1) / most;
    it.per_band = (count + bands - 1) / bands;
    it.column = floor(fmin((it.width - it.names) / it.per_band, WIDEST_COLUMN));
    return it;
}

static double paragraph(const struct sheet *it, struct rect area, enum type_style style, enum ink ink,
                        const char *text) {
    return paragraph_draw(it->canvas, area, (struct paragraph){text, style, ink, MOST_LINES, false});
}

static struct rect across(const struct sheet *it, double top) {
    return (struct rect){it->left, top, it->width, 0};
}

/* Without its padding. */
static struct rect column_of(const struct sheet *it, uint32_t row, double top) {
    const double padding = it->names > 0 ? PADDING : PADDING / 2.0;
    return (struct rect){it->left + it->names + row % it->per_band * it->column + padding, top,
                         it->column - 2 * padding, 0};
}

static bool is_winner(const struct choice *choice, uint32_t row) {
    const uint64_t best = best_designs(choice, BEST_WORK, NORMAL_PERIOD);
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice->rows[i].runs == 0) {
            return false;
        }
    }
    return (best >> row & 1) != 0 && (uint32_t)__builtin_popcountll(best) < choice->row_count;
}

/* ---- Names and drawings ---- */

/* Returns its bottom. */
static double draw_name(const struct sheet *it, uint32_t index, struct rect area) {
    const struct choice_row *row = &it->choice->rows[index];
    const char *name = choice_bare_name(it->choice, index);
    const double mark = is_winner(it->choice, index) ? canvas_measure(it->canvas, TYPE_STRONG, "least work") : 0;
    const bool is_short = canvas_measure(it->canvas, TYPE_TITLE, name) + mark + PADDING <= area.width;
    if (is_short && mark > 0) {
        canvas_text(it->canvas, area.x + area.width, area.y + 13, ANCHOR_END, TYPE_STRONG, INK_GREEN, "least work");
    }
    area.y += paragraph(it, area, is_short ? TYPE_TITLE : TYPE_STRONG, INK_TEXT, name);
    if (!is_short && mark > 0) {
        area.y += paragraph(it, area, TYPE_STRONG, INK_GREEN, "least work");
    }
    area.y += paragraph(it, area, TYPE_BODY, INK_FAINT, feed_rule(row).text);
    if (row->runs > 0 && best_rules_out(row)) {
        area.y += paragraph(it, area, TYPE_SMALL_STRONG, INK_VERMILION,
                            phrase_of("ruled out: %s", best_ruling_words(row).text).text);
    } else if (row->runs > 0 && row->findings.count > 0) {
        area.y += paragraph(it, area, TYPE_SMALL_STRONG, finding_ink(row->findings.items[0].fact.level),
                            finding_list_names(&row->findings).text);
    }
    return area.y;
}

/* Returns its bottom. Its height does not depend on whether a trial has ended, so that the rows below stay still. */
static double draw_drawing(const struct sheet *it, uint32_t index, struct rect area) {
    const struct feed_live *live = it->view->live;
    const struct feed_order order = live != NULL ? live->order : (struct feed_order){AUTHOR_NONE, false};
    const struct feed_trial *trial = feed_order_is_set(order) ? &live->trials[index] : NULL;
    const bool has_result = trial != NULL && trial->is_done && trial->trouble.text[0] == '\0';
    feed_drawing_draw(it->canvas, (struct rect){area.x, area.y, fmin(area.width, WIDEST_DRAWING), FEED_DRAWING_HEIGHT},
                      &it->choice->rows[index], order, has_result ? trial : NULL);
    area.y += FEED_DRAWING_HEIGHT + 4;
    if (trial == NULL) {
        return area.y;
    }
    const double usual_height = 36;
    const bool misses = has_result && order.loads && order.author != AUTHOR_NONE && !trial->has_post;
    const struct phrase words = feed_trial_words(trial, order);
    return area.y + 2 +
           fmax(paragraph(it, area, TYPE_STRONG, misses ? INK_PURPLE : INK_TEXT, words.text), usual_height);
}

static double draw_legend(const struct sheet *it, struct rect area) {
    enum { LEADING = 20, SAMPLE = 20 };
    static const char *const words[] = {"written when someone posts", "read when a page loads"};
    for (int i = 0; i < 2; i++) {
        const double y = area.y + (i + 0.5) * LEADING;
        canvas_line(it->canvas, area.x, y, area.x + SAMPLE, y, pen_line(i == 0 ? INK_ORANGE : INK_BLUE, 2.5));
        canvas_text(it->canvas, area.x + SAMPLE + 7, y, ANCHOR_START, TYPE_BODY, INK_FAINT, words[i]);
    }
    return 2 * LEADING;
}

/* The buttons and the legend. Returns their height. */
static double draw_guide(const struct sheet *it, struct rect area) {
    const double buttons = it->view->live != NULL ? feed_buttons_draw(it->canvas, area, it->view, it->names > 0) : 0;
    area.y += buttons + 4;
    return buttons + 4 + draw_legend(it, area);
}

/* ---- Rows of bars ---- */

/* The few posts of celebrities beside the others; or the age of a missing post; or "". */
static struct phrase note_of(const struct choice *choice, const struct choice_row *row, enum fan_out_line line) {
    const enum fan_out_line famous = line == LINE_WRITES ? LINE_CELEBRITY_WRITES : LINE_CELEBRITY_DELIVERY;
    const enum fan_out_line other = line == LINE_WRITES ? LINE_OTHER_WRITES : LINE_OTHER_DELIVERY;
    if (line == LINE_STALE) {
        return choice_oldest(row, NORMAL_PERIOD);
    }
    const bool has_groups = !isnan(fan_out_figure(choice, row, famous) + fan_out_figure(choice, row, other));
    if ((line != LINE_WRITES && line != LINE_DELIVERY) || !has_groups || fan_out_figure(choice, row, line) == 0) {
        return (struct phrase){""};
    }
    return phrase_of("celebrities %s · others %s", fan_out_value(choice, row, famous).text,
                     fan_out_value(choice, row, other).text);
}

/* All bars of a row have one scale, which leaves room for the widest figure. */
static double scale_of(const struct sheet *it, enum fan_out_line line, double width) {
    const double notable_share = 0.02; /* a smaller one gets no full bar */
    double greatest = line == LINE_STALE ? notable_share : 0, widest = 64;
    for (const struct choice_row *row = it->choice->rows; row < it->choice->rows + it->choice->row_count; row++) {
        greatest = fmax(greatest, fan_out_figure(it->choice, row, line));
        widest = fmax(widest, canvas_measure(it->canvas, TYPE_LARGE, fan_out_value(it->choice, row, line).text));
    }
    return greatest > 0 ? fmax(fmin(width - widest - 8, 0.7 * width), 0) / greatest : 0;
}

/* The part of a design's work that is writing. */
static double written_share(const struct fan_out_figures *figures) {
    const double spread = figures->writes - figures->reads;
    if (!(figures->writes > 0) || !(figures->reads > 0) || spread == 0) {
        return figures->writes > 0 ? 1 : 0;
    }
    const double posts = (figures->work - figures->reads) / spread; /* their share of the requests */
    return fmin(fmax(posts * figures->writes / figures->work, 0), 1);
}

static enum ink ink_of(enum fan_out_line line) {
    if (line == LINE_WRITES || line == LINE_READS || line == LINE_WORK) {
        return line == LINE_WRITES ? INK_ORANGE : INK_BLUE;
    }
    return line == LINE_STALE ? INK_PURPLE : INK_FAINT;
}

/* Returns its bottom. */
static double draw_bar(const struct sheet *it, const struct choice_row *row, enum fan_out_line line, struct rect area) {
    const double figure = fan_out_figure(it->choice, row, line);
    const struct phrase note = note_of(it->choice, row, line), value = fan_out_value(it->choice, row, line);
    const double top = area.y + (note.text[0] != '\0' ? 6 : (ROW_HEIGHT - BAR_HEIGHT) / 2.0);
    struct rect bar = {area.x, top, figure > 0 ? fmax(figure * scale_of(it, line, area.width), 2) : 0, BAR_HEIGHT};
    const double after = bar.x + bar.width + (bar.width > 0 ? 8 : 0);
    const bool is_of_items = line == LINE_WORK && !fan_out_work_is_time(it->choice);
    const double written = is_of_items ? bar.width * written_share(&row->fan_out) : 0;
    const enum ink ink = line == LINE_WORK && !is_of_items ? INK_GREEN : ink_of(line);
    if (bar.width > 0) {
        canvas_rect(it->canvas, (struct rect){bar.x + written, bar.y, bar.width - written, bar.height},
                    pen_fill(ink, ink == INK_FAINT ? 0.5 : 1));
    }
    if (written > 0) {
        canvas_rect(it->canvas, (struct rect){bar.x, bar.y, written, bar.height}, pen_fill(INK_ORANGE, 1));
    }
    canvas_text(it->canvas, after, top + BAR_HEIGHT / 2.0, ANCHOR_START, TYPE_LARGE, INK_TEXT, value.text);
    const struct rect below = {area.x, top + BAR_HEIGHT + 2, area.width, 0};
    const double bottom =
        note.text[0] != '\0' ? below.y + paragraph(it, below, TYPE_AXIS, INK_FAINT, note.text) + 3 : 0;
    return fmax(bottom, area.y + ROW_HEIGHT);
}

/* Returns where the figures of the row begin. */
static double draw_row_name(const struct sheet *it, double top, const char *name, const char *detail) {
    const struct phrase capital = phrase_capital(name, NULL);
    if (it->names == 0) {
        const struct phrase both = phrase_of("%s%s%s", capital.text, detail[0] != '\0' ? " · " : "", detail);
        return top + 6 + paragraph(it, across(it, top + 6), TYPE_STRONG, INK_TEXT, both.text);
    }
    const double first = top + (detail[0] != '\0' ? 5 : 13);
    paragraph(it, (struct rect){it->left, first, it->names - GAP, 0}, TYPE_STRONG, INK_TEXT, capital.text);
    paragraph(it, (struct rect){it->left, first + 18, it->names - GAP, 0}, TYPE_AXIS, INK_FAINT, detail);
    return top;
}

static double draw_row(const struct sheet *it, struct band band, enum fan_out_line line, double top) {
    const double right = it->left + it->names + (band.end - band.first) * it->column;
    const struct phrase detail =
        line == LINE_DELIVERY ? phrase_of("the slowest post") : fan_out_detail(it->choice, line);
    canvas_line(it->canvas, it->left, top + 0.5, right, top + 0.5, pen_line(INK_GRID, 1));
    top = draw_row_name(it, top, fan_out_label(it->choice, line), detail.text);
    double bottom = top;
    for (uint32_t i = band.first; i < band.end; i++) {
        bottom = fmax(bottom, draw_bar(it, &it->choice->rows[i], line, column_of(it, i, top)));
    }
    return bottom;
}

/* Returns its bottom. */
static double draw_band(const struct sheet *it, struct band band, double top) {
    double y = top, below = top;
    for (uint32_t i = band.first; i < band.end; i++) {
        y = fmax(y, draw_name(it, i, column_of(it, i, top + 8)) + 8);
    }
    for (uint32_t i = band.first; i < band.end; i++) {
        below = fmax(below, draw_drawing(it, i, column_of(it, i, y)));
    }
    if (it->names > 0 && band.first == 0) { /* its place is fixed, so that a button stays under the pointer */
        const struct rect key = {it->left, top + (it->view->live != NULL ? 36 : 110), it->names - GAP, 0};
        below = fmax(below, key.y + draw_guide(it, key));
    }
    y = below + 4;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        y = fan_out_label(it->choice, lines[i]) != NULL ? draw_row(it, band, lines[i], y) : y;
    }
    for (uint32_t i = band.first; i < band.end; i++) {
        const struct rect box = {it->left + it->names + i % it->per_band * it->column + 1, top, it->column - 2,
                                 y - top};
        if (is_winner(it->choice, i) && it->names > 0) {
            canvas_rounded(it->canvas, box, 10, pen_fill(INK_GREEN, 0.05));
            canvas_rounded(it->canvas, box, 10, pen_line(INK_GREEN, 1.4));
        }
        canvas_target(it->canvas,
                      &(struct canvas_target){.rect = box, .kind = TARGET_ITEM, .node = CHOICE_ROW, .at = i});
    }
    return y;
}

/* ---- The strip ---- */

static double strip_x(const struct feed_strip *strip, struct rect area, double loads) {
    return area.x + area.width * log(loads / strip->low) / log(strip->high / strip->low);
}

/* False: it has no room for the names of its designs. */
static bool draw_stretch(const struct sheet *it, const struct feed_strip *strip, uint32_t index, struct rect area) {
    const struct feed_stretch *own = &strip->stretches[index];
    const bool is_here = strip->own >= own->from && (strip->own < own->until || index + 1 == strip->count);
    const double from = strip_x(strip, area, own->from), until = strip_x(strip, area, own->until);
    const struct rect box = {from + 1, area.y, fmax(until - from - 2, 1), area.height};
    const struct phrase names = feed_names(it->choice, own->designs);
    const struct phrase range = phrase_of("%s: %s", names.text, feed_stretch_words(strip, index).text);
    const struct phrase whole = phrase_of("%s loads for a post", range.text);
    const char *const texts[] = {is_here ? whole.text : range.text, range.text, names.text, NULL};
    const char *text = canvas_first_fitting(it->canvas, box.width - 8, TYPE_STRONG, texts);
    canvas_rounded(it->canvas, box, fmin(5, box.width / 2),
                   is_here ? pen_fill(INK_GREEN, 0.2) : pen_fill(INK_LINE, 0.35));
    if (text[0] != '\0') {
        canvas_text(it->canvas, box.x + box.width / 2, box.y + box.height / 2, ANCHOR_MIDDLE, TYPE_STRONG, INK_TEXT,
                    text);
    }
    return text[0] != '\0';
}

static void draw_scale(const struct sheet *it, const struct feed_strip *strip, struct rect area) {
    const double bottom = area.y + area.height;
    const int decades = (int)round(log10(strip->high / strip->low));
    const bool has_room = area.width / decades >= 130;
    for (int i = 0; i <= decades; i++) {
        const double loads = strip->low * pow(10, i), x = strip_x(strip, area, loads);
        const struct phrase first = phrase_of("%s load%s for a post", phrase_count(loads).text, loads == 1 ? "" : "s");
        const enum anchor anchor = i == decades ? ANCHOR_END : ANCHOR_MIDDLE;
        canvas_line(it->canvas, x, bottom + 2, x, bottom + 6, pen_line(INK_FAINT, 1));
        if (i == 0 || i == decades || area.width / decades >= 60) {
            canvas_text(it->canvas, x, bottom + 15, i == 0 ? ANCHOR_START : anchor, TYPE_AXIS, INK_FAINT,
                        i == 0 && has_room ? first.text : phrase_count(loads).text);
        }
    }
    if (strip->own >= strip->low && strip->own <= strip->high) {
        const struct phrase words =
            phrase_fill("yours: {} {load|loads} for a post", phrase_count(strip->own).text, strip->own == 1, "");
        const double x = strip_x(strip, area, strip->own);
        const double half = canvas_measure(it->canvas, TYPE_STRONG, words.text) / 2;
        const struct point tip[] = {{x - 5, area.y - 7}, {x + 5, area.y - 7}, {x, area.y + 3}};
        canvas_path(it->canvas, tip, 3, true, pen_fill(INK_TEXT, 1));
        canvas_text(it->canvas, fmin(fmax(x, area.x + half), area.x + area.width - half), area.y - 17, ANCHOR_MIDDLE,
                    TYPE_STRONG, INK_TEXT, words.text);
    }
}

/* Returns its bottom. */
static double draw_strip(const struct sheet *it, double top) {
    enum { ABOVE = 28, BELOW = 26 };
    const struct feed_strip strip = feed_strip_of(it->choice);
    if (strip.count == 0) {
        return top;
    }
    const double name_top = it->names > 0 ? top + ABOVE - 8 : top;
    const double begins = draw_row_name(it, name_top, "which has fewest items?", feed_strip_method(it->choice).text);
    const struct rect area = {it->left + it->names, (it->names > 0 ? top : begins) + ABOVE, it->width - it->names,
                              STRIP_HEIGHT};
    bool is_clear = it->names > 0;
    for (uint32_t i = 0; i < strip.count; i++) {
        is_clear = draw_stretch(it, &strip, i, area) && is_clear;
    }
    draw_scale(it, &strip, area);
    struct rect below = {area.x, area.y + area.height + BELOW, area.width, 0};
    if (!is_clear) {
        struct text words = {0};
        feed_strip_add_words(it->choice, &words);
        below.y += paragraph(it, below, TYPE_AXIS, INK_FAINT, words.bytes);
        text_free(&words);
    }
    return below.y + 6;
}

/* ---- The whole ---- */

/* The dials come first, so that they stay under the pointer while the headline changes. */
static double draw_head(const struct sheet *it) {
    const struct feed_live *live = it->view->live;
    double y = GAP;
    if (live != NULL) {
        y += feed_dials_draw(it->canvas, across(it, y), it->view);
        y += paragraph(it, across(it, y), TYPE_BODY, INK_VERMILION, live->notice);
    }
    const struct phrase headline = feed_headline(it->choice);
    const bool has_room = canvas_measure(it->canvas, TYPE_FIGURE, headline.text) < it->width;
    const double usual_height = 36;
    const double height =
        paragraph(it, across(it, has_room ? y : y + 6), has_room ? TYPE_FIGURE : TYPE_TITLE, INK_TEXT, headline.text);
    y += fmax(has_room ? height : height + 8, usual_height);
    if (live != NULL && feed_order_is_set(live->order) && it->names > 0) {
        y += paragraph(it, across(it, y), TYPE_BODY, INK_BLUE, feed_order_words(live->designs[0], live->order).text);
    } else {
        y += paragraph(it, across(it, y), TYPE_BODY, INK_FAINT, feed_reasons(it->choice).text);
    }
    if (it->names == 0) {
        y += 8 + draw_guide(it, across(it, y + 8));
    }
    if (live != NULL && feed_order_is_set(live->order) && it->names == 0) {
        y += paragraph(it, across(it, y), TYPE_BODY, INK_BLUE, feed_order_words(live->designs[0], live->order).text);
    }
    return y + PADDING;
}

static double draw_foot(const struct sheet *it, double y) {
    const struct choice *choice = it->choice;
    struct phrase more = {""};
    if (choice->period_count > 1) {
        more = phrase_of(" These figures are of normal operation; %s shows the rest.",
                         it->view->live != NULL ? "“Regions and faults”" : "the chart “table”");
    }
    y += paragraph(it, across(it, y), TYPE_AXIS, INK_FAINT,
                   phrase_of("Simulated: %s.", feed_conditions(choice).text).text);
    y += paragraph(
        it, across(it, y), TYPE_AXIS, INK_FAINT,
        phrase_of("The drawings are not to scale.%s%s", more.text,
                  it->view->live != NULL && canvas_shows_controls(it->canvas) ? " Click a design to watch it." : "")
            .text);
    return y;
}

double feed_screen_draw(struct canvas *canvas, const struct feed_view *view) {
    assert(choice_is_of_feeds(view->choice));
    const struct sheet it = lay_out(canvas, view);
    const uint32_t count = view->choice->row_count;
    double y = draw_head(&it);
    for (uint32_t first = 0; first < count; first += it.per_band) {
        y = draw_band(&it, (struct band){first, first + it.per_band < count ? first + it.per_band : count}, y) + 8;
    }
    return ceil(draw_foot(&it, draw_strip(&it, y)) + GAP);
}

double feed_screen_height_at(enum canvas_form form, double width, double scale, const struct feed_view *view) {
    struct canvas *ruler = canvas_new_scaled(form, width, 1, scale, THEME_LIGHT, "");
    const double height = feed_screen_draw(ruler, view);
    canvas_free(ruler);
    return height * scale;
}
