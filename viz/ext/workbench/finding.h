/* What the two searches share: reading the user's text, changing it, and telling what the changed text shows. */
#ifndef VIZ_BOARD_FINDING_H
#define VIZ_BOARD_FINDING_H

#include "sim/report/sentence.h"
#include "viz/ext/workbench/search.h"

#include <cjson/cJSON.h>

/* NULL, after writing the error, if the text is not a valid scenario or has nodes that run programs. */
struct scenario *finding_begin(const struct search_order *order, struct json_writer *json);
bool finding_goes_on(const struct search_order *order, double share, const char *words);

struct scenario *finding_read_text(const struct search_order *order, const char *text); /* NULL: it is not valid */
struct scenario *finding_read(const struct search_order *order, const cJSON *tree);     /* likewise */

struct finding_change {
    cJSON *sets;                 /* strings "path=value"; the function that gets them frees them */
    const cJSON *faults, *goals; /* arrays to add, or NULL */
};

/* The user's text with these changes, to be freed; NULL if it does not allow them. */
char *finding_bake(const struct search_order *order, struct finding_change change);
/* The same, and runs the result. The sentence's `check` is NULL. */
char *finding_play(const struct search_order *order, struct finding_change change, struct sentence *sentence);

void finding_put(const struct sentence *sentence, const char *text, struct json_writer *json);
void finding_put_error(const char *words, struct json_writer *json);

#endif
