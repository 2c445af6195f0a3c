/* Terminal output. Titles, names and paths come from other people's files: their control characters could rename the
 * window, hide lines or fake a verdict. So everything that is printed to a terminal passes through here, where they
 * become visible symbols. Our own colours and cursor movements are written as marks, which become escape sequences.
 * Pipes and files get the symbols too, because `cat` and the viewers of logs obey escape sequences. Everywhere, a byte
 * that is not UTF-8 becomes '?'. */
#include "sim/command/base/terminal/terminal.h"

#include "sim/base/hash.h"
#include "sim/base/visible.h"
#include "sim/base/wall_clock.h"
#include "sim/command/base/terminal/terminal_stream.h"

#include <stdlib.h>
#include <string.h>

char terminal_marks[TERMINAL_MARKS][TERMINAL_MARK_BYTES + 1];

static const char *const sequences[TERMINAL_MARKS] = {"\x1b[1m",  "\x1b[2m",  "\x1b[0m", "\x1b[31m", "\x1b[32m",
                                                      "\x1b[33m", "\r\x1b[K", "\x1b[K",  "\r"};

/* The key's bytes only continue characters. So the beginning of a mark without its end is shown like any bad UTF-8. */
void terminal_make_marks(void) {
    const double now = wall_seconds();
    const uint64_t key = hash_bytes(&now, sizeof now);
    for (int i = 0; i < TERMINAL_MARKS; i++) {
        terminal_marks[i][0] = (char)TERMINAL_MARK;
        for (int k = 1; k <= TERMINAL_KEY_BYTES; k++) {
            terminal_marks[i][k] = (char)(0x80 | (key >> 8 * k & 0x3f));
        }
        terminal_marks[i][TERMINAL_MARK_BYTES - 1] = (char)('a' + i);
    }
}

bool terminal_is_mark(const char *text) {
    return (unsigned char)*text == TERMINAL_MARK && strncmp(text, terminal_marks[0], TERMINAL_MARK_BYTES - 1) == 0 &&
           text[TERMINAL_MARK_BYTES - 1] != '\0';
}

/* GitHub's runner obeys a line that begins with "::" after any kind of blanks, or that contains "##[". */
static bool completes_command(struct terminal_text *text, char byte) {
    bool is_second_colon = byte == ':' && text->last[0] == ':' && !text->has_words;
    bool is_bracket = byte == '[' && text->last[0] == '#' && text->last[1] == '#';
    bool is_word = byte > ' ' && byte < 0x7f && (byte != ':' || is_second_colon);
    text->has_words = byte != '\n' && (text->has_words || is_word);
    text->last[1] = text->last[0];
    text->last[0] = byte;
    return is_second_colon || is_bracket;
}

static void add_character(struct terminal_text *text, struct text *out) {
    char sign[VISIBLE_SIGN_BYTES];
    const char *shown = text->character;
    text->character[text->held] = '\0';
    if (text->held < text->length) {
        text->held = text->length = 1;
        memcpy(text->character, "?", 2);
    }
    visible_mend_utf8(text->character, (size_t)text->held);
    bool is_layout = shown[0] == '\n' || shown[0] == '\t';
    if (!is_layout && visible_sign(shown, sign) > 0) {
        shown = sign;
    }
    if (text->length == 1 && shown[0] == '\0') {
        shown = "\xe2\x90\x80"; /* the visible symbol for NUL, which does not end the string */
    }
    if (text->is_log && completes_command(text, shown[0])) {
        text_add(out, " ");
    }
    text_add(out, "%s", shown);
    text->held = text->length = 0;
}

/* False: the byte shows that this is no mark. */
static bool continue_mark(struct terminal_text *text, unsigned char byte, struct text *out) {
    const bool is_last = text->marked == TERMINAL_MARK_BYTES - 1;
    if (!is_last && (char)byte == terminal_marks[0][text->marked]) {
        text->marked++;
        return true;
    }
    const bool is_mark = is_last && byte >= 'a' && byte < 'a' + TERMINAL_MARKS;
    for (; !is_mark && text->marked > 0; text->marked--) {
        text_add(out, "?");
    }
    text_add(out, "%s", is_mark ? sequences[byte - 'a'] : "");
    text->marked = 0;
    return is_mark;
}

static void add_byte(struct terminal_text *text, unsigned char byte, struct text *out) {
    bool continues = byte >= 0x80 && byte < 0xc0;
    if (text->held > 0 && !continues) {
        add_character(text, out); /* cut short */
    }
    if (text->marked > 0 && continue_mark(text, byte, out)) {
        return;
    }
    if (byte == TERMINAL_MARK && !text->is_log && !text->is_plain) {
        text->marked = 1;
    } else if (continues && text->held == 0) {
        text_add(out, "?");
    } else {
        text->length = continues ? text->length : byte < 0xc0 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
        text->character[text->held++] = (char)byte;
        if (text->held == text->length) {
            add_character(text, out);
        }
    }
}

/* The bytes at the start that need no closer look. */
static size_t count_ascii(const char *bytes, size_t length) {
    size_t count = 0;
    while (count < length && ((bytes[count] >= ' ' && bytes[count] < 0x7f) || bytes[count] == '\n')) {
        count++;
    }
    return count;
}

void terminal_text_add(struct terminal_text *text, const char *bytes, size_t length, struct text *out) {
    for (size_t i = 0; i < length; i++) {
        const size_t plain = text->is_plain && text->held == 0 ? count_ascii(bytes + i, length - i) : 0;
        text_add_bytes(out, bytes + i, plain);
        i += plain;
        if (i < length) {
            add_byte(text, (unsigned char)bytes[i], out);
        }
    }
}

bool is_terminal(FILE *stream) {
    const char *kind = getenv("TERM");
    return kind != NULL && kind[0] != '\0' && strcmp(kind, "dumb") != 0 && terminal_stream_columns(stream) > 0;
}

size_t terminal_width(FILE *stream) {
    const size_t usual = 100, least = 40; /* in fewer columns, descriptions beside their terms are unreadable */
    size_t columns = is_terminal(stream) ? terminal_stream_columns(stream) : TERMINAL_UNKNOWN;
    return columns == TERMINAL_UNKNOWN ? usual : columns < least ? least : columns;
}

bool wants_colour(FILE *stream) {
    const char *no_colour = getenv("NO_COLOR");
    return is_terminal(stream) && (no_colour == NULL || no_colour[0] == '\0');
}
