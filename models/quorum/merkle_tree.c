/* Anti-entropy (Dynamo 4.7): two nodes compare hash trees over the keys that both have, descend where the trees differ,
 * and exchange the data in the leaves that differ.
 *
 * A tree has 4096 leaves, each a part of the ring, and three levels with 16 children per node. Each node regularly
 * sends its root hash to another node. A node that gets hashes compares them with its own, and replies with the hashes
 * of the children where they differ or, at the leaves, with its data. The node that gets this data replies with
 * whatever the other one lacks. No state is kept between messages, so any of them may get lost. */
#include "models/quorum/quorum.h"

#include <assert.h>
#include <string.h>

enum { FAN_OUT = 16, LEAF_LEVEL = 3, LEAVES = 4096, FIRST_LEAF = 1 + 16 + 256 };
enum { MOST_ENTRIES = 256, MOST_CELLS = 64 }; /* entries, and cells, in one message */
enum { MOST_SYNC_BYTES = 96 << 10 }; /* size limit of a message with cells; fewer cells fit if their clocks are long */

/* The cells that both nodes have are in one list for each leaf. A link is a cell's index plus 1, or 0 at the end. */
struct quorum_tree {
    uint64_t hashes[FIRST_LEAF + LEAVES];
    uint32_t first[LEAVES];
    uint32_t *next; /* by cell */
    uint32_t capacity;
    bool has_cells[FIRST_LEAF]; /* by inner node. With few keys, most have none, and need no work */
};

struct entry {
    uint64_t index, hash; /* the position in its level, and the hash of the subtree */
};

struct tree_message {
    uint64_t level, count;
    struct entry entries[];
};

struct sync_message { /* followed by the data of `count` keys */
    uint64_t leaf, count;
    uint64_t wants_reply;
};

static const uint32_t first_of_level[] = {0, 1, 1 + 16, FIRST_LEAF};

static uint32_t leaf_of(uint64_t key) {
    return (uint32_t)(quorum_ring_position(key) >> 52);
}

/* ---- The tree over the keys that this node and `peer` both have ---- */

/* Whether this node and `peer` are both home replicas of the cell. The cell's bit mask can only distinguish 64
 * nodes. */
static bool is_shared(const struct node *node, const struct quorum *quorum, const struct quorum_cell *cell,
                      uint32_t peer) {
    uint64_t both = UINT64_C(1) << quorum->self % 64 | UINT64_C(1) << peer % 64;
    if ((cell->homes & both) != both || quorum->nodes <= 64) {
        return (cell->homes & both) == both;
    }
    struct node_set homes = quorum_homes_of(node, quorum, cell->key);
    return node_set_has(&homes, quorum->self) && node_set_has(&homes, peer);
}

static uint32_t parent_of(uint32_t at) {
    return (at - 1) / FAN_OUT; /* levels are stored one after another */
}

static void clear_leaves(struct quorum_tree *tree) {
    for (uint32_t leaf = 0; leaf < LEAVES; leaf += FAN_OUT) {
        if (tree->has_cells[parent_of(FIRST_LEAF + leaf)]) {
            memset(&tree->first[leaf], 0, FAN_OUT * sizeof tree->first[0]);
            memset(&tree->hashes[FIRST_LEAF + leaf], 0, FAN_OUT * sizeof tree->hashes[0]);
        }
    }
    memset(tree->has_cells, 0, sizeof tree->has_cells);
}

static void fill_leaves(struct node *node, struct quorum *quorum, struct quorum_tree *tree, uint32_t peer) {
    const struct node_table *table = &quorum->table;
    if (tree->capacity < table->count) {
        tree->capacity = table->capacity;
        node_free(node, tree->next);
        tree->next = node_alloc(node, tree->capacity * sizeof *tree->next);
    }
    for (uint32_t i = table->count; i-- > 0;) { /* backwards, so that each list is in the order of the table */
        const struct quorum_cell *cell = quorum_cell_at(table, i);
        if (is_shared(node, quorum, cell, peer)) {
            const uint32_t leaf = leaf_of(cell->key), parent = parent_of(FIRST_LEAF + leaf);
            tree->next[i] = tree->first[leaf];
            tree->first[leaf] = i + 1;
            tree->hashes[FIRST_LEAF + leaf] += quorum_digest(cell->data); /* a sum, so the order does not matter */
            tree->has_cells[parent] = tree->has_cells[parent_of(parent)] = true;
        }
    }
}

