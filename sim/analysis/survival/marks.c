/* Whether a design survives less than another one did. */
#include "sim/analysis/survival/survival.h"

#include <string.h>

const char *const survival_mark_names[SURVIVAL_MARKS] = {"nodes", "zones", "regions", "fatal_zones", "fatal_regions"};

struct survival_marks survival_marks_of(const struct survival *survival) {
    struct survival_marks marks = {.has_places = survival->region_count > 0,
                                   .can_lose_writes = survival->can_lose_writes};
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        const struct survival_limit *it = &survival->of[access];
        const uint32_t counts[SURVIVAL_MARKS] = {it->nodes, it->zones, it->regions, it->fatal_zones, it->fatal_regions};
        marks.is_known[access] = it->is_asked && it->is_known;
        marks.has_tight_deadline |= marks.is_known[access] && it->has_tight_deadline;
        memcpy(marks.counts[access], counts, sizeof counts);
    }
    return marks;
}

static void add_loss(struct phrase *list, struct phrase loss) {
    *list = phrase_of("%s%s%s", list->text, list->text[0] != '\0' ? ", or of " : "", loss.text);
}

/* "any two nodes, or of any one region"; "": nothing. Losing a region is worse than losing one of its zones. */
static struct phrase list_losses(const struct scenario *scenario, const struct survival_marks *before,
                                 const struct survival *survival, enum access access) {
    const struct survival_limit *now = &survival->of[access];
    const uint32_t *was = before->counts[access];
    struct phrase list = {""};
    if (!before->is_known[access] || !now->is_asked || !now->is_known) {
        return list;
    }
    if (now->nodes < was[MARK_NODES] && !now->has_more_nodes) {
        add_loss(&list, survival_any_words(was[MARK_NODES], "node"));
    }
    const bool has_fewer_regions = now->regions < was[MARK_REGIONS] && !now->has_more_regions;
    if (now->zones < was[MARK_ZONES] && !now->has_more_zones &&
        (!has_fewer_regions || was[MARK_ZONES] > was[MARK_REGIONS])) {
        add_loss(&list, survival_any_words(was[MARK_ZONES], "zone"));
    }
    if (has_fewer_regions) {
        add_loss(&list, survival_any_words(was[MARK_REGIONS], "region"));
    }
    const bool has_more_fatal =
        now->fatal_regions > was[MARK_FATAL_REGIONS] || now->fatal_zones > was[MARK_FATAL_ZONES];
    if (before->has_places && has_more_fatal && !has_fewer_regions && now->zones >= was[MARK_ZONES]) {
        add_loss(&list, survival_fatal_words(scenario, now));
    }
    return list;
}

struct phrase survival_loss_words(const struct scenario *scenario, const struct survival_marks *before,
                                  const struct survival *now) {
    const struct phrase reads = list_losses(scenario, before, now, ACCESS_READ);
    const struct phrase writes = list_losses(scenario, before, now, ACCESS_WRITE);
    const bool has_both = now->of[ACCESS_READ].is_asked && now->of[ACCESS_WRITE].is_asked;
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (before->is_known[access] && now->of[access].is_asked && !now->of[access].is_known &&
            !now->of[access].has_more_nodes) {
            return phrase_of("is no longer known to survive what it did");
        }
    }
    struct phrase losses = writes.text[0] != '\0' ? writes : reads;
    if (has_both && strcmp(reads.text, writes.text) != 0) {
        const bool are_both = reads.text[0] != '\0' && writes.text[0] != '\0';
        losses = are_both ? phrase_of("%s (reads), or of %s (writes)", reads.text, writes.text)
                          : phrase_of("%s, for %s", losses.text, writes.text[0] != '\0' ? "writes" : "reads");
    }
    struct phrase words = losses.text[0] != '\0' ? phrase_of("no longer survives the loss of %s", losses.text) : losses;
    const bool survived_any = before->counts[ACCESS_WRITE][MARK_NODES] + before->counts[ACCESS_WRITE][MARK_ZONES] > 0;
    if (before->is_known[ACCESS_WRITE] && survived_any && now->can_lose_writes && !before->can_lose_writes) {
        words = phrase_of("%s%scan now lose acknowledged writes when a node, zone or region is lost", words.text,
                          words.text[0] != '\0' ? ", and " : "");
    }
    if (words.text[0] == '\0' && survived_any && survival_marks_of(now).has_tight_deadline &&
        !before->has_tight_deadline) {
        words = phrase_of("can now miss deadlines after a loss that it survives");
    }
    return words;
}
