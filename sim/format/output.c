#include "sim/format/output.h"

#include "sim/base/memory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PATH_BYTES = 4096 };

static bool make_folder(const char *folder, struct text *error) {
    char path[PATH_BYTES];
    if (folder[0] == '\0') {
        text_add(error, "the name of the folder is empty\n");
        return false;
    }
    if (snprintf(path, sizeof path, "%s", folder) >= (int)sizeof path) {
        text_add(error, "%s: the path is too long\n", folder);
        return false;
    }
    for (char *at = path + 1; at[0] != '\0'; at++) {
        if (*at == '/') {
            *at = '\0';
            mkdir(path, 0777); /* any error shows up when the last folder is created */
            *at = '/';
        }
    }
    struct stat status;
    if ((mkdir(path, 0777) != 0 && errno != EEXIST) || stat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
        text_add(error, "%s: cannot create this folder: %s\n", folder,
                 errno == EEXIST ? "a file with this name exists" : strerror(errno));
        return false;
    }
    return true;
}

#ifdef __wasi__ /* whose descriptors are not those of the process */
static bool leads_to_descriptor(const char *path) {
    return strncmp(path, "/dev/std", strlen("/dev/std")) == 0 || strncmp(path, "/dev/fd/", strlen("/dev/fd/")) == 0;
}
#else
/* The descriptor of this process that a link such as /dev/stdout leads to; -1: none. Opening that link again would
 * empty the file, and write over what goes to the descriptor. */
static int find_descriptor(const char *path) {
    enum { MOST_DESCRIPTORS = 256 };
    struct stat target, it;
    if (lstat(path, &target) != 0 || !S_ISLNK(target.st_mode) || stat(path, &target) != 0) {
        return -1;
    }
    for (int descriptor = STDOUT_FILENO; descriptor < MOST_DESCRIPTORS; descriptor++) {
        if (fstat(descriptor, &it) == 0 && it.st_dev == target.st_dev && it.st_ino == target.st_ino &&
            (fcntl(descriptor, F_GETFL) & O_ACCMODE) != O_RDONLY) {
            return descriptor;
        }
    }
    return -1;
}

static bool leads_to_descriptor(const char *path) {
    return find_descriptor(path) >= 0;
}
#endif

bool output_is_stream(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && !S_ISDIR(status.st_mode) &&
           (!S_ISREG(status.st_mode) || leads_to_descriptor(path));
}

bool output_has_content(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0 && !output_is_stream(path);
}

/* The name that a complete new file takes: `path`, or the file that it links to. The caller frees it. NULL: a new file
 * would not do, because this is a stream, a link to nothing, or one of several names of a file. */
static char *find_target(const char *path) {
    struct stat status;
    if (lstat(path, &status) != 0) {
        return memory_text(path);
    }
    const bool is_link = S_ISLNK(status.st_mode);
    if (output_is_stream(path) || stat(path, &status) != 0 || (S_ISREG(status.st_mode) && status.st_nlink > 1)) {
        return NULL;
    }
    return is_link ? realpath(path, NULL) : memory_text(path);
}

/* ---- Before the work ---- */

/* Writes the folder of a path; "." for a name without a folder. */
static void folder_of(const char *path, struct text *out) {
    const char *slash = strrchr(path, '/');
    text_add(out, "%.*s", slash == NULL || slash == path ? 1 : (int)(slash - path), slash == NULL ? "." : path);
}

static bool check_folder(const char *path, const char *folder, struct text *error) {
    struct stat status;
    if (stat(folder, &status) != 0) {
        text_add(error, "%s: cannot write here: the folder %s does not exist\n", path, folder);
    } else if (!S_ISDIR(status.st_mode)) {
        text_add(error, "%s: cannot write here: %s is a file\n", path, folder);
    } else if (access(folder, W_OK | X_OK) != 0) {
        text_add(error, "%s: cannot write here: %s\n", path, strerror(errno));
    } else {
        return true;
    }
    return false;
}

