/* The complete text of a scenario: the file, those that it extends, the values set on the command line, and "let".
 *
 * Merging: objects merge by key; arrays and scalars replace; null removes a key of the base. If a value has one of
 * several kinds (a distribution, arrivals, a choice of keys), another kind replaces the base's. */
#ifndef SIM_SCENARIO_SOURCE_H
#define SIM_SCENARIO_SOURCE_H

#include "sim/format/json.h"
#include "sim/spacelike.h"

enum { SOURCE_MOST_FILES = 32 };

/* A key that the author has written under its old name. */
struct renamed_key {
    int place; /* of its item */
    const char *written, *name;
};

struct source {
    struct arena arena; /* for data that is needed only while reading */
    struct problems problems;
    struct json_places places;
    struct renamed_key *renamed;
    uint32_t renamed_count, renamed_capacity;
    cJSON *tree;                /* the merged tree, without "extends"; source_apply_let also removes "let" */
    bool is_from_file;          /* false: the caller gave the text */
    cJSON *designs;             /* the "designs", once designs_choose has taken them out of the tree; NULL: none */
    uint32_t design;            /* index of the chosen one */
    struct script_file *script; /* the lines of a file NAME.steps; NULL: the text is JSON */
};

void source_init(struct source *source);
void source_free(struct source *source);

/* Reads a file into the source's arena, NUL-terminated. Text in UTF-16 or with a byte order mark is converted to plain
 * UTF-8. On failure, returns NULL with the reason in `error`. */
char *source_read_file(struct source *source, const char *path, size_t *length, const char **error);

/* From now on, `watcher` hears of each file that a scenario names, before it is read: bases, latencies, traces, graphs.
 */
void source_watch_named_files(void (*watcher)(const char *path));
void source_announce_named_file(const char *path);

/* `path`, relative to the folder of `file`. */
const char *source_path(struct source *source, const char *file, const char *path);

/* Each function returns false if it added problems. */
bool source_load(struct source *source, const char *path, const char *text, size_t length);
/* The same for a copy of a tree. Its problems have no line and column. */
bool source_load_tree(struct source *source, const char *path, const cJSON *root, bool is_resolved);
bool source_apply_set(struct source *source, const char *option, const char *setting); /* "--set", "path=value" */
/* Applies "path=value" from the time `from` on. The setting must be one that may change during a run. "faults=[...]"
 * adds to the existing faults. */
bool source_apply_change(struct source *source, const char *change, sim_time from);
bool source_apply_let(struct source *source);

void source_merge(cJSON *base, cJSON *over); /* moves the members of `over` into `base` */

/* The value at `path`, a path as for --set. If there is none, returns the last value on the way to it. */
const cJSON *source_follow_path(const cJSON *tree, const char *path, bool *is_found);

#endif
