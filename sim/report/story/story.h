/* The story of a run: what happened and why, in a dozen moments at most, from deeds, probes, faults and verdicts. */
#ifndef SIM_REPORT_STORY_STORY_H
#define SIM_REPORT_STORY_STORY_H

#include "sim/judge/result.h"
#include "sim/run/run.h"

enum { STORY_LINES = 12 };

/* Decides which lines stay if there are too many. */
enum story_rank {
    STORY_EVENT,
    STORY_OF_MODEL, /* reported by a model: usually the cause of the rest */
    STORY_ROUTINE,  /* a system elects its first leader */
    STORY_STEP,  /* how an event came about, or a step of a request. Beside many events, all of these stay, or none */
    STORY_DETAIL /* a single vote. All of these stay, or none */
};

enum { STORY_LEGS = 3 };

/* Messages of one type: from each node of one set to each node of the other. Bit 0 is the node `first`. */
struct story_leg {
    const char *type;
    node_id first;
    uint64_t from, to;
    bool is_ahead; /* they leave at this moment, or when a write is durable; otherwise they have arrived */
};

/* One moment. */
struct story_line {
    sim_time at;
    sim_time until; /* the end of the outage that it tells of; 0: it tells of none */
    enum story_rank rank;
    bool is_violation;
    bool is_wrong_step;  /* it leads to a violation, which has a later line */
    bool is_fault;       /* a fault begins or ends */
    bool is_of_operator; /* a change of the members begins */
    bool is_peak;        /* it tells of a peak of work */
    bool is_usual;       /* a model has reported a peak of this size before */
    bool is_lasting;     /* it tells of something that goes on for a second or more */
    bool has_key;        /* it is about `key`, which the stage should follow */
    uint64_t key;
    char text[240];      /* a sentence without a full stop: the deed, and its cause if that is known */
    uint32_t lead_bytes; /* of a violation: the part of `text` that names it, before its details; 0: all */
    uint32_t left_out;   /* events left out between the previous line and this one */
    int64_t order;       /* among the lines of the same time */
    struct story_leg legs[STORY_LEGS]; /* the messages that led to it, and those that it sends */
    uint32_t leg_count;
};

struct story {
    struct story_line lines[STORY_LINES];
    uint32_t count;
    const char *without_lines; /* what to say if there are none */
};

/* What an occurrence of a fault did: "2 nodes affected, 3 writes lost"; "it affected nothing". Without `counts_nodes`,
 * the text may be empty. */
void story_touched(const struct fault_config *fault, const struct fault_occurrence *occurrence, bool counts_nodes,
                   char *text, size_t size);

/* What an occurrence of a fault does: "crashes store/1". */
void story_fault(const struct run *run, const struct fault_occurrence *occurrence, char *text, size_t size);

struct story_wish {
    /* For a reader who has not seen the scenario: it does not use its names of faults. */
    bool is_plain;
    /* When the failure was decided. The story then tells what happened around that moment and before the failure, and
     * when the operations named in the violation were completed. 0: unknown; see violation_story.h. */
    sim_time decided_at;
    /* What users got. One that has `is_fault` is the effect of the fault that begins or ends then, and joins its line.
     */
    const struct story_line *service;
    uint32_t service_count;
};
void story_tell_as(const struct run *run, const struct story_wish *wish, struct story *story);
void story_tell_decided(const struct run *run, sim_time decided_at, struct story *story);
void story_tell(const struct run *run, struct story *story); /* it has no lines on the operations of a violation */

/* These two return any number of lines, in order; free() them. The first also has each vote. */
struct story_line *story_uncut(const struct run *run, uint32_t *count);
struct story_line *story_of_elections(const struct run *run, uint32_t *count);

struct story_line story_of_violation(const struct run *run, const struct run_check *check); /* its single line */

/* The length of the part of a line that tells the deed. The rest gives its cause or its effect. */
size_t story_deed_bytes(const struct story_line *line);
/* The index of the last line at or before `at`; the number of lines if there is none. */
uint32_t story_line_at(const struct story *story, sim_time at);

/* Adds a line in the order of time, before those of the same time. A full story stays as it is. */
void story_insert(struct story *story, const struct story_line *line);

struct story_causes {
    sim_time at;
    const bool *is_spared; /* by fault of the scenario: the violation also happens without it */
    const char *words;     /* all that is said of the violation; they name its nodes and terms */
    bool is_of_nodes;      /* so votes and changes of logs count */
    bool is_of_one_key;    /* so what models report of all keys does not count */
};
/* Inserts the last events that belong to a violation, in plain words. */
void story_add_causes(const struct run *run, const struct story_causes *causes, struct story *story);

const char *story_round_name(const struct scenario *scenario, node_id node); /* "term", or for Paxos "ballot" */

#endif
