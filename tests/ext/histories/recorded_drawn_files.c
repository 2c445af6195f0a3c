/* Writes drawn calls in each format, and draws texts that exercise the parsers. */
#include "tests/ext/histories/recorded_drawn.h"

#include <string.h>

/* ---- Events ------------------------------------------------------------------------------------------------------ */

enum keys { KEYS_NONE, KEYS_FIELD, KEYS_TAGGED, KEYS_PAIRS, KEYS_FLAT };

struct layout {
    enum keys keys;
    int nameless_percent; /* of processes */
    bool begins_late;     /* some first invocations are missing */
    int odd_percent;      /* of events */
};

#define ODD_STEP                                                                                                       \
    "[<[|[|[|#{><:r|:w|:append|:range|:send|:poll|:frob|7>< 0| 1| :k|>< 1| nil| [1]| [1 2]| #{1}| {}|>< 2|||>]]"
#define ODD_RANGE                                                                                                      \
    "[[:range <[0 2]|[0 2]|[0 2]|[1 1]|<[0]|[0 :a]|[:a 1]|[0 1 2]|#{0 2}|3>> "                                         \
    "<nil|7|{}|[7]|[[0 1] [2 1]]|[[1 1] [3 1]]|[[-1 1]]|[[1]]|[[:a 1]]|[[1 1 1]]|[#{1 2}]>]]"
#define ODD_RECORDS                                                                                                    \
    "[[:poll <nil|7|[]|{0 7}|{0 #{}}|{0 [7]}|{0 [[0 1] [1]]}|{0 [[-1 1]]}|{0 [[:a 1]]}|{0 [[nil 1]]}|{0 [#{0 1}]}>]]|" \
    "[[:send 0 <[-1 1]|[:a 1]|[0 1 2]|#{0 1}|[0 1]>]]"

static const char odd_value[] =
    "<nil|nil|7|-3|1.5|:timed-out|\"text\"|true|[]|{}|#{}|[1]|[1 2]|[1 nil]|[1 2 3]|[[1 2] [3 4]]|[0 [1 2]]|#{1 2}|"
    "{1 2}|{:a <nil|:b|[1]>}|[[]]|[[] :send]|[[] :poll]|#{1 2 3}|[nil]|9223372036854775807|[[1] [2]]|[[:r 0 nil] [:w 1 "
    "1]]|" ODD_STEP "|" ODD_RANGE "|" ODD_RECORDS ">";
static const char odd_steps[] = "<" ODD_STEP "|" ODD_RANGE ">", odd_records[] = "<" ODD_STEP "|" ODD_RECORDS ">";

/* A set that the pattern opened with #{ must be closed with }. */
static void add_odd_value(struct drawn *drawn, struct text *out) {
    size_t start = out->length;
    enum judge_model model = drawn->options.model;
    bool has_steps = model == JUDGE_LIST_APPEND || model == JUDGE_RW_REGISTER || model == JUDGE_MULTI_REGISTER;
    drawn_say(drawn, out,
              drawn_chance(drawn, 50) ? odd_value
              : model == JUDGE_LOG    ? odd_records
              : has_steps             ? odd_steps
                                      : odd_value);
    if (strncmp(out->bytes + start, "[#{", 3) == 0) {
        out->bytes[out->length - 2] = '}';
    }
}

static void add_value(struct drawn *drawn, const struct layout *layout, const struct call *call, bool is_invocation) {
    struct text *out = &drawn->file;
    const char *value = is_invocation || call->outcome != OUTCOME_OK ? call->argument.bytes : call->result.bytes;
    bool is_odd = drawn_chance(drawn, layout->odd_percent);
    if (!is_invocation && call->outcome != OUTCOME_OK && !call->is_first && drawn_chance(drawn, 30)) {
        drawn_say(drawn, out, "<nil|:timed-out>");
    } else if (is_odd && (layout->keys < KEYS_TAGGED || drawn_chance(drawn, 50))) {
        add_odd_value(drawn, out);
    } else if (layout->keys < KEYS_TAGGED) {
        text_add(out, "%s", value);
    } else if (layout->keys == KEYS_FLAT && strcmp(call->function, "cas") == 0) {
        text_add(out, "[%d %s", call->object, value + 1);
    } else {
        bool has_tag = layout->keys == KEYS_TAGGED && drawn->format != FORMAT_JSON;
        text_add(out, "%s[%d %s]", has_tag ? "#jepsen.independent/tuple " : "", call->object, value);
    }
}

