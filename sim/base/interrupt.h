/* Tells long computations that the command was asked to stop. The host catches the signal (sim/host/stop.h). Unless it
 * watches for one, nothing is ever interrupted. */
#ifndef SIM_BASE_INTERRUPT_H
#define SIM_BASE_INTERRUPT_H

#include <stdbool.h>
#include <stdint.h>

/* For the host. `age_s` returns the time since the signal, or a negative number if none has come. NULL: the host no
 * longer watches. */
void interrupt_set_source(double (*age_s)(void));

bool interrupt_is_asked(void); /* runs end at once */
/* Whether it was asked a second ago. Checks get that long to judge what has run. */
bool interrupt_is_overdue(void);
/* The same for each step of a search. It only looks at some of them. */
static inline bool interrupt_ends_search(uint64_t step) {
    return step % 4096 == 0 && interrupt_is_overdue();
}

#endif
