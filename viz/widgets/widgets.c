#include "viz/widgets/widgets.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { CORNER = 7, PADDING = 10, ARROW = 20, EDGE = 8, DIALOG_TOP = 60 };

void widget_target(struct canvas *canvas, struct rect box, struct widget_action action) {
    struct canvas_target target = {
        .rect = box, .kind = TARGET_ITEM, .node = action.item, .at = action.at, .until = action.until};
    canvas_name_target(&target, action.words != NULL ? action.words : "");
    canvas_target(canvas, &target);
}

static void add_target(struct canvas *canvas, struct rect box, struct widget_action action, const char *own_words) {
    action.words = action.words != NULL ? action.words : own_words;
    widget_target(canvas, box, action);
}

static struct rect around(struct point middle, double reach) {
    return (struct rect){middle.x - reach, middle.y - reach, 2 * reach, 2 * reach};
}

static void draw_frame(struct canvas *canvas, struct rect box, enum widget_look look) {
    canvas_rounded(canvas, box, CORNER, pen_fill(look == WIDGET_OFF ? INK_AREA : INK_PAPER, 1));
    canvas_rounded(canvas, box, CORNER, pen_line(INK_LINE, 1));
}

/* A long value gets smaller letters before it is shortened. */
static struct rect draw_value(struct canvas *canvas, struct rect room, enum anchor anchor, enum widget_look look,
                              const char *value) {
    const bool fits = canvas_measure(canvas, TYPE_STRONG, value) <= room.width;
    const double x = anchor == ANCHOR_MIDDLE ? room.x + room.width / 2 : room.x;
    if (anchor == ANCHOR_START && canvas_paragraph_lines(canvas, room.width, TYPE_SMALL_STRONG, value) > 1) {
        canvas_paragraph(canvas, x, room.y + room.height / 2 - 6, room.width, 12, 2, TYPE_SMALL_STRONG,
                         look == WIDGET_OFF ? INK_FAINT : INK_TEXT, value);
        return room;
    }
    return canvas_text_within(canvas, x, room.y + room.height / 2, room.width, anchor,
                              fits ? TYPE_STRONG : TYPE_SMALL_STRONG, look == WIDGET_OFF ? INK_FAINT : INK_TEXT, value);
}

double button_width(struct canvas *canvas, const char *label) {
    return ceil(canvas_measure(canvas, TYPE_BODY, label)) + 2 * PADDING + 4;
}

void button_draw(struct canvas *canvas, struct rect box, const char *label, enum widget_look look,
                 struct widget_action action) {
    static const enum ink inks[] = {
        [WIDGET_PLAIN] = INK_TEXT, [WIDGET_MAIN] = INK_ON_BLUE, [WIDGET_SMALL] = INK_BLUE, [WIDGET_OFF] = INK_FAINT};
    if (!canvas_shows_controls(canvas)) {
        return;
    }
    if (look == WIDGET_MAIN) {
        canvas_rounded(canvas, box, CORNER, pen_fill(INK_BLUE, 1));
    } else {
        draw_frame(canvas, box, look);
    }
    canvas_text(canvas, box.x + box.width / 2, box.y + box.height / 2, ANCHOR_MIDDLE,
                look == WIDGET_SMALL ? TYPE_SMALL_STRONG : TYPE_BODY, inks[look], label);
    if (look != WIDGET_OFF) {
        add_target(canvas, box, action, label);
    }
}

struct rect link_draw(struct canvas *canvas, struct point at, enum anchor anchor, const char *label,
                      struct widget_action action) {
    if (!canvas_shows_controls(canvas)) {
        return (struct rect){at.x, at.y, 0, 0};
    }
    const struct rect drawn = canvas_text(canvas, at.x, at.y, anchor, TYPE_BODY, INK_BLUE, label);
    add_target(canvas, (struct rect){drawn.x - 4, at.y - 11, drawn.width + 8, 22}, action, label);
    return drawn;
}