static void add_event(struct drawn *drawn, const struct layout *layout, const struct call *call, bool is_invocation) {
    struct text *out = &drawn->file;
    const char *type = is_invocation ? "invoke" : outcome_name(call->outcome);
    const char *function = drawn_chance(drawn, layout->odd_percent / 4) ? "frob" : call->function;
    if (drawn->format == FORMAT_LOG) {
        text_add(out, "%s%d\t:%s\t:%s\t", drawn->variant % 2 == 0 ? "" : "INFO  jepsen.util - ", call->process, type,
                 function);
        add_value(drawn, layout, call, is_invocation);
        text_add(out, "\n");
        return;
    }
    text_add(out, "{:type :%s", type);
    if (call->process % 4 * 25 >= layout->nameless_percent) {
        text_add(out, drawn->style == 4 ? " :process \"%d_is_a_client_with_a_long_name\"" : " :process %d",
                 call->process);
    }
    if (!drawn_chance(drawn, layout->odd_percent / 4)) {
        text_add(out, " :f :%s", function);
    }
    if (layout->keys == KEYS_FIELD) {
        text_add(out, drawn->style == 4 ? " :key \"%d_is_a_key_with_a_name_that_is_too_long_to_be_shown\"" : " :key %d",
                 call->object);
    }
    if (!drawn_chance(drawn, layout->odd_percent / 2)) {
        text_add(out, " :value ");
        add_value(drawn, layout, call, is_invocation);
    }
    text_add(out, "%s}\n", call->mark);
}

/* The reader treats commas and colons as spaces, so this leaves them out. */
static void turn_into_json(struct text *file) {
    struct text json = {0};
    char closers[16];
    int depth = 0;
    text_add(&json, "[");
    for (const char *at = file->bytes; *at != '\0'; at++) {
        if (*at == ':') {
            size_t length = strcspn(at + 1, " ]}");
            text_add(&json, "\"%.*s\"", (int)length, at + 1);
            at += length;
        } else if (strncmp(at, "nil", 3) == 0) {
            text_add(&json, "null");
            at += 2;
        } else if (*at == '#' || *at == '{') {
            closers[depth++] = *at == '#' ? ']' : '}';
            text_add_bytes(&json, *at == '#' ? "[" : "{", 1);
            at += *at == '#';
        } else {
            text_add_bytes(&json, *at == '}' ? &closers[--depth] : at, 1);
        }
    }
    text_add(&json, "]");
    text_free(file);
    *file = json;
}

static struct layout choose_layout(struct drawn *drawn) {
    struct layout layout = {.odd_percent = drawn->recipe->flaw == FLAW_VALUES ? 16 : 0};
    if (drawn->recipe->is_keyed) {
        layout.keys = (enum keys)(drawn->format == FORMAT_LOG ? 2 + drawn_below(drawn, 3) : 1 + drawn_below(drawn, 4));
        drawn->options.is_keyed = layout.keys != KEYS_FIELD && drawn_chance(drawn, 50);
        drawn->is_correct &= drawn->options.is_keyed || layout.keys == KEYS_FIELD;
    }
    layout.nameless_percent = drawn_chance(drawn, 8) ? 50 + 50 * drawn_below(drawn, 2) : 0;
    layout.begins_late = drawn_chance(drawn, 12);
    drawn->is_correct &= layout.nameless_percent == 0;
    return layout;
}

