/* The marks and assertions for the laws (spacelike/laws.h). */
#include "models/ext/transactions/transactions.h"

static const struct model_field value_marks[] = {
    FIELD_AS(struct stored_value, value, .form = FORM_SIGNED, .is_durable = true),
    {0},
};

/* With the level `none`, a statement takes effect even if its write fails. */
static void list_durable(const struct node *node, const void *state) {
    const struct tx_server *server = state;
    if (server->db.params->level == TX_NONE) {
        return;
    }
    for (uint32_t i = 0; i < server->state.values.count; i++) {
        const struct stored_value *value = (const struct stored_value *)server->state.values.entries + i;
        node_show_entry(node, "keys", value->key, value_marks, value);
    }
}

/* A record may be durable before the server hears of that, and installs it. */
static bool owes_write(const struct node *node, const void *state) {
    const struct tx_server *server = state;
    (void)node;
    for (uint32_t i = 0; i < server->db.count; i++) {
        if (server->db.all[i]->state == TX_COMMITTING) {
            return true;
        }
    }
    return false;
}

const struct model_laws tx_laws = {
    .asserted = 1u << LAW_VOUCHING | 1u << LAW_ORDER,
    .list_durable = list_durable,
    .owes_write = owes_write,
};
