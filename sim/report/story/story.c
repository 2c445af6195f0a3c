#include "sim/report/story/story.h"

#include "sim/analysis/lagging_nodes.h"
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/machine/family.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/reasons.h"
#include "sim/report/story/deed_story.h"
#include "sim/report/story/model_story.h"
#include "sim/report/story/violation_story.h"
#include "sim/run/words/names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* At one instant, the scenario's own events come before those that they cause. */
enum { ORDER_OF_END = -2, ORDER_OF_PHASE = -1 };

/* All lines of a story before it is shortened; on the C heap, freed by story_tell. */
struct draft {
    struct story_line *lines;
    uint32_t count;
    bool is_plain;         /* without the names of faults */
    const bool *is_spared; /* by fault: it gets no line; may be NULL */
};

static struct story_line *add_line(struct draft *draft, sim_time at) {
    draft->lines = memory_grow(draft->lines, draft->count, sizeof *draft->lines);
    struct story_line *line = &draft->lines[draft->count++];
    *line = (struct story_line){.at = at};
    return line;
}

/* A node reads its disk before it runs again. Returns when the last one does that has booted at the fault's end. */
static sim_time time_of_return(const struct run *run, const struct fault_occurrence *occurrence) {
    sim_time at = occurrence->end;
    uint32_t count;
    const struct told_deed *deeds = deeds_told(run->cluster, &count);
    for (uint32_t i = 0; i < count && fault_harms(run->scenario->faults[occurrence->fault].kind, HARM_DOWN); i++) {
        const struct told_deed *it = &deeds[i];
        if (it->deed.kind == DEED_RECOVERY && it->words == NULL && it->deed.time == occurrence->end &&
            fault_hits_node(occurrence, it->node)) {
            at = it->at;
        }
    }
    return at;
}

/* A return within a millisecond belongs to the instant at which its fault ends. All faults of that instant are told
 * then, so that they stay one moment. */
static sim_time time_of_instant(const struct run *run, const struct draft *draft, sim_time instant) {
    sim_time at = instant;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && draft->is_plain; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const sim_time back = it->end == instant ? time_of_return(run, it) : instant;
        at = back > at && back - instant < SIM_MILLISECOND ? back : at;
    }
    return at;
}

/* A short occurrence gets one line. A long one gets a line for its beginning and one for its end. */
static void add_faults(const struct run *run, struct draft *draft) {
    const sim_time short_ns = 100 * SIM_MILLISECOND;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
        const bool is_of_operator =
            fault->kind == FAULT_MEMBER_ADD || fault->kind == FAULT_MEMBER_REMOVE || fault->kind == FAULT_LEARNER_ADD;
        if (draft->is_spared != NULL && draft->is_spared[occurrence->fault]) {
            continue;
        }
        struct story_line *line = add_line(draft, time_of_instant(run, draft, occurrence->start));
        char does[200];
        line->is_fault = true;
        line->is_of_operator = is_of_operator;
        story_fault(run, occurrence, does, sizeof does);
        snprintf(line->text, sizeof line->text, "fault \"%s\": %s", fault->name, does);
        if (draft->is_plain) {
            snprintf(line->text, sizeof line->text, "%.200s", fault_event_words(run, occurrence).text);
        }
        sim_time length = occurrence->end == SIM_NEVER ? 0 : occurrence->end - occurrence->start;
        if (fault_kinds[fault->kind].span == FAULT_INSTANT && occurrence->nodes + occurrence->disk_writes == 0) {
            size_t used = strlen(line->text);
            used += (size_t)snprintf(line->text + used, sizeof line->text - used, ", which has no effect");
            if (fault->kind == FAULT_RESTART && occurrence->target_count > 0 && used < sizeof line->text) {
                snprintf(line->text + used, sizeof line->text - used,
                         ": the node is already up; to restart it, use %s with \"for\"", fault_kind_name(FAULT_CRASH));
            }
        } else if (length > 0 && length < short_ns) {
            char text[32];
            units_print_duration(text, sizeof text, (double)length / 1e9);
            size_t used = strlen(line->text);
            snprintf(line->text + used, sizeof line->text - used, " for %s", text);
        } else if (length > 0) {
            char touched[160];
            story_touched(fault, occurrence, false, touched, sizeof touched); /* its first line names the nodes */
            line = add_line(draft, time_of_instant(run, draft, occurrence->end));
            line->order = ORDER_OF_END;
            bool is_of_one = fault->is_each && occurrence->target_count == 1;
            snprintf(line->text, sizeof line->text, "fault \"%s\" ends%s%s%s%s", fault->name, is_of_one ? " at " : "",
                     is_of_one ? cluster_name(run->cluster, occurrence->targets[0]) : "",
                     touched[0] != '\0' ? ": " : "", touched);
            if (draft->is_plain) {
                const sim_time back = time_of_return(run, occurrence);
                line->at = back > line->at ? back : line->at;
                snprintf(line->text, sizeof line->text, "%.120s%s%.110s", fault_end_words(run, occurrence).text,
                         touched[0] != '\0' ? ": " : "", touched);
            }
        }
    }
}

