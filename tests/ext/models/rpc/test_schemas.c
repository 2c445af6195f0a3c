/* Writes records with one schema and reads them with another, in each format. `spacelike explain schemas` prints the
 * results from a stored table, which SPACELIKE_REWRITE=1 writes again. */
#include "sim/format/file.h"
#include "sim/format/output.h"
#include "tests/ext/models/rpc/readers/read.h"
#include "tests/support/check_main.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_FIELDS = 2 };

/* A difference between the schemas, and the reader's field that shows it. */
struct change {
    const char *name;
    struct field written[MOST_FIELDS];
    struct value values[MOST_FIELDS]; /* the written values */
    struct field read[MOST_FIELDS];   /* the reader's fields; the first shows the difference */
    struct value fallback;            /* its default */
    const char *right;                /* the expected value; other values are marked */
    bool is_blind;                    /* Avro's reader assumes that the writer used the reader's schema */
};

/* clang-format off */
#define TEXT(words) {.text = (words), .text_bytes = sizeof(words) - 1}
#define FIELD(field_name, field_tag, field_type) {.name = (field_name), .tag = (field_tag), .type = (field_type)}
#define NAME FIELD("name", 1, FIELD_TEXT)
#define COLOUR FIELD("colour", 2, FIELD_TEXT)
#define OPTIONAL_COLOUR {.name = "colour", .tag = 2, .type = FIELD_TEXT, .is_optional = true}
#define PRICE FIELD("price", 3, FIELD_NUMBER)
#define FRACTION FIELD("price", 3, FIELD_REAL)
#define TAG FIELD("tags", 4, FIELD_TEXT)
#define TAGS {.name = "tags", .tag = 4, .type = FIELD_TEXT, .is_list = true}
#define KETTLE TEXT("Kettle")
#define RED TEXT("red")
#define NONE {.is_missing = true}

static const struct value tags[] = {TEXT("steel"), TEXT("new")};

static const struct change changes[] = {
    {"a field unknown to the reader", {COLOUR, NAME}, {RED, KETTLE}, {NAME}, NONE, "\"Kettle\"", false},
    {"a field that was not written", {NAME}, {KETTLE}, {COLOUR}, NONE, "missing", false},
    {"  and is optional", {NAME}, {KETTLE}, {OPTIONAL_COLOUR}, NONE, "missing", false},
    {"  and is \"red\" by default", {NAME}, {KETTLE}, {COLOUR}, RED, "\"red\"", false},
    {"a renamed field", {NAME}, {KETTLE}, {FIELD("title", 1, FIELD_TEXT)}, NONE, "\"Kettle\"", false},
    {"a field with a new tag", {NAME}, {KETTLE}, {FIELD("name", 5, FIELD_TEXT)}, NONE, "\"Kettle\"", false},
    {"a tag reused for another field", {NAME}, {KETTLE}, {FIELD("maker", 1, FIELD_TEXT)}, NONE, "missing", false},
    {"fields in another order", {NAME, COLOUR}, {KETTLE, RED}, {COLOUR, NAME}, NONE, "\"red\"", false},
    {"  unknown to Avro's reader", {NAME, COLOUR}, {KETTLE, RED}, {COLOUR, NAME}, NONE, "\"red\"", true},
    {"an integer, read as a fraction", {PRICE}, {{.number = 20}}, {FRACTION}, NONE, "20", false},
    {"a fraction, read as an integer", {FRACTION}, {{.real = 19.99}}, {PRICE}, NONE, "19.99", false},
    {"an integer, read as a string", {PRICE}, {{.number = 20}}, {FIELD("price", 3, FIELD_TEXT)}, NONE, "\"20\"", false},
    {"one string, read as a list", {TAG}, {TEXT("steel")}, {TAGS}, NONE, "[\"steel\"]", false},
    {"a list, read as one string", {TAGS}, {{.items = tags, .count = 2}}, {TAG}, NONE, "[\"steel\",\"new\"]", false},
};
/* clang-format on */

/* Beyond 2^53, not every integer is a double. */
static const struct change id = {.name = "9007199254740993",
                                 .written = {FIELD("id", 1, FIELD_NUMBER)},
                                 .values = {{.number = INT64_C(9007199254740993)}},
                                 .read = {FIELD("id", 1, FIELD_NUMBER)},
                                 .fallback = NONE,
                                 .right = "9007199254740993"};

static struct schema schema_of(const struct field *fields) {
    uint32_t count = 0;
    while (count < MOST_FIELDS && fields[count].name != NULL) {
        count++;
    }
    return (struct schema){"Product", fields, count};
}

