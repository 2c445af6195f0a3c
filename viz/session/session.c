#include "viz/session/session.h"

#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/report/design/survival_words.h"
#include "sim/run/crash.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/explain/controls.h"
#include "sim/scenario/product/like.h"
#include "viz/session/region_names.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* ---- Reading a version ---- */

struct reading {
    struct scenario *designs[DESIGNS_MOST];
    const struct scenario *shown[DOCUMENT_SIDES];
    uint32_t count, shown_count;
};

/* Without names, they are the first two. */
static void choose_shown(const struct document_version *version, struct reading *reading) {
    const bool has_designs = reading->designs[0]->designs.count > 0;
    const bool has_two = version->designs[0] != NULL ? version->designs[1] != NULL : reading->count > 1;
    reading->shown_count = has_designs && has_two ? 2 : 1;
    for (uint32_t side = 0; side < reading->shown_count; side++) {
        reading->shown[side] = reading->designs[side < reading->count ? side : 0];
        for (uint32_t i = 0; i < reading->count && has_designs && version->designs[side] != NULL; i++) {
            if (strcmp(designs_chosen_name(reading->designs[i]), version->designs[side]) == 0) {
                reading->shown[side] = reading->designs[i];
            }
        }
    }
}

static bool read_version(const struct session *session, const char *path, const struct document_version *version,
                         struct reading *reading, struct text *error) {
    const struct scenario_options options = {.models = session->options.models};
    struct scenario *first = scenario_parse(version->text, strlen(version->text), path, &options, error);
    *reading = (struct reading){.designs = {first}, .count = first != NULL};
    for (; first != NULL && reading->count < first->designs.count; reading->count++) {
        const struct scenario_options own = {.models = options.models, .design = first->designs.names[reading->count]};
        reading->designs[reading->count] = scenario_parse(version->text, strlen(version->text), path, &own, error);
        if (reading->designs[reading->count] == NULL) {
            derive_free_designs(reading->designs, reading->count);
            return false;
        }
    }
    if (first != NULL) {
        choose_shown(version, reading);
    }
    return first != NULL;
}

static void forget_version(struct session *session) {
    if (session->design_count > 0) {
        edit_abandon(&session->look);
    }
    for (uint32_t side = 0; side < session->shown_count; side++) {
        cJSON_Delete(session->controls[side]);
    }
    derive_free_designs(session->designs, session->design_count);
    session->design_count = session->shown_count = 0;
}

/* The document has that version already. */
static void adopt(struct session *session, const struct reading *reading) {
    forget_version(session);
    memcpy((void *)session->designs, (const void *)reading->designs, sizeof session->designs);
    session->design_count = reading->count;
    session->shown_count = reading->shown_count;
    for (uint32_t side = 0; side < reading->shown_count; side++) {
        cJSON *tree = like_parse(reading->shown[side]->resolved);
        session->shown[side] = reading->shown[side];
        session->controls[side] = controls_of_tree(tree, session->options.models);
        cJSON_Delete(tree);
        const struct survival survival = survival_of(reading->shown[side]);
        session->survives[side] = survival_words(reading->shown[side], &survival);
    }
    const struct scenario *first = session->shown[0];
    session->key_count_path = first->workload_count > 0 ? edit_key_count_path(first) : (struct edit_words){""};
    session->preferred_leader =
        edit_preferred_leader(edit_leader_parameter(first) != NULL ? first : session->shown[session->shown_count - 1]);
    document_choose(session->document, designs_chosen_name(session->shown[0]),
                    session->shown_count > 1 ? designs_chosen_name(session->shown[1]) : NULL);
    edit_begin(&session->look, document_now(session->document)->text, session->shown[0]);
    session->need = session->options.has_previews ? SESSION_NEEDS_PREVIEWS : SESSION_NEEDS_RUNS;
    session->are_runs_current = false;
    session->progress = 0;
    session->changes++;
}

/* The user has not seen the text, so the file, the line and the path of the key mean nothing to them. */
static struct phrase without_position(const char *error, const char *path) {
    const char *words = strncmp(error, path, strlen(path)) == 0 ? error + strlen(path) : error;
    words += words != error ? strspn(words, ":0123456789 ") : 0;
    const size_t first_word = strcspn(words, " ");
    if (words != error && first_word > 0 && words[first_word - 1] == ':' && words[first_word] == ' ') {
        words += first_word + 1;
    }
    return phrase_of("Not possible: %.*s.", (int)strcspn(words, "\n"), words);
}