/* Faults that begin or end at one instant are one moment, as far as a line has room. Operators keep their own. */
static bool join_faults(struct story_line *line, const struct story_line *next) {
    const size_t used = strlen(line->text);
    if (line->at != next->at || line->is_of_operator || next->is_of_operator ||
        used + strlen("; ") + strlen(next->text) >= sizeof line->text) {
        return false;
    }
    memcpy(line->text + used, "; ", strlen("; "));
    memcpy(line->text + used + strlen("; "), next->text, strlen(next->text) + 1);
    line->is_fault = line->is_fault || next->is_fault;
    return true;
}

static void add_joined_faults(const struct run *run, struct draft *draft) {
    const uint32_t first = draft->count;
    uint32_t kept = first;
    add_faults(run, draft);
    for (uint32_t i = first; i < draft->count; i++) {
        uint32_t place = first;
        while (place < kept && !join_faults(&draft->lines[place], &draft->lines[i])) {
            place++;
        }
        if (place == kept) {
            draft->lines[kept++] = draft->lines[i];
        }
    }
    draft->count = kept;
}

static void add_audit(const struct run *run, struct draft *draft) {
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        const struct workload_config *workload = &run->scenario->workloads[i];
        if (workload->kind == WORKLOAD_FEED && workload->until < run->ended) {
            struct story_line *line = add_line(draft, workload->until);
            snprintf(line->text, sizeof line->text,
                     "%.150s, so that the last posts can arrive before the timelines are checked",
                     workload->name[0] != '\0' ? phrase_of("the workload \"%s\" stops", workload->name).text
                                               : "the clients stop");
        }
    }
}

static void add_phases(const struct run *run, struct draft *draft) {
    for (uint32_t i = 0; i < run->scenario->phase_count; i++) {
        const struct phase_config *phase = &run->scenario->phases[i];
        char rate[32] = "";
        if (phase->rate != 1) {
            snprintf(rate, sizeof rate, ": %g times the load", phase->rate);
        }
        if (phase->at < run->ended) {
            struct story_line *line = add_line(draft, phase->at);
            line->order = ORDER_OF_PHASE;
            snprintf(line->text, sizeof line->text, "phase \"%s\" begins%s", phase->name, rate);
        }
        if (phase->at < run->ended && run->ended - phase->at > phase->length) {
            struct story_line *line = add_line(draft, phase->at + phase->length);
            line->order = ORDER_OF_END;
            snprintf(line->text, sizeof line->text, "phase \"%s\" ends", phase->name);
        }
    }
}

/* Takes the lines of one of the other files. */
static void add_lines(const struct run *run, struct draft *draft,
                      struct story_line *(*tell)(const struct run *run, uint32_t *count)) {
    uint32_t count;
    struct story_line *lines = tell(run, &count);
    for (uint32_t i = 0; i < count; i++) {
        *add_line(draft, 0) = lines[i];
    }
    free(lines);
}

/* An effect joins the line of its fault, if that is the only one of its time. */
static void add_service(const struct run *run, const struct story_wish *wish, struct draft *draft) {
    for (const struct story_line *it = wish->service; it < wish->service + wish->service_count; it++) {
        struct story_line *fault = NULL;
        uint32_t count = 0;
        for (uint32_t i = 0; i < draft->count && it->is_fault; i++) {
            if (draft->lines[i].is_fault && draft->lines[i].at == time_of_instant(run, draft, it->at)) {
                fault = &draft->lines[i];
                count++;
            }
        }
        const size_t used = count == 1 ? strlen(fault->text) : 0;
        if (count == 1 && used + strlen(", so ") + strlen(it->text) < sizeof fault->text) {
            memcpy(fault->text + used, ", so ", strlen(", so "));
            memcpy(fault->text + used + strlen(", so "), it->text, strlen(it->text) + 1);
            fault->until = it->until;
        } else {
            *add_line(draft, 0) = *it;
        }
    }
}

