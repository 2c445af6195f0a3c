/* Tables of fields: the keys that an object of a scenario may have, declared once.
 *
 * A table is used to read values, to report unknown keys, and to write the JSON Schema. The parameters of models become
 * such a table too. */
#ifndef SIM_SCENARIO_READ_FIELD_H
#define SIM_SCENARIO_READ_FIELD_H

#include "sim/base/dist.h"
#include "sim/scenario/key_role.h"
#include "sim/scenario/source.h"
#include "sim/spacelike.h"

#include <stddef.h>

struct reader;
struct field;

enum field_type {
    FIELD_TEXT,            /* const char * */
    FIELD_FLAG,            /* bool */
    FIELD_COUNT,           /* uint32_t */
    FIELD_COUNT64,         /* uint64_t, up to 2^53 */
    FIELD_INTEGER,         /* int64_t, within 2^53 */
    FIELD_REAL,            /* double */
    FIELD_POSITIVE,        /* double above 0 */
    FIELD_SHARE,           /* double, 0 to 1 */
    FIELD_CHOICE,          /* int32_t or enum: index into choices */
    FIELD_DURATION,        /* sim_time, at least 0 */
    FIELD_SIGNED_DURATION, /* sim_time */
    FIELD_DURATION_REAL,   /* double: nanoseconds, at least 0 */
    FIELD_DURATION_RANGE,  /* sim_time[2], low <= high */
    FIELD_BYTES,           /* int64_t */
    FIELD_BYTES32,         /* uint32_t */
    FIELD_BANDWIDTH,       /* double: bits per second */
    FIELD_RATE,            /* double: per second */
    FIELD_DIST,            /* struct dist */
    FIELD_OBJECT,          /* the struct that `object` describes */
    FIELD_CUSTOM           /* filled by `read`; without `read`, the owner of the table reads it */
};

/* Reads `item` into `to`, which is the object's struct plus the field's offset. On failure, adds a problem and returns
 * false. */
typedef bool (*field_reader)(struct reader *reader, const struct field *field, const cJSON *item, void *to);

/* Returns the name and meaning of a row of another table, or NULL after the last row. Adjacent rows with the same
 * meaning are listed together. */
typedef const char *field_row(uint32_t index, const char **meaning);

struct field {
    const char *name;
    enum field_type type;
    size_t offset;
    /* The allowed range of a number, with durations in seconds. If both are 0, the type's full range is allowed. If
     * high < low, there is no upper limit. */
    double low, high;
    const char *preset; /* JSON text of the default; NULL: the struct keeps its value */
    bool is_required;
    bool is_of_extension; /* a build of the core refuses the key */
    bool is_note;       /* the key does not affect runs, so stored results stay comparable if it changes (identity.h) */
    enum key_role role; /* 0: no derivation drops it */
    bool is_alternative;        /* the key is an alternative: an object must have exactly one such key */
    const char *const *choices; /* for FIELD_CHOICE; ends with NULL */
    /* Parallel to `choices`, or NULL. A name in parentheses at the end of a meaning is an alias for the choice:
     * "write-back" for "back". */
    const char *const *choice_meanings;
    field_row *row;                   /* for FIELD_CHOICE, instead of `choices` and `meaning` */
    const struct object_type *object; /* for FIELD_OBJECT; for FIELD_CUSTOM: what the schema refers to, or NULL */
    field_reader read;                /* for FIELD_CUSTOM */
    const char *schema;               /* JSON Schema, for FIELD_CUSTOM without `object` */
    const char *expected;             /* for FIELD_CUSTOM: what error messages say was expected, such as "a target" */
    const char *meaning;              /* description for the schema: a sentence without its full stop */
};

struct object_type {
    const char *name;               /* the type's name in the schema's $defs */
    const char *what;               /* for messages: "a fault" */
    const struct field *fields;     /* ends with a NULL name */
    const struct object_type *also; /* another type whose fields are in the same object, at also_offset */
    size_t also_offset;
    bool is_whole; /* "extends" never merges such an object with another, so the schema can enforce its required keys */
    /* JSON Schema of a short form that is accepted instead (a bare duration, a name); or NULL. */
    const char *short_schema;
};

/* The table of a model's parameters, in `arena`. */
struct object_type *fields_of_parameters(struct arena *arena, const struct model *model);

const char *field_choice(const struct field *field, uint32_t index); /* for FIELD_CHOICE; NULL after the last choice */
void field_add_meaning(const struct field *field, struct text *out);

/* Describes the expected value in `text`: "a whole number from 1 to 5". */
const char *field_expectation(const struct field *field, char *text, size_t size);

/* Types whose values have one of several kinds; ends with NULL. */
extern const struct object_type *const field_unions[];

/* Call it before `key` is added to `object`. Removes any key that selects a different kind of the same value, such as a
 * different distribution. */
void fields_drop_other_kinds(cJSON *object, const char *key);

bool field_has_range(const struct field *field); /* low or high is given */

#endif
