/* A Compose service on its way to a program: what its keys and its Dockerfile say, and its commands. */
#ifndef SIM_LEARN_APPLICATION_CONTAINER_H
#define SIM_LEARN_APPLICATION_CONTAINER_H

#include "sim/ext/learn/manifests/reading.h"
#include "sim/ext/programs/compose/application.h"

struct word_array {
    const char **items;
    uint32_t count, capacity;
    bool is_given; /* an empty list can replace the image's */
};

/* A file or folder of the project that the container sees. Both paths are absolute. */
struct mount {
    const char *source; /* NULL: a volume of Docker's, or a path outside the project */
    const char *target;
    const char *text;   /* of a secret or config that is no file; NULL: none */
    const char *volume; /* the name of a volume; NULL: none */
    const char *key;    /* of the service that has it; NULL for a copy */
    bool is_read_only, is_memory;
    bool is_mounted; /* it appears at its target */
    bool is_copy;    /* the Dockerfile copies it */
    bool is_used;    /* the program gets it */
};

struct container {
    const struct deployed *service;
    const char *image;                        /* without registry and tag; NULL: not known */
    const char *context, *dockerfile, *stage; /* of its build; the context is absolute, or NULL without a build */
    const char *dockerfile_text;              /* NULL: it is in a file */
    const char *reference, *user,
        *stop_signal;         /* as Compose gives them, or NULL; the first is the image's whole name */
    const char *library_list; /* the name of the one that its Dockerfile installs; NULL: none */
    struct named_texts build_arguments, unset_arguments; /* the second have only a name, and no value here */
    struct named_texts environment;                      /* without those that a run reads from an env_file */
    struct word_array entrypoint, command, health;
    const char *directory; /* the working directory in the container; NULL: not given */
    struct mount *mounts;
    uint32_t mount_count, mount_capacity;
    uint32_t port; /* the first TCP port that it exposes; 0: none */
    bool restarts;
    bool has_open_input, has_terminal; /* "stdin_open" and "tty" */
    const char *pull_policy;           /* NULL: not given */
    const char *when;                  /* of a test; NULL: it is a server */
    bool has_no_verdict;
    struct named_texts conditions; /* of the services that it depends on */
    struct word_array links;
    struct word_array marks; /* what was not translated */

    const char *line, *prepare, *ready; /* its commands, or NULL; without `line`, the service is left out */
    const char *ready_log;              /* NULL: none */
    const char *build;                  /* the words that build its image; NULL: none */
    const char *writable;               /* the folder of which it gets a view; NULL: none */
    struct word_array after, aliases;
    bool is_product;    /* it is a well-known server, and not the user's own code */
    bool has_npm;       /* its image is, or is built on, that of Node */
    bool has_libraries; /* install.sh adds those of npm to its image */
};

struct translation {
    const struct application_request *request;
    struct application *result;
    struct reading_state *state;
    struct arena *arena;
    const char *project, *folder; /* those of the request, without "." and ".." */
    struct word_array install;    /* lines of install.sh */
    bool entry_has_variables;     /* the entry of programs.json that is being written */
    struct container *containers;
    uint32_t count;
};

/* ---- container.c ---- */

void word_array_add(struct translation *translation, struct word_array *list, const char *word);
bool word_array_has(const struct word_array *list, const char *word);
void word_array_drop_empty(struct word_array *list); /* Docker takes the entry point [""] as none */
/* Adds the words of a command, as Compose splits it. Returns the rest, from an operator or an unclosed quote on. */
const char *word_array_split(struct translation *translation, struct word_array *list, const char *text);
struct word_array word_array_split_raw(struct translation *translation, const char *text); /* they keep their quotes */
const char *word_array_join(const struct translation *translation, const struct word_array *list); /* with quotes */
char *translation_keep(const struct translation *translation, struct text *text); /* moves it into the arena */
/* That of its command, with the values of variables; "-" if there is none, as if it had only options. */
const char *container_first_word(struct translation *translation, const struct container *container);
bool container_passes_on(struct translation *translation, const struct named_text *variable); /* by its name alone */
bool container_waits_for(const struct container *container, const char *service, const char *condition);
struct word_array word_array_for_shell(struct translation *translation, const char *text); /* sh -c TEXT */
__attribute__((format(printf, 3, 4))) void container_mark(struct translation *translation, struct container *container,
                                                          const char *format, ...);

/* Compose removes a variable of the Dockerfile, which `built` has, if the service names it without a value. */
void container_mark_unset(struct translation *translation, struct container *container, const struct container *built);

/* ---- mounts.c ---- */

/* The absolute path of `path` as seen from the absolute `folder`, without "." and "..". */
const char *path_join(struct translation *translation, const char *folder, const char *path);
/* The absolute path for one in a Compose file. */
const char *path_in_project(struct translation *translation, const struct definition *definition, const char *path);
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

/* The text with the values of those references that name a file of the project, as the container sees it. */
const char *mounts_resolve(struct translation *translation, struct container *container, const char *text);

/* ---- references.c: how the references in a text are written ---- */

const char *references_keep(struct translation *translation, const struct keyed *at);   /* like reading_text */
const char *references_mark_bare(struct translation *translation, const char *command); /* before it is split */
const char *references_for_people(struct translation *translation, const char *text);
/* For an entry with "variables". A command is a line whose words come from shell_word. */
const char *references_for_list(struct translation *translation, const char *text, bool is_command);
void references_add_shell_word(struct translation *translation, struct text *out,
                               const char *word); /* for install.sh */
/* For a script that a shell reads: each reference becomes a parameter, and a word of `arguments`, whose first is $3. */
void references_add_script_word(struct translation *translation, struct text *script, const char *word,
                                struct word_array *arguments);
/* The files in which Compose looks for the service's variables, relative to the list. The first takes precedence. */
struct word_array references_files(struct translation *translation, const struct container *container);
const char *references_path(struct translation *translation, const struct variable_file *file);

/* ---- service_keys.c, service_files.c, dockerfile.c, images.c or launch.c, files.c, in the order of their calls ----
 */

void service_keys_read(struct translation *translation, struct container *container);
void service_files_read(struct translation *translation, const struct definition *definition,
                        struct container *container);
void dockerfile_read(struct translation *translation, struct container *container); /* Compose's keys take precedence */
void images_choose(struct translation *translation, struct container *container);
void images_add_libraries(struct translation *translation, struct container *container); /* after all are chosen */
void launch_choose(struct translation *translation, struct container *container);
void launch_add_packages(struct translation *translation, const char *packages);
void launch_add_step(struct translation *translation, const char *step); /* to install.sh, once */
void files_write(struct translation *translation);

#endif
