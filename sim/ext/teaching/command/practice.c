/* spacelike practice: challenges in which users improve a design. */
#include "sim/base/memory.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/report/report.h"
#include "sim/ext/teaching/command/choose.h"
#include "sim/ext/teaching/command/practice_best.h"
#include "sim/ext/teaching/command/practice_find.h"
#include "sim/ext/teaching/command/practice_show.h"
#include "sim/ext/teaching/practice/practice_json.h"
#include "sim/format/json_write.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct arguments {
    const char **chosen;
    uint32_t chosen_count;
    uint32_t jobs;
    uint64_t most;
    bool hint, solution, best, json;
};

/* ---- The list ---- */

static void print_list(const struct practice_list *list) {
    const char *chapter = "";
    for (size_t i = 0; i < list->count; i++) {
        const struct scenario *scenario = list->scenarios[i];
        const char *own = scenario->challenge->chapter != NULL ? scenario->challenge->chapter : "Other";
        if (strcmp(own, chapter) != 0) {
            printf("%s%s\n", i > 0 ? "\n" : "", own);
        }
        chapter = own;
        printf("  %-22s  %s\n", list->names[i], scenario->title);
    }
    printf("\nTo begin: %sspacelike practice %s\n", program_folder(), list->count > 0 ? list->names[0] : "FILE.json");
}

static void print_list_json(const struct practice_list *list) {
    struct json_writer json = {.file = stdout};
    json_begin_array_lines(&json, NULL);
    for (size_t i = 0; i < list->count; i++) {
        const struct scenario *scenario = list->scenarios[i];
        json_begin_object(&json, NULL);
        json_put_string(&json, "name", list->names[i]);
        json_put_string(&json, "chapter",
                        scenario->challenge->chapter != NULL ? scenario->challenge->chapter : "Other");
        json_put_string(&json, "title", scenario->title);
        json_put_string(&json, "question", scenario->question != NULL ? scenario->question : "");
        json_end(&json);
    }
    json_end(&json);
}

static enum exit_status list_all(bool is_json) {
    struct practice_list list = {0};
    enum exit_status status = practices_find(&list);
    if (is_json) {
        print_list_json(&list);
    } else {
        print_list(&list);
    }
    practices_free(&list);
    return status;
}

/* ---- One design ---- */

static bool show_progress(void *context, uint32_t done, uint32_t runs) {
    const struct practice *practice = context;
    progress_print("%" PRIu32 " of %" PRIu32 " %s", done, runs, practice->scenario->challenge->runs);
    return true;
}

static void judge(struct practice *practice, const struct arguments *arguments, const struct challenge_design *design,
                  struct judged_design *judged) {
    struct design_order order = design_order_of(practice->scenario, built_in_models());
    order.jobs = arguments->jobs;
    if (is_terminal(stderr)) {
        order.progress = show_progress;
        order.progress_context = practice;
    }
    design_judge(&order, design, judged);
    progress_clear();
}

static enum exit_status try_design(struct practice *practice, const struct arguments *arguments,
                                   const struct challenge_design *design) {
    struct judged_design judged = {.runs = 0};
    struct decision decision;
    judge(practice, arguments, design, &judged);
    bool is_decided =
        !judged.has_crashed && decision_find(practice->scenario, built_in_models(), design, &judged, &decision);
    if (arguments->json) {
        practice_tell(practice->scenario, design, &judged, is_decided ? &decision : NULL,
                      &(struct json_writer){.file = stdout});
    } else {
        const char *comment = design_comment(practice->scenario->challenge, design);
        show_result(practice, design, &judged);
        if (comment != NULL && !judged.has_crashed) {
            printf("\n");
            report_wrapped(stdout, comment, 0, 0);
        }
        if (is_decided) {
            show_decision(practice, design, &decision);
        }
    }
    if (judged.has_crashed) {
        return EXIT_OWN_FAULT;
    }
    return judged.problem[0] != '\0' ? EXIT_INPUT : judged.holds ? EXIT_HELD : EXIT_BROKE;
}

/* ---- Help ---- */

static void show_hint(const struct practice *practice) {
    const char *hint = practice->scenario->challenge->hint;
    report_wrapped(stdout, hint != NULL ? hint : "This challenge has no hint.", 0, 0);
}

static void explain_designs(const struct practice *practice, const char *title, const struct challenge_design *designs,
                            uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        struct text words = {0};
        design_words(practice->scenario->challenge, &designs[i], &words);
        printf("\n%s%s: %s%s\n", practice->colour ? TERMINAL_BOLD : "", title, words.bytes,
               practice->colour ? TERMINAL_PLAIN : "");
        report_wrapped(stdout, designs[i].why, 0, 0);
        text_free(&words);
    }
}

