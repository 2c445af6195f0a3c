/* Challenges: what is read, errors with their locations, and that a challenge never changes a run. In the texts and
 * messages below, ' stands for ". */
#include "sim/scenario/identity.h"
#include "tests/scenario/fake_model.h"

#include <stdio.h>
#include <string.h>

#include "sim/ext/teaching/scenario/challenge.h"
#include "tests/support/check_main.h"

#define PLAIN(text)                                                                                                    \
    "{'title': 't', 'defaults': 'textbook', 'duration': '60s', 'systems': {'store': {'model': 'fake', 'nodes': 5}},\n" \
    "'expect': [{'metric': 'read.availability', 'at_least': 0.9}]" text "}"
#define CHALLENGE(text) PLAIN(",\n'challenge': {" text "}")
#define NODES                                                                                                          \
    "{'name': 'Nodes', 'options': [{'name': '5'}, {'name': '7', 'set': {'systems.store.nodes': 7}, 'price': 9}]}"
#define SOLUTION "'solutions': [{'choose': {'Nodes': '7'}, 'why': 'w'}]"

static const struct {
    const char *name, *text, *message;
} bad[] = {
    {"no choices", CHALLENGE(SOLUTION),
     "bad.json:3:14: challenge: 'choices' is missing; expected an array of choices\n"},
    {"no choice", CHALLENGE("'choices': [],\n" SOLUTION),
     "bad.json:3:26: challenge.choices: found an array of 0 elements; expected an array of choices, at least 1\n"},
    {"one option", CHALLENGE("'choices': [{'name': 'a', 'options': [{'name': 'b'}]}],\n" SOLUTION),
     "bad.json:3:52: challenge.choices.0.options: found an array of 1 elements; expected an array of options, at least "
     "2\n"},
    {"a path that does not exist",
     CHALLENGE("'choices': [{'name': 'Nodes', 'options': [{'name': '5'},\n"
               "{'name': '7', 'set': {'systems.stroe.nodes': 7}}]}], " SOLUTION),
     "bad.json:4:22: challenge.choices.0.options.1.set: systems.stroe: unknown system 'stroe'; expected store; did you "
     "mean "
     "'store'?\n"},
    {"a value that is not allowed",
     CHALLENGE("'choices': [{'name': 'Nodes', 'options': [{'name': '5'},\n"
               "{'name': '7', 'set': {'systems.store.nodes': 0}}]}], " SOLUTION),
     "bad.json:4:22: challenge.choices.0.options.1.set: systems.store.nodes: found 0; expected a whole number from 1 "
     "to 16777216\n"},
    {"a change of the seed",
     CHALLENGE("'choices': [{'name': 'Nodes', 'options': [{'name': '5'},\n"
               "{'name': '7', 'set': {'seed': 2}}]}], " SOLUTION),
     "bad.json:4:22: challenge.choices.0.options.1.set: a design cannot change 'seed'; expected a path such as "
     "systems.web.nodes\n"},
    {"two choices of the same value",
     CHALLENGE("'choices': [" NODES ",\n{'name': 'b', 'options': [{'name': '5'},\n"
               "{'name': '7', 'set': {'systems.store.nodes': 3}}]}], " SOLUTION),
     "bad.json:5:46: challenge.choices.1: 'Nodes' also sets 'systems.store.nodes'; expected each choice to set its own "
     "values\n"},
    {"two choices of one name",
     CHALLENGE("'choices': [" NODES ",\n{'name': 'nodes', 'options': [{'name': 'a'}, {'name': 'b'}]}], " SOLUTION),
     "bad.json:4:10: challenge.choices.1: a second choice 'nodes'; expected different names\n"},
    {"two options of one name",
     CHALLENGE("'choices': [{'name': 'Nodes', 'options': [{'name': '7'},\n{'name': '7'}]}], " SOLUTION),
     "bad.json:4:10: challenge.choices.0.options.1: a second option '7'; expected different names\n"},
    {"a solution without an option",
     CHALLENGE("'choices': [" NODES "],\n'solutions': [{'choose': {'Nodes': '8'}, 'why': 'w'}]"),
     "bad.json:4:36: challenge.solutions.0.choose.Nodes: unknown option '8'; expected one of 5, 7\n"},
    {"a solution without a choice",
     CHALLENGE("'choices': [" NODES "],\n'solutions': [{'choose': {'Node': '7'}, 'why': 'w'}]"),
     "bad.json:4:27: challenge.solutions.0.choose: unknown choice 'Node'; expected Nodes; did you mean 'Nodes'?\n"},
    {"the start as a solution",
     CHALLENGE("'choices': [" NODES "],\n'solutions': [{'choose': {'Nodes': '5'}, 'why': 'w'}]"),
     "bad.json:4:26: challenge.solutions.0.choose: this design is already listed, or is the starting design; expected "
     "another one\n"},
    {"a solution as a trap",
     CHALLENGE("'choices': [" NODES "], " SOLUTION ",\n'traps': [{'choose': {'Nodes': '7'}, 'why': 'w'}]"),
     "bad.json:4:22: challenge.traps.0.choose: this design is already listed, or is the starting design; expected "
     "another "
     "one\n"},
    {"a budget without prices",
     CHALLENGE("'choices': [{'name': 'Nodes', 'options': [{'name': '5'}, {'name': '7'}]}],\n'budget': 5, " SOLUTION),
     "bad.json:4:11: challenge.budget: no option has a price; expected a 'price' in options, or no budget\n"},
    {"a rule about a setting that does not exist",
     CHALLENGE("'choices': [" NODES "], " SOLUTION
               ",\n'drawing': {'rules': [{'rule': 'r', 'settings': ['systems.stroe']}]}"),
     "bad.json:4:49: challenge.drawing.rules.0.settings: the scenario lacks one of these settings; expected what is "
     "written in it\n"},
    {"a rule about a step that does not exist",
     CHALLENGE("'choices': [" NODES "], " SOLUTION ",\n'drawing': {'rules': [{'rule': 'r', 'step': {'wait': '1s'}}]}"),
     "bad.json:4:45: challenge.drawing.rules.0.step: the scenario lacks this step; expected what is written in it\n"},
    {"a drawing with a budget", CHALLENGE("'choices': [" NODES "], 'budget': 9, " SOLUTION ",\n'drawing': {}"),
     "bad.json:4:12: challenge.drawing: a drawn design has no price; expected 'drawing' or 'budget', not both\n"},
    {"too many seeds", CHALLENGE("'choices': [" NODES "],\n'seeds': '1-101', " SOLUTION),
     "bad.json:4:10: challenge.seeds: found '1-101'; expected at most 100 seeds such as '1-5', the lower one first\n"},
    {"a goal for many seeds",
     "{'title': 't', 'defaults': 'textbook', 'duration': '60s', 'systems': {'store': {'model': 'fake', 'nodes': 5}},\n"
     "'expect': [{'metric': 'read.availability', 'at_least': 0.9, 'effect': true}],\n"
     "'challenge': {'choices': [" NODES "], " SOLUTION "}}",
     "bad.json:2:71: found 'effect' in a goal; expected goals that apply to every run of every design\n"},
    {"no goals",
     "{'title': 't', 'defaults': 'textbook', 'duration': '60s', 'systems': {'store': {'model': 'fake', 'nodes': 5}},\n"
     "'challenge': {'choices': [" NODES "], " SOLUTION "}}",
     "bad.json:2:14: the scenario has 0 goals; expected 1 to 16 in 'expect'\n"},
};

