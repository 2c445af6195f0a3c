/* spacelike new: writes a scenario, a model or a program to start from. */
#include "sim/command/base/additions.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/start/ci_plugin.h"
#include "sim/command/start/new_model.h"
#include "sim/command/start/origin.h"
#include "sim/command/sweep/baseline.h"
#include "sim/format/file.h"
#include "sim/format/output.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Templates are scenarios with comments. In an example, some designs fail on purpose; its ending keeps it out of a test
 * of the whole folder. */
static void find_templates(glob_t *found) {
    static const char *const endings[] = {"example", "jsonc"};
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        struct text pattern = {0};
        text_add(&pattern, "%s/new/*.%s", scenario_folder(), endings[i]);
        glob(pattern.bytes, i > 0 ? GLOB_APPEND : 0, NULL, found);
        text_free(&pattern);
    }
}

/* The template's name, without the folder; `length` excludes the file extension. */
static const char *name_of(const char *path, int *length) {
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    *length = (int)strcspn(name, ".");
    return name;
}

/* NULL: it needs an extension that this build lacks. */
static struct scenario *read_template(const char *path) {
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, &(struct scenario_options){.models = built_in_models()}, &errors);
    text_free(&errors);
    return scenario;
}

static void list_templates(const glob_t *found) {
    for (size_t i = 0; i < found->gl_pathc; i++) {
        struct scenario *scenario = read_template(found->gl_pathv[i]);
        if (scenario == NULL) {
            continue;
        }
        int length;
        const char *name = name_of(found->gl_pathv[i], &length);
        printf("%-20.*s %s\n", length, name, scenario->question != NULL ? scenario->question : "");
        scenario_free(scenario);
    }
    printf("\nTo write one of them to NAME.json, with comments: %sspacelike new NAME\n", program_folder());
    additions_act((struct command_moment){.kind = MOMENT_STARTERS});
}

static const char *find_template(const glob_t *found, const char *wanted) {
    for (size_t i = 0; i < found->gl_pathc; i++) {
        int length;
        const char *name = name_of(found->gl_pathv[i], &length);
        if ((int)strlen(wanted) == length && strncmp(name, wanted, (size_t)length) == 0) {
            return found->gl_pathv[i];
        }
    }
    return NULL;
}