static bool read_or_refuse(const struct session *session, const struct document_version *version,
                           struct reading *reading, struct phrase *refusal) {
    struct text error = {0};
    const bool is_read = read_version(session, session->document->path, version, reading, &error);
    if (!is_read) {
        *refusal = without_position(error.bytes, session->document->path);
    }
    text_free(&error);
    return is_read;
}

/* ---- Life ---- */

static bool begin_document(struct session *session, const char *path, const struct document_version *first,
                           struct text *error) {
    struct reading reading;
    if (!read_version(session, path, first, &reading, error)) {
        return false;
    }
    forget_version(session);
    document_close(session->document);
    session->document = document_new(path, first);
    session->document->versions[0].is_saved = true;
    adopt(session, &reading);
    session->need = SESSION_NEEDS_RUNS; /* only the whole run tells where it opens */
    return true;
}

struct session *session_new(const struct session_options *options, const char *path,
                            const struct document_version *first, struct text *error) {
    struct session *session = memory_new(1, sizeof *session);
    session->options = *options;
    if (!begin_document(session, path, first, error)) {
        free(session);
        return NULL;
    }
    return session;
}

bool session_open(struct session *session, const char *path, const char *text, struct text *error) {
    char *copy = memory_text(text);
    const bool is_open = begin_document(session, path, &(struct document_version){.text = copy}, error);
    session->options.running.tie_salt = is_open ? 0 : session->options.running.tie_salt;
    free(copy);
    return is_open;
}

struct session *session_of_run(const struct session_options *options, struct loaded_run *loaded) {
    const struct scenario *scenario = loaded->scenario;
    struct text text = {0}, error = {0};
    document_text_of(scenario, loaded->run->options.tie_salt, &text);
    struct phrase design = phrase_of("%s", scenario->designs.count > 0 ? designs_chosen_name(scenario) : "");
    const struct document_version first = {text.bytes, {design.text}, .is_changed = scenario->is_changed};
    struct session *session = session_new(options, scenario->path, &first, &error);
    text_free(&text);
    text_free(&error);
    if (session == NULL) { /* a file that it needs has gone since it was read */
        return NULL;
    }
    if (!options->keeps_region_names) {
        region_names_replace(loaded);
    }
    session->runs[0] = session->whole[0] = loaded;
    session->run_count = 1;
    session->need = SESSION_READY;
    session->are_runs_current = true;
    loaded_run_show(loaded, true);
    return session;
}

static bool is_among(struct loaded_run *const *runs, const struct loaded_run *loaded) {
    return runs[0] == loaded || runs[1] == loaded;
}

/* Frees each of these that the session no longer has. */
static void drop_unused(const struct session *session, struct loaded_run **runs, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        struct loaded_run *loaded = runs[i];
        for (uint32_t other = i; other < count; other++) {
            runs[other] = runs[other] == loaded ? NULL : runs[other];
        }
        if (loaded != NULL && !is_among(session->runs, loaded)) {
            (is_among(session->whole, loaded) ? loaded_run_hide : loaded_run_free)(loaded);
        }
    }
}

void session_free(struct session *session) {
    if (session != NULL) {
        struct loaded_run *all[] = {session->runs[0], session->runs[1], session->whole[0], session->whole[1]};
        session->runs[0] = session->runs[1] = session->whole[0] = session->whole[1] = NULL;
        drop_unused(session, all, 2 * DOCUMENT_SIDES);
        forget_version(session);
        document_close(session->document);
        free(session);
    }
}

struct edit_designs session_designs(const struct session *session) {
    return (struct edit_designs){session->designs, session->design_count};
}

sim_time session_duration(const struct session *session) {
    const sim_time first = session->runs[0]->scenario->duration;
    const sim_time last = session->runs[session->run_count - 1]->scenario->duration;
    return first < last ? first : last;
}

/* ---- Changes ---- */

void session_begin_edit(const struct session *session, uint32_t side, struct edit *edit) {
    assert(side < session->shown_count);
    edit_begin(edit, document_now(session->document)->text, session->shown[side]);
}

static bool is_same_run(const struct scenario *one, const struct scenario *other) {
    return one->seed == other->seed && strcmp(one->resolved, other->resolved) == 0;
}

/* An edit that no design sees would look as if it were ignored. */
static bool changes_any(const struct session *session, const struct reading *reading) {
    bool changes = reading->count != session->design_count || reading->shown_count != session->shown_count;
    for (uint32_t side = 0; side < reading->shown_count && !changes; side++) {
        changes = !is_same_run(reading->shown[side], session->shown[side]);
    }
    for (uint32_t i = 0; i < reading->count && !changes; i++) {
        changes = !is_same_run(reading->designs[i], session->designs[i]);
    }
    return changes;
}

