/* Terminals: their width, their support for colours, and which characters may be sent to them. */
#ifndef SIM_COMMAND_BASE_TERMINAL_H
#define SIM_COMMAND_BASE_TERMINAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/* Call once, before anything is printed. From then on, control characters in all output are made visible,
 * except line breaks and tabs, and the marks below take effect. */
void terminal_guard(void);

/* Print these marks only if is_terminal or wants_colour is true. A mark is a byte that UTF-8 never has, a key, and a
 * letter. Each process has another key, so that no text from a file can be a mark. */
enum { TERMINAL_MARK = 0xff, TERMINAL_KEY_BYTES = 6, TERMINAL_MARK_BYTES = TERMINAL_KEY_BYTES + 2, TERMINAL_MARKS = 9 };
extern char terminal_marks[TERMINAL_MARKS][TERMINAL_MARK_BYTES + 1];
#define TERMINAL_BOLD terminal_marks[0]
#define TERMINAL_DIM terminal_marks[1]
#define TERMINAL_PLAIN terminal_marks[2]
#define TERMINAL_RED terminal_marks[3]
#define TERMINAL_GREEN terminal_marks[4]
#define TERMINAL_YELLOW terminal_marks[5]
#define TERMINAL_CLEAR terminal_marks[6] /* clears the line, and returns to its start */
#define TERMINAL_CLEAR_REST terminal_marks[7]
#define TERMINAL_START terminal_marks[8] /* returns to the start of the line */

bool terminal_is_mark(const char *text); /* whether it begins with one */

bool is_terminal(FILE *stream);      /* true if the stream supports cursor movement and colours */
size_t terminal_width(FILE *stream); /* in characters; 100 if the width is unknown */
bool wants_colour(FILE *stream);     /* true for a terminal, unless NO_COLOR is set */
bool terminal_can_ask(void);         /* the user can read prompts and type answers */

#endif
