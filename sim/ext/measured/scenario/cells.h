/* Numbers in the cells of a table, in the spelling of any country. */
#ifndef SIM_SCENARIO_MEASURED_CELLS_H
#define SIM_SCENARIO_MEASURED_CELLS_H

enum { CELL_BYTES = 100 }; /* more than any number has */

/* The decimal mark that a number must have, '.' or ','; 0 if it does not show, as in "12" and "1,234". */
char cells_decimal_mark(const char *text);

/* Writes a number with this decimal mark as C does: "1.234,5 ms" becomes "1234.5 ms". */
void cells_plain_number(const char *text, char mark, char plain[CELL_BYTES]);

#endif
