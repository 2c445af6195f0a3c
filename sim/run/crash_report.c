#include "sim/run/crash_report.h"

#include "sim/machine/cluster.h"

#include <ctype.h>
#include <string.h>
#include <unistd.h>

enum { REPLAY_BYTES = 4096 };

/* Global, because a signal handler has no other context. */
static struct {
    const char *(*origin_of)(const char *model);
    const struct cluster *cluster;
    const char *doing;
    char replay[REPLAY_BYTES];
} report;

/* ---- Text ---- */

void crash_text_add(struct crash_text *note, const char *text) {
    for (; *text != '\0' && note->length + 1 < sizeof note->bytes; text++) {
        note->bytes[note->length++] = *text;
    }
    note->bytes[note->length] = '\0';
}

static void add_number(struct crash_text *note, uint64_t value, int digits) {
    char text[24] = {0};
    int at = sizeof text - 1;
    do {
        text[--at] = (char)('0' + value % 10);
        value /= 10;
        digits--;
    } while (value > 0 || digits > 0);
    crash_text_add(note, text + at);
}

/* "the model pingpong (plug-in ./pingpong.so) crashed (Segmentation fault) in its handler message (pingpong.ping) at
 * store/2, 1.234000000 s" */
void crash_describe(struct crash_text *note, const char *what) {
    struct running_handler running;
    if (report.cluster == NULL || !cluster_running(report.cluster, &running)) {
        crash_text_add(note, report.doing != NULL ? report.doing : "spacelike itself");
        crash_text_add(note, " ");
        crash_text_add(note, what);
        return;
    }
    const char *origin = report.origin_of != NULL ? report.origin_of(running.model) : NULL;
    crash_text_add(note, "the model ");
    crash_text_add(note, running.model);
    crash_text_add(note, " (");
    crash_text_add(note, origin != NULL ? origin : "built in");
    crash_text_add(note, ") ");
    crash_text_add(note, what);
    crash_text_add(note, " in its handler ");
    crash_text_add(note, running.handler);
    if (running.about != NULL) {
        crash_text_add(note, " (");
        crash_text_add(note, running.about);
        crash_text_add(note, ")");
    }
    crash_text_add(note, " at ");
    crash_text_add(note, running.node);
    crash_text_add(note, ", ");
    add_number(note, (uint64_t)running.at / 1000000000, 1);
    crash_text_add(note, ".");
    add_number(note, (uint64_t)running.at % 1000000000, 9);
    crash_text_add(note, " s");
}

static void say(const char *text) {
    ssize_t written = write(STDERR_FILENO, text, strlen(text));
    (void)written; /* a failed write cannot be reported anywhere */
}

void crash_tell(const struct crash_text *note) {
    say("spacelike: ");
    say(note->bytes);
    say("\n");
}

void crash_tell_replay(void) {
    if (report.replay[0] != '\0') {
        say("replay: ");
        say(report.replay);
        say("\n");
    }
}

const struct cluster *crash_cluster(void) {
    return report.cluster;
}

/* ---- What callers report (crash.h) ---- */

void crash_origin(const char *(*origin_of)(const char *model)) {
    report.origin_of = origin_of;
}

void crash_about(const struct cluster *cluster) {
    report.cluster = cluster;
}

void crash_replay(const char *command) {
    size_t length = command != NULL ? strnlen(command, REPLAY_BYTES) : 0;
    length = length < REPLAY_BYTES ? length : 0; /* a truncated command would do something else */
    if (length > 0) {
        memcpy(report.replay, command, length);
    }
    for (size_t i = 0; i < length; i++) {
        report.replay[i] =
            iscntrl((unsigned char)report.replay[i]) ? '?' : report.replay[i]; /* the text may go to a terminal */
    }
    report.replay[length] = '\0';
}

void crash_doing(const char *what) {
    report.doing = what;
}
