/* Shared by the Compose and Kubernetes readers: typed values of a tree, and the first problem with them.
 *
 * A value that is missing or null leaves the result unchanged. After a problem, reading continues without effect, so
 * callers only check `has_failed` at the end. */
#ifndef SIM_LEARN_MANIFESTS_READING_H
#define SIM_LEARN_MANIFESTS_READING_H

#include "sim/base/name_table.h"
#include "sim/ext/learn/manifests/manifests.h"
#include "sim/ext/learn/manifests/yaml_tree.h"

/* A value, with the keys that lead to it. */
struct keyed {
    const struct yaml_value *value; /* NULL: missing */
    char path[160];                 /* "services.cart.deploy.replicas" */
};

/* A Kubernetes object that describes the pods of other objects. */
struct related_object {
    const struct yaml_value *value;
    const char *kind, *namespace;
    const char *name; /* NULL: it has none */
};

/* A use of a variable that stays a reference, because its value may be secret. In a text, it is a mark, its index in
 * decimal, and REFERENCE_END. UTF-8 has none of these three bytes, and no shell treats them specially. */
struct reference {
    const char *written; /* "${TOKEN:-none}" */
    const char *value;   /* what it means here and now */
    const char *name;    /* of a variable that is passed on by its name alone; else NULL */
};

#define REFERENCE_MARK '\xfd'
#define REFERENCE_BARE_MARK '\xfc' /* outside the quotes of a command, where blanks in its value separate words */
#define REFERENCE_END '\xfe'

struct reading_state {
    struct manifests *manifests;
    struct text *error;
    bool has_failed;
    uint32_t budget;   /* values that may still be read */
    uint64_t steps;    /* bytes of texts and names compared so far: even a small file can cause many comparisons */
    bool interpolates; /* ${NAME} in values is replaced */
    /* The files are one Compose project, as after -f, and the value of each variable matters. */
    bool runs_services;
    bool keeps_references; /* texts get references in place of values */
    bool reads_variable_file;
    struct reference *references;
    uint32_t reference_count, reference_capacity;
    bool uses_project_name;       /* a reference or a file of variables has needed COMPOSE_PROJECT_NAME */
    const char *folder_name;      /* of that project, which is its usual name */
    struct variable_scope *scope; /* of what is being read; NULL before the first Compose file */
    const char *folder;           /* likewise, as in a definition */
    struct definition *documents; /* all Compose documents, in the order in which they apply */
    uint32_t document_count, document_capacity;
    struct name_table unset;   /* variables that were needed, and have no value */
    struct name_table trees;   /* parsed files that other files refer to, by path */
    struct name_table by_name; /* services by name; for Kubernetes, "namespace/name" */
    struct related_object *objects;
    uint32_t object_count, object_capacity;
};

__attribute__((format(printf, 3, 4))) void reading_fail(struct reading_state *state, const struct keyed *at,
                                                        const char *format, ...);
void reading_fail_expected(struct reading_state *state, const struct keyed *at, const char *expected);
/* Adds a sentence to the notes, unless they have it. */
__attribute__((format(printf, 2, 3))) void reading_note(struct reading_state *state, const char *format, ...);
/* Counts work. Returns false after any problem; too much work counts as a problem. */
bool reading_spend(struct reading_state *state, const struct keyed *at, uint64_t steps);

/* The value at a path such as "deploy.replicas". Each value along the path must be a mapping. If one of them has the
 * tag !reset, it is returned instead. */
struct keyed reading_get(struct reading_state *state, const struct keyed *from, const char *path);
/* The number of members of the value, which must be a list or mapping; 0 if it is missing. */
uint32_t reading_count(struct reading_state *state, const struct keyed *at, enum yaml_shape shape);
struct keyed reading_member(const struct keyed *of, uint32_t index);
bool reading_has(const struct keyed *at);         /* neither missing nor null */
bool reading_is_replaced(const struct keyed *at); /* it has the tag !reset or !override */

/* NULL if it is missing, or empty. */
const char *reading_text(struct reading_state *state, const struct keyed *at);
const char *reading_text_at(struct reading_state *state, const struct keyed *from, const char *path);
/* Each returns whether it set the result. */
bool reading_whole(struct reading_state *state, const struct keyed *at, uint32_t least, uint32_t most, uint32_t *to);
bool reading_duration(struct reading_state *state, const struct keyed *at, sim_time *to); /* as in Go: "1m30s" */