void stepper_draw(struct canvas *canvas, struct rect box, const struct stepper *stepper) {
    const struct rect less = {box.x, box.y, STEPPER_SIGN, box.height};
    const struct rect more = {box.x + box.width - STEPPER_SIGN, box.y, STEPPER_SIGN, box.height};
    const struct rect middle = {box.x + STEPPER_SIGN - 5, box.y, box.width - 2 * STEPPER_SIGN + 10, box.height};
    const double y = box.y + box.height / 2, left = less.x + STEPPER_SIGN / 2.0, right = more.x + STEPPER_SIGN / 2.0;
    const struct pen pen = pen_line(stepper->look == WIDGET_OFF ? INK_LINE : INK_BLUE, 1.4);
    draw_frame(canvas, box, stepper->look);
    if (canvas_shows_controls(canvas)) {
        canvas_line(canvas, left - 3.5, y, left + 3.5, y, pen);
        canvas_line(canvas, right - 3.5, y, right + 3.5, y, pen);
        canvas_line(canvas, right, y - 3.5, right, y + 3.5, pen);
    }
    draw_value(canvas, middle, ANCHOR_MIDDLE, stepper->look, stepper->value);
    if (stepper->type.words != NULL) {
        widget_target(canvas, middle, stepper->type);
    }
    widget_target(canvas, less, stepper->less);
    widget_target(canvas, more, stepper->more);
}

void chooser_draw(struct canvas *canvas, struct rect box, const char *value, enum widget_look look,
                  struct widget_action action) {
    const double y = box.y + box.height / 2, x = box.x + box.width - ARROW / 2.0 - 2;
    draw_frame(canvas, box, look);
    draw_value(canvas, (struct rect){box.x + PADDING, box.y, box.width - PADDING - ARROW, box.height}, ANCHOR_START,
               look, value);
    canvas_path(canvas, (const struct point[]){{x - 4, y - 2}, {x + 4, y - 2}, {x, y + 3}}, 3, true,
                pen_fill(look == WIDGET_OFF ? INK_LINE : INK_FAINT, 1));
    add_target(canvas, box, action, value);
}

void radio_draw(struct canvas *canvas, struct point middle, bool is_on, struct widget_action action) {
    canvas_circle(canvas, middle.x, middle.y, 8, pen_fill(INK_PAPER, 1));
    canvas_circle(canvas, middle.x, middle.y, 8, pen_line(INK_FAINT, 1));
    if (is_on) {
        canvas_circle(canvas, middle.x, middle.y, 4.5, pen_fill(INK_TEXT, 1));
    }
    widget_target(canvas, around(middle, 14), action);
}

void tick_draw(struct canvas *canvas, struct point middle, bool is_on, struct widget_action action) {
    const struct point tick[] = {
        {middle.x - 4.5, middle.y}, {middle.x - 1.5, middle.y + 3.5}, {middle.x + 4.5, middle.y - 3.5}};
    canvas_rounded(canvas, around(middle, 8), 4, is_on ? pen_fill(INK_BLUE, 1) : pen_line(INK_FAINT, 1.2));
    canvas_path(canvas, tick, is_on ? 3 : 0, false, pen_line(INK_PAPER, 2));
    widget_target(canvas, around(middle, 14), action);
}

void remover_draw(struct canvas *canvas, struct point middle, struct widget_action action) {
    canvas_line(canvas, middle.x - 4, middle.y - 4, middle.x + 4, middle.y + 4, pen_line(INK_FAINT, 1.3));
    canvas_line(canvas, middle.x - 4, middle.y + 4, middle.x + 4, middle.y - 4, pen_line(INK_FAINT, 1.3));
    widget_target(canvas, around(middle, 10), action);
}

double tab_draw(struct canvas *canvas, struct rect line, const char *label, bool is_open, struct widget_action action) {
    const double width = canvas_measure(canvas, TYPE_STRONG, label), bottom = line.y + line.height - 1.5;
    if (!is_open && !canvas_shows_controls(canvas)) {
        return line.x;
    }
    canvas_text(canvas, line.x, line.y + line.height / 2, ANCHOR_START, is_open ? TYPE_STRONG : TYPE_BODY,
                is_open ? INK_TEXT : INK_FAINT, label);
    if (is_open) {
        canvas_line(canvas, line.x, bottom, line.x + width, bottom, pen_line(INK_TEXT, 2));
    }
    add_target(canvas, (struct rect){line.x - 3, line.y, width + 6, line.height}, action, label);
    return line.x + width;
}

/* ---- Text fields ---- */

struct typing typing_begin(const char *value) {
    struct typing typing = {.is_selected = true};
    snprintf(typing.text, sizeof typing.text, "%s", value);
    return typing;
}

static bool continues_letter(char byte) {
    return ((unsigned char)byte & 0xC0) == 0x80;
}

/* The start of the letter that ends at `end`. */
static size_t letter_before(const char *text, size_t end) {
    while (end > 0 && continues_letter(text[--end])) {
    }
    return end;
}

