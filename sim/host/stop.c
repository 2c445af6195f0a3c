#include "sim/host/stop.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { SIGNAL_COUNT = 3 };

static const int signals[SIGNAL_COUNT] = {SIGTERM, SIGINT, SIGHUP};
static struct sigaction before[SIGNAL_COUNT];
static volatile sig_atomic_t came;
static int watchers; /* calls of stop_watch that have not ended */

static const char *volatile last_words; /* NULL: the process goes on after a signal */

static void keep(int number) {
    came = number;
    if (last_words != NULL) {
        ssize_t written = write(STDERR_FILENO, last_words, strlen(last_words));
        (void)written;
        signal(number, SIG_DFL);
        raise(number); /* takes effect when this handler returns */
    }
}

void stop_watch(void) {
    if (watchers++ > 0) {
        return;
    }
    struct sigaction action = {.sa_handler =
                                   keep}; /* without SA_RESTART, so that the signal interrupts waiting calls */
    sigemptyset(&action.sa_mask);
    came = 0;
    for (int i = 0; i < SIGNAL_COUNT; i++) {
        sigaction(signals[i], NULL, &before[i]);
        if (before[i].sa_handler != SIG_IGN) { /* nohup ignores SIGHUP, and it must stay ignored */
            sigaction(signals[i], &action, NULL);
        }
    }
}

void stop_watch_abruptly(const char *words) {
    last_words = words;
    stop_watch();
}

int stop_signal(void) {
    return came;
}

void stop_in_worker(void) {
    for (int i = 0; i < SIGNAL_COUNT && watchers > 0; i++) {
        signal(signals[i], SIG_IGN);
    }
}

int stop_end(void) {
    int number = came;
    last_words = NULL;
    if (watchers == 0 || --watchers > 0) {
        return number;
    }
    for (int i = 0; i < SIGNAL_COUNT; i++) {
        sigaction(signals[i], &before[i], NULL);
    }
    came = 0;
    return number;
}

void stop_as(int number) {
    if (number != 0) {
        fflush(stdout);
        signal(number, SIG_DFL); /* a caller may still be watching */
        raise(number);
        _exit(128 + number); /* the first process of a container does not die of its own signals */
    }
}

void stop_unwatch(void) {
    stop_as(stop_end());
}
