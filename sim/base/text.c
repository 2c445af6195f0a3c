#define _GNU_SOURCE /* for wcwidth */
#include "sim/base/text.h"

#include "sim/base/visible.h"

#include <assert.h>
#include <inttypes.h>
#include <limits.h>
#include <locale.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uchar.h>
#include <wchar.h>

/* A word longer than this is never treated as a misspelt name. */
enum { SUGGEST_LONGEST = 96 };

/* Makes room for `more` bytes and the terminating zero. */
static void reserve(struct text *text, size_t more) {
    if (more < text->capacity - text->length) {
        return;
    }
    size_t capacity = text->capacity < 64 ? 64 : text->capacity;
    while (capacity - text->length <= more && capacity <= SIZE_MAX / 2) {
        capacity *= 2;
    }
    char *bytes = capacity - text->length > more ? realloc(text->bytes, capacity) : NULL;
    if (bytes == NULL) {
        fprintf(stderr, "spacelike: out of memory for a text of %zu bytes and %zu more\n", text->length, more);
        exit(4);
    }
    text->bytes = bytes;
    text->capacity = capacity;
}

void text_add_bytes(struct text *text, const char *bytes, size_t length) {
    reserve(text, length);
    if (length > 0) {
        memcpy(text->bytes + text->length, bytes, length);
    }
    text->length += length;
    text->bytes[text->length] = '\0';
}

static size_t write_digits(char *text, uint64_t number) {
    size_t length = 1;
    for (uint64_t rest = number; rest >= 10; rest /= 10) {
        length++;
    }
    text[length] = '\0';
    for (size_t i = length; i-- > 0; number /= 10) {
        text[i] = (char)('0' + number % 10);
    }
    return length;
}

size_t text_write_unsigned(char text[static TEXT_INTEGER_BYTES], uint64_t number) {
    return write_digits(text, number);
}

size_t text_write_signed(char text[static TEXT_INTEGER_BYTES], int64_t number) {
    if (number >= 0) {
        return write_digits(text, (uint64_t)number);
    }
    text[0] = '-';
    return 1 + write_digits(text + 1, -(uint64_t)number);
}

/* Adds the conversion that follows a '%', and returns its length; 0 if it is not %s, or %d or %u of some size. */
static size_t add_conversion(struct text *text, const char *at, va_list *arguments) {
    size_t longs = 0;
    while (longs < 2 && at[longs] == 'l') {
        longs++;
    }
    if (at[0] == 's') {
        const char *string = va_arg(*arguments, const char *);
        if (string == NULL) {
            return 0;
        }
        text_add_bytes(text, string, strlen(string));
        return 1;
    }
    reserve(text, TEXT_INTEGER_BYTES);
    char *end = text->bytes + text->length;
    if (at[longs] == 'd') {
        text->length += text_write_signed(end, longs == 0   ? va_arg(*arguments, int)
                                               : longs == 1 ? va_arg(*arguments, long)
                                                            : va_arg(*arguments, long long));
    } else if (at[longs] == 'u') {
        text->length += text_write_unsigned(end, longs == 0   ? va_arg(*arguments, unsigned)
                                                 : longs == 1 ? va_arg(*arguments, unsigned long)
                                                              : va_arg(*arguments, unsigned long long));
    } else {
        return 0;
    }
    return longs + 1;
}

/* The commonest formats need no printf, which is slow to start. False: this is another format, and nothing was added.
 */
static bool add_plain(struct text *text, const char *format, va_list *arguments) {
    const size_t before = text->length;
    for (const char *mark = strchr(format, '%'); mark != NULL; mark = strchr(format, '%')) {
        text_add_bytes(text, format, (size_t)(mark - format));
        const size_t length = add_conversion(text, mark + 1, arguments);
        if (length == 0) {
            text->length = before;
            return false;
        }
        format = mark + 1 + length;
    }
    text_add_bytes(text, format, strlen(format));
    return true;
}