/* Lists crashes of consumers one by one if they are few, else only their number and the times of the first and last. */
static void add_absences(const struct run *run, struct draft *draft, uint32_t workload) {
    enum { FEW = 4 };
    uint32_t all, count = 0;
    const struct absence *absences = load_absences(run->load, &all), *first = NULL, *last = NULL;
    for (uint32_t i = 0; i < all; i++) {
        if (absences[i].workload == workload) {
            first = first == NULL ? &absences[i] : first;
            last = &absences[i];
            count++;
        }
    }
    for (uint32_t i = 0; i < all && count <= FEW; i++) {
        if (absences[i].workload == workload) {
            char away[32];
            units_print_duration(away, sizeof away, (double)(absences[i].until - absences[i].from) / 1e9);
            struct story_line *line = add_line(draft, absences[i].from);
            snprintf(line->text, sizeof line->text, "%s crashes and is down for %s",
                     cluster_name(run->cluster, absences[i].consumer), away);
        }
    }
    if (count > FEW) {
        char until[32], away[32];
        units_print_duration(until, sizeof until, (double)last->from / 1e9);
        units_print_duration(away, sizeof away, (double)(first->until - first->from) / 1e9);
        struct story_line *line = add_line(draft, first->from);
        snprintf(line->text, sizeof line->text,
                 "%s crashes: the first of %u consumer crashes, the last at %s; each is down for %s",
                 cluster_name(run->cluster, first->consumer), count, until, away);
    }
}

/* Without a leader, no survivor gets further, and none of them is to blame. */
static bool ends_without_leader(const struct run *run, uint32_t system) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (it->until >= run->ended && cluster_system_of(run->cluster, it->leader) == system) {
            return false;
        }
    }
    return run->scenario->systems[system].model->has_leader;
}

static void add_stragglers(const struct run *run, struct draft *draft) {
    sim_time *since = lagging_since(run);
    for (node_id id = 0; id < cluster_node_count(run->cluster); id++) {
        if (since[id] != SIM_NEVER && !ends_without_leader(run, cluster_system_of(run->cluster, id))) {
            struct story_line *line = add_line(draft, since[id]);
            snprintf(line->text, sizeof line->text, "%s falls behind, and has not caught up by the end",
                     cluster_name(run->cluster, id));
        }
    }
    free(since);
}

/* Cuts a text that is too long after a whole word, because half a value would be a wrong value. */
static void end_at_word(char *text) {
    char *end = text + strlen(text) - strlen(" ...");
    while (end > text && *end != ' ') {
        end--;
    }
    memcpy(end, " ...", sizeof " ...");
}

struct story_line story_of_violation(const struct run *run, const struct run_check *check) {
    struct story_line line = {
        .at = check->result.at >= 0 ? check->result.at : run->ended, .is_violation = true, .order = UINT32_MAX};
    if (check->result.requests[0] != 0) { /* these requests have a story of their own */
        snprintf(line.text, sizeof line.text, "%s is violated", check->label);
        return line;
    }
    const struct check_detail detail = check_detail_with_names(run, check);
    int first_line = (int)strcspn(detail.text, check->about != NULL ? ";\n" : "\n");
    int length = snprintf(line.text, sizeof line.text, "%s is violated: %.*s",
                          check->about != NULL ? check->label : check->name, first_line, detail.text);
    line.lead_bytes = (uint32_t)(length - first_line - (int)strlen(": "));
    if (length >= (int)sizeof line.text) {
        end_at_word(line.text);
    }
    return line;
}

static void add_violations(const struct run *run, struct draft *draft) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run->result->checks[i].result.verdict == VERDICT_VIOLATED) {
            *add_line(draft, 0) = story_of_violation(run, &run->result->checks[i]);
        }
    }
}

static void add_votes_during(const struct run *run, struct draft *draft, struct interval time) {
    for (uint32_t i = 0; i < run->logs.event_count && run->logs.events[i].at <= time.until; i++) {
        const struct probe probe = run->logs.events[i];
        if (probe.kind == PROBE_VOTE && probe.at >= time.from) {
            struct story_line *line = add_line(draft, probe.at);
            snprintf(line->text, sizeof line->text, "%s votes for %s in term %llu",
                     cluster_name(run->cluster, probe.node),
                     probe.a == probe.node ? "itself" : cluster_name(run->cluster, (node_id)probe.a),
                     (unsigned long long)probe.b);
        }
    }
}

