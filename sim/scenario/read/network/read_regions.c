/* The regions of the network and their round trips: a preset, or names whose pairs are measured or else estimated.
 *
 * Names that the scenario only uses, and a table from a file, are written into "regions". So the resolved text has the
 * same network without the file, and without the designs or faults that named a region. */
#include "sim/scenario/designs.h"
#include "sim/scenario/places/cables.h"
#include "sim/scenario/read/network/region_list.h"
#include "sim/scenario/read/network/round_trip_table.h"
#include "sim/scenario/read/warnings.h"

#include <string.h>

#define UNKNOWN_TIME ((sim_time)-1)
#define LONGEST_NUMBER_NS 1e15

struct regions_settings {
    struct dist jitter;
    int32_t cloud, unit; /* -1: not given */
};

static const char *const unit_names[] = {"ns", "us", "ms", "s", NULL};
static const sim_time unit_times[] = {1, SIM_MICROSECOND, SIM_MILLISECOND, SIM_SECOND};

#define PLACE_SCHEMA                                                                                                   \
    "{\"type\": \"object\", \"required\": [\"name\", \"latitude\", \"longitude\"], \"additionalProperties\": false, "  \
    "\"properties\": {\"name\": {\"type\": \"string\"}, \"latitude\": {\"type\": \"number\", \"minimum\": -90, "       \
    "\"maximum\": 90}, \"longitude\": {\"type\": \"number\", \"minimum\": -180, \"maximum\": 180}}}"
#define NAMES_SCHEMA                                                                                                   \
    "{\"type\": \"array\", \"minItems\": 1, \"items\": {\"anyOf\": [{\"type\": \"string\"}, " PLACE_SCHEMA "]}}"

static const struct field regions_fields[] = {
    {.name = "names",
     .type = FIELD_CUSTOM,
     .schema = NAMES_SCHEMA,
     .expected = "an array of names",
     .meaning = "Cloud regions, their cities, or your own names. Any other place is {\"name\": \"Lagos\", "
                "\"latitude\": 6.5, \"longitude\": 3.4}. Default: the names that the scenario uses"},
    {.name = "cloud",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct regions_settings, cloud),
     .choices = cloud_names,
     .meaning = "A city means this cloud's region there, and `compare --search` considers all its regions"},
    {.name = "zones",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"array\", \"items\": {\"type\": \"string\"}}",
     .expected = "an array of zones",
     .meaning = "Zones besides those that the scenario uses: us-east-1a, europe-west3-a, eastus-1, Frankfurt-a. If one "
                "zone of a region is named, it has at least three, 1 ms apart, and its nodes are spread over them"},
    {.name = "round_trip",
     .type = FIELD_CUSTOM,
     .schema =
         "{\"type\": [\"array\", \"string\"], \"items\": {\"type\": \"array\", \"items\": {\"type\": [\"string\", "
         "\"number\", \"null\"]}}}",
     .expected = "an array of rows, or the name of a CSV file",
     .meaning = "Measured round trips; other pairs are estimated. Either rows such as [\"us-east-1\", \"eu-west-1\", "
                "\"68ms\"], or a matrix or triangle, with a header or in the order of \"names\". One way takes half. "
                "May be asymmetric. The diagonal applies within a region, and is 1 ms if empty. Times under a heading "
                "\"one way\" are doubled. A file may have 4 MiB "
                "and 100,000 cells"},
    {.name = "unit",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct regions_settings, unit),
     .choices = unit_names,
     .meaning = "Unit of the plain numbers in \"round_trip\". Default: the one in the table's header"},
    {.name = "jitter",
     .type = FIELD_DIST,
     .offset = offsetof(struct regions_settings, jitter),
     .meaning = "Added to each one-way latency within and between regions. Default: 0ms with textbook defaults, "
                "otherwise exponential "
                "with a mean of 0.03 ms"},
    {.name = "preset",
     .type = FIELD_CUSTOM,
     .schema = "{\"enum\": [\"ec2-five\", \"azure-eight\"]}",
     .expected = "\"ec2-five\" or \"azure-eight\"",
     .meaning = "Names and round-trip times of real regions. ec2-five: us-east (Virginia), us-west (Oregon), eu-west "
                "(Ireland), ap-northeast (Tokyo) and ap-southeast (Singapore) of Amazon EC2, means published in 2014 "
                "(Bailis and others, Highly Available Transactions, VLDB 2014, table 1c). azure-eight: east-us, "
                "west-us-2, brazil-south, west-europe, central-india, southeast-asia, japan-east and australia-east of "
                "Microsoft Azure, medians of June 2026 (Azure network round-trip latency statistics)"},
    {.name = NULL}};

