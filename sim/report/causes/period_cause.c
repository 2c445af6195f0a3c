#include "sim/report/causes/period_cause.h"

#include "sim/analysis/requests.h"
#include "sim/diagnose/suspected_cause.h"
#include "sim/measure/time/interval.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/story/model_story.h"
#include "sim/run/words/names.h"

#include <stdlib.h>

static const sim_time lasting = SIM_SECOND; /* a leader that is deposed sooner has not taken over */

static bool is_hit_later(const struct run *run, const struct leadership *leadership) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start > leadership->from && it->start <= leadership->until) {
            return true;
        }
    }
    return false;
}

/* `first` is the index of the first successor. */
static struct phrase succession_words(const struct run *run, const struct fault_occurrence *fault, uint32_t first) {
    const uint32_t system = cluster_system_of(run->cluster, measures_leadership(run->measures, first)->leader);
    uint32_t deposed = 0;
    for (uint32_t i = first; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (cluster_system_of(run->cluster, it->leader) != system) {
            continue;
        }
        const sim_time until = deposed > 0 && fault->end < it->until ? fault->end : it->until;
        const bool is_cut_short =
            deposed == 0 && (it->until >= run->ended || it->until >= fault->end || is_hit_later(run, it));
        if (until - it->from >= lasting || is_cut_short) {
            return phrase_of("%s takes over after %s.", names_node(run->scenario, it->leader).text,
                             phrase_time(it->from - fault->start).text);
        }
        deposed++;
    }
    if (fault->end >= run->ended) {
        return phrase_of("No leader lasts.");
    }
    return phrase_of("No leader lasts until the %s ends.", fault_does(run, fault, HARM_PARTITION) ? "cut" : "fault");
}

struct phrase period_cause_in_elections(const struct run *run, struct interval period) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *next = measures_leadership(run->measures, i);
        const uint32_t system = cluster_system_of(run->cluster, next->leader);
        const struct fault_occurrence *fault = suspected_cause_fault_before(run, next->from);
        if (fault == NULL || next->from < period.from || fault->start > period.until) {
            continue;
        }
        const node_id old = leader_at(run, system, fault->start - 1);
        if (old != NODE_NONE && old != next->leader && fault_hits_node(fault, old)) {
            return succession_words(run, fault, i);
        }
    }
    return phrase_of("%s", "");
}

static bool is_cut_at(const struct run *run, sim_time at) {
    return window_has(measures_find_window(run->measures, "partition"), at);
}

/* What a model reported last before the end of the period, and not long before its beginning. What goes on for long is
 * routine, and a partition explains more than a peak of work that falls into it. */
struct phrase period_cause_in_models(const struct run *run, struct interval period) {
    uint32_t count;
    struct story_line *lines = model_story(run, &count);
    const struct story_line *last = NULL;
    for (uint32_t i = 0; i < count; i++) {
        if (lines[i].is_lasting || lines[i].is_usual || (lines[i].is_peak && is_cut_at(run, lines[i].at))) {
            continue;
        }
        if (lines[i].at <= period.until && lines[i].at >= period.from - run->scenario->duration / 20 &&
            lines[i].at > run->scenario->warmup && (last == NULL || lines[i].at > last->at)) {
            last = &lines[i];
        }
    }
    const struct phrase words =
        last != NULL ? phrase_of("At %s, %s.", phrase_clock(last->at).text, last->text) : phrase_of("%s", "");
    free(lines);
    return words;
}
