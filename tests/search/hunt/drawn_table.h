/* Summarizes many scenarios in one table. For each place in a scenario, it has the number of occurrences and the
 * smallest, mean and greatest number, or the count of each word. Times are in milliseconds. The last line is a hash
 * of all texts. */
#ifndef TESTS_SEARCH_HUNT_DRAWN_TABLE_H
#define TESTS_SEARCH_HUNT_DRAWN_TABLE_H

#include "sim/base/text.h"

struct drawn_table;

struct drawn_table *drawn_table_new(void);
void drawn_table_add(struct drawn_table *table, const char *scenario);
void drawn_table_print(struct drawn_table *table, struct text *out); /* and frees it */

#endif
