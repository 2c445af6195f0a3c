/* What programs add to the commands of the core. */
#include "sim/command/base/additions.h"
#include "sim/ext/programs/command/new_application.h"
#include "sim/ext/programs/command/new_program.h"
#include "sim/ext/programs/command/program_files.h"
#include "sim/ext/programs/command/program_logs.h"
#include "sim/ext/programs/command/user_programs.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/process/replay/determinism.h"
#include "sim/ext/programs/process/tracer/core.h"
#include "sim/ext/programs/report/notes.h"

#include <string.h>

/* Like the programs themselves, these belong to the whole process. */
static struct {
    const struct invocation *line;
    struct output_stream calls;
} running;

static enum exit_status take_options(const struct invocation *line) {
    running.line = line;
    if (strcmp(line->command, "run") == 0 && option_given(line, "--out")) {
        cores_keep_crashes();
    }
    return user_programs_set(line->command, option_list(line, "--program")) ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status show_logs(const struct run *run, FILE *to) {
    const char *path = option_text(running.line, "--program-log");
    const enum exit_status status = program_logs_show(run, path, to == stdout ? stdout : NULL);
    fputs(program_notes_of(run), stderr);
    return status;
}

static void list_languages(void) {
    struct text languages = {0};
    new_program_languages(&languages);
    printf("To write a program of your own that runs as a node: %sspacelike new program LANGUAGE\n(%s)\n",
           program_folder(), languages.bytes);
    text_free(&languages);
}

static enum exit_status write_application(const struct invocation *line) {
    const struct application_order order = {.paths = (const char *const *)line->operands + 1,
                                            .count = (size_t)line->operand_count - 1,
                                            .has_images = option_given(line, "--images"),
                                            .folder = option_text(line, "--out"),
                                            .packages = ""};
    return new_application(line->command, &order);
}

static enum exit_status act_for_programs(const struct command_moment *moment) {
    const struct invocation *line = moment->line;
    switch (moment->kind) {
    case MOMENT_OPTIONS:
        return take_options(line);
    case MOMENT_ONLY_READING:
        commands_are_needed(false);
        break;
    case MOMENT_SCENARIO:
        return user_programs_fit(moment->name) ? EXIT_HELD : EXIT_INPUT;
    case MOMENT_TWICE_BEGINS:
    case MOMENT_TWICE_ENDS:
        twins_watch(moment->kind == MOMENT_TWICE_BEGINS);
        break;
    case MOMENT_RUN_BEGINS:
        running.calls = program_calls_open(option_text(running.line, "--program-calls"));
        break;
    case MOMENT_RUN_ENDS:
        return program_calls_close(&running.calls);
    case MOMENT_RUN_SAVED:
    case MOMENT_STATE_SAVED:
        return program_files_write(moment->run, moment->name, moment->kind == MOMENT_STATE_SAVED, moment->to);
    case MOMENT_RUN_REPORTED:
        return show_logs(moment->run, moment->to);
    case MOMENT_FAILURE_TOLD:
        program_logs_explain(moment->run, moment->to);
        program_logs_name_images(moment->to);
        break;
    case MOMENT_STARTERS:
        list_languages();
        break;
    case MOMENT_NO_STARTER:
        if (new_program_speaks(moment->name)) {
            return usage_error("new", "to write a program in this language: %sspacelike new program %s",
                               program_folder(), moment->name);
        }
        break;
    case MOMENT_NEW_PROGRAM:
        return new_program(line->command, line->operands[1], option_text(line, "--out"));
    case MOMENT_NEW_APPLICATION:
        return write_application(line);
    case MOMENT_END:
        user_programs_warn_of_unused(line->command);
        break;
    }
    return EXIT_HELD;
}

const struct command_addition commands_of_programs = {.act = act_for_programs,
                                                      .ci_job = new_application_job,
                                                      .lack = command_lack,
                                                      .need = "needs your program: --program COMMAND"};
