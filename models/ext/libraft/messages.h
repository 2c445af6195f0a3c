/* Messages between nodes, and what they keep on disk: the library's messages, entries and snapshots as flat structs,
 * without pointers. */
#ifndef MODELS_LIBRAFT_MESSAGES_H
#define MODELS_LIBRAFT_MESSAGES_H

#include "sim/spacelike.h"

/* The library numbers its messages in this order, from 1. */
enum { LR_APPEND, LR_APPEND_RESULT, LR_VOTE, LR_VOTE_RESULT, LR_INSTALL, LR_TIMEOUT_NOW };

/* Sizes on the wire, as the library's own transport encodes them: each message begins with its type and length, and
 * each entry has its term, type and length beside its payload. */
enum { LR_HEADER_BYTES = 16, LR_NUMBER_BYTES = 8, LR_ENTRY_BYTES = 16 };

/* The payload of an entry of type RAFT_COMMAND: a client's operation. */
struct lr_command {
    uint64_t session, sequence, settled; /* as in the request */
    uint64_t key;
    int64_t value, expected;
    uint32_t value_bytes;
    uint32_t kind; /* enum operation_kind */
};

/* All messages except LR_APPEND and LR_INSTALL: the fields of the library's struct, in its order. */
struct lr_numbers {
    uint64_t words[6];
};

/* An entry in a message or on disk. The next one follows its payload, which is padded to a multiple of 8 bytes. */
struct lr_entry {
    uint64_t index, term;
    uint32_t type;
    uint32_t bytes; /* size of the payload */
    uint64_t payload[];
};

struct lr_append {
    uint64_t term, previous_index, previous_term, commit_index;
    uint64_t count;
    struct lr_entry entries[];
};

/* A configuration: the first `count` of `servers`. */
struct lr_members {
    uint64_t count;
    struct lr_member {
        uint32_t id, role; /* as in the library */
    } servers[64];
};

struct lr_snapshot {
    uint64_t term; /* term of the node that sends or saves it */
    uint64_t last_index, last_term;
    uint64_t members_index;
    struct lr_members members; /* the configuration at members_index */
    uint64_t value_bytes;      /* nominal size of its values */
    uint64_t bytes;
    uint64_t state[]; /* struct lr_state */
};

/* The state of the store after `index`: the content of a snapshot. */
struct lr_state {
    uint64_t index, chain; /* chain: hash of the log up to `index` */
    uint64_t value_bytes;
    uint64_t image[]; /* as written by stored_state_save */
};

#endif
