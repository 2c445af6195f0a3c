/* Quantities with units in text: "150ms", "4KiB", "10Gbit/s", "500/s". */
#ifndef SIM_BASE_UNITS_H
#define SIM_BASE_UNITS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Each function parses the whole of `text`: digits, with decimals if needed ("0.235ms", but not "1e3us", ".5s" or
 * "+5s"), at most one space, and a unit; units are case-sensitive. Some units have several names: µs with either of the
 * two characters that look like µ, m for min, KB for kB, Mbps for Mbit/s. A duration may have several parts, "1m30s".
 * On an error it returns false, leaves the result unchanged, and writes what is wrong and what was expected into
 * `error`, which has `size` bytes ("unknown unit \"parsecs\"; expected ns, us, ms, s, min, h or d"). The decimals are
 * read exactly; half of a nanosecond or byte rounds away from 0. */
/* Rounds to the nanosecond; may be negative. */
bool units_read_duration(const char *text, int64_t *ns, char *error, size_t size);
/* Accepts B, kB, KiB, MB, ... TiB. The result is rounded to the byte, and is at least 0. */
bool units_read_bytes(const char *text, int64_t *bytes, char *error, size_t size);
/* Accepts bit/s, kbit/s, ... Tbit/s, B/s, kB/s, KiB/s, ... TiB/s. The result is above 0. */
bool units_read_bandwidth(const char *text, double *bits_per_second, char *error, size_t size);
bool units_read_rate(const char *text, double *per_second, char *error,
                     size_t size);                                                /* "500/s", "30/min", "1/h"; > 0 */
bool units_read_share(const char *text, double *share, char *error, size_t size); /* "5%" is 0.05; may be negative */

/* Human-readable output: three significant digits, trailing zeros dropped: "3.2 ms", "150 us", "1.2 M", "99.95%". A
 * share from 99% to 100% shows two digits of its distance from 100%, and is never rounded to 100%. Each function writes
 * at most `size` bytes and returns `text`. */
char *units_print_duration(char *text, size_t size, double seconds);
char *units_print_count(char *text, size_t size, double count);
char *units_print_share(char *text, size_t size, double share);
char *units_print_bytes(char *text, size_t size, double bytes);
/* A time in a run: "12.345 s", and after a day "3 d 21:54:26". Returns `text`. */
char *units_print_moment(char *text, size_t size, int64_t ns);

/* The unit of a number. */
enum unit { UNIT_COUNT, UNIT_SECONDS, UNIT_SHARE, UNIT_RATE /* per second */, UNIT_BYTES };

/* Prints a value in its unit, using the matching function above; a rate is "500/s". Values that are not finite are "-",
 * "∞" and "-∞". */
char *units_print(char *text, size_t size, enum unit unit, double value);

/* A duration as the scenario language writes it, exactly: "150ms", "1.5s", "235us", "1ns", "3600s", "0s". */
char *units_write_duration(char *text, size_t size, int64_t ns);

#endif
