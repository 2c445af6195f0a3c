/* The products of the model multileader. Only data. */
#include "sim/scenario/product/tables/tables.h"

static const struct product_setting global_table[] = {
    {"MultiRegionConsistency", "EVENTUAL", "\"topology\": \"all\"", NULL, NULL},
    {"conflicts", "last writer wins", "\"conflicts\": \"last_write\"", NULL, NULL},
    {"ConsistentRead", "false", NULL, "a region is one node, so its reads see all of its own writes", NULL},
    END,
};

static const struct product_gap global_table_gaps[] = {
    {GAP_ALWAYS, NULL,
     "the three replicas within each region; the time until a write is sent on, so real reads are stale more often"},
    NO_MORE_GAPS,
};

static const struct product_harm global_table_harms[] = {DYNAMODB_SENDS_LATE, NO_MORE_HARMS};

static const struct product_setting global_table_options[] = {
    {"ConsistentRead", "true", "", "a region is one node, so its reads see all of its own writes", NULL},
    END,
};

const struct product product_dynamodb_as_multileader = {
    .names = "dynamodb",
    .model = "multileader",
    .has_many_groups = true,
    .how = "for a global table with one node for each region, which also takes conditional writes",
    .scenario = "pacelc/multileader.json",
    .nodes = 3,
    .settings = global_table,
    .options = global_table_options,
    .left = {[PRODUCT_INNER] = "retry"},
    .source = "Amazon DynamoDB Developer Guide, How global tables work",
    .not_modelled = global_table_gaps,
    .harms = global_table_harms,
    .servers_of_node = 3,
    .is_serverless = true,
    .is_for_regions = true};

const struct product product_couchdb = {.names = "couchdb",
                                        .model = "multileader",
                                        .how = "with conflicts resolved later",
                                        .scenario = "pacelc/multileader.json"};
