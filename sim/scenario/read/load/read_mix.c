/* Which operations a workload invokes: its mix, or a YCSB workload that defines a mix. */
#include "sim/scenario/read/additions.h"
#include "sim/scenario/read/reader.h"

static const char *const ycsb_names[] = {"A", "B", "C", "D", "E", "F", NULL};

#define MIX_FIELD(text, kind)                                                                                          \
    { .name = text, .type = FIELD_SHARE, .offset = (kind) * sizeof(double), .meaning = "Share of the operations" }

/* In the order of enum operation_kind, followed by the variants that count as writes. */
static const struct field mix_fields[] = {
    MIX_FIELD("read", OP_READ),
    MIX_FIELD("write", OP_WRITE),
    MIX_FIELD("cas", OP_CAS),
    MIX_FIELD("increment", OP_INCREMENT),
    MIX_FIELD("append", OP_APPEND),
    MIX_FIELD("lower", OP_LOWER),
    MIX_FIELD("request", OP_REQUEST),
    MIX_FIELD("post", OP_POST),
    MIX_FIELD("load", OP_LOAD),
    MIX_FIELD("follow", OP_FOLLOW),
    MIX_FIELD("unfollow", OP_UNFOLLOW),
    MIX_FIELD("retract", OP_RETRACT),
    MIX_FIELD("id", OP_ID),
    MIX_FIELD("order", OP_ORDER),
    MIX_FIELD("page", OP_ASK_ORDER),
    MIX_FIELD("timeline", OP_ASK_TIMELINE),
    MIX_FIELD("friends", OP_ASK_FRIENDS),
    MIX_FIELD("home", OP_ASK_HOME),
    MIX_FIELD("echo", OP_ECHO),
    MIX_FIELD("add", OP_ADD),
    MIX_FIELD("sum", OP_SUM),
    MIX_FIELD("put", OP_PUT),
    MIX_FIELD("elements", OP_ELEMENTS),
    {.name = "delete",
     .type = FIELD_SHARE,
     .offset = offsetof(struct workload_config, deletions) - offsetof(struct workload_config, mix),
     .meaning = "Share of operations that delete a key"},
    {.name = "insert",
     .type = FIELD_SHARE,
     .offset = offsetof(struct workload_config, insertions) - offsetof(struct workload_config, mix),
     .meaning = "Share of operations that write only if the key has no value"},
    {.name = "renew",
     .type = FIELD_SHARE,
     .offset = offsetof(struct workload_config, renewals) - offsetof(struct workload_config, mix),
     .meaning = "Share of operations that renew a key's lifetime and keep its value, if no other client has written"},
    {.name = NULL}};

const struct object_type mix_type = {
    .name = "mix", .what = "an object of shares, such as {\"read\": 0.5, \"write\": 0.5}", .fields = mix_fields};

/* YCSB: Cooper et al., Benchmarking Cloud Serving Systems with YCSB, SoCC 2010, table 2. Workload D's inserts are
 * modelled as writes. */
static void apply_ycsb(struct workload_config *workload, int32_t which) {
    static const double reads[] = {0.5, 0.95, 1, 0.95, 0, 0.5};
    workload->mix[OP_READ] = reads[which];
    workload->mix[OP_WRITE] = 1 - reads[which];
    workload->read_modify_write = which == 5;
    workload->keys.kind = which == 3 ? KEYS_LATEST : KEYS_ZIPF;
    workload->keys.exponent = 0.99;
}

static bool read_ycsb(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const cJSON *ycsb = json_get(item, "ycsb");
    int32_t which = 0;
    if (ycsb == NULL || !reader_choice(reader, item, "ycsb", ycsb_names, &which)) {
        return ycsb != NULL;
    }
    size_t mark = reader_enter(reader, "ycsb");
    if (which == 4) {
        reader_fail(reader, ycsb,
                    "workload E needs scans, which this version does not support; expected A, B, C, D or F");
    } else if (workload->kind != WORKLOAD_KV) {
        reader_fail(reader, ycsb, "this is for kind kv only; expected another kind or no \"ycsb\"");
    } else if (json_get(item, "mix") != NULL) {
        reader_fail(reader, ycsb, "found both \"ycsb\" and \"mix\"; expected one of them");
    } else {
        apply_ycsb(workload, which);
    }
    reader_leave(reader, mark);
    return true;
}

/* "read, write, cas" */
static void name_operations(uint32_t operations, struct text *out) {
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        if ((operations & 1u << kind) != 0) {
            text_add(out, "%s%s", out->length > 0 ? ", " : "", operation_name((enum operation_kind)kind));
        }
    }
}