const struct object_type regions_type = {
    .name = "regions",
    .what = "an array of names such as [\"us-east-1\", \"Frankfurt\"], a cloud such as \"aws\", a preset, or an object",
    .fields = regions_fields,
    .short_schema =
        "{\"anyOf\": [{\"enum\": [\"aws\", \"gcp\", \"azure\", \"ec2-five\", \"azure-eight\"]}, " NAMES_SCHEMA "]}"};

static const struct field coordinate_fields[] = {
    {.name = "name", .type = FIELD_TEXT, .offset = offsetof(struct region_location, city), .is_required = true},
    {.name = "latitude",
     .type = FIELD_REAL,
     .offset = offsetof(struct region_location, at.latitude),
     .low = -90,
     .high = 90,
     .is_required = true},
    {.name = "longitude",
     .type = FIELD_REAL,
     .offset = offsetof(struct region_location, at.longitude),
     .low = -180,
     .high = 180,
     .is_required = true},
    {.name = NULL}};

static const struct object_type coordinates_type = {.name = "place", .what = "a place", .fields = coordinate_fields};

/* ---- Presets ---- */

static void use_preset(struct reader *reader, const struct region_preset *preset) {
    struct network_config *network = &reader->scenario->network;
    const uint32_t count = preset->count;
    sim_time *round_trip = reader_alloc(reader, (uint64_t)count * count, sizeof *round_trip);
    struct region_location *locations = reader_alloc(reader, count, sizeof *locations);
    struct region_notes *notes = reader_alloc(reader, 1, sizeof *notes);
    for (uint32_t i = 0; i < count * count; i++) {
        round_trip[i] = (sim_time)(preset->round_trip_ms[i] * 1e6 + 0.5);
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct place *place = place_of_name(preset->places[i], CLOUD_AWS);
        locations[i] = (struct region_location){place->city, place->at};
    }
    *notes = (struct region_notes){.labels = preset->places, .locations = locations, .cloud = CLOUD_NONE};
    network->regions = preset->names;
    network->region_count = count;
    network->round_trip = round_trip;
    network->notes = notes;
}

/* Returns the cloud that the word names; CLOUD_NONE: it is a preset, or wrong. */
static enum cloud read_word(struct reader *reader, const cJSON *item, bool may_be_cloud) {
    const char *const words[] = {region_presets[0].name, region_presets[1].name, cloud_names[CLOUD_AWS],
                                 cloud_names[CLOUD_GCP], cloud_names[CLOUD_AZURE]};
    const size_t count = may_be_cloud ? sizeof words / sizeof words[0] : REGION_PRESETS;
    size_t index = 0;
    while (cJSON_IsString(item) && index < count && strcmp(item->valuestring, words[index]) != 0) {
        index++;
    }
    if (!cJSON_IsString(item)) {
        reader_fail_expected(reader, item, may_be_cloud ? regions_type.what : "\"ec2-five\" or \"azure-eight\"");
    } else if (index == count) {
        reader_fail_unknown(reader, item, false, may_be_cloud ? "cloud or preset" : "preset of regions",
                            item->valuestring, words, count);
    } else if (index < REGION_PRESETS) {
        use_preset(reader, &region_presets[index]);
    } else {
        return (enum cloud)(index - REGION_PRESETS);
    }
    return CLOUD_NONE;
}

static void read_preset(struct reader *reader, const cJSON *regions) {
    for (const cJSON *other = regions->child; other != NULL; other = other->next) {
        if (text_has_word("names cloud zones round_trip unit", other->string)) {
            reader_fail(reader, regions, "found a preset and other regions; expected either \"preset\" or \"%s\"",
                        other->string);
            return;
        }
    }
    const size_t mark = reader_enter(reader, "preset");
    read_word(reader, json_get(regions, "preset"), false);
    reader_leave(reader, mark);
}

