/* Distributions from files of measurements. */
#ifndef SIM_SCENARIO_READ_MEASURED_H
#define SIM_SCENARIO_READ_MEASURED_H

#include "sim/scenario/read/reader.h"

extern const struct object_type measured_type;

/* Field readers; `to` is a struct dist *. The first reads an array of durations, the second an object of measured_type.
 * The second also adds a note to the scenario's warnings, which says what was read and what is used. */
bool reader_empirical(struct reader *reader, const struct field *field, const cJSON *item, void *to);
bool read_measured(struct reader *reader, const struct field *field, const cJSON *item, void *to);

#endif
