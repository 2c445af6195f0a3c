/* The system calls with which a server changes its files, or makes them durable. The kernel executes the changes, and
 * the volume is told about them. The kernel never executes a sync: the thread waits for the simulated disk instead. */
#define _GNU_SOURCE
#include "sim/process/server/volume.h"

#include "sim/process/server/socket.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

void file_path(const struct thread *thread, int folder, const char *name, char *path, size_t size) {
    static const char own[] = "/proc/self/";
    if (strncmp(name, own, sizeof own - 1) == 0) {
        snprintf(path, size, "/proc/%d/%s", (int)thread->id, name + sizeof own - 1);
    } else if (name[0] == '/') {
        snprintf(path, size, "%s", name);
    } else if (folder == AT_FDCWD) {
        snprintf(path, size, "/proc/%d/cwd/%s", (int)thread->id, name);
    } else {
        snprintf(path, size, "/proc/%d/fd/%d/%s", (int)thread->id, folder, name);
    }
}

/* The path in argument number `word`. It is relative to the folder in the argument before it, if `has_folder`. */
static bool get_path(const struct process *process, const struct thread *thread, int word, bool has_folder,
                     char path[PATH_MAX]) {
    char name[PATH_MAX - 64];
    if (!memory_get_text(process, thread->group, thread->words[word], name, sizeof name)) {
        return false;
    }
    file_path(thread, has_folder ? (int)thread->words[word - 1] : AT_FDCWD, name, path, PATH_MAX);
    return true;
}

/* NULL: the file is not in the volume. */
static struct inode *inode_of(const struct process *process, const struct thread *thread, uint64_t file,
                              struct stat *status) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)thread->id, (int)file);
    if (stat(path, status) != 0) {
        status->st_mode = 0;
        return NULL;
    }
    struct inode *inode = volume_find(process->volume, status);
    bool has_no_name = S_ISREG(status->st_mode) && status->st_nlink == 0 && status->st_dev == process->volume->device;
    return inode == NULL && has_no_name ? volume_adopt(process->volume, path, status) : inode; /* as with O_TMPFILE */
}

/* ---- Syncs ---- */

static enum call_result await_sync(const struct process *process, struct thread *thread, struct inode *inode,
                                   long result) {
    thread->sync = volume_sync(process->volume, inode);
    thread->result = result;
    thread->until = SIM_NEVER;
    return CALL_WAITS;
}

static enum call_result sync_file(const struct process *process, struct thread *thread) {
    struct stat status;
    struct inode *inode = inode_of(process, thread, thread->words[0], &status);
    if (inode != NULL) {
        return await_sync(process, thread, inode, 0);
    }
    return S_ISREG(status.st_mode) || S_ISDIR(status.st_mode) ? syscall_answer(thread, 0) : CALL_GOES_ON;
}

static void note_mapping(const struct volume *volume, struct inode *inode) {
    if (inode != NULL && inode->kind == S_IFREG) {
        inode->is_mapped = true;
        volume_write(volume, inode, 0, VOLUME_END);
    }
}

/* Syncs the whole file that is mapped at the address. */
static enum call_result sync_mapping(const struct process *process, struct thread *thread) {
    char line[PATH_MAX + 128];
    struct inode *inode = NULL;
    snprintf(line, sizeof line, "/proc/%d/maps", (int)thread->group);
    FILE *maps = (thread->words[2] & MS_SYNC) != 0 ? fopen(line, "rbe") : NULL;
    while (maps != NULL && inode == NULL && fgets(line, sizeof line, maps) != NULL) {
        unsigned long from, to, number;
        if (sscanf(line, "%lx-%lx %*s %*s %*s %lu", &from, &to, &number) == 3 && thread->words[0] >= from &&
            thread->words[0] < to) {
            inode = volume_find(process->volume, &(struct stat){.st_dev = process->volume->device, .st_ino = number});
        }
    }
    if (maps != NULL) {
        fclose(maps);
    }
    note_mapping(process->volume, inode);
    return inode != NULL ? await_sync(process, thread, inode, 0) : CALL_GOES_ON;
}

/* ---- Contents ---- */

enum call_result file_write(struct process *process, struct thread *thread, int theirs, const struct stat *status) {
    struct inode *inode = process->volume != NULL ? volume_find(process->volume, status) : NULL;
    struct transfer transfer;
    if (inode == NULL || !transfer_get(process, thread, &transfer)) {
        process->has_logged = true;
        return CALL_GOES_ON;
    }
    long call = thread->call;
    int flags = fcntl(theirs, F_GETFL), own_flags = call == SYS_pwritev2 ? (int)thread->words[5] : 0;
    bool has_place =
        (call == SYS_pwrite64 || call == SYS_pwritev || call == SYS_pwritev2) && (off_t)thread->words[3] >= 0;
    off_t from = (flags & O_APPEND) != 0 || (own_flags & RWF_APPEND) != 0 ? status->st_size
                 : has_place                                              ? (off_t)thread->words[3]
                                                                          : lseek(theirs, 0, SEEK_CUR);
    size_t bytes = call == SYS_sendfile ? thread->words[3] : transfer.bytes;
    off_t to = from < VOLUME_END && bytes < (size_t)(VOLUME_END - from) ? from + (off_t)bytes : VOLUME_END;
    if (process->volume->disk.is_full && to > status->st_size) {
        return syscall_answer(thread, -ENOSPC);
    }
    volume_write(process->volume, inode, from, to);
    if ((flags & O_DSYNC) == 0 && (own_flags & (RWF_DSYNC | RWF_SYNC)) == 0) { /* O_SYNC includes O_DSYNC */
        return CALL_GOES_ON;
    }
    long result = syscall_make(thread, &thread->registers);
    return result > 0 ? await_sync(process, thread, inode, result) : CALL_GOES_ON;
}

