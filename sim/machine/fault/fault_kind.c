/* The table of fault kinds. Their effects are in fault_effect.c, and their effects on disks in disk_fault.c. */
#include "sim/machine/fault/fault_kind.h"

#include "sim/base/text.h"
#include "sim/machine/fault/fault_effect.h"

#include <string.h>

/* ---- Arguments ---- */

#define AT(member) .offset = offsetof(struct fault_config, member)
#define OF                                                                                                             \
    { .name = "of", .type = ARGUMENT_NODES, AT(targets), .meaning = "The nodes that it affects" }

static const struct fault_argument slow_arguments[] = {OF,
                                                       {.name = "times",
                                                        .type = ARGUMENT_REAL,
                                                        AT(times),
                                                        .low = 1,
                                                        .high = 1e9,
                                                        .least = 2,
                                                        .most = 60,
                                                        .meaning = "Factor by which it is slower"},
                                                       {.name = NULL}};
static const struct fault_argument slow_disk_arguments[] = {
    OF,
    {.name = "times",
     .type = ARGUMENT_REAL,
     AT(times),
     .low = 1,
     .high = 1e9,
     .least = 2,
     .most = 60,
     .is_alternative = true,
     .meaning = "Factor by which it is slower"},
    {.name = "sync",
     .type = ARGUMENT_DURATION,
     AT(sync),
     .low = 1e-6,
     .high = 86400,
     .is_alternative = true,
     .meaning = "In place of \"times\": the mean time of a sync, however fast the disk usually is"},
    {.name = NULL}};
static const struct fault_argument corrupt_arguments[] = {
    OF,
    {.name = "detected",
     .type = ARGUMENT_FLAG,
     AT(is_detected),
     .preset = "false",
     .meaning = "true: the disk reports the records as unreadable; false: a byte of each changes silently"},
    {.name = "records",
     .type = ARGUMENT_COUNT,
     AT(records),
     .low = 1,
     .high = 1e6,
     .least = 1,
     .most = 5,
     .preset = "1",
     .meaning = "Number of durable records to corrupt per disk, chosen at random from the log and the named records"},
    {.name = NULL}};
#define OF_CLOCKS                                                                                                      \
    {                                                                                                                  \
        .name = "of", .type = ARGUMENT_ENDPOINTS, AT(targets),                                                         \
        .meaning = "The nodes and clients that it affects. A region includes its clients; \"clients\" and "            \
                   "{\"clients\": NODE} name only clients. A client's clock gives only the timestamps of its requests" \
    }
static const struct fault_argument jump_arguments[] = {
    OF_CLOCKS,
    {.name = "by",
     .type = ARGUMENT_SIGNED_DURATION,
     AT(by),
     .least = 10,
     .most = 100000,
     .meaning = "How far the wall clock jumps; backwards if negative"},
    {.name = NULL}};
static const struct fault_argument drift_arguments[] = {
    OF_CLOCKS,
    {.name = "ppm",
     .type = ARGUMENT_RATE,
     AT(ppm),
     .low = -999999,
     .high = 1e9,
     .meaning = "How much faster than true time the clocks run, in parts per million"},
    {.name = NULL}};
static const struct fault_argument degrade_arguments[] = {
    {.name = "from",
     .type = ARGUMENT_ENDPOINTS,
     AT(targets),
     .preset = "\"all\"",
     .meaning = "Senders of the affected messages. \"all\" spares clients; [\"all\", \"clients\"] includes them"},
    {.name = "to",
     .type = ARGUMENT_ENDPOINTS,
     AT(to),
     .preset = "\"all\"",
     .meaning = "Receivers of the affected messages, likewise"},
    {.name = "loss",
     .type = ARGUMENT_SHARE,
     AT(loss),
     .preset = "0",
     .meaning = "Additional probability that a message is lost"},
    {.name = "delay", .type = ARGUMENT_DIST, AT(delay), .preset = "\"0ms\"", .meaning = "Additional latency"},
    {.name = "duplicate",
     .type = ARGUMENT_SHARE,
     AT(duplicate),
     .preset = "0",
     .meaning = "Additional probability that a message arrives twice"},
    {.name = "replay_after",
     .type = ARGUMENT_DIST,
     AT(replay_after),
     .preset = "\"0ms\"",
     .meaning = "Delay of the second copy, even on ordered links: the replay of an old message"},
    {.name = NULL}};
