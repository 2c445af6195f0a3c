/* What the simulator's process knows of the user's programs: which command runs on the nodes of a system, and texts
 * that the simulation knows as numbers. */
#ifndef SIM_PROCESS_COMMANDS_H
#define SIM_PROCESS_COMMANDS_H

#include "sim/process/wrapper.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The program of a system ("": of all that have none of their own), with its arguments, as a shell would split `line`.
 * Names of existing files become absolute, because the program starts in another folder. False with a sentence in
 * `error`. */
bool commands_set(const char *system, const char *line, char *error, size_t size);
const struct command_line *commands_of(const char *system); /* NULL: none was given */

/* From now on, a scenario that needs a program without a command cannot be read, because it is to be run. */
void commands_are_needed(bool are_needed);
/* What is wrong with this system then; NULL: nothing. "{system}" stands for its name. */
const char *command_lacks(const char *system);
extern const char command_lack[]; /* the beginning of that sentence */

/* A number for a text: the same in every run, and never 0. A number from 1 to 2^53 stands for itself. */
int64_t word_number(const char *text, size_t length);
/* The text of a number from word_number; for other numbers, their digits. Valid until the next call. */
const char *word_text(int64_t number);

/* Messages about the user's programs, to print with the results. Only a few are kept, and no two with the same first
 * line. program_take_notes clears them; its text is valid until the next program_note. */
void program_note(const char *text);
const char *program_take_notes(void); /* lines; "": none */

#endif
