/* The one way to write a file: whole or not at all, and with the mode of the file that it replaces. A link stays, and
 * its target is replaced. A stream, or a file with several names, is written in place. */
#ifndef SIM_FORMAT_OUTPUT_H
#define SIM_FORMAT_OUTPUT_H

#include "sim/base/text.h"

#include <stdio.h>

struct output_file {
    const char *name; /* file name within the folder */
    struct text content;
};

/* Writes all files into `folder`, which is created if it does not exist (with its parents). Each is written under a
 * temporary name first, and all are renamed when all are complete: after a failure, no incomplete file remains. On
 * failure, returns false with a message in `error`. */
bool output_write(const char *folder, const struct output_file *files, size_t count, struct text *error);

/* Writes one file at `path` in the same way. */
bool output_write_file(const char *path, const struct text *content, struct text *error);

/* Writes a file that is too large to build in memory, in the same atomic way. */
struct output_stream {
    const char *path;
    char *target;          /* the name of the complete file; NULL: it is written in place */
    struct text temporary; /* its name until then */
    FILE *file;
    int reason; /* errno of the first failure; 0: none */
};

/* Failures are kept, and output_close reports the first: it returns false with a message, and leaves no file. */
struct output_stream output_open(const char *path);
void output_add(struct output_stream *stream, const char *bytes, size_t length);
bool output_close(struct output_stream *stream, struct text *error);
/* Opens an unnamed scratch file for parts that cannot be written yet. It is on the stream's disk, or in the folder for
 * temporary files. Returns NULL if the stream has failed. */
FILE *output_open_scratch(struct output_stream *stream);
void output_fail(struct output_stream *stream); /* notes errno as a failure */

bool output_is_stream(const char *path);   /* a device, a pipe, or a link to an open descriptor, such as /dev/stdout */
bool output_has_content(const char *path); /* a file whose content an output would replace */

/* Call these before long work: they check whether a file can be written at `path`, or files into this folder, which
 * need not exist yet. If not, they return false with a message in `error`. */
bool output_check_file(const char *path, struct text *error);
bool output_check_folder(const char *path, struct text *error);

/* True if there is no file at `path`, or one with this content already. Call it before writing sources and scenarios,
 * which the user may have edited. */
bool output_loses_nothing(const char *path, const struct text *content);
/* Like output_loses_nothing, for the command line. Returns false with a message in `error` that ends with `remedy`. */
bool output_check_unchanged(const char *path, const struct text *content, const char *remedy, struct text *error);

/* Adds `path` if writing there loses nothing, else the first of "bug-2.json", "bug-3.json", ... that loses nothing. */
void output_unused_path(const char *path, const struct text *content, struct text *out);

#endif
