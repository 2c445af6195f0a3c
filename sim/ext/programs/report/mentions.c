/* A word counts if it has a digit, as ids do, and if few lines have it. A test's failure usually repeats what matters,
 * so those that it names most often come first. */
#include "sim/ext/programs/report/mentions.h"

#include "sim/run/program_log.h"

#include <ctype.h>
#include <string.h>

enum { MOST_CANDIDATES = 128, FAILURE_LINES = 200 };
enum { SHORTEST_ID = 3 }; /* characters; smaller numbers are counts */
static const sim_time moment = 10 * SIM_MILLISECOND;

struct candidate {
    char word[MENTION_WORD_BYTES];
    uint32_t uses; /* in the failure */
};

static bool is_letter(char it) {
    return isalnum((unsigned char)it) != 0;
}

static bool is_digit(char it) {
    return isdigit((unsigned char)it) != 0;
}

/* A year is followed by its month, as in 2024-01-31 and 2024/01/31, or follows it, as in 31/Jan/2024 and 31 Jan 2024.
 */
static bool is_year(const char *text, const char *word, const char *end) {
    enum { YEAR_DIGITS = 4, MONTH_LETTERS = 3 };
    char month[MONTH_LETTERS + 1] = "";
    if (end - word != YEAR_DIGITS || strspn(word, "0123456789") != YEAR_DIGITS) {
        return false;
    }
    if (word - text > MONTH_LETTERS) {
        memcpy(month, word - MONTH_LETTERS - 1, MONTH_LETTERS);
    }
    return ((*end == '-' || *end == '/') && is_digit(end[1]) && is_digit(end[2]) && end[3] == *end) ||
           text_has_word("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec", month);
}

/* A number with a unit, such as 100ms, or a common name with digits. */
static bool is_no_id(const char *word) {
    return text_has_word("ns us ms s m h B kB KB MB GB KiB MiB GiB", word + strspn(word, "0123456789")) ||
           text_has_word("amd64 x86 x64 utf8 UTF8 ipv4 IPv4 ipv6 IPv6 sha256 base64 python3", word);
}

/* Parts of times, dates, addresses, versions and shares are no ids, and neither is the line in "test.py:12". */
static bool is_part(const char *text, const char *word, const char *end) {
    const bool continues = word - text >= 2 && strchr(".:", word[-1]) != NULL && is_letter(word[-2]);
    const bool is_of_date = word - text >= 2 && word[-1] == '-' && isdigit((unsigned char)word[-2]) && end - word <= 2;
    return continues || is_of_date || is_year(text, word, end) || *end == '%' ||
           (*end != '\0' && strchr(".:", *end) != NULL && isdigit((unsigned char)end[1]));
}

/* Copies the next word from `*at` on; false: there is none. */
static bool next_word(const char *text, const char **at, char word[MENTION_WORD_BYTES]) {
    while (**at != '\0') {
        const char *first = *at;
        bool has_digit = false;
        for (; is_letter(**at); ++*at) {
            has_digit = has_digit || isdigit((unsigned char)**at);
        }
        if (has_digit && *at - first >= SHORTEST_ID && *at - first < MENTION_WORD_BYTES && !is_part(text, first, *at)) {
            memcpy(word, first, (size_t)(*at - first));
            word[*at - first] = '\0';
            if (!is_no_id(word)) {
                return true;
            }
        }
        *at += *at == first;
    }
    return false;
}

static bool has_word(const char *text, const char *wanted) {
    char word[MENTION_WORD_BYTES];
    for (const char *at = strstr(text, wanted) != NULL ? text : ""; next_word(text, &at, word);) {
        if (strcmp(word, wanted) == 0) {
            return true;
        }
    }
    return false;
}

static uint32_t add_candidates(const char *text, struct candidate *all, uint32_t count) {
    struct candidate next = {.uses = 0};
    for (const char *at = text; next_word(text, &at, next.word);) {
        uint32_t index = 0;
        while (index < count && strcmp(all[index].word, next.word) != 0) {
            index++;
        }
        if (index == count && count < MOST_CANDIDATES) {
            all[count++] = next;
        }
        if (index < count) {
            all[index].uses++;
        }
    }
    return count;
}

static bool is_of_failure(const struct outside_line *line, node_id node, sim_time at) {
    return line->node == node && line->at >= at - moment;
}

static uint32_t count_mentions(struct outside_log log, node_id node, sim_time at, const char *word) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < log.count && count <= MENTIONS_OF_A_WORD; i++) {
        count += !is_of_failure(&log.lines[i], node, at) && has_word(log.lines[i].text, word);
    }
    return count;
}

static void choose_words(struct outside_log log, node_id node, sim_time at, struct mentions *found) {
    struct candidate all[MOST_CANDIDATES];
    uint32_t count = 0, least = 1;
    for (uint32_t i = log.count; i-- > 0 && log.count - i <= FAILURE_LINES;) {
        if (is_of_failure(&log.lines[i], node, at)) {
            count = add_candidates(log.lines[i].text, all, count);
        }
    }
    while (count > 0 && found->word_count < MENTION_WORDS) {
        struct candidate *best = all;
        for (uint32_t i = 1; i < count; i++) {
            best = all[i].uses > best->uses ? &all[i] : best;
        }
        if (best->uses < least) {
            return;
        }
        const uint32_t lines = count_mentions(log, node, at, best->word);
        if (lines > 0 && lines <= MENTIONS_OF_A_WORD) {
            memcpy(found->words[found->word_count++], best->word, MENTION_WORD_BYTES);
            least = best->uses;
        }
        best->uses = 0;
    }
}

struct mentions mentions_find(struct outside_log log, node_id node, sim_time at) {
    struct mentions found = {.word_count = 0};
    log.count = program_log_count_until(log, at);
    choose_words(log, node, at, &found);
    for (uint32_t i = 0; i < log.count; i++) {
        bool is_mention = false;
        for (uint32_t word = 0; word < found.word_count && !is_of_failure(&log.lines[i], node, at); word++) {
            is_mention = is_mention || has_word(log.lines[i].text, found.words[word]);
        }
        if (is_mention) {
            found.lines[found.line_count++] = i;
        }
    }
    return found;
}