static bool add_version(struct session *session, const struct document_version *version, bool must_change,
                        struct phrase *refusal) {
    struct reading reading;
    if (!read_or_refuse(session, version, &reading, refusal)) {
        return false;
    }
    if (must_change && !changes_any(session, &reading)) {
        *refusal = phrase_of("That changes nothing.");
        derive_free_designs(reading.designs, reading.count);
        return false;
    }
    document_add_version(session->document, version);
    adopt(session, &reading);
    return true;
}

bool session_commit(struct session *session, struct edit *edit, struct session_change change, struct phrase *refusal) {
    const struct document_version *now = document_now(session->document);
    struct text text = {0};
    if (!change.keeps_meaning) {
        cJSON_DeleteItemFromObjectCaseSensitive(edit->root, "answer"); /* it is about the original */
    }
    if (!edit_end(edit, &text)) {
        *refusal = phrase_of("%s", edit->refusal.text);
        return false;
    }
    struct phrase names[DOCUMENT_SIDES];
    struct document_version version = {
        .text = text.bytes, .at = change.at, .is_changed = now->is_changed || !change.keeps_meaning};
    for (uint32_t side = 0; side < DOCUMENT_SIDES; side++) {
        const char *name = change.designs[side] != NULL ? change.designs[side] : now->designs[side];
        names[side] = phrase_of("%s", name != NULL ? name : "");
        version.designs[side] = names[side].text[0] != '\0' ? names[side].text : NULL;
    }
    const bool is_done = add_version(session, &version, true, refusal);
    text_free(&text);
    return is_done;
}

bool session_replace(struct session *session, const char *text, sim_time at, struct phrase *refusal) {
    char *copy = memory_text(text);
    const bool is_done =
        add_version(session, &(struct document_version){.text = copy, .at = at, .is_saved = true}, false, refusal);
    session->need = is_done ? SESSION_NEEDS_RUNS : session->need;
    free(copy);
    return is_done;
}

bool session_select(struct session *session, uint32_t version, struct phrase *refusal) {
    assert(version < session->document->count);
    struct reading reading;
    if (!read_or_refuse(session, &session->document->versions[version], &reading, refusal)) {
        return false;
    }
    session->document->now = version;
    adopt(session, &reading);
    return true;
}

bool session_undo(struct session *session, struct phrase *refusal) {
    struct document *document = session->document;
    const bool is_newest = document->now + 1 == document->count;
    if (document->now == 0) {
        *refusal = phrase_of("There is nothing to undo.");
        return false;
    }
    if (!session_select(session, document_now(document)->parent, refusal)) {
        return false;
    }
    if (is_newest) {
        document_drop_newest(document);
    }
    return true;
}

bool session_show(struct session *session, const char *first, const char *second, struct phrase *refusal) {
    document_choose(session->document, first, second);
    return session_select(session, session->document->now, refusal);
}

/* ---- Saving ---- */

static void drop_gone_effects(const struct session *session, struct edit *edit) {
    const struct run *run = session->runs[0]->run;
    cJSON *list = cJSON_GetObjectItemCaseSensitive(edit->root, "expect");
    const bool is_own_list = session->need == SESSION_READY && run->scenario->designs.count == 0;
    for (uint32_t i = is_own_list && cJSON_IsArray(list) ? run->result->expectation_count : 0; i-- > 0;) {
        if (run->result->expectations[i].is_gone) {
            cJSON_DeleteItemFromArray(list,
                                      (int)(run->result->expectations[i].expectation - run->scenario->expectations));
        }
    }
}

bool session_text(const struct session *session, struct text *out, struct phrase *refusal) {
    const struct document_version *now = document_now(session->document);
    struct edit edit;
    session_begin_edit(session, 0, &edit);
    drop_gone_effects(session, &edit);
    for (uint32_t side = DOCUMENT_SIDES; side-- > 0;) {
        if (now->designs[side] != NULL) {
            edit_put_design_first(&edit, now->designs[side]);
        }
    }
    const bool is_good = edit_end(&edit, out);
    *refusal = phrase_of("%s", edit.refusal.text);
    return is_good;
}

void session_note_saved(struct session *session, const char *path) {
    struct document *document = session->document;
    char *copy = memory_text(path);
    document->versions[document->now].is_saved = true;
    free(document->saved_as);
    document->saved_as = copy;
}

