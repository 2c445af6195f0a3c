/* The lines in the logs of all nodes that mention what a failure names, such as the number of an order. */
#ifndef SIM_EXT_PROGRAMS_REPORT_MENTIONS_H
#define SIM_EXT_PROGRAMS_REPORT_MENTIONS_H

#include "sim/machine/outside.h"

enum { MENTION_WORDS = 3, MENTION_WORD_BYTES = 48, MENTIONS_OF_A_WORD = 8 };

struct mentions {
    char words[MENTION_WORDS][MENTION_WORD_BYTES];
    uint32_t lines[MENTION_WORDS * MENTIONS_OF_A_WORD]; /* in the log, ascending */
    uint32_t word_count, line_count;
};

/* The failure is what `node` has logged just before `at`. */
struct mentions mentions_find(struct outside_log log, node_id node, sim_time at);

#endif