void text_add(struct text *text, const char *format, ...) {
    assert(format != NULL); /* gcc with the undefined behaviour sanitizer assumes that it may be NULL */
    va_list arguments;
    va_start(arguments, format);
    const bool is_added = add_plain(text, format, &arguments);
    va_end(arguments);
    if (is_added) {
        return;
    }
    reserve(text, 0);
    size_t room = text->capacity - text->length;
    va_start(arguments, format);
    int length = vsnprintf(text->bytes + text->length, room, format, arguments);
    va_end(arguments);
    if (length < 0) {
        text->bytes[text->length] = '\0';
        return; /* this happens only for wide characters that cannot be encoded, and none are printed here */
    }
    if ((size_t)length >= room) {
        reserve(text, (size_t)length);
        va_start(arguments, format);
        vsnprintf(text->bytes + text->length, (size_t)length + 1, format, arguments);
        va_end(arguments);
    }
    text->length += (size_t)length;
}

/* Only LC_CTYPE, so that numbers keep their point. WASI's C library ignores uselocale. */
static void use_utf8_locale(void) {
    if (MB_CUR_MAX == 1) {
        setlocale(LC_CTYPE, "C.UTF-8");
    }
}

bool text_add_utf16(struct text *out, const char *bytes, size_t length) {
    const unsigned char *at = (const unsigned char *)bytes;
    const size_t high = at[0] == 0xff; /* the index of a unit's upper byte */
    use_utf8_locale();
    mbstate_t state = {0};
    bool is_good = length % 2 == 0;
    text_add_bytes(out, "", 0);
    for (size_t i = 2; i < length && is_good; i += 2) {
        char character[MB_LEN_MAX];
        const size_t count = c16rtomb(character, (char16_t)(at[i + high] << 8 | at[i + 1 - high]), &state);
        is_good = count != (size_t)-1 && (count > 0 || i + 2 < length); /* 0: the first half of a pair */
        text_add_bytes(out, character, is_good ? count : 0);
    }
    return is_good;
}

size_t text_next_width(const char **at) {
    char sign[VISIBLE_SIGN_BYTES];
    const size_t hidden = visible_sign(*at, sign);
    if (hidden > 0 || (unsigned char)**at < 0x80) {
        *at += hidden > 0 ? hidden : 1;
        return 1;
    }
    use_utf8_locale();
    wchar_t character;
    const size_t length = mbrtowc(&character, *at, strnlen(*at, 4), &(mbstate_t){0});
    const bool is_utf8 = length <= 4;
    const int width = is_utf8 ? wcwidth(character) : 1;
    *at += is_utf8 ? length : 1;
    return width >= 0 ? (size_t)width : 1;
}

size_t text_width(const char *text) {
    size_t width = 0;
    while (*text != '\0') {
        width += text_next_width(&text);
    }
    return width;
}

int text_field(const char *text, int columns) {
    const int width = (int)text_width(text);
    return (int)strlen(text) + (width < columns ? columns - width : 0);
}

int text_fit(const char *text, int columns) {
    const char *end = text;
    for (const char *at = text; *at != '\0' && (columns -= (int)text_next_width(&at)) >= 0;) {
        end = at;
    }
    return (int)(end - text);
}

void text_place_advance(struct text_place *place, const char *to) {
    for (; place->at < to; place->at++) {
        const char byte = *place->at;
        if (byte == '\r' || byte == '\n') {
            const bool follows_return = byte == '\n' && place->line > 1 && place->at[-1] == '\r';
            place->line += !follows_return;
            place->column = 1;
        } else {
            place->column += ((unsigned char)byte & 0xc0) != 0x80;
        }
    }
}

static bool is_number(const char *cell) {
    char *end;
    strtod(cell, &end);
    return end != cell && *end == '\0';
}

void text_add_csv(struct text *text, const char *cell) {
    struct text visible = {0};
    text_add_visible(&visible, cell);
    bool is_quoted = strpbrk(cell, ",\"") != NULL;
    bool is_formula = cell[0] != '\0' && strchr("=+-@", cell[0]) != NULL && !is_number(cell);
    text_add(text, "%s%s", is_quoted ? "\"" : "", is_formula ? "'" : "");
    for (const char *at = visible.bytes; *at != '\0'; at++) {
        text_add(text, *at == '"' ? "\"\"" : "%c", *at);
    }
    text_add(text, "%s", is_quoted ? "\"" : "");
    text_free(&visible);
}