/* Adds the votes shortly before a violation, which show how two leaders were elected. */
static void add_votes(const struct run *run, struct draft *draft, sim_time violated_at) {
    add_votes_during(run, draft, (struct interval){violated_at - 2 * SIM_SECOND, violated_at});
}

/* Adds log changes shortly before a violation: each leader's first commit, which also commits its predecessors'
 * entries, and entries dropped from logs. */
static void add_log_changes(const struct run *run, struct draft *draft, sim_time violated_at) {
    const sim_time moments = 2 * SIM_SECOND;
    for (uint32_t i = 0; i < run->logs.event_count && run->logs.events[i].at <= violated_at; i++) {
        const struct probe probe = run->logs.events[i];
        const char *name = cluster_name(run->cluster, probe.node);
        bool is_late = probe.at >= violated_at - moments;
        if (probe.kind == PROBE_COMMIT && is_late && probe.c > 0) {
            struct story_line *line = add_line(draft, probe.at);
            snprintf(line->text, sizeof line->text, "%s, leader of term %llu, commits up to entry %llu (of term %llu)",
                     name, (unsigned long long)probe.b, (unsigned long long)probe.a, (unsigned long long)probe.c);
        } else if (probe.kind == PROBE_TRUNCATE && is_late) {
            struct story_line *line = add_line(draft, probe.at);
            snprintf(line->text, sizeof line->text, "%s drops its entries from %llu", name,
                     (unsigned long long)probe.a);
        }
    }
}

static int by_time(const void *a, const void *b) {
    const struct story_line *one = a, *other = b;
    if (one->at != other->at) {
        return one->at < other->at ? -1 : 1;
    }
    if (one->order != other->order) {
        return one->order < other->order ? -1 : 1;
    }
    return strcmp(one->text, other->text);
}

/* Lines left out after the line `last` are its consequences, and are not counted. Nor are steps, unless
 * some of them stay. */
static void keep_lines(const struct draft *draft, const bool *is_kept, uint32_t last, struct story *story) {
    uint32_t left_out = 0;
    enum story_rank counted = STORY_ROUTINE;
    for (uint32_t i = 0; i < draft->count; i++) {
        counted = is_kept[i] && draft->lines[i].rank == STORY_STEP ? STORY_STEP : counted;
    }
    for (uint32_t i = 0; i < draft->count; i++) {
        if (is_kept[i]) {
            story->lines[story->count] = draft->lines[i];
            story->lines[story->count++].left_out = left_out;
            left_out = 0;
        } else {
            left_out += i < last && draft->lines[i].rank <= counted;
        }
    }
}

static uint32_t count_of_rank(const struct draft *draft, enum story_rank rank) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < draft->count; i++) {
        count += draft->lines[i].rank == rank;
    }
    return count;
}

/* Keeps the first and the last lines of a rank, at most `room` in all. Returns how many. */
static uint32_t choose_of_rank(const struct draft *draft, enum story_rank rank, uint32_t room, bool *is_kept) {
    const uint32_t count = count_of_rank(draft, rank);
    uint32_t place = 0;
    uint32_t tail = count > room ? room / 3 : 0;
    for (uint32_t i = 0; i < draft->count; i++) {
        if (draft->lines[i].rank == rank) {
            is_kept[i] = place < room - tail || place >= count - tail;
            place++;
        }
    }
    return count < room ? count : room;
}

/* The first event from this line on that stays, or that does not; the number of lines if there is none. */
static uint32_t next_event(const struct draft *draft, const bool *is_kept, uint32_t from, bool stays) {
    while (from < draft->count && (draft->lines[from].rank != STORY_EVENT || is_kept[from] != stays)) {
        from++;
    }
    return from;
}

/* If the events that stay break off just before a win, the win takes the place of the winner's last try. After a split
 * vote, it takes that of a later event. */
static void prefer_win(const struct draft *draft, bool *is_kept) {
    const uint32_t next = next_event(draft, is_kept, 0, false), later = next_event(draft, is_kept, next, true);
    const char *win = next < draft->count ? strstr(draft->lines[next].text, " is elected ") : NULL;
    for (uint32_t last = next; win != NULL && last-- > 0;) {
        const char *text = draft->lines[last].text, *winner = draft->lines[next].text;
        if (draft->lines[last].rank == STORY_EVENT) {
            const bool is_own_try = strncmp(winner, text, (size_t)(win - winner) + 1) == 0;
            if (is_own_try || (strstr(text, "a split vote") == text && later < draft->count)) {
                is_kept[is_own_try ? last : later] = false;
                is_kept[next] = true;
            }
            return;
        }
    }
}

