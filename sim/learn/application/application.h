/* Translates a Compose file into a scenario and a list of programs, which run the application with the machine's own
 * servers and interpreters. No image is read. The commands call the scripts of models/templates/compose. */
#ifndef SIM_LEARN_APPLICATION_APPLICATION_H
#define SIM_LEARN_APPLICATION_APPLICATION_H

#include "sim/base/text.h"

struct application_request {
    const char *path; /* of the Compose file, as messages name it */
    const char *text; /* its contents */
    size_t length;
    const char *project;  /* the absolute path of its folder */
    const char *folder;   /* the absolute path of the folder that gets the files */
    const char *packages; /* further Debian packages to install, separated by spaces */
};

struct application {
    struct text scenario, programs, install; /* scenario.json, programs.json and install.sh */
    struct text scripts;                     /* the scripts that the commands call, each followed by a space */
    struct text packages;                    /* of Debian, each followed by a space */
    struct text notes;                       /* what was not translated: a sentence on each line */
    unsigned systems, tests;                 /* how many there are; `tests` counts those with a verdict on faults */
    bool has_variables;                      /* `programs` has their values */
};

/* Returns false with "file:line:column: key: found ...; expected ..." in `error`. Free the result in either case. */
bool application_translate(const struct application_request *request, struct application *result, struct text *error);
void application_free(struct application *application);

#endif
