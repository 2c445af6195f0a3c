#include "sim/search/hunt/walk/seed_walks.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/host/workers.h"
#include "sim/judge/claims.h"
#include "sim/run/checks/chosen.h"
#include "sim/scenario/results.h"
#include "sim/search/hunt/swarm_internal.h"
#include "sim/search/hunt/walk/walk.h"
#include "sim/search/trial/script_tree.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

enum { WALKING_TURN = 100, SETTINGS_PER_SEED = 8, WALKS_PER_SETTING = 16, MOST_REPLICAS = 5 };

static bool has_operations(const struct model *model, uint32_t operations) {
    return (model->operations & operations) == operations;
}

static bool takes_keys(const struct model *model) {
    return has_operations(model, 1u << OP_READ | 1u << OP_WRITE);
}

bool seed_walks_are_due(const struct swarm_options *options, uint64_t seed) {
    return seed % WALKING_TURN == 0 && swarm_is_plain(options) && !options->goes_beyond &&
           (takes_keys(options->model) || has_operations(options->model, 1u << OP_SEND));
}

/* ---- The setting: systems, checks and faults ---- */

struct walk_setting {
    cJSON *tree;               /* the scenario in the head of a script */
    struct scenario *scenario; /* that script, without steps */
    uint32_t allowed;
};

/* A script loses messages, and holds back messages and timers, whenever it likes. */
static bool bears_any_order(const struct swarm *swarm) {
    return swarm_is_allowed(swarm, FAULT_DEGRADE) && swarm_is_allowed(swarm, FAULT_DROP_MESSAGES) &&
           swarm_is_allowed(swarm, FAULT_PAUSE);
}

/* A walk's requests suit only one of the checks that judge what clients see. */
static bool is_judged_in_walk(const struct scenario *drawn, const struct expectation *expected) {
    const struct check *check = expected->kind == EXPECT_CHECK ? check_find(expected->subject) : NULL;
    return check != NULL && expected->about == NULL && claims_fit_script(drawn, check) &&
           check->needs == CHECK_NEEDS_NOTHING &&
           (check->evidence != CHECK_HISTORY || text_is_same(check->name, "linearizable"));
}

static cJSON *draw_walk_tree(const struct scenario *drawn) {
    cJSON *tree = script_tree_of(drawn), *workload = cJSON_CreateObject();
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "workloads");
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "workload");
    const struct system_config *system = &drawn->systems[0];
    cJSON_AddStringToObject(workload, "kind",
                            takes_keys(system->model)    ? "kv"
                            : system->model->has_offsets ? "log"
                                                         : "queue");
    cJSON_AddStringToObject(workload, "target", system->name);
    cJSON_AddNumberToObject(workload, "clients", WALK_CLIENTS);
    cJSON_AddItemToObject(tree, "workload", workload);
    return tree;
}

static void add_script_head(const cJSON *tree, struct text *out) {
    text_add(out, "steps %d\nscenario ", SCRIPT_FORMAT);
    json_print(tree, out);
    text_add(out, "\n");
}

/* It is read as the saved script will be. */
static struct scenario *read_empty_script(const struct scenario *drawn, const cJSON *tree) {
    struct text file = {0};
    add_script_head(tree, &file);
    for (const struct expectation *it = drawn->expectations; it < drawn->expectations + drawn->expectation_count;
         it++) {
        if (is_judged_in_walk(drawn, it)) {
            text_add(&file, "check %s\n", it->subject);
        }
    }
    text_add(&file, SCRIPT_SKIP_LINE "\n");
    const struct scenario_options reading = {.models = drawn->origin.models};
    struct scenario *scenario = scenario_parse(file.bytes, file.length, "walk" SCRIPT_ENDING, &reading, NULL);
    text_free(&file);
    return scenario;
}

/* Its scenario is NULL if the drawn systems are too large, or claim nothing in a script. */
static struct walk_setting draw_setting(const struct swarm_options *options, uint64_t seed) {
    struct draw draw = draw_at(draw_key(seed, DRAW_SWARM, hash_text("walk setting")), 0);
    struct profile profile = {.name = SEED_WALKS_PROFILE, .meaning = SEED_WALKS_MEANING};
    profile.is_small = swarm_chance(&draw, 0.4);
    profile.combines = swarm_chance(&draw, 0.4);
    profile.has_three_nodes = swarm_chance(&draw, 0.4);
    struct swarm swarm = {.options = options, .seed = seed, .profile = &profile};
    struct walk_setting setting = {0};
    struct text errors = {0};
    swarm_choose_claim(&swarm);
    struct scenario *drawn = swarm_complete(&swarm, &errors);
    if (drawn != NULL && drawn->systems[0].nodes <= MOST_REPLICAS && drawn->node_count <= WALK_MOST_NODES &&
        bears_any_order(&swarm)) {
        setting.tree = draw_walk_tree(drawn);
        setting.scenario = read_empty_script(drawn, setting.tree);
        setting.allowed = swarm.allowed;
    }
    scenario_free(drawn);
    text_free(&errors);
    return setting;
}

/* ---- The walks of a seed ---- */

