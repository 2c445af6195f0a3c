/* What services add to the words of a run. */
#include "sim/ext/services/report/cause.h"
#include "sim/ext/services/report/consumer_course.h"
#include "sim/ext/services/report/consumer_troubles.h"
#include "sim/ext/services/report/event_words.h"
#include "sim/ext/services/report/failure_words.h"
#include "sim/ext/services/report/handler_times.h"
#include "sim/ext/services/report/hot_key.h"
#include "sim/ext/services/report/lock_words.h"
#include "sim/ext/services/report/subject_words.h"
#include "sim/ext/services/report/summary_design.h"

#include <assert.h>
#include <string.h>

static struct phrase period_cause_in_steps(const struct run *run) {
    struct design_times times = design_times_of(run);
    const struct handler_times *slowest = NULL;
    struct phrase words = {""};
    for (uint32_t i = 0; i < times.count; i++) {
        const struct handler_times *it = &times.handlers[i];
        slowest = it->handler->endpoint != 0 && (slowest == NULL || it->slow_s > slowest->slow_s) ? it : slowest;
    }
    for (uint32_t i = 0; slowest != NULL && i < slowest->part_count; i++) {
        const struct time_part *part = &slowest->parts[i];
        if (part->kind != TIME_OUTSIDE && part->slow_s > slowest->slow_s / 2) {
            const struct phrase what =
                part->kind == TIME_THREAD ? phrase_of("waiting for a thread")
                : part->kind == TIME_POOL
                    ? phrase_of("waiting for a connection to %s", part->step->text + strcspn(part->step->text, " ") + 1)
                    : phrase_of("in the step “%s”", part->step->text);
            words =
                phrase_of("The slowest %s requests spend %s of their time %s.", slowest->handler->name,
                          part->slow_s > 0.985 * slowest->slow_s ? "nearly all"
                                                                 : phrase_share(part->slow_s / slowest->slow_s).text,
                          what.text);
        }
    }
    design_times_free(&times);
    return words;
}

static void find_cause(const struct run *run, const struct cause_question *question, struct cause *cause) {
    switch (question->kind) {
    case CAUSE_OF_CHECK:
        *cause = cause_of_check(run, question->check);
        break;
    case CAUSE_OF_TROUBLE:
        cause->words = lock_cause_words(run, question->period, question->is_about_time);
        if (cause->words.text[0] == '\0' && question->is_about_failures) {
            cause->words = failure_cause_words(run, question->period);
        }
        break;
    case CAUSE_IN_CACHES:
        cause->words = cold_cache_words(run, question->period);
        break;
    case CAUSE_IN_KEYS:
        cause->words = hot_key_words(run, question->period);
        break;
    case CAUSE_IN_STEPS:
        cause->words = period_cause_in_steps(run);
        break;
    case CAUSE_OF_REJECTIONS:
        cause->words = rejection_words(run);
        break;
    }
}

static void put_members(const struct run *run, const struct run_check *check, struct json_writer *json) {
    if (check != NULL) {
        summary_add_story(run, check, json);
    } else {
        summary_add_handlers(run, json);
    }
}

static void add_causes(const struct run *run, bool is_whole, struct text *lines) {
    failure_words_add(run, is_whole, lines);
    consumer_troubles_add(run, lines);
}

static void see_step(void *context, const struct step_record *record) {
    struct step_watch *watch = context;
    const struct service_design *design = watch->run->scenario->design;
    const struct design_step *step = &design->steps[record->step];
    char id[ID_WORDS_BYTES];
    if (watch->words.text[0] == '\0' || record->ended == SIM_NEVER) {
        watch->words =
            phrase_of("%s %s \"%s: %s\"", id_words(id, record->id), record->ended == SIM_NEVER ? "begins" : "ends",
                      design->handlers[step->handler].name, step->text);
    }
}

static void watch_steps(const struct run *run, struct step_watch *watch) {
    struct journal *journal = journal_of(run->cluster);
    assert(watch == NULL || watch->run == run);
    if (journal != NULL) {
        journal->observer = watch != NULL ? see_step : NULL;
        journal->observer_context = watch;
    }
}

const struct wording_addition wording_of_services = {.cause = find_cause,
                                                     .add_causes = add_causes,
                                                     .put = put_members,
                                                     .word_check = subject_words,
                                                     .put_ids = summary_add_ids,
                                                     .describe_event = event_words,
                                                     .watch_steps = watch_steps,
                                                     .add_to_sentence = consumer_course_add_repeats};
