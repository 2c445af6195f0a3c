/*
 * Keeps outputs from destroying anything. The rows of a command (options.h) say which options name inputs and outputs.
 * An output never replaces an input or another output, and a result never replaces a scenario. Only with --replace does
 * a result replace a file of another kind (result_kinds.h), or a scenario one that someone may have edited.
 */
#ifndef SIM_COMMAND_BASE_OUTPUTS_H
#define SIM_COMMAND_BASE_OUTPUTS_H

#include "sim/command/base/command.h"
#include "sim/format/output.h"

/* Checks every output before the work starts. Prints a message and returns false if one cannot or must not be written.
 * If a scenario turns out to name one of them as its input, reading that scenario ends the process with EXIT_INPUT. */
bool outputs_check(const struct invocation *line);
/* The same for an option with PATH_VARIES, once the command knows what it will write there. */
bool outputs_check_as(const struct invocation *line, const char *name, enum option_path use);
bool outputs_check_result(const struct invocation *line, const char *name, const struct result_kind *kind);

/* The same rules for results whose names the command chooses. These return false with a message in `error`. */
bool outputs_may_replace(const char *path, const struct result_kind *kind, struct text *error);
bool outputs_may_write(const char *folder, const char *name, struct text *error); /* the name gives the kind */
/* Like output_write, but writes nothing unless it may write all. */
bool outputs_write_results(const char *folder, const struct output_file *files, size_t count, struct text *error);

/*
 * The path for a scenario that was made from another: "shop.json" and "small" give "shop.small.json". It is next to the
 * original, or in the current folder if that came with the program.
 */
void outputs_name_after(const char *original, const char *kind, struct text *path);

/*
 * Writes a scenario to the path of --out, or else to `usual`, and sets `path` to where it is now (empty: nowhere). If a
 * file with other content is there, the scenario gets the next free name. But --out replaces an earlier result that
 * nobody has edited, and with --replace anything. Returns false, after a message, if it could not be written or is not
 * where --out asked for it.
 */
bool outputs_write_scenario(const struct invocation *line, const char *usual, const struct text *content,
                            struct text *path);

/* For the scenarios that a command saves in the folder of --out. The first is for use before the work starts: it prints
 * a message and returns false if the file is an input, or if a person wrote or edited it and --replace is not given. */
bool outputs_check_scenario(const struct invocation *line, const char *path);
bool outputs_replace_scenario(const struct invocation *line, const char *folder, const char *name,
                              const struct text *content, struct text *error);

void outputs_protect(const char *path); /* a file of the user's programs, which no result may replace */

/* Like outputs_write_scenario, for a script. --out must be given. */
bool outputs_write_script(const struct invocation *line, const struct text *content, struct text *path);

#endif
