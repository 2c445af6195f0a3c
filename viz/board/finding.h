/* What the two searches share: reading the user's text, changing it, and telling what the changed text shows. */
#ifndef VIZ_BOARD_FINDING_H
#define VIZ_BOARD_FINDING_H

#include "sim/run/words/sentence.h"
#include "viz/board/search.h"

#include <cjson/cJSON.h>

/* NULL, after writing the error, if the text is not a valid scenario or has nodes that run programs. */
struct scenario *finding_begin(const struct search_order *order, struct json_writer *json);
bool finding_goes_on(const struct search_order *order, double share, const char *words);

struct scenario *finding_read(const struct search_order *order, const cJSON *tree); /* NULL: it is not valid */

/* Applies `sets`, an array of "path=value" that it frees, to the user's text, adds `faults` unless it is NULL, and runs
 * the result. Returns the text, to be freed; the sentence's `check` is NULL. Returns NULL if the text does not allow
 * these changes. */
char *finding_play(const struct search_order *order, cJSON *sets, const cJSON *faults, struct sentence *sentence);

void finding_put(const struct sentence *sentence, const char *text, struct json_writer *json);
void finding_put_error(const char *words, struct json_writer *json);

#endif
