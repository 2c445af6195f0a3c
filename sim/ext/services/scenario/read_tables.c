/* The key "tables", and the numbers of topics. */
#include "sim/ext/services/scenario/design_reader.h"

#include <string.h>

struct table_reading {
    bool is_filled;
    uint32_t value_bytes;
};

static const struct field table_fields[] = {
    {.name = "filled",
     .type = FIELD_FLAG,
     .offset = offsetof(struct table_reading, is_filled),
     .preset = "false",
     .meaning = "Every key that a workload or a step can choose has a value at the start"},
    {.name = "size",
     .type = FIELD_BYTES32,
     .offset = offsetof(struct table_reading, value_bytes),
     .low = 1,
     .high = 1 << 30,
     .meaning = "Size of each value. Default: 64B for the initial values, and the request's for written ones"},
    {.name = NULL}};

const struct object_type table_type = {
    .name = "table", .what = "an object such as {\"filled\": true, \"size\": \"200B\"}", .fields = table_fields};

/* At least 1, for the key of ticks. */
static uint64_t count_keys(const struct design_reader *reading) {
    const struct scenario *scenario = reading->reader->scenario;
    uint64_t count = 1;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct keys_config *keys = &scenario->workloads[i].keys;
        bool is_more = scenario->workloads[i].kind == WORKLOAD_API && keys->first + keys->count > count;
        count = is_more ? keys->first + keys->count : count;
    }
    for (uint32_t i = 0; i < reading->design->step_count; i++) {
        count = reading->steps[i].keys.count > count ? reading->steps[i].keys.count : count;
    }
    return count;
}

/* These models answer alike for a key that still has its initial value and for one that was emptied. */
static bool hides_deletions(const struct model *model) {
    return text_has_word("shards storage", model->name);
}

static void fill(struct design_reader *reading, const cJSON *item, uint32_t index) {
    struct design_table *table = &reading->tables[index];
    const bool *reached = names_reached(reading, table->system);
    bool has_leases = false;
    for (uint32_t i = 0; i < reading->design->step_count; i++) {
        has_leases = has_leases || (reading->steps[i].table == index && reading->steps[i].kind == STEP_LEASE);
    }
    if (table->kind != TABLE_VALUES || has_leases) {
        reader_fail(reading->reader, item, "lists, leases and topics start empty; expected no \"filled\"");
    }
    for (uint32_t i = 0; i < reading->design->system_count; i++) {
        const struct system_config *system = &reading->design->systems[i];
        if (reached[i] && system->model != NULL && system->model->starts_empty) {
            reader_fail(reading->reader, item,
                        "the model \"%s\" of \"%s\" starts empty; expected no \"filled\", but a \"warmup\" in which "
                        "steps fill it",
                        system->model->name, system->name);
        } else if (reached[i] && system->model != NULL && table->is_emptied && hides_deletions(system->model)) {
            reader_fail(
                reading->reader, item,
                "the model \"%s\" of \"%s\" cannot delete initial values; expected no \"filled\", no \"delete\", "
                "or a model such as leader",
                system->model->name, system->name);
        }
    }
    table->filled = count_keys(reading);
}

static void read_table(struct design_reader *reading, const cJSON *item) {
    struct table_reading given = {0};
    uint32_t table = names_known_table(reading, item, true, item->string);
    size_t mark = reader_enter(reading->reader, item->string);
    reader_object(reading->reader, &table_type, item, &given);
    if (table != DESIGN_NONE) {
        reading->tables[table].value_bytes = given.value_bytes;
    }
    if (table != DESIGN_NONE && given.is_filled) {
        fill(reading, item, table);
    }
    reader_leave(reading->reader, mark);
}

/* ---- Topics ---- */

/* A log gets as many topics as the design names. */
static void make_room(struct design_reader *reading, struct system_config *system, uint64_t topics) {
    char *params = reader_alloc(reading->reader, system->model->params_bytes, 1);
    system->params = memcpy(params, system->params, system->model->params_bytes);
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        if (strcmp(it->name, "topics") == 0 && it->type == PARAM_COUNT) {
            int64_t *count = (int64_t *)(void *)(params + it->offset);
            *count = *count > (int64_t)topics ? *count : (int64_t)topics;
        }
    }
}

static void number_topics(struct design_reader *reading, uint32_t system) {
    struct system_config *config = &reading->reader->systems[system];
    bool is_taken[2 * DESIGN_MOST_TABLES + 2] = {false};
    uint64_t next = config->model->has_offsets ? 1 : DESIGN_MOST_TABLES, most = 0;
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < reading->design->table_count; i++) {
            struct design_table *table = &reading->tables[i];
            if (table->kind == TABLE_TOPIC && table->system == system &&
                (names_topic_number(table) == 0) == (pass == 1)) {
                while (is_taken[next]) {
                    next++;
                }
                table->first_key = pass == 0 ? names_topic_number(table) : next;
                is_taken[table->first_key] = true;
                most = table->first_key > most ? table->first_key : most;
            }
        }
    }
    if (most > 0 && config->model->has_offsets) {
        make_room(reading, config, most);
    }
}

void read_tables(struct reader *reader, const cJSON *tables) {
    struct design_reader *reading = reader->design;
    size_t mark = reader_enter(reader, "tables");
    if (tables != NULL && reading == NULL) {
        reader_fail(reader, tables, "only services have tables; expected a system with \"model\": \"service\"");
    } else if (tables != NULL && !cJSON_IsObject(tables)) {
        reader_fail_expected(reader, tables, "an object of tables, such as {\"db.items\": {\"filled\": true}}");
    } else {
        for (const cJSON *child = tables != NULL ? tables->child : NULL; child != NULL; child = child->next) {
            read_table(reading, child);
        }
    }
    reader_leave(reader, mark);
    if (reading != NULL && reader->source->problems.count == 0) {
        for (uint32_t i = 0; i < reading->design->system_count; i++) {
            number_topics(reading, i);
        }
        validate_design(reading);
        outline_design(reader);
    }
}
