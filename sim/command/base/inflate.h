/* Decompresses text: inflate.c uses zlib, and wasi/inflate.c uses the module's launcher. The build chooses one. */
#ifndef SIM_COMMAND_BASE_INFLATE_H
#define SIM_COMMAND_BASE_INFLATE_H

#include "sim/base/text.h"

/* Adds the decompressed data (RFC 1951). False: the input is damaged, or the result has more than `most` bytes. */
bool inflate_text(const struct text *packed, size_t most, struct text *out);

#endif
