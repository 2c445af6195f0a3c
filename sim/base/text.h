/* Text: growing buffers and suggestions for misspelt names. */
#ifndef SIM_BASE_TEXT_H
#define SIM_BASE_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* A growing string on the C heap, for output that is built before it is written. An all-zero struct is an empty
 * text. */
struct text {
    char *bytes; /* NUL-terminated once a byte was added; NULL before */
    size_t length, capacity;
};

void text_add(struct text *text, const char *format, ...) __attribute__((format(printf, 2, 3)));
void text_add_bytes(struct text *text, const char *bytes, size_t length);
void text_add_json(struct text *text, const char *string); /* quoted and escaped; invalid UTF-8 becomes U+FFFD */
/* Adds the shortest form that parses back to the same number; null if it is not finite. */
void text_add_json_number(struct text *text, double number);
/* Adds a CSV cell, quoted if necessary. Text that a spreadsheet would take for a formula ("=1+1", "@x", "-a") gets a '
 * before it; numbers stay as they are. */
void text_add_csv(struct text *text, const char *cell);
void text_free(struct text *text);

/* Writes a number in decimal, with a NUL after it, and returns its length. This is several times as fast as snprintf.
 */
enum { TEXT_INTEGER_BYTES = 24 };
size_t text_write_unsigned(char text[static TEXT_INTEGER_BYTES], uint64_t number);
size_t text_write_signed(char text[static TEXT_INTEGER_BYTES], int64_t number);

/* For searches in tables of names: most names differ in their first letter, and then need no call. */
static inline bool text_is_same(const char *a, const char *b) {
    return a[0] == b[0] && strcmp(a, b) == 0;
}

/* Returns the name, out of `count`, that `word` most likely meant; NULL if none is close. A name is close if its edit
 * distance, with transpositions and ignoring case, is at most a third of the length of `word`, or is 1. In a tie, the
 * first name wins. */
const char *text_suggest(const char *word, const char *const *names, size_t count);

/* Writes up to `most` distinct names that `word` may have meant into `near`, closest first. These are the names that
 * text_suggest would accept, and those that contain the word or are part of it. Returns how many. */
size_t text_near(const char *word, const char *const *names, size_t count, const char **near, size_t most);

/* Whether a word is among `words`, a list separated by single spaces. */
bool text_has_word(const char *words, const char *word);

/* True if the bytes are well-formed UTF-8 (no overlong forms, surrogates or values beyond U+10FFFF); else `*at` is
 * the offset of the first bad byte. */
bool text_is_utf8(const char *bytes, size_t length, size_t *at);

/* Adds UTF-16 as UTF-8. The bytes begin with a byte order mark, which is left out. False: they are not well-formed. */
bool text_add_utf16(struct text *out, const char *bytes, size_t length);

/* The columns that a terminal needs for a text: two for a wide character, and none for a combining one. */
size_t text_width(const char *text);
/* The same for the character at `*at`, which is not NUL. Moves `*at` behind it. */
size_t text_next_width(const char **at);
/* printf counts bytes. These give it the width that fills so many columns, and the precision that fits into them. */
int text_field(const char *text, int columns);
int text_fit(const char *text, int columns);

/* A position in a text. A line ends with LF, CR LF or CR, and a column counts characters. Both begin at 1. */
struct text_place {
    const char *at;
    uint32_t line, column;
};

void text_place_advance(struct text_place *place, const char *to); /* it never moves back */

#endif
