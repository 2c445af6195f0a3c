/* Finds a cure: a change of settings with which the failing run holds, and the system also survives its other faults.
 *
 * A change can save one run and no other, as does a timeout that merely outlasts the injected delay. So changes that
 * limit the load of retries come first, and longer waits last. If no single change is enough, all callers get a retry
 * budget together, and then a single attempt. */
#ifndef SIM_SEARCH_WHY_CURE_H
#define SIM_SEARCH_WHY_CURE_H

#include "sim/search/why/setting_search.h"

struct cure_test {
    /* `kind` is that of the change. If the scenario does not survive, says what happens: "it collapses when db is
     * down". */
    bool (*survives)(void *context, const struct scenario *changed, enum setting_kind kind,
                     char defeat[SETTING_DEFEAT_BYTES]);
    void *context;
};

struct cure {
    char **sets;                   /* "path=value" each */
    uint32_t set_count;            /* 0: there is no cure */
    const struct setting *setting; /* NULL: all settings of `kind` change */
    enum setting_kind kind;
    char value[32];
};

/* Also fills in `cure` and `defeat` of the search's settings. Free with cure_free. */
struct cure cure_find(const struct scenario *scenario, struct setting_search *search, const struct cure_test *test);
struct cure cure_of_setting(const struct setting_search *search, const struct setting *setting); /* with its `cure` */
void cure_free(struct cure *cure);

/* Whether the scenario with these changes holds with the seeds of the search, and survives the test. */
bool cure_works(const struct scenario *scenario, const struct setting_search *search, const struct cure_test *test,
                const struct cure *cure);

#endif
