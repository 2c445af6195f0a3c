/* Drawing with cairo, text with pango: PNG, SVG, PDF, and the pixels of a window. */
#include "viz/canvas/canvas_internal.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"

#include <cairo-pdf.h>
#include <cairo-svg.h>
#include <math.h>
#include <pango/pangocairo.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEPT_TEXTS = 4096 };

/* Laying out a text takes longer than drawing it. A window makes new canvases for each change, with mostly the same
 * texts, so all canvases share these. */
static struct kept_text {
    PangoLayout *layout; /* NULL: the entry is unused */
    char *text;
    enum type_style style;
    enum canvas_form form; /* of the canvas that has made the layout */
    double scale;          /* likewise */
    int width, height;     /* in pango's units */
} kept_texts[KEPT_TEXTS];

struct device {
    cairo_surface_t *surface;
    cairo_t *cairo;
    PangoLayout *layout; /* the pattern of all others */
    PangoFontDescription *fonts[TYPE_COUNT];
};

/* ---- Creating and finishing a canvas ---- */

static cairo_status_t keep_bytes(void *context, const unsigned char *bytes, unsigned int length) {
    text_add_bytes(context, (const char *)bytes, length);
    return CAIRO_STATUS_SUCCESS;
}

static bool is_strong(enum type_style style) {
    return style == TYPE_STRONG || style == TYPE_TITLE || style == TYPE_SMALL_STRONG || style == TYPE_FIGURE;
}

static void make_fonts(struct canvas *canvas) {
    canvas->device->layout = pango_cairo_create_layout(canvas->device->cairo);
    /* Letters that snap to units would be spaced unevenly where a unit is not a pixel. */
    pango_context_set_round_glyph_positions(pango_layout_get_context(canvas->device->layout), canvas->scale == 1);
    PangoAttrList *attributes = pango_attr_list_new();
    /* Makes all digits equally wide, and stops the font from turning "x" into a multiplication sign. */
    pango_attr_list_insert(attributes, pango_attr_font_features_new("tnum=1,calt=0"));
    pango_layout_set_attributes(canvas->device->layout, attributes);
    pango_attr_list_unref(attributes);
    for (int style = 0; style < TYPE_COUNT; style++) {
        PangoFontDescription *font = pango_font_description_new();
        pango_font_description_set_family(font, "Inter,DejaVu Sans");
        pango_font_description_set_absolute_size(font, canvas_type_size((enum type_style)style) * PANGO_SCALE);
        if (is_strong((enum type_style)style)) {
            pango_font_description_set_weight(font, PANGO_WEIGHT_SEMIBOLD);
        }
        canvas->device->fonts[style] = font;
    }
    pango_layout_set_font_description(canvas->device->layout, canvas->device->fonts[TYPE_BODY]);
    pango_layout_set_text(canvas->device->layout, "A", 1);
    /* A missing font ends the program, like a missing library. */
    if (pango_layout_get_unknown_glyphs_count(canvas->device->layout) > 0) {
        fprintf(stderr, "spacelike: no font found; pictures need one such as Inter (Debian's package fonts-inter)\n");
        exit(2);
    }
}

static cairo_surface_t *make_surface(struct canvas *canvas, const char *title) {
    double width = canvas->width * canvas->scale, height = canvas->height * canvas->scale;
    cairo_surface_t *surface;
    switch (canvas->form) {
    case CANVAS_SVG:
        surface = cairo_svg_surface_create_for_stream(keep_bytes, &canvas->bytes, width, height);
        cairo_svg_surface_set_document_unit(surface, CAIRO_SVG_UNIT_PX);
        return surface;
    case CANVAS_PDF:
        /* A point is 4/3 of a CSS pixel. The drawing is scaled to have the same size on paper. */
        surface = cairo_pdf_surface_create_for_stream(keep_bytes, &canvas->bytes, width * 0.75, height * 0.75);
        cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_TITLE, title);
        /* A fixed date, so that the same drawing always gives the same bytes. */
        cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_CREATE_DATE, "2000-01-01T00:00:00Z");
        return surface;
    case CANVAS_PNG:
        return cairo_image_surface_create(CAIRO_FORMAT_RGB24, (int)round(width), (int)round(height));
    default:
        return cairo_image_surface_create(CAIRO_FORMAT_A8, 1, 1);
    }
}

