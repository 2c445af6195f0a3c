#include "sim/scenario/read/network/round_trip_pings.h"

#include "sim/format/csv.h"
#include "sim/scenario/read/warnings.h"

#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"
#define SEPARATORS " \t:,;|\""
#define OWN_REGION_MS 2.0 /* no two regions are this close */

/* ---- A summary ---- */

struct summary {
    const char *start, *end; /* with its heading and its unit; NULL: the text has none */
    const char *average;     /* ms */
    int average_length;
};

/* The length of a number such as "70.5"; 0: there is none. Ping always prints decimals, and a date has none. */
static size_t decimal_length(const char *at) {
    const size_t whole = strspn(at, DIGITS);
    const size_t decimals = whole > 0 && at[whole] == '.' ? strspn(at + whole + 1, DIGITS) : 0;
    return decimals > 0 ? whole + 1 + decimals : 0;
}

/* Linux, BSD and BusyBox each have a heading of their own. */
static const char *skip_heading(const char *at) {
    static const char *const headings[] = {
        "rtt min/avg/max/mdev = ", "round-trip min/avg/max/stddev = ", "round-trip min/avg/max = "};
    for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++) {
        if (strncmp(at, headings[i], strlen(headings[i])) == 0) {
            return at + strlen(headings[i]);
        }
    }
    return at;
}

static struct summary find_summary(const char *text) {
    for (const char *start = text; *start != '\0'; start += strspn(start, DIGITS) > 0 ? strspn(start, DIGITS) : 1) {
        struct summary found = {.start = start};
        const char *at = skip_heading(start);
        uint32_t numbers = 0;
        for (size_t length = decimal_length(at); length > 0; length = *at == '/' ? decimal_length(++at) : 0) {
            if (++numbers == 2) {
                found.average = at;
                found.average_length = (int)length;
            }
            at += length;
        }
        if (numbers == 3 || numbers == 4) {
            found.end = strncmp(at, " ms", 3) == 0 ? at + 3 : strncmp(at, "ms", 2) == 0 ? at + 2 : at;
            return found;
        }
        start = numbers > 0 ? at - 1 : start;
    }
    return (struct summary){.start = NULL};
}

/* ---- Pings from one source ---- */

struct ping {
    const char *target; /* NULL: the line has no summary */
    struct summary summary;
};

/* The only word of a line beside its summary; "": there is none. NULL: there are several. */
static const char *find_target(struct arena *arena, const char *line, const struct summary *summary) {
    const char *rest = arena_format(arena, "%.*s %s", (int)(summary->start - line), line, summary->end);
    const char *word = rest + strspn(rest, SEPARATORS);
    const size_t length = strcspn(word, SEPARATORS);
    const bool is_alone = word[length + strspn(word + length, SEPARATORS)] == '\0';
    return is_alone ? arena_format(arena, "%.*s", (int)length, word) : NULL;
}

/* Fills a ping for each line. Returns false if a summary has more than its target beside it, or not even that. */
static bool read_pings(struct arena *arena, char *const *lines, uint32_t count, struct ping *pings) {
    const char *announced = ""; /* by "--- eu-west-1 ping statistics ---" */
    for (uint32_t i = 0; i < count; i++) {
        if (strncmp(lines[i], "--- ", 4) == 0 && strstr(lines[i], " ping statistics") != NULL) {
            announced = arena_format(arena, "%.*s", (int)strcspn(lines[i] + 4, " "), lines[i] + 4);
        }
        pings[i].summary = find_summary(lines[i]);
        if (pings[i].summary.start == NULL || lines[i][0] == '#') {
            continue;
        }
        const char *target = find_target(arena, lines[i], &pings[i].summary);
        if (target == NULL || (target[0] == '\0' && announced[0] == '\0')) {
            return false;
        }
        pings[i].target = target[0] != '\0' ? target : announced;
        announced = "";
    }
    return true;
}

static bool write_rows(const struct trip_grid *grid, const cJSON *item, const struct ping *pings, uint32_t count,
                       struct text *out) {
    const struct ping *own = NULL;
    uint32_t near = 0, first_line = 0;
    for (uint32_t i = count; i-- > 0;) {
        first_line = pings[i].target != NULL ? i + 1 : first_line;
        if (pings[i].target != NULL && strtod(pings[i].summary.average, NULL) < OWN_REGION_MS) {
            own = &pings[i];
            near++;
        }
    }
    if (near != 1) {
        problems_add(&grid->reader->source->problems, grid->file, first_line, 1,
                     "%s: found pings that name only their target, %u of them below %.0f ms; expected one such ping to "
                     "the source's own region, or rows of from, to and the summary",
                     grid->reader->path, near, OWN_REGION_MS);
        return false;
    }
    warn_of_no_effect(
        grid->reader, item,
        "reading the pings as sent from \"%.100s\", the only target below %.0f ms; state that with rows of "
        "from, to and the summary",
        own->target, OWN_REGION_MS);
    for (const struct ping *it = pings; it < pings + count; it++) {
        if (it->target != NULL) {
            text_add(out, "%s,%s,%.*sms", own->target, it->target, it->summary.average_length, it->summary.average);
        }
        text_add(out, "\n");
    }
    return true;
}

/* ---- Summaries in the cells of a table ---- */

static void write_averages(const char *line, struct text *out) {
    for (struct summary it = find_summary(line); it.start != NULL; it = find_summary(line)) {
        const bool follows_colon = it.start > line && it.start[-1] == ':', precedes_colon = *it.end == ':';
        text_add(out, "%.*s%s%.*sms%s", (int)(it.start - line) - follows_colon, line, follows_colon ? " " : "",
                 it.average_length, it.average, precedes_colon ? " " : "");
        line = it.end + precedes_colon;
    }
    text_add(out, "%s\n", line);
}

char *round_trip_pings_rewrite(const struct trip_grid *grid, const cJSON *item, char *text) {
    struct arena *arena = &grid->reader->source->arena;
    if (find_summary(text).start == NULL) {
        return text;
    }
    char **lines = NULL;
    uint32_t count = 0, capacity = 0;
    bool has_summary = false;
    for (char *line = csv_next_line(&text); line != NULL; line = csv_next_line(&text)) {
        lines = (char **)arena_array_reserve(arena, (void *)lines, count, &capacity, sizeof *lines);
        lines[count++] = line;
        has_summary = has_summary || (line[0] != '#' && find_summary(line).start != NULL);
    }
    struct ping *pings = arena_alloc(arena, (count + 1) * sizeof *pings);
    struct text out = {0};
    bool is_good = true;
    if (has_summary && read_pings(arena, lines, count, pings)) {
        is_good = write_rows(grid, item, pings, count, &out);
    } else {
        for (uint32_t i = 0; i < count; i++) {
            write_averages(lines[i], &out);
        }
    }
    char *table = is_good ? arena_format(arena, "%s", out.bytes) : NULL;
    text_free(&out);
    return table;
}
