#define _GNU_SOURCE /* sched_getaffinity */
#include "sim/host/cores.h"

#include "sim/base/text.h"

#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- Quotas ---- */

/* The first line of a file; false if there is none. */
static bool read_line(const char *folder, const char *name, char *line, int size) {
    struct text path = {0};
    text_add(&path, "%s/%s", folder, name);
    FILE *file = fopen(path.bytes, "r");
    bool is_read = file != NULL && fgets(line, size, file) != NULL;
    if (file != NULL) {
        fclose(file);
    }
    text_free(&path);
    return is_read;
}

/* A quota is microseconds of processor time per period. Version 2 keeps both numbers in one file ("150000 100000", or
 * "max 100000"). Version 1 has a file for each, with -1 for no quota. */
static uint32_t quota_of(const char *folder) {
    char line[64], period_line[64];
    long quota = 0, period = 0;
    if (read_line(folder, "cpu.max", line, sizeof line)) {
        char *end;
        quota = strtol(line, &end, 10);
        period = strtol(end, NULL, 10);
    } else if (read_line(folder, "cpu.cfs_quota_us", line, sizeof line) &&
               read_line(folder, "cpu.cfs_period_us", period_line, sizeof period_line)) {
        quota = strtol(line, NULL, 10);
        period = strtol(period_line, NULL, 10);
    }
    return quota > 0 && period > 0 && quota / period < 100000 ? (uint32_t)((quota + period - 1) / period) : UINT32_MAX;
}

/* The quotas of parent groups apply too, so `path` is shortened step by step. */
static uint32_t quota_up_from(const char *root, char *path) {
    uint32_t least = UINT32_MAX;
    for (;;) {
        struct text folder = {0};
        text_add(&folder, "%s%s", root, path);
        uint32_t quota = quota_of(folder.bytes);
        least = quota < least ? quota : least;
        text_free(&folder);
        char *slash = strrchr(path, '/');
        if (slash == NULL) {
            return least;
        }
        *slash = '\0';
    }
}

/* Lines "NUMBER:CONTROLLERS:/PATH"; version 2 names no controllers. */
uint32_t cores_within_quota(const char *root, const char *groups) {
    uint32_t least = UINT32_MAX;
    while (*groups != '\0') {
        size_t length = strcspn(groups, "\n");
        char line[4096], controllers[256] = "", path[4096] = "";
        snprintf(line, sizeof line, "%.*s", (int)(length < sizeof line ? length : sizeof line - 1), groups);
        bool is_second = sscanf(line, "%*d::%4095[^\n]", path) == 1;
        if (is_second || sscanf(line, "%*d:%255[^:]:%4095[^\n]", controllers, path) == 2) {
            struct text folder = {0};
            bool has_cpu = is_second || strcmp(controllers, "cpu") == 0 || strncmp(controllers, "cpu,", 4) == 0 ||
                           strstr(controllers, ",cpu,") != NULL;
            text_add(&folder, "%s%s%s", root, is_second ? "" : "/", controllers);
            uint32_t quota = has_cpu ? quota_up_from(folder.bytes, path) : UINT32_MAX;
            least = quota < least ? quota : least;
            text_free(&folder);
        }
        groups += length + (groups[length] == '\n');
    }
    return least;
}

/* ---- The cores for this process ---- */

static uint32_t allowed(void) {
    enum { MOST = 8192 };
    cpu_set_t *set = CPU_ALLOC(MOST);
    size_t size = CPU_ALLOC_SIZE(MOST);
    long online = sysconf(_SC_NPROCESSORS_ONLN);
    int count = set != NULL && sched_getaffinity(0, size, set) == 0 ? CPU_COUNT_S(size, set) : (int)online;
    CPU_FREE(set);
    return count > 0 ? (uint32_t)count : 1;
}

uint32_t cores_given(void) {
    char groups[8192] = "";
    FILE *file = fopen("/proc/self/cgroup", "r");
    if (file != NULL) {
        groups[fread(groups, 1, sizeof groups - 1, file)] = '\0';
        fclose(file);
    }
    uint32_t cores = allowed(), quota = cores_within_quota("/sys/fs/cgroup", groups);
    return quota < cores ? quota : cores;
}