static uint64_t hash_of_children(const uint64_t children[static FAN_OUT]) {
    uint64_t hash = 0;
    for (uint32_t i = 0; i < FAN_OUT; i++) {
        hash = probe_hash(hash, children[i]);
    }
    return hash;
}

static struct quorum_tree *tree_with(struct node *node, struct quorum *quorum, uint32_t peer) {
    if (quorum->tree == NULL) {
        quorum->tree = node_alloc(node, sizeof *quorum->tree);
    }
    struct quorum_tree *tree = quorum->tree;
    clear_leaves(tree);
    fill_leaves(node, quorum, tree, peer);
    for (uint32_t level = LEAF_LEVEL; level-- > 0;) {
        bool knows_empty = false;
        uint64_t empty = 0; /* the hash of all nodes of this level that have no cells */
        for (uint32_t at = first_of_level[level]; at < first_of_level[level + 1]; at++) {
            const uint64_t *children = &tree->hashes[at * FAN_OUT + 1];
            if (!tree->has_cells[at] && !knows_empty) { /* also for the root, which is never marked */
                empty = hash_of_children(children);
                knows_empty = true;
            }
            tree->hashes[at] = tree->has_cells[at] ? hash_of_children(children) : empty;
        }
    }
    return tree;
}

/* ---- Hashes ---- */

static void send_tree(struct node *node, node_id to, struct tree_message *message) {
    assert(message->count <= MOST_ENTRIES);
    uint32_t encoded = QUORUM_HEADER_BYTES + (uint32_t)message->count * (QUORUM_NUMBER_BYTES + 2);
    size_t bytes = sizeof *message + message->count * sizeof message->entries[0];
    if (message->count > 0) {
        node_send(node, to, (struct outgoing){QUORUM_TREE, encoded, message, bytes});
    }
    message->count = 0;
}

void quorum_begin_sync(struct node *node, struct quorum *quorum) {
    node_arm(node, QUORUM_TIMER_SYNC, quorum_params(node)->anti_entropy);
    if (quorum->nodes < 2) {
        return;
    }
    uint32_t peer = (uint32_t)node_draw(node, QUORUM_STREAM_PEER, 0, quorum->nodes - 2);
    peer += peer >= quorum->self;
    const struct quorum_tree *tree = tree_with(node, quorum, peer);
    struct tree_message *message = quorum->outbox;
    message->level = 0;
    message->count = 1;
    message->entries[0] = (struct entry){0, tree->hashes[0]};
    send_tree(node, node_peer(node, peer), message);
}

static void add_children(struct node *node, node_id to, const struct quorum_tree *tree, struct tree_message *message,
                         uint64_t parent) {
    if (message->count + FAN_OUT > MOST_ENTRIES) {
        send_tree(node, to, message);
    }
    for (uint64_t i = parent * FAN_OUT; i < (parent + 1) * FAN_OUT; i++) {
        message->entries[message->count++] = (struct entry){i, tree->hashes[first_of_level[message->level] + i]};
    }
}

/* ---- Data ---- */

static void send_sync(struct node *node, node_id to, struct sync_message *message, size_t bytes, uint32_t encoded) {
    node_send(node, to,
              (struct outgoing){QUORUM_SYNC, QUORUM_HEADER_BYTES + QUORUM_NUMBER_BYTES + encoded, message, bytes});
}

/* The data that the other node sent for the key, or NULL. */
static const struct quorum_data *said(const struct sync_message *message, uint64_t key) {
    const char *at = (const char *)(message + 1);
    for (uint64_t i = 0; i < message->count; i++) {
        const struct quorum_data *data = (const void *)at;
        if (data->key == key) {
            return data;
        }
        at += quorum_data_bytes(data);
    }
    return NULL;
}

