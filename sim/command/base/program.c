#include "sim/command/base/program.h"

#include "sim/command/base/command.h"
#include "sim/host/stop.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

/*
 * If a standard stream is closed, the next file to be opened gets its descriptor, and would receive the reports. So
 * each closed stream is replaced by a file that cannot be written (or read), and using the stream still fails.
 */
static void occupy_standard_streams(void) {
    for (int stream = 0; stream <= 2; stream++) {
        if (fcntl(stream, F_GETFD) < 0 && open("/dev/null", stream == 0 ? O_WRONLY : O_RDONLY) != stream) {
            exit(EXIT_OWN_FAULT);
        }
    }
}

void program_prepare(void) {
    occupy_standard_streams();
    stop_prepare();
    const struct sigaction ignored = {.sa_handler = SIG_IGN};
    sigaction(SIGXFSZ, &ignored, NULL); /* a file that grows too large causes a write error, which is reported */
}

bool program_file(char path[PATH_MAX]) {
    ssize_t length = readlink("/proc/self/exe", path, PATH_MAX - 1);
    if (length > 0) {
        path[length] = '\0';
    }
    return length > 0;
}

const char *program_starter(void) {
    return "";
}
