#include "sim/run/script/pattern.h"

#include <ctype.h>
#include <string.h>

#define ARROW "→"

static bool begins_with_signs(const char *text, const char *signs) {
    return strncmp(text, signs, strlen(signs)) == 0;
}

static size_t length_of_word(const char *at) {
    size_t length = 0;
    while (isalnum((unsigned char)at[length]) || at[length] == '_' || at[length] == '/' ||
           ((unsigned char)at[length] >= 0x80 && !begins_with_signs(at + length, ARROW))) {
        length++;
    }
    return length;
}

void pattern_add_tokens(const char *text, struct text *out) {
    for (const char *at = text + strspn(text, " \t"); *at != '\0' && *at != '\n'; at += strspn(at, " \t")) {
        const bool is_typed_arrow = begins_with_signs(at, "->");
        size_t length = length_of_word(at);
        if (is_typed_arrow) {
            length = strlen("->");
        } else if (begins_with_signs(at, ARROW)) {
            length = strlen(ARROW);
        } else if (begins_with_signs(at, "[...,")) { /* transcripts shorten a list like this */
            length = strlen("[...");
        } else if (length == 0) {
            length = begins_with_signs(at, PATTERN_GAP) ? strlen(PATTERN_GAP) : 1;
        }
        text_add_bytes(out, " ", 1);
        text_add_bytes(out, is_typed_arrow ? ARROW : at, is_typed_arrow ? strlen(ARROW) : length);
        at += length;
    }
    text_add_bytes(out, " ", 1);
}

bool pattern_matches(const char *text, const char *pattern) {
    struct text line = {0}, wanted = {0};
    pattern_add_tokens(text, &line);
    pattern_add_tokens(pattern, &wanted);
    const char *at = line.bytes;
    for (char *piece = wanted.bytes, *gap; piece != NULL && at != NULL; piece = gap) {
        gap = strstr(piece, " " PATTERN_GAP " ");
        if (gap != NULL) {
            gap[1] = '\0';
            gap += strlen(" " PATTERN_GAP);
        }
        at = strstr(at, piece);
        at = at != NULL ? at + strlen(piece) - 1 : NULL; /* the last space also begins the next piece */
    }
    const bool matches = at != NULL;
    text_free(&line);
    text_free(&wanted);
    return matches;
}
