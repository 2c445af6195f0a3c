#include "sim/measure/metric.h"

#include "sim/base/arena.h"
#include "sim/base/memory.h"
#include "sim/measure/additions.h"
#include "sim/measure/direction.h"
#include "sim/measure/systems/counted.h"
#include "sim/measure/systems/model_metrics.h"
#include "sim/measure/value.h"

#include <stdio.h>
#include <string.h>

/* ---- The table ---- */

enum { SCOPE_BOTH = SCOPE_WORKLOAD | SCOPE_SYSTEM };

/* Metrics for each kind of operation, such as "read.latency.p99". */
const struct metric operation_metrics[] = {
    {"latency.mean", UNIT_SECONDS, BETTER_LESS, "mean",
     "mean time from the start of an operation to its success; no value if one fails", value_latency, LATENCY_MEAN,
     SCOPE_BOTH, GROUP_LATENCY,
     &(const struct metric_words){.label = "mean time of {*}", .goal = "{*} take {} on average"}},
    {"latency.p50", UNIT_SECONDS, BETTER_LESS, "p50", "half of the operations succeeded within this time",
     value_latency, 500, SCOPE_BOTH, GROUP_LATENCY,
     &(const struct metric_words){
         .label = "median time of {*}", .goal = "half of the {*} take {}", .result = "half of the {*} take over {}"}},
    {"latency.p90", UNIT_SECONDS, BETTER_LESS, "p90", "90% of the operations succeeded within this time", value_latency,
     900, SCOPE_BOTH, GROUP_LATENCY,
     &(const struct metric_words){
         .label = "p90 of {*}", .goal = "90% of the {*} take {}", .result = "10% of the {*} take over {}"}},
    {"latency.p99", UNIT_SECONDS, BETTER_LESS, "p99", "99% of the operations succeeded within this time", value_latency,
     990, SCOPE_BOTH, GROUP_LATENCY,
     &(const struct metric_words){
         .label = "p99 of {*}", .goal = "99% of the {*} take {}", .result = "1% of the {*} take over {}"}},
    {"latency.p999", UNIT_SECONDS, BETTER_LESS, "p99.9", "99.9% of the operations succeeded within this time",
     value_latency, 999, SCOPE_BOTH, GROUP_LATENCY,
     &(const struct metric_words){
         .label = "p99.9 of {*}", .goal = "99.9% of the {*} take {}", .result = "0.1% of the {*} take over {}"}},
    {"latency.max", UNIT_SECONDS, BETTER_LESS, "max",
     "longest time from the start of an operation to its success; no value if one fails", value_latency, 1000,
     SCOPE_BOTH, GROUP_LATENCY,
     &(const struct metric_words){.label = "slowest of the {*}", .goal = "the slowest of the {*} takes {}"}},
    {"availability", UNIT_SHARE, BETTER_MORE, "available", "share that succeeded within the deadline",
     value_availability, 0, SCOPE_BOTH, GROUP_SERVED,
     &(const struct metric_words){.label = "successful {*}", .goal = "{} of the {*} succeed"}},
    {"throughput", UNIT_RATE, BETTER_MORE, "throughput", "successful operations per second", value_throughput, 0,
     SCOPE_BOTH, GROUP_SERVED,
     &(const struct metric_words){.label = "rate of {*}", .goal = "{*} succeed at a rate of {}"}},
    {"outage.longest", UNIT_SECONDS, BETTER_LESS, "longest outage",
     "longest time in which clients tried and none succeeded", value_uptime, UPTIME_LONGEST, SCOPE_BOTH, GROUP_SERVED,
     &(const struct metric_words){.label = "longest outage of {*}", .goal = "{*} stop for {}"}},
    {.name = NULL},
};

