/* docs/concepts/defaults.md names the measurements behind the delays. */
#include "sim/scenario/defaults/sets.h"

const struct default_set usual_defaults = {
    .fills_systems = true,
    .jitter = {.kind = DIST_EXPONENTIAL, .a = 30 * SIM_MICROSECOND, .is_queueing = true},
    .disk_sync = "{\"shifted\": {\"by\": \"0.5ms\", \"of\": {\"exponential\": {\"mean\": \"0.5ms\"}}}}",
    .disk_sync_words = "about 1 ms",
    .avoid_down = SIM_SECOND,
    .suits_load = true,
    .places_by_latency = true,
    .starts_clients = true,
    .has_nearest_roles = true,
    .draws_phases = true,
    .settle_limit = 60 * SIM_SECOND,
    .feeds_read_locally = true,
    .feeds_extend_jobs = true,
    .inactive_loads = 0.01};

const struct default_set textbook_defaults = {
    .has_ideal_machine = true, .disk_sync = "\"1ms\"", .disk_sync_words = "1 ms", .inactive_loads = 1};
