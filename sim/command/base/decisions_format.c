#include "sim/command/base/decisions_format.h"

#include "sim/command/base/command.h"

#include <stdlib.h>
#include <string.h>

enum { FORMAT = 1 };

static const char mark[] = "format ";

void decisions_add_format(struct text *decisions) {
    struct text whole = {0};
    size_t lines = 0;
    for (size_t i = 0; i < decisions->length; i++) {
        lines += decisions->bytes[i] == '\n';
    }
    text_add(&whole, "%s%d, %zu decisions: ", mark, FORMAT, lines - 1); /* line 1 is the fingerprint */
    text_add_bytes(&whole, decisions->bytes, decisions->length);
    text_free(decisions);
    *decisions = whole;
}

bool decisions_take_format(const char *command, const char *scenario, struct decisions_difference *difference) {
    char *text = difference->fingerprint.text, *end = text;
    size_t length = strlen(mark);
    if (difference->is_cut) {
        struct text path = {0};
        decisions_path(scenario, &path);
        usage_error(command, "%s: this file is truncated", path.bytes);
        text_free(&path);
        return false;
    }
    if (!difference->is_kept || strncmp(text, mark, length) != 0) {
        return true;
    }
    unsigned long format = strtoul(text + length, &end, 10);
    if (format > FORMAT) {
        struct text path = {0};
        decisions_path(scenario, &path);
        usage_error(command,
                    "%s:1:%zu: found format %lu; expected format %d or older; read this file with the newer Spacelike "
                    "that wrote it",
                    path.bytes, length + 1, format, FORMAT);
        text_free(&path);
        return false;
    }
    const char *fingerprint = strstr(end, ": ");
    if (fingerprint != NULL) {
        memmove(text, fingerprint + 2, strlen(fingerprint + 2) + 1);
    }
    return true;
}
