/* Extracts a command's options from its help text, for shell completion. */
#ifndef SIM_COMMAND_ABOUT_OPTION_WORDS_H
#define SIM_COMMAND_ABOUT_OPTION_WORDS_H

#include <stdbool.h>
#include <stddef.h>

struct option_words {
    char name[32];     /* "seed" */
    char meaning[100]; /* the first line of its help */
    bool takes_value;
};

/* Lists each option once, up to `most`, and returns how many. A line of help about options begins with two spaces and
 * "--". */
size_t option_words_read(const char *help, struct option_words *out, size_t most);

#endif
