/* The faults for a scenario with real servers. These take seconds to start and to fail over, and a run is expensive. So
 * a run has rounds of faults, each with time to recover, and goes on until its start was a small part of its cost.
 * Consecutive seeds take turns at the system that is struck, and at its first round, so that a hunt of a few seeds has
 * tried them all. */
#include "sim/ext/programs/search/swarm_servers.h"

#include "sim/scenario/real_server.h"

#include <assert.h>
#include <math.h>

enum {
    WORK_PER_START = 8, /* the rounds of a run cost this many times as much as its start */
    LONG_TURN = 3,      /* one in so many seeds that strike a system has a long outage */
    LAST_TURN = 7,      /* and a fault at the last request */
    USUAL_ROUNDS = 3    /* if the costs are unknown */
};
#define LONG_OUTAGE (30 * SIM_SECOND) /* leases, claims and pools time out from here on */
#define LONGEST_OUTAGE (300 * SIM_SECOND)
#define RECOVERY (1500 * SIM_MILLISECOND) /* under full load, at the end of each round */
#define AFTERMATH (3 * SIM_SECOND)        /* under full load, after an outage */

struct rounds {
    struct schedule schedule;
    const struct system_config *struck;
    struct draw outages;         /* for the parts of outages */
    const struct move *moves[2]; /* the only ones after the first round; NULL: any */
    bool has_side_faults, is_hasty;
    bool may_grow, has_rate;
    bool has_workload;                      /* otherwise tests are the load */
    sim_time load_left;                     /* of those tests. They are taken to wait while a fault lasts. */
    sim_time recovered_at;                  /* from all rounds so far */
    sim_time longest_start, longest_length; /* of those rounds' faults */
    sim_time begin, end;                    /* of the scenario's own time for faults and recovery */
    double budget;                          /* for the schedule's cost; 0: the costs are unknown */
};

/* ---- The frame ---- */

/* The scenario's own first fault says when its servers are ready. Without one, the start of its workload does. */
static sim_time ready_at(const struct swarm *swarm, const cJSON *own_faults) {
    const struct calm_run *calm = swarm->options->calm;
    const cJSON *fault;
    int64_t first = SIM_NEVER, from = 0;
    cJSON_ArrayForEach(fault, own_faults) {
        int64_t at = SIM_NEVER;
        json_read_time(json_get(fault, "at"), &at);
        first = at < first ? at : first;
    }
    json_read_time(json_get(json_get(swarm->root, "workload"), "from"), &from);
    first = first != SIM_NEVER ? first : from + SIM_SECOND;
    return calm != NULL && calm->ready_at > first ? calm->ready_at : first;
}

/* A plan of phases or arrivals has its own length. */
static bool may_grow(const struct swarm *swarm, const struct scenario *draft) {
    const cJSON *workload = json_get(swarm->root, "workload");
    if (workload == NULL) {
        return draft->phase_count == 0 && draft->workload_count == 0;
    }
    return draft->phase_count == 0 && draft->workloads[0].ramp_count == 0 &&
           json_get(json_get(workload, "arrivals"), "trace") == NULL;
}

static void set_frame(struct rounds *rounds, const cJSON *own_faults) {
    const struct swarm *swarm = rounds->schedule.swarm;
    const struct scenario *draft = rounds->schedule.draft;
    const struct calm_run *calm = swarm->options->calm;
    const sim_time end = json_get(swarm->root, "workload") != NULL ? draft->workloads[0].until : draft->duration;
    rounds->begin = ready_at(swarm, own_faults);
    rounds->begin = rounds->begin < draft->duration ? rounds->begin : draft->duration / 3;
    rounds->end = end > rounds->begin && end < draft->duration ? end : draft->duration;
    rounds->schedule.span = (rounds->end - rounds->begin) / 3 * 2; /* the rest is for recovery */
    rounds->may_grow = may_grow(swarm, draft) && end > rounds->begin;
    rounds->has_rate = server_load_has_rate(swarm);
    rounds->has_workload = draft->workload_count > 0;
    rounds->load_left =
        (calm != NULL && calm->tests_end_at > rounds->begin ? calm->tests_end_at : rounds->end) - rounds->begin;
    if (calm != NULL && calm->loaded_cost_per_second > 0) { /* the idle time after the load comes only once, too */
        const double idle_s = (double)(draft->duration - rounds->end) / SIM_SECOND;
        rounds->budget = WORK_PER_START * calm->start_cost + idle_s * calm->idle_cost_per_second;
    }
}