/* Measures the starting design, the solutions and the popular fixes that fail, and shows them side by side. */
static enum exit_status show_solution(struct practice *practice, const struct arguments *arguments) {
    const struct challenge *challenge = practice->scenario->challenge;
    uint32_t count = 1 + challenge->solution_count + challenge->trap_count;
    struct challenge_design *designs = memory_new(count, sizeof *designs);
    struct judged_design *judged = memory_new(count, sizeof *judged);
    for (uint32_t i = 0; i < count; i++) {
        designs[i] = i == 0                           ? challenge->start
                     : i <= challenge->solution_count ? challenge->solutions[i - 1]
                                                      : challenge->traps[i - 1 - challenge->solution_count];
        judge(practice, arguments, &designs[i], &judged[i]);
    }
    printf("The worst of %" PRIu64 " %s for each design:\n\n", challenge->last_seed - challenge->first_seed + 1,
           challenge->runs);
    show_designs(practice, designs, judged, count);
    explain_designs(practice, "Solution", challenge->solutions, challenge->solution_count);
    explain_designs(practice, "Not enough", challenge->traps, challenge->trap_count);
    if (challenge->source != NULL) {
        printf("\n");
        report_wrapped(stdout, challenge->source, 0, 0);
    }
    enum exit_status status = EXIT_HELD;
    for (uint32_t i = 0; i < count; i++) {
        status = tell_crash(practice, &designs[i], &judged[i]) ? EXIT_OWN_FAULT : status;
    }
    free(designs);
    free(judged);
    return status;
}

/* ---- The dialogue ---- */

static bool is_in_solution(const struct challenge *challenge, uint32_t choice, uint32_t option) {
    for (uint32_t i = 0; i < challenge->solution_count; i++) {
        if (challenge->solutions[i].options[choice] == option) {
            return true;
        }
    }
    return false;
}

/* Chooses an example change to show the syntax. If possible, it does not reveal a solution. */
static void choose_example(const struct challenge *challenge, uint32_t *choice, uint32_t *option) {
    *choice = 0;
    *option = challenge->start.options[0] == 0 ? 1 : 0;
    for (uint32_t i = 0; i < challenge->choice_count; i++) {
        for (uint32_t j = 0; j < challenge->choices[i].option_count; j++) {
            if (j != challenge->start.options[i] && !is_in_solution(challenge, i, j)) {
                *choice = i;
                *option = j;
                return;
            }
        }
    }
}

static void tell_choices(const struct practice *practice, bool is_dialogue) {
    const struct challenge *challenge = practice->scenario->challenge;
    uint32_t choice, other;
    char code[8];
    choose_example(challenge, &choice, &other);
    choose_code(choice, other, code);
    if (is_dialogue) {
        printf("\nChange the design: %s, or \"%s=%s\". Also: hint, solution, best, quit\n", code,
               challenge->choices[choice].name, challenge->choices[choice].options[other].name);
        return;
    }
    struct text name = {0};
    shell_word(&name, practice->name);
    printf("\nTry a change:  %sspacelike practice %s %s\n", program_folder(), name.bytes, code);
    printf("A hint:        %sspacelike practice %s --hint\n", program_folder(), name.bytes);
    text_free(&name);
}

/* Applies every change on a line; "web servers=8, 2b" has two. */
static bool choose_line(const struct practice *practice, char *line, struct challenge_design *design) {
    const struct challenge *challenge = practice->scenario->challenge;
    struct challenge_design changed = *design;
    struct text error = {0};
    bool is_good = true;
    const char *between = strpbrk(line, "=:,;") != NULL ? ",;" : " ";
    char *rest = NULL;
    for (char *part = strtok_r(line, between, &rest); part != NULL && is_good; part = strtok_r(NULL, between, &rest)) {
        part += strspn(part, " ");
        is_good = choose_option(challenge, part, &changed, &error);
    }
    if (is_good) {
        *design = changed;
    } else {
        printf("%s\n", error.bytes);
    }
    text_free(&error);
    return is_good;
}

static enum exit_status talk(struct practice *practice, const struct arguments *arguments,
                             struct challenge_design *design) {
    char line[512];
    enum exit_status status = EXIT_BROKE;
    tell_choices(practice, true);
    while (printf("> "), fflush(stdout), fgets(line, sizeof line, stdin) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        if (strcmp(line, "quit") == 0 || strcmp(line, "q") == 0) {
            break;
        }
        if (strcmp(line, "hint") == 0) {
            show_hint(practice);
        } else if (strcmp(line, "solution") == 0) {
            show_solution(practice, arguments);
        } else if (strcmp(line, "best") == 0) {
            show_best(practice, arguments->most, arguments->jobs, false);
        } else if (line[strspn(line, " ")] == '\0') {
            show_choices(practice, design);
        } else if (choose_line(practice, line, design)) {
            status = try_design(practice, arguments, design);
            if (status == EXIT_HELD) {
                printf("\n\"solution\" explains the trade-off, and \"best\" compares all designs.\n");
            } else {
                printf("\n");
                show_choices(practice, design);
            }
        }
    }
    return status;
}

/* ---- The command ---- */

static enum exit_status describe(struct practice *practice, const struct arguments *arguments) {
    struct challenge_design design = practice->scenario->challenge->start;
    if (arguments->json) {
        practice_describe(practice->scenario, &(struct json_writer){.file = stdout});
        return EXIT_HELD;
    }
    bool is_dialogue = terminal_can_ask();
    show_challenge(practice, &design);
    if (try_design(practice, arguments, &design) == EXIT_OWN_FAULT) {
        return EXIT_OWN_FAULT;
    }
    if (is_dialogue) {
        return talk(practice, arguments, &design);
    }
    tell_choices(practice, false);
    return EXIT_HELD;
}

