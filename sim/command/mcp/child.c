#include "sim/command/mcp/child.h"

#include "sim/command/base/program.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ; /* POSIX requires programs to declare it */

enum { MOST_WORDS = 64, MOST_BYTES = 1 << 20 };

static bool start(const char *const *arguments, int output, pid_t *process) {
    char path[PATH_MAX];
    char *words[MOST_WORDS + 2] = {path};
    posix_spawn_file_actions_t files;
    if (!program_file(path)) {
        return false;
    }
    for (size_t i = 0; i < MOST_WORDS && arguments[i] != NULL; i++) {
        words[i + 1] = (char *)(uintptr_t)arguments[i]; // NOLINT(performance-no-int-to-ptr)
    }
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_addopen(&files, 0, "/dev/null", 0, 0);
    posix_spawn_file_actions_adddup2(&files, output, 1);
    posix_spawn_file_actions_adddup2(&files, output, 2);
    bool is_started = posix_spawn(process, path, &files, NULL, words, environ) == 0;
    posix_spawn_file_actions_destroy(&files);
    return is_started;
}

/* Reads until the end of the input, or until the time is up. */
static bool collect(int input, double until, struct text *out) {
    char bytes[65536];
    for (;;) {
        double left = until - wall_seconds();
        struct pollfd waiting = {.fd = input, .events = POLLIN};
        int found = left > 0 ? poll(&waiting, 1, (int)(left * 1000) + 1) : 0;
        if (found < 0 && errno == EINTR) {
            continue;
        }
        ssize_t count = found > 0 ? read(input, bytes, sizeof bytes) : -1;
        if (count <= 0) {
            return found > 0;
        }
        if (out->length < MOST_BYTES) {
            text_add_bytes(out, bytes, (size_t)count);
        }
    }
}

int child_run(const char *const *arguments, uint32_t seconds, struct text *out) {
    int ends[2], status = 0;
    pid_t process;
    text_add(out, "%s", "");
    if (pipe(ends) != 0 || !start(arguments, ends[1], &process)) {
        text_add(out, "spacelike cannot be started: %s\n", strerror(errno));
        return -1;
    }
    close(ends[1]);
    bool is_done = collect(ends[0], wall_seconds() + seconds, out);
    close(ends[0]);
    if (!is_done) {
        kill(process, SIGTERM);
        text_add(out, "stopped after %u s; try a shorter duration or a smaller load\n", seconds);
    }
    while (waitpid(process, &status, 0) < 0 && errno == EINTR) {
    }
    return is_done && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}