const struct metric other_metrics[] = {
    {"read.stale.share", UNIT_SHARE, BETTER_LESS, "stale reads",
     "share of the checked reads that missed an acknowledged write", value_stale_share, 0, SCOPE_BOTH, GROUP_STALENESS,
     &(const struct metric_words){.goal = "{} of the reads{*} are stale"}},
    {"read.judged", UNIT_COUNT, BETTER_NEITHER, "reads checked", "reads that could be checked for staleness",
     value_judged, 0, SCOPE_BOTH, GROUP_STALENESS, NULL},
    {"read.staleness.p50", UNIT_SECONDS, BETTER_LESS, "median staleness",
     "half of the reads returned a value that had been outdated for at most this time", value_age, 500, SCOPE_BOTH,
     GROUP_STALENESS, NULL},
    {"read.staleness.p99", UNIT_SECONDS, BETTER_LESS, "staleness, p99",
     "99% of the reads returned a value that had been outdated for at most this time", value_age, 990, SCOPE_BOTH,
     GROUP_STALENESS, NULL},
    {"read.staleness.p999", UNIT_SECONDS, BETTER_LESS, "staleness, p99.9",
     "99.9% of reads returned a value that had been outdated for at most this time", value_age, 999, SCOPE_BOTH,
     GROUP_STALENESS, NULL},
    {"read.staleness.max", UNIT_SECONDS, BETTER_LESS, "greatest staleness",
     "longest time that a returned value had been outdated", value_age, 1000, SCOPE_BOTH, GROUP_STALENESS,
     &(const struct metric_words){.goal = "the stalest read{*} is {} out of date"}},
    {"read.versions_behind.p99", UNIT_COUNT, BETTER_LESS, "versions behind, p99",
     "99% of reads missed at most this many acknowledged writes", value_versions, 990, SCOPE_BOTH, GROUP_STALENESS,
     NULL},
    {"read.versions_behind.max", UNIT_COUNT, BETTER_LESS, "most versions behind",
     "most acknowledged writes that a read missed", value_versions, 1000, SCOPE_BOTH, GROUP_STALENESS, NULL},
    {"load.stale.share", UNIT_SHARE, BETTER_LESS, "stale pages",
     "share of the checked pages that lack a post that belongs on them", value_pages_flawed, PAGE_STALE, SCOPE_BOTH,
     GROUP_PAGES, &(const struct metric_words){.goal = "{} of the pages{*} are stale"}},
    {"load.judged", UNIT_COUNT, BETTER_NEITHER, "pages checked", "pages that were checked for staleness",
     value_pages_judged, 0, SCOPE_BOTH, GROUP_PAGES, NULL},
    {"load.staleness.p50", UNIT_SECONDS, BETTER_LESS, "median staleness of pages",
     "half of the pages lack no post that was acknowledged longer ago", value_pages_staleness, PAGE_P50, SCOPE_BOTH,
     GROUP_PAGES, NULL},
    {"load.staleness.p99", UNIT_SECONDS, BETTER_LESS, "staleness of pages, p99",
     "99% of the pages lack no post that was acknowledged longer ago", value_pages_staleness, PAGE_P99, SCOPE_BOTH,
     GROUP_PAGES, NULL},
    {"load.staleness.max", UNIT_SECONDS, BETTER_LESS, "greatest staleness of a page",
     "longest time from a post's acknowledgement to a load that lacked it", value_pages_staleness, PAGE_MAX, SCOPE_BOTH,
     GROUP_PAGES, &(const struct metric_words){.goal = "the stalest page{*} is {} out of date"}},
    {"load.own_missing.share", UNIT_SHARE, BETTER_LESS, "pages without an own post",
     "share of the checked pages that lack their reader's own post", value_pages_flawed, PAGE_OWN_MISSING, SCOPE_BOTH,
     GROUP_PAGES, &(const struct metric_words){.goal = "{} of the pages{*} lack their reader's own post"}},
    {"load.withdrawn.share", UNIT_SHARE, BETTER_LESS, "pages with a withdrawn post",
     "share of the checked pages that show a retracted post, or an unfollowed author", value_pages_flawed,
     PAGE_WITHDRAWN, SCOPE_BOTH, GROUP_PAGES,
     &(const struct metric_words){.goal = "{} of the pages{*} show a withdrawn post"}},
    {"load.vanished.share", UNIT_SHARE, BETTER_LESS, "pages that lose a post",
     "share of the checked pages that lack a post that their reader has seen", value_pages_flawed, PAGE_VANISHED,
     SCOPE_BOTH, GROUP_PAGES,
     &(const struct metric_words){.goal = "{} of the pages{*} lose a post that their reader has seen"}},
    {"consistency.at.", UNIT_SHARE, BETTER_MORE, "consistent reads",
     "share of the reads at this time after a write that were not stale", value_consistent_at, 0, SCOPE_BOTH,
     GROUP_OFFSETS, NULL},
    {"t_visibility.p999", UNIT_SECONDS, BETTER_LESS, "time to visibility",
     "time after a write until 99.9% of reads return it", value_visibility, 0, SCOPE_BOTH, GROUP_VISIBILITY, NULL},
    {"side.availability", UNIT_SHARE, BETTER_MORE, "worst side's availability",
     "share of operations that succeed on the worst side of a partition", value_side, 0, SCOPE_SYSTEM, GROUP_SIDES,
     &(const struct metric_words){.label = "success on the worst side",
                                  .goal = "{} succeed on the worst side of the partition{*}"}},
    {"write.lost", UNIT_COUNT, BETTER_LESS, "acknowledged writes lost",
     "acknowledged writes that are missing at the end of the run", value_final, FINAL_LOST, SCOPE_SYSTEM, GROUP_FINAL,
     &(const struct metric_words){.label = "acknowledged writes lost",
                                  .goal = "{} acknowledged {write|writes}{*} {is|are} lost"}},
    {"divergent.keys", UNIT_COUNT, BETTER_LESS, "keys that differ",
     "keys whose replicas differ at the end of the run, apart from writes of its last second", value_final,
     FINAL_DIVERGENT, SCOPE_SYSTEM, GROUP_FINAL,
     &(const struct metric_words){.goal = "{} {key|keys}{*} {differs|differ} between replicas"}},
    {"messages.sent", UNIT_COUNT, BETTER_NEITHER, "messages", "acknowledged messages, counted once per consumer group",
     value_messages, MESSAGES_SENT, SCOPE_BOTH, GROUP_MESSAGES, NULL},
    {"messages.lost", UNIT_COUNT, BETTER_LESS, "messages lost",
     "acknowledged messages that a consumer group can no longer receive", value_messages, MESSAGES_LOST, SCOPE_BOTH,
     GROUP_MESSAGES, &(const struct metric_words){.goal = "{} {message|messages}{*} {is|are} lost"}},
    {"messages.doubled", UNIT_COUNT, BETTER_LESS, "messages handled twice",
     "messages that a group handled more than once", value_messages, MESSAGES_DOUBLED, SCOPE_BOTH, GROUP_MESSAGES,
     &(const struct metric_words){.goal = "{} {message|messages}{*} {is|are} handled twice"}},
    {"messages.begun_again", UNIT_COUNT, BETTER_LESS, "restarted after a crash",
     "messages whose processing started again, so part of the work was done twice", value_messages,
     MESSAGES_BEGUN_AGAIN, SCOPE_BOTH, GROUP_MESSAGES, NULL},
    {"messages.reordered", UNIT_COUNT, BETTER_LESS, "messages out of order",
     "messages handled after a newer one from the same client and key", value_messages, MESSAGES_REORDERED, SCOPE_BOTH,
     GROUP_MESSAGES, &(const struct metric_words){.goal = "{} {message|messages}{*} {is|are} handled out of order"}},
    {"messages.waiting", UNIT_COUNT, BETTER_LESS, "messages left",
     "acknowledged messages still waiting at the end of the run", value_messages, MESSAGES_WAITING, SCOPE_BOTH,
     GROUP_MESSAGES, &(const struct metric_words){.goal = "{} {message|messages}{*} still {waits|wait} at the end"}},
    {"messages.delivery.mean", UNIT_SECONDS, BETTER_LESS, "mean delivery",
     "mean time from sending a message until it is processed", value_delivery, LATENCY_MEAN, SCOPE_BOTH, GROUP_MESSAGES,
     NULL},
    {"messages.delivery.p50", UNIT_SECONDS, BETTER_LESS, "median delivery",
     "half of the messages were handled within this time; waiting messages count with their age", value_delivery, 500,
     SCOPE_BOTH, GROUP_MESSAGES,
     &(const struct metric_words){.goal = "half of the messages{*} take {}",
                                  .result = "half of the messages{*} take over {}"}},
    {"messages.delivery.p99", UNIT_SECONDS, BETTER_LESS, "delivery, p99",
     "99% of the messages were handled within this time", value_delivery, 990, SCOPE_BOTH, GROUP_MESSAGES,
     &(const struct metric_words){.goal = "99% of the messages{*} take {}",
                                  .result = "1% of the messages{*} take over {}"}},
    {"messages.delivery.max", UNIT_SECONDS, BETTER_LESS, "slowest delivery",
     "longest time from sending a message until it is processed", value_delivery, 1000, SCOPE_BOTH, GROUP_MESSAGES,
     &(const struct metric_words){.goal = "the slowest message{*} takes {}"}},
    {"ids.doubled", UNIT_COUNT, BETTER_LESS, "ids issued twice", "ids that had already been issued", value_added,
     IDS_DOUBLED, SCOPE_BOTH, GROUP_IDS, &(const struct metric_words){.goal = "{} {id|ids}{*} {is|are} issued twice"}},
    {"ids.late.share", UNIT_SHARE, BETTER_LESS, "ids out of order",
     "share of the ids that are smaller than an id issued before they were requested", value_added, IDS_LATE,
     SCOPE_BOTH, GROUP_IDS, NULL},
    {"ids.late.max", UNIT_SECONDS, BETTER_LESS, "most out of order",
     "longest time between the issue of a greater id and the request for a smaller one", value_added, IDS_LATE_MOST,
     SCOPE_BOTH, GROUP_IDS, NULL},
    {"ids.missing.share", UNIT_SHARE, BETTER_LESS, "gaps",
     "share of the numbers between the smallest and the greatest id that were never issued", value_added, IDS_MISSING,
     SCOPE_BOTH, GROUP_IDS, NULL},
    {"ids.far.share", UNIT_SHARE, BETTER_LESS, "far from the last ids",
     "share of the ids whose index page (100 neighbours) has none of the 100 ids issued before", value_added, IDS_FAR,
     SCOPE_BOTH, GROUP_IDS, NULL},
    {"ids.bytes", UNIT_BYTES, BETTER_LESS, "size of an id", "8 bytes, or 16 if some ids have more than 64 bits",
     value_added, IDS_BYTES, SCOPE_BOTH, GROUP_IDS, &(const struct metric_words){.goal = "an id{*} takes {}"}},
    {"sets.stale", UNIT_COUNT, BETTER_LESS, "number of stale reads of sets",
     "reads that lacked an acknowledged element", value_sets, SETS_STALE, SCOPE_BOTH, GROUP_SETS, NULL},
    {"sets.stale.share", UNIT_SHARE, BETTER_LESS, "stale reads of sets",
     "share of the reads that lacked an acknowledged element", value_sets, SETS_STALE_SHARE, SCOPE_BOTH, GROUP_SETS,
     NULL},
    {"sets.visible.p99", UNIT_SECONDS, BETTER_LESS, "elements visible",
     "99% of the acknowledged elements appear in every read after this time", value_sets, 990, SCOPE_BOTH, GROUP_SETS,
     NULL},
    {"sets.visible.max", UNIT_SECONDS, BETTER_LESS, "last element visible",
     "longest time from an element's acknowledgement to a read that lacked it", value_sets, 1000, SCOPE_BOTH,
     GROUP_SETS, NULL},
    {"limit.exceeded.share", UNIT_SHARE, BETTER_NEITHER, "refused above the limit",
     "share of the requests that a rate limiter refused after their user had sent what the limit allows; they are no "
     "failures",
     value_added, LIMIT_EXCEEDED, SCOPE_BOTH, GROUP_LIMITS, NULL},
    {"limit.over.share", UNIT_SHARE, BETTER_LESS, "wrongly admitted",
     "share of the requests that were admitted although their user had reached the limit", value_added, LIMIT_OVER,
     SCOPE_BOTH, GROUP_LIMITS, NULL},
    {"limit.refused.share", UNIT_SHARE, BETTER_LESS, "wrongly rejected",
     "share of the requests that were rejected although their user was below the limit", value_added, LIMIT_REFUSED,
     SCOPE_BOTH, GROUP_LIMITS, NULL},
    {"limit.burst", UNIT_COUNT, BETTER_LESS, "largest burst",
     "most requests of one user admitted within the limit's period, divided by the limit", value_added, LIMIT_MOST,
     SCOPE_BOTH, GROUP_LIMITS, &(const struct metric_words){.goal = "a user{*} gets {} times the limit"}},
    {"orders.lost", UNIT_COUNT, BETTER_LESS, "orders lost per million",
     "successful orders that lack a part, per million: a write without its event", value_added, ORDER_IS_LOST,
     SCOPE_BOTH, GROUP_ORDERS, NULL},
    {"orders.doubled", UNIT_COUNT, BETTER_LESS, "orders duplicated per million",
     "orders in which a part was done twice, per million: a customer who paid twice", value_added, ORDER_IS_DOUBLED,
     SCOPE_BOTH, GROUP_ORDERS, NULL},
    {"orders.stuck", UNIT_COUNT, BETTER_LESS, "orders stuck per million",
     "failed orders that left a part behind, per million: a charge without an order", value_added, ORDER_IS_STUCK,
     SCOPE_BOTH, GROUP_ORDERS, NULL},
    {"nines", UNIT_COUNT, BETTER_MORE, "nines",
     "number of nines in the share of successful operations: 99.9% is 3; no value if all succeeded", value_nines, 0,
     SCOPE_BOTH, GROUP_OUTAGES, NULL},
    {"outage.count", UNIT_COUNT, BETTER_LESS, "outages",
     "periods in which clients sent some kind of request and none of that kind succeeded", value_uptime, UPTIME_COUNT,
     SCOPE_BOTH, GROUP_OUTAGES, &(const struct metric_words){.goal = "there {is|are} {} {outage|outages}{*}"}},
    {"outage.longest", UNIT_SECONDS, BETTER_LESS, "longest outage", "length of the longest outage", value_uptime,
     UPTIME_LONGEST, SCOPE_BOTH, GROUP_OUTAGES, &(const struct metric_words){.goal = "the longest outage{*} lasts {}"}},
    {"outage.total", UNIT_SECONDS, BETTER_LESS, "total outage time", "total length of all outages", value_uptime,
     UPTIME_TOTAL, SCOPE_BOTH, GROUP_OUTAGES, NULL},
    {"availability", UNIT_SHARE, BETTER_MORE, "time without outage", "share of the time without an outage",
     value_uptime, UPTIME_SHARE, SCOPE_BOTH, GROUP_AVAILABILITY,
     &(const struct metric_words){.goal = "the service{*} is up {} of the time"}},
    {"mtbf", UNIT_SECONDS, BETTER_MORE, "mean time between outages",
     "time without an outage, divided by the number of outages", value_uptime, UPTIME_MTBF, SCOPE_BOTH, GROUP_OUTAGES,
     NULL},
    {"mttr", UNIT_SECONDS, BETTER_LESS, "mean length of an outage",
     "mean time to repair: total length of all outages, divided by their number", value_uptime, UPTIME_MTTR, SCOPE_BOTH,
     GROUP_OUTAGES, NULL},
    {"budget.left", UNIT_SHARE, BETTER_MORE, "error budget left",
     "share of the error budget that is left in the worst period; negative if it was overspent", value_budget,
     BUDGET_LEFT, SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"budget.burn", UNIT_COUNT, BETTER_LESS, "burn rate",
     "share of failed operations, divided by the allowed share: at 1, the budget lasts exactly for its period",
     value_budget, BUDGET_BURN, SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"budget.incidents", UNIT_COUNT, BETTER_LESS, "incidents", "periods that used at least 1% of the error budget",
     value_budget, BUDGET_INCIDENTS, SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"alarm.missed", UNIT_COUNT, BETTER_LESS, "incidents without an alarm", "incidents for which no alarm fired",
     value_budget, BUDGET_UNNOTICED, SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"alarm.after", UNIT_SECONDS, BETTER_LESS, "mean time until an alarm",
     "mean time from the first failed operation of an incident until an alarm fired", value_budget, BUDGET_NOTICE,
     SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"alarm.count", UNIT_COUNT, BETTER_LESS, "alarms", "how often an alarm fired", value_budget, BUDGET_RUNG,
     SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"alarm.false", UNIT_COUNT, BETTER_LESS, "false alarms", "alarms that fired without an incident", value_budget,
     BUDGET_FALSE, SCOPE_BOTH, GROUP_BUDGET, NULL},
    {"majority.availability", UNIT_SHARE, BETTER_MORE, "time with a majority",
     "share of the time in which a majority of a system's nodes is up", value_majority, 0, SCOPE_SYSTEM, GROUP_MAJORITY,
     NULL},
    {"convergence.time", UNIT_SECONDS, BETTER_LESS, "slowest convergence after healing",
     "longest time from a partition's end until replicas agree", value_convergence, 0, SCOPE_SYSTEM, GROUP_CONVERGENCE,
     NULL},
    {"messages_per_op", UNIT_COUNT, BETTER_LESS, "messages per operation", "messages sent per successful operation",
     cost_traffic, TRAFFIC_MESSAGES_PER_OP, SCOPE_SYSTEM, GROUP_TRAFFIC, NULL},
    {"bytes_per_op", UNIT_BYTES, BETTER_LESS, "bytes per operation", "bytes sent per successful operation",
     cost_traffic, TRAFFIC_BYTES_PER_OP, SCOPE_SYSTEM, GROUP_TRAFFIC, NULL},
    {"cross_region_bytes", UNIT_BYTES, BETTER_LESS, "bytes across regions", "bytes sent from one region to another",
     cost_traffic, TRAFFIC_CROSS_REGION_BYTES, SCOPE_SYSTEM, GROUP_TRAFFIC, NULL},
    {"cross_region_bytes_per_op", UNIT_BYTES, BETTER_LESS, "bytes across regions per operation",
     "bytes sent between regions per successful operation", cost_traffic, TRAFFIC_CROSS_REGION_BYTES_PER_OP,
     SCOPE_SYSTEM, GROUP_TRAFFIC, NULL},
    {"disk.syncs", UNIT_COUNT, BETTER_LESS, "disk syncs", "syncs of the disks of all nodes", cost_traffic,
     TRAFFIC_DISK_SYNCS, SCOPE_SYSTEM, GROUP_TRAFFIC, NULL},
    {"queue.length.mean", UNIT_COUNT, BETTER_LESS, "mean queue for a core",
     "inputs (messages and timers) waiting for a core, mean over time and nodes", cost_queue, QUEUE_LENGTH,
     SCOPE_SYSTEM, GROUP_QUEUE, NULL},
    {"queue.wait.mean", UNIT_SECONDS, BETTER_LESS, "mean wait for a core", "time that an input waits for a core",
     cost_queue, QUEUE_WAIT, SCOPE_SYSTEM, GROUP_QUEUE, NULL},
    {"queue.number.mean", UNIT_COUNT, BETTER_LESS, "mean inputs at a node",
     "inputs waiting or being processed, mean over time and nodes", cost_queue, QUEUE_NUMBER, SCOPE_SYSTEM, GROUP_QUEUE,
     NULL},
    {"queue.sojourn.mean", UNIT_SECONDS, BETTER_LESS, "mean time at a node",
     "time that an input waits and is processed", cost_queue, QUEUE_SOJOURN, SCOPE_SYSTEM, GROUP_QUEUE, NULL},
    {"queue.utilisation", UNIT_SHARE, BETTER_LESS, "cores busy", "mean share of the cores that are busy", cost_queue,
     QUEUE_UTILISATION, SCOPE_SYSTEM, GROUP_QUEUE, &(const struct metric_words){.goal = "{} of the cores{*} are busy"}},
    {"queue.inputs", UNIT_COUNT, BETTER_LESS, "inputs of nodes",
     "inputs that arrived at nodes with service times: requests, replies, messages, timers", cost_queue, QUEUE_INPUTS,
     SCOPE_SYSTEM, GROUP_QUEUE, NULL},
    {"cost.per_million_ops", UNIT_COUNT, BETTER_LESS, "cost per million operations",
     "in the currency of the scenario's prices", cost_per_million, 0, 0, GROUP_COST, NULL},
    {"cost.per_hour", UNIT_COUNT, BETTER_LESS, "cost per hour", "in the currency of the scenario's prices",
     cost_per_hour, 0, 0, GROUP_COST, &(const struct metric_words){.goal = "an hour costs {}"}},
    {"cost.per_month", UNIT_COUNT, BETTER_LESS, "cost per month",
     "730 times cost.per_hour; a limit is judged in the run without faults", cost_per_month, 0, 0, GROUP_ON_REQUEST,
     &(const struct metric_words){.goal = "a month costs {}"}},
    {"loss.rto", UNIT_SECONDS, BETTER_LESS, "time to serve again",
     "time from the first fault until the clients that are left are served again, in every region and for all keys",
     value_rto, 0, 0, GROUP_ON_REQUEST, &(const struct metric_words){.goal = "serving again takes {}"}},
    {"loss.rpo", UNIT_SECONDS, BETTER_LESS, "age of lost writes",
     "time from the acknowledgement of the oldest lost write to the first fault", value_rpo, 0, 0, GROUP_ON_REQUEST,
     &(const struct metric_words){.goal = "the writes of {} are lost"}},
    {"election.count", UNIT_COUNT, BETTER_LESS, "leaders elected", "leaders that were elected, including the first one",
     value_election_count, 0, SCOPE_SYSTEM, GROUP_ELECTION,
     &(const struct metric_words){.goal = "{} {leader|leaders}{*} {is|are} elected"}},
    {"election.first", UNIT_SECONDS, BETTER_LESS, "first leader elected", "time of the first election",
     value_election_first, 0, SCOPE_SYSTEM, GROUP_ELECTION,
     &(const struct metric_words){.label = "time until the first leader",
                                  .goal = "the first leader{*} is elected after {}"}},
    {"election.first_term", UNIT_COUNT, BETTER_LESS, "term of the first leader",
     "term in which the first leader was elected", value_first_term, 0, SCOPE_SYSTEM, GROUP_ELECTION, NULL},
    {"election.leaderless.p50", UNIT_SECONDS, BETTER_LESS, "median time without votes",
     "median time from the loss of a leader until the next one has its votes", value_leaderless, 500, SCOPE_SYSTEM,
     GROUP_ELECTION, NULL},
    {"election.leaderless.p99", UNIT_SECONDS, BETTER_LESS, "time without votes, p99",
     "99th percentile of the time from the loss of a leader until the next one has its votes", value_leaderless, 990,
     SCOPE_SYSTEM, GROUP_ELECTION, NULL},
    {"election.leaderless.max", UNIT_SECONDS, BETTER_LESS, "longest time without votes",
     "longest time from the loss of a leader until the next one has its votes", value_leaderless, 1000, SCOPE_SYSTEM,
     GROUP_ELECTION, NULL},
    {"election.time.p50", UNIT_SECONDS, BETTER_LESS, "median time without a leader",
     "median time from the loss of a leader to the next leader's first commit", value_election_time, 500, SCOPE_SYSTEM,
     GROUP_ELECTION, NULL},
    {"election.time.p99", UNIT_SECONDS, BETTER_LESS, "time without a leader, p99",
     "99th percentile of the time from the loss of a leader to the next leader's first commit", value_election_time,
     990, SCOPE_SYSTEM, GROUP_ELECTION, NULL},
    {"election.time.max", UNIT_SECONDS, BETTER_LESS, "longest time without a leader",
     "longest time from the loss of a leader to the next leader's first commit", value_election_time, 1000,
     SCOPE_SYSTEM, GROUP_ELECTION, &(const struct metric_words){.goal = "the longest time without a leader{*} is {}"}},
    {"detection.time.p50", UNIT_SECONDS, BETTER_LESS, "median detection of a failure",
     "median time from a crash until another node suspects it", value_detection, DETECTION_FIRST + 500, SCOPE_SYSTEM,
     GROUP_DETECTION, NULL},
    {"detection.time.p99", UNIT_SECONDS, BETTER_LESS, "detection of a failure, p99",
     "99th percentile of the time from a crash until another node suspects it", value_detection, DETECTION_FIRST + 990,
     SCOPE_SYSTEM, GROUP_DETECTION, NULL},
    {"detection.time.max", UNIT_SECONDS, BETTER_LESS, "slowest detection of a failure",
     "longest time from a crash until another node suspects it", value_detection, DETECTION_FIRST + 1000, SCOPE_SYSTEM,
     GROUP_DETECTION, NULL},
    {"detection.all.time.p50", UNIT_SECONDS, BETTER_LESS, "median time until all nodes know",
     "median time from a crash until every live node knows of it", value_detection, DETECTION_ALL + 500, SCOPE_SYSTEM,
     GROUP_DETECTION, NULL},
    {"detection.all.time.p99", UNIT_SECONDS, BETTER_LESS, "time until all nodes know, p99",
     "99th percentile of the time from a crash until every live node knows of it", value_detection, DETECTION_ALL + 990,
     SCOPE_SYSTEM, GROUP_DETECTION, NULL},
    {"detection.all.time.max", UNIT_SECONDS, BETTER_LESS, "longest time until all nodes know",
     "longest time from a crash until every live node knows of it", value_detection, DETECTION_ALL + 1000, SCOPE_SYSTEM,
     GROUP_DETECTION, NULL},
    {"detection.false", UNIT_COUNT, BETTER_LESS, "live nodes suspected",
     "how often a node was suspected although it was up", value_false_alarms, 0, SCOPE_SYSTEM, GROUP_DETECTION,
     &(const struct metric_words){.goal = "live nodes{*} are suspected {} {time|times}"}},
    {"takeover.time.p50", UNIT_SECONDS, BETTER_LESS, "median lock takeover time",
     "median time from a lock holder's crash until another client holds the lock", value_takeover, 500, SCOPE_SYSTEM,
     GROUP_TAKEOVERS, NULL},
    {"takeover.time.max", UNIT_SECONDS, BETTER_LESS, "longest lock takeover time",
     "longest time from a lock holder's crash until another client holds the lock", value_takeover, 1000, SCOPE_SYSTEM,
     GROUP_TAKEOVERS, NULL},
    {.name = NULL},
};

