/* The marks and assertions for the laws (spacelike/laws.h). */
#include "models/memory/memory.h"

#include <inttypes.h>

/* The highest known epoch is stored only along with a vote or a new primary. */
static const struct model_field vote_marks[] = {
    FIELD_AS(struct memory_config, voted, .is_durable = true, .grows = true),
    {0},
};

static const struct model_field primary_marks[] = {
    FIELD_AS(struct memory_primary, epoch, .is_durable = true, .grows = true),
    FIELD_AS(struct memory_primary, node, .form = FORM_PEER, .is_durable = true),
    {0},
};

static const struct model_field value_marks[] = {
    FIELD_AS(struct stored_value, value, .form = FORM_SIGNED, .is_durable = true),
    FIELD_AS(struct stored_value, version, .is_durable = true),
    {0},
};

static const struct model_field session_marks[] = {FIELD_AS(struct client_session, count, .is_durable = true), {0}};

static void show_config(const struct node *node, const void *state) {
    const struct memory_node *mem = state;
    if (mem->config == NULL) {
        return;
    }
    node_show_entry(node, "config", 0, vote_marks, mem->config);
    for (uint32_t home = 0; home < mem->nodes; home++) {
        node_show_entry(node, "primaries", home, primary_marks, &mem->config->primaries[home]);
    }
}

static void list_durable(const struct node *node, const void *state) {
    const struct memory_node *mem = state;
    show_config(node, state);
    for (uint32_t i = 0; i < mem->held && memory_params(node)->persist != MEMORY_NEVER; i++) {
        const struct stored_state *kept = &mem->shards[i].state;
        for (uint32_t k = 0; k < kept->values.count; k++) {
            const struct stored_value *value = (const struct stored_value *)kept->values.entries + k;
            node_show_entry(node, "keys", value->key, value_marks, value);
        }
        for (uint32_t k = 0; k < kept->sessions.count; k++) {
            const struct client_session *session = (const struct client_session *)kept->sessions.entries + k;
            node_show_entry(node, "sessions", probe_hash(probe_hash(0, i), session->id), session_marks, session);
        }
    }
}

static bool owes_write(const struct node *node, const void *state) {
    const struct memory_node *mem = state;
    (void)node;
    return mem->unwritten_count > 0 || mem->is_stuck;
}

static void after_step(const struct node *node, const void *state) {
    const struct memory_node *mem = state;
    show_config(node, state);
    if (memory_params(node)->persist == MEMORY_ALWAYS) { /* replies wait for the newest write */
        NODE_LAW(node, LAW_VOUCHING, !mem->is_stuck || !node_disk_done(node, node_disk_last(node)),
                 "would acknowledge changes whose writes have failed, because a later write is durable");
    }
    for (uint32_t i = 0; i < mem->held; i++) {
        const struct memory_shard *shard = &mem->shards[i];
        for (uint32_t place = 0; place < mem->held && memory_serves(mem, shard); place++) {
            const struct memory_copy *copy = &shard->copies[place];
            NODE_LAW(node, LAW_DERIVED, copy->history != shard->history || copy->offset <= shard->offset,
                     "counts %" PRIu64 " changes at a replica, but has made %" PRIu64, copy->offset, shard->offset);
        }
    }
}

const struct model_laws memory_laws = {
    .asserted = 1u << LAW_VOUCHING | 1u << LAW_FINAL | 1u << LAW_DERIVED | 1u << LAW_ORDER,
    .after_step = after_step,
    .list_durable = list_durable,
    .owes_write = owes_write,
};
