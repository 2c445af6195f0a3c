#include "sim/ext/programs/command/program_files.h"

#include "sim/base/memory.h"
#include "sim/command/base/outputs.h"
#include "sim/ext/programs/process/machine/folder.h"
#include "sim/ext/programs/process/machine/machine.h"
#include "sim/ext/programs/process/packets/capture.h"
#include "sim/ext/programs/process/tracer/core.h"
#include "sim/format/output.h"
#include "sim/run/program_log.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool exists(const char *folder, const char *name) {
    char *path = memory_format("%s/%s", folder, name);
    const bool is_there = access(path, F_OK) == 0;
    free(path);
    return is_there;
}

static bool copy_part(const struct life *life, const char *part, const char *folder, const char *name) {
    char *from = memory_format("%s%s", life_machine(life), part), *to = memory_format("%s%s", folder, name);
    const bool is_copied = access(from, F_OK) != 0 || folder_copy(from, to);
    if (!is_copied) {
        fprintf(stderr, "spacelike run: %s: %s\n", to, strerror(errno));
    }
    free(from);
    free(to);
    return is_copied;
}

static bool copy_log(const struct life *life, const char *folder) {
    char *to = memory_format("%s/log", folder);
    const bool is_copied = access(life_log_path(life), F_OK) != 0 || folder_copy_entry(life_log_path(life), to);
    free(to);
    return is_copied;
}

/* nodes/db-1 has the node's cores, its log, its var and its tmp. */
static bool copy_node(const struct life *life, const char *nodes, bool has_cores) {
    char *folder = memory_format("%s%s", nodes, strrchr(life_machine(life), '/'));
    if (has_cores && life_process(life) != NULL) {
        cores_write_all(life_process(life));
    }
    folder_make(folder);
    const bool is_copied = copy_part(life, MACHINE_CORES_FOLDER, folder, "") &&
                           copy_part(life, MACHINE_DISK_FOLDER, folder, "/var") &&
                           copy_part(life, MACHINE_MEMORY_FOLDER "/tmp", folder, "/tmp") && copy_log(life, folder);
    free(folder);
    return is_copied;
}

/* The mark says that the folder is ours, so a later run may replace it. */
static bool copy_nodes(struct life *const *lives, uint32_t count, const char *folder, bool has_cores) {
    struct output_file mark = {.name = ".spacelike"};
    struct text error = {0};
    char *nodes = memory_format("%s/nodes", folder);
    bool is_done = !exists(folder, "nodes") || exists(nodes, mark.name);
    if (is_done) {
        folder_remove(nodes);
        text_add(&mark.content, "spacelike run --out replaces this folder.\n");
        is_done = output_write(nodes, &mark, 1, &error);
    } else {
        text_add(&error, "%s is not from an earlier run, so it stays; expected another --out\n", nodes);
    }
    if (!is_done) {
        fprintf(stderr, "spacelike run: %s", error.bytes);
    }
    for (uint32_t i = 0; i < count && is_done; i++) {
        is_done = lives[i] == NULL || copy_node(lives[i], nodes, has_cores);
    }
    text_free(&mark.content);
    text_free(&error);
    free(nodes);
    return is_done;
}

static bool write_records(const struct run *run, struct life *const *lives, const char *folder) {
    struct output_file files[] = {{.name = "programs.log"}, {.name = "packets.pcap"}};
    struct text error = {0};
    program_log_add_all(&files[0].content, outside_log(run->cluster));
    capture_write(lives, run->scenario->node_count, &files[1].content);
    const bool is_written = outputs_write_results(folder, files, 2, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike run: %s", error.bytes);
    }
    text_free(&files[0].content);
    text_free(&files[1].content);
    text_free(&error);
    return is_written;
}

enum exit_status program_files_write(const struct run *run, const char *folder, bool has_cores, FILE *say_to) {
    if (!scenario_has_programs(run->scenario)) {
        return EXIT_HELD;
    }
    struct life **lives = memory_new(run->scenario->node_count, sizeof(struct life *));
    for (node_id id = 0; id < run->scenario->node_count; id++) {
        lives[id] = outside_life(run->cluster, id);
    }
    const bool is_written =
        write_records(run, lives, folder) && copy_nodes(lives, run->scenario->node_count, folder, has_cores);
    if (is_written) {
        fprintf(say_to, "programs: %s/programs.log, packets.pcap, and each node's files and cores in nodes/\n", folder);
    }
    free(lives);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}
