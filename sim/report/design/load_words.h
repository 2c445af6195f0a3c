/* Loads, and the resources that they fill, in words. */
#ifndef SIM_REPORT_DESIGN_LOAD_WORDS_H
#define SIM_REPORT_DESIGN_LOAD_WORDS_H

#include "sim/analysis/utilisation.h"
#include "sim/format/json_write.h"
#include "sim/run/words/phrase.h"

char *load_dial_print(bool counts_clients, double load, char *text, size_t size); /* "1250/s", "40 clients" */

void resource_words(const struct resource *resource, struct text *out); /* "cores of db/1", "partition 3 of kafka" */

void summary_add_utilisation(const struct run *run, const struct utilisation *utilisation,
                             struct json_writer *json); /* "resources" */

struct phrase resource_name(const struct resource *resource); /* "cores", "pool for db" */
struct phrase
resource_place(const struct resource *resource); /* as people type it: "api/2", "us-east-1 to eu-west-1" */

#endif