void text_free(struct text *text) {
    free(text->bytes);
    *text = (struct text){0};
}

/* The length in bytes of the well-formed UTF-8 sequence at `at`, where `left` bytes remain; 0 if there is none (table
 * 3-7 of the Unicode standard). */
static size_t sequence_length(const unsigned char *at, size_t left) {
    unsigned char first = at[0];
    if (first < 0x80) {
        return 1;
    }
    size_t length = first >= 0xc2 && first <= 0xdf   ? 2
                    : (first & 0xf0) == 0xe0         ? 3
                    : first >= 0xf0 && first <= 0xf4 ? 4
                                                     : 0;
    if (length == 0 || length > left) {
        return 0;
    }
    unsigned char low = first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80; /* else the form is overlong */
    /* Higher bytes would encode a surrogate, or a value beyond U+10FFFF. */
    unsigned char high = first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf;
    if (at[1] < low || at[1] > high) {
        return 0;
    }
    for (size_t i = 2; i < length; i++) {
        if ((at[i] & 0xc0) != 0x80) {
            return 0;
        }
    }
    return length;
}

bool text_is_utf8(const char *bytes, size_t length, size_t *at) {
    const unsigned char *start = (const unsigned char *)bytes;
    size_t i = 0;
    while (i < length) {
        size_t step = sequence_length(start + i, length - i);
        if (step == 0) {
            *at = i;
            return false;
        }
        i += step;
    }
    return true;
}

/* Besides what JSON requires, it escapes what YAML and the log of a CI job would not take as it is: invisible
 * characters, and the bracket of "##[". */
static bool needs_json_escape(const char *string, const char *at) {
    char sign[VISIBLE_SIGN_BYTES];
    unsigned char c = (unsigned char)*at;
    return c < 0x20 || c == '"' || c == '\\' || (c >= 0x7f && visible_sign(at, sign) > 0) ||
           (c == '[' && at - string >= 2 && at[-1] == '#' && at[-2] == '#');
}

/* Adds the escape for a character of `length` bytes, at most three. */
static void add_json_escape(struct text *text, const unsigned char *at, size_t length) {
    unsigned c = length == 1 ? at[0] : at[0] & (0x7fU >> length);
    for (size_t i = 1; i < length; i++) {
        c = c << 6 | (at[i] & 0x3fU);
    }
    /* Pairs of a character and the letter that escapes it. */
    static const char short_forms[] = "\"\"\\\\\bb\ff\nn\rr\tt";
    for (size_t i = 0; short_forms[i] != '\0'; i += 2) {
        if ((unsigned char)short_forms[i] == c) {
            text_add_bytes(text, (char[]){'\\', short_forms[i + 1]}, 2);
            return;
        }
    }
    text_add(text, "\\u%04x", c);
}

void text_add_json(struct text *text, const char *string) {
    /* Bytes from `plain` on have not been added yet. */
    const unsigned char *at = (const unsigned char *)string, *plain = at;
    size_t left = strlen(string);
    text_add_bytes(text, "\"", 1);
    while (left > 0) {
        if (*at >= ' ' && *at <= '~' && *at != '"' && *at != '\\' && *at != '[') { /* the usual case */
            at++;
            left--;
            continue;
        }
        size_t length = sequence_length(at, left);
        bool is_escaped = length > 0 && needs_json_escape(string, (const char *)at);
        if (length == 0 || is_escaped) {
            text_add_bytes(text, (const char *)plain, (size_t)(at - plain));
            if (is_escaped) {
                add_json_escape(text, at, length);
            } else {
                text_add_bytes(text, "\xef\xbf\xbd", 3); /* U+FFFD: bytes that are not UTF-8 would not be valid JSON */
                length = 1;
            }
            plain = at + length;
        }
        at += length;
        left -= length;
    }
    text_add_bytes(text, (const char *)plain, (size_t)(at - plain));
    text_add_bytes(text, "\"", 1);
}

