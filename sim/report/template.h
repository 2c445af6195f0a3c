/* Sentences with fields: "{count} {write is|writes are} lost". */
#ifndef SIM_REPORT_TEMPLATE_H
#define SIM_REPORT_TEMPLATE_H

#include "sim/base/text.h"

typedef void template_field(const void *context, const char *field, struct text *out);

/* Braces with a bar become their first part if `is_one`, and else their second. `add_field` fills the others. */
void template_add(const char *sentence, bool is_one, template_field *add_field, const void *context, struct text *out);

#endif
