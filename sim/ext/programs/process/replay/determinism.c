#define _GNU_SOURCE
#include "sim/ext/programs/process/replay/determinism.h"

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/process/host.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_NODES = 1024 };

/* Lines that a node's program has written in one run, but not yet in the other. */
struct twin {
    char *node;
    const void *ahead; /* the run that wrote these lines */
    char **lines;
    size_t first, count, capacity;
};

static struct {
    struct twin nodes[MOST_NODES];
    size_t count;
    bool is_on, has_differed;
} twins;

void twins_watch(bool is_on) {
    twins.is_on = is_on;
}

bool twins_are_watched(void) {
    return twins.is_on && !twins.has_differed;
}

static struct twin *twin_of(const char *node) {
    for (size_t i = 0; i < twins.count; i++) {
        if (strcmp(twins.nodes[i].node, node) == 0) {
            return &twins.nodes[i];
        }
    }
    if (twins.count == MOST_NODES) {
        return NULL;
    }
    twins.nodes[twins.count].node = strdup(node);
    return &twins.nodes[twins.count++];
}

static void keep(struct twin *twin, const char *line, size_t length) {
    if (twin->count == twin->capacity) {
        twin->capacity = twin->capacity * 2 + 16;
        twin->lines = memory_resize(twin->lines, twin->capacity, sizeof *twin->lines);
    }
    twin->lines[twin->count++] = strndup(line, length);
}

static const char *cause_of(unsigned doubts) {
    return (doubts & PROCESS_WAS_INTERRUPTED) != 0
               ? "one of its threads used up its time slice, and another thread took over: their order depends on the "
                 "machine's speed"
           : (doubts & PROCESS_WAITED_OUTSIDE) != 0
               ? "it waited for something that is not simulated, such as a lock on a file or another program"
               : "it may use something that differs between two processes, such as addresses in memory, the names of "
                 "threads, the processor's random numbers, or files outside its folder";
}

static void note(const char *node, const char *first, const char *second, size_t length,
                 const struct process *process) {
    enum { SHOWN = 300 };
    struct text text = {0};
    size_t same = 0;
    while (same < length && first[same] == second[same]) {
        same++;
    }
    size_t skipped = same > SHOWN * 2 / 3 ? same - SHOWN / 3 : 0; /* so that the difference is shown */
    int head = skipped > 0 ? SHOWN / 3 : 0;
    const char *gap = skipped > 0 ? " ... " : "";
    length -= skipped;
    text_add(&text,
             "the program on %s is not deterministic: in two runs of the same seed, it wrote\n  first:  %.*s%s%.*s\n  "
             "second: %.*s%s%.*s\n%s",
             node, head, first, gap, SHOWN, first + skipped, head, second, gap, length < SHOWN ? (int)length : SHOWN,
             second + skipped, cause_of(process_doubts(process)));
    if (process_last_real_fact(process) != NULL) {
        text_add(&text, "\nthe likely call, which is the last that told it about the real machine: %s",
                 process_last_real_fact(process));
    }
    program_note(text.bytes);
    text_free(&text);
}

void twins_compare(const char *node, const void *owner, const char *line, size_t length,
                   const struct process *process) {
    struct twin *twin = twins_are_watched() ? twin_of(node) : NULL;
    if (twin == NULL) {
        return;
    }
    if (twin->first == twin->count) {
        twin->ahead = owner;
        twin->first = twin->count = 0;
    }
    if (twin->ahead == owner) {
        keep(twin, line, length);
        return;
    }
    char *other = twin->lines[twin->first++];
    if (strlen(other) != length || memcmp(other, line, length) != 0) {
        twins.has_differed = true;
        note(node, other, line, length, process);
    }
    free(other);
}
