/* Finds the moment that decided a design's result, from the first missed goal of the first run that missed one. */
#include "sim/ext/teaching/practice/decision.h"

#include <stdio.h>
#include <string.h>

#include "sim/evaluate/evaluate.h"

bool decision_find(const struct scenario *scenario, const struct model_list *models,
                   const struct challenge_design *design, const struct judged_design *judged,
                   struct decision *decision) {
    struct text errors = {0};
    struct scenario *tried =
        judged->has_failed ? design_read(scenario, models, design, judged->failed_seed, &errors) : NULL;
    text_free(&errors);
    if (tried == NULL) {
        return false;
    }
    struct run *run = evaluate(tried, &(struct run_options){.keep = KEEP_STEPS}, &evaluation_of_rows);
    uint32_t missed = 0;
    while (missed < run->result->expectation_count && !design_misses(&run->result->expectations[missed])) {
        missed++;
    }
    *decision = (struct decision){.seed = judged->failed_seed};
    if (missed < run->result->expectation_count) {
        struct text words = {0};
        design_goal_words(&scenario->expectations[missed], &words);
        snprintf(decision->goal, sizeof decision->goal, "%s", words.bytes);
        text_free(&words);
        moment_of_goal(run, missed, &decision->moment);
    } else {
        snprintf(decision->goal, sizeof decision->goal, "%.*s", (int)strcspn(judged->broken, ":"), judged->broken);
        moment_of_broken(run, &decision->moment);
    }
    run_free(run);
    scenario_free(tried);
    return true;
}