static const struct fault_argument drop_arguments[] = {
    {.name = "type", .type = ARGUMENT_MESSAGE, AT(message), .meaning = "Message type. Default all"},
    {.name = "probability",
     .type = ARGUMENT_SHARE,
     AT(probability),
     .preset = "1",
     .meaning = "Probability that a message is dropped"},
    {.name = NULL}};

static const struct fault_argument timer_arguments[] = {
    OF,
    {.name = "timer",
     .type = ARGUMENT_TIMER,
     AT(timer),
     .meaning = "Name of the timer in the model, such as \"election\". Default: all active timers"},
    {.name = "after",
     .type = ARGUMENT_DIST,
     AT(after),
     .preset = "\"0ms\"",
     .meaning = "New delay until the timers fire, on the node's clock"},
    {.name = NULL}};

static const struct fault_argument stop_arguments[] = {
    OF,
    {.name = "grace",
     .type = ARGUMENT_DIST,
     AT(after),
     .least = 5,
     .most = 2000,
     .preset = "\"30s\"",
     .meaning = "Time after which a process that has not exited is killed"},
    {.name = "delay",
     .type = ARGUMENT_DIST,
     AT(delay),
     .preset = "\"0s\"",
     .meaning = "Time before the signal, as with a preStop hook: the process fails health checks, but still serves "
                "requests. It is part of the grace"},
    {.name = NULL}};

static const struct fault_argument reset_arguments[] = {
    OF,
    {.name = "last_used",
     .type = ARGUMENT_FLAG,
     AT(is_last_used),
     .preset = "false",
     .meaning = "true: the connection on which the node has last sent; false: a random one"},
    {.name = NULL}};

/* ---- Kinds ---- */