static struct text errors;

/* Free the result with scenario_free. On failure, returns NULL and puts the messages in `errors`. */
static struct scenario *read(const char *text, const char *const *sets, uint32_t set_count) {
    struct scenario_options options = {.models = &fake_models, .sets = sets, .set_count = set_count};
    struct text quoted = {0};
    text_add(&quoted, "%s", text);
    for (char *at = quoted.bytes; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    errors.length = 0;
    struct scenario *scenario = scenario_parse(quoted.bytes, quoted.length, "bad.json", &options, &errors);
    text_free(&quoted);
    return scenario;
}

START_TEST(mistake_has_its_place) {
    ck_assert_ptr_null(read(bad[_i].text, NULL, 0));
    for (char *at = errors.bytes; *at != '\0'; at++) {
        *at = *at == '"' ? '\'' : *at;
    }
    ck_assert_msg(strcmp(errors.bytes, bad[_i].message) == 0, "%s:\nfound    %sexpected %s", bad[_i].name, errors.bytes,
                  bad[_i].message);
}
END_TEST

START_TEST(challenge_is_read) {
    struct scenario *scenario =
        read(CHALLENGE("'chapter': 'c', 'budget': 10, 'choices': [" NODES
                       ", {'name': 'Beat', 'options': [{'name': 'slow', 'set': {'systems.store.nodes.x': 1}}, "
                       "{'name': 'fast'}]}], 'start': {'Beat': 'fast'}, " SOLUTION),
             NULL, 0);
    ck_assert_ptr_null(scenario); /* a path below a number */
    scenario = read(CHALLENGE("'chapter': 'c', 'budget': 10, 'choices': [" NODES
                              ", {'name': 'Time', 'options': [{'name': 'long', 'set': "
                              "{'duration': '60s'}}, {'name': "
                              "'short', 'set': {'duration': '9s'}}]}], 'start': {'Time': 'short'}, " SOLUTION),
                    NULL, 0);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    const struct challenge *challenge = scenario->challenge;
    ck_assert_str_eq(challenge->chapter, "c");
    ck_assert_uint_eq(challenge->first_seed, 1);
    ck_assert_uint_eq(challenge->last_seed, 5);
    ck_assert_str_eq(challenge->choices[0].options[1].sets[0], "systems.store.nodes=7");
    ck_assert_str_eq(challenge->choices[1].options[1].sets[0], "duration=9s");
    ck_assert_uint_eq(challenge->choices[1].options[0].set_count, 0); /* the scenario has this value already */
    ck_assert_uint_eq(challenge->start.options[1], 1);
    ck_assert_uint_eq(challenge->solutions[0].options[0], 1);
    /* A choice that is not named keeps its value from the starting design. */
    ck_assert_uint_eq(challenge->solutions[0].options[1], 1);
    ck_assert_double_eq(challenge_price(challenge, &challenge->solutions[0]), 9);
    scenario_free(scenario);
}
END_TEST

START_TEST(challenge_changes_neither_hash_nor_resolved_text) {
    struct scenario *with = read(CHALLENGE("'choices': [" NODES "], " SOLUTION), NULL, 0),
                    *without = read(PLAIN(""), NULL, 0);
    ck_assert_msg(with != NULL && without != NULL, "%s", errors.bytes);
    ck_assert_ptr_null(without->challenge);
    ck_assert_uint_eq(scenario_hash(with), scenario_hash(without));
    ck_assert_str_eq(with->resolved, without->resolved);
    scenario_free(with);
    scenario_free(without);
}
END_TEST

/* People also change challenges with --set; an option may then no longer apply. */
START_TEST(changed_scenario_does_not_try_options) {
    const char *const sets[] = {"systems.store=null", "systems.other.model=fake", "expect.0.metric=read.availability"};
    struct scenario *scenario = read(CHALLENGE("'choices': [" NODES "], " SOLUTION), sets, 3);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("challenge");
    TCase *tests = tcase_create("challenge");
    tcase_add_loop_test(tests, mistake_has_its_place, 0, (int)(sizeof bad / sizeof bad[0]));
    tcase_add_test(tests, challenge_is_read);
    tcase_add_test(tests, challenge_changes_neither_hash_nor_resolved_text);
    tcase_add_test(tests, changed_scenario_does_not_try_options);
    suite_add_tcase(suite, tests);
    return suite;
}
