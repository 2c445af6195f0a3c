#include "sim/ext/services/report/consumer_course.h"

#include "sim/base/memory.h"
#include "sim/ext/services/measure/published.h"

#include <stdlib.h>

/* No client waits for consumers, so the table does not show their repeats. With a check of them, they are either
 * harmless or a broken goal. */
void consumer_course_add_repeats(const struct run *run, struct sentence *it) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run->result->checks[i].about != NULL &&
            text_has_word("exactly-once at-most-once", run->result->checks[i].name)) {
            return;
        }
    }
    const uint32_t doubled = it->tone == TONE_GOOD ? published_repeats(journal_of(run->cluster)) : 0;
    if (doubled > 0) {
        it->rest =
            phrase_fill(", but {} {message runs|messages run} twice", phrase_count(doubled).text, doubled == 1, "");
        it->tone = TONE_PLAIN;
    }
}
