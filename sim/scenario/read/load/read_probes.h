/* The keys of a workload with which a loss is tested: "probes" and "reconnect". */
#ifndef SIM_SCENARIO_READ_LOAD_READ_PROBES_H
#define SIM_SCENARIO_READ_LOAD_READ_PROBES_H

#include "sim/scenario/read/reader.h"

#define RECONNECT_SCHEMA "{\"anyOf\": [{\"$ref\": \"#/$defs/duration\"}, {\"enum\": [\"usual\", \"never\"]}]}"
#define RECONNECT_EXPECTED "a duration such as \"30s\", \"usual\" or \"never\""

extern const struct object_type probes_type;

bool read_reconnect(struct reader *reader, const struct field *field, const cJSON *item, void *to);

/* Call it once the faults and the ends of the workloads are known. */
void probes_fill(struct reader *reader);

#endif
