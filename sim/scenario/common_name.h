/* One name for one thing. Models were released with the names of their papers and products, such as `view_timeout`.
 * They also accept a name that is common to all of them, `election_timeout`, so that a scenario can change its model
 * alone. A new model uses the common name as its own, and needs no row here. */
#ifndef SIM_SCENARIO_COMMON_NAME_H
#define SIM_SCENARIO_COMMON_NAME_H

#include "sim/format/json.h"

enum common_form {
    COMMON_SAME,
    COMMON_ONE_MORE,  /* the common name also counts the leader, and the model's own does not */
    COMMON_ONE_OR_TWO /* one duration or two, whichever the model takes */
};

struct common_name {
    const char *name;
    const char *model, *own; /* `own` may equal `name`, if only the form differs */
    enum common_form form;
    double least; /* with COMMON_ONE_MORE: the lowest value under the common name */
};

const struct common_name *common_name_of(const char *model, const char *own); /* NULL: the parameter has only one */
const char *common_name_own(const char *model, const char *name); /* `name` itself, if the model has no other */

/* The value that `params` gives to the parameter under either name; NULL: none. */
const cJSON *common_name_given(const cJSON *params, const char *model, const char *own);

#endif
