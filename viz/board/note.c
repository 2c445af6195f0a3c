#include "viz/board/note.h"

#include "sim/report/additions.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/design/link_words.h"
#include "sim/run/words/names.h"

static const char *name_of(const struct glance *glance, uint32_t system) {
    return glance->run->scenario->systems[system].name;
}

static struct note cause(uint32_t system, struct phrase title, struct phrase words) {
    return (struct note){.system = system, .title = title, .words = words, .weight = NOTE_CAUSE};
}

static struct note cause_and_effect(uint32_t system, struct phrase title, struct phrase effect) {
    struct note note = cause(system, title, effect);
    note.has_comma = true;
    return note;
}

/* The latest crash, pause or cut of the system's nodes in the `span` before the moment; NULL: none. */
static const struct fault_occurrence *recent_loss(const struct glance *glance, uint32_t system, sim_time span) {
    const struct run *run = glance->run;
    for (uint32_t i = cluster_occurrence_count(run->cluster); i-- > 0;) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start <= glance->at && it->start >= glance->at - span && fault_hits_system(run, it, system) &&
            fault_does(run, it, HARM_DOWN | HARM_PAUSE | HARM_PARTITION) &&
            (it->end > glance->at || fault_does(run, it, HARM_DOWN))) {
            return it;
        }
    }
    return NULL;
}

/* A log gives a lost consumer's partitions to others only when its session ends. */
static bool tell_session(const struct glance *glance, uint32_t system, struct note *note) {
    const struct glance_system *it = &glance->systems[system];
    const sim_time session = system_time_parameter(&glance->run->scenario->systems[system], "session_timeout");
    const uint32_t consumer = it->consumer;
    const struct fault_occurrence *loss = consumer != UINT32_MAX ? recent_loss(glance, consumer, session) : NULL;
    if (session == 0 || loss == NULL || !it->has_backlog || it->backlog < it->backlog_before) {
        return false;
    }
    const struct phrase node = loss->target_count == 1 ? node_words(glance->run, loss->targets[0])
                                                       : phrase_of("%s", name_of(glance, consumer));
    *note = cause(system, phrase_of("%s waits for %s", name_of(glance, system), node.text),
                  phrase_of("until its session ends, after %s", phrase_time(session).text));
    return true;
}

static bool tell_leader(const struct glance *glance, uint32_t system, struct note *note) {
    const struct glance_system *it = &glance->systems[system];
    if (it->working == 0 || it->part->count == 1) {
        return false;
    }
    const bool is_partial = it->fault != NULL && links_are_partial(glance->run, it->fault);
    if (it->leader != NODE_NONE && glance->nodes[it->leader] >= NODE_IS_CUT && !is_partial) {
        *note =
            cause_and_effect(system,
                             phrase_of("%s is %s, but still leads", names_node(glance->run->scenario, it->leader).text,
                                       glance->nodes[it->leader] == NODE_IS_CUT ? "cut off" : "paused"),
                             phrase_of("and no other node has taken over"));
        return true;
    }
    if (it->lacks_leader && it->fault == NULL) {
        *note = cause(system, phrase_of("%s has no leader", name_of(glance, system)),
                      phrase_of("until an election succeeds"));
        return true;
    }
    if (it->lacks_leader) {
        *note = cause(system, phrase_of("%s has no leader", name_of(glance, system)),
                      phrase_of("while %s", fault_state_words(glance->run, it->fault).text));
        return true;
    }
    return false;
}

static bool tell_overload(const struct glance *glance, uint32_t system, struct note *note) {
    const struct glance_system *it = &glance->systems[system];
    const bool is_one = !it->part->is_saturated;
    if (it->working == 0 || it->part->most_busy < 0.95 || (is_one && !it->has_waiting && it->failed < 0.01)) {
        return false;
    }
    if (it->fault != NULL && fault_does(glance->run, it->fault, HARM_SPEED)) {
        *note = cause_and_effect(system, fault_state_words(glance->run, it->fault), phrase_of("and cannot keep up"));
        return true;
    }
    *note = cause(system,
                  phrase_of("%s is overloaded", is_one ? names_node(glance->run->scenario, it->part->busiest).text
                                                       : name_of(glance, system)),
                  it->fault != NULL ? phrase_of("while %s", fault_state_words(glance->run, it->fault).text)
                  : is_one          ? phrase_of("while the others have time to spare")
                                    : phrase_of("with all its cores busy"));
    return true;
}

