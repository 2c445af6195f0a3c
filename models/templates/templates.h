/* Templates for new models and for programs that run as nodes: their sources and scenarios, as texts in this program.
 */
#ifndef MODELS_TEMPLATES_TEMPLATES_H
#define MODELS_TEMPLATES_TEMPLATES_H

struct model_template {
    const char *name;     /* name of the model and its files: "pingpong" */
    const char *source;   /* NAME.c, a plug-in */
    const char *scenario; /* NAME.json */
};

extern const struct model_template model_templates[]; /* the last one has no name */

/* The same node in several languages. */
struct program_template {
    const char *language; /* as users type it: "python" */
    const char *file;     /* "node.py" */
    const char *build;    /* the command that compiles it, in which @ stands for its folder; "": none is needed */
    const char *command;  /* what runs on each node, for --program; @ as above */
    const char *source;
};

extern const struct program_template program_templates[]; /* the last one has no language */
extern const char program_template_scenario[];            /* for all of them */

/* Raft in Python, which prints probes. */
extern const struct program_template raft_template;
extern const char raft_template_scenario[];

/* The files with which a real server starts: its scripts, a client, a scenario and the list of programs. */
enum { STARTER_MOST_FILES = 8 };
struct server_starter {
    const char *name;     /* as users type it: "etcd" */
    const char *packages; /* of Debian */
    struct starter_file {
        const char *name, *text;
    } files[STARTER_MOST_FILES]; /* unused ones have no name */
};

extern const struct server_starter server_starters[]; /* the last one has no name */
/* Applications with a Compose file. Their packages are those that the translation of that file does not name. */
extern const struct server_starter application_starters[];
extern const struct starter_file compose_scripts[]; /* what translated services call; the last one has no name */
extern const struct starter_file relay_files[]; /* with these, a server takes operations as its model does; likewise */

#endif
