/* Process-wide data about the user's programs: the command that runs on each system's nodes, and the texts that the
 * simulation represents as numbers. */
#ifndef SIM_PROCESS_COMMANDS_H
#define SIM_PROCESS_COMMANDS_H

#include "sim/ext/programs/process/image/image.h"
#include "sim/ext/programs/process/wrappers/wrapper.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Stands before the value of a variable in a command. An argument with a value is never taken for a path. */
#define COMMAND_VALUE_MARK '\xff'

/* Splits a command into arguments as a shell would. Names of existing files become absolute, because the program starts
 * in another folder. They are relative to `folder`, which is NULL for a command inside an image. On failure, returns
 * NULL with a sentence in `error`. */
const char *const *commands_split(const char *line, const char *folder, char *error, size_t size);
const char *commands_replaced_words(void); /* those that became absolute so far, as a list for people; "": none */
/* Sets the program of a system. The name "" sets the default for all systems. `settings` must last; NULL keeps the
 * earlier ones. The rest is as for commands_split. */
bool commands_set(const char *system, const char *line, const char *folder, const struct command_settings *settings,
                  char *error, size_t size);
const struct command_line *commands_of(const char *system); /* NULL: none was given */
bool commands_exist(void);
bool commands_can_run(const char *program); /* which is a path, or a name on this process's PATH */
/* Walks through the systems that have an image. Begin with `*index` 0; NULL ends the walk. */
const struct image *commands_next_image(size_t *index, const char **system);
void commands_add_images(struct text *out, const char *before,
                         const char *after); /* a sentence for each, with its digest */
/* Whether the text, which may be NULL, has such a sentence with another digest than that of the system's image. */
bool commands_names_other_image(const char *text, const char *system);
struct process_plan;
void command_plan_server(const struct command_line *command, struct process_plan *plan); /* its probe and first boot */
const char *command_ready_sign(const struct command_settings *settings); /* what a ready server logs; NULL: nothing */
extern const char command_ready_line[];   /* appears in a server's log when its "ready" command has succeeded */
extern const char command_unready_line[]; /* after each other try; its status and output follow */

/* Call it before reading scenarios that will be run. A scenario that needs a program but has no command is then
 * rejected. */
void commands_are_needed(bool are_needed);
/* The error message for a system without a command; NULL: no error. "{system}" is a placeholder for its name. */
const char *command_lacks(const char *system);
extern const char command_lack[]; /* the beginning of that message */
/* Walks through the names of systems that have a command, but that command_lacks was never asked about. Begin with
 * `*index` 0; NULL ends the walk. */
const char *commands_next_unused(size_t *index);

/* Maps a text to a number that is the same in every run, and never 0. A text that spells a number from 1 to 2^53 maps
 * to that number. */
int64_t word_number(const char *text, size_t length);
/* The text of a number from word_number; for other numbers, their digits. Valid until the next call. */
const char *word_text(int64_t number);

/* Adds a note about the user's programs, to be printed with the results. Only a few notes are kept, and no two with the
 * same first line. program_take_notes clears the notes, and returns a text that is valid until the next
 * program_note. */
void program_note(const char *text);
const char *program_take_notes(void); /* lines; "": none */

#endif
