#include "sim/report/findings/finding_list.h"

#include "sim/analysis/service/cells.h"
#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/judge/findings/levels.h"

#include <assert.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

static bool has_subject_by_chance(enum finding_kind kind) {
    switch (kind) {
    case FINDING_REGION_DOWN:
    case FINDING_READS_DOWN:
    case FINDING_WRITES_DOWN:
    case FINDING_REQUESTS_FAIL:
    case FINDING_CLIENTS_WAIT:
    case FINDING_NO_RECOVERY:
        return true;
    default:
        return false;
    }
}

int finding_compare(const struct run_finding *a, const struct run_finding *b) {
    if (a->fact.level != b->fact.level || a->fact.kind != b->fact.kind) {
        return compare_then(compare_signed(a->fact.level, b->fact.level), compare_signed(a->fact.kind, b->fact.kind));
    }
    const int by_subject = has_subject_by_chance(a->fact.kind) ? 0 : strcmp(a->subject.text, b->subject.text);
    return compare_then(compare_signed(a->fact.period, b->fact.period),
                        compare_then(by_subject, strcmp(a->when.text, b->when.text)));
}

bool finding_is_same(const struct run_finding *a, const struct run_finding *b) {
    return finding_compare(a, b) == 0;
}

bool finding_shares_entry(const struct run_finding *a, const struct run_finding *b) {
    return a->fact.kind == b->fact.kind && a->fact.level == b->fact.level && a->fact.period == b->fact.period &&
           a->fact.period > 0;
}

static void merge(struct run_finding *pooled, const struct run_finding *more) {
    pooled->details_differ |= more->details_differ || strcmp(pooled->detail.text, more->detail.text) != 0;
    pooled->subjects_differ |= more->subjects_differ || strcmp(pooled->subject.text, more->subject.text) != 0;
    if (more->fact.value > pooled->fact.value ||
        (more->fact.value == pooled->fact.value && more->seed < pooled->seed)) {
        pooled->fact.value = more->fact.value;
        pooled->fact.regions = more->fact.regions;
        pooled->seed = more->seed;
        pooled->detail = more->detail;
        pooled->subject = more->subject;
        pooled->subject_name = more->subject_name;
        pooled->is_told_by_detail = more->is_told_by_detail;
    }
    if (more->limit.words[0] != '\0' &&
        (pooled->limit.words[0] == '\0' || strcmp(more->limit.words, pooled->limit.words) < 0)) {
        pooled->limit = more->limit;
    }
    if (more->least < pooled->least) {
        pooled->least = more->least;
    }
    pooled->fact.is_bound |= more->fact.is_bound;
    pooled->fact.fails_alone |= more->fact.fails_alone;
    pooled->fact.is_of_aborts &= more->fact.is_of_aborts;
    pooled->runs += more->runs;
}

/* Returns the place of the first finding that does not come before this one. */
static uint32_t find_place(const struct findings *findings, const struct run_finding *finding) {
    uint32_t at = 0;
    while (at < findings->count && finding_compare(&findings->items[at], finding) < 0) {
        at++;
    }
    return at;
}

static void insert(struct findings *findings, uint32_t at, const struct run_finding *finding) {
    if (findings->count == FINDINGS_MOST) {
        findings->is_cut = true;
        if (at == FINDINGS_MOST) {
            return;
        }
        findings->count--;
    }
    memmove(&findings->items[at + 1], &findings->items[at], (findings->count - at) * sizeof *finding);
    findings->items[at] = *finding;
    findings->count++;
}

void findings_begin(struct findings *findings, uint64_t seed) {
    memset(findings, 0, offsetof(struct findings, items));
    findings->runs = 1;
    findings->seed = seed;
}

void findings_add_judged(struct findings *findings, const struct run_finding *finding) {
    assert(findings->runs == 1 && finding->fact.kind < FINDING_KINDS);
    assert(finding_kinds[finding->fact.kind].sentence != NULL || finding->detail.text[0] != '\0');
    struct run_finding added = *finding;
    added.least = added.fact.value;
    added.runs = 1;
    added.seed = findings->seed;
    const uint32_t at = find_place(findings, &added);
    if (at == findings->count || !finding_is_same(&findings->items[at], &added)) {
        insert(findings, at, &added);
    }
}

void findings_add(struct findings *findings, const struct run_finding *finding) {
    struct run_finding added = *finding;
    finding_set_level(&added.fact, nullptr);
    findings_add_judged(findings, &added);
}

void findings_add_detail(struct findings *findings, enum finding_kind kind, const char *subject, struct phrase detail) {
    if (detail.text[0] != '\0') {
        findings_add(findings,
                     &(struct run_finding){.fact.kind = kind, .subject = phrase_of("%s", subject), .detail = detail});
    }
}

