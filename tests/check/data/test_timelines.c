/* The check of timelines on small random feeds. For comparison, plain rules search the whole history for each post and
 * each follow. Verdicts, counts and texts must agree. Two systems have feeds at the same time, and each must be judged
 * by its own. */
#include "sim/check/data/timelines.h"

#include "sim/base/draw.h"
#include "sim/inputs/graph.h"
#include "tests/check/ended.h"
#include "tests/check/wanted.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
#define SETTLES (5 * SIM_SECOND)
#define AUDIT (90 * SIM_SECOND)
enum { USERS = 4, STEPS = 28, PAGE = 3, MOST_POSTS = 64 };

static const struct operation *at(uint32_t index) {
    return &ended.history.operations[index];
}

static bool follows_at_first(uint64_t user, uint64_t other) {
    size_t count;
    const uint32_t *followees = graph_followees(ended.graph, user, &count);
    bool does = false;
    for (size_t i = 0; i < count; i++) {
        does = does || followees[i] == other;
    }
    return does;
}

/* ---- Making feeds ---- */

struct made_post {
    uint64_t author;
    int64_t value, number; /* 0: it did not happen */
    bool is_acknowledged, is_gone;
};

static struct feed {
    struct made_post posts[MOST_POSTS]; /* in order of time */
    uint32_t count;
    int64_t last_number;
    bool follows[USERS + 1][USERS + 1];
} feeds[ENDED_SYSTEMS];

/* Draws a page of the newest posts that the user should see, at most PAGE of them. One page in four then has an
 * error. */
static int64_t draw_page(struct draw *draw, const struct feed *feed, uint64_t user) {
    struct operation_part parts[PAGE + 1] = {{.kind = OP_POST}};
    uint32_t count = 0;
    uint64_t luck = draw_below(draw, 25), place = draw_below(draw, PAGE);
    for (uint32_t i = feed->count; i-- > 0 && count < PAGE;) {
        const struct made_post *post = &feed->posts[i];
        bool is_wanted = post->author == user || feed->follows[user][post->author];
        is_wanted = is_wanted != (luck == 0 && i % 3 == 0);
        if (post->number > 0 && (!post->is_gone || luck == 1) && is_wanted) {
            parts[count++] = (struct operation_part){
                .kind = OP_POST, .key = post->author, .value = post->value, .expected = post->number};
        }
    }
    if (luck == 2 && place < count) { /* one is missing */
        memmove(&parts[place], &parts[place + 1], (count - place - 1) * sizeof *parts);
        count--;
    } else if (luck == 3 && count > 1) { /* one is there twice */
        parts[count - 1] = parts[0];
    } else if (luck == 5 && count > 1) { /* the oldest two are in the wrong order */
        struct operation_part last = parts[count - 1];
        parts[count - 1] = parts[count - 2];
        parts[count - 2] = last;
    } else if (luck == 4 && count > 0) {
        parts[place % count].value += draw_between(draw, 1, 3);
    }
    return count > 0 ? cluster_parts_add(ended.cluster, parts, count) : 0;
}

static void add_post(struct feed *feed, struct operation *done, bool happens) {
    struct made_post *post = &feed->posts[feed->count++];
    done->value = 10 + feed->count;
    *post = (struct made_post){.author = done->key,
                               .value = done->value,
                               .number = happens ? ++feed->last_number : 0,
                               .is_acknowledged = done->outcome == OUTCOME_OK};
    done->result = post->is_acknowledged ? post->number : 0;
}

static void retract(struct feed *feed, struct operation *done, uint32_t which, bool happens) {
    struct made_post *post = feed->count > 0 ? &feed->posts[which % feed->count] : NULL;
    if (post == NULL || !post->is_acknowledged || post->is_gone) {
        done->value = 9; /* a post that does not exist */
        return;
    }
    post->is_acknowledged = false; /* nobody retracts it again */
    post->is_gone = happens;
    done->key = post->author;
    done->value = post->value;
}

