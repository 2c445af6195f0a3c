/* The JSON Schema (2020-12) of scenario files, from the same tables that read them.
 *
 * It is a little more lenient than the reader: a file that extends another one holds only parts of objects, so keys are
 * required only where "extends" cannot supply them; and "$name" may replace any value. */
#include "sim/check/checks.h"
#include "sim/scenario/product/product.h"
#include "sim/scenario/product/product_setting.h"
#include "sim/scenario/read/additions.h"
#include "sim/scenario/read/load/read_probes.h"
#include "sim/scenario/upgrade.h"

#include <string.h>

#define LET_REF "{\"$ref\": \"#/$defs/let\"}"
#define LET_PATTERN "\\\\$[A-Za-z_-][A-Za-z0-9_-]*"
#define NUMBER_PATTERN "[0-9]+(\\\\.[0-9]+)? ?"
#define DURATION_PART                                                                                                  \
    NUMBER_PATTERN "(ns|us|\u00b5s|\u03bcs|ms|msec|(milli)?seconds?|s|secs?|m|mins?|minutes?|h|hr|hours?|d|days?)"
#define DURATION DURATION_PART "( ?" DURATION_PART ")*"
#define PERCENT "{\"type\": \"string\", \"pattern\": \"^" NUMBER_PATTERN "%$\"}"

static const struct object_type *const own_types[] = {
    &dist_type,      &network_type,   &link_type,      &message_path_type,  &regions_type,       &system_type,
    &use_type,       &breaker_type,   &disk_type,      &periodic_sync_type, &clock_type,         &queue_type,
    &workload_type,  &arrivals_type,  &keys_type,      &mix_type,           &retries_type,       &phase_type,
    &fault_type,     &partition_type, &one_way_type,   &trigger_type,       &random_faults_type, &expectation_type,
    &bounds_type,    &target_type,    &prices_type,    &guess_type,         &inputs_type,        &graph_type,
    &followers_type, &limit_type,     &objective_type, &chance_type,        &machine_type,       &probes_type};

const struct object_type *scenario_object_type(size_t index) {
    size_t count = sizeof own_types / sizeof own_types[0];
    if (index < count) {
        return own_types[index];
    }
    FOR_ADDITIONS(it, reader_additions, types) {
        for (const struct object_type *const *type = (*it)->types; *type != NULL; type++) {
            if (count++ == index) {
                return *type;
            }
        }
    }
    return NULL;
}

static void write_object(const struct object_type *type, struct text *out);

/* Written by hand: the quantities, and short forms that several tables use. */
static const char *const plain_definitions[][2] = {
    {"let", "{\"type\": \"string\", \"pattern\": \"^" LET_PATTERN
            "$\", \"description\": \"A name that \\\"let\\\" defines\"}"},
    {"duration",
     "{\"type\": \"string\", \"pattern\": \"^(" DURATION "|" LET_PATTERN ")$\", \"examples\": [\"150ms\"]}"},
    {"signed-duration",
     "{\"type\": \"string\", \"pattern\": \"^(-?" DURATION "|" LET_PATTERN ")$\", \"examples\": [\"-5ms\"]}"},
    {"duration-range", "{\"anyOf\": [{\"type\": \"array\", \"minItems\": 2, \"maxItems\": 2, \"items\": {\"$ref\": "
                       "\"#/$defs/duration\"}}, " LET_REF "]}"},
    {"bytes", "{\"type\": \"string\", \"pattern\": \"^(" NUMBER_PATTERN
              "(B|bytes?|kB|KB|KiB|MB|MiB|GB|GiB|TB|TiB)|" LET_PATTERN ")$\", \"examples\": [\"4KiB\"]}"},
    {"bandwidth", "{\"type\": \"string\", \"pattern\": \"^(" NUMBER_PATTERN
                  "((k|M|G|T)?bit/s|(k|K|M|G|T)?bps|(k|K|Ki|M|Mi|G|Gi|T|Ti)?B/s)|" LET_PATTERN
                  ")$\", \"examples\": [\"10Gbit/s\"]}"},
    {"rate",
     "{\"type\": \"string\", \"pattern\": \"^([0-9]+(\\\\.[0-9]+)?[kKM]? ?"
     "((/ ?|per )(us|\u00b5s|\u03bcs|ms|s|sec|second|m|min|minute|h|hour|d|day)|rps|qps|tps|rpm|RPS|QPS|TPS|RPM|"
     "req/s|ops/s)|" LET_PATTERN ")$\", \"examples\": [\"500/s\"]}"},
    {"share", "{\"anyOf\": [{\"type\": \"number\", \"minimum\": 0, \"maximum\": 1}, " PERCENT ", " LET_REF "]}"},
    {"count", "{\"anyOf\": [{\"type\": \"integer\", \"minimum\": 0}, " LET_REF "]}"},
    {"ramp", "{\"anyOf\": [{\"type\": \"array\", \"minItems\": 1, \"items\": {\"type\": \"array\", \"minItems\": 2, "
             "\"maxItems\": 2, \"prefixItems\": [{\"$ref\": \"#/$defs/duration\"}, {\"anyOf\": [{\"type\": \"number\", "
             "\"minimum\": 0}, " LET_REF "]}]}}, " LET_REF "]}"},
    {"targets", "{\"anyOf\": [{\"$ref\": \"#/$defs/target\"}, {\"type\": \"array\", \"minItems\": 1, \"items\": "
                "{\"$ref\": \"#/$defs/target\"}}]}"},
};