/* ---- Names ---- */

/* A bad name is kept, so that its uses are no further errors. */
static void read_name(struct region_list *list, const cJSON *item) {
    struct reader *reader = list->reader;
    struct region_location own = {0};
    if (cJSON_IsObject(item)) {
        reader_object(reader, &coordinates_type, item, &own);
    }
    const char *name = cJSON_IsObject(item) ? own.city : reader_text(reader, item, "the name of a region");
    if (name == NULL) {
        return;
    }
    if (!region_name_is_valid(name)) {
        reader_fail(
            reader, item,
            "this is not a valid name; expected 1 to 100 bytes of letters, digits, inner spaces or any of - _ . ( )");
    }
    for (const char *const *word = reader_target_words; *word != NULL; word++) {
        if (strcmp(name, *word) == 0) {
            reader_fail(reader, item, "\"%s\" is a reserved word; expected another name", name);
        }
    }
    for (uint32_t i = 0; i < list->count; i++) {
        if (text_is_same(list->items[i].name, name)) {
            reader_fail(reader, item, "a second region \"%s\"; expected different names", name);
            break;
        }
    }
    const uint32_t index = region_list_add(list, name, item);
    if (own.city != NULL && index != CONFIG_NO_REGION) {
        list->items[index].place = NULL;
        list->items[index].location = own;
    }
}

static void read_zone(struct region_list *list, const cJSON *item) {
    if (!cJSON_IsString(item) || !region_list_add_zone(list, item->valuestring, item)) {
        reader_fail_expected(
            list->reader, item,
            "a zone of one of the regions, such as us-east-1a, europe-west3-a, eastus-1 or Frankfurt-a");
    }
}

static void read_each(struct region_list *list, const cJSON *array, const char *expected,
                      void (*read)(struct region_list *, const cJSON *)) {
    struct reader *reader = list->reader;
    if (array == NULL) {
        return;
    }
    const size_t mark =
        strcmp(array->string, "regions") != 0 ? reader_enter(reader, array->string) : reader->path_length;
    if (reader_array(reader, array, read == read_name, MOST_REGIONS, expected) != UINT32_MAX) {
        uint32_t index = 0;
        for (const cJSON *child = array->child; child != NULL; child = child->next) {
            const size_t inner = reader_enter_element(reader, index++);
            read(list, child);
            reader_leave(reader, inner);
        }
    } else {
        reader->lacks_regions = true;
    }
    reader_leave(reader, mark);
}

/* ---- Round trips ---- */

struct matrix {
    const struct region_list *list;
    sim_time *times; /* UNKNOWN_TIME: not yet known */
};

static sim_time *time_at(const struct matrix *matrix, uint32_t from, uint32_t to) {
    return &matrix->times[(size_t)from * matrix->list->count + to];
}

/* Tables often have more regions than the scenario, so only a name that means nothing at all is worth a warning. */
static uint32_t find_named(const struct region_list *list, const char *name, const char **unknown) {
    const char *last_word = strrchr(name, ' '), *colon = strchr(name, ':');
    uint32_t found = region_list_find(list, name);
    const char *code = last_word != NULL ? last_word + 1 : colon != NULL ? colon + 1 : NULL; /* "aws:us-east-1" */
    if (found == CONFIG_NO_REGION && code != NULL && place_of_region(code) != NULL) {
        return region_list_find(list, code);
    }
    const bool is_of_rival = list->with_rivals != NULL && region_list_find(list->with_rivals, name) != CONFIG_NO_REGION;
    if (found == CONFIG_NO_REGION && *unknown == NULL && !is_of_rival && place_of_name(name, CLOUD_NONE) == NULL) {
        *unknown = name;
    }
    return found;
}