/* Without a violation: keeps the lines of models, and the beginning and end of the rest. */
static void choose_ends(const struct draft *draft, bool *is_kept) {
    uint32_t room = STORY_LINES;
    const uint32_t steps = count_of_rank(draft, STORY_STEP), details = count_of_rank(draft, STORY_DETAIL);
    room -= choose_of_rank(draft, STORY_OF_MODEL, draft->count - steps - details > room ? room / 2 : room, is_kept);
    room -= choose_of_rank(draft, STORY_EVENT, room, is_kept);
    prefer_win(draft, is_kept);
    room -= choose_of_rank(draft, STORY_ROUTINE, room, is_kept);
    if (steps <= room || room > STORY_LINES / 2) {
        choose_of_rank(draft, STORY_STEP, room, is_kept);
    }
    if (steps + details <= room) {
        choose_of_rank(draft, STORY_DETAIL, details, is_kept);
    }
}

/* With a violation: keeps what broke, and what came just before the first violation, preferring the lines of operators
 * and models; the rest of the run is its consequence. If it is known when the failure was decided, also keeps what
 * happened around that moment. Lines that are kept already stay. */
static void choose_causes(const struct draft *draft, uint32_t first_violation, sim_time decided_at, bool *is_kept) {
    enum { MOST_VIOLATIONS = 3, BEFORE_DECISION = 2, FROM_DECISION = 4, MOST_OF_OPERATORS = 3 };
    uint32_t room = STORY_LINES, decision = 0;
    for (uint32_t i = first_violation; i < draft->count && room > STORY_LINES - MOST_VIOLATIONS; i++) {
        is_kept[i] = draft->lines[i].is_violation;
        room -= is_kept[i];
    }
    for (uint32_t i = 0; i < first_violation; i++) {
        room -= is_kept[i];
    }
    while (decision < first_violation && draft->lines[decision].at < decided_at) {
        decision++;
    }
    for (uint32_t i = 0; i < first_violation && decided_at > 0 && room > 0; i++) {
        if (!is_kept[i] && i + BEFORE_DECISION >= decision && i < decision + FROM_DECISION) {
            is_kept[i] = true;
            room--;
        }
    }
    for (uint32_t i = first_violation, left = MOST_OF_OPERATORS; i-- > 0 && left > 0 && room > 0;) {
        if (!is_kept[i] && draft->lines[i].is_of_operator) {
            is_kept[i] = true;
            left--;
            room--;
        }
    }
    uint32_t of_models = room / 2;
    for (uint32_t i = first_violation; i-- > 0 && of_models > 0;) {
        if (!is_kept[i] && draft->lines[i].rank == STORY_OF_MODEL) {
            is_kept[i] = true;
            of_models--;
            room--;
        }
    }
    for (uint32_t i = first_violation; i-- > 0 && room > 0;) {
        room -= !is_kept[i];
        is_kept[i] = true;
    }
}

static uint32_t find_first_violation(const struct draft *draft) {
    uint32_t first = 0;
    while (first < draft->count && !draft->lines[first].is_violation) {
        first++;
    }
    return first;
}

static void sort(struct draft *draft) {
    if (draft->count > 0) {
        qsort(draft->lines, draft->count, sizeof *draft->lines, by_time);
    }
}

/* Adds the reply that a counterexample is about. */
static void add_named_reply(const struct run *run, struct draft *draft, const struct verdict_event *event) {
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->completed == event->at && operation->process == event->who) {
            char asked[64];
            operation_print((enum operation_kind)operation->kind, operation->key, asked, sizeof asked);
            struct story_line *line = add_line(draft, event->at);
            snprintf(line->text, sizeof line->text, "%s gets its reply: %s", verdict_client(run->cluster, operation),
                     asked);
        }
    }
}

static void add_named_operations(const struct run *run, struct draft *draft) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct check_result *result = &run->result->checks[i].result;
        if (result->event_count > 0 && result->events[0].is_client) {
            add_named_reply(run, draft, &result->events[0]);
        }
    }
}