struct unit_factor {
    const char *suffix; /* NULL ends a table */
    double factor;
};
/* Reads a number that must be between 0 and `most` after its suffix is applied. */
bool reading_quantity(struct reading_state *state, const struct keyed *at, const struct unit_factor *units, double most,
                      const char *expected, double *to);

void reading_image(struct reading_state *state, const struct keyed *at, struct deployed *service);
const char *reading_place(struct reading_state *state, const struct yaml_value *value); /* "cart.yaml:3" */
/* Replaces the text of this name, or adds it. */
void reading_put(struct reading_state *state, const struct keyed *at, struct named_texts *texts, const char *name,
                 const char *text);
const char *reading_find(const struct named_texts *texts, const char *name); /* NULL: none */
/* Adds a command's arguments, which are a list or one text. */
void reading_arguments(struct reading_state *state, const struct keyed *from, const char *key,
                       struct deployed *service);
/* The service of this name, which is added if it is new. Returns NULL after a problem. `namespace` is NULL for
 * Compose. */
struct deployed *reading_service(struct reading_state *state, const struct keyed *at, const char *namespace,
                                 const char *name);

/* ---- variables.c ---- */

/* Looks in the environment first; NULL: unset. */
const char *variables_get(struct reading_state *state, const char *name);
/* The text with its variables replaced, in the arena; NULL if there was a problem. If `is_needed`, variables without a
 * value are noted, or are a problem if the text requires them. */
const char *variables_replace(struct reading_state *state, const struct keyed *at, const char *text, bool is_needed);

/* Like variables_get, for a variable that is passed on by its name alone. */
const char *variables_pass(struct reading_state *state, const char *name);
/* Replaces only the variable at `*text`, or "$$", and moves `*text` behind it. NULL if there was a problem. */
const char *variables_replace_next(struct reading_state *state, const struct keyed *at, const char **text);

/* The reference at `*text`, which then moves behind it; NULL: there is none. */
const struct reference *variables_take_reference(const struct reading_state *state, const char **text);
bool variables_has_reference(const struct reading_state *state, const char *text);
/* The text with the values of its references. Use it for decisions, and never write it anywhere. */
const char *variables_resolve(struct reading_state *state, const char *text);

struct docker_word {
    const struct variable_scope *scope;
    char escape;
    bool is_unknown;   /* a result: it has a form that is not followed */
    const char *unset; /* a result: a variable that it needs, and that the scope lacks; NULL: none */
};
/* The same for a word of a Dockerfile, which also loses its quotes. Never NULL. */
const char *variables_replace_in_dockerfile(struct reading_state *state, const struct keyed *at, const char *text,
                                            struct docker_word *word);

/* ---- env_file.c, environment.c ---- */

bool env_file_read(struct reading_state *state, struct variable_file file); /* into the scope; false: it cannot */
/* Reads the files under an item's "env_file" into the scope. Notes call the item `user`. */
void environment_read_files(struct reading_state *state, const struct keyed *item, const char *folder,
                            const char *user);
/* Applies a mapping, or a list of "NAME=value". A name alone takes the value of that variable, or else goes to `unset`.
 */
void environment_read_list(struct reading_state *state, const struct keyed *at, struct named_texts *to,
                           struct named_texts *unset);
void environment_read(struct reading_state *state, struct deployed *service); /* from all its definitions */

/* ---- dependencies.c ---- */

/* Sets the calls of each service, and marks those for telemetry. */
void dependencies_find(struct manifests *manifests);

/* ---- compose.c, kubernetes.c ---- */

void compose_read(struct reading_state *state, const struct yaml_value *document);
const char *compose_path(struct reading_state *state, const char *folder, const char *path); /* see struct definition */
/* Whether its profiles let the service start. */
bool compose_is_started(struct reading_state *state, const struct deployed *service);
void kubernetes_read(struct reading_state *state, const struct yaml_value *document);
void kubernetes_connect(struct reading_state *state);

#endif
