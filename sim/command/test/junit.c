/*
 * Tools differ in what they show of a test case. GitLab only shows its name, so the name contains the path and the run.
 * Jenkins splits the class name at its dots into packages and classes, so folders become packages, and a dot in a file
 * name is replaced. GitHub's tools need a time for every suite, and use the message of a failure as its title.
 */
#include "sim/command/test/junit.h"

#include "sim/base/visible.h"
#include "sim/format/file.h"

#include <string.h>

/* ---- XML ---- */

static void add_xml_part(struct text *out, const char *text, size_t length) {
    for (size_t i = 0; i < length; i++) {
        char sign[VISIBLE_SIGN_BYTES];
        size_t hidden = text[i] == '\n' || text[i] == '\t' ? 0 : visible_sign(&text[i], sign);
        if (hidden > 0) {
            text_add(out, "%s", sign);
            i += hidden - 1;
            continue;
        }
        switch (text[i]) {
        case '<':
            text_add(out, "&lt;");
            break;
        case '>':
            text_add(out, "&gt;");
            break;
        case '&':
            text_add(out, "&amp;");
            break;
        case '"':
            text_add(out, "&quot;");
            break;
        default:
            text_add_bytes(out, &text[i], 1);
        }
    }
}

/* XML must be UTF-8 without control characters and U+FFFF, but file names can contain any bytes. */
static void add_xml(struct text *out, const char *text) {
    size_t bad = 0;
    while (!text_is_utf8(text, strlen(text), &bad)) {
        add_xml_part(out, text, bad);
        text_add(out, "?");
        text += bad + 1;
    }
    add_xml_part(out, text, strlen(text));
}

/* ---- Cases ---- */

/* "scenarios/raft/a.b.json" is "scenarios.raft.a_b". */
static void add_class(struct text *out, const char *path) {
    struct text class = {0};
    size_t length = file_stem_length(path);
    size_t at = strspn(path, "./"); /* a leading "./" means nothing */
    text_add(&class, "%s", at >= length ? "scenario" : "");
    for (; at < length; at++) {
        text_add_bytes(&class, path[at] == '/' ? "." : path[at] == '.' ? "_" : &path[at], 1);
    }
    add_xml(out, class.bytes);
    text_free(&class);
}

static void add_case(struct text *out, const struct junit_case *test) {
    text_add(out, "  <testcase classname=\"");
    add_class(out, test->path);
    text_add(out, "\" name=\"");
    add_xml(out, test->path);
    text_add(out, "%s", test->label[0] != '\0' ? " " : "");
    add_xml(out, test->label);
    text_add(out, "\" file=\"");
    add_xml(out, test->path);
    text_add(out, "\" time=\"%.3f\">", test->wall_s);
    if (test->skipped != NULL) {
        text_add(out, "<skipped message=\"");
        add_xml(out, test->skipped);
        text_add(out, "\"/>");
    } else if (test->has_failed) {
        struct text first = {0};
        text_add_bytes(&first, test->output, strcspn(test->output, "\n"));
        const char *element = test->is_error ? "error" : "failure";
        text_add(out, "<%s message=\"", element);
        add_xml(out, first.bytes);
        text_add(out, "\">");
        add_xml(out, test->output);
        text_add(out, "</%s>", element);
        text_free(&first);
    } else if (test->output[0] != '\0') {
        text_add(out, "<system-out>");
        add_xml(out, test->output);
        text_add(out, "</system-out>");
    }
    text_add(out, "</testcase>\n");
}

void junit_write(const struct junit_case *cases, size_t count, struct text *out) {
    size_t failed = 0, errors = 0, skipped = 0;
    double wall_s = 0;
    for (size_t i = 0; i < count; i++) {
        failed += cases[i].has_failed && !cases[i].is_error;
        errors += cases[i].is_error;
        skipped += cases[i].skipped != NULL;
        wall_s += cases[i].wall_s;
    }
    text_add(out,
             "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"spacelike\" tests=\"%zu\" failures=\"%zu\" "
             "errors=\"%zu\" skipped=\"%zu\" time=\"%.3f\">\n",
             count, failed, errors, skipped, wall_s);
    for (size_t i = 0; i < count; i++) {
        add_case(out, &cases[i]);
    }
    text_add(out, "</testsuite>\n");
}