/* Checks of a design are often judged long after the request that broke them. Returns its start; 0: there is none. */
static sim_time first_named_request(const struct run *run) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct check_result *result = &run->result->checks[i].result;
        sim_time start = result->requests[0] != 0 ? result->request_began : SIM_NEVER;
        first = start < first ? start : first;
    }
    return first != SIM_NEVER ? first : 0;
}

/* Whether all violated checks are about services, so that the protocols of the stores explain nothing. */
static bool is_about_design(const struct run *run) {
    bool is_all = true;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        is_all = is_all &&
                 (run->result->checks[i].result.verdict != VERDICT_VIOLATED || run->result->checks[i].about != NULL);
    }
    return is_all;
}

/* A failure has causes of its own, and needs the room for them. */
static void drop_steps(struct draft *draft) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < draft->count; i++) {
        if (draft->lines[i].rank < STORY_STEP) {
            draft->lines[kept++] = draft->lines[i];
        }
    }
    draft->count = kept;
}

/* A system goes on after the end, for the checks of its final state. That is only told if it leads to a violation. */
static void drop_late_lines(const struct run *run, struct draft *draft) {
    while (draft->count > 0 && draft->lines[draft->count - 1].at > run->ended &&
           !draft->lines[draft->count - 1].is_violation) {
        draft->count--;
    }
}

/* Adds all lines, in order. Returns the index of the first violation, or the number of lines. */
static uint32_t add_all(const struct run *run, const struct story_wish *wish, struct draft *draft) {
    add_phases(run, draft);
    add_audit(run, draft);
    add_joined_faults(run, draft);
    add_service(run, wish, draft);
    add_lines(run, draft, deed_story);
    add_stragglers(run, draft);
    add_lines(run, draft, model_story);
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        add_absences(run, draft, i);
    }
    if (wish->decided_at > 0) {
        add_named_operations(run, draft);
    }
    add_violations(run, draft);
    if (wish->decided_at > 0 || find_first_violation(draft) < draft->count) {
        drop_steps(draft);
    }
    sort(draft);
    drop_late_lines(run, draft);
    const uint32_t first = find_first_violation(draft);
    if (first < draft->count && !is_about_design(run)) {
        sim_time violated_at = draft->lines[first].at;
        add_votes(run, draft, violated_at);
        add_log_changes(run, draft, violated_at);
        sort(draft);
    }
    return find_first_violation(draft);
}

static void use_names(const struct run *run, struct story_line *lines, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        names_replace(run, lines[i].text, sizeof lines[i].text);
    }
}

void story_insert(struct story *story, const struct story_line *line) {
    if (story->count == STORY_LINES) {
        return;
    }
    uint32_t place = story->count++;
    for (; place > 0 && story->lines[place - 1].at >= line->at; place--) {
        story->lines[place] = story->lines[place - 1];
    }
    story->lines[place] = *line;
}

/* Where the text has this name, and not a longer one; NULL: nowhere. */
static const char *find_name(const char *text, const char *name) {
    const char *at = strstr(text, name);
    while (at != NULL && at[strlen(name)] >= '0' && at[strlen(name)] <= '9') {
        at = strstr(at + 1, name);
    }
    return at;
}

/* The single node that a line is about; "": there is none. */
static struct phrase subject_of(const struct run *run, const struct story_line *line) {
    const struct phrase deed = phrase_of("%.*s", (int)story_deed_bytes(line), line->text);
    for (node_id node = 0; node < run->scenario->node_count && strstr(deed.text, " and ") == NULL; node++) {
        const struct phrase name = names_node(run->scenario, node);
        if (find_name(line->text, name.text) == line->text) {
            return name;
        }
    }
    return (struct phrase){""};
}

/* The first term or ballot in a line, such as "term 5"; "": there is none. */
static struct phrase round_of(const struct story_line *line) {
    const struct phrase deed = phrase_of("%.*s", (int)story_deed_bytes(line), line->text);
    const char *term = strstr(deed.text, " term "), *at = term != NULL ? term : strstr(deed.text, " ballot ");
    return at != NULL ? phrase_of("%.*s", (int)strcspn(at + 1, ",)"), at + 1) : (struct phrase){""};
}

static bool is_unnamed(const struct story_causes *causes, struct phrase name) {
    return name.text[0] != '\0' && find_name(causes->words, name.text) == NULL;
}

/* A late fault comes after the wrong step, and before its harm. */
enum cause_kind { CAUSE_OPERATOR, CAUSE_LATE_FAULT, CAUSE_FAULT, CAUSE_LEADER, CAUSE_OTHER };

