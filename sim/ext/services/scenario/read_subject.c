/* What a check of a design is about: "of" and "in" of an expectation. */
#include "sim/check/checks.h"
#include "sim/ext/services/scenario/design_reader.h"

#include <string.h>

/* Reads "get", or "api/get" if several services have that endpoint. */
static struct endpoint_choice read_endpoint(struct design_reader *reading, const cJSON *item) {
    struct reader *reader = reading->reader;
    const struct service_design *design = reading->design;
    struct endpoint_choice choice = {0, DESIGN_NONE};
    const char *name = reader_text(reader, item, "the name of an endpoint");
    const char *slash = name != NULL ? strpbrk(name, "/.") : NULL;
    if (slash != NULL) {
        choice.system = reader_system(reader, item, arena_format(reader->arena, "%.*s", (int)(slash - name), name));
        choice.endpoint =
            choice.system != UINT32_MAX ? names_endpoint(reading, item, false, choice.system, slash + 1) : 0;
    } else if (name != NULL && (choice.endpoint = design_find_endpoint(design, name, strlen(name))) == 0) {
        reader_fail_unknown(reader, item, false, "endpoint", name, design->endpoints, design->endpoint_count);
    }
    return choice;
}

static uint32_t read_table(struct design_reader *reading, const cJSON *item) {
    const char *name = reader_text(reading->reader, item, "a table such as \"db.items\"");
    return name != NULL ? names_known_table(reading, item, false, name) : DESIGN_NONE;
}

static const char *read_two_tables(struct design_reader *reading, const cJSON *of, bool needs_values,
                                   struct check_subject *subject) {
    struct reader *reader = reading->reader;
    if (reader_array(reader, of, 2, 2, "two tables such as [\"db.items\", \"search.items\"]") == UINT32_MAX) {
        return NULL;
    }
    subject->table = read_table(reading, of->child);
    subject->other_table = read_table(reading, of->child->next);
    if (subject->table == DESIGN_NONE || subject->other_table == DESIGN_NONE) {
        return NULL;
    }
    const struct design_table *one = &reading->tables[subject->table], *other = &reading->tables[subject->other_table];
    if (one == other && !needs_values) {
        reader_fail(reader, of, "found \"%s\" twice; expected two different tables", one->name);
    } else if (needs_values && (one == other || one->kind != TABLE_VALUES || other->kind != TABLE_VALUES)) {
        reader_fail(reader, of, "found \"%s\" and \"%s\"; expected two different tables of values, not lists or topics",
                    one->name, other->name);
    }
    return arena_format(reader->arena, "of %s and %s", one->name, other->name);
}

static const char *read_two_endpoints(struct design_reader *reading, const cJSON *of, struct check_subject *subject) {
    const cJSON *reads = json_get(of, "read"), *writes = json_get(of, "write");
    if (reads == NULL || writes == NULL || cJSON_GetArraySize(of) != 2) {
        reader_fail_expected(reading->reader, of, "two endpoints such as {\"read\": \"get\", \"write\": \"edit\"}");
        return NULL;
    }
    subject->of = read_endpoint(reading, reads);
    subject->writes = read_endpoint(reading, writes);
    if (subject->of.endpoint == 0 || subject->writes.endpoint == 0) {
        return NULL;
    }
    if (subject->of.endpoint == subject->writes.endpoint && subject->of.system == subject->writes.system) {
        reader_fail(reading->reader, of, "found one endpoint for both; expected two");
    }
    return arena_format(reading->reader->arena, "of %s and %s", reads->valuestring, writes->valuestring);
}

static const char *read_effects(struct design_reader *reading, const cJSON *of, const cJSON *in,
                                struct check_subject *subject) {
    struct reader *reader = reading->reader;
    size_t mark = reader_enter(reader, "of");
    subject->of = of != NULL ? read_endpoint(reading, of) : subject->of;
    reader_leave(reader, mark);
    mark = reader_enter(reader, "in");
    subject->table = in != NULL ? read_table(reading, in) : DESIGN_NONE;
    reader_leave(reader, mark);
    bool has_of = subject->of.endpoint != 0, has_in = subject->table != DESIGN_NONE;
    return arena_format(reader->arena, "%s%s%s%s%s", has_of ? "of " : "", has_of ? of->valuestring : "",
                        has_of && has_in ? " " : "", has_in ? "in " : "", has_in ? in->valuestring : "");
}