/* Newer, better names for some of other_metrics. */
static const struct {
    const char *alias, *name;
} aliases[] = {
    {"messages.duplicates", "messages.doubled"}, {"messages.reworked", "messages.begun_again"},
    {"ids.duplicates", "ids.doubled"},           {"ids.out_of_order.share", "ids.late.share"},
    {"ids.out_of_order.max", "ids.late.max"},    {"orders.duplicates", "orders.doubled"},
};
enum { ALIASES = sizeof aliases / sizeof aliases[0] };

/* ---- Finding ---- */

static const char *released(const char *name) {
    for (size_t i = 0; i < ALIASES; i++) {
        if (strcmp(aliases[i].alias, name) == 0) {
            return aliases[i].name;
        }
    }
    return name;
}

const char *metric_released_name(const char *name, struct arena *arena) {
    const char *slash = strrchr(name, '/'), *rest = slash == NULL ? name : slash + 1, *other = released(rest);
    return other == rest ? name : arena_format(arena, "%.*s%s", (int)(rest - name), name, other);
}

bool metric_takes_offset(const struct metric *metric) {
    return metric->name[strlen(metric->name) - 1] == '.';
}

static bool is_offset(const char *text) {
    char error[128];
    int64_t offset;
    return units_read_duration(text, &offset, error, sizeof error) && offset >= 0;
}

