/* Text files of lines with fields, as spreadsheets, databases and logs write them. Lines and fields are split in
 * place. */
#ifndef SIM_FORMAT_CSV_H
#define SIM_FORMAT_CSV_H

#include <stdbool.h>
#include <stdint.h>

enum { TABLE_MOST_COLUMNS = 32 };

/* The next line, NUL-terminated in place; any kind of line ending is accepted. NULL at the end. */
char *table_next_line(char **at);

/* True if the line is blank or a comment. */
bool table_is_empty(const char *line);

/* The separator of a line's fields: a comma, a semicolon, a tab, or else white space. */
char table_separator(const char *line);

/* Splits a line into fields, without their quotes and surrounding spaces. The list ends with NULL. Returns the number
 * of fields; fields beyond TABLE_MOST_COLUMNS are left out. */
uint32_t table_fields(char *line, char separator, const char *fields[TABLE_MOST_COLUMNS]);

#endif
