/* Nodes that are real programs, which speak the JSON protocol of Maelstrom: each message is one line with an object
 * that has "src", "dest" and "body", on standard input and output.
 *
 * program.c carries lines between the process and the simulated network. startup.c introduces the program to its
 * cluster. clients.c translates operations of clients into messages, and replies into results; protocol.c checks the
 * form of those replies. services.c passes messages to the systems that represent Maelstrom's services.
 * server.c is for servers, their clients and tests, which speak TCP or UDP. order.c decides when a program starts, is
 * ready, and starts again. assertions.c reads its assertions, and probes.c its probes. */
#ifndef MODELS_PROGRAM_PROGRAM_H
#define MODELS_PROGRAM_PROGRAM_H

#include "sim/base/text.h"
#include "sim/ext/programs/process/process.h"
#include "sim/spacelike/fields.h"

#include <cjson/cJSON.h>

enum program_sets { SETS_ADD, SETS_BROADCAST };
enum program_topology { TOPOLOGY_GRID, TOPOLOGY_LINE, TOPOLOGY_TREE, TOPOLOGY_TOTAL };
enum program_survives { SURVIVES_CRASHES, SURVIVES_PARTITIONS };

enum program_role { PROGRAM_NODE, PROGRAM_SERVER, PROGRAM_CLIENT, PROGRAM_TEST };
enum program_when { WHEN_START, WHEN_DURING, WHEN_END };

struct program_params {
    int32_t role; /* enum program_role */
    int32_t when; /* enum program_when */
    bool verdict;
    bool races;
    bool takes_operations;
    int32_t sets;     /* enum program_sets */
    int32_t topology; /* enum program_topology */
    int32_t survives; /* enum program_survives */
    int64_t memory;
    int64_t seconds;
    int64_t messages;
};

enum { LIFE, MOMENT }; /* in node_lasting */
enum { PROGRAM_MESSAGE, PROGRAM_PACKET };
enum { PROGRAM_WAKE, PROGRAM_POLL, PROGRAM_PATIENCE, PROGRAM_RESTART };
enum { PROGRAM_EXIT, PROGRAM_UNREADABLE };
enum { SERVICE_LIN_KV, SERVICE_SEQ_KV, SERVICE_LWW_KV, SERVICE_LIN_TSO, SERVICE_COUNT };

enum {
    ERROR_NOT_SUPPORTED = 10,
    ERROR_UNAVAILABLE = 11,
    ERROR_NO_KEY = 20,
    ERROR_PRECONDITION = 22,
    ERROR_CONFLICT = 30
};

enum program_stage { STAGE_INIT, STAGE_TOPOLOGY, STAGE_READY }; /* the reply that the node waits for, if any */

/* The requests of the protocol. */
enum program_ask {
    ASK_INIT,
    ASK_TOPOLOGY,
    ASK_ECHO,
    ASK_GENERATE,
    ASK_ADD,
    ASK_BROADCAST,
    ASK_SUM,
    ASK_ELEMENTS,
    ASK_MESSAGES,
    ASK_READ,
    ASK_WRITE,
    ASK_CAS,
    ASK_TXN,
    ASK_SEND,
    ASK_POLL,
    ASK_COMMIT,
    ASK_COMMITTED
};

/* A client's request that the program has not answered. */
struct open_request {
    uint64_t id; /* "msg_id", unique across all nodes */
    struct request request;
    uint32_t ask;   /* enum program_ask */
    int64_t offset; /* for a consumer: where it polls; -1: unknown so far */
};

/* The program's request to a service. */
struct service_call {
    uint64_t tag;
    uint32_t use;
    int64_t id; /* the request's "msg_id", encoded as a value */
    enum operation_kind kind;
    uint64_t key;
    int64_t from, to;
    bool may_create; /* a cas that creates the key if it is missing */
    uint32_t step;   /* enum cas_step */
    uint32_t rounds; /* how often a cas has begun again */
};

/* A request, or a line from another node, that arrived before the program was ready. */
struct early_input {
    struct early_input *next;
    struct request request;
    size_t length; /* 0: it is a request */
    char line[];
};

/* A consumer that found no messages, and polls again soon. */
struct waiting_consumer {
    uint64_t tag;
    struct request request;
    int64_t offset;
};

struct program_state {
    struct node *node;
    uint64_t last_id, last_tag;
    struct node_table requests; /* struct open_request */
    struct node_table calls;    /* struct service_call */
    struct node_table waiting;  /* struct waiting_consumer */
    struct early_input *early, *last_early;
    enum program_stage stage;
    uint32_t periods;                   /* periods that the node has waited in this stage */
    sim_time count_began;               /* start of the second for which `sent` counts messages */
    int64_t sent;                       /* messages sent to nodes and services */
    disk_ticket synced;                 /* a server's last sync that the disk has acknowledged */
    disk_ticket before_start;           /* a node's last sync before its program started */
    bool is_disk_full, is_disk_failing; /* as the server's volume was last told */
    bool is_stopping;                   /* a server has been sent SIGTERM, so it may exit */
    bool has_unseen_packets;            /* they have arrived while the program was paused */
    sim_time started_at, restart_delay; /* of its last start; and before that, if it had exited */
    bool has_written, has_ended, has_called_node, has_called_service;
    bool has_been_asked; /* a topology or a request has reached the program, perhaps through other nodes */
    bool may_repeat;     /* it has restarted or been forwarded a request, so its replies may be duplicates */
    bool has_probed;     /* since its last start */
    enum node_role role; /* as its last probe has said */
    uint64_t term;
    char name[80];       /* the node's name, such as "mine/3" */
    char last_said[120]; /* the beginning of the program's last output line */
};