static void write_events(struct drawn *drawn) {
    struct layout layout = choose_layout(drawn);
    const struct call *open[16];
    int open_count = 0;
    for (int tick = 1, next = 0; next < drawn->call_count || open_count > 0; tick++) {
        const struct call *call = &drawn->calls[next];
        if (next < drawn->call_count && call->invoked == tick) {
            if (!(layout.begins_late && call->is_first && call->completed > 0 && drawn_chance(drawn, 70))) {
                add_event(drawn, &layout, call, true);
            }
            if (call->completed > 0) {
                open[open_count++] = call;
            }
            next++;
        }
        for (int i = 0; i < open_count; i++) {
            if (open[i]->completed == tick) {
                add_event(drawn, &layout, open[i], false);
                open[i] = open[--open_count];
            }
        }
    }
    if (drawn->format == FORMAT_JSON) {
        turn_into_json(&drawn->file);
    }
}

/* ---- Tables and sessions ----------------------------------------------------------------------------------------- */

/* Several ticks share a nanosecond, and the lines are not in order. */
static void write_table(struct drawn *drawn) {
    struct text *out = &drawn->file;
    int ticks = 1 + drawn->variant % 3, first = drawn_below(drawn, drawn->call_count);
    text_add(out, "index,process,kind,key,value,expected,result,invoked_ns,completed_ns,outcome,attempts\n");
    for (int i = 0; i < drawn->call_count; i++) {
        const struct call *call = &drawn->calls[(first + i) % drawn->call_count];
        const struct step *last = &call->steps[call->step_count - 1];
        bool is_cas = call->step_count == 2, expires = last->is_write && drawn_chance(drawn, drawn->slip_percent);
        text_add(out, "%d,%d,%s,%d,%d,%d,%d,%d,", i, call->process,
                 expires          ? "expire"
                 : is_cas         ? "cas"
                 : last->is_write ? "write"
                                  : "read",
                 call->object, last->is_write && !expires ? last->value : 0, is_cas ? call->steps[0].value : 0,
                 is_cas ? 1 : last->value, call->invoked / ticks);
        if (call->completed > 0) {
            text_add(out, "%d", call->completed / ticks);
        }
        text_add(out, ",%s,1\n", outcome_name(call->outcome));
    }
    drawn->is_correct &= ticks == 1;
}

/* The last line of a transaction may come after those of the next one. */
static void write_lines(struct drawn *drawn) {
    struct text late = {0};
    for (int i = 0; i < drawn->call_count; i++) {
        const struct call *call = &drawn->calls[i];
        for (int s = 0; s < call->step_count && call->happens; s++) {
            const struct step *step = &call->steps[s];
            bool is_late = s > 0 && s + 1 == call->step_count && drawn_chance(drawn, 30);
            text_add(is_late ? &late : &drawn->file, "%c(%d,%d,%d,%d)\n", step->is_write ? 'w' : 'r', step->key,
                     step->value, call->process, drawn->variant < 6 ? i : call->invoked - 20);
        }
    }
    text_add_bytes(&drawn->file, late.bytes, late.length);
    text_free(&late);
}

static void write_sessions(struct drawn *drawn) {
    struct text *out = &drawn->file;
    text_add(out, drawn->variant < 6 ? "[" : "{:data [");
    for (int client = 0; client < drawn->recipe->most_processes; client++) {
        text_add(out, "[");
        for (int i = 0; i < drawn->call_count; i++) {
            const struct call *call = &drawn->calls[i];
            if (call->process % 16 != client) {
                continue;
            }
            text_add(out, "{:events [");
            for (const struct step *step = call->steps; step < call->steps + call->step_count; step++) {
                text_add(out,
                         step->value == NIL ? "{:%s {:variable %d :version nil}}" : "{:%s {:variable %d :version %d}}",
                         step->is_write ? "Write" : "Read", step->key, step->value);
            }
            text_add(out, "] :committed %s}\n", call->happens ? "true" : "false");
        }
        text_add(out, "]");
    }
    text_add(out, drawn->variant < 6 ? "]" : "]}");
    turn_into_json(out);
    out->length -= 2; /* without the list around all */
    memmove(out->bytes, out->bytes + 1, out->length);
}

