/* The products of the model paxos. Only data. */
#include "sim/scenario/product/tables/tables.h"

static const struct product_setting spanner[] = {
    {"leader lease", "10 s", "\"lease\": true, \"leader_timeout\": [\"10s\", \"11s\"]", NULL, NULL},
    {"strong reads", "ask the leader", "\"reads\": \"lease\"", NULL, NULL},
    {"timestamp bound", "strong", "\"stale_reads\": \"off\"", "(bounded staleness: \"bounded\")", NULL},
    {"read lease regions", "none", "\"read_leases\": []", NULL, NULL},
    END,
};

static const struct product_setting spanner_options[] = {
    {"replicas", "any", NULL,
     "the model is one group, whose \"nodes\" are the read-write replicas and the \"witnesses\"; it has no read-only "
     "replicas",
     NULL},
    END,
};

static const struct product_gap spanner_gaps[] = {
    NO_CHECKPOINTS,
    {GAP_REGIONS, "copies<5", "its usual five voters: two in each of two regions, and one of \"witnesses\" in a third"},
    {GAP_ALWAYS, "5<copies", "many groups: this is one, and each node is a voter of it"},
    {GAP_TRANSACTION, NULL, "two-phase commit between groups"},
    {GAP_UNASKED, NULL, "commit wait, which overlaps with the round trip to a majority"},
    NO_MORE_GAPS,
};

const struct product product_chubby = {
    .names = "chubby", .model = "paxos", .how = "with one log for all keys", .scenario = "paxos/healthy.json"};

const struct product product_spanner = {
    .names = "spanner",
    .model = "paxos",
    .has_many_groups = true,
    .how = "for one group of its keys",
    .scenario = "paxos/healthy.json",
    .nodes = 5,
    .settings = spanner,
    .options = spanner_options,
    .restart = PRODUCT_OPENS_FILES,
    .left = {[PRODUCT_IDLE] = "snapshot_trailing",
             [PRODUCT_YOURS] = "first_leader leaders witnesses staleness_bound",
             [PRODUCT_INNER] = "decrees backoff max_clock_drift_ppm snapshot_every",
             [PRODUCT_UNKNOWN] = "heartbeat phase1_quorum phase2_quorum batch pipeline announce_decisions"},
    .source =
        "J. Corbett and others, Spanner, OSDI 2012, "
        "https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett; Spanner, Region types, "
        "https://cloud.google.com/spanner/docs/region-types",
    .not_modelled = spanner_gaps,
    .leader = PRODUCT_LEADER_RETURNS};

const struct product product_galera = {
    .names = "galera",
    .model = "paxos",
    .how = "in which a majority must be connected, although Galera certifies writes at every node",
    .scenario = "paxos/healthy.json"};
