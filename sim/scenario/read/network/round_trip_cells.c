#include "sim/scenario/read/network/round_trip_cells.h"

#include "sim/base/memory.h"
#include "sim/format/csv.h"
#include "sim/scenario/read/network/round_trip_pings.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_NUMBER_BYTES = 48, MOST_WORD_BYTES = 16 };
#define DIGITS "0123456789"

/* ---- Words ---- */

static bool is_in_word(char sign) {
    const unsigned char byte = (unsigned char)sign;
    return byte >= 0x80 || (byte >= '0' && byte <= '9') || ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z');
}

bool trip_text_has(const char *text, const char *words) {
    while (*text != '\0') {
        char word[MOST_WORD_BYTES] = "";
        for (size_t length = 0; is_in_word(*text); text++, length++) {
            if (length < sizeof word - 1) {
                word[length] = (char)(*text >= 'A' && *text <= 'Z' ? *text | 0x20 : *text);
            }
        }
        if (word[0] != '\0' && text_has_word(words, word)) {
            return true;
        }
        text += *text != '\0';
    }
    return false;
}

/* "us" and "s" alone are parts of too many names and sentences. */
sim_time trip_text_unit(const char *text) {
    const char *last = strrchr(text, '_');
    if (trip_text_has(text, "ms msec millis milliseconds")) {
        return SIM_MILLISECOND;
    }
    if (trip_text_has(text, "µs μs usec micros microseconds") || strstr(text, "(us)") != NULL ||
        strcmp(last != NULL ? last + 1 : text, "us") == 0) {
        return SIM_MICROSECOND;
    }
    if (trip_text_has(text, "sec seconds") || strstr(text, "(s)") != NULL ||
        strcmp(last != NULL ? last + 1 : text, "s") == 0) {
        return SIM_SECOND;
    }
    return trip_text_has(text, "ns nanoseconds") ? 1 : 0;
}

bool trip_text_is_one_way(const char *text, bool otherwise) {
    if (trip_text_has(text, "rtt round roundtrip")) {
        return false;
    }
    return otherwise || trip_text_has(text, "oneway owd") ||
           (trip_text_has(text, "one 1") && trip_text_has(text, "way"));
}

/* ---- One cell ---- */

/* Markdown's bold, italics and code: **name**, _name_ and `name`. */
static char *strip_emphasis(char *text) {
    size_t length = strlen(text);
    while (length > 2 && strchr("*_`", text[0]) != NULL && text[length - 1] == text[0]) {
        text[length - 1] = '\0';
        text++;
        length -= 2;
    }
    return text;
}

/* Without the spaces around it; the no-break and thin spaces of web pages become plain ones. */
static char *tidy_text(struct arena *arena, const char *text, size_t length) {
    static const char *const spaces[] = {"\t", "\u00a0", "\u2009", "\u202f", "\u200b", "\ufeff"};
    char *tidy = arena_alloc(arena, length + 1), *to = tidy;
    for (const char *at = text; at<text + length; to += to> tidy || *to != ' ') {
        size_t space = 0;
        for (size_t i = 0; i < sizeof spaces / sizeof spaces[0]; i++) {
            space = strncmp(at, spaces[i], strlen(spaces[i])) == 0 ? strlen(spaces[i]) : space;
        }
        *to = (char)(space > 0 ? ' ' : *at);
        at += space > 0 ? space : 1;
    }
    while (to > tidy && to[-1] == ' ') {
        to--;
    }
    *to = '\0';
    return strip_emphasis(tidy);
}

/* "1,234" may be a thousand or one, unless semicolons between the cells show that the comma is the decimal sign. */
static void read_number(struct trip_cell *cell, char separator) {
    char number[MOST_NUMBER_BYTES], error[160], *end = NULL;
    const char *text = cell->text + (cell->text[0] == '+');
    const size_t length = strlen(text), whole = strspn(text, DIGITS);
    const bool has_comma = text[whole] == ',';
    if (length >= sizeof number ||
        (has_comma && separator != ';' && whole > 0 && text[0] != '0' && strspn(text + whole + 1, DIGITS) == 3)) {
        return;
    }
    memcpy(number, text, length + 1);
    if (has_comma) {
        number[whole] = '.';
    }
    if (whole > 0 && units_read_duration(number, &cell->time, error, sizeof error)) {
        cell->kind = TRIP_TIME;
    } else if ((whole > 0 || number[0] == '.') && strspn(number, DIGITS ".eE+-") == length) {
        cell->number = strtod(number, &end);
        cell->kind = *end == '\0' ? TRIP_NUMBER : TRIP_TEXT;
    }
}