static bool tell_threads(const struct glance *glance, uint32_t system, struct note *note) {
    const struct glance_system *it = &glance->systems[system];
    if (it->without_thread < 10 || it->working == 0) {
        return false;
    }
    *note = cause_and_effect(system, phrase_of("%s has no free thread", name_of(glance, system)),
                             phrase_of("so %s requests wait", phrase_count(it->without_thread).text));
    note->is_momentary = true;
    return true;
}

/* The first part that fails or waits for calls to the system; NULL: none. */
static const struct architecture_call *troubled_call(const struct glance *glance, uint32_t system) {
    const struct architecture *architecture = glance->architecture;
    for (const struct architecture_call *it = architecture->calls; it < architecture->calls + architecture->call_count;
         it++) {
        if (it->to == glance->first_system + system && (architecture_waits(it) || architecture_fails(it))) {
            return it;
        }
    }
    return NULL;
}

/* The fault that is active on the system, or else one that ended so recently that calls still fail because of it. */
static const struct fault_occurrence *fault_to_blame(const struct glance *glance, uint32_t system) {
    const struct architecture *architecture = glance->architecture;
    const struct fault_occurrence *fault = glance->systems[system].fault;
    for (uint32_t i = cluster_occurrence_count(glance->run->cluster); fault == NULL && i-- > 0;) {
        const struct fault_occurrence *it = cluster_occurrence(glance->run->cluster, i);
        const bool is_recent = it->start <= glance->at && it->end >= 2 * architecture->from - architecture->until;
        fault = is_recent && fault_hits_system(glance->run, it, system) ? it : NULL;
    }
    return fault;
}

static bool tell_blame(const struct glance *glance, uint32_t system, bool needs_fault, struct note *note) {
    const struct architecture_call *call = troubled_call(glance, system);
    const struct fault_occurrence *fault = fault_to_blame(glance, system);
    if (call == NULL || !architecture_is_cause(glance->architecture, glance->first_system + system) ||
        (fault == NULL && needs_fault) ||
        (fault == NULL && !architecture_waits(call) && call->failed * call->rate < 3)) {
        return false;
    }
    const struct architecture_part *from = &glance->architecture->parts[call->from];
    if (fault == NULL && from->model != NULL && fault_to_blame(glance, call->from - glance->first_system) != NULL) {
        return false; /* a caller that stalls misses its own deadlines */
    }
    const bool is_wide = fault != NULL && from->model != NULL &&
                         fault_hits_system(glance->run, fault, call->from - glance->first_system);
    const struct phrase calls =
        from->model == NULL
            ? phrase_of("requests")
            : phrase_of("%s from %s to %s",
                        glance->systems[call->from - glance->first_system].consumer == system ? "messages" : "calls",
                        from->name, is_wide ? glance->run->scenario->systems[system].name : "it");
    const struct phrase effect =
        architecture_waits(call) ? phrase_of("%s %s wait", phrase_count(call->waiting).text, calls.text)
        : call->failed >= 1      ? phrase_of("all %s fail", calls.text)
                                 : phrase_of("%s of the %s now fail", phrase_share(call->failed).text, calls.text);
    if (fault == NULL) {
        *note = cause_and_effect(system,
                                 phrase_of("%s %s", name_of(glance, system),
                                           architecture_waits(call) ? "replies slowly" : "fails or replies too late"),
                                 phrase_of("so %s", effect.text));
        note->weight = from->model != NULL ? NOTE_PLACE : NOTE_STATE;
    } else if (fault->end > glance->at) {
        *note = cause_and_effect(system, fault_state_words(glance->run, fault), phrase_of("so %s", effect.text));
        note->is_of_users = from->model == NULL && !architecture_waits(call);
    } else {
        *note = cause_and_effect(system, phrase_of("%s is recovering", name_of(glance, system)),
                                 phrase_of("but %s", effect.text));
        note->weight = NOTE_STATE;
    }
    note->is_momentary = true;
    return true;
}