/* Never replaces a file that the user has written or changed. */
static enum exit_status copy_to(const char *command, const char *from, const char *to) {
    struct text content = {0}, error = {0};
    content.bytes = read_file(command, from, &content.length);
    if (content.bytes == NULL) {
        return EXIT_INPUT;
    }
    bool is_written = output_check_unchanged(to, &content, "use --out FILE to choose another file", &error) &&
                      output_write_file(to, &content, &error);
    if (is_written) {
        printf("Wrote %s. ", to);
        struct scenario *scenario = single_read(from, &(struct scenario_options){.models = built_in_models()});
        command_print(stdout,
                      "Edit it, then run: ", scenario != NULL && scenario->designs.count > 1 ? "compare" : "run", to);
        scenario_free(scenario);
    } else {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&content);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status write_template(const char *command, const glob_t *found, const char *wanted, const char *out) {
    const char *path = find_template(found, wanted);
    if (path == NULL &&
        additions_act((struct command_moment){.kind = MOMENT_NO_STARTER, .name = wanted}) != EXIT_HELD) {
        return EXIT_INPUT;
    }
    if (path == NULL) {
        return usage_error(command, "there is no scenario \"%s\" to start from; \"spacelike new\" lists them", wanted);
    }
    struct scenario *scenario = read_template(path);
    if (scenario == NULL && !has_extensions) {
        return extension_error(command, "starter", wanted);
    }
    scenario_free(scenario);
    struct text usual = {0};
    text_add(&usual, "%s.json", wanted);
    enum exit_status status = copy_to(command, path, out != NULL ? out : usual.bytes);
    text_free(&usual);
    return status;
}

/* Writes the CI job to the path where GitHub or GitLab looks for it. */
#define CI_BASELINE "scenarios.baseline"

static void replace_once(struct text *content, const char *old, const char *with) {
    const char *at = strstr(content->bytes, old);
    if (at != NULL) {
        struct text changed = {0};
        text_add(&changed, "%.*s%s%s", (int)(at - content->bytes), content->bytes, with, at + strlen(old));
        text_free(content);
        *content = changed;
    }
}

/* Lets the job use the sources of this program. GitHub takes actions only from its own repositories. */
static bool name_origin(const struct origin *origin, bool is_github, struct text *content) {
    static const char github[] = "https://github.com/";
    struct text line = {0};
    if (is_github && strncmp(origin->address, github, strlen(github)) != 0) {
        return false;
    }
    if (is_github) {
        text_add(&line, "%s@%s", origin->address + strlen(github), origin->commit);
        replace_once(content, "OWNER/spacelike@main", line.bytes);
    } else {
        text_add(&line, "SPACELIKE_COMMIT: \"%s\"", origin->commit);
        replace_once(content, "https://gitlab.com/OWNER/spacelike", origin->address);
        replace_once(content, "SPACELIKE_COMMIT: HEAD", line.bytes);
    }
    text_free(&line);
    return true;
}

/* `origin` is NULL if the file still has its placeholders. */
static void tell_origin(const char *to, bool is_github, const struct origin *origin) {
    if (origin != NULL) {
        printf("Wrote %s. The job uses the commit %.12s of %s.\n", to, origin->commit, origin->address);
        if (!origin->is_pushed) {
            printf("That repository does not seem to have this commit yet. Push it before the job runs.\n");
        }
        return;
    }
    printf("Wrote %s. The job must fetch Spacelike from a repository:\n", to);
    if (is_github) {
        printf("  1. Push a copy of Spacelike's sources to GitHub, unless they are there already.\n"
               "  2. In the file, replace OWNER/spacelike@main with that repository and a commit of it.\n");
    } else {
        printf("  1. Push a copy of Spacelike's sources to a Git server that the job can read.\n"
               "  2. In the file, set SPACELIKE to its address, and SPACELIKE_COMMIT to a commit.\n");
    }
}

static bool has_scenarios(void) {
    glob_t found = {0};
    const bool has_some = glob("scenarios/*", 0, NULL, &found) == 0;
    globfree(&found);
    return has_some;
}

/* A job without scenarios would fail at the first push. */
static enum exit_status write_starter(const char *command) {
    char folder[] = "scenarios", *paths[] = {folder};
    struct text from = {0};
    text_add(&from, "%s/new/raft.jsonc", scenario_folder());
    mkdir(folder, 0777);
    printf("The project has no scenarios, so here is one to start from, with its baseline.\n");
    enum exit_status status = copy_to(command, from.bytes, "scenarios/raft.json");
    text_free(&from);
    if (status == EXIT_HELD) {
        status = baseline_save_for(
            &(struct baseline_order){.command = command, .file = CI_BASELINE, .paths = paths, .path_count = 1});
    }
    if (status == EXIT_HELD) {
        printf("Commit these files. To run the job's steps on this machine:\n");
        command_print(stdout, "  ", "test --seed-count 20 --baseline " CI_BASELINE " --hunt 5min", folder);
    }
    return status;
}

/* Lets the job build and load the plug-in. Returns the folder of the job's scenarios; NULL: it takes no plug-in. */
static const char *name_plugin(const struct ci_plugin *plugin, bool is_github, struct text *content) {
    const char *off = is_github ? "# plugin: my-protocol.c" : "# PLUGIN: my-protocol.c";
    if (strstr(content->bytes, off) == NULL) {
        return NULL;
    }
    const char *scenarios = has_scenarios() || plugin->scenarios.length == 0 ? "scenarios" : plugin->scenarios.bytes;
    struct text line = {0}, folder = {0};
    text_add(&line, "%s: %s", is_github ? "plugin" : "PLUGIN", plugin->source.bytes);
    replace_once(content, off, line.bytes);
    text_add(&folder, is_github ? "scenarios: %s\n" : "\"$MODELS\" %s ", scenarios);
    replace_once(content, is_github ? "scenarios: scenarios\n" : "\"$MODELS\" scenarios ", folder.bytes);
    text_free(&line);
    text_free(&folder);
    return scenarios;
}

/* `scenarios` is as name_plugin returns it. */
static enum exit_status tell_baseline(const char *command, const struct ci_plugin *plugin, const char *scenarios,
                                      bool is_project_here) {
    const bool has_own_folder = scenarios != NULL && strcmp(scenarios, "scenarios") != 0;
    if (is_project_here && !has_scenarios() && !has_own_folder) {
        return write_starter(command);
    }
    printf("The job compares metrics with a baseline. Write it, and commit it too:\n");
    if (scenarios != NULL) {
        printf("  %s\n  %sspacelike baseline save --file " CI_BASELINE " %s --plugin %s\n", plugin->build.bytes,
               program_folder(), scenarios, plugin->library.bytes);
    } else {
        command_print(stdout, "  ", "baseline save --file " CI_BASELINE, "scenarios");
    }
    return EXIT_HELD;
}

static enum exit_status write_ci(const char *command, const char *kind, const char *out) {
    bool is_github = strcmp(kind, "github") == 0;
    struct text from = {0}, error = {0}, content = {0};
    const char *to = out != NULL ? out : is_github ? ".github/workflows/spacelike.yml" : ".gitlab-ci.yml";
    text_add(&from, "%s/new/ci/%s", scenario_folder(), kind);
    FOR_ADDITIONS(it, command_additions, ci_job) {
        text_add(&from, "%s", (*it)->ci_job());
    }
    text_add(&from, ".yml");
    if (out == NULL && is_github) {
        mkdir(".github", 0777);
        mkdir(".github/workflows", 0777);
    }
    content.bytes = read_file(command, from.bytes, &content.length);
    struct origin origin;
    const bool has_origin = content.bytes != NULL && origin_find(&origin) && name_origin(&origin, is_github, &content);
    struct ci_plugin plugin;
    const char *scenarios =
        ci_plugin_find(&plugin) && content.bytes != NULL ? name_plugin(&plugin, is_github, &content) : NULL;
    bool is_written = content.bytes != NULL &&
                      output_check_unchanged(to, &content, "use --out FILE to choose another file", &error) &&
                      output_write_file(to, &content, &error);
    enum exit_status status = is_written ? EXIT_HELD : EXIT_INPUT;
    if (is_written) {
        tell_origin(to, is_github, has_origin ? &origin : NULL);
        if (scenarios != NULL) {
            printf("The job builds and loads the plug-in in %s, and hunts its models.%s\n", plugin.source.bytes,
                   plugin.others > 0 ? " The project has more plug-ins, but the job loads only this one." : "");
        }
        if (strstr(content.bytes, CI_BASELINE) != NULL && access(CI_BASELINE, F_OK) != 0) {
            status = tell_baseline(command, &plugin, scenarios, out == NULL); /* with --out, it may be elsewhere */
        }
    } else if (content.bytes != NULL) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    ci_plugin_free(&plugin);
    text_free(&from);
    text_free(&content);
    text_free(&error);
    return status;
}

static bool is_compose_file(const char *name) {
    return file_has_ending(name, ".yaml") || file_has_ending(name, ".yml");
}

static enum exit_status run_new(const struct invocation *line) {
    const char *out = option_text(line, "--out"), *name = line->operands[0];
    const bool is_program = name != NULL && strcmp(name, "program") == 0;
    const bool is_model = name != NULL && strcmp(name, "model") == 0;
    if (option_given(line, "--from") && !is_model) {
        return usage_error(line->command, "--from needs a model, as in: new model my_raft --from raft");
    }
    if (is_program && !has_extensions) {
        return extension_error(line->command, "starter", name);
    }
    if (is_program && line->operand_count > 1 && is_compose_file(line->operands[1])) {
        return additions_act((struct command_moment){.kind = MOMENT_NEW_APPLICATION, .line = line});
    }
    if (option_given(line, "--images")) {
        return usage_error(line->command, "--images needs a Compose file, as in: new program --images compose.yaml");
    }
    if (option_given(line, "--ci")) {
        return write_ci(line->command, option_text(line, "--ci"), out);
    }
    if (is_model) {
        return new_model(line);
    }
    if (is_program && line->operand_count <= 2) {
        return additions_act((struct command_moment){.kind = MOMENT_NEW_PROGRAM, .line = line});
    }
    if (line->operand_count > 1) {
        return usage_error(line->command, "expected one name, not %d", line->operand_count);
    }
    glob_t found = {0};
    enum exit_status status = EXIT_HELD;
    find_templates(&found);
    if (name == NULL) {
        list_templates(&found);
    } else {
        status = write_template(line->command, &found, name, out);
    }
    globfree(&found);
    return status;
}

static const char *const services[] = {"github", "gitlab", NULL};

static const struct option_row rows[] = {
    {.name = "--ci",
     .type = OPTION_CHOICE,
     .value = "SERVICE",
     .choices = services,
     .excludes = "NAME",
     .help = "write a job for this service"},
    {.name = "--from",
     .type = OPTION_CHOICE,
     .value = "MODEL",
     .choices = copied_models,
     .needs = "NAME",
     .help = "begin a model with a copy of this one's sources"},
    {.name = "--images",
     .type = OPTION_FLAG,
     .needs = "NAME",
     .help = "let the services of a Compose file run their images"},
    {.name = "--out",
     .type = OPTION_TEXT,
     .value = "PATH",
     .path = PATH_VARIES,
     .needs = "NAME --ci",
     .help = "the file to write; with model or program, the folder to create"},
    {0},
};

const struct command command_new = {
    .name = "new",
    .group = COMMANDS_START,
    .is_main = true,
    .arguments = "[NAME|model NAME|program LANGUAGE|FILE...|--ci SERVICE]",
    .summary = "write a scenario, a model or a program to start from",
    .about = "Writes a commented scenario to NAME.json. Start with one of these names:\n"
             "\n"
             "  requirements          designs against your needs: survival, speed, load, cost\n"
             "  raft, paxos, quorum   one replicated store, and a region that is cut off\n"
             "  feed                  push, pull and hybrid fan-out\n"
             "  pacelc, designs       seven or ten designs to compare in your regions\n"
             "\n"
             "Without a name, it lists all templates. Some are whole services, such as a shop.\n"
             "\n"
             "\"model\" writes the folder NAME for a protocol of your own in C: a replicated\n"
             "register, a Makefile, and a scenario that compares it with Raft.\n"
             "\n"
             "\"program\" writes a program of your own, which runs as a node of a cluster, and a\n"
             "scenario for it. LANGUAGE is python, javascript, go, rust or c. raft is a Raft\n"
             "in Python whose steps are checked. In place of LANGUAGE, you can give:\n"
             "  etcd, redis, postgres, nats or zookeeper: runs this real server in simulated\n"
             "     time.\n"
             "  Compose files: writes the folder \"sim\", which runs your application from its\n"
             "     images, or from installed programs.\n"
             "  bullmq or celery: writes a small Compose application to try.\n"
             "  A scenario \"like\" etcd or zookeeper: compares the model with the real server.\n"
             "\n"
             "--ci writes a CI job for \"github\" or \"gitlab\". At each push, the job runs your\n"
             "scenarios, or your application if the folder \"sim\" exists. If the project has a\n"
             "model of its own in C, the job builds and loads it. If the project has no\n"
             "scenario, --ci also writes one, and saves its results as a baseline.\n"
             "\n"
             "It never overwrites a file that you have changed.\n",
    .notes = "examples:\n"
             "  spacelike new raft\n"
             "  spacelike new\n"
             "  spacelike new web-shop --out mine.json\n"
             "  spacelike new model my_store\n"
             "  spacelike new model my_raft --from raft\n"
             "  spacelike new program python\n"
             "  spacelike new program --images compose.yaml tests.yaml\n"
             "  spacelike new --ci github\n",
    .operands = {.most = 100, .too_many = "one name"},
    .options = rows,
    .run = run_new,
};