bool output_check_file(const char *path, struct text *error) {
    struct stat status;
    if (stat(path, &status) == 0 && S_ISDIR(status.st_mode)) {
        text_add(error, "%s: cannot write here: this is a folder; expected the name of a file\n", path);
        return false;
    }
    char *target = find_target(path);
    if (target == NULL) {
        return true;
    }
    struct text folder = {0};
    folder_of(target, &folder);
    bool is_good = check_folder(path, folder.bytes, error);
    text_free(&folder);
    free(target);
    return is_good;
}

bool output_check_folder(const char *path, struct text *error) {
    struct text folder = {0};
    struct stat status;
    text_add(&folder, "%s", path);
    while (folder.length > 0 && stat(folder.bytes, &status) != 0 && (errno == ENOENT || errno == ENOTDIR)) {
        struct text above = {0};
        folder_of(folder.bytes, &above);
        text_free(&folder);
        folder = above;
    }
    bool is_good = folder.length > 0 && check_folder(path, folder.bytes, error);
    if (folder.length == 0) {
        text_add(error, "the name of the folder is empty\n");
    }
    text_free(&folder);
    return is_good;
}

/* ---- Writing ---- */

void output_fail(struct output_stream *stream) {
    if (stream->reason == 0) {
        stream->reason = errno != 0 ? errno : EIO;
    }
}

#ifdef __wasi__ /* which has no modes, and cannot copy a descriptor; the launcher's rename keeps the mode */
static FILE *open_in_place(const char *path) {
    return fopen(path, output_is_stream(path) ? "ab" : "wb");
}

static FILE *open_temporary(const char *temporary, const char *target) {
    (void)target;
    return fopen(temporary, "wb");
}
#else
static FILE *open_in_place(const char *path) {
    const int descriptor = find_descriptor(path);
    fflush(stdout);
    return descriptor >= 0 ? fdopen(fcntl(descriptor, F_DUPFD_CLOEXEC, 0), "wb") : fopen(path, "wb");
}

/* It gets the mode of the file that it will replace, and the owner too if this process may give files away. */
static FILE *open_temporary(const char *temporary, const char *target) {
    struct stat old;
    const bool has_old = stat(target, &old) == 0;
    unlink(temporary); /* a killed process with the same number may have left it */
    const int file = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, has_old ? 0600 : 0666);
    if (file >= 0 && has_old) {
        const bool has_group = fchown(file, old.st_uid, old.st_gid) == 0 || fchown(file, (uid_t)-1, old.st_gid) == 0;
        fchmod(file, old.st_mode & (has_group ? 0777 : 0707));
    }
    return file >= 0 ? fdopen(file, "wb") : NULL;
}
#endif

struct output_stream output_open(const char *path) {
    struct output_stream stream = {.path = path, .target = find_target(path)};
    if (stream.target != NULL) {
        text_add(&stream.temporary, "%s.%ld.tmp", stream.target, (long)getpid());
    }
    stream.file = stream.target != NULL ? open_temporary(stream.temporary.bytes, stream.target) : open_in_place(path);
    if (stream.file == NULL) {
        output_fail(&stream);
    }
    return stream;
}

void output_add(struct output_stream *stream, const char *bytes, size_t length) {
    if (stream->reason == 0 && length > 0 && fwrite(bytes, 1, length, stream->file) != length) {
        output_fail(stream);
    }
}

FILE *output_open_scratch(struct output_stream *stream) {
    struct text name = {0};
    if (stream->temporary.length > 0) {
        text_add(&name, "%s.parts", stream->temporary.bytes);
    } else {
        const char *folder = getenv("TMPDIR");
        text_add(&name, "%s/spacelike.%ld.parts", folder != NULL && folder[0] != '\0' ? folder : "/tmp",
                 (long)getpid());
    }
    FILE *file = fopen(name.bytes, "w+bx");
    if (file == NULL) {
        output_fail(stream);
    } else {
        unlink(name.bytes);
    }
    text_free(&name);
    return file;
}

