#include "sim/report/design/product_gaps.h"

#include "sim/analysis/product_gaps.h"
#include "sim/scenario/product/product_name.h"
#include "sim/scenario/product/product_operations.h"
#include "sim/scenario/product/product_setting.h"

#include <string.h>

/* Fills one phrase after the other, and keeps the wanted one. */
struct parts {
    char product[PRODUCT_NAME_BYTES];
    uint32_t left; /* parts before the wanted one */
    bool is_complete;
    struct phrase words;
};

static void add_to_parts(struct parts *parts, const char *text) {
    if (parts->is_complete) {
        return;
    }
    if (strlen(parts->words.text) + strlen("; ") + strlen(text) >= sizeof parts->words.text) {
        if (parts->left == 0) {
            parts->is_complete = true;
            return;
        }
        parts->left--;
        parts->words.text[0] = '\0';
    }
    parts->words = parts->words.text[0] == '\0' ? phrase_of("Not modelled for %s: %s", parts->product, text)
                                                : phrase_of("%s; %s", parts->words.text, text);
}

static void add_gap(void *context, struct met_gap met) {
    struct parts *parts = context;
    char name[FORMULA_NAME_BYTES];
    [[gnu::cleanup(text_free)]] struct text words = {};
    if (met.setting != nullptr) {
        text_add(&words, "%s", phrase_of("%s (%s)", product_row_name(met.setting, name), met.setting->note).text);
    } else if (met.difference != nullptr) {
        product_difference_add(met.difference, &words);
    } else {
        text_add(&words, "%s", met.gap->text);
    }
    product_name(met.like, parts->product);
    add_to_parts(parts, words.bytes);
}

struct phrase product_gaps_words(const struct run *run, uint32_t system, uint32_t part) {
    struct parts parts = {.left = part};
    gaps_visit_met(run, system, add_gap, &parts);
    return parts.left == 0 ? parts.words : (struct phrase){""};
}
