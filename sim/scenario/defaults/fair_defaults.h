/* Fills in what a design leaves open, so that none loses because a default was made for one data centre. The values go
 * into the tree, and so into the resolved scenario. docs/concepts/defaults.md has the laws that they obey. */
#ifndef SIM_SCENARIO_DEFAULTS_FAIR_DEFAULTS_H
#define SIM_SCENARIO_DEFAULTS_FAIR_DEFAULTS_H

#include "sim/scenario/read/reader.h"

/* A system whose read repair can only be decided once it is read. */
struct open_repair {
    const char *system;
    bool states_reads; /* the scenario says how many replicas a read waits for */
    bool is_filled;    /* it gets the other defaults too */
    struct open_repair *next;
};

struct fair_filling {
    bool is_done; /* false: no system of this scenario gets such defaults */
    struct open_repair *repairs;
};

/* Call it after the regions are read, and before the systems. It also sets the scenario's `designs`. */
struct fair_filling fair_defaults_fill(struct reader *reader);
/* Lets clients wait for the first election. Call it when all systems are written out. */
void fair_defaults_start_clients(struct reader *reader);
void fair_defaults_repair_reads(struct reader *reader,
                                const struct fair_filling *filling); /* once the systems are read */
/* Gives the clients their first nodes. Call it when the rest of the workload is read. */
void fair_defaults_route_clients(struct reader *reader, struct workload_config *workload);
void fair_defaults_give_client_ports(struct reader *reader); /* once all workloads are read */

/* Gives a product over several regions the model that it has there. Call it before its settings are translated. */
void fair_defaults_choose_products(struct reader *reader);

#endif
