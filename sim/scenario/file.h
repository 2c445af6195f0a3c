/* Reads whole files, in the formats in which people save them. */
#ifndef SIM_SCENARIO_FILE_H
#define SIM_SCENARIO_FILE_H

#include <stddef.h>

/* The file's bytes, unpacked if they are gzip, and converted to UTF-8 if they are UTF-16 or have a byte order mark.
 * They end with a zero; the caller frees them. On an error, returns NULL with the reason. It is also an error if the
 * file is larger than `most` (a whole number of MiB). */
char *file_read(const char *path, size_t most, size_t *length, const char **problem);

#endif
