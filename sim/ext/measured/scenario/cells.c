#include "sim/ext/measured/scenario/cells.h"

#include <stdbool.h>
#include <string.h>

static const char digits[] = "0123456789";

char cells_decimal_mark(const char *text) {
    size_t length = strspn(text, "0123456789.,' "), first = strcspn(text, ".,"), last = first;
    if (first >= length) {
        return 0;
    }
    for (size_t i = first; i < length; i++) {
        last = text[i] == '.' || text[i] == ',' ? i : last;
    }
    if (last > first && text[last] == text[first]) { /* only the mark between thousands occurs twice */
        return text[last] == '.' ? ',' : '.';
    }
    const char *end = text + last + 1 + strspn(text + last + 1, digits);
    bool may_group = last == first && first >= 1 && first <= 3 && text[0] != '0' && end == text + last + 4 &&
                     *end != 'e' && *end != 'E';
    return (char)(may_group ? 0 : text[last]);
}

void cells_plain_number(const char *text, char mark, char plain[CELL_BYTES]) {
    size_t length = 0;
    bool has_mark = false;
    for (const char *at = text; *at != '\0' && length + 1 < CELL_BYTES; at++) {
        bool groups = at > text && !has_mark && *at != mark && strchr(".,' ", *at) != NULL &&
                      strchr(digits, at[-1]) != NULL && strspn(at + 1, digits) == 3;
        has_mark = has_mark || *at == mark;
        if (!groups) {
            plain[length++] = (char)(*at == mark ? '.' : *at);
        }
    }
    plain[length] = '\0';
}
