/* Searches for the cause of a failure in another worker of the page, which runs the same module
 * (viz/session/why_worker.h). */
#include "viz/session/why_worker.h"

#include "models/registry.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "viz/ext/web/page.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_WORKERS = 9 };

struct why_worker {
    uint32_t number;
    bool has_come;
    struct why_worker_news news;
};

static struct why_worker *workers[MOST_WORKERS];

/* ---- For the player ---- */

struct why_worker *why_worker_new(const struct run *run) {
    uint32_t number = 0;
    while (number < MOST_WORKERS && workers[number] != NULL) {
        number++;
    }
    if (number == MOST_WORKERS) {
        return NULL;
    }
    char seed[24];
    struct why_worker *worker = memory_new(1, sizeof *worker);
    worker->number = number;
    worker->news.turning.before = UINT32_MAX;
    workers[number] = worker;
    snprintf(seed, sizeof seed, "%" PRIu64, run->seed);
    page_ask_why(number, run->scenario->resolved, strlen(run->scenario->resolved), seed);
    return worker;
}

void why_worker_free(struct why_worker *worker) {
    if (worker != NULL) {
        page_forget_why(worker->number);
        workers[worker->number] = NULL;
        free(worker);
    }
}

bool why_worker_poll(struct why_worker *worker) {
    bool has_come = worker->has_come;
    worker->has_come = false;
    return has_come;
}

const struct why_worker_news *why_worker_news(const struct why_worker *worker) {
    return &worker->news;
}

/* The other worker runs the same module, so both have the same memory layout. */
PAGE_CALLS(hear_why) void hear_why(uint32_t number, const void *news, size_t length) {
    if (number < MOST_WORKERS && workers[number] != NULL && length == sizeof(struct why_worker_news)) {
        memcpy(&workers[number]->news, news, length);
        workers[number]->has_come = true;
    }
}

/* ---- In the other worker ---- */

static void on_branch(void *context, const struct turning_point *turning, uint32_t branches) {
    struct why_worker_news *news = context;
    news->branches = branches;
    if (branches == turning->futures) {
        news->turning = *turning;
        news->branches = 0;
        page_tell_why(news, sizeof *news);
    }
}

PAGE_CALLS(find_why) void find_why(const char *text, size_t length, const char *seed) {
    struct text errors = {0};
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options reading = {.models = &models, .has_seed = true, .seed = strtoull(seed, NULL, 10)};
    struct scenario *scenario = scenario_parse(text, length, "page.json", &reading, &errors);
    if (scenario == NULL) {
        return; /* not expected: the page has already read this scenario */
    }
    struct why_worker_news *news = memory_new(1, sizeof *news);
    struct turning_options options = {.progress = on_branch, .progress_context = news};
    struct run_options running = {.tie_salt = 0};
    struct run *run = evaluate(scenario, &running, &evaluation_of_rows);
    turning_of_run(run, &options, &news->turning);
    news->is_over = true;
    page_tell_why(news, sizeof *news);
}
