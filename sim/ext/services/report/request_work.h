/* The work that a request of a design caused: its handlers and steps in all services, including those of consumers and
 * of the batches that it joined. It needs a journal that keeps steps. */
#ifndef SIM_EXT_SERVICES_REPORT_REQUEST_WORK_H
#define SIM_EXT_SERVICES_REPORT_REQUEST_WORK_H

#include "sim/base/sort.h"
#include "sim/ext/services/design/journal.h"

/* The journal of a run if it has kept its steps; otherwise NULL. */
const struct journal *journal_with_steps(const struct cluster *cluster);

/* The journal's records, sorted by id. */
struct work_index {
    const struct journal *journal;
    struct sort_entry *steps, *tasks, *members;
};

struct work_index work_index_make(const struct journal *journal);
void work_index_free(struct work_index *index);
uint32_t work_first_with(const struct sort_entry *entries, uint32_t count, uint64_t id); /* or with a greater one */

struct request_work {
    const struct journal *journal;
    uint64_t id;
    uint32_t *tasks, *steps; /* indices in the journal, ascending */
    uint32_t task_count, step_count;
};

struct request_work request_work_of(const struct work_index *index, uint64_t id);
void request_work_free(struct request_work *work);

/* False: the task is of another request, and took this one from a list. */
bool request_work_owns(const struct request_work *work, const struct task_record *task);

/* What a step did itself, apart from the steps inside it. */
struct own_part {
    enum step_result result;
    sim_time ended;                     /* SIM_NEVER: not yet */
    int64_t found;                      /* for a read; 0: nothing */
    const struct change_record *change; /* what it asked a table to do; NULL: nothing */
};

struct own_part request_work_own_part(const struct request_work *work, uint32_t place); /* `place` in its steps */

bool step_list_has(struct step_list list, uint32_t step);

#endif
