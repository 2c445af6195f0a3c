/* Base64 (RFC 4648). */
#ifndef SIM_BASE_BASE64_H
#define SIM_BASE_BASE64_H

#include <stdbool.h>
#include <stddef.h>

/* Writes the bytes that `length` digits without padding encode; `bytes` must have room for `length` bytes.
 * `last_digits`: "+/", or "-_" in URLs. False if there is another character. */
bool base64_decode(const char *text, size_t length, const char *last_digits, void *bytes, size_t *count);

#endif
