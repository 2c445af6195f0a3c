#include "sim/check/finding_kinds.h"

#include <string.h>

#include "sim/measure/metric_name.h"

const char *const finding_level_names[FINDING_LEVELS] = {"failure", "undecided", "warning", "note"};

#define FAILING "progress majority-serves"
#define FAILING_METRICS (METRIC_AVAILABILITY | METRIC_NINES | METRIC_THROUGHPUT | METRIC_OUTAGE)

const struct finding_description finding_kinds[FINDING_KINDS] = {
    [FINDING_VIOLATED] = {.name = "violated",
                          .is_fixed = true,
                          .rules_out = true,
                          .level = FINDING_FAILURE,
                          .sentence = "{subject}",
                          .meaning = "A check is violated, or an expectation is missed. The exit status is 1.",
                          .advice = "Run the scenario with this seed to see the counterexample. `spacelike shrink` "
                                    "finds a smaller scenario that fails in the same way."},
    [FINDING_UNDECIDED] =
        {.name = "inconclusive",
         .is_fixed = true,
         .level = FINDING_DOUBT,
         .sentence = "{subject}",
         .meaning = "An expectation could not be decided, or no request succeeded. The exit status is 3.",
         .advice = "The finding says what the run lacked. Usually it needs more time, more requests or another fault."},
    [FINDING_WRITES_LOST] =
        {.name = "writes-lost",
         .is_of_service = true,
         .expected_by = "no-lost-writes linearizable",
         .expected_by_metrics = METRIC_LOST,
         .rules_out = true,
         .level = FINDING_WARNING,
         .unit = FINDING_COUNT,
         .sentence = "{value} acknowledged {write is|writes are} lost",
         .meaning =
             "Clients were told that these writes had succeeded, but the data no longer has them. Later writes to the "
             "same keys can hide the loss. To find such a loss, Spacelike repeats the run with clients that stop when "
             "the fault begins, so that nothing overwrites it.",
         .advice = "Let a write wait for more copies, or for the disk. To demand that no write is lost, add "
                   "{\"check\": \"no-lost-writes\"} to \"expect\".",
         .is_alarm = true},
    [FINDING_COPIES_DESTROYED] =
        {.name = "copies-destroyed",
         .is_of_service = true,
         .rules_out = true,
         .level = FINDING_WARNING,
         .sentence = "a fault destroys every copy of the earlier writes",
         .meaning =
             "All nodes of a store lose their data, before any of them can have it again. No design survives that, "
             "although later writes to the same keys can hide the loss.",
         .advice = "Keep a copy on a node that does not share this fault."},
    [FINDING_WRITES_AT_RISK] =
        {.name = "writes-at-risk",
         .is_of_service = true,
         .level = FINDING_WARNING,
         .meaning = "No write is missing at the end, but the faults of this run can lose writes in this design. The "
                    "run was lucky, or later writes hide the loss.",
         .advice = "Let a write wait for more copies. `spacelike hunt SCENARIO` tries other moments for the faults.",
         .is_alarm = true},
    [FINDING_CONFLICTING_WRITES] =
        {.name = "conflicting-writes",
         .is_of_service = true,
         .level = FINDING_WARNING,
         .unit = FINDING_COUNT,
         .sentence = "{value} {key takes|keys take} writes on two sides of a partition",
         .meaning = "Both sides of a partition accepted writes to the same key. After the partition, one write "
                    "replaces the other, or the application must merge them.",
         .advice = "This is the price of serving every side. If it is too high, let a write wait for a majority."},
    [FINDING_WORK_LOST] =
        {.name = "work-lost",
         .is_of_service = true,
         .expected_by = "at-least-once exactly-once no-missed-messages no-half-orders",
         .expected_by_metrics = METRIC_LOST,
         .rules_out = true,
         .level = FINDING_WARNING,
         .unit = FINDING_COUNT,
         .sentence = "{subject} lost: {value}",
         .meaning = "Messages or orders were accepted, and then never handled.",
         .advice = "Acknowledge work only after it is done, and store it on a disk or on several nodes first."},
    [FINDING_WORK_DOUBLED] =
        {.name = "work-doubled",
         .is_of_service = true,
         .level = FINDING_WARNING,
         .unit = FINDING_COUNT,
         .sentence = "{subject} doubled: {value}",
         .meaning = "A message or an order was handled more than once, or an id was given out twice. Or a feed pushed "
                    "a post more than once without a fault.",
         .advice = "Retries repeat work. Make the receiver idempotent, or let it remember what it has handled."},
    [FINDING_WORK_STUCK] = {.name = "work-stuck",
                            .is_of_service = true,
                            .level = FINDING_WARNING,
                            .unit = FINDING_COUNT,
                            .sentence = "{subject} stuck at the end: {value}",
                            .meaning = "Some orders (transactions of several steps) started, but had neither completed "
                                       "nor rolled back when the run ended.",
                            .advice = "Check that something retries or compensates each step. If the orders only need "
                                      "more time, increase the \"duration\" of the scenario."},
    [FINDING_EXCUSED] =
        {.name = "excused",
         .level = FINDING_WARNING,
         .meaning =
             "A guarantee is violated, but an event of this run broke one of its assumptions. For example, a clock "
             "drifted more than a lease allows. The finding names that event, and the exit status stays 0.",
         .advice = "To make the violation fail the run, name the check in \"expect\".",
         .is_alarm = true},
    [FINDING_BEYOND_GUARANTEE] = {.name = "beyond-guarantee",
                                  .level = FINDING_WARNING,
                                  .sentence = "violated under a fault that the model does not cover",
                                  .meaning = "These checks are violated after a fault for which the model guarantees "
                                             "nothing, such as a lost disk in Raft. So the exit status stays 0.",
                                  .advice = "`spacelike run --verbose` names the fault. To make the violation fail the "
                                            "run, name the check in \"expect\"."},
    [FINDING_FAILS_WITHOUT_FAULT] =
        {.name = "fails-without-fault",
         .is_of_service = true,
         .expected_by = FAILING,
         .expected_by_metrics = FAILING_METRICS,
         .rules_out = true,
         .level = FINDING_WARNING,
         .unit = FINDING_SHARE,
         .sentence = "{value} of the requests fail without a fault",
         .meaning = "Without any fault, more than 1% of the requests fail, or more than 5% of those of a region. "
                    "Failures before "
                    "the system is first ready do not count. If the faults remove this trouble, it is a note.",
         .advice = "Look for the findings `full` and `backlog-grows`, and compare the clients' deadline with the "
                   "latency. `spacelike capacity` finds the highest load that the system sustains.",
         .is_alarm = true},
    [FINDING_OUTAGE] = {.name = "outage",
                        .is_of_service = true,
                        .denies_service = true,
                        .level = FINDING_WARNING,
                        .unit = FINDING_SECONDS,
                        .sentence = "no {subject} succeeds for {value} {when}",
                        .meaning = "For 3 s or more, no request of one kind (such as writes) succeeds in any region, "
                                   "although some are overdue. If the report says \"at "
                                   "least\", the outage was still going on when the run ended.",
                        .advice = "Check whether enough nodes remain for each kind of request, and how long the system "
                                  "takes to do without a node. `spacelike why --settings` looks for a cure."},
    [FINDING_REGION_DOWN] =
        {.name = "region-down",
         .is_of_service = true,
         .denies_service = true,
         .level = FINDING_WARNING,
         .unit = FINDING_SHARE,
         .sentence = "clients in {subject} are not served {when} ({value} of their requests fail or wait)",
         .meaning = "During a fault, at least half of the requests of these regions fail, while other regions are "
                    "served. A request also fails if a stop of 3 s or more holds it up.",
         .advice = "A linearizable system cannot serve both sides of a partition. To serve these clients, accept stale "
                   "reads and conflicting writes, for example with quorums of one."},
    [FINDING_READS_DOWN] = {.name = "reads-down",
                            .is_of_service = true,
                            .denies_service = true,
                            .level = FINDING_WARNING,
                            .unit = FINDING_SHARE,
                            .sentence =
                                "clients in {subject} cannot read {when} ({value} of their requests fail or wait)",
                            .meaning = "During a fault, at least half of the reads of these regions fail. Their writes "
                                       "succeed, and so do the reads of other regions.",
                            .advice = "Let a read wait for fewer replicas, or keep a replica in these regions."},
    [FINDING_WRITES_DOWN] =
        {.name = "writes-down",
         .is_of_service = true,
         .denies_service = true,
         .level = FINDING_WARNING,
         .unit = FINDING_SHARE,
         .sentence = "clients in {subject} cannot write {when} ({value} of their requests fail or wait)",
         .meaning = "During a fault, at least half of the writes of these regions fail. Their reads succeed, and so do "
                    "the writes of other regions.",
         .advice = "These clients cannot reach the leader or a quorum. To let them write, accept conflicting writes."},
    [FINDING_NEEDLESS_FAILOVER] =
        {.name = "needless-failover",
         .level = FINDING_WARNING,
         .unit = FINDING_COUNT,
         .sentence = "{subject} holds {value} {election|elections} although its leader is only slow",
         .meaning =
             "The election timeout ends the term of a leader that is up and connected. A short pause, a slow disk "
             "or a slow network has only delayed it. If that happens only once, it is a note.",
         .advice =
             "Choose an election timeout that outlasts such delays. Requests then wait for the slow leader, and a "
             "real failure is noticed later."},
    [FINDING_REQUESTS_FAIL] =
        {.name = "requests-fail",
         .is_of_service = true,
         .denies_service = true,
         .level = FINDING_WARNING,
         .unit = FINDING_SHARE,
         .sentence = "{value} of {subject} {when}",
         .meaning = "During a fault or a phase, more than 5% of the reads, of the writes, or of the requests of a "
                    "region fail. "
                    "That is besides those that fail in an outage, in a region without service, or without the fault. "
                    "The finding counts the requests, and says when the first and the last of them began.",
         .advice = "Give clients a deadline that outlasts a failover, let them retry on another node, or keep more "
                   "replicas of each key."},
    [FINDING_CLIENTS_WAIT] =
        {.name = "clients-wait",
         .is_of_service = true,
         .denies_service = true,
         .level = FINDING_WARNING,
         .unit = FINDING_SHARE,
         .sentence = "{value} of {subject} {when}",
         .meaning = "Each client waits for its reply, and during a fault, clients spend more than 5% of their time on "
                    "requests with an attempt that times out. All of these succeed in the end. What \"allow\" and "
                    "\"deny\" say about `requests-fail` holds for this finding too.",
         .advice = "Shorten the timeout of an attempt, or let the clients ask another node first."},
    [FINDING_REQUESTS_HANG] = {.name = "requests-hang",
                               .is_of_service = true,
                               .expected_by = FAILING,
                               .expected_by_metrics = FAILING_METRICS,
                               .level = FINDING_WARNING,
                               .unit = FINDING_COUNT,
                               .sentence = "{value} {request hangs|requests hang} at the end",
                               .meaning =
                                   "These requests have waited for a long time when the run ends. They have neither "
                                   "failed nor succeeded, so metrics such as availability leave them out.",
                               .advice = "Give the workload a \"deadline\", so that they count as failures.",
                               .is_alarm = true},
    [FINDING_BACKLOG_GROWS] =
        {.name = "backlog-grows",
         .is_of_service = true,
         .expected_by = FAILING,
         .expected_by_metrics = FAILING_METRICS | METRIC_QUEUE | METRIC_BACKLOG | METRIC_LAG | METRIC_LATENCY,
         .rules_out = true,
         .level = FINDING_WARNING,
         .meaning = "Work arrives faster than the system finishes it, and would pile up for as long as the load lasts. "
                    "Latencies then depend on the length of the run. The finding names a fault "
                    "if only that causes it. It is a note if the faults remove the backlog, or if the load is a burst "
                    "that is worked off.",
         .advice = "Lower the load, add what is full, or let `spacelike why --settings` look for a setting that saves "
                   "work. `spacelike capacity` finds the highest load that the system sustains.",
         .is_alarm = true},
    [FINDING_RETRY_STORM] =
        {.name = "retry-storm",
         .is_of_service = true,
         .level = FINDING_WARNING,
         .meaning = "A fault, a peak or a cold start has passed, but retries keep the system overloaded. It "
                    "could serve the clients' own load. This is also called a metastable failure.",
         .advice = "Limit retries with a budget, a backoff or a circuit breaker. `spacelike why "
                   "--settings` finds the setting that causes it."},
    [FINDING_NO_RECOVERY] =
        {.name = "no-recovery",
         .is_of_service = true,
         .expected_by = FAILING,
         .expected_by_metrics = FAILING_METRICS,
         .denies_service = true,
         .level = FINDING_WARNING,
         .sentence = "no recovery {when}: requests{subject} still fail",
         .meaning = "The fault has ended, but more requests fail than without it: for longer than the "
                    "limit of progress, or until the run ends or the next fault begins.",
         .advice = "A node may have halted or lost its data, or retries may keep the system "
                   "overloaded. If the system only needs more time, increase the \"duration\" of the scenario."},
    [FINDING_REPLICA_LAGS] = {.name = "replica-lags",
                              .level = FINDING_WARNING,
                              .sentence = "{subject} falls behind, and has not caught up by the end",
                              .meaning =
                                  "This node is up and connected, but its log has been behind for at least 5 s "
                                  "at the end. So the system can survive one node failure less than you would expect.",
                              .advice = "A node that has lost its disk usually cannot rejoin by itself. The fault "
                                        "\"replace\" removes it, and adds a new one."},
    [FINDING_IDEAL_MACHINE] =
        {.name = "ideal-machine",
         .level = FINDING_DOUBT,
         .meaning = "The textbook defaults leave processors and ports free, but this run's work would overload a store "
                    "or feed on the typical machine. So the run is inconclusive.",
         .advice =
             "Add \"machine\": \"typical\" to see the overload, or \"machine\": \"ideal\" if you mean free machines."},
    [FINDING_NODES_HALTED] = {.name = "nodes-halted",
                              .level = FINDING_WARNING,
                              .unit = FINDING_COUNT,
                              .sentence = "{value} {node has|nodes have} halted after a write to a full disk",
                              .meaning = "A node may stop when a write to its disk fails. It stays halted until it is "
                                         "restarted, even if the disk has room again.",
                              .advice = "To restart the nodes, add a crash that begins when the disk has space again. "
                                        "Give it a duration (\"for\"), and the nodes restart when it ends."},
    [FINDING_SINGLE_POINT] =
        {.name = "single-point",
         .level = FINDING_WARNING,
         .sentence = "{subject}",
         .meaning = "If this one place is lost, clients in other places cannot write either. This follows from what "
                    "the design survives, even if the run has no such fault.",
         .advice = "Spread the nodes over at least three places, so that no place has half of them."},
    [FINDING_SURVIVAL_DIFFERS] =
        {.name = "survival-differs",
         .level = FINDING_NOTE,
         .meaning = "What a design survives is calculated from its model's handler plan_survival, and from the routes "
                    "and retries of its clients. This run contradicts the result.",
         .advice =
             "Trust the run. If the model is your own, change plan_survival so that it states the model's quorums."},
    [FINDING_IDLE_FAULT] =
        {.name = "idle-fault",
         .level = FINDING_DOUBT,
         .meaning = "A stated fault hit no node, message or disk, met no request, or never began. So the run cannot "
                    "pass. Faults at random times, and those that a hunt has drawn, may be idle.",
         .advice = "Check its targets and its time. Requests must go on after it begins, for at least one deadline.",
         .is_alarm = true},
    [FINDING_UNFINISHED_FAULT] =
        {.name = "unfinished-fault",
         .level = FINDING_WARNING,
         .sentence = "the replacement or join \"{subject}\" never ended",
         .meaning = "The faults \"replace\" and \"member-add\" add a member. Here too few members were left to "
                    "agree on that, or too little time.",
         .advice = "Replace one node at a time, while a majority is up. If the system only needs more time, increase "
                   "the \"duration\" of the scenario."},
    [FINDING_UNUSED_SYSTEM] =
        {.name = "unused-system",
         .level = FINDING_WARNING,
         .meaning =
             "Another system is configured to call this system, but no request arrived during the run. The scenario "
             "probably does not show what its author meant.",
         .advice = "Check the parameters of the calling system, and the mix of the workload."},
    [FINDING_FAILURE_GONE] = {.name = "failure-gone",
                              .level = FINDING_WARNING,
                              .sentence = "it failed when it was saved, but this run does not",
                              .meaning = "The saved scenario no longer fails, but the bug may still be there. After "
                                         "your model or Spacelike changes, the same seed can produce different events.",
                              .advice = "`spacelike hunt --fixed` searches for the same failure again.",
                              .is_alarm = true},
    [FINDING_PAUSE] = {.name = "pause",
                       .is_of_service = true,
                       .level = FINDING_NOTE,
                       .unit = FINDING_SECONDS,
                       .sentence = "no {subject} succeeds for {value} {when}",
                       .meaning = "For 0.5 s to 3 s, no request of this kind succeeds in any region, as during a "
                                  "failover. If the deadline of a request is longer than the pause, the request is "
                                  "delayed but does not fail.",
                       .advice = "Shorten the time after which the system does without a silent node. `spacelike why "
                                 "--settings --finding pause` looks for that setting."},
    [FINDING_SLOW] =
        {.name = "slow",
         .is_of_service =
             true,
         .level = FINDING_NOTE,
         .unit = FINDING_FACTOR,
         .sentence = "{subject} take {value} times as long as usual {when}",
         .meaning = "During a fault or a phase, the median latency of some region is at least five times its normal "
                    "value, and at least 50 ms above it.",
         .advice = "Clients may wait for a timeout before they try another node. With \"avoid_down\", "
                   "they remember that a node is down. The new leader may also be far "
                   "away. `spacelike run --critical-path` shows what requests wait for."},
    [FINDING_STALE_READS] =
        {.name = "stale-reads",
         .is_of_service = true,
         .level = FINDING_NOTE,
         .unit = FINDING_SHARE,
         .sentence = "{value} of the reads are stale {when}",
         .meaning = "These reads miss a write that was acknowledged before they began. A fault or a phase gets its own "
                    "note if it doubles their share.",
         .advice = "Read from the leader, or from a quorum that overlaps those of the writes. To make stale reads fail "
                   "the run, add \"stale-reads\" to \"deny\"."},
    [FINDING_STAYS_DEGRADED] =
        {.name = "stays-degraded",
         .is_of_service = true,
         .level = FINDING_NOTE,
         .sentence = "service does not return to normal {when}",
         .meaning = "The fault has ended and requests succeed, but they are slower or staler than without it, until "
                    "the run ends or the next fault begins.",
         .advice = "The leader may have moved away from the clients, or a replica may still be catching up."},
    [FINDING_NOT_CHECKED] = {.name = "not-checked",
                             .level = FINDING_NOTE,
                             .meaning =
                                 "A hunt has not judged this check, usually because the design does not guarantee it.",
                             .advice = "To check it all the same, add it to \"expect\"."},
    [FINDING_NOT_GUARANTEED] = {.name = "not-guaranteed",
                                .level = FINDING_NOTE,
                                .sentence = "{subject} held in this run, but the design does not guarantee this check",
                                .meaning = "The expectation held in this run, but no model guarantees it with these "
                                           "settings and faults. Another seed or another fault may violate it.",
                                .advice = "`spacelike hunt SCENARIO` tries other faults."},
    [FINDING_FULL] =
        {.name = "full",
         .level = FINDING_NOTE,
         .meaning =
             "A resource, such as the cores of a node, is busy for at least 95% of the time. Requests wait for it.",
         .advice = "Lower the load, or add more of this resource."},
    [FINDING_NO_LEADER] = {.name = "no-leader",
                           .level = FINDING_NOTE,
                           .meaning = "The system has no leader for at least a tenth of the run, and requests fail.",
                           .advice = "Check whether enough nodes can reach each other to elect one, and whether the "
                                     "election timeout exceeds their round trips."},
    [FINDING_SLOW_SYNCS] = {.name = "slow-syncs",
                            .level = FINDING_NOTE,
                            .meaning = "Slow disks cause elections. Spacelike has repeated the run with syncs that "
                                       "take no time, and the leader changed much less often.",
                            .advice = "Use faster disks, or an election timeout that outlasts the slowest sync."},
    [FINDING_FAR_LEADER] = {.name = "far-leader",
                            .level = FINDING_NOTE,
                            .meaning = "For part of the run, the leader is much farther from the clients and from a "
                                       "majority than another leader of the same run.",
                            .advice = "Give the system a preferred leader, so that leadership returns after a fault."},
    [FINDING_CANNOT_ELECT] = {.name = "cannot-elect",
                              .level = FINDING_NOTE,
                              .meaning =
                                  "With flexible quorums, a small quorum for writes needs a large one for elections. "
                                  "If one of the named regions fails, the current leader may keep working, but no new "
                                  "leader can be elected.",
                              .advice =
                                  "Use majorities for both, if a failover matters more than the latency of writes."},
    [FINDING_RESTARTS_EMPTY] = {.name = "restarts-empty",
                                .level = FINDING_NOTE,
                                .meaning = "This store keeps nothing on a disk, so a crash erases the data of a node. "
                                           "Copies on other nodes may refill it.",
                                .advice = "If the data must survive, turn on the store's persistence."},
    [FINDING_NEEDS_GOOD_CLOCKS] =
        {.name = "needs-good-clocks",
         .level = FINDING_NOTE,
         .meaning = "The design's guarantee relies on clocks: for leases, for a bound on staleness, or to decide which "
                    "write is the latest. Simulated clocks are perfect unless the scenario says otherwise.",
         .advice = "To see what happens when clocks are wrong, add the fault \"clock-jump\" or \"clock-drift\"."},
    [FINDING_LAZY_SYNC] =
        {.name = "lazy-sync",
         .level = FINDING_NOTE,
         .sentence = "{subject} acknowledges writes before they are durable",
         .meaning = "The system does not wait for its disks, and a fault of this run cuts the power. Writes of the "
                    "last moments can be lost.",
         .advice = "Let it sync before it acknowledges, or keep copies on nodes that do not fail together."},
    [FINDING_HIDDEN_FAILURES] = {.name = "hidden-failures",
                                 .level = FINDING_NOTE,
                                 .unit = FINDING_COUNT,
                                 .sentence = "the assumed retries of {subject} hide {value} failed {attempt|attempts}",
                                 .meaning = "The scenario states no \"retries\", so Spacelike has assumed some. After "
                                            "a fault has begun, these requests "
                                            "succeed only with a further attempt, although the node that failed them "
                                            "was up and connected. Those of a pause or an outage are not counted.",
                                 .advice =
                                     "State the \"retries\" and \"avoid_down\" of your real clients. To see the "
                                     "failures, add `--set workload.retries.attempts=1 --set workload.avoid_down=0s`."},
    [FINDING_DISK_TOO_SLOW] = {.name = "disk-too-slow",
                               .level = FINDING_NOTE,
                               .meaning = "The syncs of the system's disks are slower than the makers of its product "
                                          "advise. A run can hold all the same, "
                                          "but it has less room for load and for stalls.",
                               .advice = "Use faster disks, or give the product a disk of its own."},
    [FINDING_START_UP] =
        {.name = "start-up",
         .level = FINDING_NOTE,
         .meaning = "The system has no leader when it starts, and requests fail only until it has elected one.",
         .advice = "Set \"warmup\", or let the clients start later with \"from\"."},
    [FINDING_SHORT_TIMEOUT] = {.name = "short-timeout",
                               .level = FINDING_NOTE,
                               .meaning = "The election timeout can be shorter than a round trip to a majority. So "
                                          "elections can fail, and leaders step down.",
                               .advice = "Make the timeout several times the longest round trip."},
    [FINDING_IDLE_CLIENTS] =
        {.name = "idle-clients",
         .level = FINDING_NOTE,
         .meaning = "Each client learns of a lost node only from a request of its own. If clients send less than one "
                    "request a second, many requests are such a first one. So the same rate from fewer clients would "
                    "give better figures for the fault.",
         .advice = "Let \"clients\" be the number of processes that connect to the system, and not that of its users."},
    [FINDING_FEW_CLIENTS] =
        {.name = "few-clients",
         .level = FINDING_NOTE,
         .meaning =
             "Each client keeps to one of its nearest nodes, and a few clients cannot share these evenly. So their "
             "figures depend on whether their own node leads, or is hit by a fault.",
         .advice = "Let more clients send the same rate."},
    [FINDING_FAR_WORKERS] = {.name = "far-workers",
                             .level = FINDING_NOTE,
                             .meaning = "Every node of a feed pushes posts, however far it is from the store of the "
                                        "timelines. A post with many followers takes several of these round trips.",
                             .advice = "Raise the feed's \"window\", or place its nodes near the store."},
    [FINDING_ADVICE] = {.name = "advice",
                        .level = FINDING_NOTE,
                        .meaning = "One of your settings has an effect that many users do not expect.",
                        .advice =
                            "The finding says what to change. `spacelike explain MODEL` describes the parameters."},
    [FINDING_PRODUCT_DIFFERS] =
        {.name = "product-differs",
         .level = FINDING_NOTE,
         .meaning = "This system imitates a real product (the setting \"like\"). In this run, a situation occurred in "
                    "which the real product behaves differently from the model.",
         .advice = "`spacelike explain PRODUCT` lists the differences. To be certain, run the real server."},
    [FINDING_NOT_TRIED] = {.name = "not-tried",
                           .is_fixed = true,
                           .level = FINDING_NOTE,
                           .sentence = "the hunt did not try {subject}",
                           .meaning = "A hunt takes one design of a scenario. It also leaves out the faults under "
                                      "which the model guarantees nothing.",
                           .advice = "`--design NAME` chooses another design, and `--beyond` adds the other faults."},
    [FINDING_STORED] = {.name = "stored",
                        .is_fixed = true,
                        .level = FINDING_NOTE,
                        .meaning =
                            "An earlier release stored this warning or note, without a name or with one that is gone.",
                        .advice = "Run the comparison again to get named findings."},
};

enum finding_kind finding_kind_named(const char *name) {
    enum finding_kind kind = 0;
    while (kind < FINDING_KINDS && strcmp(finding_kinds[kind].name, name) != 0) {
        kind++;
    }
    return kind;
}