void drawn_write_file(struct drawn *drawn) {
    text_add_bytes(&drawn->file, "", 0);
    if (drawn->format == FORMAT_TABLE) {
        write_table(drawn);
    } else if (drawn->format == FORMAT_LINES) {
        write_lines(drawn);
    } else if (drawn->format == FORMAT_SESSIONS) {
        write_sessions(drawn);
    } else {
        write_events(drawn);
    }
}

/* ---- Syntax ------------------------------------------------------------------------------------------------------ */

void drawn_damage(struct drawn *drawn) {
    /* The terminating NUL is also a candidate. */
    static const char bytes[] = " \t\r\n\f\v,;:\"\\#^_()[]{}-+./019aeExuNrw\xc3";
    struct text *file = &drawn->file;
    for (int left = 1 + drawn_below(drawn, 2); left > 0 && file->length > 0; left--) {
        size_t at = (size_t)drawn_below(drawn, drawn_chance(drawn, 15) && file->length > 4 ? 4 : (int)file->length);
        int way = drawn_below(drawn, 4);
        if (way == 0) {
            file->length = at;
        } else if (way == 1) {
            memmove(file->bytes + at, file->bytes + at + 1, --file->length - at);
        } else {
            if (way == 2) {
                text_add_bytes(file, " ", 1);
                memmove(file->bytes + at + 1, file->bytes + at, file->length - at - 1);
            }
            file->bytes[at] = bytes[drawn_below(drawn, sizeof bytes)];
        }
    }
}

#define DIGITS "<0|1|7|9|10|42|123456789>"
#define HEX "<0|1|7|8|9|a|c|f|A|F>"
#define ESCAPE                                                                                                         \
    "<a|b c||\n|\\n|\\t|\\r|\\b|\\f|\\\\|\\\"|\\/|\\'|\\u00" HEX HEX "|\\u0" HEX HEX HEX "|\\u" HEX HEX HEX HEX        \
    "|\\u<007f|0080|07ff|0800|ffff|004g>|\\u<d7ff|d800|d83d|dbff|dc00><\\u|\\u|\\u|\\n|xu|><dbff|dc00|de01|dfff|e000|" \
    "dc0>>"

static void add_scalar(struct drawn *drawn) {
    static const char *const patterns[] = {
        "<||-|+>" DIGITS "<|||N|M|.0|.5|.10|e3|E2|e-2|/3|x1F|x1.8|r101|z|.1234567890123456>",
        "<|-><9223372036854775807|9223372036854775808|9007199254740992.0|9007199254740994.0|1e400|0.30000000000000004|"
        "000000000000000000000000000000<1|12|12N|1N|123>|1.000000000000000000000000000000000000<5|50|500|500z|5000z>>",
        "\"" ESCAPE ESCAPE "\"", "<nil|null|true|false|1|2|\"a\"|\"\"|\"b\">",
        "<:a|:b|::a|:a/b|:|::|a|-|+|-a|nile|tru|a:b|\\a|\\newline|\\(|\\u0041|##Inf|##NaN|#\"a+\"|#inst \"x\"|# 1|#a 1|"
        "a_name_that_has_exactly_forty_characters<|_>>"};
    if (drawn_below(drawn, 500) == 0) { /* about as long as one block of text storage */
        text_add(&drawn->file, "\"%*s\"", 16376 + drawn_below(drawn, 12), "");
        return;
    }
    int pattern = drawn_below(drawn, 5);
    pattern = pattern == 4 && drawn->format == FORMAT_JSON && drawn_chance(drawn, 70) ? 3 : pattern;
    drawn_say(drawn, &drawn->file, patterns[pattern]);
}

