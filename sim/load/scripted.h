/* Operations that a script invokes. They are in the history, but no client retries them or follows a redirect. */
#ifndef SIM_LOAD_SCRIPTED_H
#define SIM_LOAD_SCRIPTED_H

#include "sim/load/load.h"

/* What this client's operation writes, unless the script says so. `client` counts from 0. */
int64_t load_scripted_value(const struct load *load, uint32_t client, enum operation_kind kind, uint32_t sequence);
/* Adds the operation to the history, and gives a request to an endpoint its id. The result stays at its address. */
struct operation *load_begin_scripted(struct load *load, uint32_t client, struct request *request);
/* For snapshot_keep, at every save. The messages of a transaction follow it. */
size_t load_scripted_bytes(const struct load *load, const struct operation *operation);
void load_retry_scripted(struct load *load, struct operation *operation);
/* Only success is certain: a script may send the request again, or deliver a message about it later. Returns whether
 * this reply has made the operation succeed. */
bool load_end_scripted(struct load *load, struct operation *operation, const struct reply *reply);

#endif