void text_add_json_number(struct text *text, double number) {
    if (!(number - number == 0)) {
        text_add(text, "null");
        return;
    }
    double magnitude = number < 0 ? -number : number;
    if (magnitude < 1e15 && (magnitude >= 1 || !__builtin_signbit(number)) && number == (double)(int64_t)number) {
        text_add(text, "%" PRId64, (int64_t)number); /* a shortcut: the search below gives the same result */
        return;
    }
    /* Fifteen digits reproduce any shorter decimal, except for subnormal numbers, which hold fewer digits. */
    char digits[40];
    for (int precision = magnitude < 0x1p-1022 ? 1 : 15; precision <= 17; precision++) {
        snprintf(digits, sizeof digits, "%.*g", precision, number);
        if (strtod(digits, NULL) == number) {
            break;
        }
    }
    text_add(text, "%s", digits);
}

static char fold(char c) {
    return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

static size_t least(size_t a, size_t b) {
    return a < b ? a : b;
}

/* The number of insertions, deletions, changes and swaps of neighbours that turn one word into the other (the optimal
 * string alignment distance). Upper and lower case count as equal. Both words have at most SUGGEST_LONGEST bytes. */
static size_t edit_distance(const char *a, size_t a_length, const char *b, size_t b_length) {
    size_t rows[3][SUGGEST_LONGEST + 1];
    size_t *before = rows[0], *above = rows[1], *row = rows[2];
    for (size_t j = 0; j <= b_length; j++) {
        above[j] = before[j] = j;
    }
    for (size_t i = 1; i <= a_length; i++) {
        row[0] = i;
        for (size_t j = 1; j <= b_length; j++) {
            size_t changed = fold(a[i - 1]) != fold(b[j - 1]);
            row[j] = least(above[j - 1] + changed, least(above[j], row[j - 1]) + 1);
            if (i > 1 && j > 1 && fold(a[i - 1]) == fold(b[j - 2]) && fold(a[i - 2]) == fold(b[j - 1])) {
                row[j] = least(row[j], before[j - 2] + 1);
            }
        }
        size_t *spare = before;
        before = above;
        above = row;
        row = spare;
    }
    return above[b_length];
}

/* The edit distance between a word and a name that it may be a misspelling of; SIZE_MAX if they are too different. */
static size_t distance_to(const char *word, const char *name) {
    size_t length = strlen(word), name_length = strlen(name);
    if (length > SUGGEST_LONGEST || name_length > SUGGEST_LONGEST) {
        return SIZE_MAX;
    }
    size_t distance = edit_distance(word, length, name, name_length);
    bool shares_nothing = distance >= (length > name_length ? length : name_length);
    return distance <= (length < 6 ? 1 : length / 3) && !shares_nothing ? distance : SIZE_MAX;
}

const char *text_suggest(const char *word, const char *const *names, size_t count) {
    size_t best_distance = SIZE_MAX;
    const char *best = NULL;
    for (size_t i = 0; i < count; i++) {
        size_t distance = distance_to(word, names[i]);
        if (distance < best_distance) {
            best_distance = distance;
            best = names[i];
        }
    }
    return best;
}

/* Whether one word contains the other, and the shorter one is long enough to be meaningful. */
static bool is_part(const char *word, const char *name) {
    const size_t least_part = 3;
    return (strlen(word) >= least_part && strstr(name, word) != NULL) ||
           (strlen(name) >= least_part && strstr(word, name) != NULL);
}

size_t text_near(const char *word, const char *const *names, size_t count, const char **near, size_t most) {
    const size_t last = SUGGEST_LONGEST / 3 + 1; /* greater than any distance that distance_to returns */
    size_t found = 0;
    for (size_t distance = 0; distance <= last; distance++) {
        for (size_t i = 0; i < count && found < most; i++) {
            size_t is = distance_to(word, names[i]);
            if (is == SIZE_MAX && is_part(word, names[i])) {
                is = last;
            }
            bool is_new = is == distance;
            for (size_t k = 0; k < found && is_new; k++) {
                is_new = strcmp(near[k], names[i]) != 0;
            }
            if (is_new) {
                near[found++] = names[i];
            }
        }
    }
    return found;
}

bool text_has_word(const char *words, const char *word) {
    size_t length = strlen(word);
    for (const char *at = words; length > 0 && (at = strstr(at, word)) != NULL; at += length) {
        if ((at == words || at[-1] == ' ') && (at[length] == ' ' || at[length] == '\0')) {
            return true;
        }
    }
    return false;
}
