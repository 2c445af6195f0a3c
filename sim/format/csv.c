#include "sim/format/csv.h"

#include <string.h>

char table_separator(const char *line) {
    static const char separators[] = ",;\t";
    for (const char *separator = separators; *separator != '\0'; separator++) {
        if (strchr(line, *separator) != NULL) {
            return *separator;
        }
    }
    return ' ';
}

/* Splits off the next field of a line in place, without its quotes and the spaces around it; NULL at the end of the
 * line. */
static char *next_field(char **at, char separator) {
    const char ends[] = {separator, separator == ' ' ? '\t' : '\0', '\0'};
    if (**at == '\0') {
        return NULL;
    }
    const char *blank = separator == '\t' ? " " : " \t";
    char *field = *at + strspn(*at, blank), *end = field + strcspn(field, ends), *close;
    if (*field == '"' && (close = strchr(field + 1, '"')) != NULL) {
        field++;
        end = close + 1 + strcspn(close + 1, ends);
        *close = '\0';
    }
    *at = *end == '\0' ? end : end + 1;
    *end = '\0';
    size_t length = strlen(field);
    while (length > 0 && strchr(blank, field[length - 1]) != NULL) {
        field[--length] = '\0';
    }
    return field;
}

char *table_next_line(char **at) {
    char *line = *at;
    if (*line == '\0') {
        return NULL;
    }
    size_t length = strcspn(line, "\r\n");
    *at = line + length + (line[length] == '\r' && line[length + 1] == '\n' ? 2 : line[length] != '\0');
    line[length] = '\0';
    return line;
}

bool table_is_empty(const char *line) {
    line += strspn(line, " ");
    return line[strspn(line, ",; \t")] == '\0' || *line == '#' || *line == '%';
}

uint32_t table_fields(char *line, char separator, const char *fields[TABLE_MOST_COLUMNS]) {
    uint32_t count = 0;
    for (size_t length = strlen(line); separator == ' ' && length > 0 && strchr(" \t", line[length - 1]) != NULL;) {
        line[--length] = '\0';
    }
    for (uint32_t i = 0; i < TABLE_MOST_COLUMNS; i++) {
        fields[i] = next_field(&line, separator);
        count += fields[i] != NULL;
    }
    return count;
}