const struct fault_description fault_kinds[FAULT_KIND_COUNT] = {
    [FAULT_PARTITION] = {.name = "partition",
                         .event = "{} {is|are} cut off",
                         .meaning = "Cuts network links",
                         .acts_on = FAULT_ON_LINKS,
                         .harm = HARM_PARTITION | HARM_COMMON,
                         .hunted = 2,
                         .touches = partition_cuts,
                         .stops = partition_stops},
    [FAULT_CRASH] = {.name = "crash",
                     .event = "{} {crashes|crash}",
                     .state = "{} {is|are} down",
                     .meaning = "Crashes nodes: they lose their memory and all data that is not durable. Without "
                                "\"for\" they stay down until a restart",
                     .acts_on = FAULT_ON_NODES,
                     .story = "crashes {}",
                     .harm = HARM_DOWN | HARM_COMMON,
                     .write = "disk record was lost",
                     .writes = "disk records were lost",
                     .hunted = 3,
                     .begin = effect_crash,
                     .end = effect_end_crash},
    [FAULT_RESTART] = {.name = "restart",
                       .event = "{} {restarts|restart}",
                       .meaning = "Restarts nodes that are down",
                       .acts_on = FAULT_ON_NODES,
                       .span = FAULT_INSTANT,
                       .story = "restarts {}",
                       .harm = HARM_COMMON,
                       .begin = effect_restart},
    [FAULT_PAUSE] = {.name = "pause",
                     .event = "{} {stalls|stall}",
                     .state = "{} {is|are} paused",
                     .meaning = "Pauses nodes; their messages wait",
                     .acts_on = FAULT_ON_NODES,
                     .story = "pauses {}",
                     .harm = HARM_PAUSE | HARM_COMMON,
                     .begin = effect_pause,
                     .end = effect_end_pause},
    [FAULT_LOSE_DISK] =
        {.name = "lose-disk",
         .event = "{} {loses its disk|lose their disks}",
         .meaning =
             "Crashes nodes and erases their disks; they restart empty. Without \"for\" they restart immediately",
         .acts_on = FAULT_ON_DISKS,
         .span = FAULT_BLINKS,
         .story = "destroys the disk of {}",
         .harm = HARM_DOWN | HARM_DISK | HARM_UNTIL_RESTART,
         .write = "disk record was lost",
         .writes = "disk records were lost",
         .begin = effect_lose_disk,
         .end = effect_end_crash},
    [FAULT_TORN_WRITE] =
        {.name = "torn-write",
         .event = "{} {crashes|crash} during a write",
         .state = "{} {is|are} down",
         .meaning =
             "Crashes nodes during a write and restarts them, immediately unless \"for\" is given. Of the records that "
             "were not synced, the oldest is incomplete, and some of the others are missing",
         .acts_on = FAULT_ON_DISKS,
         .span = FAULT_BLINKS,
         .story = "crashes during a write: {}",
         .harm = HARM_DOWN | HARM_DISK,
         .write = "record torn or lost",
         .writes = "records torn or lost",
         .begin = effect_tear_write,
         .end = effect_end_crash},
    [FAULT_CORRUPT_DISK] = {.name = "corrupt-disk",
                            .event = "the {disk|disks} of {} {is|are} damaged",
                            .meaning = "Corrupts durable records; a node notices when it reads them at its next start. "
                                       "A target alone is short for {\"of\": target}",
                            .acts_on = FAULT_ON_DISKS,
                            .span = FAULT_INSTANT,
                            .arguments = corrupt_arguments,
                            .expected = "a target, or an object with \"of\", \"detected\" and \"records\"",
                            .may_be_bare = true,
                            .story = "corrupts the disk of {}",
                            .harm = HARM_DISK | HARM_UNTIL_RESTART,
                            .write = "record corrupted",
                            .writes = "records corrupted",
                            .begin = effect_corrupt_disk},
    [FAULT_SLOW_DISK] = {.name = "slow-disk",
                         .event = "the {disk|disks} of {} {is|are} slow",
                         .meaning = "Slows disk syncs; has no effect if they take no time",
                         .acts_on = FAULT_ON_DISKS,
                         .arguments = slow_disk_arguments,
                         .expected = "an object with \"of\", and \"times\" or \"sync\"",
                         .story = "slows the disk of {}",
                         .harm = HARM_SPEED | HARM_COMMON,
                         .write = "disk operation delayed",
                         .writes = "disk operations delayed",
                         .begin = effect_slow_disk,
                         .end = effect_end_slow_disk},
    [FAULT_STALL_DISK] = {.name = "stall-disk",
                          .event = "the {disk|disks} of {} {stalls|stall}",
                          .meaning = "Stops disk syncs from finishing, forever unless \"for\" is given",
                          .acts_on = FAULT_ON_DISKS,
                          .story = "stalls the disk of {}",
                          .write = "disk operation delayed",
                          .writes = "disk operations delayed",
                          .begin = effect_stall_disk,
                          .end = effect_end_stall_disk},
    [FAULT_LYING_SYNC] = {.name = "lying-sync",
                          .event = "the {disk|disks} of {} only {pretends|pretend} to sync",
                          .meaning = "Makes disks acknowledge syncs that they do not perform: a crash loses these "
                                     "writes. The end of the fault makes them durable",
                          .acts_on = FAULT_ON_DISKS,
                          .story = "makes the disk of {} lie about its syncs",
                          .harm = HARM_DISK,
                          .write = "write acknowledged too early",
                          .writes = "writes acknowledged too early",
                          .begin = effect_lie,
                          .end = effect_end_lie},
    [FAULT_FULL_DISK] = {.name = "full-disk",
                         .event = "the {disk|disks} of {} {is|are} full",
                         .meaning = "Makes writes fail; messages that depend on them are not sent. If the model then "
                                    "stops, restart it with a later \"crash\" that has \"for\"",
                         .acts_on = FAULT_ON_DISKS,
                         .story = "fills the disk of {}",
                         .harm = HARM_DISK | HARM_UNTIL_RESTART,
                         .write = "write failed",
                         .writes = "writes failed",
                         .begin = effect_full_disk,
                         .end = effect_end_full_disk},
    [FAULT_CLOCK_JUMP] = {.name = "clock-jump",
                          .event = "the {clock|clocks} of {} {jumps|jump}",
                          .meaning = "Makes wall clocks jump; timers are not affected",
                          .acts_on = FAULT_ON_CLOCKS,
                          .span = FAULT_INSTANT,
                          .arguments = jump_arguments,
                          .expected = "an object with \"of\" and \"by\"",
                          .story = "moves the wall clock of {}",
                          .begin = effect_jump},
    [FAULT_CLOCK_DRIFT] = {.name = "clock-drift",
                           .event = "the {clock|clocks} of {} {drifts|drift}",
                           .meaning = "Makes clocks and timers run fast or slow",
                           .acts_on = FAULT_ON_CLOCKS,
                           .arguments = drift_arguments,
                           .expected = "an object with \"of\" and \"ppm\"",
                           .story = "changes the clock speed of {}",
                           .harm = HARM_SPEED,
                           .begin = effect_drift,
                           .end = effect_end_drift},
    [FAULT_SLOW_NODE] =
        {.name = "slow-node",
         .event = "{} {slows|slow} down",
         .state = "{} {is|are} slow",
         .meaning = "Slows the cores, so that processing takes longer; has no effect on a node with \"service\" 0",
         .acts_on = FAULT_ON_NODES,
         .arguments = slow_arguments,
         .expected = "an object with \"of\" and \"times\"",
         .story = "slows {}",
         .harm = HARM_SPEED | HARM_COMMON,
         .begin = effect_slow_node,
         .end = effect_end_slow_node},
    [FAULT_DEGRADE] = {.name = "degrade",
                       .event = "messages from {} {*}",
                       .meaning = "Loses, delays or duplicates messages from \"from\" to \"to\"; for the other "
                                  "direction, add a second fault",
                       .acts_on = FAULT_ON_LINKS,
                       .arguments = degrade_arguments,
                       .expected = "an object with \"from\", \"to\" and loss, delay or duplicate",
                       .story = "messages from {} are degraded",
                       .harm = HARM_CHANCE | HARM_COMMON,
                       .touches = degrade_touches},
    [FAULT_DROP_MESSAGES] = {.name = "drop-messages",
                             .event = "the network drops messages",
                             .meaning = "Drops some messages",
                             .acts_on = FAULT_ON_LINKS,
                             .arguments = drop_arguments,
                             .expected = "an object with \"type\" and \"probability\"",
                             .story = "{} messages are dropped",
                             .harm = HARM_CHANCE,
                             .touches = drop_touches,
                             .stops = drop_stops},
    [FAULT_MEMBER_ADD] =
        {.name = "member-add",
         .event = "{} {joins|join}",
         .meaning = "Asks the leader to give these nodes a vote, and repeats that until they have it or the fault ends",
         .acts_on = FAULT_ON_MEMBERS,
         .story = "asks to add {} as a member",
         .request = ADMIN_MEMBER_ADD},
    [FAULT_MEMBER_REMOVE] =
        {.name = "member-remove",
         .event = "{} {is|are} removed",
         .meaning =
             "Asks the leader to remove these members, and repeats that until they are removed or the fault ends",
         .acts_on = FAULT_ON_MEMBERS,
         .story = "asks to remove the member {}",
         .request = ADMIN_MEMBER_REMOVE},
    [FAULT_TRANSFER_LEADER] =
        {.name = "transfer-leader",
         .event = "the leader hands over to {}",
         .meaning = "Asks the leader to hand over to one of these nodes, and repeats that until it starts to do so",
         .acts_on = FAULT_ON_LEADERS,
         .story = "asks the leader to hand over to {}",
         .request = ADMIN_TRANSFER_LEADER},
    [FAULT_KILL_PROCESS] = {.name = "kill-process",
                            .event = "the {process|processes} of {} {is|are} killed",
                            .state = "{} {is|are} down",
                            .meaning =
                                "Kills processes, but not their machines: current requests are reset (outcome "
                                "unknown), new ones are refused (not done), and data held by the operating system "
                                "reaches disk and network. Without \"for\" they stay down until a restart",
                            .acts_on = FAULT_ON_NODES,
                            .story = "kills the process of {}",
                            .harm = HARM_DOWN | HARM_COMMON,
                            .milder_than = "crash",
                            .begin = effect_kill,
                            .end = effect_end_crash},
    [FAULT_REFUSE] = {.name = "refuse",
                      .event = "{} {refuses|refuse} all requests",
                      .meaning =
                          "Makes nodes reply to every request with an error; they continue to talk to each other",
                      .acts_on = FAULT_ON_NODES,
                      .story = "makes {} refuse all requests",
                      .harm = HARM_COMMON,
                      .milder_than = "crash",
                      .begin = effect_refuse,
                      .end = effect_end_refuse},
    [FAULT_LEARNER_ADD] = {.name = "learner-add",
                           .event = "{} {joins|join} without a vote",
                           .meaning = "Asks the leader to add these nodes as learners, which receive the log but have "
                                      "no vote; \"member-add\" promotes them later",
                           .acts_on = FAULT_ON_MEMBERS,
                           .story = "asks the leader to add {} as a learner",
                           .request = ADMIN_LEARNER_ADD},
    [FAULT_REPLACE] =
        {.name = "replace",
         .event = "{} {is|are} replaced",
         .state = "{} {is|are} down",
         .meaning =
             "Destroys machines and their disks. An operator asks the leader to remove them, and a "
             "second later adds new ones with empty disks. The fault lasts until these have the old roles. A store "
             "without a leader keeps them as members",
         .acts_on = FAULT_ON_MEMBERS,
         .span = FAULT_BLINKS,
         .story = "destroys and replaces {}",
         .harm = HARM_DOWN | HARM_DISK | HARM_UNTIL_RESTART,
         .write = "disk record was lost",
         .writes = "disk records were lost",
         .begin = effect_replace},
    [FAULT_FIRE_TIMER] =
        {.name = "fire-timer",
         .event = "timers of {} fire early",
         .meaning =
             "Fires active timers of nodes now: to cause an early timeout, or several timeouts at the same moment",
         .acts_on = FAULT_ON_NODES,
         .span = FAULT_INSTANT,
         .arguments = timer_arguments,
         .expected = "an object with \"of\" and \"timer\"",
         .may_be_bare = true,
         .story = "fires timers of {}",
         .harm = HARM_SPEED,
         .is_never_hunted = true,
         .begin = effect_fire_timer},
    [FAULT_STOP_PROCESS] = {.name = "stop-process",
                            .event = "{} {is|are} shut down",
                            .meaning = "Stops processes gracefully, as SIGTERM does: a server refuses new requests and "
                                       "finishes the current ones; some leaders hand over first. Then the process "
                                       "exits, as after kill-process. Without \"for\" they stay down until a restart",
                            .acts_on = FAULT_ON_NODES,
                            .arguments = stop_arguments,
                            .expected = "a target, or an object with \"of\", \"grace\" and \"delay\"",
                            .may_be_bare = true,
                            .story = "stops the process of {}",
                            .harm = HARM_DOWN,
                            .milder_than = "crash",
                            .begin = effect_stop,
                            .end = effect_end_stop},
    [FAULT_RESET_CONNECTION] =
        {.name = "reset-connection",
         .event = "{} {loses|lose} a connection",
         .meaning = "For real servers and their clients: resets one TCP connection of each node, at both ends",
         .acts_on = FAULT_ON_NODES,
         .span = FAULT_INSTANT,
         .arguments = reset_arguments,
         .expected = "a target, or an object with \"of\" and \"last_used\"",
         .may_be_bare = true,
         .story = "resets a connection of {}",
         .is_never_hunted = true,
         .needs_programs = true,
         .begin = effect_reset_connection},
    [FAULT_DISK_ERROR] =
        {.name = "disk-error",
         .event = "the {disk|disks} of {} {fails|fail}",
         .meaning =
             "For real servers: makes writes and syncs fail with EIO. No later sync makes up for one that has failed",
         .acts_on = FAULT_ON_DISKS,
         .story = "makes the disk of {} report errors",
         .harm = HARM_DISK | HARM_UNTIL_RESTART,
         .write = "write or sync failed",
         .writes = "writes or syncs failed",
         .is_never_hunted = true,
         .needs_programs = true,
         .begin = effect_disk_error,
         .end = effect_end_disk_error},
};

