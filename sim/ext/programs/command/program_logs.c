#include "sim/ext/programs/command/program_logs.h"

#include "sim/base/units.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/process/replay/input_log.h"
#include "sim/ext/programs/process/tracer/call_log.h"
#include "sim/ext/programs/report/mentions.h"
#include "sim/format/output.h"
#include "sim/judge/result.h"
#include "sim/machine/application.h"
#include "sim/run/program_log.h"

/* NULL: none. */
static const struct check_result *first_violation(const struct run *run) {
    const struct check_result *first = NULL;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct check_result *result = &run->result->checks[i].result;
        first = result->verdict == VERDICT_VIOLATED && (first == NULL || result->at < first->at) ? result : first;
    }
    return first;
}

enum { LINES = 12, LINE_BYTES = 135 };

/* The report has already shown the last words of a program that has ended. */
static void print_before(const struct run *run, const struct check_result *violation, FILE *out) {
    const struct outside_log log = outside_log(run->cluster);
    const node_id ended =
        violation->kind == VIOLATION_EXIT && violation->event_count > 0 ? violation->events[0].who : NODE_NONE;
    const uint32_t end = program_log_count_until(log, violation->at >= 0 ? violation->at : run->ended);
    uint32_t first = end;
    struct text lines = {0};
    for (uint32_t count = 0; first > 0 && count < LINES;) {
        count += log.lines[--first].node != ended;
    }
    for (uint32_t i = first; i < end; i++) {
        if (log.lines[i].node != ended) {
            text_add(&lines, "  ");
            program_log_add_line(&lines, &log.lines[i], LINE_BYTES);
        }
    }
    if (lines.length > 0) {
        fprintf(out, "\nThe programs' logs before the violation (--program-log FILE writes all)\n%s", lines.bytes);
    }
    text_free(&lines);
}

static void print_mentions(struct outside_log log, const struct check_result *violation, FILE *out) {
    if (violation->event_count == 0 || violation->events[0].is_client) {
        return;
    }
    const struct mentions found = mentions_find(log, violation->events[0].who, violation->at);
    struct text said = {0};
    for (uint32_t i = 0; i < found.word_count; i++) {
        text_add(&said, "%s%s", i == 0 ? "" : " or ", found.words[i]);
    }
    text_add(&said, "\n");
    for (uint32_t i = 0; i < found.line_count; i++) {
        text_add(&said, "  ");
        program_log_add_line(&said, &log.lines[found.lines[i]], LINE_BYTES);
    }
    if (found.line_count > 0) {
        fprintf(out, "\nThe lines of all logs that mention %s", said.bytes);
    }
    text_free(&said);
}

static const struct process *process_of(const struct run *run, node_id node) {
    const struct life *life = node < run->scenario->node_count ? outside_life(run->cluster, node) : NULL;
    return life != NULL ? life_process(life) : NULL;
}

static bool knows(const struct process *process, uint64_t connection) {
    struct wire ends;
    for (size_t i = 0; process != NULL && process_connection(process, i, &ends); i++) {
        if (ends.connection == connection) {
            return true;
        }
    }
    return false;
}

/* A program that only reads from such a connection waits forever. */
static void print_half_open(const struct run *run, FILE *out) {
    uint32_t count = 0;
    for (node_id node = 0; node < run->scenario->node_count; node++) {
        const struct process *process = process_of(run, node);
        struct wire ends;
        for (size_t i = 0; process != NULL && process_connection(process, i, &ends); i++) {
            const node_id peer = ends.to - WIRE_FIRST_ADDRESS;
            if (!ends.is_last && !knows(process_of(run, peer), ends.connection) && count++ < LINES) {
                fprintf(out, "%s  %s, port %u, is connected to port %u of %s\n",
                        count == 1 ? "\nHalf-open connections at the end: the other side has forgotten them\n" : "",
                        cluster_name(run->cluster, node), ends.from_port, ends.to_port,
                        cluster_name(run->cluster, peer));
            }
        }
    }
    if (count > LINES) {
        fprintf(out, "  and %u more\n", count - LINES);
    }
}

/* The last ones are the most likely causes. */
static void print_refusals(struct outside_log refusals, FILE *out) {
    struct text lines = {0};
    const uint32_t first = refusals.count > LINES ? refusals.count - LINES : 0;
    for (uint32_t i = first; i < refusals.count; i++) {
        text_add(&lines, "  ");
        program_log_add_line(&lines, &refusals.lines[i], 2 * (size_t)LINE_BYTES);
    }
    if (refusals.count > 0) {
        fprintf(out, "\nCalls that Spacelike refused; on a real machine, they may succeed%s\n%s",
                first > 0 ? " (--json lists all)" : "", lines.bytes);
    }
    text_free(&lines);
}

static void print_hidden_exits(const struct run *run, FILE *out) {
    const char *heading = "\nExits that \"restart\" hides\n";
    for (node_id node = 0; node < run->scenario->node_count; node++) {
        const struct member member = application_member_of(run->cluster, node);
        char at[48];
        if (member.hidden_exits > 0) {
            fprintf(out, "%s  %s failed %u time%s; at %s, it %s\n", heading, cluster_name(run->cluster, node),
                    member.hidden_exits, member.hidden_exits == 1 ? "" : "s",
                    units_print_moment(at, sizeof at, member.hidden_exit_at), member.hidden_exit);
            heading = "";
        }
    }
}

void program_logs_name_images(FILE *out) {
    struct text lines = {0};
    commands_add_images(&lines, "image:  ", "\n");
    if (out != NULL && lines.length > 0) {
        fputs(lines.bytes, out);
    }
    text_free(&lines);
}

void program_logs_explain(const struct run *run, FILE *out) {
    print_hidden_exits(run, out);
    const struct check_result *violation = first_violation(run);
    if (violation != NULL) {
        print_mentions(outside_log(run->cluster), violation, out);
    }
    if (violation != NULL || result_verdict(run->result) != VERDICT_HOLDS) {
        print_half_open(run, out);
        print_refusals(outside_refusals(run->cluster), out);
    }
}

static enum exit_status tell_written(bool is_written, struct text *error) {
    if (!is_written) {
        fprintf(stderr, "spacelike run: %s", error->bytes);
    }
    text_free(error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

enum exit_status program_logs_show(const struct run *run, const char *path, FILE *out) {
    const struct outside_log log = outside_log(run->cluster);
    const struct check_result *violation = first_violation(run);
    struct text whole = {0}, error = {0};
    program_logs_name_images(out);
    if (out != NULL && commands_replaced_words()[0] != '\0') {
        fprintf(out, "paths:  in the commands, these name your files, and became absolute: %s\n",
                commands_replaced_words());
    }
    if (out != NULL && violation != NULL) {
        print_before(run, violation, out);
    }
    if (out != NULL) {
        program_logs_explain(run, out);
    }
    if (path != NULL) {
        program_log_add_all(&whole, log);
    }
    bool is_written = path == NULL || output_write_file(path, &whole, &error);
    text_free(&whole);
    return tell_written(is_written, &error);
}

struct output_stream program_calls_open(const char *path) {
    const struct output_stream calls = path != NULL ? output_open(path) : (struct output_stream){0};
    call_log_write_to(calls.file);
    return calls;
}

enum exit_status program_calls_close(struct output_stream *calls) {
    struct text error = {0};
    call_log_write_to(NULL);
    if (calls->file != NULL && ferror(calls->file)) {
        output_fail(calls);
    }
    return tell_written(calls->path == NULL || output_close(calls, &error), &error);
}
