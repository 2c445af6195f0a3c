/* What the readers of services share. They run in this order: read_services.c, with read_steps.c and read_names.c;
 * read_api.c for each workload; read_tables.c, with validate_design.c; read_subject.c. */
#ifndef SIM_SCENARIO_READ_DESIGN_READER_H
#define SIM_SCENARIO_READ_DESIGN_READER_H

#include "sim/ext/services/design/design.h"
#include "sim/scenario/read/reader.h"

/* The design while it is being filled. */
struct design_reader {
    struct reader *reader;
    struct service_design *design;
    struct service **services;
    struct design_step *steps;
    const cJSON **step_items; /* by step: where problems with it are reported */
    struct handler *handlers;
    const cJSON **handler_items;
    struct design_table *tables;
    struct ticker *tickers;
    const char **endpoints;
    uint32_t step_capacity, item_capacity;
    bool has_bad_keys; /* of the current service's "named_keys"; they have been reported */
    bool is_broken;    /* a part could not be read, so checks of the whole design would mislead */
};

/* ---- read_steps.c ---- */
void read_handler_steps(struct design_reader *reading, const cJSON *item, uint32_t handler);

/* ---- read_rows.c ---- */
#define ROWS_LOCK_EXPECTED "true, false, \"skip\", \"nowait\" or \"share\""
void rows_check_named_keys(struct design_reader *reading, const cJSON *named); /* before the service's steps */
void rows_read_key(struct design_reader *reading, const cJSON *key, struct design_step *step);
/* These two take a step whose dependency is known. `is_in_transaction`: in one of that dependency. */
void rows_read_transaction(struct design_reader *reading, const cJSON *item, struct design_step *step);
void rows_read_step(struct design_reader *reading, const cJSON *item, struct design_step *step, bool is_in_transaction);
void rows_link_reads(struct design_reader *reading, uint32_t first); /* of the last handler, whose first step this is */

/* ---- read_names.c: what the names in steps refer to. Each function reports its problems at `at`. ---- */

/* The dependency of `system` that a name stands for, which is added if "uses" lacks it; or DESIGN_NONE. */
uint32_t names_use(struct design_reader *reading, const cJSON *at, uint32_t system, const char *name);
/* Resolves "db.items" to a table, which is added if it is new, and sets `*use`; or returns DESIGN_NONE. */
uint32_t names_table(struct design_reader *reading, const cJSON *at, bool at_key, uint32_t system, const char *name,
                     uint32_t *use);
uint32_t names_known_table(struct design_reader *reading, const cJSON *at, bool at_key, const char *name);
/* A topic's name is its number if it has up to three digits, as for a queue's `dead_letters`; otherwise 0. */
uint64_t names_topic_number(const struct design_table *table);
void names_call(struct design_reader *reading, const cJSON *at, uint32_t system, const char *name,
                struct design_step *step);
/* The endpoint of this name in the services that requests to `target` reach, or 0. */
uint16_t names_endpoint(struct design_reader *reading, const cJSON *at, bool at_key, uint32_t target, const char *name);
/* Whether `target`, and all systems to which it forwards, have these abilities. `what` needs them: "insert db.seats".
 */
bool names_check_able(struct design_reader *reading, const cJSON *at, uint32_t target, uint64_t abilities,
                      const char *what);
bool names_is_able(const struct design_reader *reading, uint32_t target, uint64_t abilities);
bool *names_reached(const struct design_reader *reading, uint32_t target); /* by system, as in design_reach */

/* ---- validate_design.c: the design as a whole, once its parts have no problems ---- */
void validate_design(struct design_reader *reading);

/* ---- outline_design.c: once the design is complete and has no problems ---- */
void outline_design(struct reader *reader);

/* ---- read_aim.c: "after" of a fault whose kind and targets have been read ---- */
void read_aim(struct reader *reader, const cJSON *item, struct fault_config *fault);

/* ---- read_use.c ---- */

struct check;
extern const struct object_type step_type, table_type;
void read_services(struct reader *reader, const cJSON *systems);
/* Reads the mix of a workload that calls endpoints; false if the workload has nothing to do with them. */
bool read_api(struct reader *reader, const cJSON *item, struct workload_config *workload);
struct reading_endpoint;
void read_scripted_endpoint(struct reader *reader, struct reading_endpoint *endpoint);
void read_tables(struct reader *reader, const cJSON *tables); /* NULL: none. Also checks the design as a whole */
void read_subject(struct reader *reader, const cJSON *item, const struct check *check, struct expectation *expectation);

#endif
