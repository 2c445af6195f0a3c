/* The clients of a script. Each has a session, with its sequence and its token. None retries or follows a redirect. */
#ifndef SIM_RUN_SCRIPT_CLIENTS_H
#define SIM_RUN_SCRIPT_CLIENTS_H

#include "sim/run/run.h"
#include "sim/scenario/script/script.h"

struct script_clients; /* part of the world */
struct script_clients *script_clients_new(struct run *run);

/* For a request or a retry. Returns why it is not possible now, or NULL. */
const char *script_clients_obstacle(const struct script_clients *clients, const struct script_step *step);
void script_clients_send(struct script_clients *clients, const struct script_step *step);

#endif