static enum exit_status practise(const char *command, struct practice *practice, const struct arguments *arguments) {
    struct challenge_design design = practice->scenario->challenge->start;
    for (uint32_t i = 0; i < arguments->chosen_count; i++) {
        struct text error = {0};
        if (!choose_option(practice->scenario->challenge, arguments->chosen[i], &design, &error)) {
            enum exit_status status = usage_error(command, "%s", error.bytes);
            text_free(&error);
            return status;
        }
    }
    if (arguments->chosen_count > 0 && (arguments->hint || arguments->solution || arguments->best)) {
        return usage_error(command, "--hint, --solution and --best are about all designs; unexpected \"%s\"",
                           arguments->chosen[0]);
    }
    if (arguments->hint) {
        show_hint(practice);
        return EXIT_HELD;
    }
    if (arguments->solution) {
        return show_solution(practice, arguments);
    }
    if (arguments->best) {
        return show_best(practice, arguments->most, arguments->jobs, arguments->json);
    }
    if (arguments->chosen_count == 0) {
        return describe(practice, arguments);
    }
    enum exit_status status = try_design(practice, arguments, &design);
    if (status == EXIT_HELD && !arguments->json) {
        struct text name = {0};
        shell_word(&name, practice->name);
        printf("\nCompare it with other designs: %sspacelike practice %s --solution\n", program_folder(), name.bytes);
        text_free(&name);
    }
    return status;
}

static enum exit_status run_practice(const struct invocation *line) {
    if (line->operand_count == 0) {
        return list_all(option_given(line, "--json"));
    }
    const struct option_list chosen = option_list(line, "--choose");
    struct arguments arguments = {.chosen =
                                      memory_new((size_t)line->operand_count + chosen.count, sizeof *arguments.chosen),
                                  .chosen_count = chosen.count,
                                  .jobs = options_jobs(line),
                                  .most = option_number(line, "--most"),
                                  .hint = option_given(line, "--hint"),
                                  .solution = option_given(line, "--solution"),
                                  .best = option_given(line, "--best"),
                                  .json = option_given(line, "--json")};
    memcpy(arguments.chosen, chosen.items, chosen.count * sizeof *chosen.items);
    for (int i = 1; i < line->operand_count; i++) {
        arguments.chosen[arguments.chosen_count++] = line->operands[i];
    }
    struct practice practice = {.name = line->operands[0],
                                .scenario = practice_read(line->command, line->operands[0]),
                                .colour = wants_colour(stdout)};
    enum exit_status status = practice.scenario != NULL ? practise(line->command, &practice, &arguments) : EXIT_INPUT;
    scenario_free((struct scenario *)practice.scenario);
    free(arguments.chosen);
    return status;
}

static const struct option_row rows[] = {
    {.name = "--choose",
     .type = OPTION_TEXT,
     .value = "CHANGE",
     .repeats = true,
     .needs = "NAME",
     .help = "the same as CHANGE"},
    {.name = "--hint", .needs = "NAME", .excludes = "--solution --best --json", .help = "name the concept that helps"},
    {.name = "--solution",
     .needs = "NAME",
     .excludes = "--best --json",
     .help = "measure the solutions and the popular fixes that fail, and explain them"},
    {.name = "--best",
     .needs = "NAME",
     .help = "try all designs, and show the best trade-offs between price and latency"},
    {.name = "--most",
     .type = OPTION_NUMBER,
     .value = "N",
     .usual = "200",
     .needs = "--best",
     .help = "try at most N designs, those with the fewest changes first"},
    {ROW_ANY_JOBS},
    {ROW_JSON},
    {0},
};

const struct command command_practice = {
    .name = "practice",
    .group = COMMANDS_START,
    .arguments = "[NAME|FILE [CHANGE ...]] [options]",
    .summary = "improve a design until it reaches its goals",
    .about = "Lists the challenges. Give a challenge's NAME or FILE to see its goals, and the\n"
             "changes that you can make, with their prices. Add a CHANGE to run the changed\n"
             "design, and see which goals it reaches. It also explains why the design fails\n"
             "the first goal that it misses.\n"
             "\n"
             "A CHANGE sets one choice, such as \"Web servers=8\". You can shorten that to\n"
             "\"web=8\", or give the code that the challenge prints, such as 1c.\n",
    .notes = "Exit status: 0 if the design reaches all goals, 1 if not, 4 if a run crashed.\n"
             "\n"
             "examples:\n"
             "  spacelike practice\n"
             "  spacelike practice flash-sale\n"
             "  spacelike practice flash-sale web=8 cache=2\n"
             "  spacelike practice lessons/mine.json --solution\n",
    .operands = {.most = INT_MAX, .print_names = practices_print_names},
    .options = rows,
    .run = run_practice,
    .takes_plugins = true,
};
