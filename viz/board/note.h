/* The note that names the cause of the trouble at one moment: "kafka waits for counter/1", "until its session ends". */
#ifndef VIZ_BOARD_NOTE_H
#define VIZ_BOARD_NOTE_H

#include "sim/report/headline.h"
#include "sim/run/words/phrase.h"
#include "viz/board/glance.h"

enum note_weight {
    NOTE_STATE, /* it only says what a fault does, or what is left of it */
    NOTE_PLACE, /* it says where the trouble begins, but not why */
    NOTE_CAUSE
};

struct note {
    uint32_t system;            /* UINT32_MAX: there is nothing to say */
    struct phrase title, words; /* a clause, and what continues it after a space or a comma; `words` may be "" */
    enum note_weight weight;
    bool has_comma;    /* `words` is a clause of its own */
    bool is_of_users;  /* it only says that a fault makes their requests fail, as a finding does */
    bool is_momentary; /* its figures are those of the glance */
};

struct note note_of(const struct glance *glance);

/* The sentence about a concluded run, with a cause from its notes if they have one. */
struct sentence sentence_with_notes(const struct run *run, const struct run_report *report,
                                    const struct readings *readings, const struct time_series *course);

#endif
