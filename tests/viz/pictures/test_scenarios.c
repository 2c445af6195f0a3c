/* Draws the pictures and the report of each scenario that is named on the command line, or is in a folder named there.
 *
 * Options come first:
 *   --all-pages FOLDER   for the scenarios in this folder, draws both themes in both sizes; otherwise each in one size
 *   --part 2/4           only the second quarter of the scenarios, chosen by a hash of their names. With
 *                        SPACELIKE_TURN, only that tenth of their reports is written a second time */
#define _GNU_SOURCE /* nftw */
#include "models/registry.h"
#include "sim/base/hash.h"
#include "sim/evaluate/evaluate.h"
#include "sim/trace/choose.h"
#include "tests/viz/made_facts.h"
#include "viz/report/html.h"
#include "viz/run/replay/scene.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int tests, failures;
static const char *all_pages_folder;
static unsigned part = 1, parts = 1;

static void report_case(const char *path, const char *what, const struct text *problems) {
    tests++;
    failures += problems->length > 0;
    printf("%s %d - %s: %s\n", problems->length > 0 ? "not ok" : "ok", tests, path, what);
    for (const char *line = problems->bytes; line != NULL && *line != '\0';) {
        size_t length = strcspn(line, "\n");
        printf("# %.*s\n", (int)length, line);
        line += length + (line[length] == '\n');
    }
}

static struct spans slowest_of(const struct run *run) {
    struct text error = {0};
    struct spans spans = {0};
    uint32_t index;
    if (choose_operation(run, "slowest", &index, &error)) {
        struct critical_paths ways = critical_paths_of(run, &index, 1);
        spans = spans_of(run, &ways.items[0]);
        critical_paths_free(&ways);
    }
    return spans;
}

static void check_pictures(const char *path, const struct scenario *scenario, struct run *run,
                           const struct stage_log *log) {
    static const struct {
        double width, height;
        enum theme theme;
    } pages[] = {{1600, 900, THEME_LIGHT}, {800, 450, THEME_DARK}, {1600, 900, THEME_DARK}, {800, 450, THEME_LIGHT}};
    bool wants_all_pages = all_pages_folder != NULL && strstr(path, all_pages_folder) == path;
    size_t page_count = wants_all_pages ? 4 : 2;
    struct facts *facts = facts_of_run(run);
    char label[96];
    struct scene_wish moment = {.at = scene_usual_moment(facts), .is_about = true, .chosen = NODE_NONE};
    struct scene_wish slice = scene_usual_slice(facts, label, sizeof label);
    struct scene *cluster_view = scene_new(scenario, 0, &moment), *diagram = scene_new(scenario, 0, &slice);
    struct spans spans = slowest_of(run);
    struct architecture *architecture = architecture_of_run(run, -1);
    struct staged_scene *staged = staged_scene_new(run, facts, log, NULL, NULL);
    struct picture_data data = {.facts = facts,
                                .staged = staged,
                                .moment = cluster_view->moment,
                                .slice = diagram->slice,
                                .spans = &spans,
                                .architecture = architecture};
    struct text problems = {0};
    for (uint32_t p = 0; p < picture_count; p++) {
        for (size_t page = 0; page < page_count; page++) {
            struct text report = {0};
            struct canvas *canvas =
                canvas_new(CANVAS_PNG, pages[page].width, pages[page].height, pages[page].theme, path);
            picture_draw(canvas, &pictures[p], &data);
            if (label_faults(canvas, &report) > 0) {
                text_add(&problems, "%s at %.0fx%.0f:\n%s", pictures[p].name, pages[page].width, pages[page].height,
                         report.bytes);
            }
            text_free(&report);
            canvas_free(canvas);
        }
    }
    report_case(path, "labels of all pictures stand apart and are whole", &problems);
    text_free(&problems);
    free(spans.items);
    architecture_free(architecture);
    staged_scene_free(staged);
    scene_free(cluster_view);
    scene_free(diagram);
    facts_free(facts);
}

