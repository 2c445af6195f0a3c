#include "sim/search/trial/decisions.h"

#include "sim/evaluate/evaluate.h"
#include "sim/format/file.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void add_probe(const struct run *run, const struct probe *probe, struct text *out) {
    const char *name = cluster_name(run->cluster, probe->node);
    char time[VERDICT_TIME_BYTES];
    text_add(out, "%s  %s ", verdict_time(time, probe->at), name);
    switch (probe->kind) {
    case PROBE_ROLE:
        text_add(out, "becomes %s in term %" PRIu64 "\n",
                 probe->a == ROLE_NONE ? "no role" : cluster_role_name(probe->a), probe->b);
        break;
    case PROBE_LOG_RESET:
        text_add(out, "boots with an empty log\n");
        break;
    case PROBE_APPEND:
        text_add(out, "appends entry %" PRIu64 " of term %" PRIu64 " (%016" PRIx64 ")\n", probe->a, probe->b, probe->c);
        break;
    case PROBE_TRUNCATE:
        text_add(out, "drops the entries from %" PRIu64 " on\n", probe->a);
        break;
    case PROBE_COMMIT:
        text_add(out, "commits up to entry %" PRIu64 " in term %" PRIu64 "\n", probe->a, probe->b);
        break;
    case PROBE_APPLY:
        text_add(out, "applies entry %" PRIu64 " (%016" PRIx64 ")\n", probe->a, probe->c);
        break;
    case PROBE_VOTE:
        text_add(out, "votes for %s in term %" PRIu64 "\n", cluster_name(run->cluster, (node_id)probe->a), probe->b);
        break;
    default:
        text_add(out, "publishes fact %d: %" PRIu64 ", %" PRIu64 "\n", (int)probe->kind, probe->a, probe->b);
        break;
    }
}

/* Runs the scenario up to its failure, and writes each decision on a line. */
static void decide(const struct scenario *scenario, struct text *out) {
    struct run_options options = {
        .keep = KEEP_STEPS | KEEP_SAMPLES, .checks = CHECKS_NO_CLAIMS, .stop_at_violation = true, .linear_steps = 1};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct probe_reader reader = probes_read(&run->probes, cluster_node_count(run->cluster));
    for (struct probe probe; probes_next(&reader, &probe);) {
        add_probe(run, &probe, out);
    }
    probes_end(&reader);
    run_free(run);
}

bool decisions_of_text(const char *text, size_t length, const struct model_list *models,
                       const struct fingerprint *fingerprint, struct text *out) {
    struct text errors = {0};
    struct scenario_options options = {.models = models};
    struct scenario *scenario = scenario_parse(text, length, "kept.json", &options, &errors);
    text_free(&errors);
    if (scenario == NULL) {
        return false;
    }
    text_add(out, "%s\n", fingerprint->text);
    decide(scenario, out);
    scenario_free(scenario);
    return true;
}

void decisions_path(const char *scenario, struct text *out) {
    size_t length = strlen(scenario);
    bool has_ending = length > 5 && strcmp(scenario + length - 5, ".json") == 0;
    text_add(out, "%.*s.decisions", (int)(has_ending ? length - 5 : length), scenario);
}

static char *read_all(const char *path) {
    struct text text = {0};
    if (!file_read_bytes(path, SIZE_MAX, &text)) {
        text_free(&text);
    }
    return text.bytes;
}

/* A complete file ends with a line break, and has as many decisions as its first line says: "format 1, 17 decisions:
 * ...". Older files do not have the number. */
static bool is_whole(const char *kept) {
    const char *end = kept != NULL ? strchr(kept, '\n') : NULL;
    uint64_t expected, lines = 0;
    if (end == NULL || kept[strlen(kept) - 1] != '\n') {
        return false;
    }
    for (const char *at = end + 1; *at != '\0'; at++) {
        lines += *at == '\n';
    }
    return sscanf(kept, "format %*u, %" SCNu64 " decisions: ", &expected) != 1 || lines >= expected;
}

void decisions_compare(const struct scenario *scenario, struct decisions_difference *difference) {
    struct text path = {0}, present = {0};
    *difference = (struct decisions_difference){.is_kept = false};
    decisions_path(scenario->path, &path);
    char *kept = read_all(path.bytes);
    text_free(&path);
    if (!is_whole(kept)) {
        difference->is_cut = kept != NULL;
        free(kept);
        return;
    }
    decide(scenario, &present);
    difference->is_kept = true;
    const char *was = kept, *is = present.bytes != NULL ? present.bytes : "";
    snprintf(difference->fingerprint.text, FINGERPRINT_BYTES, "%.*s", (int)strcspn(was, "\n"), was);
    was += strcspn(was, "\n") + 1;
    for (difference->line = 1;; difference->line++) {
        size_t old = strcspn(was, "\n"), new = strcspn(is, "\n");
        if (*was == '\0' && *is == '\0') {
            difference->is_same = true;
            break;
        }
        if (old != new || memcmp(was, is, old) != 0) {
            snprintf(difference->was, sizeof difference->was, "%.*s", (int)old, was);
            snprintf(difference->is, sizeof difference->is, "%.*s", (int)new, is);
            break;
        }
        was += old + (was[old] == '\n');
        is += new + (is[new] == '\n');
    }
    free(kept);
    text_free(&present);
}
