#include "sim/command/base/written_scenario.h"

#include "sim/base/hash.h"
#include "sim/format/file.h"
#include "sim/format/json.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define MARK_BEGINS ",\n  \"let\": {\"checksum_as_written\": \""

/* `members` is a scenario's text up to the end of its last member. */
static void add_marked(const char *members, size_t length, struct text *out) {
    text_add_bytes(out, members, length);
    text_add(out, MARK_BEGINS "%016" PRIx64 "\"}\n}\n", hash_bytes(members, length));
}

void written_scenario_mark(const struct text *scenario, struct text *out) {
    const char *end = strrchr(scenario->bytes, '}');
    assert(end != NULL && end > scenario->bytes);
    add_marked(scenario->bytes, (size_t)(end - scenario->bytes) - (end[-1] == '\n' ? 1 : 0), out);
}

/* Writes the file as the program would have written it. */
static void write_again(const struct text *file, const char *mark, struct text *out) {
    if (mark != NULL) {
        add_marked(file->bytes, (size_t)(mark - file->bytes), out);
        return;
    }
    cJSON *tree = cJSON_Parse(file->bytes);
    if (json_get(tree, "systems") != NULL) {
        json_print(tree, out);
        text_add(out, "%s", file->bytes[file->length - 1] == '\n' ? "\n" : "");
    }
    cJSON_Delete(tree);
}

enum written_origin written_scenario_origin(const char *path) {
    struct text file = {0}, again = {0};
    enum written_origin origin = WRITTEN_BY_HAND;
    if (file_read_bytes(path, JSON_MOST_BYTES, &file)) {
        const char *mark = strstr(file.bytes, MARK_BEGINS);
        write_again(&file, mark, &again);
        if (again.bytes != NULL && again.length == file.length && memcmp(again.bytes, file.bytes, file.length) == 0) {
            origin = mark != NULL ? WRITTEN_UNCHANGED : WRITTEN_UNMARKED;
        }
    }
    text_free(&file);
    text_free(&again);
    return origin;
}
