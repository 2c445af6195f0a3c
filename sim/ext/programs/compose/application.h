/* Translates Compose files into a scenario and a list of programs. These run the application's images, or else the
 * machine's own servers and interpreters, with the scripts of models/templates/compose. No image is read. */
#ifndef SIM_LEARN_APPLICATION_APPLICATION_H
#define SIM_LEARN_APPLICATION_APPLICATION_H

#include "sim/base/text.h"

struct compose_file {
    const char *path; /* as messages name it */
    const char *text;
    size_t length;
};

struct application_request {
    const struct compose_file *files; /* later ones override earlier ones */
    size_t file_count;
    bool has_images;
    const char *project;  /* the absolute path of the first one's folder */
    const char *folder;   /* the absolute path of the folder that gets the files */
    const char *packages; /* further Debian packages to install, separated by spaces */
};

struct application {
    struct text scenario, programs, install; /* scenario.json, programs.json and install.sh */
    struct text scripts;                     /* the scripts that the commands call, each followed by a space */
    struct text packages;                    /* of Debian, each followed by a space */
    struct text notes;                       /* what was not translated: a sentence on each line */
    struct text waits;                       /* "api for db, ...": where Compose would not wait for readiness */
    unsigned systems, tests;                 /* how many there are; `tests` counts those with a verdict on faults */
};

/* Returns false with "file:line:column: key: found ...; expected ..." in `error`. Free the result in either case. */
bool application_translate(const struct application_request *request, struct application *result, struct text *error);
void application_free(struct application *application);

#endif