static void warn_of_name(const struct region_list *list, const cJSON *item, const char *name) {
    const char **names = (const char **)arena_alloc(&list->reader->source->arena, (list->count + 1) * sizeof *names);
    for (uint32_t i = 0; i < list->count; i++) {
        names[i] = list->items[i].name;
    }
    char shown[80];
    cJSON *text = cJSON_CreateString(name);
    const char *close = text_suggest(name, names, list->count);
    warn_of_no_effect(list->reader, item,
                      "ignoring the round trips of %s, which is not a region of this scenario%s%s%s",
                      json_show(text, shown, sizeof shown), close != NULL ? "; did you mean \"" : "",
                      close != NULL ? close : "", close != NULL ? "\"?" : "");
    cJSON_Delete(text);
}

/* A file is meant to have all regions, whereas rows in the scenario often correct a few estimates. `regions` has the
 * region of each of the table's names. */
static void warn_of_absent(const struct region_list *list, const cJSON *item, const uint32_t *regions) {
    bool *is_in_table = arena_alloc(&list->reader->source->arena, list->count * sizeof *is_in_table);
    for (uint32_t i = 0; i < list->table->name_count; i++) {
        if (regions[i] != CONFIG_NO_REGION) {
            is_in_table[list->items[regions[i]].region] = true;
        }
    }
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->items[i].region == i && !is_in_table[i] && list->items[i].location.city != NULL) {
            warn_of_no_effect(list->reader, item, "the table lacks \"%s\", whose round trips are estimated; it has %s",
                              list->items[i].name, list->reader->table_names);
            return;
        }
    }
}

static void take_measured(const struct matrix *matrix, const cJSON *item, sim_time unit) {
    const struct region_list *list = matrix->list;
    const struct round_trip_table *table = list->table;
    const char *unknown = NULL;
    uint32_t *regions = arena_alloc(&list->reader->source->arena, (table->name_count + 1) * sizeof *regions);
    for (uint32_t i = 0; i < table->name_count; i++) {
        regions[i] = find_named(list, table->names[i], &unknown);
    }
    uint32_t taken = 0, guessed = 0;
    for (const struct table_pair *pair = table->pairs; pair < table->pairs + table->count; pair++) {
        const uint32_t from = pair->names[0] != NULL ? regions[pair->indices[0]] : pair->indices[0];
        const uint32_t to = pair->names[1] != NULL ? regions[pair->indices[1]] : pair->indices[1];
        if (from == CONFIG_NO_REGION || to == CONFIG_NO_REGION) {
            continue;
        }
        const struct trip_cell *cell = pair->value;
        const double scaled = cell->number * (double)(unit != 0 ? unit : SIM_MILLISECOND);
        if (cell->kind == TRIP_TEXT || !(scaled < LONGEST_NUMBER_NS) ||
            (table->is_one_way && cell->time > INT64_MAX / 2)) {
            trip_cell_fail(&table->grid, cell, "a round trip such as \"68ms\" or 68.5, or an empty cell");
            continue;
        }
        const sim_time stated = cell->kind == TRIP_TIME ? cell->time : (sim_time)(scaled + 0.5);
        const sim_time time = table->is_one_way ? 2 * stated : stated;
        if (*time_at(matrix, from, to) != UNKNOWN_TIME && *time_at(matrix, from, to) != time) {
            trip_cell_fail(&table->grid, cell,
                           arena_format(&list->reader->source->arena, "only one round trip from %s to %s",
                                        list->items[from].name, list->items[to].name));
        }
        *time_at(matrix, from, to) = time;
        taken++;
        guessed += unit == 0 && cell->kind == TRIP_NUMBER && time > 0;
    }
    const char *names = list->reader->table_names;
    if (unknown != NULL) {
        warn_of_name(list, item, unknown);
    } else if (taken == 0) {
        warn_of_no_effect(list->reader, item,
                          "\"round_trip\" has no effect; it has no pair of this scenario's regions%s%s",
                          names != NULL ? ", but " : "", names != NULL ? names : "");
    }
    if (taken > 0 && names != NULL && cJSON_IsString(item)) {
        warn_of_absent(list, item, regions);
    }
    if (guessed > 0) {
        warn_of_no_effect(list->reader, item,
                          "reading the round trips as milliseconds; state that with \"unit\": \"ms\"");
    }
}