static struct trip_cell cell_of_text(const char *text, char separator) {
    struct trip_cell cell = {.kind = TRIP_TEXT, .text = text};
    char error[160];
    if (text[strspn(text, "-:")] == '\0' || text_has_word("– — n/a N/A NA #N/A NaN nan null NULL None", text)) {
        cell.kind = TRIP_BLANK;
    } else if (text[0] != '-' && units_read_duration(text, &cell.time, error, sizeof error)) {
        cell.kind = TRIP_TIME;
    } else {
        read_number(&cell, separator);
    }
    return cell;
}

bool trip_cell_fail(const struct trip_grid *grid, const struct trip_cell *cell, const char *expected) {
    struct reader *reader = grid->reader;
    if (cell->item == NULL) {
        char shown[80];
        cJSON *text = cJSON_CreateString(cell->text);
        problems_add(&reader->source->problems, grid->file, cell->line, cell->column, "%s: found %s; expected %s",
                     reader->path, json_show(text, shown, sizeof shown), expected);
        cJSON_Delete(text);
        return false;
    }
    const size_t mark = reader_enter_element(reader, cell->line);
    reader_enter_element(reader, cell->column);
    reader_fail_expected(reader, cell->item, expected);
    reader_leave(reader, mark);
    return false;
}

/* ---- Arrays ---- */

static struct trip_cell cell_of_item(struct arena *arena, const cJSON *item) {
    if (cJSON_IsString(item)) {
        return cell_of_text(tidy_text(arena, item->valuestring, strlen(item->valuestring)), ',');
    }
    if (cJSON_IsNumber(item) && item->valuedouble >= 0) {
        return (struct trip_cell){.kind = TRIP_NUMBER, .text = "", .number = item->valuedouble};
    }
    return (struct trip_cell){.kind = cJSON_IsNull(item) ? TRIP_BLANK : TRIP_TEXT, .text = ""};
}

static bool read_arrays(struct trip_grid *grid, const cJSON *item) {
    struct reader *reader = grid->reader;
    struct arena *arena = &reader->source->arena;
    const cJSON *row, *value;
    grid->rows = arena_alloc(arena, ((size_t)cJSON_GetArraySize(item) + 1) * sizeof *grid->rows);
    cJSON_ArrayForEach(row, item) {
        if (!cJSON_IsArray(row)) {
            const size_t mark = reader_enter_element(reader, grid->row_count);
            reader_fail_expected(reader, row, "a row, such as [\"us-east-1\", \"eu-west-1\", \"68ms\"]");
            reader_leave(reader, mark);
            return false;
        }
        struct trip_cell *cells = arena_alloc(arena, ((size_t)cJSON_GetArraySize(row) + 1) * sizeof *cells);
        uint32_t count = 0;
        cJSON_ArrayForEach(value, row) {
            cells[count] = cell_of_item(arena, value);
            cells[count].item = value;
            cells[count].line = grid->row_count;
            cells[count].column = count;
            count++;
        }
        grid->rows[grid->row_count++] = (struct trip_row){cells, count};
    }
    return true;
}

/* ---- Files ---- */

/* A title or a decimal comma may put a comma on any line, so the rarer separators come first. ' ': white space. */
static char find_separator(const char *text) {
    static const char separators[] = "\t;|,";
    uint32_t lines[sizeof separators] = {0}, most = 0;
    for (const char *line = text; *line != '\0'; line += strspn(line, "\r\n")) {
        const size_t length = strcspn(line, "\r\n");
        for (size_t i = 0; separators[i] != '\0' && *line != '#'; i++) {
            lines[i] += length > 1 && memchr(line, separators[i], length - (i == 0)) != NULL;
            most = lines[i] > most ? lines[i] : most;
        }
        line += length;
    }
    for (size_t i = 0; separators[i] != '\0'; i++) {
        if (2 * lines[i] > most) {
            return separators[i];
        }
    }
    return ' ';
}