static const struct metric *find_in(const struct metric *table, const char *name) {
    for (; table->name != NULL; table++) {
        size_t length = strlen(table->name);
        if (strcmp(table->name, name) == 0
                ? !metric_takes_offset(table)
                : metric_takes_offset(table) && strncmp(table->name, name, length) == 0 && is_offset(name + length)) {
            return table;
        }
    }
    return NULL;
}

const struct metric *metric_find(const char *name, uint32_t *kind) {
    const struct metric *metric = find_in(other_metrics, released(name));
    for (uint32_t i = 0; i < OPERATION_COUNT && metric == NULL; i++) {
        const char *operation = operation_name((enum operation_kind)i);
        size_t length = operation != NULL ? strlen(operation) : 0;
        if (length > 0 && strncmp(name, operation, length) == 0 && name[length] == '.') {
            *kind = i;
            metric = find_in(operation_metrics, name + length + 1);
        }
    }
    return metric;
}

const struct metric *metric_find_prefixed(const char *name) {
    return metric_find_added(NULL, name);
}

bool metric_is_known(const char *name) {
    uint32_t kind;
    return metric_find(name, &kind) != NULL;
}

bool metric_takes_scope(const char *name) {
    const char *slash = strchr(name, '/');
    uint32_t kind = OP_READ;
    const struct metric *metric = metric_find(slash != NULL ? slash + 1 : name, &kind);
    return metric != NULL && metric_is_in(operation_metrics, metric) && metric->value != value_uptime &&
           evidence_is_asked(kind);
}