/* Kinds of faults have a definition if they have a short form; their types are created again each time. */
static bool has_definition(const struct object_type *type) {
    if (type->short_schema != NULL) {
        return true;
    }
    for (size_t i = 0; scenario_object_type(i) != NULL; i++) {
        if (scenario_object_type(i) == type) {
            return true;
        }
    }
    return false;
}

static void write_type(const struct object_type *type, struct text *out) {
    if (has_definition(type)) {
        text_add(out, "{\"$ref\": \"#/$defs/%s\"}", type->name);
    } else {
        write_object(type, out);
    }
}

static void write_range(const struct field *field, struct text *out) {
    if (field_has_range(field)) {
        text_add(out, ", \"minimum\": ");
        text_add_json_number(out, field->low);
        if (field->high >= field->low) {
            text_add(out, ", \"maximum\": ");
            text_add_json_number(out, field->high);
        }
    }
}

static void write_number(const struct field *field, const char *type, bool is_from_0, struct text *out) {
    text_add(out, "{\"type\": \"%s\"", type);
    write_range(field, out);
    text_add(out, "%s}", is_from_0 && !field_has_range(field) ? ", \"minimum\": 0" : "");
}

/* Writes one choice of an enumeration. Editors show its meaning, which may be NULL. */
static void write_name(const char *name, const char *meaning, bool is_first, struct text *out) {
    text_add(out, "%s{\"const\": ", is_first ? "" : ", ");
    text_add_json(out, name);
    if (meaning != NULL) {
        text_add(out, ", \"description\": ");
        text_add_json(out, meaning);
    }
    text_add(out, "}");
}

static const char *meaning_of_choice(const struct field *field, uint32_t index) {
    const char *meaning = field->choice_meanings != NULL ? field->choice_meanings[index] : NULL;
    if (field->row != NULL) {
        field->row(index, &meaning);
    }
    return meaning;
}

static void write_choices(const struct field *field, struct text *out) {
    bool has_meanings = meaning_of_choice(field, 0) != NULL;
    text_add(out, has_meanings ? "{\"anyOf\": [" : "{\"enum\": [");
    for (uint32_t i = 0; field_choice(field, i) != NULL; i++) {
        if (has_meanings) {
            write_name(field_choice(field, i), meaning_of_choice(field, i), i == 0, out);
        } else {
            text_add(out, i > 0 ? ", " : "");
            text_add_json(out, field_choice(field, i));
        }
    }
    text_add(out, "]}");
}