static void add_value(struct text *to, const struct field *field, const struct value *value) {
    if (value->is_missing) {
        text_add(to, "missing");
    } else if (field->is_list) {
        struct field element = *field;
        element.is_list = false;
        text_add(to, "[");
        for (uint32_t i = 0; i < value->count; i++) {
            text_add(to, "%s", i > 0 ? "," : "");
            add_value(to, &element, &value->items[i]);
        }
        text_add(to, "]");
    } else if (field->type == FIELD_TEXT) {
        text_add(to, "\"%.*s\"", (int)value->text_bytes, value->text);
    } else if (field->type == FIELD_REAL) {
        text_add(to, "%g", value->real);
    } else {
        text_add(to, "%" PRId64, value->number);
    }
}

/* The values that the reader gets. */
static void add_outcome(struct text *to, const struct change *change, enum format format) {
    static const char *const problems[] = {[READ_MALFORMED] = "error: bytes",
                                           [READ_TYPE] = "error: type",
                                           [READ_MISSING] = "error: missing",
                                           [READ_ROOM] = "error: memory"};
    struct schema written = schema_of(change->written), read = schema_of(change->read);
    struct value values[MOST_FIELDS], defaults[MOST_FIELDS] = {change->fallback, {.is_missing = true}};
    uint8_t bytes[256];
    _Alignas(struct value) uint8_t memory[1024];
    struct reader reader = {.schema = &read,
                            .defaults = defaults,
                            .writers = change->is_blind ? &read : &written,
                            .memory = memory,
                            .room = sizeof memory};
    size_t size = record_write(&written, change->values, format, bytes, sizeof bytes);
    enum read_problem problem = record_read(&reader, format, bytes, size, values);
    if (problem != READ_WELL) {
        text_add(to, "%s", problems[problem]);
        return;
    }
    add_value(to, &change->read[0], &values[0]);
    if (!values[0].is_missing && strcmp(to->bytes, change->right) != 0) {
        text_add(to, " !");
    }
}

static void add_ids(struct text *out) {
    struct text read = {0};
    add_outcome(&read, &id, FORMAT_JSON);
    text_add(out, "#define ID_WRITTEN \"%s\"\n#define ID_READ \"%.*s\"\n", id.name, (int)strcspn(read.bytes, " "),
             read.bytes);
    text_free(&read);
}

/* Moves a line of the table into the source, as a string. */
static void end_line(struct text *line, struct text *out) {
    text_add(out, "    ");
    text_add_json(out, line->bytes);
    text_add(out, ",\n");
    text_free(line);
}

static void add_table(struct text *out) {
    static const struct {
        const char *name;
        enum format format;
    } columns[] = {{"JSON", FORMAT_JSON},
                   {"MessagePack", FORMAT_MESSAGEPACK},
                   {"Thrift", FORMAT_THRIFT_COMPACT}, /* both protocols do the same */
                   {"Protobuf", FORMAT_PROTOBUF},
                   {"Avro", FORMAT_AVRO}};
    enum { COLUMNS = sizeof columns / sizeof columns[0] };
    struct text line = {0};
    text_add(out, "static const char *const schema_lines[] = {\n");
    text_add(&line, "%-33s", "");
    for (size_t k = 0; k < COLUMNS; k++) {
        text_add(&line, "%-*s", k + 1 < COLUMNS ? 13 : 0, columns[k].name);
    }
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        end_line(&line, out);
        text_add(&line, "%-33s", changes[i].name);
        for (size_t k = 0; k < COLUMNS; k++) {
            struct text cell = {0};
            add_outcome(&cell, &changes[i], columns[k].format);
            text_add(&line, "%-*s", k + 1 < COLUMNS ? 13 : 0, cell.bytes);
            text_free(&cell);
        }
    }
    end_line(&line, out);
    text_add(out, "};\n");
}

START_TEST(the_stored_table_is_what_the_readers_get) {
    struct text made = {0}, stored = {0}, error = {0};
    text_add(&made, "/* Written by tests/ext/models/rpc/test_schemas.c. */\n");
    add_ids(&made);
    add_table(&made);
    if (getenv("SPACELIKE_REWRITE") != NULL) {
        ck_assert_msg(output_write_file(STORED_TABLE, &made, &error), "%s", error.bytes);
    }
    ck_assert(file_read_bytes(STORED_TABLE, SIZE_MAX, &stored));
    ck_assert_msg(strcmp(stored.bytes, made.bytes) == 0, "%s is out of date: tests/run --rewrite", STORED_TABLE);
    text_free(&made);
    text_free(&stored);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("schemas");
    TCase *tcase = tcase_create("schemas");
    tcase_add_test(tcase, the_stored_table_is_what_the_readers_get);
    suite_add_tcase(suite, tcase);
    return suite;
}
