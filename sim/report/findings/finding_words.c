/* Findings in words. Every format prints these same sentences. */
#include "sim/report/findings/finding_list.h"
#include "sim/report/template.h"

#include <ctype.h>
#include <inttypes.h>
#include <math.h>
#include <string.h>

static struct phrase number_words(enum finding_unit unit, double value) {
    switch (unit) {
    case FINDING_SHARE:
        return phrase_share(value);
    case FINDING_SECONDS:
        return phrase_seconds(value);
    default:
        return phrase_count(round(value));
    }
}

/* "409", "136 to 409", "at least 14 s" */
static void add_value(const struct run_finding *finding, struct text *out) {
    const enum finding_unit unit = finding_kinds[finding->fact.kind].unit;
    const struct phrase least = number_words(unit, finding->least), most = number_words(unit, finding->fact.value);
    if (finding->fact.is_bound) {
        text_add(out, "at least ");
    }
    if (strcmp(least.text, most.text) != 0 && !finding->subjects_differ) {
        text_add(out, "%s to ", least.text);
    }
    text_add(out, "%s", most.text);
}

static void add_field(const void *context, const char *field, struct text *out) {
    const struct run_finding *finding = context;
    if (text_is_same(field, "value")) {
        add_value(finding, out);
    } else if (text_is_same(field, "when")) {
        text_add(out, "%s", finding->when.text);
    } else {
        text_add(out, "%s", (finding->subject_name.text[0] != '\0' ? &finding->subject_name : &finding->subject)->text);
    }
}

void finding_add_sentence(const struct run_finding *finding, uint64_t runs, struct text *out) {
    const char *sentence = finding_kinds[finding->fact.kind].sentence, *detail = finding->detail.text;
    if (finding->is_told_by_detail) {
        sentence = NULL;
    }
    if (sentence != NULL) {
        template_add(sentence, finding->fact.value == 1, add_field, finding, out);
    } else if (detail[0] == '\0') { /* a stored finding may lack it */
        detail = finding_kinds[finding->fact.kind].name;
    }
    if (detail[0] != '\0') {
        text_add(out, "%s%s", sentence != NULL ? ": " : "", detail);
    }
    if (finding->subjects_differ && sentence != NULL) {
        text_add(out, " (with seed %" PRIu64 "; some region has this finding in %" PRIu64 " of %" PRIu64 " runs)",
                 finding->seed, finding->runs, runs);
    } else if (finding->runs < runs) {
        text_add(out, " (in %" PRIu64 " of %" PRIu64 " runs, such as seed %" PRIu64 ")", finding->runs, runs,
                 finding->seed);
    } else if (finding->details_differ) {
        text_add(out, " (seed %" PRIu64 ")", finding->seed);
    }
}

void finding_add_with_limit(const struct run_finding *finding, uint64_t runs, struct text *out) {
    finding_add_sentence(finding, runs, out);
    if (finding->limit.words[0] != '\0') {
        text_add(out, ". %c%s", toupper((unsigned char)finding->limit.words[0]), finding->limit.words + 1);
    }
}

struct phrase finding_words(const struct run_finding *finding) {
    struct text sentence = {0};
    finding_add_sentence(finding, finding->runs, &sentence);
    const struct phrase words = phrase_of("%s", sentence.bytes);
    text_free(&sentence);
    return words;
}

void finding_add_line(const struct run_finding *finding, uint64_t runs, struct text *out) {
    text_add(out, "%s %s: ", finding_level_names[finding->fact.level], finding_kinds[finding->fact.kind].name);
    finding_add_with_limit(finding, runs, out);
    text_add(out, "\n");
}

void findings_add_lines(const struct findings *findings, struct text *out) {
    for (uint32_t i = 0; i < findings->count; i++) {
        if (findings->items[i].fact.kind != FINDING_VIOLATED) { /* the caller shows it with its counterexample */
            finding_add_line(&findings->items[i], findings->runs, out);
        }
    }
}

struct phrase findings_warning_words(uint32_t warnings) {
    return warnings == 0 ? (struct phrase){""} : phrase_of(", with %u warning%s", warnings, warnings == 1 ? "" : "s");
}

struct phrase findings_verdict(enum verdict verdict, uint32_t warnings) {
    static const char *const words[] = {
        [VERDICT_HOLDS] = "HOLDS", [VERDICT_VIOLATED] = "VIOLATED", [VERDICT_INCONCLUSIVE] = "INCONCLUSIVE"};
    return phrase_of("%s%s", words[verdict], findings_warning_words(warnings).text);
}

struct phrase finding_group_members(const struct finding_group *group, uint32_t pool_count) {
    enum { LEAST_RANGE = 6 };
    struct phrase list = {""};
    if (group->count == pool_count) {
        return phrase_of("%s", pool_count > 1 ? "all" : "");
    }
    for (uint32_t i = 0; i < group->count; i++) {
        uint32_t last = i;
        while (last + 1 < group->count && group->members[last + 1] == group->members[last] + 1) {
            last++;
        }
        list = phrase_of("%s%s%u", list.text, i > 0 ? " " : "", group->members[i] + 1);
        if (last - i + 1 >= LEAST_RANGE) {
            list = phrase_of("%s-%u", list.text, group->members[last] + 1);
            i = last;
        }
    }
    return list;
}
