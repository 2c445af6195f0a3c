/* Messages between nodes: flat structs that begin with a ballot. */
#ifndef MODELS_PAXOS_MESSAGES_H
#define MODELS_PAXOS_MESSAGES_H

#include "sim/spacelike.h"

enum {
    PX_PREPARE,
    PX_PROMISE,
    PX_ACCEPT,
    PX_ACCEPTED,
    PX_REFUSAL,
    PX_FETCH,
    PX_LEARN,
    PX_SNAPSHOT,
    PX_ASK,
    PX_TELL,
    PX_BID, /* struct bid, which has no ballot */
    PX_HAND_OVER,
    PX_RENEWAL, /* struct renewal */
    PX_GRANT    /* struct grant */
};

/* Sizes on the wire. A message has a header (length, type, sender, receiver, ballot) and 8 bytes for each further
 * number. A command takes bytes for its kind, session numbers and key, plus the nominal size of its value. */
enum { PX_HEADER_BYTES = 24, PX_NUMBER_BYTES = 8, PX_COMMAND_BYTES = 40 };

enum { PX_NOOP = 255 }; /* extends enum operation_kind: a command that does nothing */

/* The content of a slot: a client's operation. */
struct px_command {
    uint64_t session, sequence, settled; /* copied from the client's request */
    uint64_t key;
    int64_t value, expected;
    uint32_t value_bytes;
    uint32_t kind;
};

struct px_prepare { /* phase 1a, for all slots at once */
    uint64_t ballot;
    uint64_t released;    /* the leader of this ballot has stepped down, so its lease is over; 0: none */
    uint64_t from;        /* the candidate asks again, and has the reports before this slot; 0: its first request */
    uint64_t is_reminder; /* it wants no reply, only that the acceptor goes on waiting */
};

struct px_hand_over {
    uint64_t ballot; /* that the sender has given up */
    uint64_t decided;
};

struct px_report { /* an accepted command */
    uint64_t slot, ballot;
    struct px_command command;
};

struct px_promise { /* phase 1b */
    uint64_t ballot;
    uint64_t decided; /* the acceptor knows that all slots up to this one are decided, and has their commands */
    uint64_t from;    /* as in the request */
    uint64_t rest;    /* the reports from this slot on did not fit, and have to be asked for; 0: there are none */
    uint64_t count;
    struct px_report reports[]; /* for the slots after `decided` */
};

struct px_accept { /* phase 2a for consecutive slots; a heartbeat if it has no slots */
    uint64_t ballot;
    uint64_t decided; /* all slots up to this one are decided */
    sim_time sent_at; /* send time on the leader's clock; the reply echoes it, for leases */
    uint64_t first, count;
    struct px_command commands[];
};

struct px_accepted { /* phase 2b */
    uint64_t ballot;
    sim_time sent_at;
    uint64_t first, count;
};

struct px_refusal { /* reply to a prepare or accept whose ballot is too low */
    uint64_t ballot;
    uint64_t promised;
};

struct px_fetch { /* asks for the decided commands from this slot on */
    uint64_t ballot;
    uint64_t from;
};

struct px_learn { /* commands of decided slots; if `first` is 0, it only says that all slots up to `decided` are decided
                   */
    uint64_t ballot;
    uint64_t decided;
    uint64_t first, count;
    struct px_command commands[];
};

struct px_state { /* a snapshot, for a node that needs slots which the log no longer has */
    uint64_t ballot;
    uint64_t decided;
    uint64_t slot, chain;
    uint64_t value_bytes;
    uint64_t image_bytes;
    uint64_t image[];
};

struct px_ask { /* a quorum read asks for the newest slot that the receiver has accepted */
    uint64_t ballot;
    uint64_t question; /* query number; increases, even across restarts */
};

struct px_tell {
    uint64_t ballot;
    uint64_t question;
    uint64_t slot;
};

/* The only type of message when each key is decided separately. */
struct px_single {
    uint64_t ballot;
    uint64_t key;
    uint64_t other; /* in a promise: the ballot of the accepted command, or 0; in a refusal: the promised ballot */
    struct px_command command; /* the accepted command, or the one to accept */
};

#endif