static void add_datum(struct drawn *drawn, int depth) {
    static const char *const brackets[][2] = {{"[", "]"}, {"{", "}"}, {"(", ")"}, {"#{", "}"}};
    struct text *out = &drawn->file;
    bool is_edn = drawn->format == FORMAT_EDN || drawn_chance(drawn, 3);
    if (is_edn && drawn_chance(drawn, 15)) {
        drawn_say(
            drawn, out,
            "<#_ 1 |#_[1 #_2]|#_#_1 2 |^:m |^{:a 1}|#tag |#jepsen.independent/<tuple|tuple|tupl|tuplf> |; note\n|;\n>");
    }
    if (depth == 0 || drawn_chance(drawn, 50)) {
        add_scalar(drawn);
    } else {
        int kind = drawn_below(drawn, is_edn ? 4 : 2), count = drawn_below(drawn, 4);
        text_add(out, "%s", brackets[kind][0]);
        for (int i = 0; i < (kind == 1 ? 2 * count : count); i++) {
            add_datum(drawn, depth - 1);
        }
        text_add(out, "%s", brackets[kind][1]);
    }
    drawn_say(drawn, out, is_edn ? "< | | |,|\n|\t|\r\n|\f|\v|>" : "<,|, |:|: |\n>");
}

static void add_table(struct drawn *drawn, int lines) {
    struct text *out = &drawn->file;
    if (drawn_chance(drawn, 25)) {
        drawn_say(
            drawn, out,
            "<a|\"a\"|a b|a_1|a-b.(c)/d|_a|1a| a||a=|process><,|,|;|\t|,,|><b|b2|2|_|kind|b c|><|,c|,><\n|\r\n|\r|>");
        return;
    }
    bool is_wide = drawn_chance(drawn, 10);
    int filler = is_wide ? 22 + drawn_below(drawn, 3) : 0;
    for (int line = 0; line <= lines; line++) {
        for (int i = 0; i < filler; i++) {
            text_add(out, "x,");
        }
        drawn_say(
            drawn, out,
            line == 0
                ? "process,kind,key,value,expected,result,invoked_ns,completed_ns,outcome<||,kinds|,a,b>"
                : "<0|1|12>,<read|read|write|write|cas|increment|append|request|expire|<transaction|send|rea|reads>>,"
                  "<0|1|10|<18446744073709551615|18446744073709551616|9223372036854775808>>,<0|1|-12|<5|5|x||"
                  "9223372036854775808|000000000000000000000000000000<1|12>>>,<0|0|1|12>,<0|1|1|12>,<0|3|3|5>,"
                  "<5|5|7|7|19|<3|x|>>,<ok|ok|ok|fail|info|<info|pending|>><||,1>");
        drawn_say(drawn, out, "<\n|\n|\r\n|\n\n>");
    }
}