const char *const fault_call_names[] = {[CALL_SYNC] = "sync",
                                        [CALL_RENAME] = "rename",
                                        [CALL_SEND] = "send",
                                        [CALL_WRITE] = "write",
                                        [CALL_KIND_COUNT] = NULL};
const char *const fault_side_names[] = {[CALL_BEFORE] = "before", [CALL_AFTER] = "after", [CALL_SIDE_COUNT] = NULL};

uint32_t fault_hunted_count(void) {
    uint32_t count = 0;
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        count += !fault_kinds[kind].is_never_hunted;
    }
    return count;
}

enum fault_kind fault_hunted(uint32_t number) {
    uint32_t kind = 0;
    while (fault_kinds[kind].is_never_hunted || number-- > 0) {
        kind++;
    }
    return (enum fault_kind)kind;
}

const char *fault_kind_name(enum fault_kind kind) {
    return fault_kinds[kind].name;
}

bool fault_is_named(const char *names, enum fault_kind kind) {
    return strcmp(names, "*") == 0 || text_has_word(names, fault_kinds[kind].name);
}

bool fault_is_borne(const char *names, enum fault_kind kind) {
    const char *harder = fault_kinds[kind].milder_than;
    return fault_is_named(names, kind) || (harder != NULL && text_has_word(names, harder));
}