static void mirror(const struct matrix *matrix, const cJSON *item) {
    const struct region_list *list = matrix->list;
    bool has_warned = false;
    for (uint32_t from = 0; from < list->count; from++) {
        for (uint32_t to = 0; to < list->count; to++) {
            sim_time *time = time_at(matrix, from, to);
            const sim_time back = *time_at(matrix, to, from);
            if (*time == 0 && back > 0 && !has_warned) {
                warn_of_no_effect(list->reader, item,
                                  "the round trip from %s to %s is 0, but not the other way; each such zero is "
                                  "replaced by the other way's time",
                                  list->items[from].name, list->items[to].name);
                has_warned = true;
            }
            *time = *time == UNKNOWN_TIME || (*time == 0 && back > 0) ? back : *time;
        }
    }
}

static cJSON *measured_rows(const struct matrix *matrix) {
    const struct region_list *list = matrix->list;
    cJSON *rows = cJSON_CreateArray();
    for (uint32_t from = 0; from < list->count; from++) {
        for (uint32_t to = 0; to < list->count; to++) {
            const sim_time time = *time_at(matrix, from, to);
            char text[48];
            if (time != UNKNOWN_TIME && (from <= to || time != *time_at(matrix, to, from))) {
                const char *const row[] = {list->items[from].name, list->items[to].name,
                                           units_write_duration(text, sizeof text, time)};
                cJSON_AddItemToArray(rows, cJSON_CreateStringArray(row, 3));
            }
        }
    }
    return rows;
}

static void fail_without_time(const struct region_list *list, const struct listed_region *lost, const char *other) {
    const char *names = list->reader->table_names;
    if (list->table->count == 0) {
        fail_unknown_place(list->reader, lost->item, false, lost->name);
    } else {
        reader_fail(list->reader, lost->item,
                    "no round trip between \"%s\" and \"%s\" is known; expected it in \"round_trip\", or the latitude "
                    "and longitude of \"%s\"%s%s",
                    lost->name, other, lost->name, names != NULL ? "; the table has " : "", names != NULL ? names : "");
    }
}

/* The time that is measured for a pair, or else for the regions of its zones. */
static sim_time inherited_time(const struct matrix *measured, uint32_t from, uint32_t to) {
    const uint32_t a = measured->list->items[from].region, b = measured->list->items[to].region;
    if (*time_at(measured, from, to) != UNKNOWN_TIME) {
        return *time_at(measured, from, to);
    }
    if (a == b) {
        const sim_time within = *time_at(measured, a, a) != UNKNOWN_TIME ? *time_at(measured, a, a) : REGION_ROUND_TRIP;
        return from == to && from != a && within > ZONE_ROUND_TRIP ? ZONE_ROUND_TRIP : within;
    }
    const sim_time nearer[] = {*time_at(measured, from, b), *time_at(measured, a, to)};
    return nearer[0] != UNKNOWN_TIME ? nearer[0] : nearer[1] != UNKNOWN_TIME ? nearer[1] : *time_at(measured, a, b);
}

static void fill_round_trips(const struct matrix *measured, struct region_notes *notes) {
    const struct region_list *list = measured->list;
    struct reader *reader = list->reader;
    const uint32_t count = list->count;
    sim_time *times = reader_alloc(reader, (uint64_t)count * count, sizeof *times);
    bool *is_estimated = reader_alloc(reader, (uint64_t)count * count, sizeof *is_estimated);
    struct coordinates *ends = arena_alloc(&reader->source->arena, count * sizeof *ends);
    const bool has_problem = reader->source->problems.count > 0;
    for (uint32_t from = 0; from < count; from++) {
        const struct listed_region *it = &list->items[from];
        bool is_told = has_problem || it->location.city != NULL;
        ends[from] = it->location.at;
        for (uint32_t to = 0; to < count; to++) {
            is_estimated[from * count + to] = inherited_time(measured, from, to) == UNKNOWN_TIME;
            notes->is_estimated = is_estimated[from * count + to] ? is_estimated : notes->is_estimated;
            if (!is_told && it->region == from && is_estimated[from * count + to] && list->items[to].region == to) {
                fail_without_time(list, it, list->items[to].name);
                is_told = true;
            }
        }
    }
    if (notes->is_estimated != NULL) {
        cables_estimate(ends, count, times);
    }
    for (uint32_t i = 0; i < count * count; i++) {
        times[i] = is_estimated[i] ? times[i] : inherited_time(measured, i / count, i % count);
    }
    reader->scenario->network.round_trip = times;
}