/* ---- Runs ---- */

struct work {
    struct session *session;
    uint64_t changes;
    uint32_t side, count;
};

static bool on_progress(void *context, const struct run_progress *progress) {
    const struct work *work = context;
    struct session *session = work->session;
    const struct run_options *running = &session->options.running;
    const double share = progress->duration > 0 ? (double)progress->now / (double)progress->duration : 1;
    session->progress = (work->side + share) / work->count;
    const bool goes_on = running->progress == NULL || running->progress(running->progress_context, progress);
    return goes_on && session->changes == work->changes;
}

/* A whole run of this design that the session has, and that `next` does not; NULL: none. */
static struct loaded_run *find_whole(const struct session *session, const struct scenario *design,
                                     struct loaded_run *const *next) {
    for (uint32_t i = 0; i < DOCUMENT_SIDES; i++) {
        struct loaded_run *whole = session->whole[i];
        if (whole != NULL && !is_among(next, whole) && is_same_run(whole->scenario, design)) {
            return whole;
        }
    }
    return NULL;
}

static struct loaded_run *load(struct work *work, bool is_preview, sim_time at) {
    const struct session *session = work->session;
    const struct document_version *now = document_now(session->document);
    const struct scenario_options reading = {
        .models = session->options.models, .design = now->designs[work->side], .keeps_origin = true};
    const struct loaded_run *before = session->whole[session->whole[work->side] != NULL ? work->side : 0];
    struct run_options running = session->options.running;
    struct text error = {0};
    struct scenario *scenario = scenario_parse(now->text, strlen(now->text), session->document->path, &reading, &error);
    text_free(&error);
    if (scenario == NULL) { /* a file that it needs has just gone */
        return NULL;
    }
    scenario->is_changed = now->is_changed && before != NULL;
    if (scenario->is_changed) {
        scenario_inherit_origin(scenario, before->scenario);
    }
    const bool is_comparable = scenario->is_changed && before->scenario->seed == scenario->seed;
    running.progress = on_progress;
    running.progress_context = work;
    crash_replay(NULL); /* no command can repeat this */
    struct loaded_run *loaded = is_preview ? loaded_run_preview(scenario, &running, at)
                                           : loaded_run_after(is_comparable ? before->run : NULL, scenario, &running);
    if (loaded != NULL) {
        loaded->run->options.progress = NULL; /* `work` ends before the run does */
    }
    if (loaded != NULL && !session->options.keeps_region_names) {
        region_names_replace(loaded);
    }
    return loaded;
}

static void show_runs(struct session *session, struct loaded_run *const *next, uint32_t count) {
    struct loaded_run *old[] = {session->runs[0], session->runs[1], session->whole[0], session->whole[1]};
    const bool are_whole = !next[0]->is_preview && !next[count - 1]->is_preview;
    for (uint32_t side = 0; side < DOCUMENT_SIDES; side++) {
        session->runs[side] = next[side];
        session->whole[side] = are_whole ? next[side] : session->whole[side];
    }
    for (uint32_t i = 0; i < DOCUMENT_SIDES; i++) { /* their playbacks make room first */
        if (old[i] != NULL && !is_among(next, old[i])) {
            loaded_run_hide(old[i]);
        }
    }
    for (uint32_t side = 0; side < count; side++) {
        loaded_run_show(next[side], count == 1);
    }
    session->run_count = count;
    session->are_runs_current = true;
    session->need = are_whole ? SESSION_READY : SESSION_NEEDS_RUNS;
    session->progress = 0;
    session->options.on_runs(session->options.context);
    drop_unused(session, old, 2 * DOCUMENT_SIDES);
}

bool session_work(struct session *session, sim_time at) {
    assert(session->need != SESSION_READY);
    struct work work = {session, session->changes, 0, session->shown_count};
    struct loaded_run *next[DOCUMENT_SIDES] = {NULL, NULL};
    const bool wants_previews = session->need == SESSION_NEEDS_PREVIEWS;
    for (; work.side < work.count; work.side++) {
        const struct scenario *design = session->shown[work.side];
        next[work.side] = find_whole(session, design, next);
        if (next[work.side] == NULL) {
            next[work.side] = load(&work, wants_previews && loaded_run_has_preview(design, at), at);
        }
        if (next[work.side] == NULL || session->changes != work.changes) {
            drop_unused(session, next, DOCUMENT_SIDES);
            return session->changes != work.changes;
        }
    }
    show_runs(session, next, work.count);
    return true;
}
