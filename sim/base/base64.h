/* Base64 (RFC 4648). */
#ifndef SIM_BASE_BASE64_H
#define SIM_BASE_BASE64_H

#include <stdbool.h>
#include <stddef.h>

/* Decodes `length` base64 digits without padding into `bytes`, which must have room for `length` bytes. `last_digits`
 * is "+/", or "-_" in URLs. Returns false if the text contains any other character. */
bool base64_decode(const char *text, size_t length, const char *last_digits, void *bytes, size_t *count);

#endif