static bool tell_faulty(const struct glance *glance, uint32_t system, struct note *note) {
    return tell_blame(glance, system, true, note);
}

static bool tell_place(const struct glance *glance, uint32_t system, struct note *note) {
    return tell_blame(glance, system, false, note);
}

static bool tell_fault(const struct glance *glance, uint32_t system, struct note *note) {
    const struct fault_occurrence *fault = glance->systems[system].fault;
    if (fault == NULL) {
        return false;
    }
    *note = (struct note){.system = system,
                          .title = fault_state_words(glance->run, fault),
                          .words = fault->end < glance->run->scenario->duration
                                       ? phrase_span(fault->start, fault->end)
                                       : phrase_of("since %s", phrase_clock(fault->start).text)};
    return true;
}

static bool tell_backlog(const struct glance *glance, uint32_t system, struct note *note) {
    const struct glance_system *it = &glance->systems[system];
    const uint32_t consumer = it->consumer;
    if (!it->has_backlog || consumer == UINT32_MAX) {
        return false;
    }
    const bool shrinks = it->backlog < it->backlog_before;
    const bool is_in_order = !shrinks && glance->run->scenario->systems[system].model->has_offsets;
    *note = cause_and_effect(
        system, phrase_of("%s %s", name_of(glance, consumer), shrinks ? "is catching up" : "does not keep up"),
        phrase_of("and %s messages wait in %s%s", phrase_count(it->backlog).text, name_of(glance, system),
                  is_in_order ? ". Those of one partition run one after the other" : ""));
    note->is_momentary = true;
    return true;
}

struct note note_of(const struct glance *glance) {
    static bool (*const tellers[])(const struct glance *glance, uint32_t system, struct note *note) = {
        tell_session, tell_leader, tell_overload, tell_faulty, tell_threads, tell_place, tell_fault, tell_backlog};
    struct note note = {.system = UINT32_MAX};
    for (size_t i = 0; i < sizeof tellers / sizeof tellers[0]; i++) {
        for (uint32_t system = glance->run->scenario->system_count; system-- > 0;) {
            if (tellers[i](glance, system, &note)) {
                return note;
            }
        }
    }
    return note;
}

static struct phrase sentence_of_note(const struct run *run, const struct note *note, sim_time at) {
    const struct phrase start = note->is_momentary ? phrase_of("At %s, %s", phrase_clock(at).text, note->title.text)
                                                   : phrase_capital(note->title.text, run->scenario);
    return phrase_of("%s%s %s.", start.text, note->has_comma ? "," : "", note->words.text);
}

static struct phrase find_cause(const void *context, const struct run *run, struct interval period, bool needs_reason) {
    const struct readings *readings = context;
    const enum note_weight least = needs_reason ? NOTE_CAUSE : NOTE_PLACE;
    static const double places[] = {0.5, 0.2, 0.9};
    for (size_t i = 0; i < sizeof places / sizeof places[0] && readings->count >= 2; i++) {
        const sim_time at = period.from + (sim_time)(places[i] * (double)(period.until - period.from));
        struct glance glance = glance_at(run, readings, at);
        const struct note note = note_of(&glance);
        glance_free(&glance);
        if (note.system != UINT32_MAX && note.weight >= least && !note.is_of_users) {
            return sentence_of_note(run, &note, at);
        }
    }
    return needs_reason ? phrase_of("%s", "")
                        : cause_added(run, (struct cause_question){.kind = CAUSE_IN_KEYS, .period = period}).words;
}

struct sentence sentence_with_notes(const struct run *run, const struct run_report *report,
                                    const struct readings *readings, const struct time_series *course) {
    return headline_of(run, report, course, &(struct sentence_notes){find_cause, readings});
}
