#include "sim/search/trial/fingerprint.h"

#include "sim/machine/inspect/step_watcher.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/run/crash.h"

#include <stdio.h>
#include <string.h>

static bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

/* Each group of digits, including dots within it, becomes one '#'. The first line says what broke, up to a semicolon;
 * an example follows. */
static void add_shape(struct fingerprint *fingerprint, const char *detail) {
    size_t at = strlen(fingerprint->text);
    for (; *detail != '\0' && *detail != '\n' && *detail != ';' && at + 1 < sizeof fingerprint->text; detail++) {
        fingerprint->text[at++] = *detail;
        if (is_digit(*detail)) {
            fingerprint->text[at - 1] = '#';
            while (is_digit(detail[1]) || (detail[1] == '.' && is_digit(detail[2]))) {
                detail++;
            }
        }
    }
    fingerprint->text[at] = '\0';
}

const struct run_expectation *fingerprint_expectation(const struct run *run) {
    if (run_first_failure(run) != NULL) {
        return NULL;
    }
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (run->result->expectations[i].verdict == VERDICT_VIOLATED) {
            return &run->result->expectations[i];
        }
    }
    return NULL;
}

const struct run_expectation *fingerprint_bound(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        if (judged->verdict == VERDICT_VIOLATED && judged->expectation->kind == EXPECT_METRIC) {
            return judged;
        }
    }
    return NULL;
}

struct fingerprint fingerprint_of_bound(const struct run_expectation *broken) {
    struct fingerprint fingerprint = {.text = ""};
    struct text words = {0};
    expectation_name(broken->expectation, &words);
    snprintf(fingerprint.text, sizeof fingerprint.text, "expected %.200s", words.bytes);
    text_free(&words);
    return fingerprint;
}

static struct fingerprint fingerprint_of_subject(const char *check, const char *about) {
    struct fingerprint fingerprint = {.text = ""};
    snprintf(fingerprint.text, sizeof fingerprint.text, "%s: %s", check, about);
    return fingerprint;
}

int32_t fingerprint_asked_by(const struct fingerprint *fingerprint, const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        char check[FINGERPRINT_BYTES];
        if (it->within > 0 && strcmp(it->subject, fingerprint_check_name(fingerprint, check, sizeof check)) == 0) {
            return (int32_t)i;
        }
        if (it->about != NULL &&
            strcmp(fingerprint_of_subject(it->subject, it->about_text).text, fingerprint->text) == 0) {
            return (int32_t)i;
        }
    }
    return -1;
}

struct fingerprint fingerprint_of(const struct run *run) {
    struct fingerprint fingerprint = {.text = ""};
    const struct failed_assertion *failed = run->cluster != NULL ? cluster_failed_assertion(run->cluster) : NULL;
    if (failed != NULL) {
        fingerprint = fingerprint_of_crash(0, failed->report);
        fingerprint.ends_process = false;
        return fingerprint;
    }
    const struct run_check *check = run_first_failure(run);
    if (check == NULL) {
        const struct run_expectation *broken = fingerprint_expectation(run);
        return broken != NULL ? fingerprint_of_bound(broken) : fingerprint;
    }
    if (check->about != NULL) {
        return fingerprint_of_subject(check->name, check->about_text);
    }
    if (check->assertion != NULL) {
        snprintf(fingerprint.text, sizeof fingerprint.text, "%s: %.200s", check->name, check->assertion);
        return fingerprint;
    }
    snprintf(fingerprint.text, sizeof fingerprint.text, "%s: ", check->name);
    /* Details from checks of histories describe single operations, so their pattern says nothing about the failure. */
    if (check->system != UINT32_MAX) {
        add_shape(&fingerprint, check_detail(run, check).text);
    } else {
        fingerprint.text[strlen(check->name)] = '\0';
    }
    return fingerprint;
}

#define FINDING_PREFIX "finding "

struct fingerprint fingerprint_of_finding(enum finding_kind kind) {
    struct fingerprint fingerprint = {.text = ""};
    snprintf(fingerprint.text, sizeof fingerprint.text, FINDING_PREFIX "%s", finding_kinds[kind].name);
    return fingerprint;
}

bool fingerprint_is_finding(const struct fingerprint *fingerprint) {
    return strncmp(fingerprint->text, FINDING_PREFIX, strlen(FINDING_PREFIX)) == 0;
}

struct fingerprint fingerprint_of_crash(int signal, const char *note) {
    struct fingerprint fingerprint = {.text = "crash: ", .ends_process = true};
    if (note[0] != '\0') {
        char what[CRASH_NOTE_BYTES]; /* without the place, so that a failure stays the same when its code moves */
        const char *place = strstr(note, CRASH_PLACE);
        snprintf(what, sizeof what, "%.*s", (int)(place != NULL ? (size_t)(place - note) : strlen(note)), note);
        const char *handler = strstr(what, " in its handler ");
        char *moment = handler != NULL ? strstr(handler, " at ") : NULL;
        if (moment != NULL) {
            *moment = '\0';
        }
        add_shape(&fingerprint, what);
    } else {
        snprintf(fingerprint.text, sizeof fingerprint.text, "crash: signal %d (%s)", signal, strsignal(signal));
    }
    return fingerprint;
}

bool fingerprint_is_crash(const struct fingerprint *fingerprint) {
    return strncmp(fingerprint->text, "crash", 5) == 0;
}

bool fingerprint_is_same(const struct fingerprint *a, const struct fingerprint *b) {
    return strcmp(a->text, b->text) == 0;
}

const char *fingerprint_check_name(const struct fingerprint *fingerprint, char *name, size_t size) {
    snprintf(name, size, "%.*s", (int)strcspn(fingerprint->text, ":"), fingerprint->text);
    return name;
}

bool fingerprint_is_of_expectation(const struct fingerprint *fingerprint) {
    return strncmp(fingerprint->text, "expected ", strlen("expected ")) == 0;
}

bool fingerprint_is_of_check(const struct fingerprint *fingerprint) {
    return !fingerprint_is_crash(fingerprint) && !fingerprint_is_finding(fingerprint) &&
           !fingerprint_is_of_expectation(fingerprint);
}

int fingerprint_title(const struct fingerprint *fingerprint) {
    const char *text = fingerprint->text;
    return (int)(fingerprint_is_of_check(fingerprint) ? strcspn(text, ":") : strlen(text));
}