/* Closes the file, which keeps its temporary name. */
static bool finish_stream(struct output_stream *stream, struct text *error) {
    /* Pipes and devices cannot be synced, and have nothing that could be lost. */
    if (stream->reason == 0 &&
        (fflush(stream->file) != 0 || (fsync(fileno(stream->file)) != 0 && errno != EINVAL && errno != ENOTSUP))) {
        output_fail(stream);
    }
    if (stream->file != NULL && fclose(stream->file) != 0) {
        output_fail(stream);
    }
    if (stream->temporary.length >= PATH_BYTES) {
        text_add(error, "%s: the path is too long\n", stream->path);
    } else if (stream->reason != 0) {
        text_add(error, "%s: cannot write here: %s%s\n", stream->path, strerror(stream->reason),
                 stream->target != NULL ? "; it was not saved" : "");
    }
    return stream->reason == 0;
}

/* Gives a finished file its name if it is wanted, and else removes it. Returns whether it is in place. */
static bool end_stream(struct output_stream *stream, bool is_wanted, struct text *error) {
    if (stream->target != NULL && is_wanted && rename(stream->temporary.bytes, stream->target) != 0) {
        text_add(error, "%s: cannot put the file in place: %s\n", stream->path, strerror(errno));
        is_wanted = false;
    }
    if (stream->target != NULL && !is_wanted) {
        unlink(stream->temporary.bytes);
    }
    text_free(&stream->temporary);
    free(stream->target);
    return is_wanted;
}

bool output_close(struct output_stream *stream, struct text *error) {
    return end_stream(stream, finish_stream(stream, error), error);
}

bool output_write_file(const char *path, const struct text *content, struct text *error) {
    struct output_stream stream = output_open(path);
    output_add(&stream, content->bytes, content->length);
    return output_close(&stream, error);
}

bool output_write(const char *folder, const struct output_file *files, size_t count, struct text *error) {
    struct output_stream *streams = memory_new(count + 1, sizeof *streams);
    char **paths = memory_new(count + 1, sizeof *paths);
    bool is_good = make_folder(folder, error);
    size_t opened = 0;
    for (; opened < count && is_good; opened++) {
        paths[opened] = memory_format("%s/%s", folder, files[opened].name);
        streams[opened] = output_open(paths[opened]);
        output_add(&streams[opened], files[opened].content.bytes, files[opened].content.length);
        is_good = finish_stream(&streams[opened], error);
    }
    /* The files of two commands must not mix. A file system without locks still gets them. */
    const int lock = is_good ? open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    while (lock >= 0 && flock(lock, LOCK_EX) != 0 && errno == EINTR) {
    }
    for (size_t i = 0; i < opened; i++) {
        is_good = end_stream(&streams[i], is_good, error);
        free(paths[i]);
    }
    if (lock >= 0) {
        close(lock);
    }
    free(paths);
    free(streams);
    return is_good;
}

/* ---- Files that a person may have changed ---- */

bool output_loses_nothing(const char *path, const struct text *content) {
    char block[4096];
    if (output_is_stream(path)) { /* it keeps nothing, and reading it might never end */
        return true;
    }
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        return errno == ENOENT || errno == ENOTDIR;
    }
    size_t at = 0, length;
    bool is_same = true;
    while (is_same && (length = fread(block, 1, sizeof block, file)) > 0) {
        is_same = length <= content->length - at && memcmp(block, content->bytes + at, length) == 0;
        at += length;
    }
    is_same = is_same && !ferror(file) && at == content->length;
    fclose(file);
    return is_same;
}

bool output_check_unchanged(const char *path, const struct text *content, const char *remedy, struct text *error) {
    bool is_free = output_loses_nothing(path, content);
    if (!is_free) {
        text_add(error, "%s exists with different content; %s\n", path, remedy);
    }
    return is_free;
}

void output_unused_path(const char *path, const struct text *content, struct text *out) {
    enum { MOST_TRIES = 10000 };
    const char *slash = strrchr(path, '/'), *ending = strrchr(slash != NULL ? slash : path, '.');
    int stem = (int)(ending != NULL ? (size_t)(ending - path) : strlen(path));
    text_add(out, "%s", path);
    for (int number = 2; number <= MOST_TRIES && !output_loses_nothing(out->bytes, content); number++) {
        out->length = 0;
        text_add(out, "%.*s-%d%s", stem, path, number, path + stem);
    }
}
