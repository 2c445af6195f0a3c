#include "sim/process/program_log.h"

#include "sim/base/memory.h"

#include <inttypes.h>
#include <stdlib.h>

static struct {
    struct text text;
    struct log_line {
        sim_time at;
        size_t from, length; /* in `text`, without the newline */
    } * lines;
    uint32_t count, capacity;
    bool is_kept;
} merged;

void program_log_keep(bool is_kept) {
    merged.is_kept = is_kept;
    if (is_kept) {
        merged.text.length = merged.count = 0;
    }
}

void program_log_add(sim_time at, const char *node, const char *line, size_t length) {
    if (!merged.is_kept) {
        return;
    }
    size_t from = merged.text.length;
    text_add(&merged.text, "%3" PRId64 ".%06" PRId64 " s  %-10s ", at / SIM_SECOND, at % SIM_SECOND / SIM_MICROSECOND,
             node);
    if (from > (size_t)PROGRAM_LOG_MOST_MIB << 20) {
        text_add(&merged.text, "(the log has reached %d MiB, and ends here)", PROGRAM_LOG_MOST_MIB);
        merged.is_kept = false;
    }
    for (size_t i = 0; merged.is_kept && i < length; i++) { /* control characters would act on the user's terminal */
        text_add_bytes(&merged.text, (unsigned char)line[i] < ' ' || line[i] == 127 ? " " : &line[i], 1);
    }
    merged.lines = memory_reserve(merged.lines, merged.count, &merged.capacity, sizeof *merged.lines);
    merged.lines[merged.count++] = (struct log_line){at, from, merged.text.length - from};
    text_add(&merged.text, "\n");
}

const struct text *program_log_text(void) {
    return &merged.text;
}

void program_log_write_before(FILE *out, const char *heading, sim_time time) {
    const size_t most = 12;
    const int width = 160;
    size_t end = merged.count;
    while (end > 0 && merged.lines[end - 1].at > time) {
        end--;
    }
    if (end > 0) {
        fprintf(out, "\n%s\n", heading);
    }
    for (size_t i = end > most ? end - most : 0; i < end; i++) {
        const char *line = merged.text.bytes + merged.lines[i].from;
        bool is_long = merged.lines[i].length > (size_t)width;
        int shown = is_long ? width - 3 : (int)merged.lines[i].length;
        while (is_long && (line[shown] & 0xc0) == 0x80) { /* not within a character */
            shown--;
        }
        fprintf(out, "  %.*s%s\n", shown, line, is_long ? "..." : "");
    }
}
