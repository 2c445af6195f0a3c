/* Whatever a table of round trips contains, reading it ends with a network or with error messages, never with a crash.
 * The resolved scenario has the same network without the file. FUZZ_ROUNDS sets the number of rounds. */
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/rounds.h"
#include "tests/scenario/fake_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ROUNDS = 500 };

static const char *const tables[] = {
    "ms,paris,ohio,hq\nparis,1,90.5,280\nohio,90.5,1,190\nhq,280,190,1\n",
    "Round trips, in ms\r\n\r\n;paris;ohio;hq\r\nparis;;90,5;280\r\nohio;0;;190\r\nhq;;;\r\n",
    "paris ohio hq\nparis - 90.5ms 280 ms\nohio 90.5ms - 190ms\n", "# ms\n90\n280\t190\n",
    "probes,to,rtt_us,from\n5,ohio,90500,paris\n6,\"hq\",2.8e5,paris\n7,hq,190000,ohio\n8,paris-a,5,ohio\n"};
static const char *const words[] = {
    ",", ";", "\t",    "|",  " ",  "\n",   "\r",      "\"",   "'",        "-",
    "#", "0", "1e308", "ms", "hq", "ohio", "paris-b", "\xc3", "\xc2\xa0", "9223372036854775807ns",
    NULL};
static const char *const names[] = {"", "\"names\": [\"paris\", \"ohio\", \"hq\"], ",
                                    "\"cloud\": \"gcp\", \"names\": [\"paris\", \"ohio\"], "};

/* Returns whether the table was accepted. */
static bool read_table(const char *path, const char *listed) {
    const struct scenario_options options = {.models = &fake_models};
    struct text text = {0}, errors = {0};
    text_add(&text,
             "{\"defaults\": \"textbook\", \"duration\": \"1s\", \"network\": {\"regions\": {%s\"round_trip\": "
             "\"%s\"}}, \"systems\": {\"s\": "
             "{\"model\": \"plain\", \"nodes\": 3, \"placement\": [\"paris-a\", \"ohio\", \"hq\"]}}}",
             listed, path);
    struct scenario *first = scenario_parse(text.bytes, text.length, "fuzz.json", &options, &errors);
    struct scenario *again =
        first != NULL ? scenario_parse(first->resolved, strlen(first->resolved), "again.json", &options, &errors)
                      : NULL;
    const size_t count = first != NULL ? first->network.region_count : 0;
    const bool is_same =
        again != NULL && again->network.region_count == count && strstr(again->resolved, path) == NULL &&
        memcmp(first->network.round_trip, again->network.round_trip, count * count * sizeof(sim_time)) == 0;
    if (first != NULL ? !is_same : errors.length == 0) {
        fprintf(stderr, "%s is neither read nor refused, or its resolved text reads otherwise: %s\n", path,
                errors.length > 0 ? errors.bytes : "");
        abort();
    }
    scenario_free(first);
    scenario_free(again);
    text_free(&text);
    text_free(&errors);
    return is_same;
}

int main(void) {
    static char bytes[MUTATE_MOST_BYTES];
    char path[] = "/tmp/round-trips-XXXXXX";
    const int file = mkstemp(path);
    const uint64_t rounds = rounds_count(ROUNDS);
    printf("1..%zu\n", sizeof tables / sizeof tables[0]); /* first, so that a crash shows up as missing cases */
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        uint64_t accepted = 0;
        for (uint64_t round = 0; round < rounds; round++) {
            struct draw draw = draw_at(draw_key(i, DRAW_TEST, 0), rounds_first() + round);
            size_t size = strlen(tables[i]);
            memcpy(bytes, tables[i], size);
            for (uint64_t left = draw_below(&draw, 4); left > 0; left--) {
                size = mutate(&draw, bytes, size, words);
            }
            if (pwrite(file, bytes, size, 0) != (ssize_t)size || ftruncate(file, (off_t)size) != 0) {
                abort();
            }
            accepted += read_table(path, names[round % 3]);
        }
        printf("%s %zu - %llu mutations, of which %llu are read\n", accepted > 0 ? "ok" : "not ok", i + 1,
               (unsigned long long)rounds, (unsigned long long)accepted);
        fflush(stdout);
    }
    close(file);
    return unlink(path);
}
