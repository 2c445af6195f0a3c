/* Messages between nodes: flat structs that begin with a term. */
#ifndef MODELS_RAFT_MESSAGES_H
#define MODELS_RAFT_MESSAGES_H

#include "models/raft/log.h"

enum {
    RF_PRE_VOTE,
    RF_PRE_VOTE_REPLY,
    RF_VOTE,
    RF_VOTE_REPLY,
    RF_APPEND,
    RF_APPEND_REPLY,
    RF_INSTALL,
    RF_INSTALL_REPLY,
    RF_TIMEOUT_NOW,
    RF_READ_INDEX,
    RF_READ_INDEX_REPLY,
    RF_BID,     /* struct bid, which has no term */
    RF_RENEWAL, /* struct renewal */
    RF_GRANT,   /* struct grant */
    RF_PROPOSE, /* struct rf_entry, with the sender's term */
    RF_DISMISS  /* no body */
};

/* Sizes on the wire. A message has a header (length, type, sender, receiver, term) and 8 bytes for each further number.
 * An entry takes bytes for its term, type, session numbers and key, plus the nominal size of its value. */
enum { RF_HEADER_BYTES = 24, RF_NUMBER_BYTES = 8, RF_ENTRY_BYTES = 48 };

struct rf_vote {
    uint64_t term; /* term of the election; in a pre-vote, the term that the sender would begin */
    uint64_t last_index, last_term;
    uint64_t is_transfer; /* the leader itself asked for this election; one bit of the header */
};

struct rf_vote_reply {
    uint64_t term; /* term of the vote; in a refusal, the sender's term */
    uint64_t is_granted;
};

struct rf_append {
    uint64_t term;
    uint64_t prev_index, prev_term;
    uint64_t commit_index; /* the leader's commit index */
    uint64_t round;        /* the leader's heartbeat round; the reply returns it (ReadIndex) */
    sim_time sent_at;      /* send time on the leader's monotonic clock; the reply echoes it, for leases */
    uint64_t count;
    struct rf_entry entries[]; /* from prev_index + 1 on */
};

struct rf_append_reply {
    uint64_t term;
    uint64_t is_success;
    uint64_t prev_index;                    /* copied from the message that this replies to */
    uint64_t match_index;                   /* in a success: last durable index that equals the leader's log */
    uint64_t conflict_term, conflict_index; /* in a refusal: hints for where the leader should retry (Raft 5.3) */
    uint64_t round;
    sim_time sent_at;
    sim_time booted_at; /* tells the leader of a restart, as a new connection would; it takes no room on the wire */
};

/* A snapshot's image (Raft 7, figure 13). The chunks of a large one have come before it, as a copy (node_copy). */
struct rf_install {
    uint64_t term;
    uint64_t snapshot_index;
    uint64_t is_copied;
    uint64_t image_bytes;
    uint8_t image[];
};

struct rf_install_reply {
    uint64_t term;
    uint64_t snapshot_index;
    uint64_t match_index; /* at least snapshot_index once the log is durable up to there; 0 before */
};

struct rf_timeout_now { /* leadership transfer (dissertation 3.10) */
    uint64_t term;
};

struct rf_read_index { /* from a follower that has reads to answer (dissertation 6.4) */
    uint64_t term;
    uint64_t question; /* request number; increases, even across restarts */
};

struct rf_read_index_reply {
    uint64_t term;
    uint64_t question;
    uint64_t index; /* covers everything that was committed when the request arrived, and perhaps more */
};

#endif
