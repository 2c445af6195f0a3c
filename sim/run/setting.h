/* What all compared designs meet: where the clients are, what they do, and the fault. */
#ifndef SIM_RUN_SETTING_H
#define SIM_RUN_SETTING_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

enum { CHOICE_MOST_REGIONS = 16 };
enum access { ACCESS_READ, ACCESS_WRITE, ACCESS_COUNT }; /* a feed's load is a read, and its post a write */
enum choice_side { SIDE_REST, SIDE_CUT_OFF, CHOICE_SIDES };

struct choice_region {
    struct phrase name;  /* as in the scenario; "": the clients without a region, and those of further regions */
    struct phrase place; /* for readers: "Tokyo" */
    uint32_t clients;
    bool is_cut_off, is_zone;
    bool is_foreign; /* a second column of the region, for its requests for keys with another home; it has no clients */
};

/* All zero: no scenario has been added. */
struct choice_setting {
    struct choice_region regions[CHOICE_MOST_REGIONS];
    uint32_t region_count;
    uint32_t scenario_count;
    double foreign_share;              /* of the requests, for keys with another home */
    double read_share;                 /* of the requests; the mean of the scenarios */
    struct phrase nouns[ACCESS_COUNT]; /* "read" and "write"; "": no client does that */
    struct phrase load;                /* "300 requests a second, 90% reads"; "": it differs between the designs */
    struct phrase fault;               /* follows "while": "Tokyo is cut off"; "": there is none */
    struct phrase fault_there;         /* the same, after the regions have been named: "it is cut off" */
    double fault_s;                    /* its length; 0: it varies, or does not end */
};

void choice_setting_add(struct choice_setting *setting, const struct scenario *scenario);
/* The index of a scenario's region, or of CONFIG_NO_REGION, among the setting's; `region_count`: it has no clients. */
uint32_t choice_region_index(const struct choice_setting *setting, const struct scenario *scenario, uint32_t region);
/* The same for the region's requests for foreign keys. If these have no column, it is that of the region. */
uint32_t choice_foreign_index(const struct choice_setting *setting, const struct scenario *scenario, uint32_t region);
/* The column with the foreign requests of the region in this one; that one itself if there is none. */
uint32_t choice_foreign_column(const struct choice_setting *setting, uint32_t own);
uint32_t choice_count_homes(const struct choice_setting *setting); /* the columns that are not foreign */
/* What to call a column: "region", "zone", or "place" if there are both. */
const char *choice_place_noun(const struct choice_setting *setting);
/* "Virginia and Tokyo", "5 regions". `columns` has a bit for each. */
struct phrase choice_places(const struct choice_setting *setting, uint32_t columns);
/* The same after " in "; "": these are all columns. */
struct phrase choice_in_places(const struct choice_setting *setting, uint32_t columns);

enum access access_of(enum operation_kind kind);
double access_share(const struct workload_config *workload, enum access access);
/* The fault that a comparison is about: the first partition, or else the first fault. NULL: there is none. */
const struct fault_config *choice_fault(const struct scenario *scenario);
bool choice_cuts_off(const struct scenario *scenario, uint32_t region); /* that fault is a partition that does */
uint32_t region_clients(const struct scenario *scenario, uint32_t region);

/* Whether the scenario's clocks, disks and dependencies are within what a claim of this check assumes. */
bool choice_meets_conditions(const struct scenario *scenario, const char *check);

/* Whether it is an upper bound of a latency, which only the requests that succeed have. */
bool goal_limits_latency(const struct expectation *goal);
bool goals_limit_latency(const struct scenario *scenario); /* whether any of its expectations does */

/* The limits that a scenario's expectations imply for normal operation; 0: none. */
struct latency_goals {
    double median_s[ACCESS_COUNT], p99_s[ACCESS_COUNT];
};
struct latency_goals latency_goals_of(const struct scenario *scenario);

#endif
