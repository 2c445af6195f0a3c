#include "sim/command/base/link.h"

#include "sim/base/base64.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/inflate.h"

#include <stdlib.h>
#include <string.h>

enum { PART_COUNT = 4, MOST_CHANGES = 1024, MOST_TEXT_BYTES = 16 << 20 };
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

/* Appends the settings of the command line to the lines of `changes`. */
static struct scenario_options with_changes(const struct scenario_options *reading, char *changes,
                                            const char *sets[MOST_CHANGES]) {
    struct scenario_options options = *reading;
    options.sets = sets;
    options.set_count = 0;
    for (char *line = strtok(changes, "\n"); line != NULL && options.set_count < MOST_CHANGES;
         line = strtok(NULL, "\n")) {
        sets[options.set_count++] = line;
    }
    for (uint32_t i = 0; i < reading->set_count && options.set_count < MOST_CHANGES; i++) {
        sets[options.set_count++] = reading->sets[i];
    }
    return options;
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
        const char *sets[MOST_CHANGES];
        struct scenario_options options = with_changes(reading, changes.bytes, sets);
        scenario = text.length > 0 ? scenario_parse(text.bytes, text.length, parts[PATH], &options, errors)
                                   : scenario_read(shipped_path(parts[PATH]), &options, errors);
    }
    if (scenario != NULL) {
        scenario->path = link; /* printed commands contain the link */
    }
    text_free(&text);
    text_free(&changes);
    free(copy);
    return scenario;
}