/* Addresses that a browser would load. */
static void find_requests(const char *page, struct text *problems) {
    static const char *const signs[] = {"src=\"",         "url(",        "@import", "fetch(",
                                        "XMLHttpRequest", "href=\"http", "<iframe"};
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (strstr(page, signs[i]) != NULL) {
            text_add(problems, "the page asks the network: %s\n", signs[i]);
        }
    }
}

static bool is_written_twice(const char *path) {
    const char *turn = getenv("SPACELIKE_TURN");
    return parts == 1 || turn == NULL || hash_text(basename(path)) / parts % 10 == strtoul(turn, NULL, 10);
}

static void check_second_page(const char *path, const struct html_source *source, const struct text *first) {
    struct text second = {0}, problems = {0};
    html_report(source, &second);
    if (first->length != second.length || memcmp(first->bytes, second.bytes, first->length) != 0) {
        text_add(&problems, "two pages of the same run differ\n");
    }
    report_case(path, "the report is the same twice", &problems);
    text_free(&problems);
    text_free(&second);
}

static void check_page(const char *path, struct run *run, const struct run_report *report) {
    struct html_source source = {.run = run,
                                 .report = report,
                                 .origin = {.command = "spacelike run", .version = "0", .build = "test", .wall_s = 1}};
    struct text page = {0}, problems = {0};
    html_report(&source, &page);
    char problem[256];
    size_t at;
    if (!is_well_formed(page.bytes, problem, sizeof problem)) {
        text_add(&problems, "%s\n", problem);
    }
    if (!text_is_utf8(page.bytes, page.length, &at)) {
        text_add(&problems, "not UTF-8 at byte %zu\n", at);
    }
    if (page.length > PAGE_MOST_BYTES) {
        text_add(&problems, "%zu bytes\n", page.length);
    }
    bool has_violation = false;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        has_violation = has_violation || run->result->checks[i].result.verdict == VERDICT_VIOLATED;
    }
    if (has_violation != (strstr(page.bytes, "id=\"first-error\"") != NULL)) {
        text_add(&problems, "the first error has %s place on the page\n", has_violation ? "no" : "a");
    }
    find_requests(page.bytes, &problems);
    report_case(path, "the report is well formed, bounded and self-contained", &problems);
    if (is_written_twice(path)) {
        check_second_page(path, &source, &page);
    }
    text_free(&problems);
    text_free(&page);
}

static void check_scenario(const char *path) {
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models};
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, &options, &errors);
    if (scenario == NULL) {
        report_case(path, "is read", &errors);
    } else if (!scenario_has_programs(scenario)) { /* only the command can start programs */
        struct run_options run_options = {0};
        static struct run_report report;
        struct run *run = evaluation_begin(scenario, &run_options, NULL);
        struct stage_log *log = stage_log_new(run);
        run_until(run, scenario->duration);
        evaluation_finish(run);
        run_report_take(run, NULL, &report);
        check_pictures(path, scenario, run, log);
        check_page(path, run, &report);
        run_free(run);
        stage_log_free(log);
    }
    scenario_free(scenario);
    text_free(&errors);
}

static int check_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status;
    size_t length = strlen(path);
    bool is_scenario = length > 5 && strcmp(path + length - 5, ".json") == 0 &&
                       strcmp(path + place->base, "schema.json") != 0 && strcmp(path + place->base, "course.json") != 0;
    if (type == FTW_F && is_scenario && hash_text(path + place->base) % parts == part - 1) {
        check_scenario(path);
    }
    return 0;
}

int main(int argc, char **argv) {
    enum { OPEN_FOLDERS = 16 };
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--all-pages") == 0 && i + 1 < argc) {
            all_pages_folder = argv[++i];
        } else if (strcmp(argv[i], "--part") == 0 && i + 1 < argc) {
            if (sscanf(argv[++i], "%u/%u", &part, &parts) != 2 || part == 0 || part > parts) {
                printf("Bail out! --part %s: expected a part such as 2/4\n", argv[i]);
                return 2;
            }
        } else {
            nftw(argv[i], check_entry, OPEN_FOLDERS, FTW_PHYS);
        }
    }
    printf("1..%d\n", tests);
    return 0;
}
