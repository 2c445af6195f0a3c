/* What the page says about the displayed run. viz/ext/workbench/board.h describes the JSON. */
#include "viz/ext/workbench/board.h"

#include "sim/base/memory.h"
#include "viz/ext/web/page.h"
#include "viz/ext/web/window.h"

#include <math.h>

static struct {
    struct run_outcome *now; /* of the run that was described last; NULL: none */
    struct text answer;
    struct json_writer json;
} shown;

static struct json_writer *begin_answer(void) {
    text_free(&shown.answer);
    shown.json = (struct json_writer){.out = &shown.answer};
    return &shown.json;
}

static const struct board *current_board(void) {
    static struct board board;
    const struct loaded_run *loaded = window_loaded_run();
    board = (struct board){loaded->run, loaded->facts, &loaded->readings, loaded->course, loaded->sentence};
    return &board;
}

static sim_time time_of(double seconds) {
    return seconds >= 0 ? (sim_time)llround(fmin(seconds, 9e9) * 1e9) : -1;
}

/* ---- The run before. It was in another worker, with the same module, so its outcome travels as bytes in hex. ---- */

static void add_hex(struct text *out, const void *bytes, size_t count) {
    static const char digits[] = "0123456789abcdef";
    for (const unsigned char *at = bytes; count > 0; at++, count--) {
        text_add_bytes(out, (const char[]){digits[*at >> 4], digits[*at & 15]}, 2);
    }
}

static int digit_value(char digit) {
    return digit <= '9' ? digit - '0' : digit - 'a' + 10;
}

/* Returns the rest of the text. */
static const char *take_hex(const char *hex, void *bytes, size_t count) {
    for (unsigned char *at = bytes; count > 0; at++, count--, hex += 2) {
        *at = (unsigned char)(digit_value(hex[0]) << 4 | digit_value(hex[1]));
    }
    return hex;
}

/* The outcome of the run that was described last. */
PAGE_CALLS(board_summary) const char *board_summary(void) {
    text_free(&shown.answer);
    add_hex(&shown.answer, shown.now, sizeof *shown.now);
    add_hex(&shown.answer, shown.now->rows, shown.now->count * sizeof *shown.now->rows);
    return shown.answer.bytes;
}

static struct run_outcome *read_summary(const char *summary) {
    struct run_outcome *outcome = memory_new(1, sizeof *outcome);
    const char *rows = take_hex(summary, outcome, sizeof *outcome);
    outcome->rows = memory_new(outcome->count + 1, sizeof *outcome->rows);
    take_hex(rows, outcome->rows, outcome->count * sizeof *outcome->rows);
    return outcome;
}

/* ---- The displayed run. These functions give null while there is none. ---- */

/* `summary` is that of the run to compare with, or "". */
PAGE_CALLS(board_describe) const char *board_describe(const char *summary) {
    if (window_loaded_run() == NULL) {
        return "null";
    }
    const struct board *board = current_board();
    struct run_outcome *before = summary[0] != '\0' ? read_summary(summary) : NULL;
    run_outcome_free(shown.now);
    shown.now = run_outcome_of(board->run, &board->facts->report->cells, &board->course);
    board_put_run(board, shown.now, before, begin_answer());
    run_outcome_free(before);
    return shown.answer.bytes;
}

PAGE_CALLS(board_moment) const char *board_moment(double seconds) {
    if (window_loaded_run() == NULL) {
        return "null";
    }
    board_put_moment(current_board(), time_of(seconds), begin_answer());
    return shown.answer.bytes;
}

/* A first picture. The script calls it from within its function `progress`. */
PAGE_CALLS(board_preview) const char *board_preview(void) {
    if (window_loading() == NULL) {
        return "null";
    }
    board_put_preview(window_loading()->run, &window_loading()->readings, begin_answer());
    return shown.answer.bytes;
}

/* Follows the first request from this time on; if it is negative, one that broke the goal. */
PAGE_CALLS(board_follow) const char *board_follow(double seconds) {
    if (window_loaded_run() == NULL) {
        return "null";
    }
    board_put_request(current_board(), time_of(seconds), begin_answer());
    return shown.answer.bytes;
}