/* server.c */
struct host;
struct command_settings;
enum program_role program_role(const struct node *node);
bool server_is_alone(const struct node *node); /* a server or a test: it has a disk */
bool program_speaks_maelstrom(const struct node *node);
void server_attach(struct node *node); /* for a program of any role */
void server_describe(struct node *node, struct host *host);
/* These five do nothing for a node without sockets. */
void server_boot(struct program_state *state);        /* call it before the program starts */
void server_notice_disk(struct program_state *state); /* call it before the program runs */
void server_watch_calls(struct program_state *state); /* call it last before the program starts or runs */
void server_count_calls(struct program_state *state); /* call it first after the program has run */
void server_follow(struct program_state *state);      /* call it after the program has run */
void server_receive(struct program_state *state, const struct message *message);
bool server_stop(struct node *node, void *memory);
void server_disk_done(struct node *node, void *memory, disk_ticket ticket, bool has_failed);

/* order.c */
const struct command_settings *order_settings(const struct node *node);
void order_begin(struct program_state *state);        /* when its node starts */
void order_try(struct program_state *state);          /* starts a program that waits, if its turn has come */
void order_notice_start(struct program_state *state); /* call it before the program starts */
void order_follow(struct program_state *state);       /* call it after the program has run */
bool order_notice_line(struct program_state *state, const char *line,
                       size_t length); /* true: leave it out of the log */
/* The program has ended by itself. False: that is a violation. `reason` is as for program_end. */
bool order_takes_end(struct program_state *state, bool has_succeeded, const char *reason);

/* limits.c */
void limits_follow(struct program_state *state, struct process *process); /* NULL: it could not be started */
bool limits_take_end(struct program_state *state, const char *report);    /* true: its failure has ended the run */

/* assertions.c */
void assertions_follow(struct program_state *state, struct process *process);

/* probes.c */
void program_probe(struct program_state *state, const cJSON *line);
void program_inspect_role(const struct program_state *state, struct inspector *to);

/* program.c */
void program_start(struct program_state *state); /* or starts it again */
void program_follow(struct program_state *state);
void program_give(struct program_state *state, const char *line, size_t length);
/* Warns the user about an error in the line that the program wrote last; `mistake` is a sentence without its
 * subject. */
void program_warn(const struct program_state *state, const char *mistake);
/* Ends the program, which violates the check "no-exits". `reason` is a sentence without its subject, and may have more
 * lines. */
void program_end(struct program_state *state, const char *reason);
/* The index of a node named "n3"; node_count if there is none. */
size_t program_node(const struct program_state *state, const char *name);

/* startup.c */
void startup_begin(struct program_state *state);
void startup_reply(struct program_state *state, int64_t id, const cJSON *body);
void startup_remind(struct program_state *state); /* for the timer PROGRAM_PATIENCE */
/* Keeps a request, or a line if `request` is NULL, until the program is ready. */
void startup_hold(struct program_state *state, const struct request *request, const char *line, size_t length);

/* protocol.c */
/* Whether `body` is a successful reply to such a request. If not, the program is ended. */
bool protocol_accepts(struct program_state *state, enum program_ask ask, const cJSON *body);
void protocol_reject(struct program_state *state, const char *expected); /* ends it because of its last line */
bool protocol_is_definite(int64_t code); /* whether this error means that the operation had no effect */

/* clients.c */
void clients_request(struct program_state *state, const struct request *request);
/* Called when the program has written a message to a client. */
void clients_reply(struct program_state *state, uint32_t client, const cJSON *body);
void clients_poll(struct program_state *state);         /* polls for all waiting consumers */
bool client_number(const char *name, uint32_t *number); /* "c5" */

/* services.c */
extern const char *const service_names[SERVICE_COUNT];
void services_request(struct program_state *state, uint32_t service, const cJSON *body);
void services_reply(struct program_state *state, const struct reply *reply);

/* values.c: encodes JSON as numbers, so that stores can hold it. */
/* NULL if the line is not JSON. Integers that a double would round are raw items, with all their digits. */
cJSON *json_of_line(const char *line, size_t length);
int64_t value_of_json(const cJSON *json); /* 0: null */
uint64_t hash_of_json(const cJSON *json); /* the same for equal values */
void add_json_of_value(struct text *line, int64_t value);
bool json_integer(const cJSON *json, int64_t *number);

#endif