/* `later`: the subjects of the lines of this kind that come after it. A node's last change of role explains the role
 * that it has, but the first election of a run explains nothing. */
static bool is_cause(const struct story_causes *causes, enum cause_kind kind, const struct story_line *line,
                     struct phrase subject, const char *later) {
    if (kind == CAUSE_OPERATOR || line->is_of_operator) { /* a change of the members matters long after it */
        return kind == CAUSE_OPERATOR && line->is_of_operator;
    }
    if (kind == CAUSE_FAULT || kind == CAUSE_LATE_FAULT) {
        return !causes->is_of_nodes || !is_unnamed(causes, subject); /* clients do not see which node failed */
    }
    if (is_unnamed(causes, subject) || line->is_peak) {
        return false;
    }
    const struct phrase round = round_of(line);
    if (kind == CAUSE_OTHER) {
        return !is_unnamed(causes, round);
    }
    const bool is_last = find_name(later, subject.text) == NULL;
    if (round.text[0] == '\0') {
        return is_last;
    }
    return !is_unnamed(causes, round) || (is_last && line->rank != STORY_ROUTINE);
}

/* The first line after this time, or else the last. */
static struct story_line *line_after(struct story *story, sim_time at) {
    uint32_t place = 0;
    while (place + 1 < story->count && story->lines[place].at <= at) {
        place++;
    }
    return &story->lines[place];
}