bool metric_needs_objective(const char *name) {
    uint32_t kind;
    const struct metric *metric = metric_find(name, &kind);
    return metric != NULL && metric->group == GROUP_BUDGET;
}

const char **metric_list(size_t *count) {
    enum { NAME_BYTES = 64, OFFSETS = 2 };
    static const char *const offsets[OFFSETS] = {"0ms", "5ms"};
    const size_t most = OPERATION_COUNT * (sizeof operation_metrics / sizeof operation_metrics[0]) +
                        OFFSETS * (sizeof other_metrics / sizeof other_metrics[0]) + ALIASES;
    const char **names = memory_new(most, sizeof *names + NAME_BYTES); /* the strings are stored after the array */
    char *text = (char *)(names + most);
    *count = 0;
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const char *operation = operation_name((enum operation_kind)kind);
        for (const struct metric *it = operation_metrics; operation != NULL && it->name != NULL;
             it++, text += NAME_BYTES) {
            snprintf(text, NAME_BYTES, "%s.%s", operation, it->name);
            names[(*count)++] = text;
        }
    }
    for (const struct metric *it = other_metrics; it->name != NULL; it++) {
        for (int i = 0; i < (metric_takes_offset(it) ? OFFSETS : 1); i++, text += NAME_BYTES) {
            snprintf(text, NAME_BYTES, "%s%s", it->name, metric_takes_offset(it) ? offsets[i] : "");
            names[(*count)++] = text;
        }
    }
    for (size_t i = 0; i < ALIASES; i++) {
        names[(*count)++] = aliases[i].alias;
    }
    return names;
}