/* An outage beyond the scenario's own time needs a lull in the load, and must be cheap while the programs idle. It is
 * followed by a lull of the same length. */
static sim_time longest_outage(const struct rounds *rounds, sim_time start) {
    const sim_time span = rounds->schedule.span;
    if (!rounds->may_grow) {
        return rounds->begin + span - start;
    }
    if (!rounds->has_rate || rounds->budget <= rounds->schedule.cost) {
        return span;
    }
    const double idle = rounds->schedule.swarm->options->calm->idle_cost_per_second + 1;
    const double affordable = (rounds->budget - rounds->schedule.cost) / idle / 2 * SIM_SECOND;
    const sim_time longest = affordable < (double)LONGEST_OUTAGE ? (sim_time)affordable : LONGEST_OUTAGE;
    return longest > span ? longest : span;
}

/* ---- Rounds ---- */

/* Within the round's main fault, on any system. */
static sim_time add_side_fault(struct schedule *schedule, sim_time start, sim_time end) {
    uint64_t laps;
    schedule->system = schedule_system_of_turn(schedule, draw_below(&schedule->draw, UINT32_MAX), &laps);
    const sim_time at = start + draw_between(&schedule->draw, 0, (end - start) / SIM_MILLISECOND) * SIM_MILLISECOND;
    const sim_time room = schedule->longest - (at - start);
    schedule->longest = room < schedule->span / 2 ? room : schedule->span / 2;
    if (schedule->longest < SIM_MILLISECOND) {
        return end;
    }
    const bool is_beyond = schedule->swarm->options->goes_beyond && schedule_is_server(schedule, schedule->system) &&
                           swarm_chance(&schedule->draw, 0.5);
    const sim_time side_end = move_add(schedule, is_beyond ? move_draw_beyond(schedule) : move_draw(schedule), at);
    return side_end > end ? side_end : end;
}

static void add_cost(struct rounds *rounds, sim_time length, double more_load_s) {
    const struct calm_run *calm = rounds->schedule.swarm->options->calm;
    if (rounds->budget > 0) {
        const double seconds = (double)length / SIM_SECOND, idle = calm->idle_cost_per_second;
        rounds->schedule.cost +=
            seconds * calm->loaded_cost_per_second + more_load_s * (calm->loaded_cost_per_second - idle);
    }
}

/* Retries back off, so the programs get as long to recover as the faults have lasted. In a hasty run, the next round
 * may strike before that. */
static sim_time draw_pause(struct rounds *rounds, sim_time length) {
    if (!rounds->is_hasty) {
        return length + RECOVERY;
    }
    const sim_time more = draw_between(&rounds->schedule.draw, 100, 800) * SIM_MILLISECOND;
    return rounds->has_workload ? RECOVERY + more : more;
}

static void note_faults(struct rounds *rounds, sim_time start, sim_time end) {
    const sim_time length = end - start;
    if (end + length + RECOVERY > rounds->recovered_at) {
        rounds->recovered_at = end + length + RECOVERY;
    }
    if (length > rounds->longest_length) {
        rounds->longest_start = start;
        rounds->longest_length = length;
    }
}

/* Failovers make the rounds of a cluster long. So a hasty run has more of them, most with load only at their ends. */
static bool is_hasty_cluster(const struct rounds *rounds) {
    return rounds->is_hasty && rounds->struck->nodes > 1;
}

