/* Whether results can be kept in files: they can with store_files.c, but not with wasi/store_files.c. The build chooses
 * one. */
#ifndef SIM_STUDY_SWEEP_STORE_FILES_H
#define SIM_STUDY_SWEEP_STORE_FILES_H

#include "sim/base/text.h"

bool store_has_files(struct text *error); /* if not, returns false with a message */

#endif