static enum call_result resize(const struct process *process, const struct thread *thread) {
    const uint64_t *words = thread->words;
    struct stat status;
    char path[PATH_MAX];
    struct inode *inode = thread->call != SYS_truncate ? inode_of(process, thread, words[0], &status)
                          : get_path(process, thread, 0, false, path) && stat(path, &status) == 0
                              ? volume_find(process->volume, &status)
                              : NULL;
    if (inode == NULL || inode->kind != S_IFREG || (off_t)words[1] < 0) {
        return CALL_GOES_ON;
    }
    if (thread->call != SYS_fallocate) {
        volume_truncate(process->volume, inode, (off_t)words[1] < status.st_size ? (off_t)words[1] : status.st_size);
        return CALL_GOES_ON;
    }
    if (process->volume->disk.is_full && words[2] + words[3] > (uint64_t)status.st_size) {
        return syscall_answer(thread, -ENOSPC);
    }
    volume_write(process->volume, inode, (off_t)(words[2] % (uint64_t)VOLUME_END), VOLUME_END);
    return CALL_GOES_ON;
}

/* ---- Names ---- */

bool file_open(const struct process *process, const struct thread *thread, const char *name, int flags,
               const struct user_regs_struct *registers) {
    char path[PATH_MAX], real[PATH_MAX];
    struct stat status;
    if (process->volume == NULL || (flags & (O_CREAT | O_TRUNC)) == 0) {
        return false;
    }
    file_path(thread, thread->call == SYS_openat ? (int)thread->words[0] : AT_FDCWD, name, path, sizeof path);
    if (stat(path, &status) == 0) {
        struct inode *inode = volume_find(process->volume, &status);
        if (inode != NULL && inode->kind == S_IFREG && (flags & (O_TRUNC | O_EXCL)) == O_TRUNC) {
            volume_truncate(process->volume, inode, 0);
        }
        return false;
    }
    if (syscall_make(thread, registers) >= 0 && realpath(path, real) != NULL) {
        volume_note_name(process->volume, real, false);
    }
    return true;
}

/* Which arguments of a call are the names that it changes. */
static const struct naming {
    long call;
    int first, second; /* -1: none */
    bool has_folders;
} namings[] = {
    {SYS_rename, 0, 1, false},  {SYS_renameat, 1, 3, true},  {SYS_renameat2, 1, 3, true},  {SYS_link, 1, -1, false},
    {SYS_linkat, 3, -1, true},  {SYS_symlink, 1, -1, false}, {SYS_symlinkat, 2, -1, true}, {SYS_mkdir, 0, -1, false},
    {SYS_mkdirat, 1, -1, true}, {SYS_unlink, 0, -1, false},  {SYS_unlinkat, 1, -1, true},  {SYS_rmdir, 0, -1, false},
    {SYS_mknod, 0, -1, false},  {SYS_mknodat, 1, -1, true},
};

static enum call_result change_names(const struct process *process, const struct thread *thread) {
    char first[PATH_MAX], second[PATH_MAX];
    for (const struct naming *it = namings; it < namings + sizeof namings / sizeof namings[0]; it++) {
        if (it->call == thread->call && get_path(process, thread, it->first, it->has_folders, first) &&
            (it->second < 0 || get_path(process, thread, it->second, it->has_folders, second)) &&
            syscall_make(thread, &thread->registers) == 0) {
            volume_note_name(process->volume, first, false);
            if (it->second >= 0) {
                volume_note_name(process->volume, second, true);
            }
        }
    }
    return CALL_GOES_ON;
}

enum call_result file_call(struct process *process, struct thread *thread) {
    struct stat status;
    char name[PATH_MAX - 64];
    if (process->volume == NULL) {
        return CALL_GOES_ON;
    }
    switch (thread->call) {
    case SYS_fsync:
    case SYS_fdatasync:
        return sync_file(process, thread);
    case SYS_sync:
    case SYS_syncfs:
        return await_sync(process, thread, NULL, 0);
    case SYS_sync_file_range: /* it promises nothing: sync_file_range(2) */
        return syscall_answer(thread, 0);
    case SYS_msync:
        return sync_mapping(process, thread);
    case SYS_mmap:
        note_mapping(process->volume, inode_of(process, thread, thread->words[4], &status));
        return CALL_GOES_ON;
    case SYS_truncate:
    case SYS_ftruncate:
    case SYS_fallocate:
        return resize(process, thread);
    case SYS_creat:
        if (memory_get_text(process, thread->group, thread->words[0], name, sizeof name)) {
            file_open(process, thread, name, O_CREAT | O_TRUNC, &thread->registers);
        }
        return CALL_GOES_ON;
    default:
        return change_names(process, thread);
    }
}
