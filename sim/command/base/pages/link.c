#include "sim/command/base/pages/link.h"

#include "sim/base/base64.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/pages/inflate.h"
#include "sim/format/json.h"
#include "sim/scenario/upgrade.h"

#include <stdlib.h>
#include <string.h>

enum { VERSION = 3, PART_COUNT = 4, MOST_CHANGES = 10000, MOST_TEXT_BYTES = 16 << 20 };
enum { PATH, TEXT, CHANGES, PROGRAM };

/* The parts of a link that decide its run. */
struct linked {
    struct text path, text, changes; /* `text` is empty for a bundled scenario; `changes` has a setting on each line */
    bool has_seed;
    uint64_t seed;
};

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

static bool unpack_version_1(const char *fragment, struct linked *linked) {
    char *copy = memory_text(fragment), *parts[PART_COUNT] = {copy, "", ""};
    for (int i = 1; i < PART_COUNT; i++) {
        char *comma = strchr(parts[i - 1], ',');
        if (comma == NULL) {
            break;
        }
        *comma = '\0';
        parts[i] = comma + 1;
    }
    decode_path(parts[PATH]);
    text_add(&linked->path, "%s", parts[PATH]);
    bool is_good = unpack(parts[TEXT], &linked->text) && unpack(parts[CHANGES], &linked->changes);
    free(copy);
    return is_good;
}

static bool take_members(const cJSON *root, struct linked *linked) {
    const cJSON *path = json_get(root, "path"), *text = json_get(root, "text"), *sets = json_get(root, "sets");
    const cJSON *seed = json_get(root, "seed"), *set;
    if (!cJSON_IsString(path) || !cJSON_IsString(text) || (sets != NULL && !cJSON_IsArray(sets)) ||
        (seed != NULL && !cJSON_IsString(seed))) {
        return false;
    }
    text_add(&linked->path, "%s", path->valuestring);
    text_add(&linked->text, "%s", text->valuestring);
    text_add(&linked->changes, "%s", "");
    cJSON_ArrayForEach(set, sets) {
        if (!cJSON_IsString(set)) {
            return false;
        }
        text_add(&linked->changes, "%s\n", set->valuestring);
    }
    const char *digits = seed != NULL ? seed->valuestring : "";
    linked->has_seed = digits[0] != '\0';
    linked->seed = strtoull(digits, NULL, 10);
    return digits[strspn(digits, "0123456789")] == '\0';
}

static bool unpack_object(const char *packed, struct linked *linked) {
    struct text json = {0};
    cJSON *root = unpack(packed, &json) ? cJSON_Parse(json.bytes) : NULL;
    bool is_good = cJSON_IsObject(root) && take_members(root, linked);
    cJSON_Delete(root);
    text_free(&json);
    return is_good;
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

static struct scenario *read_linked(struct linked *linked, uint64_t version, const struct scenario_options *reading,
                                    struct text *errors) {
    struct option_list sets = list_settings(reading, linked->changes.bytes);
    struct scenario_options options = *reading;
    struct scenario *scenario = NULL;
    const char *path = shipped_path(linked->path.bytes);
    options.sets = sets.items;
    options.set_count = sets.count;
    if (linked->has_seed && !reading->has_seed) {
        options.has_seed = true;
        options.seed = linked->seed;
    }
    if (sets.count - reading->set_count > MOST_CHANGES) {
        text_add(errors, "the link has %u changes; expected at most %d\n", sets.count - reading->set_count,
                 MOST_CHANGES);
    } else if (linked->text.length > 0) {
        struct text text = {0};
        upgrade_link_text(version, linked->text.bytes, &text);
        scenario = scenario_parse(text.bytes, text.length, path, &options, errors);
        text_free(&text);
    } else {
        scenario = scenario_read(path, &options, errors);
    }
    free(sets.items);
    return scenario;
}

struct scenario *link_read(const char *link, const struct scenario_options *reading, struct text *errors) {
    const char *fragment = strchr(link, '#') + 1;
    size_t digits = strncmp(fragment, "v=", 2) == 0 ? strspn(fragment + 2, "0123456789") : 0;
    unsigned long long version = digits > 0 ? strtoull(fragment + 2, NULL, 10) : 1;
    struct linked linked = {0};
    struct scenario *scenario = NULL;
    if (version > VERSION) {
        text_add(errors, "the link has format version %llu; expected at most %d: a newer Spacelike can run it\n",
                 version, VERSION);
    } else if (digits == 0 ? unpack_version_1(fragment, &linked)
                           : fragment[2 + digits] == ',' && unpack_object(fragment + 3 + digits, &linked)) {
        scenario = read_linked(&linked, version, reading, errors);
    } else {
        text_add(errors, "the link is damaged: its end may be missing; expected a link copied from a Spacelike page\n");
    }
    if (scenario != NULL) {
        scenario->path = link; /* printed commands contain the link */
    }
    text_free(&linked.path);
    text_free(&linked.text);
    text_free(&linked.changes);
    return scenario;
}

sim_time link_moment(const char *link) {
    const double most_s = 9e9; /* fits into sim_time */
    const char *fragment = strchr(link, '#'), *comma = strchr(fragment, ',');
    struct text json = {0};
    const bool is_packed = strncmp(fragment, "#v=", strlen("#v=")) == 0 && comma != NULL && unpack(comma + 1, &json);
    cJSON *root = is_packed ? cJSON_Parse(json.bytes) : NULL;
    const double seconds = cJSON_GetNumberValue(json_get(root, "at")); /* NAN if it is no number */
    cJSON_Delete(root);
    text_free(&json);
    return seconds >= 0 && seconds < most_s ? (sim_time)(seconds * 1e9 + 0.5) : -1;
}