/* ---- Model metrics ---- */

bool metric_find_own(const char *name, const struct model *model, uint32_t *metric, uint32_t *statistic) {
    size_t length = strlen(model->name);
    if (model->metrics == NULL || strncmp(name, model->name, length) != 0 || name[length] != '.') {
        return false;
    }
    name += length + 1;
    for (uint32_t m = 0; model->metrics[m].name != NULL; m++) {
        length = strlen(model->metrics[m].name);
        if (strncmp(name, model->metrics[m].name, length) != 0 || name[length] != '.') {
            continue;
        }
        for (uint32_t s = 0; model_metrics_statistics[s] != NULL; s++) {
            if (strcmp(name + length + 1, model_metrics_statistics[s]) == 0) {
                *metric = m;
                *statistic = s;
                return true;
            }
        }
    }
    return false;
}

bool metric_is_of_model(const char *name, const struct model *model) {
    uint32_t metric, statistic;
    return metric_find_own(name, model, &metric, &statistic) || counted_is_known(name, model);
}

/* The unit follows from the end of the metric's name, as spacelike.h documents it for models: "gossip.delay.time.p99"
 * is in seconds. Names of byte counts contain "bytes", and their values are not scaled. */
static enum unit unit_of_own(const char *name, bool *is_scaled) {
    static const struct {
        const char *end;
        enum unit unit;
    } units[] = {{".time", UNIT_SECONDS}, {".share", UNIT_SHARE}, {".factor", UNIT_COUNT}};
    const char *last = strrchr(name, '.');
    *is_scaled = false;
    if (last == NULL || strcmp(last, ".count") == 0 || strcmp(last, ".variation") == 0) {
        return UNIT_COUNT;
    }
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        size_t length = strlen(units[i].end);
        if ((size_t)(last - name) > length && strncmp(last - length, units[i].end, length) == 0) {
            *is_scaled = true;
            return units[i].unit;
        }
    }
    return strstr(name, "bytes") != NULL ? UNIT_BYTES : UNIT_COUNT;
}