static void write_value(const struct field *field, struct text *out) {
    static const char *const references[] = {[FIELD_DURATION] = "duration",
                                             [FIELD_DURATION_REAL] = "duration",
                                             [FIELD_SIGNED_DURATION] = "signed-duration",
                                             [FIELD_DURATION_RANGE] = "duration-range",
                                             [FIELD_BYTES] = "bytes",
                                             [FIELD_BYTES32] = "bytes",
                                             [FIELD_BANDWIDTH] = "bandwidth",
                                             [FIELD_RATE] = "rate",
                                             [FIELD_DIST] = "distribution"};
    switch (field->type) {
    case FIELD_TEXT:
        text_add(out, "{\"type\": \"string\"}");
        break;
    case FIELD_FLAG:
        text_add(out, "{\"type\": \"boolean\"}");
        break;
    case FIELD_COUNT:
    case FIELD_COUNT64:
        write_number(field, "integer", true, out);
        break;
    case FIELD_INTEGER:
        write_number(field, "integer", false, out);
        break;
    case FIELD_REAL:
        write_number(field, "number", false, out);
        break;
    case FIELD_POSITIVE:
        text_add(out, "{\"type\": \"number\", \"exclusiveMinimum\": 0}");
        break;
    case FIELD_SHARE:
        text_add(out, "{\"anyOf\": [");
        if (field_has_range(field)) {
            write_number(field, "number", false, out);
        } else {
            text_add(out, "{\"type\": \"number\", \"minimum\": 0, \"maximum\": 1}");
        }
        text_add(out, "%s", ", " PERCENT "]}");
        break;
    case FIELD_CHOICE:
        write_choices(field, out);
        break;
    case FIELD_OBJECT:
        write_type(field->object, out);
        break;
    case FIELD_CUSTOM:
        if (field->is_of_extension && !has_extensions) {
            text_add(out, "{\"not\": {}}");
        } else if (field->object != NULL) {
            write_type(field->object, out);
            if (field->schema != NULL) {
                text_add(out, ", %s", field->schema);
            }
        } else {
            text_add(out, "%s", field->schema);
        }
        break;
    default:
        text_add(out, "{\"$ref\": \"#/$defs/%s\"}", references[field->type]);
    }
}

/* Writes a comma, unless the previous byte is the '{' that opened the object. */
static void write_comma(struct text *out) {
    if (out->bytes[out->length - 1] != '{') {
        text_add(out, ", ");
    }
}

static void write_property(const char *name, const struct field *field, bool is_mergeable, struct text *out) {
    write_comma(out);
    text_add_json(out, name);
    text_add(out, ": {");
    struct text meaning = {0};
    field_add_meaning(field, &meaning);
    if (meaning.length > 0) {
        text_add(out, "\"description\": ");
        text_add_json(out, meaning.bytes);
        text_add(out, ", ");
    }
    text_free(&meaning);
    if (field->preset != NULL) {
        text_add(out, "\"default\": %s, ", field->preset);
    }
    text_add(out, "\"anyOf\": [");
    write_value(field, out);
    /* null removes a key of the extended file; "like" may replace its "model" */
    text_add(out, is_mergeable && (!field->is_required || strcmp(name, "model") == 0) ? ", " LET_REF
                                                                                        ", {\"type\": \"null\"}]}"
                                                                                      : ", " LET_REF "]}");
}

static void write_properties(const struct object_type *type, struct text *out) {
    bool is_mergeable = !type->is_whole;
    text_add(out, "{");
    for (; type != NULL; type = type->also) {
        for (const struct field *field = type->fields; field->name != NULL; field++) {
            write_property(field->name, field, is_mergeable, out);
            const char *old = upgrade_old_key(type->name, field->name);
            if (old != NULL) {
                text_add(out, ",\n\"%s\": {\"deprecated\": true}", old);
            }
        }
        text_add(out, "%s", type == &scenario_type ? ",\n" UPGRADE_SCHEMA : "");
    }
    text_add(out, "}");
}

static void write_required(const struct object_type *type, struct text *out) {
    const char *separator = ", \"required\": [";
    bool has_any = false;
    for (; type != NULL; type = type->also) {
        for (const struct field *field = type->fields; field->name != NULL; field++) {
            if (field->is_required) {
                text_add(out, "%s\"%s\"", separator, field->name);
                separator = ", ";
                has_any = true;
            }
        }
    }
    text_add(out, has_any ? "]" : "");
}