static void make_feeds(uint64_t round) {
    static const enum operation_kind kinds[] = {OP_POST,   OP_POST,     OP_POST,    OP_LOAD,
                                                OP_FOLLOW, OP_UNFOLLOW, OP_RETRACT, OP_LOAD};
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 10), round);
    ended_clear();
    memset(feeds, 0, sizeof feeds);
    for (uint64_t user = 1; user <= USERS; user++) {
        for (uint64_t other = 1; other <= USERS; other++) {
            feeds[0].follows[user][other] = feeds[1].follows[user][other] = follows_at_first(user, other);
        }
    }
    for (uint64_t step = draw_below(&draw, STEPS); step > 0; step--) {
        uint32_t client = (uint32_t)draw_below(&draw, (uint64_t)ENDED_SYSTEMS * ENDED_CLIENTS);
        struct feed *feed = &feeds[client / ENDED_CLIENTS];
        uint64_t luck = draw_below(&draw, 12);
        enum outcome outcome = luck < 10 ? OUTCOME_OK : luck == 10 ? OUTCOME_INFO : OUTCOME_FAIL;
        bool happens = outcome == OUTCOME_OK || (outcome == OUTCOME_INFO && draw_below(&draw, 2) == 0);
        sim_time invoked = AUDIT - (sim_time)step * 1000 * MS - (sim_time)draw_below(&draw, 2) * 500 * MS;
        sim_time took = draw_between(&draw, 0, 3) * 500 * MS;
        struct operation *done =
            ended_add(client, kinds[draw_below(&draw, 8)], outcome, invoked,
                      outcome == OUTCOME_INFO && draw_below(&draw, 2) == 0 ? SIM_NEVER : invoked + took);
        done->key = 1 + draw_below(&draw, USERS);
        if (done->kind == OP_POST) {
            add_post(feed, done, happens);
        } else if (done->kind == OP_RETRACT) {
            retract(feed, done, (uint32_t)draw_below(&draw, MOST_POSTS), happens);
        } else if (done->kind == OP_LOAD) {
            done->value = PAGE;
            done->offset = draw_below(&draw, 8) == 0 ? PAGE_DROPPED : PAGE_KEPT;
            done->result = done->offset == PAGE_KEPT ? draw_page(&draw, feed, done->key) : 0;
        } else {
            done->value = (int64_t)(1 + (done->key + draw_below(&draw, USERS - 1)) % USERS); /* not the user itself */
            feed->follows[done->key][done->value] =
                happens ? done->kind == OP_FOLLOW : feed->follows[done->key][done->value];
        }
    }
    for (uint64_t audits = draw_below(&draw, 6); audits > 0; audits--) {
        uint32_t system = (uint32_t)draw_below(&draw, ENDED_SYSTEMS);
        sim_time invoked = AUDIT + (sim_time)(6 - audits) * 500 * MS;
        struct operation *done = ended_add(system * ENDED_CLIENTS, OP_LOAD, OUTCOME_OK, invoked, invoked + 100 * MS);
        done->key = 1 + draw_below(&draw, USERS);
        done->value = PAGE;
        done->offset = PAGE_AUDITED;
        done->result = draw_page(&draw, &feeds[system], done->key);
    }
    ended_judge();
}

/* ---- The rules ---- */

enum certainty { NO, MAYBE, YES };

static enum certainty follows(uint32_t system, uint64_t user, uint64_t other, sim_time settled) {
    enum certainty does = user == other || follows_at_first(user, other) ? YES : NO;
    bool is_open = false;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *change = at(i);
        if (change->workload != system || (change->kind != OP_FOLLOW && change->kind != OP_UNFOLLOW) ||
            change->key != user || change->value != (int64_t)other || change->outcome == OUTCOME_FAIL) {
            continue;
        }
        does = change->kind == OP_FOLLOW ? YES : NO;
        is_open = is_open || change->outcome == OUTCOME_INFO || change->completed > settled;
        for (uint32_t k = 0; k < i; k++) { /* an opposite change at the same time */
            is_open = is_open || (at(k)->workload == system && at(k)->key == user && at(k)->value == change->value &&
                                  at(k)->outcome != OUTCOME_FAIL && at(k)->completed > change->invoked &&
                                  at(k)->kind == (change->kind == OP_FOLLOW ? OP_UNFOLLOW : OP_FOLLOW));
        }
    }
    return is_open ? MAYBE : does;
}

static enum certainty is_there(const struct operation *post, sim_time settled) {
    const struct operation *last = post;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        bool retracts = at(i)->kind == OP_RETRACT && at(i)->workload == post->workload && at(i)->value == post->value;
        last = retracts && at(i)->outcome != OUTCOME_FAIL ? at(i) : last;
    }
    return last->outcome == OUTCOME_INFO || last->completed > settled ? MAYBE : last == post ? YES : NO;
}

static const struct operation *find_post(uint32_t system, int64_t value) {
    const struct operation *found = NULL;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        bool is_it = at(i)->kind == OP_POST && at(i)->workload == system && at(i)->value == value;
        found = is_it && at(i)->outcome != OUTCOME_FAIL ? at(i) : found;
    }
    return found;
}

static const char *user_name(uint64_t user) {
    static char texts[2][40];
    static uint32_t next;
    char *text = texts[next++ % 2];
    snprintf(text, sizeof texts[0], "user %d (%s)", (int)user, graph_name(ended.graph, user));
    return text;
}

struct page {
    const struct operation *load;
    const struct operation_part *parts;
    uint32_t count;
};

static bool accuse(const struct page *page, int64_t value, const char *what) {
    wanted_accuse(page->load->completed, "the page that %s loaded at %s has post %d %s", user_name(page->load->key),
                  ended_time(page->load->invoked), (int)value, what);
    return true;
}

/* Whether one of the page's first `count` posts was acknowledged well before this one began. */
static bool has_older(uint32_t system, const struct page *page, uint32_t count, const struct operation *post) {
    bool has = false;
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *shown = find_post(system, page->parts[i].value);
        has = has || (shown->outcome == OUTCOME_OK && shown->completed + MS < post->invoked);
    }
    return has;
}

