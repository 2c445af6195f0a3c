/* Measures the time from the loss of one leader to the first commit of the next. */
#include "sim/measure/systems/election.h"

#include "sim/base/memory.h"

static bool has_committed(const struct tenure *tenure) {
    return tenure->first_commit != SIM_NEVER;
}

static bool reports_commits(const struct tenure *tenures, uint32_t tenure_count, uint32_t system) {
    for (uint32_t i = 0; i < tenure_count; i++) {
        if (tenures[i].system == system && has_committed(&tenures[i])) {
            return true;
        }
    }
    return false;
}

/* Finds the system's next leader in a higher term. With `must_commit`, finds the next leader that committed. Returns
 * tenure_count if there is none. */
static uint32_t find_next(const struct tenure *tenures, uint32_t tenure_count, uint32_t index, bool must_commit) {
    uint32_t next = index + 1;
    while (next < tenure_count &&
           (tenures[next].system != tenures[index].system || tenures[next].seen.term <= tenures[index].seen.term ||
            (must_commit && !has_committed(&tenures[next])))) {
        next++;
    }
    return next;
}

/* The start of the first fault that cut this leader off and was still active at `until`; SIM_NEVER if there was
 * none. */
static sim_time cut_off_at(const struct evidence *evidence, const struct tenure *tenure, sim_time until) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < evidence->occurrence_count; i++) {
        const struct fault_occurrence *it = &evidence->occurrences[i];
        enum fault_kind kind = evidence->config->faults[it->fault].kind;
        if (fault_harms(kind, HARM_PARTITION | HARM_PAUSE) && it->start >= tenure->seen.from && it->start <= until &&
            it->end >= until && fault_hits_node(it, tenure->seen.leader)) {
            first = it->start < first ? it->start : first;
        }
    }
    return first;
}

/* When the leader was lost, given its successor; SIM_NEVER: it was not lost. */
static sim_time lost_at(const struct evidence *evidence, const struct tenure *tenure, const struct tenure *next) {
    bool is_replaced = next->seen.from < tenure->seen.until;
    if (tenure->has_crashed && !is_replaced) {
        return tenure->seen.until;
    }
    sim_time moment = is_replaced ? next->seen.from : tenure->seen.until;
    sim_time cut = cut_off_at(evidence, tenure, moment);
    if (cut == SIM_NEVER) {
        return is_replaced ? SIM_NEVER : moment;
    }
    if (!has_committed(tenure)) {
        return cut;
    }
    sim_time commit = tenure->last_commit < moment ? tenure->last_commit : moment;
    return cut > commit ? cut : commit;
}

struct succession *elections_measure(const struct evidence *evidence, const struct tenure *tenures,
                                     uint32_t tenure_count, uint32_t *count) {
    struct succession *successions = memory_new(tenure_count, sizeof *successions);
    *count = 0;
    for (uint32_t i = 0; i < tenure_count; i++) {
        uint32_t next = find_next(tenures, tenure_count, i, false);
        bool commits = reports_commits(tenures, tenure_count, tenures[i].system);
        uint32_t working = find_next(tenures, tenure_count, i, commits);
        if ((commits && !has_committed(&tenures[i])) || working == tenure_count) {
            continue;
        }
        sim_time lost = lost_at(evidence, &tenures[i], &tenures[next]);
        if (lost != SIM_NEVER) {
            sim_time elected = tenures[next].seen.from;
            sim_time leaderless = elected > lost ? elected - lost : 0;
            successions[(*count)++] =
                (struct succession){.lost = lost,
                                    .time = commits ? tenures[working].first_commit - lost : leaderless,
                                    .leaderless = leaderless,
                                    .system = tenures[i].system};
        }
    }
    return successions;
}

sim_time elections_lost_for_good(const struct evidence *evidence, const struct tenure *tenures, uint32_t tenure_count,
                                 uint32_t system, bool until_elected) {
    const bool must_commit = !until_elected && reports_commits(tenures, tenure_count, system);
    const struct history *history = evidence->history;
    const sim_time last_request = history->count > 0 ? history->operations[history->count - 1].invoked : 0;
    const struct tenure *last = NULL;
    for (const struct tenure *it = tenures; it < tenures + tenure_count; it++) {
        if (it->system != system) {
            continue;
        }
        const bool counts = !must_commit || has_committed(it);
        const bool is_in_office = it->seen.until >= evidence->ended && !it->has_crashed;
        if (is_in_office && (counts || last_request <= it->seen.from)) {
            return SIM_NEVER;
        }
        if (counts && (last == NULL || it->seen.until > last->seen.until)) {
            last = it;
        }
    }
    return last != NULL ? lost_at(evidence, last, &(struct tenure){.seen.from = SIM_NEVER}) : SIM_NEVER;
}
