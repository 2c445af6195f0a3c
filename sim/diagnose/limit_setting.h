/* The setting that stands for a limit which was hit: where a scenario has it, and what its users call it. */
#ifndef SIM_DIAGNOSE_LIMIT_SETTING_H
#define SIM_DIAGNOSE_LIMIT_SETTING_H

#include "sim/machine/inspect/limit_hits.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

enum { LIMIT_NAME_BYTES = 64 };

struct limit_setting {
    char name[LIMIT_NAME_BYTES]; /* the product's, or else as the scenario spells it */
    struct phrase path;          /* for --set, in the scenario's resolved text */
    struct phrase owner;         /* in a sentence, if the name alone is not clear: "the clients'" */
    enum unit unit;
    int64_t value, most; /* of a range: its lower end */
    int64_t range_end;   /* 0: it is no range */
    bool is_written;     /* by the scenario's author */
};

/* False: the model has no such parameter, or its product has no setting for it. */
bool limit_setting_find(const struct scenario *scenario, const struct limit_hits *hits, struct limit_setting *setting);
struct phrase limit_setting_write(const struct limit_setting *setting, int64_t value); /* "path=value" */

/* The name under which the scenario's author can set a parameter of any type; "": the product has no such setting. */
struct phrase limit_setting_name(const struct scenario *scenario, const struct system_config *system,
                                 const char *parameter, bool *is_written);

#endif
