#include "sim/command/hunt/hunt_github.h"

#include "sim/command/base/github.h"
#include "sim/command/hunt/assumed.h"
#include "sim/report/summary/summary.h"
#include "sim/run/words/phrase.h"

#include <inttypes.h>
#include <string.h>

/* The line of the expectation that names the check, or else the scenario's first. A model has no lines. */
static void find_line(const struct scenario *given, const struct hunt_finding *finding,
                      struct github_failure *failure) {
    char check[64];
    fingerprint_check_name(&finding->trial.fingerprint, check, sizeof check);
    failure->line = failure->column = given != NULL;
    for (uint32_t i = 0; given != NULL && i < given->expectation_count; i++) {
        const struct expectation *it = &given->expectations[i];
        if (it->kind == EXPECT_CHECK && strcmp(it->subject, check) == 0) {
            failure->line = it->line;
            failure->column = it->column;
        }
    }
}

void hunt_describe_finding(const struct hunt_options *options, const struct hunt_finding *finding, const char *path,
                           struct text *out) {
    const struct trial *trial = &finding->trial;
    if (trial->detail[0] == '\0' || !fingerprint_is_crash(&trial->fingerprint)) { /* a crash's detail says it all */
        text_add(out, "%.*s%s", fingerprint_title(&trial->fingerprint), trial->fingerprint.text,
                 trial->detail[0] != '\0' ? ": " : "");
    }
    text_add(out, "%s\n", trial->detail);
    const struct phrase beyond = assumed_beyond_words(options, finding->seed);
    if (beyond.text[0] != '\0') {
        text_add(out, "%s\n", beyond.text);
    }
    if (path != NULL) {
        text_add(out, "replay: ");
        command_add(out, "run", path);
        text_add(out, "%s\n", summary_plugins());
    }
}

void hunt_tell_github(const struct hunt_options *options, const struct hunt_result *result, const char *operand,
                      char *const *paths, bool is_stdout_taken) {
    struct github_failure failures[HUNT_MOST_FINDINGS];
    struct text outputs[HUNT_MOST_FINDINGS] = {{0}};
    struct phrase labels[HUNT_MOST_FINDINGS];
    for (uint32_t i = 0; i < result->finding_count; i++) {
        const struct hunt_finding *finding = &result->findings[i];
        hunt_describe_finding(options, finding, paths[i], &outputs[i]);
        labels[i] = phrase_of("under the faults of seed %" PRIu64, finding->seed);
        failures[i] = (struct github_failure){.path = operand, .label = labels[i].text, .output = outputs[i].bytes};
        find_line(options->given, finding, &failures[i]);
    }
    const struct phrase heading = phrase_of("Spacelike's hunt: %" PRIu64 " of %" PRIu64 " runs failed",
                                            result->totals.failed, result->totals.runs);
    github_tell(heading.text, failures, result->finding_count, is_stdout_taken);
    for (uint32_t i = 0; i < result->finding_count; i++) {
        text_free(&outputs[i]);
    }
}
