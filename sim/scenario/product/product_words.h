/* Translates settings in a product's own words into the parameters of its model, by the table that `explain` prints.
 */
#ifndef SIM_SCENARIO_PRODUCT_WORDS_H
#define SIM_SCENARIO_PRODUCT_WORDS_H

#include "sim/scenario/product/product_setting.h"

struct given_setting {
    const char *key; /* as it was written */
    const cJSON *value;
    struct named_setting setting;
};

struct given_region {
    const char *name, *label; /* "eu-central-1", "Frankfurt" */
    uint32_t nodes;           /* 0: the scenario does not say */
};

/* All such settings of one system, each once. Some mean something only together with others. */
struct given_settings {
    const struct product *product;
    const struct given_setting *items;
    size_t count;
    const cJSON *params; /* the model's own parameters that the scenario gives; may be NULL */
    uint32_t nodes;      /* if the scenario does not say, those that the system gets by default */
    bool has_nodes, has_placement;
    const struct given_region *regions; /* of its nodes; without a placement, of its clients */
    size_t region_count;
};

/* Its trees are systems, such as {"params": {...}, "nodes": 5}. Free with translation_free. */
struct translation {
    cJSON *stated;     /* what the setting stands for; NULL: it is refused */
    cJSON *implied;    /* what follows from the defaults of other settings, so the scenario may override it; or NULL */
    bool is_usual;     /* "like" stands for the same anyway */
    bool is_idle;      /* it has no effect in the product either, for the reason in `words` */
    bool is_adjusted;  /* the product replaces this value or a related one, as `words` say */
    bool is_rough;     /* the model only approximates it */
    struct text words; /* a remark; after a refusal, what follows "found VALUE" in the error */
};

struct translation product_translate(const struct given_settings *all, const struct given_setting *given);
void translation_free(struct translation *translation);

/* For formulas: the value of a setting is the given one, or follows from a given parameter, or is its default. */
struct formula_values product_formula_values(const struct given_settings *all, struct amount x);

/* ---- product_replicas.c ---- */

void product_translate_factor(const struct given_settings *all, const cJSON *value, struct translation *to);
void product_translate_standbys(const struct given_settings *all, const cJSON *value, struct translation *to);

#endif
