#include "sim/report/design/load_words.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/base/units.h"

#include <math.h>
#include <stdcountof.h>
#include <stdio.h>

char *load_dial_print(bool counts_clients, double load, char *text, size_t size) {
    if (counts_clients) {
        snprintf(text, size, "%.0f client%s", load, load >= 0.5 && load < 1.5 ? "" : "s");
    } else {
        snprintf(text, size, "%.10g/s", load_dial_three_digits(load));
    }
    return text;
}

struct phrase resource_name(const struct resource *resource) {
    static const char *const forms[] = {[RESOURCE_PORT] = "{} bandwidth", [RESOURCE_SYNCS] = "disk {}"};
    const bool has_form = resource->kind < countof(forms) && forms[resource->kind] != nullptr;
    return phrase_fill(has_form ? forms[resource->kind] : "{}", resource->name, true, "");
}

static struct phrase place_words(const struct resource *resource, bool is_for_readers) {
    const char *first = is_for_readers ? resource->ends[0].name : resource->ends[0].key;
    const char *second = is_for_readers ? resource->ends[1].name : resource->ends[1].key;
    return resource->kind == RESOURCE_LINK ? phrase_of("%s to %s", first, second) : phrase_of("%s", first);
}

struct phrase resource_place(const struct resource *resource) {
    return place_words(resource, false);
}

void resource_words(const struct resource *resource, struct text *out) {
    text_add(out, "%s", resource_name(resource).text);
    if (resource->number > 0) {
        text_add(out, " %u", resource->number);
    }
    const char *joint = resource->kind == RESOURCE_LINK ? "from" : text_has_word(resource->name, "for") ? "at" : "of";
    text_add(out, " %s %s", joint, place_words(resource, true).text);
}

void summary_add_utilisation(const struct run *run, const struct utilisation *utilisation, struct json_writer *json) {
    if (utilisation->count == 0 || run->scenario->design == NULL) {
        return;
    }
    json_begin_array_lines(json, "resources");
    for (uint32_t i = 0; i < utilisation->count; i++) {
        const struct resource *resource = &utilisation->resources[i];
        struct text name = {0};
        resource_words(resource, &name);
        json_begin_object(json, NULL);
        json_put_string(json, "name", name.bytes);
        json_put_string(json, "system", run->scenario->systems[resource->system].name);
        json_put_number(json, "share", resource->share);
        json_end(json);
        text_free(&name);
    }
    json_end(json);
}
