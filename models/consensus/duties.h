/* What the replicas of Raft or Paxos do for clients, besides keeping the log: the parameters that both models share.
 * read_lease.h, grants.h and stale_reads.h have the mechanisms. */
#ifndef MODELS_CONSENSUS_DUTIES_H
#define MODELS_CONSENSUS_DUTIES_H

#include "sim/spacelike.h"

enum stale_reads_mode { STALE_READS_OFF, STALE_READS_BOUNDED, STALE_READS_ANY };

struct duties { /* sets of nodes are bits, in the order of node_peer */
    uint64_t read_leases, witnesses;
    int32_t stale_reads; /* enum stale_reads_mode */
    sim_time staleness_bound;
};

extern const char *const duties_stale_choices[], *const duties_stale_meanings[];

#define DUTY_PARAMETER(params, field, kind, usual)                                                                     \
    .name = #field, .type = (kind), .offset = offsetof(params, duties.field), .preset = (usual)

/* Rows for the table of a model whose `params` have a member `duties`. */
#define DUTIES_PARAMETERS(params)                                                                                      \
    {DUTY_PARAMETER(params, read_leases, PARAM_NODES, "[]"),                                                           \
     .meaning = "Regions or nodes that answer fresh reads alone, or \"all\". A write waits for each of them, or for "  \
                "the end of its lease. It needs `reads: lease`."},                                                     \
        {DUTY_PARAMETER(params, stale_reads, PARAM_CHOICE, "\"off\""), .choices = duties_stale_choices,                \
         .choice_meanings = duties_stale_meanings, .meaning = "Whether replicas answer reads with old values."},       \
        {DUTY_PARAMETER(params, staleness_bound, PARAM_DURATION, "\"500ms\""), .low = 0.001, .high = 3600,             \
         .meaning = "With stale_reads bounded: greatest age of the state that a replica reads."},                      \
    {                                                                                                                  \
        DUTY_PARAMETER(params, witnesses, PARAM_NODES, "[]"),                                                          \
            .meaning = "Regions or nodes that keep the log and vote, but serve no client and never stay leader."       \
    }

/* Rows for its traits. */
#define DUTIES_TRAITS                                                                                                  \
    {TRAIT_READS_NEARBY, NULL, "stale_reads=bounded|any"}, {TRAIT_READS_NEARBY, NULL, "0<read_leases"},                \
        {TRAIT_DECISIVE, "read_leases", "0<read_leases"}, {TRAIT_DECISIVE, "stale_reads", "stale_reads=bounded|any"},  \
        {TRAIT_DECISIVE, "staleness_bound", "stale_reads=bounded"}, {TRAIT_DECISIVE, "witnesses", "0<witnesses"},      \
        {TRAIT_READ_LEASES, "read_leases", NULL}, {TRAIT_STALENESS_BOUND, "staleness_bound", "stale_reads=bounded"}, { \
        TRAIT_WITNESSES, "witnesses", NULL                                                                             \
    }

/* What a model's other parameters say. */
struct duties_setting {
    size_t nodes, voters;
    bool reads_by_lease;
    sim_time lease, heartbeat; /* how long the leader's own lease is, and how often it is renewed */
    const uint32_t *leaders;   /* as in preference.h */
};

/* Returns NULL, or a static sentence that says what is wrong. */
const char *duties_check(const struct duties *duties, const struct duties_setting *setting);
/* False if these parameters void the claim. */
bool duties_keep_claim(const struct duties *duties, const struct claim *claim);

/* Offers a design with each of these parameters to a search, with majorities. `protocol` begins their names. */
void duties_offer(struct design_wish *wish, const char *protocol);

bool duties_is_witness(const struct duties *duties, size_t index);
bool duties_is_holder(const struct duties *duties, size_t index); /* whether the node may get a read lease */
/* Whether the node asks the leader for leases, or for notices that its state is fresh. */
bool duties_renews(const struct duties *duties, size_t index);

#endif
