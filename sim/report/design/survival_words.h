/* What a design survives, in words. */
#ifndef SIM_REPORT_DESIGN_SURVIVAL_WORDS_H
#define SIM_REPORT_DESIGN_SURVIVAL_WORDS_H

#include "sim/analysis/survival/survival.h"
#include "sim/run/words/phrase.h"

/* After a subject: "no longer survives the loss of any one region"; "": it survives all that it did before. */
struct phrase survival_loss_words(const struct scenario *scenario, const struct survival_marks *before,
                                  const struct survival *now);

/* After "survives the loss of": "any one node or zone, but not Virginia"; "": there are no clients. */
struct phrase survival_words(const struct scenario *scenario, const struct survival *survival);
struct phrase survival_any_words(uint32_t count, const char *noun); /* "any two nodes" */
struct phrase survival_fatal_words(const struct scenario *scenario, const struct survival_limit *limit);
/* "Virginia or Ireland" */
struct phrase survival_name_points(const struct scenario *scenario, const struct single_point *points, uint32_t count);
/* An object; `key` is as in json_write.h. */
void survival_put(const struct scenario *scenario, const struct survival *survival, const char *key,
                  struct json_writer *json);

#endif