bool metric_is_scaled(const char *name) {
    bool is_scaled;
    unit_of_own(name, &is_scaled);
    return is_scaled;
}

/* ---- Reading values ---- */

static const char *without_workload(const char *name) {
    const char *slash = strrchr(name, '/');
    return slash == NULL ? name : slash + 1;
}

enum unit metric_unit(const char *name) {
    const struct metric *metric = metric_row(name);
    bool is_scaled;
    return metric != NULL ? metric->unit : unit_of_own(without_workload(name), &is_scaled);
}

const char *metric_label(const char *name) {
    const struct metric *metric = metric_row(name);
    return metric != NULL ? metric->label : name;
}

bool metric_more_is_better(const char *name) {
    return direction_of(name) == BETTER_MORE;
}

bool metric_has_direction(const char *name) {
    return direction_of(name) != BETTER_NEITHER;
}

bool metric_is_per_million(const char *name) {
    uint32_t kind;
    const struct metric *metric = metric_find(without_workload(name), &kind);
    return metric != NULL && metric->group == GROUP_ORDERS;
}

char *metric_print(char *text, size_t size, const char *name, double value) {
    return units_print(text, size, metric_unit(name), value);
}

static bool is_among(const char *const *names, const char *name) {
    while (*names != NULL && strcmp(without_workload(name), *names) != 0) {
        names++;
    }
    return *names != NULL;
}