/* Shapes the load around a round's faults, and counts its cost. Returns when the next one may begin. */
static sim_time end_round(struct rounds *rounds, sim_time start, sim_time end, sim_time pause) {
    struct schedule *schedule = &rounds->schedule;
    const sim_time next = end + pause;
    double more_load_s = rounds->has_workload ? 0 : -(double)(end - start) / SIM_SECOND;
    if (rounds->has_rate && swarm_chance(&schedule->draw, 0.6)) {
        more_load_s += server_load_add_rush(schedule, start);
    }
    if (rounds->has_rate && rounds->may_grow) {
        const sim_time loaded = is_hasty_cluster(rounds) && schedule->round % 3 != 1 ? 0 : schedule->span;
        more_load_s -= server_load_add_lull(schedule, start + loaded + REAL_SERVER_LEAD, end - SIM_SECOND);
        more_load_s -= server_load_add_lull(schedule, end + AFTERMATH, next - RECOVERY);
    }
    add_cost(rounds, next - start, more_load_s);
    note_faults(rounds, start, end);
    rounds->load_left -= pause;
    return next;
}

static sim_time add_round(struct rounds *rounds, const struct move *move, sim_time start) {
    struct schedule *schedule = &rounds->schedule;
    schedule->round++;
    schedule->longest = longest_outage(rounds, start);
    sim_time end = move_add(schedule, move, start);
    if (rounds->has_side_faults && swarm_chance(&schedule->draw, 0.6)) {
        end = add_side_fault(schedule, start, end);
    }
    return end_round(rounds, start, end, draw_pause(rounds, end - start));
}

/* The outage whose idling, with as long a recovery, costs as much as all other rounds. */
static double affordable_outage(const struct rounds *rounds) {
    const struct calm_run *calm = rounds->schedule.swarm->options->calm;
    return rounds->budget > 0 ? rounds->budget / (calm->idle_cost_per_second + 1) / 2 * SIM_SECOND : 0;
}

/* One in so many seeds has a long outage. Programs that are costly while they idle get half as many, of up to a minute.
 */
static uint64_t long_turn(const struct rounds *rounds) {
    return affordable_outage(rounds) < 2.0 * LONG_OUTAGE ? 2 * LONG_TURN : LONG_TURN;
}

static sim_time draw_long_outage(struct rounds *rounds) {
    const double most = fmin(fmax(affordable_outage(rounds), 2 * LONG_OUTAGE), LONGEST_OUTAGE);
    return (sim_time)swarm_log_uniform(&rounds->schedule.draw, LONG_OUTAGE, most) / SIM_MILLISECOND * SIM_MILLISECOND;
}

/* Whatever its length and moment, an outage may meet a second fault. Returns when both have ended. */
static sim_time add_outage(struct rounds *rounds, struct outage outage) {
    static const enum outage_second seconds[] = {SECOND_NONE, SECOND_NONE, SECOND_WITHIN, SECOND_AT_RETURN};
    struct schedule *schedule = &rounds->schedule;
    outage.second = seconds[draw_below(&rounds->outages, sizeof seconds / sizeof seconds[0])];
    schedule->round++;
    schedule->system = rounds->struck;
    const sim_time end = move_add_outage(schedule, outage);
    schedule->longest = end - outage.start + schedule->span / 2;
    return outage.second == SECOND_WITHIN ? add_side_fault(schedule, outage.start, end) : end;
}

/* It comes on top of the budget. */
static sim_time add_long_round(struct rounds *rounds, sim_time start) {
    const sim_time length = draw_long_outage(rounds);
    const struct outage outage = {
        .start = start, .length = length, .begins_at_send = swarm_chance(&rounds->outages, 0.25)};
    const sim_time end = add_outage(rounds, outage);
    const double cost = rounds->schedule.cost;
    const sim_time next = end_round(rounds, start, end, draw_pause(rounds, end - start));
    rounds->schedule.cost = cost;
    return next;
}