/* Sends the cells of a leaf, except those that the other node has just shown to be equal. Only durable data is sent. */
static void send_leaf(struct node *node, struct quorum *quorum, node_id to, uint64_t leaf,
                      const struct sync_message *answered) {
    const struct quorum_tree *tree = quorum->tree;
    struct sync_message *message = quorum->outbox;
    size_t bytes = sizeof *message;
    uint32_t encoded = 0;
    *message = (struct sync_message){.leaf = leaf, .wants_reply = answered == NULL};
    for (uint32_t link = tree->first[leaf]; link != 0; link = tree->next[link - 1]) {
        const struct quorum_cell *cell = quorum_cell_at(&quorum->table, link - 1);
        const struct quorum_data *known = answered != NULL ? said(answered, cell->key) : NULL;
        if (!node_disk_done(node, cell->ticket) ||
            (known != NULL && quorum_digest(known) == quorum_digest(cell->data))) {
            continue;
        }
        size_t cell_bytes = quorum_data_bytes(cell->data);
        if (message->count == MOST_CELLS || (message->count > 0 && bytes + cell_bytes > MOST_SYNC_BYTES)) {
            send_sync(node, to, message, bytes, encoded);
            message->count = 0;
            bytes = sizeof *message;
            encoded = 0;
        }
        assert(leaf_of(cell->key) == leaf); /* the tree is not older than the table */
        assert(bytes + cell_bytes <= quorum_outbox_bytes(quorum));
        memcpy((char *)message + bytes, cell->data, cell_bytes);
        bytes += cell_bytes;
        encoded += quorum_wire_bytes(cell->data);
        message->count++;
    }
    if (message->count > 0 || answered == NULL) {
        send_sync(node, to, message, bytes, encoded);
    }
}

void quorum_on_tree(struct node *node, struct quorum *quorum, const struct message *message) {
    const struct tree_message *theirs = message->body;
    const struct quorum_tree *tree = tree_with(node, quorum, (uint32_t)node_peer_index(node, message->from));
    struct tree_message *answer = quorum->outbox;
    bool is_leaf = theirs->level == LEAF_LEVEL;
    answer->level = theirs->level + 1;
    answer->count = 0;
    for (uint64_t i = 0; i < theirs->count; i++) {
        const struct entry *entry = &theirs->entries[i];
        assert(theirs->level <= LEAF_LEVEL && entry->index >> 4 * theirs->level == 0); /* level l has 16^l hashes */
        if (tree->hashes[first_of_level[theirs->level] + entry->index] == entry->hash) {
            continue;
        }
        if (is_leaf) {
            send_leaf(node, quorum, message->from, entry->index, NULL);
        } else {
            add_children(node, message->from, tree, answer, entry->index);
        }
    }
    if (!is_leaf) {
        send_tree(node, message->from, answer);
    }
}

void quorum_on_sync(struct node *node, struct quorum *quorum, const struct message *message) {
    const struct sync_message *theirs = message->body;
    const char *at = (const char *)(theirs + 1);
    for (uint64_t i = 0; i < theirs->count; i++) {
        const struct quorum_data *data = (const void *)at;
        quorum_store(node, quorum, data, QUORUM_SYNCED);
        at += quorum_data_bytes(data);
    }
    if (theirs->wants_reply != 0) {
        tree_with(node, quorum, (uint32_t)node_peer_index(node, message->from));
        send_leaf(node, quorum, message->from, theirs->leaf, theirs);
    }
}

size_t quorum_outbox_bytes(const struct quorum *quorum) {
    size_t tree = sizeof(struct tree_message) + MOST_ENTRIES * sizeof(struct entry);
    size_t sync = sizeof(struct sync_message) + MOST_CELLS * quorum->scratch_bytes;
    sync = sync < MOST_SYNC_BYTES ? sync : MOST_SYNC_BYTES;
    return tree > sync ? tree : sync;
}
