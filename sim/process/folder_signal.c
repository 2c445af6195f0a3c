/* Removing folders from a signal handler, which must not allocate memory, as nftw and opendir do. */
#define _GNU_SOURCE
#include "sim/process/folder.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

enum { MOST_DEPTH = 32, ENTRY_BYTES = 1024 };

/* Removes the entries whose names begin so, and closes the folder. Links are removed, and never followed. */
static void remove_entries(int folder, const char *beginning, int depth) {
    _Alignas(struct dirent64) char entries[ENTRY_BYTES];
    for (ssize_t length; (length = getdents64(folder, entries, sizeof entries)) > 0;) {
        for (ssize_t at = 0; at < length;) {
            const struct dirent64 *entry = (const void *)(entries + at);
            const char *name = entry->d_name;
            at += entry->d_reclen;
            if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0 || strncmp(name, beginning, strlen(beginning)) != 0) {
                continue;
            }
            if (unlinkat(folder, name, 0) == 0 || depth == MOST_DEPTH) {
                continue;
            }
            int inner = openat(folder, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
            if (inner >= 0) {
                remove_entries(inner, "", depth + 1);
                unlinkat(folder, name, AT_REMOVEDIR);
            }
        }
    }
    close(folder);
}

void folder_remove_all(const char *beginning) {
    char parent[PATH_MAX];
    const char *slash = strrchr(beginning, '/');
    if (slash == NULL || slash[1] == '\0' || strlen(beginning) >= sizeof parent) {
        return;
    }
    const size_t length = (size_t)(slash + 1 - beginning);
    memcpy(parent, beginning, length);
    parent[length] = '\0';
    int folder = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder >= 0) {
        remove_entries(folder, slash + 1, 0);
    }
}
