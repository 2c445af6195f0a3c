/* Prints a list of programs as a run sees it, with the values of its variables. For compose_meaning.
 *
 * usage: filled_list FILE */
#include "sim/ext/programs/compose/entry_variables.h"
#include "sim/scenario/source.h"

#include <stdio.h>

int main(int count, char **words) {
    struct source source;
    struct text warnings = {0}, error = {0};
    const char *problem;
    size_t length = 0;
    source_init(&source);
    const char *text = count == 2 ? source_read_file(&source, words[1], &length, &problem) : NULL;
    cJSON *list = text != NULL ? json_parse(text, length, problems_add_file(&source.problems, words[1], false),
                                            &source.places, &source.problems)
                               : NULL;
    bool is_good = list != NULL;
    for (cJSON *entry = is_good ? list->child : NULL; entry != NULL && is_good; entry = entry->next) {
        is_good =
            !entry_has_variables(entry) || entry_fill_variables(entry, words[1], &source.places, &warnings, &error);
    }
    char *printed = is_good ? cJSON_Print(list) : NULL;
    puts(is_good ? printed : error.length > 0 ? error.bytes : "it cannot be read");
    cJSON_free(printed);
    cJSON_Delete(list);
    text_free(&warnings);
    text_free(&error);
    source_free(&source);
    return is_good ? 0 : 2;
}
