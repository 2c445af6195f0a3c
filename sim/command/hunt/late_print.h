/* The late messages that a failure needs, as shrink and why print them. */
#ifndef SIM_COMMAND_HUNT_LATE_PRINT_H
#define SIM_COMMAND_HUNT_LATE_PRINT_H

#include "sim/format/json_write.h"
#include "sim/search/why/late_messages.h"

void late_print(const struct late_steps *late); /* prints nothing if there are none */
void late_print_json(const struct late_steps *late, struct json_writer *json);

#endif