enum metric_importance metric_importance(const char *name) {
    static const char *const of_clients[] = {
        "read.latency.p50",
        "read.latency.p99",
        "read.availability",
        "read.stale.share",
        "write.latency.p50",
        "write.latency.p99",
        "write.availability",
        "load.latency.p50",
        "load.latency.p99",
        "load.availability",
        "load.stale.share",
        "post.latency.p50",
        "post.latency.p99",
        "post.availability",
        "request.latency.mean",
        "request.latency.p99",
        "request.availability",
        "write.lost",
        "outage.longest",
        "side.availability",
        "id.latency.p99",
        "id.availability",
        "ids.doubled",
        "ids.late.max",
        "ids.far.share",
        "ids.bytes",
        "limit.exceeded.share",
        "limit.over.share",
        "limit.refused.share",
        "limit.burst",
        "order.latency.p50",
        "order.latency.p99",
        "order.availability",
        "orders.lost",
        "orders.doubled",
        "orders.stuck",
        "transaction.latency.p99",
        "transaction.availability",
        "page.latency.p99",
        "timeline.latency.p99",
        "friends.latency.p99",
        NULL,
    };
    static const char *const of_systems[] = {"election.first", "election.time.p50", "messages_per_op",
                                             "queue.wait.mean", NULL};
    static const char *const of_endpoints[] = {"latency.p99", "availability", NULL};
    const struct metric *row =
        metric_is_known(without_workload(name)) ? NULL : metric_find_prefixed(without_workload(name));
    return is_among(of_clients, name) || (row != NULL && is_among(of_endpoints, row->name)) ? METRIC_OF_CLIENTS
           : is_among(of_systems, name)                                                     ? METRIC_OF_SYSTEMS
                                                                                            : METRIC_UNUSUAL;
}

bool metric_is_usual(const char *name) {
    return metric_importance(name) != METRIC_UNUSUAL;
}

bool metric_is_in(const struct metric *table, const struct metric *row) {
    while (table->name != NULL && table != row) {
        table++;
    }
    return table == row;
}

bool metric_is_cost(const char *name) {
    return text_has_word("cost.per_million_ops cost.per_hour cost.per_month", name);
}