static void write_alternatives(const struct object_type *type, struct text *out) {
    uint32_t count = 0, alternatives = 0;
    for (const struct field *field = type->fields; field->name != NULL; field++) {
        count++;
        alternatives += field->is_alternative;
    }
    if (alternatives == count && alternatives > 0) {
        text_add(out, ", \"minProperties\": 1, \"maxProperties\": 1");
    } else if (alternatives > 0 && type->is_whole) {
        const char *separator = ", \"oneOf\": [";
        for (const struct field *field = type->fields; field->name != NULL; field++) {
            if (field->is_alternative) {
                text_add(out, "%s{\"required\": [\"%s\"]}", separator, field->name);
                separator = ", ";
            }
        }
        text_add(out, "]");
    }
}

/* The keywords of an object without the braces around them. */
static void write_object_body(const struct object_type *type, struct text *out) {
    /* If a file changes the model of the file that it extends, it removes the parameters that only the old model
     * has. */
    bool is_of_model = strncmp(type->name, "params-", strlen("params-")) == 0;
    text_add(out, "\"type\": \"object\", \"properties\": ");
    write_properties(type, out);
    text_add(out, ", \"additionalProperties\": %s", is_of_model ? "{\"type\": \"null\"}" : "false");
    if (type->is_whole) {
        write_required(type, out);
    }
    write_alternatives(type, out);
}

static void write_object(const struct object_type *type, struct text *out) {
    text_add(out, "{\"anyOf\": [");
    if (type->short_schema != NULL) {
        text_add(out, "%s, ", type->short_schema);
    }
    text_add(out, "{");
    write_object_body(type, out);
    text_add(out, "}, " LET_REF "]}");
}

/* Parameters with one of the product's own settings among them are left to the reader, which knows their units. */
static void write_settings(const struct product *product, struct arena *arena, struct text *out) {
    size_t count = 0, written = 0;
    const char **names = product_setting_names(arena, product, &count);
    for (size_t i = 0; i < count; i++) {
        struct named_setting setting;
        if (product_setting_find(product, names[i], &setting) && setting.is_settable) {
            text_add(out, "%s\"%s\"", written++ > 0 ? ", " : ", {\"not\": {\"propertyNames\": {\"not\": {\"enum\": [",
                     names[i]);
        }
    }
    text_add(out, "%s", written > 0 ? "]}}}}" : "");
}

/* Without "model", the parameters are those of the product's first model. */
static void write_products(const struct model_list *models, struct arena *arena, struct text *out) {
    size_t count;
    const char **names = product_list(arena, true, &count);
    text_add(out, ",\n  {\"properties\": {\"like\": {\"anyOf\": [" LET_REF ", {\"type\": \"null\"}");
    for (size_t i = 0; i < count; i++) {
        const struct product *product = product_find(names[i], NULL);
        write_name(names[i], arena_format(arena, "the model %s, %s", product->model, product->how), false, out);
    }
    text_add(out, "]}}}");
    for (size_t i = 0; i < count; i++) {
        const char *model = product_find(names[i], NULL)->model;
        if (model_list_find(models, model) != NULL) {
            text_add(out,
                     ",\n  {\"if\": {\"properties\": {\"like\": {\"const\": \"%s\"}, \"model\": {\"not\": {}}}, "
                     "\"required\": [\"like\"]}, \"then\": {\"properties\": {\"params\": {\"anyOf\": [{\"$ref\": "
                     "\"#/$defs/params-%s\"}",
                     names[i], model);
            write_settings(product_find(names[i], NULL), arena, out);
            text_add(out, "]}}}}");
        }
    }
}

