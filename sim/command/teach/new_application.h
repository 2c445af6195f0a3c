/* spacelike new program compose.yaml: the files that run an application of Docker Compose in simulated time. */
#ifndef SIM_COMMAND_TEACH_NEW_APPLICATION_H
#define SIM_COMMAND_TEACH_NEW_APPLICATION_H

#include "sim/command/base/command.h"

#define APPLICATION_FOLDER "sim" /* the default, beside the Compose file */

/* Translates the Compose file at `path` into `folder` (NULL: the default), and prints what to do next. `packages` are
 * further Debian packages that it needs. Never replaces a file that the user has written or changed. */
enum exit_status new_application(const char *command, const char *path, const char *folder, const char *packages);

#endif
