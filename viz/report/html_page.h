/* The parts of a page that do not depend on its subject: styles, script, head, sections, tables, and figures. Every
 * page is self-contained, has light and dark themes, and opens offline in any browser. */
#ifndef VIZ_REPORT_HTML_PAGE_H
#define VIZ_REPORT_HTML_PAGE_H

#include "sim/check/verdict.h"
#include "viz/canvas/canvas.h"

#include <stdint.h>

/* Size limit of a page: longer content is cut, and the page says so. */
enum { PAGE_MOST_BYTES = 3000000 };

enum { PAGE_WIDTH = 1080, PAGE_HALF = 526, PAGE_NARROW = 352 }; /* widths of figures; narrow: on a phone */

/* This content security policy guarantees that a page makes no network requests. */
#define PAGE_POLICY "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:"

void page_begin(struct text *out, const char *title);
void page_end(struct text *out);

void page_text(struct text *out, const char *text); /* escapes the text */
void page_paragraph(struct text *out, const char *class, const char *text);
void page_pre(struct text *out, const char *text, size_t most); /* shows at most `most` bytes of it */

/* Writes the title, and below it the question and the author's answer, either of which may be NULL. */
void page_head(struct text *out, const char *title, const char *question, const char *answer);

/* The origin of a page: "trace ..., spacelike 0.1, release gcc 12, 1.2 s on this machine", and the command that
 * repeats it. */
struct page_origin {
    const char *folder; /* prefix for the program in printed commands: "./"; NULL: none */
    const char *command;
    const char *version, *build;
    double wall_s;
};
void page_origin(struct text *out, const struct page_origin *origin, const char *more);

/* Links to sections of this page, by their ids. */
struct page_link {
    const char *id, *name;
};
void page_contents(struct text *out, const struct page_link *links, uint32_t count);

/* Begins a section with a heading. `id` is its link target, or NULL. */
void page_section(struct text *out, const char *id, const char *heading);
void page_section_end(struct text *out);
/* A section that shows only its heading until the reader opens it. */
void page_fold(struct text *out, const char *id, const char *heading);
void page_fold_end(struct text *out);

/* A table whose columns can be sorted by a click. Cells are added row by row. Columns are sorted by `value`; if it
 * is NAN, by the text. */
void page_table(struct text *out, const char *const *columns, uint32_t count);
void page_row(struct text *out);
void page_cell(struct text *out, double value, const char *text);
void page_cell_verdict(struct text *out, enum verdict verdict);
void page_row_end(struct text *out);
void page_table_end(struct text *out);

/*
 * A picture on the page. It is drawn twice, for wide screens and for phones, because a scaled-down copy would be
 * unreadable. `narrow` is its height on a phone; 0 means that the picture is large and is drawn only once. A chart
 * that has nothing to show is left out.
 */
struct page_figure {
    double width, height, narrow;
    const char *title; /* alternative text, for screen readers */
    void (*draw)(struct canvas *canvas, struct rect area, const void *context);
    const void *context;
};
void page_add_figure(struct text *out, const struct page_figure *figure);

/* A standalone picture: draw on the canvas, which becomes an SVG file that follows its reader's light or dark mode. */
struct canvas *page_canvas(double width, double height, const char *title);
void page_picture(struct text *out, struct canvas *canvas);

#endif
