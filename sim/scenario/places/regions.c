#include "sim/scenario/places/regions.h"

#include <assert.h>

const char *region_place(const struct network_config *network, uint32_t region) {
    assert(region < network->region_count + network->implied_count);
    return region < network->region_count ? network->notes->labels[region] : network->regions[region];
}

const struct region_location *region_location(const struct network_config *network, uint32_t region) {
    assert(region < network->region_count);
    return network->notes->locations[region].city != NULL ? &network->notes->locations[region] : NULL;
}

bool region_pair_is_estimated(const struct network_config *network, uint32_t from, uint32_t to) {
    assert(from < network->region_count && to < network->region_count);
    return network->notes->is_estimated != NULL && network->notes->is_estimated[from * network->region_count + to];
}

bool regions_are_estimated(const struct network_config *network) {
    return network->notes != NULL && network->notes->is_estimated != NULL;
}

enum cloud regions_cloud(const struct network_config *network) {
    return network->notes != NULL ? network->notes->cloud : CLOUD_NONE;
}

bool region_has_zones(const struct network_config *network, uint32_t region) {
    for (uint32_t zone = 0; network->zone_regions != NULL && zone < network->region_count; zone++) {
        if (zone != region && network->zone_regions[zone] == region) {
            return true;
        }
    }
    return false;
}

/* ---- Presets ---- */

/* Mean round trips between five regions of Amazon EC2 in milliseconds, as measured by Bailis et al., Highly Available
 * Transactions: Virtues and Limitations, VLDB 2014, table 1c; the diagonal holds the round trip between two
 * availability zones of us-east, table 1b (B to C). */
enum { EC2_REGIONS = 5, AZURE_REGIONS = 8 };
static const char *const ec2_names[] = {"us-east", "us-west", "eu-west", "ap-northeast", "ap-southeast"};
static const double ec2_round_trip_ms[EC2_REGIONS * EC2_REGIONS] = {
    1.08,  82.9,  107.9, 202.4, 253.5, /* Virginia */
    82.9,  1.08,  170.6, 135.1, 234.4, /* Oregon */
    107.9, 170.6, 1.08,  278.3, 234.1, /* Ireland */
    202.4, 135.1, 278.3, 1.08,  90.6,  /* Tokyo */
    253.5, 234.4, 234.1, 90.6,  1.08,  /* Singapore */
};

/* Median round trips between regions of Microsoft Azure in milliseconds, from the row's region to the column's, over
 * the 30 days before 2 July 2026: "Azure network round-trip latency statistics", learn.microsoft.com. The diagonal
 * holds Azure's target maximum between the availability zones of a region. */
static const char *const azure_names[] = {"east-us",       "west-us-2",      "brazil-south", "west-europe",
                                          "central-india", "southeast-asia", "japan-east",   "australia-east"};
static const double azure_round_trip_ms[AZURE_REGIONS * AZURE_REGIONS] = {
    2,   76,  121, 85,  205, 235, 172, 199, /* East US */
    79,  2,   180, 147, 219, 167, 103, 165, /* West US 2 */
    120, 179, 2,   187, 307, 338, 265, 297, /* Brazil South */
    87,  147, 191, 2,   142, 174, 238, 270, /* West Europe */
    202, 216, 306, 138, 2,   59,  127, 151, /* Central India */
    237, 166, 338, 171, 60,  2,   74,  96,  /* Southeast Asia */
    171, 100, 264, 232, 124, 72,  2,   103, /* Japan East */
    203, 167, 298, 265, 154, 96,  105, 2,   /* Australia East */
};

static const char *const ec2_places[] = {"Virginia", "Oregon", "Ireland", "Tokyo", "Singapore"};
static const char *const azure_places[] = {"East US",       "West US 2",      "Brazil South", "West Europe",
                                           "Central India", "Southeast Asia", "Japan East",   "Australia East"};

const struct region_preset region_presets[REGION_PRESETS] = {
    {"ec2-five", ec2_names, ec2_places, ec2_round_trip_ms, EC2_REGIONS},
    {"azure-eight", azure_names, azure_places, azure_round_trip_ms, AZURE_REGIONS}};

const struct region_preset *region_preset_of(const struct network_config *network) {
    for (size_t i = 0; i < REGION_PRESETS; i++) {
        const struct region_preset *it = &region_presets[i]; /* it shares its names with the network */
        if (network->region_count == it->count && network->regions != NULL && network->regions[0] == it->names[0]) {
            return it;
        }
    }
    return NULL;
}