void findings_pool_one(struct findings *pool, const struct run_finding *finding) {
    const uint32_t at = find_place(pool, finding);
    if (at < pool->count && finding_is_same(&pool->items[at], finding)) {
        merge(&pool->items[at], finding);
    } else {
        insert(pool, at, finding);
    }
}

void findings_pool(struct findings *pool, const struct findings *more) {
    pool->runs += more->runs;
    pool->is_cut |= more->is_cut;
    for (uint32_t i = 0; i < more->count; i++) {
        findings_pool_one(pool, &more->items[i]);
    }
}

size_t findings_bytes(const struct findings *findings) {
    return offsetof(struct findings, items) + findings->count * sizeof findings->items[0];
}

struct findings *findings_copy(const struct findings *findings) {
    return memcpy(memory_new(findings_bytes(findings), 1), findings, findings_bytes(findings));
}

const struct run_finding *findings_find(const struct findings *findings, enum finding_kind kind) {
    for (uint32_t i = 0; i < findings->count; i++) {
        if (findings->items[i].fact.kind == kind) {
            return &findings->items[i];
        }
    }
    return NULL;
}

const struct run_finding *findings_find_alike(const struct findings *findings, const struct run_finding *finding) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.kind == finding->fact.kind && it->fact.period == finding->fact.period &&
            (it->fact.kind != FINDING_VIOLATED || text_is_same(it->subject.text, finding->subject.text))) {
            return it;
        }
    }
    return NULL;
}

bool findings_need_no_fault(const struct findings *findings) {
    for (uint32_t i = 0; i < findings->count; i++) {
        if (finding_needs_no_fault(&findings->items[i].fact)) {
            return true;
        }
    }
    return false;
}

uint32_t findings_count(const struct findings *findings, enum finding_level level) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < findings->count; i++) {
        count += findings->items[i].fact.level == level;
    }
    return count;
}

uint32_t findings_count_warnings(const struct findings *findings) {
    uint32_t count = 0;
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        count += it->fact.level == FINDING_WARNING && (it == findings->items || !finding_shares_entry(it - 1, it));
    }
    return count;
}

/* ---- Groups ---- */

static bool can_join(const struct finding_group *group, const struct run_finding *finding, uint64_t runs) {
    const struct run_finding *own = &group->finding;
    if (!finding_is_same(own, finding) || strcmp(own->detail.text, finding->detail.text) != 0 ||
        strcmp(own->limit.words, finding->limit.words) != 0) {
        return false;
    }
    if (strcmp(own->subject.text, finding->subject.text) != 0 || own->subjects_differ != finding->subjects_differ) {
        return false;
    }
    const bool is_as_frequent = own->runs * runs == finding->runs * group->runs;
    return is_as_frequent && (finding->fact.level == FINDING_NOTE || finding->runs == runs);
}

static void add_to_groups(struct finding_groups *groups, const struct run_finding *finding, uint64_t runs,
                          uint32_t pool) {
    uint32_t at = 0;
    while (at < groups->count && finding_compare(&groups->items[at].finding, finding) <= 0 &&
           !can_join(&groups->items[at], finding, runs)) {
        at++;
    }
    if (at < groups->count && can_join(&groups->items[at], finding, runs)) {
        merge(&groups->items[at].finding, finding);
        groups->items[at].runs += runs;
    } else {
        groups->items = memory_grow(groups->items, groups->count, sizeof *groups->items);
        memmove(&groups->items[at + 1], &groups->items[at], (groups->count++ - at) * sizeof *groups->items);
        groups->items[at] = (struct finding_group){.finding = *finding, .runs = runs};
    }
    struct finding_group *group = &groups->items[at];
    group->members = memory_grow(group->members, group->count, sizeof *group->members);
    group->members[group->count++] = pool;
}

struct finding_groups findings_group(const struct findings *const *pools, uint32_t count) {
    struct finding_groups groups = {0};
    for (uint32_t pool = 0; pool < count; pool++) {
        for (uint32_t i = 0; i < pools[pool]->count; i++) {
            add_to_groups(&groups, &pools[pool]->items[i], pools[pool]->runs, pool);
        }
    }
    for (uint32_t i = 0; i < groups.count; i++) {
        const struct run_finding *it = &groups.items[i].finding;
        groups.warnings +=
            it->fact.level == FINDING_WARNING && (i == 0 || !finding_shares_entry(&groups.items[i - 1].finding, it));
    }
    return groups;
}

void finding_groups_free(struct finding_groups *groups) {
    for (uint32_t i = 0; i < groups->count; i++) {
        free(groups->items[i].members);
    }
    free(groups->items);
    *groups = (struct finding_groups){0};
}
