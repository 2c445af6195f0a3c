/* What extensions add to the reader of scenarios. See sim/base/extensions.h. Their keys are rows of the core's tables
 * of fields, with `is_of_extension`, so that a build of the core can say what it lacks. */
#ifndef SIM_SCENARIO_READ_ADDITIONS_H
#define SIM_SCENARIO_READ_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/scenario/read/reader.h"

/* In the order of reading. Each names the member of reading_step that it fills in. */
enum reading_kind {
    READING_MEASURED,  /* `dist` */
    READING_SYSTEM,    /* `system`, after its parameters */
    READING_SYSTEMS,   /* after all systems and their dependencies */
    READING_PODS,      /* `pods`, one for each system */
    READING_MIX,       /* `workload`; if an extension returns true, the core does not read the mix */
    READING_TABLES,    /* after the workloads */
    READING_AIM,       /* `fault`; the item is its "after" */
    READING_CHECK,     /* `expectation` */
    READING_METRIC,    /* `expectation` */
    READING_ENDPOINT,  /* `endpoint`, of a request in a script; there is no item */
    READING_CHALLENGE, /* after everything else */
    READING_WARNINGS   /* `warnings`, for a scenario without problems */
};

struct reading_endpoint {
    node_id node; /* that gets the request */
    const char *name;
    uint16_t number;    /* the result, as in struct request; 0: the request can reach no such endpoint */
    struct text *known; /* gets the names of those that it can reach */
};

struct reading_step {
    enum reading_kind kind;
    const cJSON *item; /* NULL: the scenario lacks that key */
    union {
        struct dist *dist;
        struct system_config *system;
        struct pods_config *pods;
        struct workload_config *workload;
        struct fault_config *fault;
        struct expectation *expectation;
        struct reading_endpoint *endpoint;
        struct text *warnings;
    };
};

struct reader_addition {
    const struct object_type *const *types; /* for the schema and `explain`; ends with NULL */
    /* Called for each step. It adds its problems to the reader. True: it has read the whole item. */
    bool (*read)(struct reader *reader, const struct reading_step *step);
};
extern const struct reader_addition *const reader_additions[];

bool read_added(struct reader *reader, const struct reading_step *step);
/* For a build of the core: adds a problem, which hides all others, and returns false. `what`: "key", "check". */
bool reader_fail_extension(struct reader *reader, const cJSON *at, const char *what, const char *name);

#endif
