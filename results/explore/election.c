/* The elections of Raft (Ongaro and Ousterhout 2014, 5.2) without a log, crashes or lost messages. Election.tla is the
 * same in TLA+. There are no heartbeats, so any node may time out at any moment. */
#include <spacelike.h>

enum { ASK, GRANT }; /* the body of both is a term */
enum { TIMER_ELECTION };

struct voter {
    uint64_t term;
    uint64_t vote;  /* 1 + index of the node that it voted for in this term; 0: none */
    uint64_t votes; /* of a candidate: bit 1 << index */
    uint64_t timeouts;
    enum node_role role;
};

static void become(struct node *node, struct voter *voter, enum node_role role) {
    voter->role = role;
    voter->votes = role == ROLE_CANDIDATE ? UINT64_C(1) << node_index(node) : 0;
    node_probe(node, PROBE_ROLE, role, voter->term, 0);
}

static void send_term(struct node *node, node_id to, uint32_t type, uint64_t term) {
    node_send(node, to, (struct outgoing){.type = type, .encoded_bytes = 8, .body = &term, .body_bytes = sizeof term});
}

static void start(struct node *node, void *state) {
    become(node, state, ROLE_FOLLOWER);
    node_arm(node, TIMER_ELECTION, 150 * SIM_MILLISECOND);
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct voter *voter = state;
    voter->term++;
    voter->timeouts++;
    voter->vote = 1 + node_index(node);
    become(node, voter, ROLE_CANDIDATE);
    for (size_t i = 0; i < node_count(node); i++) {
        if (i != node_index(node)) {
            send_term(node, node_peer(node, i), ASK, voter->term);
        }
    }
    node_arm(node, timer, 150 * SIM_MILLISECOND);
}

static void on_message(struct node *node, void *state, const struct message *message) {
    struct voter *voter = state;
    uint64_t term = *(const uint64_t *)message->body, from = node_peer_index(node, message->from);
    if (message->type == ASK && term > voter->term) {
        voter->term = term;
        voter->vote = 1 + from;
        become(node, voter, ROLE_FOLLOWER);
        send_term(node, message->from, GRANT, term);
    } else if (message->type == GRANT && voter->role == ROLE_CANDIDATE && term == voter->term) {
        voter->votes |= UINT64_C(1) << from;
        if (2 * (size_t)__builtin_popcountll(voter->votes) > node_count(node)) {
            become(node, voter, ROLE_LEADER);
        }
    }
}

static bool digest(const struct node *node, const void *state, const struct message *message, uint64_t *hash) {
    const struct voter *voter = state;
    (void)node;
    if (message != NULL) {
        *hash = *(const uint64_t *)message->body;
    } else {
        const uint64_t words[] = {voter->term, voter->vote, voter->votes, voter->timeouts, voter->role};
        *hash = probe_hash_words(0, words, sizeof words / sizeof words[0]);
    }
    return true;
}

static const struct message_type messages[] = {
    [ASK] = {"election.ask", "a candidate asks for a vote"},
    [GRANT] = {"election.grant", "a node grants its vote"},
    {NULL, NULL},
};
static const char *const timers[] = {"election", NULL};
static const struct claim claims[] = {{"election-safety", "partition pause", NULL}, {NULL, NULL, NULL}};

static const struct model election_model = {
    .abi = SPACELIKE_ABI,
    .name = "election",
    .summary = "the elections of Raft, without a log",
    .state_bytes = sizeof(struct voter),
    .messages = messages,
    .timers = timers,
    .claims = claims,
    .start = start,
    .recover = start,
    .message = on_message,
    .timer = on_timer,
    .digest = digest,
};

static const struct model *const models[] = {&election_model, NULL};
const struct plugin spacelike_plugin = {SPACELIKE_ABI, sizeof(struct model), models};
