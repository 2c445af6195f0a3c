#include "sim/report/template.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

void template_add(const char *sentence, bool is_one, template_field *add_field, const void *context, struct text *out) {
    while (*sentence != '\0') {
        const size_t plain = strcspn(sentence, "{");
        text_add_bytes(out, sentence, plain);
        sentence += plain;
        if (*sentence == '\0') {
            return;
        }
        const char *inside = sentence + 1;
        const size_t length = strcspn(inside, "}"), first = strcspn(inside, "|}");
        assert(inside[length] == '}');
        if (first < length) {
            text_add_bytes(out, is_one ? inside : inside + first + 1, is_one ? first : length - first - 1);
        } else {
            char field[32];
            snprintf(field, sizeof field, "%.*s", (int)length, inside);
            add_field(context, field, out);
        }
        sentence = inside + length + 1;
    }
}