void device_begin(struct canvas *canvas, const char *title) {
    canvas->device = memory_new(1, sizeof *canvas->device);
    canvas->device->surface = make_surface(canvas, title);
    canvas->device->cairo = cairo_create(canvas->device->surface);
    if (canvas->form == CANVAS_PDF) {
        cairo_scale(canvas->device->cairo, 0.75, 0.75);
    }
    cairo_scale(canvas->device->cairo, canvas->scale, canvas->scale);
    /* Widths must not depend on the target, because text is placed by its measured width. */
    cairo_font_options_t *options = cairo_font_options_create();
    cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
    cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE);
    cairo_font_options_set_antialias(options, CAIRO_ANTIALIAS_GRAY);
    cairo_set_font_options(canvas->device->cairo, options);
    cairo_font_options_destroy(options);
    make_fonts(canvas);
}

const char *device_refusal(enum canvas_form form) {
    (void)form;
    return NULL;
}

void device_turn_page(struct canvas *canvas) {
    cairo_show_page(canvas->device->cairo);
}

bool device_finish(struct canvas *canvas, struct text *error) {
    cairo_status_t status;
    if (canvas->form == CANVAS_PNG) {
        status = cairo_surface_write_to_png_stream(canvas->device->surface, keep_bytes, &canvas->bytes);
    } else {
        cairo_surface_finish(canvas->device->surface);
        status = cairo_surface_status(canvas->device->surface);
    }
    if (status == CAIRO_STATUS_SUCCESS) {
        status = cairo_status(canvas->device->cairo);
    }
    if (status != CAIRO_STATUS_SUCCESS) {
        text_add(error, "drawing failed: %s\n", cairo_status_to_string(status));
        return false;
    }
    return true;
}

void device_end(struct canvas *canvas) {
    for (int style = 0; style < TYPE_COUNT; style++) {
        pango_font_description_free(canvas->device->fonts[style]);
    }
    g_object_unref(canvas->device->layout);
    cairo_destroy(canvas->device->cairo);
    cairo_surface_destroy(canvas->device->surface);
    free(canvas->device);
}

/* ---- Text ---- */

/* The result is valid until the next call. */
static const struct kept_text *lay_out(struct canvas *canvas, enum type_style style, const char *text) {
    struct device *device = canvas->device;
    struct kept_text *kept = &kept_texts[hash_add(hash_add(hash_text(text), style), canvas->form) % KEPT_TEXTS];
    if (kept->layout == NULL || kept->form != canvas->form || kept->scale != canvas->scale) {
        if (kept->layout != NULL) {
            g_object_unref(kept->layout);
        }
        kept->layout = pango_layout_copy(device->layout);
        kept->form = canvas->form;
        kept->scale = canvas->scale;
    } else if (kept->style == style && strcmp(kept->text, text) == 0) {
        return kept;
    }
    free(kept->text);
    kept->text = memory_text(text);
    kept->style = style;
    pango_layout_set_font_description(kept->layout, device->fonts[style]);
    pango_layout_set_text(kept->layout, text, (int)strlen(text));
    pango_layout_get_size(kept->layout, &kept->width, &kept->height);
    return kept;
}

double device_measure(struct canvas *canvas, enum type_style style, const char *text) {
    return (double)lay_out(canvas, style, text)->width / PANGO_SCALE;
}

/* ---- Shapes ---- */

static void apply(struct canvas *canvas, struct pen pen) {
    cairo_t *cairo = canvas->device->cairo;
    struct colour colour = theme_colour(canvas->theme, pen.ink);
    cairo_set_source_rgba(cairo, colour.red, colour.green, colour.blue, pen.alpha);
    if (pen.width <= 0) {
        cairo_fill(cairo);
        return;
    }
    cairo_set_line_width(cairo, pen.width);
    cairo_set_line_join(cairo, CAIRO_LINE_JOIN_ROUND);
    cairo_set_dash(cairo, &pen.dash, pen.dash > 0 ? 1 : 0, 0);
    cairo_stroke(cairo);
}

static void paint_path(struct canvas *canvas, const struct point *points, size_t count, bool is_closed,
                       struct pen pen) {
    bool is_down = false;
    for (size_t i = 0; i < count; i++) {
        if (isnan(points[i].y) || isnan(points[i].x)) {
            is_down = false;
        } else if (is_down) {
            cairo_line_to(canvas->device->cairo, points[i].x, points[i].y);
        } else {
            cairo_move_to(canvas->device->cairo, points[i].x, points[i].y);
            is_down = true;
        }
    }
    if (is_closed) {
        cairo_close_path(canvas->device->cairo);
    }
    apply(canvas, pen);
}