/* Inserts the last causes of the draft, and frees it. The first of them counts those that have no room. */
static void insert_last(const struct run *run, const struct story_causes *causes, enum cause_kind kind,
                        struct draft *draft, struct story *story) {
    enum { MOST = 4, MOST_LATE = 2 };
    uint32_t most = kind == CAUSE_LATE_FAULT ? MOST_LATE : MOST;
    for (uint32_t i = 0; i < story->count && kind == CAUSE_FAULT; i++) {
        most = story->lines[i].is_fault && story->lines[i].at > causes->at ? MOST - 1 : most; /* it shares its room */
    }
    const bool is_late = kind == CAUSE_LATE_FAULT;
    const sim_time until = is_late && story->count > 0 ? story->lines[story->count - 1].at : causes->at;
    struct story_line kept[MOST];
    uint32_t count = 0;
    struct phrase later = {""};
    sort(draft);
    for (uint32_t i = draft->count; i-- > 0;) {
        struct story_line *line = &draft->lines[i];
        if (line->at > until || (is_late && line->at <= causes->at)) {
            continue;
        }
        use_names(run, line, 1);
        const struct phrase subject = subject_of(run, line);
        if (!is_cause(causes, kind, line, subject, later.text)) {
            continue;
        }
        later = phrase_of("%s%s, ", later.text, subject.text);
        if (count > 0 && (kind == CAUSE_FAULT || is_late) && join_faults(&kept[count - 1], line)) {
            continue;
        }
        if (count < most && story->count + count < STORY_LINES) {
            kept[count++] = *line;
        } else {
            (count > 0 ? &kept[count - 1] : line_after(story, line->at))->left_out++;
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        story_insert(story, &kept[i]);
    }
    free(draft->lines);
}

void story_add_causes(const struct run *run, const struct story_causes *causes, struct story *story) {
    struct draft faults = {.is_plain = true, .is_spared = causes->is_spared};
    struct draft leaders = {.is_plain = true}, others = {.is_plain = true};
    struct draft operators = {.is_plain = true}, late = faults;
    struct violation_story lost = {0};
    if (causes->is_of_nodes) {
        violation_story_of_loss(run, causes->at, &lost);
    }
    use_names(run, lost.lines, lost.count);
    for (uint32_t i = 0; i < lost.count; i++) {
        story_insert(story, &lost.lines[i]);
    }
    add_faults(run, &late);
    add_faults(run, &operators);
    add_faults(run, &faults);
    add_lines(run, &leaders, deed_story_of_leaders);
    if (!causes->is_of_one_key) {
        add_lines(run, &others, model_story);
    }
    if (causes->is_of_nodes) {
        add_log_changes(run, &others, causes->at);
    }
    if (causes->is_of_nodes && (strstr(causes->words, "vot") != NULL || strstr(causes->words, "leaders") != NULL)) {
        add_votes(run, &others, causes->at);
    }
    insert_last(run, causes, CAUSE_OPERATOR, &operators, story);
    insert_last(run, causes, CAUSE_LATE_FAULT, &late, story);
    insert_last(run, causes, CAUSE_FAULT, &faults, story);
    insert_last(run, causes, CAUSE_LEADER, &leaders, story);
    insert_last(run, causes, CAUSE_OTHER, &others, story);
}

/* Inserts a line that has to stay, no later than at the index `place`. */
static void insert_kept(struct draft *draft, uint32_t place, const struct story_line *line, bool *is_kept) {
    while (place > 0 && draft->lines[place - 1].at > line->at) {
        place--;
    }
    add_line(draft, 0);
    for (uint32_t i = draft->count - 1; i > place; i--) {
        draft->lines[i] = draft->lines[i - 1];
        is_kept[i] = is_kept[i - 1];
    }
    draft->lines[place] = *line;
    is_kept[place] = true;
}

static void tell_with(const struct run *run, const struct story_wish *wish, const struct violation_story *own,
                      struct story *story) {
    const sim_time decided_at = wish->decided_at;
    struct draft draft = {.is_plain = wish->is_plain};
    *story = (struct story){.without_lines = time_series_failures(run) > 0 ? "requests fail without any fault or peak"
                                                                           : "only normal load"};
    uint32_t first = add_all(run, wish, &draft);
    bool *is_kept = memory_new(draft.count + (size_t)VIOLATION_STORY_LINES, sizeof *is_kept);
    for (uint32_t i = 0; i < own->count; i++) {
        insert_kept(&draft, first++, &own->lines[i], is_kept);
    }
    if (first < draft.count || decided_at > 0) {
        const sim_time began = own->lost_after > 0 ? own->lost_after : first_named_request(run);
        choose_causes(&draft, first, decided_at > 0 ? decided_at : began, is_kept);
    } else {
        choose_ends(&draft, is_kept);
    }
    keep_lines(&draft, is_kept, first, story);
    use_names(run, story->lines, story->count);
    free(is_kept);
    free(draft.lines);
}

void story_tell(const struct run *run, struct story *story) {
    tell_with(run, &(struct story_wish){0}, &(struct violation_story){0}, story);
}

/* A turning point needs the room for the events around it. */
void story_tell_as(const struct run *run, const struct story_wish *wish, struct story *story) {
    struct violation_story own = {0};
    if (wish->decided_at == 0) {
        violation_story_tell(run, &own);
    }
    tell_with(run, wish, &own, story);
}

void story_tell_decided(const struct run *run, sim_time decided_at, struct story *story) {
    story_tell_as(run, &(struct story_wish){.decided_at = decided_at}, story);
}

static struct story_line *finish_uncut(const struct run *run, struct draft *draft, uint32_t *count) {
    sort(draft);
    use_names(run, draft->lines, draft->count);
    *count = draft->count;
    return draft->lines;
}

struct story_line *story_uncut(const struct run *run, uint32_t *count) {
    struct draft draft = {.is_plain = true};
    add_phases(run, &draft);
    add_faults(run, &draft);
    add_lines(run, &draft, deed_story);
    add_lines(run, &draft, model_story);
    add_votes_during(run, &draft, (struct interval){0, run->ended});
    add_violations(run, &draft);
    return finish_uncut(run, &draft, count);
}

struct story_line *story_of_elections(const struct run *run, uint32_t *count) {
    struct draft draft = {.is_plain = true};
    add_lines(run, &draft, deed_story_of_elections);
    drop_steps(&draft);
    return finish_uncut(run, &draft, count);
}

size_t story_deed_bytes(const struct story_line *line) {
    static const char *const joints[] = {", because ", ", so ", ", when ", ", after ", ", although "};
    size_t bytes = line->lead_bytes > 0 ? line->lead_bytes : strlen(line->text);
    for (size_t i = 0; i < sizeof joints / sizeof joints[0]; i++) {
        const char *at = strstr(line->text, joints[i]);
        bytes = at != NULL && (size_t)(at - line->text) < bytes ? (size_t)(at - line->text) : bytes;
    }
    return bytes;
}

uint32_t story_line_at(const struct story *story, sim_time at) {
    uint32_t count = story->count;
    while (count > 0 && story->lines[count - 1].at > at) {
        count--;
    }
    return count > 0 ? count - 1 : story->count;
}

const char *story_round_name(const struct scenario *scenario, node_id node) {
    const struct system_config *system = scenario_system_of(scenario, node);
    return strcmp(family_of_model(system->model->name), "paxos") == 0 ? "ballot" : "term";
}