/* Returns the number of cells, up to `room`. Between blanks, "68 ms" is one cell. */
static uint32_t take_cells(struct arena *arena, const struct csv_row *row, char separator, struct text_place *place,
                           struct trip_cell *cells, uint32_t room) {
    const uint32_t width = separator == ' ' ? row->count : row->width;
    uint32_t count = 0;
    for (uint32_t i = 0; i < width && count < room; i++, count++) {
        const char *text = row->cells[i].text;
        text_place_advance(place, row->cells[i].at);
        if (separator == ' ' && strspn(text, DIGITS) > 0 && strcmp(csv_text(row, i + 1), "ms") == 0) {
            text = arena_format(arena, "%s %s", text, row->cells[++i].text);
        }
        cells[count] = cell_of_text(tidy_text(arena, text, strlen(text)), separator);
        cells[count].line = place->line;
        cells[count].column = place->column;
    }
    return count;
}

static bool is_empty_or_rule(const char *line) {
    const bool is_rule = strstr(line, "---") != NULL && line[strspn(line, "-:|+ \t")] == '\0';
    return is_rule || line[strspn(line, ",;|\" \t\x1a")] == '\0';
}

static bool read_file(struct trip_grid *grid, const cJSON *item) {
    struct reader *reader = grid->reader;
    struct arena *arena = &reader->source->arena;
    char *content = reader_file(reader, item, "a file with a table of round trips", &grid->file);
    const bool may_have_pings = content != NULL && strlen(content) <= TRIP_FILE_MOST_BYTES;
    const char *text = may_have_pings ? round_trip_pings_rewrite(grid, item, content) : content;
    if (text == NULL) {
        free(content);
        return false;
    }
    const size_t length = strlen(text);
    const uint32_t room = length < TRIP_FILE_MOST_CELLS ? (uint32_t)length + 2 : TRIP_FILE_MOST_CELLS + 1;
    const char separator = length <= TRIP_FILE_MOST_BYTES ? find_separator(text) : ' ';
    struct trip_cell *cells = arena_alloc(arena, room * sizeof *cells);
    uint32_t used = length <= TRIP_FILE_MOST_BYTES ? 0 : room;
    grid->rows = arena_alloc(arena, room * sizeof *grid->rows);
    struct text_place place = {text, 1, 1};
    struct csv_row row = {.takes_single_quotes = true};
    for (const char *at = text; used < room && *at != '\0' && row.open_quote == NULL;) {
        char *line = memory_part(at, strcspn(at, "\r\n"));
        if (line[0] == '#') {
            grid->comment_unit = grid->comment_unit != 0 ? grid->comment_unit : trip_text_unit(line);
            grid->comment_says_one_way = trip_text_is_one_way(line, grid->comment_says_one_way);
        }
        if (line[0] == '#' || is_empty_or_rule(line)) {
            at += strlen(line);
            at += *at != '\0';
        } else {
            csv_read_row(&at, separator, &row);
            const uint32_t count = take_cells(arena, &row, separator, &place, cells + used, room - used);
            grid->rows[grid->row_count] = (struct trip_row){cells + used, count};
            grid->row_count += count > 0;
            used += count;
        }
        free(line);
    }
    const bool is_closed = row.open_quote == NULL;
    csv_row_free(&row);
    free(content);
    if (!is_closed) {
        problems_add(&reader->source->problems, grid->file, place.line, place.column, "%s: " CSV_OPEN_QUOTE,
                     reader->path);
        return false;
    }
    return used < room || reader_fail(reader, item, "the table is too large; expected at most %d MiB and %d cells",
                                      TRIP_FILE_MOST_BYTES >> 20, TRIP_FILE_MOST_CELLS);
}

bool trip_grid_read(struct reader *reader, const cJSON *item, struct trip_grid *grid) {
    *grid = (struct trip_grid){.reader = reader};
    if (cJSON_IsString(item)) {
        return read_file(grid, item);
    }
    return cJSON_IsArray(item) ? read_arrays(grid, item)
                               : reader_fail_expected(reader, item, "an array of rows, or the name of a CSV file");
}