static bool ends_within_letter(const char *text, size_t length) {
    const size_t start = letter_before(text, length);
    const unsigned char first = (unsigned char)text[start];
    const size_t bytes = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : first >= 0xC0 ? 2 : 1;
    return length > 0 && length - start < bytes;
}

/* A letter has up to four bytes, and never gets only some of them. */
void typing_add(struct typing *typing, char byte) {
    const size_t length = typing->is_selected ? 0 : strlen(typing->text);
    const bool has_room = length + (continues_letter(byte) ? 1 : 4) < sizeof typing->text;
    const bool is_stray = continues_letter(byte) && !ends_within_letter(typing->text, length);
    if (has_room && !is_stray && (unsigned char)byte >= ' ') {
        typing->text[length] = byte;
        typing->text[length + 1] = '\0';
        typing->is_selected = false;
    }
}

void typing_erase(struct typing *typing) {
    typing->text[letter_before(typing->text, typing->is_selected ? 0 : strlen(typing->text))] = '\0';
    typing->is_selected = false;
}

/* A text that is too long shows its end, where the user types. */
static void draw_typing(struct canvas *canvas, struct rect room, const struct typing *typing) {
    const char *text = typing->text;
    size_t start = strlen(text);
    while (start > 0 && canvas_measure(canvas, TYPE_BODY, text + letter_before(text, start)) <= room.width) {
        start = letter_before(text, start);
    }
    const char *shown = text + start;
    const double width = canvas_measure(canvas, TYPE_BODY, shown), y = room.y + room.height / 2;
    if (typing->is_selected) {
        canvas_rect(canvas, (struct rect){room.x - 1, y - 9, width + 2, 18}, pen_fill(INK_BLUE, 0.2));
    }
    canvas_text(canvas, room.x, y, ANCHOR_START, TYPE_BODY, INK_TEXT, shown);
    canvas_line(canvas, room.x + width + 1, y - 8, room.x + width + 1, y + 8, pen_line(INK_TEXT, 1));
}

void field_draw(struct canvas *canvas, struct rect box, struct field field, struct widget_action action) {
    const double padding = box.width < 80 ? 5 : PADDING;
    const struct rect room = {box.x + padding, box.y, box.width - 2 * padding, box.height};
    draw_frame(canvas, box, field.look);
    if (field.typing != NULL) {
        canvas_rounded(canvas, box, CORNER, pen_line(INK_BLUE, 1.6));
        draw_typing(canvas, room, field.typing);
    } else if (field.value[0] == '\0' && field.hint != NULL) {
        canvas_text_within(canvas, room.x, box.y + box.height / 2, room.width, ANCHOR_START, TYPE_BODY, INK_FAINT,
                           field.hint);
    } else {
        draw_value(canvas, room, ANCHOR_START, field.look, field.value);
    }
    add_target(canvas, box, action, field.hint);
}

/* ---- What covers the picture ---- */

void card_draw(struct canvas *canvas, struct rect box) {
    canvas_forget(canvas, box);
    canvas_rounded(canvas, box, 9, pen_fill(INK_PAPER, 1));
    canvas_rounded(canvas, box, 9, pen_line(INK_FAINT, 1.2));
    widget_target(canvas, (struct rect){0, 0, canvas_width(canvas), canvas_height(canvas)},
                  (struct widget_action){.item = WIDGET_BACKDROP});
    widget_target(canvas, box, (struct widget_action){.item = WIDGET_CARD});
}

/* A tall picture scrolls, so the card stands near its top, where the button was. */
struct rect dialog_draw(struct canvas *canvas, double width, double height) {
    const struct rect all = {0, 0, canvas_width(canvas), canvas_height(canvas)};
    width = fmin(width, all.width - 2 * EDGE);
    height = fmin(height, all.height - 2 * EDGE);
    const double top = fmax((all.height - height) * 0.4, EDGE);
    const struct rect box = {round((all.width - width) / 2),
                             round(all.height > all.width ? fmin(DIALOG_TOP, top) : top), width, height};
    canvas_rect(canvas, all, pen_fill(INK_PAPER, 0.7));
    card_draw(canvas, box);
    return box;
}

double scroll_bar_draw(struct canvas *canvas, struct rect area, double content, double scrolled) {
    const double share = area.height / fmax(content, 1);
    scrolled = fmax(fmin(scrolled, content - area.height), 0);
    if (share < 1) {
        const struct rect bar = {area.x + area.width - 7, area.y + scrolled * share + 2, 5, area.height * share - 4};
        canvas_rounded(canvas, bar, 2.5, pen_fill(INK_FAINT, 0.6));
    }
    return scrolled;
}