bool fault_harms(enum fault_kind kind, uint32_t harm) {
    return (fault_kinds[kind].harm & harm) != 0;
}

bool fault_asks_leader(enum fault_kind kind) {
    return fault_kinds[kind].acts_on == FAULT_ON_MEMBERS || fault_kinds[kind].acts_on == FAULT_ON_LEADERS;
}

/* A model may change its members without naming them in `member`. So its claims decide. */
static bool only_hands_over(const struct model *model) {
    bool hands_over = false;
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        if (claim->faults != NULL && strstr(claim->faults, "member-") != NULL) {
            return false;
        }
        hands_over = hands_over || (claim->faults != NULL && strstr(claim->faults, "transfer-leader") != NULL);
    }
    return hands_over && model->member == NULL;
}

bool fault_is_understood(const struct model *model, enum fault_kind kind) {
    if (fault_kinds[kind].acts_on == FAULT_ON_MEMBERS && only_hands_over(model)) {
        return false;
    }
    return !fault_asks_leader(kind) || model->admin != NULL;
}

const char *fault_story(const struct fault_config *fault) {
    static const char *const partitions[] = {
        [PARTITION_GROUPS] = "splits the network: {} from the rest",
        [PARTITION_ISOLATE] = "cuts off {}",
        [PARTITION_HALVES] = "splits the network in halves: {} from the rest",
        [PARTITION_RING] = "gives every node a different majority",
        [PARTITION_BRIDGE] = "cuts off {} from the other half, but one node still reaches both halves",
        [PARTITION_ONE_WAY] = "stops messages in one direction, from {}",
        [PARTITION_LINKS] = "cuts some links of {}",
    };
    if (fault->kind == FAULT_PARTITION && fault->form == PARTITION_GROUPS && fault->group_count > 2) {
        return "splits the network into several groups, and cuts off {}";
    }
    return fault->kind == FAULT_PARTITION ? partitions[fault->form] : fault_kinds[fault->kind].story;
}

double fault_slowdown(const struct fault_config *fault, const struct system_config *system) {
    const double usual = fault->sync > 0 ? dist_mean(&system->disk_sync) : 0;
    const double factor = usual > 0 ? (double)fault->sync / usual : fault->times;
    return factor > 1 ? factor : 1;
}

bool fault_skews_clients(const struct fault_config *fault) {
    for (uint32_t i = 0; fault_kinds[fault->kind].acts_on == FAULT_ON_CLOCKS && i < fault->targets.count; i++) {
        if (selector_has_clients(&fault->targets.members[i])) {
            return true;
        }
    }
    return false;
}

bool fault_is_random(const struct fault_config *fault) {
    return fault->schedule == FAULT_RANDOM || fault->drawn_length != NULL || fault->drawn_every != NULL ||
           fault->drawn_jitter != NULL;
}