static const char *const examples[] = {
    [CHECK_ABOUT_EFFECTS] = "\"of\": \"edit\", \"in\": \"search.items\"",
    [CHECK_ABOUT_KEYS] = "\"of\": \"book\", or \"in\": \"db.seats\"",
    [CHECK_ABOUT_TABLES] = "\"of\": [\"db.items\", \"search.items\"]",
    [CHECK_ABOUT_UPDATES] = "\"in\": \"db.items\"",
    [CHECK_ABOUT_REGISTERS] = "\"of\": {\"read\": \"get\", \"write\": \"edit\"}",
};

static bool has_only_api(const struct scenario *scenario) {
    bool has = scenario->design != NULL;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has = has && scenario->workloads[i].kind == WORKLOAD_API;
    }
    return has;
}

void read_subject(struct reader *reader, const cJSON *item, const struct check *check,
                  struct expectation *expectation) {
    const cJSON *of = json_get(item, "of"), *in = json_get(item, "in"), *given = of != NULL ? of : in;
    enum check_about about = check->about;
    bool is_needed = check->judge == NULL || (about != CHECK_ABOUT_NOTHING && has_only_api(reader->scenario));
    bool needs_data = check->family != CHECK_ANY_OPERATION && check->family != CHECK_LIMITS;
    if (about == CHECK_ABOUT_NOTHING && needs_data && has_only_api(reader->scenario)) {
        reader_fail(
            reader, item,
            "the check \"%s\" judges clients of a store or queue, but these call a service; expected a check of "
            "services, such as {\"check\": \"at-least-once\", %s}",
            check->name, examples[CHECK_ABOUT_EFFECTS]);
        return;
    }
    if (given == NULL && !is_needed) {
        return;
    }
    if (about == CHECK_ABOUT_NOTHING || reader->design == NULL) {
        reader_fail(reader, given != NULL ? given : item,
                    about == CHECK_ABOUT_NOTHING
                        ? "the check \"%s\" is not about endpoints or tables; expected no \"of\" or \"in\""
                        : "this form of \"%s\" is about services; expected a system with \"model\": \"service\"",
                    check->name);
        return;
    }
    bool is_complete = about == CHECK_ABOUT_EFFECTS   ? of != NULL && in != NULL
                       : about == CHECK_ABOUT_UPDATES ? of == NULL && in != NULL
                       : about == CHECK_ABOUT_KEYS    ? given != NULL
                                                      : of != NULL && in == NULL;
    if (!is_complete) {
        reader_fail(reader, item, "the check \"%s\" has to say what it is about; expected for example %s", check->name,
                    examples[about]);
        return;
    }
    struct check_subject *subject = reader_alloc(reader, 1, sizeof *subject);
    *subject = (struct check_subject){.of.system = DESIGN_NONE, .table = DESIGN_NONE, .other_table = DESIGN_NONE};
    expectation->about = subject;
    if (about == CHECK_ABOUT_EFFECTS || about == CHECK_ABOUT_KEYS || about == CHECK_ABOUT_UPDATES) {
        subject->text = read_effects(reader->design, of, in, subject);
        expectation->about_text = subject->text;
        if (about == CHECK_ABOUT_UPDATES && subject->table != DESIGN_NONE &&
            reader->design->tables[subject->table].kind != TABLE_VALUES) {
            reader_fail(reader, in, "found \"%s\"; expected a table of values, not a list or a topic", in->valuestring);
        }
        return;
    }
    size_t mark = reader_enter(reader, "of");
    if (about == CHECK_ABOUT_TABLES) {
        subject->text = read_two_tables(reader->design, of, strcmp(check->name, "tables-agree") == 0, subject);
    } else {
        subject->text = read_two_endpoints(reader->design, of, subject);
    }
    expectation->about_text = subject->text;
    reader_leave(reader, mark);
}