/* ---- The whole ---- */

/* A cloud region goes by its city, unless another region is there too. */
static const char *label_of(const struct region_list *list, const struct listed_region *it) {
    if (it->place == NULL || place_is_in_city(it->place, it->name)) {
        return it->name;
    }
    for (const struct listed_region *other = list->items; other < list->items + list->count; other++) {
        const bool is_there = other->place != NULL ? strcmp(other->place->city, it->place->city) == 0
                                                   : place_is_in_city(it->place, other->name);
        if (other != it && is_there) {
            return it->name;
        }
    }
    return it->place->city;
}

static struct region_notes *fill_names(const struct region_list *list, bool is_literal) {
    struct reader *reader = list->reader;
    struct network_config *network = &reader->scenario->network;
    const char **names = (const char **)reader_alloc(reader, list->count, sizeof *names),
               **labels = (const char **)reader_alloc(reader, list->count, sizeof *labels);
    struct region_location *locations = reader_alloc(reader, list->count, sizeof *locations);
    uint32_t *zone_regions = reader_alloc(reader, list->count, sizeof *zone_regions);
    struct region_notes *notes = reader_alloc(reader, 1, sizeof *notes);
    for (uint32_t i = 0; i < list->count; i++) {
        names[i] = list->items[i].name;
        labels[i] = is_literal ? names[i] : label_of(list, &list->items[i]);
        locations[i] = list->items[i].location;
        zone_regions[i] = list->items[i].region;
        network->zone_regions = zone_regions[i] != i ? zone_regions : network->zone_regions;
    }
    *notes = (struct region_notes){.labels = labels, .locations = locations, .cloud = list->cloud};
    network->regions = names;
    network->region_count = list->count;
    network->notes = notes;
    return notes;
}

/* Turns a short form of "regions" into the object, or adds one. */
static cJSON *regions_object(cJSON *root) {
    cJSON *network = designs_object_at(root, "network"), *old = cJSON_GetObjectItemCaseSensitive(network, "regions");
    if (old == NULL || cJSON_IsObject(old)) {
        return designs_object_at(network, "regions");
    }
    cJSON *regions = designs_add(network, "regions", cJSON_CreateObject());
    regions->valueint = old->valueint;
    cJSON_AddItemToObject(regions, cJSON_IsArray(old) ? "names" : "cloud", cJSON_DetachItemViaPointer(network, old));
    return regions;
}

static void append_name(cJSON *regions, const char *key, const char *name) {
    cJSON *array = cJSON_GetObjectItemCaseSensitive(regions, key), *item = cJSON_CreateString(name);
    designs_place(item, regions->valueint);
    cJSON_AddItemToArray(array != NULL ? array : designs_add(regions, key, cJSON_CreateArray()), item);
}

/* The first `listed` names are there already. */
static void write_names(const struct region_list *list, uint32_t listed) {
    if (list->count == listed) {
        return;
    }
    cJSON *regions = regions_object(list->reader->source->tree);
    cJSON_DeleteItemFromObjectCaseSensitive(regions, "zones");
    for (uint32_t i = listed; i < list->count; i++) {
        append_name(regions, list->items[i].region != i ? "zones" : "names", list->items[i].name);
    }
}

static void write_table(const struct matrix *matrix, cJSON *regions) {
    cJSON *rows = measured_rows(matrix);
    cJSON_DeleteItemFromObjectCaseSensitive(regions, "round_trip");
    cJSON_DeleteItemFromObjectCaseSensitive(regions, "unit");
    if (rows->child != NULL) {
        designs_add(regions, "round_trip", rows);
    } else {
        cJSON_Delete(rows);
    }
}

/* Names with a plain matrix are exactly the regions, whatever they look like. */
static bool is_plain_matrix(const cJSON *item, const struct round_trip_table *table) {
    return cJSON_IsArray(item) && table->count > 0 && table->pairs[0].names[0] == NULL;
}

