/* The limit behind a finding in words. */
#ifndef SIM_REPORT_FINDINGS_LIMIT_WORDS_H
#define SIM_REPORT_FINDINGS_LIMIT_WORDS_H

#include "sim/report/findings/finding_list.h"

/* `helping` is a value of the setting that has helped. */
struct finding_limit limit_describe(const struct limit_setting *setting, const struct limit_hits *hits,
                                    int64_t helping);

#endif