static bool has_next_round(const struct rounds *rounds, sim_time start) {
    const struct schedule *schedule = &rounds->schedule;
    if (schedule->round + 1 >= REAL_SERVER_MOST_ROUNDS) { /* one may follow at the last request */
        return false;
    }
    if (start + SIM_SECOND < rounds->begin + schedule->span) {
        return true;
    }
    if (!rounds->has_workload && rounds->load_left <= 0) {
        return false;
    }
    return rounds->may_grow && (rounds->budget > 0 ? schedule->cost < rounds->budget : schedule->round < USUAL_ROUNDS);
}

static const struct move *next_move(struct rounds *rounds) {
    struct schedule *schedule = &rounds->schedule;
    schedule->system = rounds->struck;
    return rounds->moves[0] != NULL ? rounds->moves[draw_below(&schedule->draw, 2)] : move_draw(schedule);
}

/* The load and the run go on for longer by the same time. A longer run has a longer quiet period before its final
 * reads. */
static void grow(const struct rounds *rounds, sim_time until) {
    const struct scenario *draft = rounds->schedule.draft;
    cJSON *root = rounds->schedule.swarm->root;
    assert(rounds->may_grow && until > rounds->end);
    sim_time duration = draft->duration + (until - rounds->end);
    while (rounds->has_workload && workload_usual_end(&draft->workloads[0], duration) < until) {
        duration += SIM_SECOND;
    }
    json_set_time(root, "duration", duration);
    if (rounds->has_workload) {
        json_set_time(cJSON_GetObjectItemCaseSensitive(root, "workload"), "until", until);
    }
}

/* ---- The last request. No later one wakes a worker that a fault has left stuck. ---- */

/* Something must judge the end without further requests: a test, or final reads. */
static bool may_strike_last_request(const struct rounds *rounds, const cJSON *expected) {
    const struct calm_run *calm = rounds->schedule.swarm->options->calm;
    if (!rounds->has_workload) {
        return rounds->may_grow && calm != NULL && calm->tests_end_at > rounds->begin + REAL_SERVER_LEAD;
    }
    const struct workload_description *kind = &workload_kinds[rounds->schedule.draft->workloads[0].kind];
    return rounds->may_grow && (kind->family == FAMILY_SETS || kind->family == FAMILY_COUNTERS) &&
           !swarm_expects_what_needs(expected, CHECK_NEEDS_RECOVERY);
}

/* The load ends at `last`, or shortly after it. */
static void strike_last_request(struct rounds *rounds, sim_time last) {
    struct schedule *schedule = &rounds->schedule;
    const sim_time lead = (sim_time)swarm_log_uniform(&schedule->draw, 1, 300) * SIM_MILLISECOND;
    const bool is_long = draw_below(&rounds->outages, long_turn(rounds)) == 0;
    const sim_time length =
        is_long ? draw_long_outage(rounds) : (sim_time)swarm_log_uniform(&schedule->draw, 100, 20000) * SIM_MILLISECOND;
    const sim_time start = rounds->has_workload ? last : last - lead;
    note_faults(rounds, start, add_outage(rounds, (struct outage){.start = start, .length = length}));
    if (rounds->has_rate) {
        server_load_add_rush(schedule, start);
    }
    if (rounds->recovered_at > rounds->end) {
        grow(rounds, rounds->recovered_at);
    }
    if (rounds->has_workload) {
        json_set_time(cJSON_GetObjectItemCaseSensitive(schedule->swarm->root, "workload"), "until", start + lead);
    }
}

/* ---- The whole run ---- */

