/* Warnings that readers find while they read. find_warnings (reader.h) adds the others. */
#ifndef SIM_SCENARIO_READ_WARNINGS_H
#define SIM_SCENARIO_READ_WARNINGS_H

#include "sim/scenario/read/reader.h"

/* Warns that the setting at `item` does nothing. A challenge gets no such warning, because it also has settings for the
 * designs that its options lead to. */
void warn_of_no_effect(const struct reader *reader, const cJSON *item, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
