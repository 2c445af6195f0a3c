/* The checks of services in words, with the names of the endpoints and tables that they are about. */
#ifndef SIM_EXT_SERVICES_REPORT_SUBJECT_WORDS_H
#define SIM_EXT_SERVICES_REPORT_SUBJECT_WORDS_H

#include "sim/report/check_words.h"

struct phrase subject_words(const struct check_wording *wording);

#endif
