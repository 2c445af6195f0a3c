#include "viz/session/region_names.h"

#include "viz/run/place_words.h"

static void replace_in_phrase(const struct loaded_run *loaded, struct phrase *phrase) {
    place_words_replace(loaded->facts, phrase->text, sizeof phrase->text);
}

void region_names_replace(struct loaded_run *loaded) {
    struct facts *facts = loaded->facts;
    replace_in_phrase(loaded, &loaded->sentence.lead);
    replace_in_phrase(loaded, &loaded->sentence.rest);
    replace_in_phrase(loaded, &loaded->sentence.cause);
    for (uint32_t i = 0; i < loaded->report.findings.count; i++) {
        replace_in_phrase(loaded, &loaded->report.findings.items[i].detail);
    }
    for (uint32_t i = 0; i < loaded->goal_count; i++) {
        replace_in_phrase(loaded, &loaded->goals[i].words);
    }
    for (uint32_t i = 0; i < loaded->violation_count; i++) {
        place_words_replace(loaded->facts, loaded->violations[i].words, sizeof loaded->violations[i].words);
    }
    for (uint32_t i = 0; loaded->recording != NULL && i < loaded->recording->fault_count; i++) {
        replace_in_phrase(loaded, &loaded->recording->faults[i].words);
    }
    place_words_in_facts(facts);
}
