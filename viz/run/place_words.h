/* The sentences about a run call a region as the scenario does, "us-east", but pictures call it by its place,
 * "Virginia". These functions put the places into sentences. A text that would no longer fit stays as it is. */
#ifndef VIZ_RUN_PLACE_WORDS_H
#define VIZ_RUN_PLACE_WORDS_H

#include "viz/run/facts.h"

void place_words_replace(const struct facts *facts, char *text, size_t size);
/* A line about one node also gets the place of that node. */
void place_words_in_story(const struct facts *facts, struct story_line *lines, uint32_t count);
void place_words_in_facts(struct facts *facts); /* in its story, and in the words of its faults */

#endif
