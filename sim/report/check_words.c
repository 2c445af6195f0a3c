#include "sim/report/check_words.h"

#include "sim/check/checks.h"
#include "sim/report/additions.h"

#include <assert.h>
#include <string.h>

static const struct check *row_of(const char *name) {
    const struct check *row = check_find(name);
    assert(row != NULL);
    return row;
}

bool check_word_takes_s(const char *end) {
    return strchr("sxzhy", end[-1]) == NULL;
}

static struct phrase added_words(struct check_wording wording) {
    assert(wording.about != NULL);
    struct phrase words = {""};
    FOR_ADDITIONS(it, wording_additions, word_check) {
        words = (*it)->word_check(&wording);
    }
    return words;
}

struct phrase check_met_words(const struct scenario *scenario, const char *name, const struct check_subject *about) {
    if (about != NULL) {
        return added_words((struct check_wording){.scenario = scenario, .name = name, .about = about, .is_met = true});
    }
    return phrase_of("%s", row_of(name)->met);
}

static struct phrase missed_words(const char *name, uint64_t count) {
    return phrase_fill(row_of(name)->missed, count > 0 ? phrase_count((double)count).text : "a", count <= 1, "");
}

struct phrase check_broken_words(const struct scenario *scenario, const char *name, const struct check_subject *about) {
    if (about != NULL) {
        return added_words((struct check_wording){.scenario = scenario, .name = name, .about = about});
    }
    return missed_words(name, 0);
}

/* ---- The author's words ---- */

struct phrase check_negate_goal(const char *goal, uint64_t count, enum check_effect effect) {
    if (goal == NULL || count == 0) {
        return phrase_of("%s", "");
    }
    const char *noun = strchr(goal, ' '), *is = strstr(goal, " is ");
    const bool is_no = strncmp(goal, "no ", 3) == 0;
    const bool is_every = strncmp(goal, "every ", 6) == 0 || strncmp(goal, "each ", 5) == 0;
    if (!(is_no || is_every) || is == NULL || is <= noun || strpbrk(goal, ",:;") != NULL ||
        !(check_word_takes_s(is) || strncmp(is - 2, "ay", 2) == 0)) {
        return phrase_of("%s", "");
    }
    const char *space = memchr(noun + 1, ' ', (size_t)(is - noun - 1));
    const bool says_once = phrase_ends_with(goal, " once");
    if ((space != NULL && strchr(space + 1, ' ') != is) || (says_once && effect == EFFECT_NONE)) {
        return phrase_of("%s", "");
    }
    const int done = (int)(strlen(is + 4) - (phrase_ends_with(goal, " exactly once") ? strlen(" exactly once")
                                             : says_once                             ? strlen(" once")
                                                                                     : 0));
    const bool is_twice = says_once && effect == EFFECT_TWICE;
    return phrase_of("%s%.*s%s %s%.*s%s", phrase_count((double)count).text, (int)(is - noun), noun,
                     count == 1 ? " is" : "s are", is_no || is_twice ? "" : "not ", done, is + 4,
                     is_twice ? " twice" : "");
}

struct phrase check_missed_words(const struct run *run, const struct run_check *check, const char *goal) {
    if (check->about != NULL) {
        return added_words((struct check_wording){.scenario = run->scenario,
                                                  .name = check->name,
                                                  .about = check->about,
                                                  .result = &check->result,
                                                  .goal = goal});
    }
    const struct phrase own = check_negate_goal(goal, check->result.count, EFFECT_NONE);
    return own.text[0] != '\0' ? own : missed_words(check->name, check->result.count);
}