/* A system's parameters depend on its model. */
static void write_system(const struct model_list *models, struct arena *arena, struct text *out) {
    uint32_t count = models == NULL ? 0 : models->count;
    text_add(out, "{\"anyOf\": [{");
    write_object_body(&system_type, out);
    text_add(out, ", \"allOf\": [{\"properties\": {\"model\": {\"anyOf\": [" LET_REF ", {\"type\": \"null\"}");
    for (uint32_t i = 0; i < count; i++) {
        write_name(models->models[i]->name, models->models[i]->summary, false, out);
    }
    text_add(out, "]}}}");
    for (uint32_t i = 0; i < count; i++) {
        const char *name = models->models[i]->name;
        text_add(out,
                 ",\n  {\"if\": {\"properties\": {\"model\": {\"const\": \"%s\"}}, \"required\": [\"model\"]}, "
                 "\"then\": {\"properties\": {\"params\": {\"$ref\": \"#/$defs/params-%s\"}}}}",
                 name, name);
    }
    write_products(models, arena, out);
    text_add(out, "]}, " LET_REF "]}");
}

static bool is_listed(const char *name) {
    for (size_t i = 0; scenario_object_type(i) != NULL; i++) {
        if (strcmp(scenario_object_type(i)->name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* Writes the fault kinds that have their own definition in the schema, but no table of fields. */
static void write_kinds_of_faults(const struct object_type *faults, struct text *out) {
    for (const struct field *field = faults->fields; field->is_alternative; field++) {
        if (field->object != NULL && has_definition(field->object) && !is_listed(field->object->name)) {
            text_add(out, ",\n\"%s\": ", field->object->name);
            write_object(field->object, out);
        }
    }
}

static void write_checks(struct text *out) {
    text_add(out, "\"check\": {\"anyOf\": [" LET_REF);
    for (const struct check *check = checks; check->name != NULL; check++) {
        write_name(check->name, check->meaning, false, out);
    }
    text_add(out, "]}");
}

static void write_definitions(const struct model_list *models, struct text *out) {
    struct arena arena;
    arena_init(&arena, "the schema", (size_t)1 << 26);
    const struct object_type *faults = fault_type_with_kinds(&arena);
    size_t plain = sizeof plain_definitions / sizeof plain_definitions[0];
    for (size_t i = 0; i < plain; i++) {
        text_add(out, "\"%s\": %s,\n", plain_definitions[i][0], plain_definitions[i][1]);
    }
    write_checks(out);
    for (size_t i = 0; scenario_object_type(i) != NULL; i++) {
        const struct object_type *type = scenario_object_type(i);
        if (type == &random_faults_type) { /* the last of the types that faults consist of */
            write_kinds_of_faults(faults, out);
        }
        text_add(out, ",\n\"%s\": ", type->name);
        if (type == &system_type) {
            write_system(models, &arena, out);
        } else {
            write_object(type == &fault_type ? faults : type, out);
        }
    }
    for (uint32_t i = 0; models != NULL && i < models->count; i++) {
        const struct object_type *type = fields_of_parameters(&arena, models->models[i]);
        text_add(out, ",\n\"%s\": ", type->name);
        write_object(type, out);
    }
    arena_free_all(&arena);
}

/* Writes the keys that are required if the file does not extend another file. */
static void write_whole(struct text *out) {
    struct text scenario = {0}, workload = {0};
    const char *system = "\"anyOf\": [{\"required\": [\"model\"]}, {\"required\": [\"like\"]}]";
    size_t comma = strlen(", ");
    write_required(&scenario_type, &scenario);
    write_required(&workload_type, &workload);
    text_add(out,
             "{%s, \"properties\": {\"systems\": {\"additionalProperties\": {%s}}, \"workload\": {%s}, "
             "\"workloads\": {\"additionalProperties\": {%s}}}}",
             scenario.bytes + comma, system, workload.bytes + comma, workload.bytes + comma);
    text_free(&scenario);
    text_free(&workload);
}

void scenario_schema(const struct model_list *models, struct text *out) {
    text_add(out, "{\n\"$schema\": \"https://json-schema.org/draft/2020-12/schema\",\n"
                  "\"title\": \"Scenario of Spacelike\",\n");
    write_object_body(&scenario_type, out);
    text_add(out, ",\n\"anyOf\": [{\"required\": [\"extends\"]}, {\"required\": [\"duration\", \"designs\"]}, ");
    write_whole(out);
    text_add(out, "],\n\"$defs\": {\n");
    write_definitions(models, out);
    text_add(out, "\n}\n}\n");
}
