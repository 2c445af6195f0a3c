/* Human-readable values, with their unit and three digits. */
#ifndef SIM_FORMAT_FORMAT_VALUE_H
#define SIM_FORMAT_FORMAT_VALUE_H

#include "sim/base/units.h"

enum { AXIS_LABEL_BYTES = 32 };

/* A measured value in the format of the terminal, but with "µs" for "us": "3.2 ms", "99.95%", "1.2 M", "500/s".
 * Returns `text`. */
char *format_measured_value(char *text, size_t size, enum unit unit, double value);

/*
 * Like format_measured_value, for values on or beside an axis. Times are in minutes up to three hours, and never in
 * days.
 */
char *format_value(char *text, size_t size, enum unit unit, double value);

/* Parses the value of a scenario's parameter: "3", "150ms", "500/s", "4KiB", with or without quotes. False if it is
 * none of these (a word, a range, a bandwidth). */
bool parse_value(const char *text, enum unit *unit, double *value);

#endif
