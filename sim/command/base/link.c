#include "sim/command/base/link.h"

#include "sim/base/base64.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/inflate.h"

#include <stdlib.h>
#include <string.h>

enum { PART_COUNT = 4, MOST_CHANGES = 10000, MOST_TEXT_BYTES = 16 << 20 };
enum { PATH, TEXT, CHANGES, PROGRAM };

bool is_link(const char *operand) {
    return strstr(operand, "://") != NULL && strchr(operand, '#') != NULL;
}

/* ---- Unpacking ---- */

static bool unpack(const char *part, struct text *out) {
    size_t length = strlen(part);
    struct text packed = {.bytes = memory_new(length + 1, 1)};
    text_add(out, "%s", "");
    bool is_good = length == 0 || (base64_decode(part, length, "-_", packed.bytes, &packed.length) &&
                                   inflate_text(&packed, MOST_TEXT_BYTES, out));
    text_free(&packed);
    return is_good;
}

/* "%2F" becomes "/". */
static void decode_path(char *path) {
    char *to = path;
    for (const char *from = path; *from != '\0'; from++) {
        char code[3] = {from[0] == '%' ? from[1] : '\0', from[0] == '%' && from[1] != '\0' ? from[2] : '\0'}, *end;
        long letter = strtol(code, &end, 16);
        bool is_coded = code[0] != '\0' && code[1] != '\0' && *end == '\0' && letter > 0;
        *to++ = is_coded ? (char)letter : *from;
        from += is_coded ? 2 : 0;
    }
    *to = '\0';
}

/* ---- Reading ---- */

/* The lines of `changes`, followed by the settings of the command line. The caller frees the array. */
static struct option_list list_settings(const struct scenario_options *reading, char *changes) {
    struct option_list sets = {0};
    for (char *line = strtok(changes, "\n"); line != NULL; line = strtok(NULL, "\n")) {
        sets.items = memory_grow(sets.items, sets.count, sizeof *sets.items);
        sets.items[sets.count++] = line;
    }
    for (uint32_t i = 0; i < reading->set_count; i++) {
        sets.items = memory_grow(sets.items, sets.count, sizeof *sets.items);
        sets.items[sets.count++] = reading->sets[i];
    }
    return sets;
}

static struct scenario *read_parts(char *path, const struct text *text, char *changes,
                                   const struct scenario_options *reading, struct text *errors) {
    struct option_list sets = list_settings(reading, changes);
    struct scenario_options options = *reading;
    struct scenario *scenario = NULL;
    options.sets = sets.items;
    options.set_count = sets.count;
    if (sets.count - reading->set_count > MOST_CHANGES) {
        text_add(errors, "the link has %u changes; expected at most %d\n", sets.count - reading->set_count,
                 MOST_CHANGES);
    } else {
        scenario = text->length > 0 ? scenario_parse(text->bytes, text->length, path, &options, errors)
                                    : scenario_read(shipped_path(path), &options, errors);
    }
    free(sets.items);
    return scenario;
}

struct scenario *link_read(const char *link, const struct scenario_options *reading, struct text *errors) {
    char *copy = memory_text(strchr(link, '#') + 1), *parts[PART_COUNT] = {copy, "", ""};
    struct text text = {0}, changes = {0};
    struct scenario *scenario = NULL;
    for (int i = 1; i < PART_COUNT; i++) {
        char *comma = strchr(parts[i - 1], ',');
        if (comma == NULL) {
            break;
        }
        *comma = '\0';
        parts[i] = comma + 1;
    }
    decode_path(parts[PATH]);
    if (!unpack(parts[TEXT], &text) || !unpack(parts[CHANGES], &changes)) {
        text_add(errors, "the link is damaged: its end may be missing; expected a link copied from a Spacelike page\n");
    } else {
        scenario = read_parts(parts[PATH], &text, changes.bytes, reading, errors);
    }
    if (scenario != NULL) {
        scenario->path = link; /* printed commands contain the link */
    }
    text_free(&text);
    text_free(&changes);
    free(copy);
    return scenario;
}
