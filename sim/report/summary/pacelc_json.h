/* PACELC in JSON. */
#ifndef SIM_REPORT_SUMMARY_PACELC_JSON_H
#define SIM_REPORT_SUMMARY_PACELC_JSON_H

#include "sim/format/json_write.h"
#include "sim/judge/pacelc.h"

/* Writes the members from "label" to "evidence". */
void pacelc_put_label(const struct pacelc_evidence *evidence, struct json_writer *json);
/* Evidence as a JSON object. Reading returns false if the text is not one. */
void pacelc_put_evidence(const struct pacelc_evidence *evidence, const char *key, struct json_writer *json);
bool pacelc_read_evidence(const char *text, struct pacelc_evidence *evidence);

/* Adds the member "pacelc" of a summary. */
void pacelc_json(struct run *run, struct json_writer *json);

#endif