static const char *event_pattern(enum format format) {
    switch (format) {
    case FORMAT_LOG:
        return "<||INFO  jepsen.util - |a :ok b | |\t|12:00 [main] ><0|1|2|12|<:nemesis|1a|-1|>>< |\t|  >"
               "<:invoke|:invoke|:ok|:fail|:fail|:info|<:oks|:o|ok>>< |\t><:read|:write|:cas|<read|:r|>>< |\t| \t >"
               "<nil|1|[1 2]|[1 [2 3]]|(1 2)|{:a 1}|#{1 2}|\"a b\"|\"a\\\" ] b\"|[\"]\" 1]|#tag [1 2]|#a #b{:a 1}|#a(1 "
               "2)|#inst \"x\"|"
               "#jepsen.independent/tuple[1 2]|:timed-out||<[1 2|1]|\"a|#|\"a\"\"b\"[1][2]>><||| |\r| :hint 4|\tno "
               "[quorum|\tx>\n";
    case FORMAT_LINES:
        return "<||| |\t|\n|\r\n><r|w|r|w|R|W>(<0|1| 2 "
               "|-1>,<0|1|9|-12|\t30|<922337203685477579|9223372036854775799|92233720368547758000|-|>>,"
               "<0|1|-1>,<0|1|2 >)<|||| |\r|< x|)||>>\n";
    case FORMAT_SESSIONS:
        return "<||||[], >[{\"events\": <[|[|[|[|[|[|[|[|[|<7|{}>, \"x\": "
               "[><{\"Write\"|{\"Read\"|{\"Read\"|<{\"Write\"|{\"write\"|[\"Read\", 1], {\"Read\">>: "
               "<{\"variable\": <0|1|\"x\"|[1]>, \"version\": <1|2|null|[2]>}|{\"variable\": 0, \"version\": "
               "1}|{\"variable\": 0}|"
               "<{\"version\": 1}|[\"variable\", 1]|7>>}]<|, \"committed\": <true|false|null|[]|0>>}<|||, {\"events\": "
               "[]}|, <7|{}|[\"events\", []]>>]"
               "<,\n|,\n|,\n|,\n|, 7,>";
    case FORMAT_JSON:
        return "{< |\n||>\"process\": <0|1|\"a\"|\"nemesis\"|null|-1>, \"type\": \"<invoke|invoke|ok|fail|info|OK>\", "
               "\"f\": <\"read\"|\"write\"|null>, \"value\": <null|1|2|[1, 2]>}<,|,\n>";
    default:
        return "<{|{|{|#jepsen.history.Op{><:process <0|1|2|40|\"a\"|<\"nemesis\"|:nemesis|-1|[1]|1.5|nil|a>>|:process "
               "<0|1>||> "
               "<:type :invoke|:type :invoke|:type :invoke|:type :ok|:type :ok|:type :fail|:type :info|type "
               "<:INVOKE|\"Ok\"|info|<:done|7|nil>>> "
               "<:f :read|:f :write|:f :write|:f <nil|7|\"read\"|:a_function_with_a_very_long_name>|> <:value "
               "<nil|1|2|[1 2]|\\a>|:value 1|> "
               "<|||:key <1|2>|7 8>}<\n|\n|\n|\n| |, |\n<|||7|[]>>";
    }
}

void drawn_syntax(struct drawn *drawn, struct draw draw, enum format format, bool has_events) {
    struct text *out = &drawn->file;
    drawn->draw = draw;
    drawn->format = format;
    drawn->is_correct = false;
    drawn->options = (struct judge_options){.model = format >= FORMAT_LINES ? JUDGE_RW_REGISTER : JUDGE_CAS_REGISTER,
                                            .level = LEVEL_SERIALIZABLE};
    if (drawn_chance(drawn, 10)) {
        drawn->options.model = (enum judge_model)drawn_below(drawn, JUDGE_MODEL_COUNT);
    }
    out->length = 0;
    int count = drawn_chance(drawn, 3) ? 0 : 1 + drawn_below(drawn, has_events ? 5 : 2);
    drawn_say(drawn, out,
              has_events && drawn_chance(drawn, 15) ? "<||\xef\xbb\xbe|\n| ,\t|; 1 :ok :read 2\n|\n[] >" : "");
    if (format == FORMAT_TABLE) {
        add_table(drawn, count);
        count = 0;
    }
    bool is_list = has_events && (format == FORMAT_SESSIONS || (format <= FORMAT_JSON && drawn_chance(drawn, 50)));
    drawn_say(drawn, out, is_list ? "<[|[|[ |[\n>" : "");
    for (int i = 0; i < count; i++) {
        if (has_events) {
            drawn_say(drawn, out, event_pattern(format));
        } else {
            add_datum(drawn, 2);
        }
    }
    text_add_bytes(out, "]", is_list);
    if (drawn_chance(drawn, 40)) {
        drawn_damage(drawn);
    }
}
