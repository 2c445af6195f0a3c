/* The write-ahead log: one record for each committed transaction, with the values that it wrote. From time to time,
 * a base with all values replaces the records before it. A record has the new values rather than the changes, so
 * applying it again does no harm. */
#include "models/ext/transactions/transactions.h"

#include <assert.h>

enum { LEAST_LENGTH = 1000 }; /* for shorter logs, a base is not worth the work */

struct record {
    uint64_t session, sequence, settled;
    int64_t result;
    uint64_t count;
    struct tx_logged {
        uint64_t key;
        int64_t value;
        uint64_t value_bytes;
    } writes[];
};

disk_ticket tx_log(struct node *node, struct tx_server *server, const struct tx_access *writes, uint32_t count,
                   const struct request *request, int64_t result) {
    struct record *record = node_alloc(node, sizeof *record + count * sizeof record->writes[0]);
    size_t value_bytes = 0;
    if (request != NULL) {
        record->session = request->session;
        record->sequence = request->sequence;
        record->settled = request->settled;
        record->result = result;
    }
    for (uint32_t i = 0; i < count; i++) {
        if (writes[i].is_write) {
            record->writes[record->count++] = (struct tx_logged){writes[i].low, writes[i].value, writes[i].value_bytes};
            value_bytes += writes[i].value_bytes;
        }
    }
    if (server->is_torn) { /* if this write fails, so do all later ones */
        server->cut_ticket = node_log_truncate(node, server->cut_at);
        server->is_torn = false;
    }
    node_disk_extra(node, value_bytes);
    disk_ticket ticket = node_log_append(node, record, sizeof *record + record->count * sizeof record->writes[0]);
    node_free(node, record);
    server->log_length++;
    return ticket;
}

void tx_put(struct node *node, struct tx_server *server, const struct tx_access *write) {
    struct request operation = {
        .kind = OP_WRITE, .key = write->low, .value = write->value, .value_bytes = write->value_bytes};
    tx_keep_replaced(node, &server->db, write->low);
    stored_apply(node, &server->state.values, &operation);
}

/* Whether the state includes all durable records. */
static bool is_all_installed(const struct node *node, const struct tx_database *db) {
    for (uint32_t i = 0; i < db->count; i++) {
        if (db->all[i]->state == TX_COMMITTING && node_disk_done(node, db->all[i]->ticket)) {
            return false;
        }
    }
    return true;
}

void tx_save_base(struct node *node, struct tx_server *server) {
    if (server->log_length < LEAST_LENGTH || server->log_length < 2 * (uint64_t)server->state.values.count) {
        return;
    }
    assert(is_all_installed(node, &server->db)); /* the base replaces these records */
    size_t bytes;
    uint64_t value_bytes;
    void *saved = stored_state_save(node, &server->state, &bytes, &value_bytes);
    node_disk_extra(node, value_bytes);
    server->base_ticket = node_record_put(node, TX_RECORD_BASE, saved, bytes);
    server->base_end = node_log_end(node);
    server->log_length = 0;
    node_free(node, saved);
}

/* A crash in the middle of writing may keep any part of the pending writes, so the log is only trimmed once the base
 * is durable. */
void tx_trim_log(struct node *node, struct tx_server *server) {
    if (server->base_ticket != 0 && node_disk_done(node, server->base_ticket)) {
        node_write_needs(node, "trims its log", "the base", server->base_ticket);
        server->base_ticket = 0;
        node_log_trim(node, server->base_end);
    }
}

static bool redo(struct node *node, struct tx_server *server, uint64_t number) {
    size_t bytes;
    const struct record *record = node_log_read(node, number, &bytes);
    if (record == NULL || bytes < sizeof *record || record->count > bytes / sizeof record->writes[0] ||
        bytes != sizeof *record + record->count * sizeof record->writes[0]) {
        return false;
    }
    for (uint64_t i = 0; i < record->count; i++) {
        const struct tx_logged *logged = &record->writes[i];
        tx_put(node, server,
               &(struct tx_access){
                   .low = logged->key, .value = logged->value, .value_bytes = (uint32_t)logged->value_bytes});
    }
    tx_remember(node, &server->db,
                &(struct request){.session = record->session, .sequence = record->sequence, .settled = record->settled},
                record->result);
    server->log_length++;
    return true;
}

void tx_read_disk(struct node *node, struct tx_server *server) {
    size_t bytes;
    const void *saved = node_record_get(node, TX_RECORD_BASE, &bytes);
    if (saved != NULL) {
        stored_state_load(node, &server->state, saved, bytes);
    }
    uint64_t number = node_log_first(node), end = node_log_end(node);
    while (number < end && redo(node, server, number)) {
        number++;
    }
    if (number < end) { /* torn: its transaction was never acknowledged */
        server->cut_at = number;
        server->cut_ticket = node_log_truncate(node, number);
    }
}

/* Records after an unreadable one would be lost, so nothing is written before that one is removed. */
void tx_log_failed(struct tx_server *server, disk_ticket ticket) {
    server->is_torn = server->is_torn || ticket == server->cut_ticket;
}
