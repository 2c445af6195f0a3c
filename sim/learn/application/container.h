/* A Compose service on its way to a program: what its keys and its Dockerfile say, and its commands. */
#ifndef SIM_LEARN_APPLICATION_CONTAINER_H
#define SIM_LEARN_APPLICATION_CONTAINER_H

#include "sim/learn/application/application.h"
#include "sim/learn/manifests/reading.h"

struct word_array {
    const char **items;
    uint32_t count, capacity;
    bool is_given; /* an empty list can replace the image's */
};

/* A file or folder of the project that the container sees. Both paths are absolute. */
struct mount {
    const char *source; /* NULL: a volume of Docker's, or a path outside the project */
    const char *target;
    bool is_copy; /* the Dockerfile copies it */
    bool is_used; /* the program gets it */
};

struct container {
    const struct deployed *service;
    const char *image;                        /* without registry and tag; NULL: not known */
    const char *context, *dockerfile, *stage; /* of its build; the context is absolute, or NULL without a build */
    struct named_texts build_arguments, environment;
    struct word_array unset; /* variables that are to come from the shell, which lacks them */
    struct word_array entrypoint, command, health;
    const char *directory; /* the working directory in the container; NULL: not given */
    struct mount *mounts;
    uint32_t mount_count, mount_capacity;
    uint32_t port; /* the first TCP port that it exposes; 0: none */
    bool restarts;
    const char *when; /* of a test; NULL: it is a server */
    bool has_no_verdict;
    struct word_array awaited; /* services that must have completed before it starts */
    struct word_array marks;   /* what was not translated */

    const char *line, *prepare, *ready; /* its commands, or NULL; without `line`, the service is left out */
    struct word_array after;
    bool is_product; /* it is PostgreSQL, Redis or nginx, and not the user's own code */
};

struct translation {
    const struct application_request *request;
    struct application *result;
    struct reading_state *state;
    struct arena *arena;
    const char *project, *folder; /* those of the request, without "." and ".." */
    struct word_array install;    /* lines of install.sh */
    struct container *containers;
    uint32_t count;
};

/* ---- container.c ---- */

void word_array_add(struct translation *translation, struct word_array *list, const char *word);
bool word_array_has(const struct word_array *list, const char *word);
/* Splits a text at blanks and removes its quotes, as a shell does. Returns false if a quote is not closed. */
bool word_array_split(struct translation *translation, struct word_array *list, const char *text);
struct word_array word_array_for_shell(struct translation *translation, const char *text); /* sh -c TEXT */
__attribute__((format(printf, 3, 4))) void container_mark(struct translation *translation, struct container *container,
                                                          const char *format, ...);

/* ---- mounts.c ---- */

/* The absolute path of `path` as seen from the absolute `folder`, without "." and "..". */
const char *path_join(struct translation *translation, const char *folder, const char *path);
const char *path_from(struct translation *translation, const char *folder, const char *path); /* "../a" */
const char *path_below(const char *folder,
                       const char *path); /* the rest, "" or "/a"; NULL if it is not in the folder */
bool path_is_file(const char *path);
bool path_is_folder(const char *path);
void mounts_add(struct translation *translation, struct container *container, struct mount mount);
/* The project's path for a path in the container; NULL if there is none. Its mount then counts as used. */
const char *mounts_find(struct translation *translation, struct container *container, const char *path);
/* The text with each path of the container replaced by the project's, as seen from `folder`. */
const char *mounts_replace(struct translation *translation, struct container *container, const char *text,
                           const char *folder);

/* ---- service_keys.c, dockerfile.c, launch.c, files.c, in the order of their calls ---- */

void service_keys_read(struct translation *translation, struct container *container);
void dockerfile_read(struct translation *translation, struct container *container); /* Compose's keys take precedence */
void launch_choose(struct translation *translation, struct container *container);
void launch_add_packages(struct translation *translation, const char *packages);
void files_write(struct translation *translation);

#endif