static sim_time choose_unit(struct reader *reader, const cJSON *regions, int32_t given, sim_time of_table) {
    if (given >= 0 && json_get(regions, "round_trip") == NULL) {
        reader_fail(reader, json_get(regions, "unit"), "found a \"unit\" without a table; expected \"round_trip\"");
    } else if (given >= 0 && of_table != 0 && of_table != unit_times[given]) {
        reader_fail(reader, json_get(regions, "unit"), "the table states another \"unit\"; expected the same in both");
    }
    return given >= 0 ? unit_times[given] : of_table;
}

static void read_places(struct reader *reader, cJSON *regions, const struct regions_settings *settings) {
    const cJSON *names = cJSON_IsArray(regions) ? regions : json_get(regions, "names"),
                *measured = json_get(regions, "round_trip");
    struct round_trip_table table = {0};
    struct region_list list = {.reader = reader,
                               .items = arena_alloc(&reader->source->arena, MOST_REGIONS * sizeof *list.items),
                               .cloud = settings->cloud >= 0 ? (enum cloud)settings->cloud : CLOUD_NONE,
                               .table = &table};
    reader->takes_any_place = names == NULL || list.cloud != CLOUD_NONE;
    read_each(&list, names, "names of regions", read_name);
    const uint32_t listed = list.count;
    size_t mark = reader_enter(reader, "round_trip");
    if (measured != NULL && listed == (uint32_t)cJSON_GetArraySize(names) &&
        !round_trip_table_read(reader, measured, listed, &table)) {
        table.count = table.name_count = 0;
        reader->lacks_regions = true;
    }
    reader->table_names = round_trip_table_names(&table);
    reader_leave(reader, mark);
    const bool is_literal = is_plain_matrix(measured, &table);
    if (!is_literal) {
        region_list_link_zones(&list);
    }
    read_each(&list, json_get(regions, "zones"), "names of zones", read_zone);
    region_list_add_used(&list);
    region_list_doubt_zones(&list);
    region_list_complete_zones(&list, listed);
    if (list.count == 0) {
        return;
    }
    const size_t pairs = (size_t)list.count * list.count;
    const struct matrix matrix = {&list, arena_alloc(&reader->source->arena, pairs * sizeof *matrix.times)};
    for (size_t i = 0; i < pairs; i++) {
        matrix.times[i] = UNKNOWN_TIME;
    }
    const sim_time unit = choose_unit(reader, regions, settings->unit, table.unit);
    if (table.count > 0) {
        mark = reader_enter(reader, "round_trip");
        take_measured(&matrix, measured, unit);
        mirror(&matrix, measured);
        reader_leave(reader, mark);
    }
    fill_round_trips(&matrix, fill_names(&list, is_literal));
    if (reader->source->problems.count > 0) {
        return;
    }
    const bool outgrows_matrix = is_literal && reader->takes_any_place && list.count > listed;
    /* A search sets the rows of all the regions that it considers. A design keeps those of its own. */
    const bool is_of_search = measured != NULL && reader->options->designs != NULL && reader_is_set(reader, measured);
    if (cJSON_IsString(measured) || outgrows_matrix || (is_of_search && !is_literal)) {
        write_table(&matrix, regions);
    }
    write_names(&list, listed);
}

void read_regions(struct reader *reader) {
    const cJSON *network = json_get(reader->source->tree, "network");
    cJSON *regions = cJSON_GetObjectItemCaseSensitive(network, "regions");
    struct regions_settings settings = {.jitter = reader->scenario->network.region_jitter, .cloud = -1, .unit = -1};
    const size_t mark = reader_enter(reader, "network.regions");
    if (cJSON_IsObject(regions)) {
        reader_object(reader, &regions_type, regions, &settings);
        reader->scenario->network.region_jitter = settings.jitter;
    }
    if (json_get(regions, "preset") != NULL) {
        read_preset(reader, regions);
    } else if (regions == NULL || cJSON_IsObject(regions) || cJSON_IsArray(regions)) {
        read_places(reader, regions, &settings);
    } else {
        const enum cloud cloud = read_word(reader, regions, true);
        if (cloud != CLOUD_NONE) {
            settings.cloud = (int32_t)cloud;
            read_places(reader, regions, &settings);
        }
    }
    reader_leave(reader, mark);
}
