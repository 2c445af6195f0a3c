/* Laws: rules that every correct protocol keeps at each step. They are judged on the real memory and disk of a node, so
 * a broken one shows the first wrong step, long before a client sees any harm.
 *
 * Hunts, scripts and `explore` judge them. Another run does so only if "expect" names them. Once a disk of the system
 * has lost or damaged what it had confirmed, they are excused.
 *
 * The first three need only marks: `is_durable`, `is_final` and `grows` in the table of the state (fields.h), and a
 * table of the messages that vouch. The others are asserted by the model's code. */
#ifndef SPACELIKE_LAWS_H
#define SPACELIKE_LAWS_H

#include "fields.h"

#ifdef __cplusplus
extern "C" {
#endif

enum law {
    LAW_VOUCHING, /* a vote, acceptance or acknowledgement leaves only when its record is durable, or committed */
    LAW_FINAL,    /* a final field never changes, and a growing one never falls */
    LAW_RESTART,  /* a restart rebuilds the durable state */
    LAW_DERIVED,  /* derived state equals what the log implies */
    LAW_REPLIES,  /* a reply counts only for a call that it can answer */
    LAW_ORDER,    /* a write begins only when the records that it needs are durable */
    LAW_COUNT
};

/* A message that promises something about the sender's disk: {PROMISE, "ballot", LAYOUT_PAGES, "promised"}.
 *
 * The disk must have a record whose field is at least as high as the message's, or the message must wait for that
 * write. If the record has a KEY_FIELD or SLOT_FIELD, it must equal the message's. With LAYOUT_STATE, `record` names a
 * LOG_FIELD, and the message's field is the index of an entry. A value of 0 promises nothing. */
struct model_vouch {
    uint32_t message;
    const char *field;
    enum layout_kind kind; /* LAYOUT_RECORD, LAYOUT_LOG, LAYOUT_PAGES or LAYOUT_STATE */
    const char *record;
    bool (*applies)(const void *params, const void *state, const void *body); /* NULL: to all of this type */
};

/* Each member may be left out. The functions run only while laws are judged, and must change nothing. */
struct model_laws {
    const struct model_vouch *vouches; /* ends with a NULL field */
    uint32_t asserted;                 /* 1 << law for each law that the functions below, or the handlers, judge */
    void (*after_step)(const struct node *node, const void *state);
    /* Shows the durable state that the table of the state does not reach, with node_show_entry. It runs before a
     * process ends, and after the restart. */
    void (*list_durable)(const struct node *node, const void *state);
    /* Whether the node has changed durable state, and has put off the write on purpose. */
    bool (*owes_write)(const struct node *node, const void *state);
};

/* Whether the law is judged in this run. If so, the call counts as a chance to break it. */
bool node_judges_law(const struct node *node, enum law law);
/* The text follows the node's name: "has the commit index 7, but its log ends at 5". */
void node_break_law(const struct node *node, enum law law, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Like assert, but `holds` is evaluated only if the law is judged. */
#define NODE_LAW(node, law, holds, ...)                                                                                \
    (node_judges_law(node, law) && !(holds) ? node_break_law(node, law, __VA_ARGS__) : (void)0)

/* Shows one entry of a collection that no table describes. Its marked fields are judged as those of the state are. */
void node_show_entry(const struct node *node, const char *name, uint64_t key, const struct model_field *fields,
                     const void *entry);

/* A number that all nodes of the system share, for laws about several of them. It begins as 0, and survives crashes.
 * Use it only while a law is judged, and never act on it. The pointer lasts until the next call. */
uint64_t *node_law_memory(const struct node *node, const char *name, uint64_t key);

/* A reply can answer a call only if it was sent after the call began. Call the first function when a call begins, but
 * not when it is repeated. Call the second one where the running handler's message counts as its reply. */
void node_begin_call(const struct node *node, const char *name, uint64_t key);
void node_count_as_reply(const struct node *node, const char *name, uint64_t key);

/* A crash may keep any of the writes in progress, and lose the others. So if a write is only correct together with an
 * earlier record, that record must be durable first. Call this before such a write, once for each record that it needs.
 * The words are for the report: node_write_needs(node, "writes a snapshot", "its term", term_ticket). */
void node_write_needs(const struct node *node, const char *action, const char *record, disk_ticket ticket);

#ifdef __cplusplus
}
#endif

#endif