static bool read_shares(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    const struct workload_description *row = &workload_kinds[workload->kind];
    const cJSON *mix = json_get(item, "mix");
    bool is_usual = mix == NULL || row->fixed_mix != NULL;
    for (uint32_t i = 0; is_usual && i < MIX_MOST && row->mix[i].share > 0; i++) {
        workload->mix[row->mix[i].kind] = row->mix[i].share;
    }
    if (is_usual && mix != NULL) {
        reader_fail(reader, mix, "kind %s has a fixed mix of operations: %s; expected no \"mix\"", row->name,
                    row->fixed_mix);
    }
    if (is_usual) {
        return mix == NULL;
    }
    uint32_t before = reader->source->problems.count;
    size_t mark = reader_enter(reader, "mix");
    double sum = 0;
    struct text known = {0};
    reader_object(reader, &mix_type, mix, workload->mix);
    workload->mix[OP_WRITE] += workload->deletions;
    workload->mix[OP_CAS] += workload->insertions + workload->renewals;
    name_operations(row->operations, &known);
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        sum += workload->mix[kind];
        if (workload->mix[kind] > 0 && (row->operations & 1u << kind) == 0) {
            const char *name = operation_name((enum operation_kind)kind);
            reader_fail(reader, json_get(mix, name), "kind %s has no operation \"%s\"; expected only %s", row->name,
                        name, known.bytes);
        }
    }
    text_free(&known);
    if (reader->source->problems.count == before && !reader_sum_is_one(sum)) {
        reader_fail(reader, mix, "the shares sum to %.15g; expected 1", sum);
    }
    reader_leave(reader, mark);
    return reader->source->problems.count == before;
}

/* A model that does not understand an operation would never reply to it. */
static void check_operations(struct reader *reader, const cJSON *item, const struct workload_config *workload) {
    const struct model *model = workload->target == UINT32_MAX ? NULL : reader->systems[workload->target].model;
    if (model == NULL) {
        return;
    }
    uint64_t needed = workload->read_modify_write ? 1u << OP_CAS : 0;
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        needed |= workload->mix[kind] > 0 ? 1u << kind : 0;
    }
    bool is_whole = workload->consumers.acknowledge == ACKNOWLEDGE_WITH_OUTCOME;
    bool has_parts = workload_has_messages(workload) && workload->parts > 0;
    bool has_transactions = (model->operations & 1u << OP_TRANSACTION) != 0;
    /* Avoids reporting the same problem twice. */
    needed = workload_has_transactions(workload) && !has_transactions ? 0 : needed;
    needed |= workload_kinds[workload->kind].needs | (is_whole || has_parts ? 1u << OP_TRANSACTION : 0);
    if (workload->consumers.count > 0) {
        bool has_groups = workload->consumers.groups > 1 || workload->consumers.group > 1;
        needed |= 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE | (uint64_t)has_groups << ABILITY_GROUPS;
    }
    needed |= workload->compare == COMPARED_BY_VERSION ? UINT64_C(1) << ABILITY_VERSIONS : 0;
    needed |= workload->lifetime > 0 ? UINT64_C(1) << ABILITY_LIFETIMES : 0;
    struct text known = {0};
    name_operations(model->operations, &known);
    for (uint32_t ability = 0; ability < ABILITY_COUNT; ability++) {
        if ((needed & ~reader_abilities(model) & UINT64_C(1) << ability) != 0) {
            const char *name = reader_ability_name(ability);
            const cJSON *at = json_get(item, "mix");
            at = ability == ABILITY_VERSIONS    ? json_get(item, "compare")
                 : ability == ABILITY_LIFETIMES ? json_get(item, "lifetime")
                 : ability == ABILITY_GROUPS    ? json_get(item, "groups")
                 : ability == OP_TRANSACTION    ? json_get(item, is_whole ? "acknowledge" : "parts")
                 : at != NULL                   ? json_get(at, name)
                                                : json_get(item, "ycsb");
            reader_fail(reader, at != NULL ? at : json_get(item, "kind"),
                        "the model \"%s\" has no operation \"%s\"; expected only %s", model->name, name,
                        known.length > 0 ? known.bytes : "those of another model");
        }
    }
    text_free(&known);
    check_passed_on(reader, json_get(item, "mix") != NULL ? json_get(item, "mix") : json_get(item, "kind"),
                    workload->target, needed);
}

void read_mix(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    if (workload->kind == WORKLOAD_API && !has_extensions) {
        reader_fail_extension(reader, item, "kind of workload", "api");
        return;
    }
    if (read_added(reader, &(struct reading_step){.kind = READING_MIX, .item = item, .workload = workload})) {
        return;
    }
    if (read_ycsb(reader, item, workload) || read_shares(reader, item, workload)) {
        check_operations(reader, item, workload);
    }
}
