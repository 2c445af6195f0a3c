/* What Docker Compose and Kubernetes files say about services: names, replicas, limits, probes, and which other
 * services they name. Everything else in them is left unread, and so is not checked. */
#ifndef SIM_LEARN_MANIFESTS_MANIFESTS_H
#define SIM_LEARN_MANIFESTS_MANIFESTS_H

#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/spacelike.h"

enum { MANIFESTS_MOST_BYTES = 32 << 20, MANIFESTS_MOST_SERVICES = 1000, MANIFESTS_MOST_REPLICAS = 10000 };

struct health_probe {
    bool is_given;
    bool is_disabled, has_no_test;  /* the two ways in which Compose turns it off */
    sim_time every, timeout, delay; /* delay: time from a start until the first probe */
    uint32_t failures, successes;   /* consecutive results needed to change the verdict */
};

/* How a service mesh calls a service. */
struct mesh_route {
    const char *place;          /* "mesh.yaml:3"; NULL: there is no route */
    uint32_t attempts;          /* including the first; 0: not given */
    sim_time timeout, deadline; /* time limits of an attempt and of the call; 0: not given */
};

struct named_text {
    const char *name, *text;
};

struct named_texts {
    struct named_text *items;
    uint32_t count, capacity;
};

struct variable_file {
    const char *path;
    bool is_raw, is_optional;
};

struct variable_files {
    struct variable_file *items;
    uint32_t count, capacity;
};

/* Variables, such as those of one project's .env. Those of outer scopes take precedence. */
struct variable_scope {
    const struct variable_scope *outer; /* NULL: none */
    struct named_texts variables;
    struct variable_files files; /* that they come from, also missing ones; later ones override */
};

/* A mapping that describes a Compose service or is a whole document, and how to read it. */
struct definition {
    const struct keyed *item;
    const char *folder; /* where its relative paths begin: "" or "shop/" */
    struct variable_scope *scope;
};

/* A Compose service, or a Deployment, StatefulSet or similar. */
struct deployed {
    const char *name;
    const char *kind;      /* "Deployment"; for Compose "service" */
    const char *namespace; /* NULL for Compose */
    const char *place;     /* "deploy/cart.yaml:3" */
    const char *image;     /* without registry and tag: "postgres"; NULL: not given */
    uint32_t replicas;     /* 0: it does not run */
    bool has_replicas;
    uint32_t most_replicas; /* with an autoscaler, whose minimum is `replicas`; otherwise 0 */
    double cpus, memory;    /* limits of a replica, memory in bytes; 0: none */
    struct health_probe readiness, liveness;
    struct mesh_route route;
    bool is_exposed;                     /* external clients can reach it */
    bool is_telemetry;                   /* it collects traces, metrics or logs; it has no calls and no callers */
    struct named_texts labels, selector; /* all labels of its pods; the labels that select them */
    struct named_texts aliases;          /* its other names; a text is the key that gave it, or "" */
    struct named_texts environment;
    struct named_texts from_files; /* the part of it that only its `env_files` have */
    struct variable_files env_files;
    struct named_texts unset;     /* variables that Compose names without a value; the texts are unused */
    struct named_texts arguments; /* of its command; the texts are unused */
    struct named_texts needs;     /* names of the services that it needs; the texts are unused */
    struct named_texts profiles;
    struct definition *definitions; /* for Compose, in the order in which they apply */
    uint32_t definition_count, definition_capacity;
    uint32_t *calls, call_count; /* after manifests_finish: the services that it names, by index */
};

struct manifests {
    struct arena arena;
    const char *namespace; /* the only namespace to read, and the default for objects; NULL: read all, with "default" */
    struct deployed *services[MANIFESTS_MOST_SERVICES];
    uint32_t count;
    uint32_t files;    /* number of files with Compose or Kubernetes content */
    struct text notes; /* what was left out or assumed: a sentence on each line */
    struct reading_state *state;
};

struct manifests *manifests_new(const char *namespace);
void manifests_free(struct manifests *manifests); /* NULL is allowed */

/* Whether the text looks like a Compose or Kubernetes file, in YAML or JSON. */
bool manifests_recognise(const char *text, size_t length);

/* Adds what a file says; later files override earlier ones. `path` is used in messages; .env and the files that the
 * file names are looked up in its folder. Returns false with "file:line:column: key: found ...; expected ..." in
 * `error`. */
bool manifests_read(struct manifests *manifests, const char *path, const char *text, size_t length, struct text *error);

/* Call it once, after the last file: connects objects that name each other, and removes services that do not run. */
bool manifests_finish(struct manifests *manifests, struct text *error);

#endif