/* Periodic jobs are due at a full minute, a full hour or midnight. One of these often falls into the longest fault. */
static void draw_time_of_day(const struct rounds *rounds) {
    const sim_time minute = 60 * SIM_SECOND, hour = 60 * minute, day = 24 * hour,
                   units[] = {SIM_SECOND, minute, hour, day};
    struct draw draw = swarm_topic(rounds->schedule.swarm, "time of day");
    const sim_time unit = units[draw_below(&draw, sizeof units / sizeof units[0])];
    const sim_time due = draw_between(&draw, 1, day / unit) * unit;
    const sim_time at = rounds->longest_start + draw_between(&draw, 0, rounds->longest_length / 2);
    real_program_shift_clocks(rounds->schedule.swarm->root, (due + day - at % day) % day / SIM_SECOND * SIM_SECOND);
}

/* Returns when the next round could begin. */
static sim_time add_rounds(struct rounds *rounds, uint64_t laps) {
    struct schedule *schedule = &rounds->schedule;
    const sim_time latest = rounds->may_grow && schedule->span > 4 * SIM_SECOND ? SIM_SECOND : schedule->span / 4;
    const sim_time start = rounds->begin + draw_between(&schedule->draw, 0, latest / SIM_MILLISECOND) * SIM_MILLISECOND;
    rounds->load_left -= start - rounds->begin;
    sim_time next = add_round(rounds, move_of_turn(schedule, laps + 1), start);
    schedule->prefers_short = rounds->is_hasty;
    if (rounds->may_grow && laps % long_turn(rounds) == 1) {
        next = add_long_round(rounds, next);
    }
    while (has_next_round(rounds, next)) {
        next = add_round(rounds, next_move(rounds), next);
    }
    return next;
}

/* From 0. The seeds that keep the scenario's own faults take none. */
static uint64_t turn_of(const struct swarm *swarm, const cJSON *own_faults) {
    const bool keeps_some = swarm->options->varies_own_faults && cJSON_GetArraySize(own_faults) > 0;
    return swarm->seed - 1 - (keeps_some ? swarm->seed / SWARM_OWN_TURN : 0);
}

/* A later fault may cure what an earlier one has broken, as a restart cures a hang. So half of the seeds strike only
 * one system, and half have only two kinds of rounds after the first. */
void swarm_draw_server_faults(struct swarm *swarm, const struct scenario *draft, const cJSON *expected) {
    struct rounds rounds = {.schedule = {.swarm = swarm, .draft = draft, .draw = swarm_topic(swarm, "servers")},
                            .outages = swarm_topic(swarm, "outages")};
    struct schedule *schedule = &rounds.schedule;
    cJSON *own = cJSON_DetachItemFromObjectCaseSensitive(swarm->root, "faults");
    uint64_t laps;
    schedule->faults = cJSON_AddArrayToObject(swarm->root, "faults");
    schedule->system = rounds.struck = schedule_system_of_turn(schedule, turn_of(swarm, own), &laps);
    set_frame(&rounds, own);
    cJSON_Delete(own);
    server_load_vary(swarm, draft);
    rounds.has_side_faults = swarm_chance(&schedule->draw, 0.5) || swarm->options->goes_beyond;
    if (swarm_chance(&schedule->draw, 0.5)) {
        rounds.moves[0] = move_draw(schedule);
        rounds.moves[1] = move_draw(schedule);
    }
    rounds.is_hasty = rounds.may_grow && (!rounds.has_workload || swarm_chance(&schedule->draw, 0.7));
    if (is_hasty_cluster(&rounds)) {
        rounds.budget *= 1.5;
    }
    if (laps % LAST_TURN == 2 && may_strike_last_request(&rounds, expected)) {
        /* After an earlier fault, nobody knows when tests end. */
        strike_last_request(&rounds,
                            rounds.has_workload ? add_rounds(&rounds, laps) : swarm->options->calm->tests_end_at);
    } else {
        const sim_time next = add_rounds(&rounds, laps), end = next > rounds.recovered_at ? next : rounds.recovered_at;
        if (rounds.may_grow && rounds.has_rate) {
            server_load_add_lull(schedule, next + SIM_SECOND, end - RECOVERY);
        }
        if (rounds.may_grow && end > rounds.end) {
            grow(&rounds, end);
        }
    }
    draw_time_of_day(&rounds);
}