static void paint_rounded(struct canvas *canvas, struct rect rect, double radius, struct pen pen) {
    cairo_t *cairo = canvas->device->cairo;
    double right = rect.x + rect.width, bottom = rect.y + rect.height;
    cairo_new_sub_path(cairo);
    cairo_arc(cairo, right - radius, rect.y + radius, radius, -M_PI / 2, 0);
    cairo_arc(cairo, right - radius, bottom - radius, radius, 0, M_PI / 2);
    cairo_arc(cairo, rect.x + radius, bottom - radius, radius, M_PI / 2, M_PI);
    cairo_arc(cairo, rect.x + radius, rect.y + radius, radius, M_PI, 3 * M_PI / 2);
    cairo_close_path(cairo);
    apply(canvas, pen);
}

static void paint_arc(struct canvas *canvas, double x, double y, double radius, double from, double to,
                      struct pen pen) {
    cairo_new_sub_path(canvas->device->cairo);
    cairo_arc(canvas->device->cairo, x, y, radius, from, to);
    apply(canvas, pen);
}

static void paint_clip(struct canvas *canvas, struct rect rect) {
    cairo_save(canvas->device->cairo);
    cairo_rectangle(canvas->device->cairo, rect.x, rect.y, rect.width, rect.height);
    cairo_clip(canvas->device->cairo);
}

static void paint_unclip(struct canvas *canvas) {
    cairo_restore(canvas->device->cairo);
}

static void paint_text(struct canvas *canvas, double left, double y, double width, enum anchor anchor,
                       enum type_style style, enum ink ink, const char *text) {
    (void)width, (void)anchor;
    struct colour colour = theme_text_colour(canvas->theme, ink);
    const struct kept_text *kept = lay_out(canvas, style, text);
    cairo_set_source_rgb(canvas->device->cairo, colour.red, colour.green, colour.blue);
    cairo_move_to(canvas->device->cairo, left, y - (double)kept->height / PANGO_SCALE / 2);
    pango_cairo_show_layout(canvas->device->cairo, kept->layout);
    cairo_new_path(canvas->device->cairo);
}

const struct painter device_painter = {.path = paint_path,
                                       .rounded = paint_rounded,
                                       .arc = paint_arc,
                                       .clip = paint_clip,
                                       .unclip = paint_unclip,
                                       .text = paint_text};

/* ---- Parts of the picture ---- */

/* Copies the pixels of a patch row by row, four bytes each. */
static void copy_pixels(struct canvas *canvas, const struct canvas_patch *patch, bool is_back) {
    int stride = cairo_image_surface_get_stride(canvas->device->surface);
    unsigned char *pixels = cairo_image_surface_get_data(canvas->device->surface);
    size_t bytes = (size_t)patch->width * 4;
    for (int row = 0; row < patch->height; row++) {
        unsigned char *there = pixels + (ptrdiff_t)(patch->y + row) * stride + (ptrdiff_t)patch->x * 4;
        unsigned char *here = patch->pixels + (size_t)row * bytes;
        memcpy(is_back ? there : here, is_back ? here : there, bytes);
    }
}

void device_keep(struct canvas *canvas, struct canvas_patch *patch) {
    if (patch->pixels != NULL) { /* it has them still */
        return;
    }
    patch->pixels = memory_new((size_t)patch->width * (size_t)patch->height, 4);
    cairo_surface_flush(canvas->device->surface);
    copy_pixels(canvas, patch, false);
}

void device_put_back(struct canvas *canvas, const struct canvas_patch *patch) {
    cairo_surface_flush(canvas->device->surface);
    copy_pixels(canvas, patch, true);
    cairo_surface_mark_dirty_rectangle(canvas->device->surface, patch->x, patch->y, patch->width, patch->height);
}

void device_forget(struct canvas_patch *patch) {
    free(patch->pixels);
}

const unsigned char *canvas_pixels(struct canvas *canvas, int *stride) {
    cairo_surface_flush(canvas->device->surface);
    *stride = cairo_image_surface_get_stride(canvas->device->surface);
    return cairo_image_surface_get_data(canvas->device->surface);
}
