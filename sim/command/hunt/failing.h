/* Reads a scenario that is supposed to fail. */
#ifndef SIM_COMMAND_HUNT_FAILING_H
#define SIM_COMMAND_HUNT_FAILING_H

#include "sim/scenario/scenario.h"

struct failing_order {
    const char *seed;  /* --seed; NULL: the scenario's */
    const char **sets; /* values of --set; the array has room for one more */
    uint32_t set_count;
};

/*
 * Reads the single scenario that a command was given; `operands` is the number that options_parse found. An expected
 * violation is treated as a failure; with `says_so`, a note says so. On failure, prints a message and returns NULL.
 */
struct scenario *failing_read(int operands, char **argv, const struct failing_order *order, bool says_so);

#endif
