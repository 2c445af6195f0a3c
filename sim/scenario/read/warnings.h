/* Warnings that readers find while they read. find_warnings (reader.h) adds the others. */
#ifndef SIM_SCENARIO_READ_WARNINGS_H
#define SIM_SCENARIO_READ_WARNINGS_H

#include "sim/scenario/read/reader.h"

/* Warns that the setting at `item` does nothing. A challenge gets no such warning, because it also has settings for the
 * designs that its options lead to. */
void warn_of_no_effect(const struct reader *reader, const cJSON *item, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Says how the reader has understood or completed what stands at `item`. */
void note_reading(const struct reader *reader, const cJSON *item, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

bool warn_is_inherited(const struct reader *reader, const cJSON *system,
                       const cJSON *item); /* from a base or a product */

/* idle_machines.c: warns of keys of "disk" and "machine" that cannot change the run. */
void warn_of_idle_machines(const struct reader *reader);
/* For a key of "disk". The defaults give a sync to any system, and a stored scenario states them all. */
bool warn_is_usual_sync(const struct reader *reader, const cJSON *item);

#endif
