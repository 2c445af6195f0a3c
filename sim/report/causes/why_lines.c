#include "sim/report/causes/why_lines.h"

#include "sim/report/additions.h"
#include "sim/report/causes/retry_words.h"
#include "sim/report/causes/skew_words.h"
#include "sim/report/sentence.h"

static void add_line(struct text *lines, const char *line) {
    if (line[0] != '\0') {
        text_add(lines, "%s%s", lines->length > 0 ? "\n" : "", line);
    }
}

void why_lines_add(const struct run *run, bool is_whole, struct text *lines) {
    struct sentence sentence;
    if (sentence_of_goals(run, &sentence)) {
        sentence_add(&sentence, lines);
    }
    for (uint32_t system = 0; system < run->scenario->system_count; system++) {
        add_line(lines, skew_words(run, system).text);
    }
    FOR_ADDITIONS(it, wording_additions, add_causes) {
        (*it)->add_causes(run, is_whole, lines);
    }
    for (uint32_t workload = 0; workload < run->scenario->workload_count; workload++) {
        add_line(lines, retry_words(run, workload).text);
    }
}
