/* The figures of reproductions as text: single values, CSV and JSON. */
#include "sim/ext/reproductions/study/reproduction.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* ---- Values ---- */

static double scale_of(const struct figure *figure) {
    const char *unit = figure->unit;
    return strcmp(unit, "us") == 0 ? 1e6 : strcmp(unit, "ms") == 0 ? 1e3 : strcmp(unit, "%") == 0 ? 100 : 1;
}

/* Returns enough decimals for two digits of the interval's half width; without an interval, for four digits of the
 * value. */
static int decimals_of(double value, const struct estimate *interval, double scale) {
    double half = interval == NULL ? NAN : fmax(interval->high - interval->value, interval->value - interval->low);
    double decimals = NAN;
    if (isfinite(half) && half > 0) {
        decimals = 1 - floor(log10(half * scale));
    } else if (isfinite(value) && value != 0) {
        decimals = 3 - floor(log10(fabs(value * scale)));
    }
    return isnan(decimals) || decimals < 0 ? 0 : decimals > 9 ? 9 : (int)decimals;
}

void figure_show_number(const struct figure *figure, double value, const struct estimate *interval, struct text *out) {
    double scale = scale_of(figure);
    if (!isfinite(value)) {
        text_add(out, "%s", isnan(value) ? "-" : value > 0 ? "∞" : "-∞");
        return;
    }
    text_add(out, "%.*f", decimals_of(value, interval, scale), value * scale);
}

void figure_show(const struct figure *figure, double value, const struct estimate *interval, struct text *out) {
    figure_show_number(figure, value, interval, out);
    if (isfinite(value) && figure->unit[0] != '\0') {
        text_add(out, "%s%s", strcmp(figure->unit, "%") == 0 ? "" : " ", figure->unit);
    }
}

/* ---- For programs ---- */

static void add_csv_number(struct text *out, double value) {
    text_add(out, ",");
    if (isfinite(value)) {
        text_add(out, "%.6g", value);
    }
}

void reproduction_figures_csv(const struct reproduction *reproduction, const struct measured *measured,
                              struct text *out) {
    text_add(out, "figure,experiment,point,given,ours,low,high,runs,finding\n");
    for (uint32_t i = 0; i < reproduction->figure_count; i++) {
        const struct figure *figure = &reproduction->figures[i];
        text_add_csv(out, figure->name);
        text_add(out, ",%s,%" PRIu64, reproduction->experiments[figure->experiment].name, figure->point);
        add_csv_number(out, figure->has_given ? figure->given : NAN);
        add_csv_number(out, measured[i].ours.value);
        add_csv_number(out, measured[i].ours.low);
        add_csv_number(out, measured[i].ours.high);
        text_add(out, ",%" PRIu64 ",%s\n", measured[i].runs, finding_word(measured[i].finding));
    }
}

struct samples {
    struct text *out;
    const struct experiment *experiment;
};

static bool add_sample(void *context, bool is_header, int columns, const struct store_cell *cells) {
    const struct samples *samples = context;
    if (!is_header && columns == 4) {
        text_add(samples->out, "%s,%s,", samples->experiment->name, cells[0].text);
        const struct grid *grid = &samples->experiment->grid;
        struct text point = {0};
        for (uint32_t a = 0; a < grid->axis_count; a++) {
            text_add(&point, "%s%s", a == 0 ? "" : " ", grid_value(grid, strtoull(cells[0].text, NULL, 10), a));
        }
        text_add_csv(samples->out, point.bytes != NULL ? point.bytes : "");
        text_add(samples->out, ",%s,%s,", cells[1].text, cells[2].text);
        text_add(samples->out, "%s\n", cells[3].text != NULL ? cells[3].text : "");
        text_free(&point);
    }
    return true;
}

bool reproduction_samples_csv(const struct reproduction *reproduction, struct store *const *stores, struct text *out,
                              struct text *error) {
    bool is_good = true;
    for (uint32_t e = 0; e < reproduction->experiment_count && is_good; e++) {
        const struct experiment *experiment = &reproduction->experiments[e];
        for (uint32_t i = 0; i < experiment->sample_count && is_good; i++) {
            if (out->length == 0) {
                text_add(out, "experiment,point,parameters,seed,metric,value\n");
            }
            struct samples samples = {out, experiment};
            struct text sql = {0};
            text_add(
                &sql,
                "SELECT point, seed, metric, printf('%%.6g', value) FROM metrics WHERE metric='%s' AND window='%s' "
                "AND value IS NOT NULL ORDER BY point, seed",
                experiment->samples[i], experiment->sample_windows[i]);
            is_good = store_query(stores[e], sql.bytes, add_sample, &samples, error);
            text_free(&sql);
        }
    }
    return is_good;
}

void reproduction_json(const struct reproduction *reproduction, const struct measured *measured,
                       struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_string(json, "name", reproduction->name);
    json_put_string(json, "title", reproduction->title);
    json_put_string(json, "finding", finding_word(reproduction_finding(reproduction, measured)));
    json_begin_array_lines(json, "figures");
    for (uint32_t i = 0; i < reproduction->figure_count; i++) {
        const struct figure *figure = &reproduction->figures[i];
        json_begin_object(json, NULL);
        json_put_string(json, "name", figure->name);
        json_put_string(json, "experiment", reproduction->experiments[figure->experiment].name);
        json_put_count(json, "point", figure->point);
        json_put_string(json, "closed_form", figure->theory != NULL ? figure->theory->name : NULL);
        json_put_number(json, "given", figure->has_given ? figure->given : NAN);
        json_put_number(json, "ours", measured[i].ours.value);
        json_put_number(json, "low", measured[i].ours.low);
        json_put_number(json, "high", measured[i].ours.high);
        json_put_count(json, "runs", measured[i].runs);
        json_put_string(json, "finding", finding_word(measured[i].finding));
        json_end(json);
    }
    json_end(json);
    json_end(json);
}
