/* Default settings of products, and the equivalent parameters of our models. */
#ifndef SIM_SCENARIO_EXPLAIN_PRODUCT_SETTINGS_H
#define SIM_SCENARIO_EXPLAIN_PRODUCT_SETTINGS_H

#include <stdint.h>

struct product_setting {
    const char *name;   /* as the product calls it */
    const char *value;  /* the product's default */
    const char *params; /* the model's equivalent, as members of "params"; NULL: the model has no such parameter */
    const char *note;   /* how the model differs; may be NULL if `params` is set */
};

struct product_settings {
    const char *products; /* names as in the table of products, separated by spaces */
    const char *model;
    uint32_t nodes;                         /* number of nodes in the example system that users can paste */
    const char *source;                     /* document and address */
    const struct product_setting *settings; /* ends with a row without a name */
};

extern const struct product_settings product_settings[]; /* ends with a row without products */

#endif
