/* Where a run stands once it has played to its end. The end itself shows little: the load is over, and all is quiet. */
#include "sim/measure/evidence.h"
#include "viz/window/player_internal.h"

#include <stdio.h>

static sim_time middle_of(sim_time from, sim_time until) {
    return from + (until - from) / 2;
}

/* The middle of the longest fault; -1: there is none that begins during the run and lasts. */
static sim_time longest_fault(const struct facts *facts, sim_time load_ends) {
    sim_time at = -1, longest = 0;
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        const struct fact_fault *fault = &facts->faults[i];
        const sim_time length = (fault->until < load_ends ? fault->until : load_ends) - fault->from;
        if (fault->from > 0 && length > longest) {
            longest = length;
            at = fault->from + length / 2;
        }
    }
    return at;
}

/* At low load, most moments show nothing. Then the middle of the period's slowest request is better than `at`. */
static sim_time avoid_idleness(const struct run *run, sim_time at, struct interval period) {
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < at; i++) {
        if (history->operations[i].completed > at && evidence_is_asked(history->operations[i].kind)) {
            return at;
        }
    }
    const struct operation *slowest = time_series_slowest(run, period);
    return slowest != NULL ? middle_of(slowest->invoked, slowest->completed) : at;
}

sim_time ending_moment(const struct loaded_run *loaded) {
    const struct sentence *sentence = &loaded->sentence;
    if (loaded->counterexample != NULL) {
        return loaded->counterexample->at;
    }
    const struct interval period = sentence->period, active = loaded->course.active;
    const sim_time load_ends = active.until > active.from ? active.until : loaded->run->ended;
    if (sentence->check != NULL && sentence->check->result.at >= 0 && sentence->check->result.at <= load_ends) {
        return sentence->check->result.at;
    }
    if (period.until > period.from) {
        const sim_time until = period.from < load_ends && load_ends < period.until ? load_ends : period.until;
        const struct interval within = loaded->facts->fault_count > 0 ? (struct interval){period.from, until} : active;
        return avoid_idleness(loaded->run, middle_of(period.from, until), within);
    }
    const sim_time fault = longest_fault(loaded->facts, load_ends);
    if (fault >= 0) {
        return fault;
    }
    const struct operation *slowest = time_series_slowest(loaded->run, (struct interval){active.from, load_ends});
    return slowest != NULL ? middle_of(slowest->invoked, slowest->completed) : middle_of(active.from, load_ends);
}

void ending_show(struct player *player) {
    char time[TIME_BYTES];
    player->playhead.is_playing = false;
    const struct stage_script *script = player->script;
    const bool follows_key =
        script != NULL && script->thread_count > 0 && script->main >= 0 && player->loaded->counterexample == NULL;
    player_seek(player, follows_key ? script->main : ending_moment(player->loaded));
    player->playhead.has_ended = player->has_news = true;
    snprintf(player->notice, sizeof player->notice,
             "The run has ended. This is its main moment, at %s.   Space: play again",
             player_print_time(player, player_now(player), time));
}