static bool has_impossible(uint32_t system, const struct page *page) {
    for (uint32_t i = 0; i < page->count; i++) {
        const struct operation *post = find_post(system, page->parts[i].value);
        if (post == NULL || post->invoked > page->load->completed) {
            return accuse(page, page->parts[i].value, "on it, which no user had posted");
        }
        for (uint32_t k = 0; k < i; k++) {
            if (page->parts[k].value == page->parts[i].value) {
                return accuse(page, page->parts[i].value, "on it twice");
            }
        }
        if (has_older(system, page, i, post) || (i > 0 && page->parts[i].expected > page->parts[i - 1].expected)) {
            return accuse(page, page->parts[i].value, "below an older one");
        }
    }
    return false;
}

static bool has_surplus(uint32_t system, const struct page *page, sim_time settled) {
    for (uint32_t i = 0; i < page->count; i++) {
        const struct operation *post = find_post(system, page->parts[i].value);
        if (follows(system, page->load->key, post->key, settled) == NO) {
            return accuse(page, post->value, "on it, whose author this user does not follow");
        }
        if (is_there(post, settled) == NO) {
            return accuse(page, post->value, "on it, which was retracted");
        }
    }
    return false;
}

/* Looks for a missing post by one author. A full page covers nothing older than its oldest post. */
static bool lacks_of(uint32_t system, const struct page *page, uint64_t author, sim_time settled) {
    int64_t oldest = page->count == PAGE ? page->parts[PAGE - 1].expected : 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *post = at(i);
        bool is_on = false;
        for (uint32_t k = 0; k < page->count; k++) {
            is_on = is_on || page->parts[k].value == post->value;
        }
        if (post->kind == OP_POST && post->workload == system && post->key == author && post->outcome == OUTCOME_OK &&
            !is_on && (post->result > oldest || has_older(system, page, page->count, post)) &&
            is_there(post, settled) == YES) {
            wanted_accuse(page->load->completed,
                          "%s follows %s, whose post %d of %s is missing from the page loaded at %s, although it must "
                          "have arrived",
                          user_name(page->load->key), user_name(author), (int)post->value, ended_time(post->invoked),
                          ended_time(page->load->invoked));
            return true;
        }
    }
    return false;
}

/* The message names the user's own posts first, then posts by authors whom the user followed from the start. */
static bool lacks_any(uint32_t system, const struct page *page, sim_time settled) {
    uint64_t user = page->load->key;
    for (int turn = 0; turn < 3; turn++) {
        for (uint64_t author = 1; author <= USERS; author++) {
            int its_turn = author == user ? 0 : follows_at_first(user, author) ? 1 : 2;
            if (its_turn == turn && follows(system, user, author, settled) == YES &&
                lacks_of(system, page, author, settled)) {
                return true;
            }
        }
    }
    return false;
}

static void want_timelines(uint32_t system, int variant) {
    uint32_t wrong = 0, audited = 0;
    (void)variant;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        struct page page = {.load = at(i)};
        if (at(i)->kind != OP_LOAD || at(i)->workload != system || at(i)->outcome != OUTCOME_OK ||
            at(i)->offset == PAGE_DROPPED) {
            continue;
        }
        page.parts = cluster_parts(ended.cluster, at(i)->result, &page.count);
        sim_time settled = at(i)->invoked - SETTLES;
        bool is_audited = at(i)->offset == PAGE_AUDITED;
        wanted.looked_at++;
        audited += is_audited;
        wrong += has_impossible(system, &page) ||
                 (is_audited && (has_surplus(system, &page, settled) || lacks_any(system, &page, settled)));
    }
    if (wrong > 1) {
        size_t length = strlen(wanted.detail);
        snprintf(wanted.detail + length, sizeof wanted.detail - length, "; %u such pages in total", wrong);
    }
    if (audited == 0) {
        wanted_doubt("no page was loaded at the end, when all posts must have arrived");
    }
}

static struct check_result check_timelines(uint32_t system, int variant) {
    (void)variant;
    return timelines_check(&(struct check_question){.cluster = ended.cluster,
                                                    .history = &ended.history,
                                                    .measures = ended.measures,
                                                    .system = system,
                                                    .workload = (uint16_t)system,
                                                    .settles = SETTLES});
}

static const struct wanted_case feed_case = {"timelines", want_timelines, check_timelines, 0, true, true};

START_TEST(pages_as_by_looking_for_each_post) {
    static const struct graph_edge edges[] = {{0, 1}, {0, 2}, {1, 0}, {2, 1}, {3, 0}, {3, 1}};
    static const char *const names[] = {"anna", "ben", "carl", "dora"};
    static struct graph *built;
    const struct graph_config config = {
        .users = USERS, .active = 1, .edges = edges, .edge_count = 6, .names = names, .built = &built};
    ended.graph = graph_of(&config);
    ended_begin(NULL);
    ended_finish();
    wanted_compare(&feed_case, 1, make_feeds);
    ended_free();
    graph_drop(&config);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("timelines");
    TCase *tests = tcase_create("timelines");
    tcase_add_test(tests, pages_as_by_looking_for_each_post);
    suite_add_tcase(suite, tests);
    return suite;
}
