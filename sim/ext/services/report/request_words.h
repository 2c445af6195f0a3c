/* What a request of a design did, in words. */
#ifndef SIM_EXT_SERVICES_REPORT_REQUEST_WORDS_H
#define SIM_EXT_SERVICES_REPORT_REQUEST_WORDS_H

#include "sim/ext/services/report/request_work.h"
#include "sim/run/run.h"

/* The client's operation with this id; NULL: it is a tick or a batch. */
const struct operation *request_operation(const struct run *run, uint64_t id);

/* Each of these adds a phrase in the past tense, without its subject. */
/* "found nothing in redis.items". Adds nothing for a step that only runs other steps. */
void request_step_words(const struct request_work *work, uint32_t place, struct text *out);
void request_arrival_words(const struct request_work *work, uint32_t place, struct text *out); /* "ran order again" */
/* "crashed before it published to events.orders". `place` is in the work's tasks, as above. */
void request_crash_words(const struct request_work *work, uint32_t place, struct text *out);
void request_answer_words(const struct request_work *work, const struct operation *operation,
                          struct text *out); /* "got the answer ok" */

/* The first message or change of the request that one of its consumers never received; NULL: none. */
const struct change_record *request_undelivered(const struct request_work *work);

/* "request 4711 (order) wrote db.orders; api/2 crashed before it published to events.orders; ..." */
void request_sentence(const struct run *run, const struct request_work *work, struct text *out);

#endif
