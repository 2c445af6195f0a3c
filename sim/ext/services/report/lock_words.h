/* Sentences that name both sides of a wait for a lock. */
#ifndef SIM_EXT_SERVICES_REPORT_LOCK_WORDS_H
#define SIM_EXT_SERVICES_REPORT_LOCK_WORDS_H

#include "sim/ext/services/report/lock_waits.h"
#include "sim/run/words/phrase.h"

#define LOCK_WORDS_TITLE "Waits for locks"

/* "buy waits 392 times for a row of db.stock that refill has locked, for 2.4 s on average. The longest: ..." */
struct phrase lock_group_words(const struct run *run, const struct lock_group *group);
/* How many of the groups are worth telling. Moves these to the front. */
uint32_t lock_groups_choose(struct lock_groups *groups);

/* Whole sentences, if locks explain most of the failures or of the time in this period; otherwise "". */
struct phrase lock_cause_words(const struct run *run, struct interval period, bool is_about_time);

/* How long a row is locked, if the queue for it takes a telling share of the time. Otherwise empty. */
struct phrase lock_queue_words(const struct run *run, struct interval period);

#endif
