#include "sim/process/input_log.h"

#include "sim/base/hash.h"
#include "sim/process/folder.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum moment_kind { MOMENT_START, MOMENT_TIME, MOMENT_LINE };

struct moment {
    const struct moment *before;
    enum moment_kind kind;
    uint32_t starts; /* so far */
    sim_time monotonic, wall;
    size_t length;
    char line[];
};

struct life {
    struct process_plan plan;
    struct process *process;
    const struct moment *at; /* the last input that the process has received */
    pid_t owner;             /* a forked simulator has no processes of its own at first */
    struct moment **moments; /* all moments, so that they can be freed */
    size_t count, capacity;
    char *name, *folder, *errors; /* of this owner */
    char error[200];
};

struct life *life_new(const struct process_plan *plan, const char *name) {
    struct life *life = calloc(1, sizeof *life);
    life->plan = *plan;
    life->plan.seed = hash_add(plan->seed, hash_text(name));
    life->name = strdup(name);
    return life;
}

/* ---- Folders ---- */

/* One folder for all programs of this process. Its path always has the same length, because programs see it. */
static void make_folder(struct life *life) {
    const char *temporary = getenv("TMPDIR");
    struct text path = {0}, errors = {0};
    text_add(&path, "%s/spacelike-%010d", temporary != NULL && temporary[0] == '/' ? temporary : "/tmp", (int)getpid());
    folder_make(path.bytes);
    text_add(&errors, "%s/%s.log", path.bytes, life->name);
    text_add(&path, "/%s", life->name);
    free(life->folder);
    free(life->errors);
    life->folder = path.bytes;
    life->errors = errors.bytes;
}

static void empty_folder(const struct life *life) {
    folder_remove(life->folder);
    unlink(life->errors);
    folder_make(life->folder);
}

/* ---- Moments ---- */

static const struct moment *add_moment(struct life *life, enum moment_kind kind, const struct moment *before,
                                       const char *line, size_t length, sim_time monotonic, sim_time wall) {
    if (life->count == life->capacity) {
        life->capacity = life->capacity * 2 + 64;
        life->moments = realloc(life->moments, life->capacity * sizeof *life->moments);
    }
    struct moment *added = malloc(sizeof *added + length);
    added->before = before;
    added->kind = kind;
    added->starts = (before != NULL ? before->starts : 0) + (kind == MOMENT_START);
    added->monotonic = monotonic;
    added->wall = wall;
    added->length = length;
    if (length > 0) {
        memcpy(added->line, line, length);
    }
    life->moments[life->count++] = added;
    return added;
}

static void start_process(struct life *life, const struct moment *moment) {
    struct process_plan plan = life->plan;
    plan.folder = life->folder;
    plan.errors = life->errors;
    plan.monotonic = moment->monotonic;
    plan.wall = moment->wall;
    plan.seed += moment->starts; /* each start of the program gets different random numbers */
    process_end(life->process);
    life->process = process_start(&plan, life->error, sizeof life->error);
}

/* Feeds the next moment's input to the process. */
static void apply(struct life *life, const struct moment *moment) {
    if (moment->kind == MOMENT_START) {
        start_process(life, moment);
    }
    if (life->process != NULL) {
        if (moment->kind == MOMENT_LINE) {
            process_write(life->process, moment->line, moment->length);
        }
        process_run(life->process, moment->monotonic, moment->wall);
    }
    life->at = moment;
}

static void skip_output(const struct life *life) {
    size_t length;
    while (life->process != NULL && process_read(life->process, &length) != NULL) {
    }
}

/* Brings the process to the state that it had at this moment, unless it is already in that state. */
static void return_to(struct life *life, const struct moment *moment) {
    if (life->owner != getpid()) {
        life->process = NULL; /* the process belongs to the simulator from which this one was forked */
        life->at = NULL;
        life->owner = getpid();
        make_folder(life);
    }
    if (life->at == moment && moment != NULL) {
        return;
    }
    size_t count = 0;
    for (const struct moment *it = moment; it != NULL; it = it->before) {
        count++;
    }
    const struct moment **past = malloc((count + 1) * sizeof *past);
    size_t at = count;
    for (const struct moment *it = moment; it != NULL; it = it->before) {
        past[--at] = it;
    }
    empty_folder(life);
    for (size_t i = 0; i < count; i++) {
        apply(life, past[i]);
        skip_output(life);
    }
    free(past);
}

const struct moment *life_start(struct life *life, const struct moment *before, sim_time monotonic, sim_time wall) {
    return_to(life, before);
    apply(life, add_moment(life, MOMENT_START, before, NULL, 0, monotonic, wall));
    return life->at;
}

const struct moment *life_go_on(struct life *life, const struct moment *before, const char *line, size_t length,
                                sim_time monotonic, sim_time wall) {
    return_to(life, before);
    enum moment_kind kind = line != NULL ? MOMENT_LINE : MOMENT_TIME;
    apply(life, add_moment(life, kind, before, line, length, monotonic, wall));
    return life->at;
}

uint32_t life_starts(const struct moment *moment) {
    return moment->starts;
}

struct process *life_process(const struct life *life) {
    return life->process;
}

/* Adds the last lines of the program's standard error, which usually say what went wrong. */
static void add_last_words(const struct life *life, struct text *out) {
    enum { LINES = 12, BYTES = 2000 };
    char bytes[BYTES + 1];
    FILE *file = fopen(life->errors, "rb");
    if (file == NULL) {
        return;
    }
    long end = fseek(file, 0, SEEK_END) == 0 ? ftell(file) : 0;
    size_t length = fseek(file, end > BYTES ? end - BYTES : 0, SEEK_SET) == 0 ? fread(bytes, 1, BYTES, file) : 0;
    fclose(file);
    while (length > 0 && bytes[length - 1] == '\n') {
        length--;
    }
    bytes[length] = '\0';
    const char *start = bytes + length;
    for (int lines = 0; start > bytes && (start[-1] != '\n' || ++lines < LINES); start--) {
    }
    if (length > 0) {
        text_add(out, "\nits standard error ends with\n%s", start);
    }
}

void life_explain_end(const struct life *life, struct text *out) {
    if (life->process == NULL) {
        text_add(out, "%s", life->error);
    } else if (process_end_reason(life->process) != NULL) {
        text_add(out, "%s", process_end_reason(life->process));
        add_last_words(life, out);
    }
}

void life_free(struct life *life) {
    if (life->owner == getpid()) {
        process_end(life->process);
        folder_remove(life->folder);
        unlink(life->errors);
        char *end = strrchr(life->folder, '/');
        *end = '\0';
        folder_release(life->folder); /* removes the folder if no other program is left in it */
    }
    for (size_t i = 0; i < life->count; i++) {
        free(life->moments[i]);
    }
    free(life->moments);
    free(life->name);
    free(life->folder);
    free(life->errors);
    free(life);
}
