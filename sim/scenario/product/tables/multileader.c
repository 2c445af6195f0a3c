/* The products of the model multileader. Only data. */
#include "sim/measure/metric_name.h"
#include "sim/scenario/product/tables/tables.h"

static const struct product_setting global_table[] = {
    {"MultiRegionConsistency", "EVENTUAL", "\"topology\": \"all\"", NULL, NULL},
    {"conflicts", "last writer wins", "\"conflicts\": \"last_write\"", NULL, NULL},
    END,
};

static const struct product_gap global_table_gaps[] = {
    {GAP_ALWAYS, NULL,
     "the three replicas within each region; the time until a write is sent on, so real reads are stale more often"},
    NO_MORE_GAPS,
};

/* Amazon promises no bound on that time. The 3 s are our own allowance. */
static const struct product_harm global_table_harms[] = {
    {.gap = {GAP_ALWAYS, NULL, "the seconds that DynamoDB may take to send a write to other regions"},
     .turns = "",
     .turns_metrics = METRIC_RECOVERY_POINT | METRIC_STALE | METRIC_STALENESS,
     .longer = 3 * SECONDS},
    NO_MORE_HARMS,
};

const struct product product_dynamodb_as_multileader = {
    .names = "dynamodb",
    .model = "multileader",
    .how = "for a global table, which a design over several regions gets",
    .scenario = "pacelc/multileader.json",
    .nodes = 3,
    .settings = global_table,
    .left = {[PRODUCT_INNER] = "retry"},
    .source = "Amazon DynamoDB Developer Guide, How global tables work",
    .not_modelled = global_table_gaps,
    .harms = global_table_harms,
    .is_for_regions = true};

const struct product product_couchdb = {.names = "couchdb",
                                        .model = "multileader",
                                        .how = "with conflicts resolved later",
                                        .scenario = "pacelc/multileader.json"};