/* Keeps a walk's steps, and sends its script to the parent while it is taken. A head begins the next walk. */
struct walk_scribe {
    struct worker_parts *parts; /* NULL: it sends nothing */
    const struct scenario *scenario;
    struct script_step *steps;
    uint32_t count;
};

static void send_text(const struct walk_scribe *scribe, struct text *text) {
    worker_part(scribe->parts, text->bytes, text->length);
    text_free(text);
}

static void note_step(void *context, const struct script_step *step) {
    struct walk_scribe *scribe = context;
    scribe->steps = memory_grow(scribe->steps, scribe->count, sizeof *scribe->steps);
    scribe->steps[scribe->count++] = *step;
    if (scribe->parts == NULL) {
        return;
    }
    struct text line = {0};
    script_add_step(scribe->scenario, step, &line);
    text_add(&line, "\n");
    send_text(scribe, &line);
}

static struct trial try_walk(const struct walk_setting *setting, uint64_t seed, struct worker_parts *parts) {
    struct walk_scribe scribe = {.parts = parts, .scenario = setting->scenario};
    if (parts != NULL) {
        struct text head = {0};
        add_script_head(setting->tree, &head);
        send_text(&scribe, &head);
    }
    struct run_options options = trial_options(setting->scenario, TRIAL_CHECKER_STEPS);
    options.checks |= CHECKS_ALL_LAWS;
    struct scenario scenario = *setting->scenario;
    struct script script = *scenario.script;
    scenario.script = &script;
    struct run *run = evaluation_begin(&scenario, &options, &evaluation_of_rows);
    walk_play(run, &(struct walk_order){seed, setting->allowed, note_step, &scribe});
    run_until(run, scenario.duration);
    script.steps = scribe.steps; /* they decide which claims apply */
    script.count = scribe.count;
    evaluation_finish(run);
    const struct trial trial = trial_of_run(run);
    run_free(run);
    free(scribe.steps);
    return trial;
}

static struct trial take_walks(const struct swarm_options *options, uint64_t seed, struct worker_parts *parts,
                               uint64_t *count) {
    struct trial trial = {0};
    for (uint64_t i = 0; i < SETTINGS_PER_SEED && trial.fingerprint.text[0] == '\0'; i++) {
        const uint64_t own_seed = hash_mix(hash_add(seed, i)) % 1000000000; /* it stands in the script */
        struct walk_setting setting = draw_setting(options, own_seed);
        for (uint64_t n = 0; setting.scenario != NULL && n < WALKS_PER_SETTING && trial.fingerprint.text[0] == '\0';
             n++) {
            trial = try_walk(&setting, hash_add(own_seed, n), parts);
            ++*count;
        }
        scenario_free(setting.scenario);
        cJSON_Delete(setting.tree);
    }
    return trial;
}

struct trial seed_walks_try(const struct swarm_options *options, uint64_t seed, uint64_t *count) {
    assert(seed_walks_are_due(options, seed));
    return take_walks(options, seed, NULL, count);
}

/* ---- The script of a failure ---- */

struct walk_copy {
    const struct swarm_options *options;
    uint64_t seed;
    struct text head, steps; /* of the last walk */
};

static int walk_again(void *context, uint64_t task, struct worker_parts *parts) {
    const struct walk_copy *copy = context;
    uint64_t count = task;
    trial_watch();
    take_walks(copy->options, copy->seed, parts, &count);
    return 0;
}

static bool receive_lines(void *context, uint64_t task, const char *bytes, size_t length) {
    static const char first_word[] = "steps ";
    struct walk_copy *copy = context;
    const bool is_head = length >= strlen(first_word) && memcmp(bytes, first_word, strlen(first_word)) == 0;
    (void)task;
    if (is_head) {
        text_free(&copy->head);
        text_free(&copy->steps);
    }
    text_add_bytes(is_head ? &copy->head : &copy->steps, bytes, length);
    return true;
}

static bool walks_have_ended(void *context, const struct worker_result *result) {
    (void)context, (void)result;
    return true;
}

void seed_walks_add_script(const struct swarm_options *options, uint64_t seed, const struct trial *failed,
                           struct text *out) {
    struct walk_copy copy = {.options = options, .seed = seed};
    char name[FINGERPRINT_BYTES];
    workers_run_parts(1, 1,
                      &(struct worker_part_task){
                          .run = walk_again, .part = receive_lines, .done = walks_have_ended, .context = &copy});
    const struct check *check = check_find(fingerprint_check_name(&failed->fingerprint, name, sizeof name));
    text_add(out, "# " FOUND_BY_HUNT "%" PRIu64 ": %.*s\n", seed, (int)strcspn(failed->detail, "\r\n"), failed->detail);
    text_add_bytes(out, copy.head.bytes != NULL ? copy.head.bytes : "", copy.head.length);
    if (check != NULL && !check->is_always) {
        text_add(out, "check %s\n", check->name);
    }
    text_add(out, SCRIPT_SKIP_LINE "\n\n%.*s", (int)copy.steps.length,
             copy.steps.bytes != NULL ? copy.steps.bytes : "");
    text_free(&copy.head);
    text_free(&copy.steps);
}
