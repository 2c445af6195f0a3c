/* The picture and its targets in words: for the foot, the window's title and screen readers. */
#include "sim/run/words/names.h"
#include "viz/race/race_internal.h"

static void describe_picture(const struct race *race, struct text *words) {
    for (uint32_t side = 0; side < race->side_count; side++) {
        struct phrase headline, sentence;
        race_headline(race, side, &headline, &sentence);
        const struct phrase cost = race_cost_words(race, side);
        text_add(words, "%s: %s. %s%s%s | ", designs_chosen_name(race->sides[side].scenario), headline.text,
                 sentence.text, cost.text[0] != '\0' ? " " : "", cost.text);
    }
    const char *state = race_is_playing(race) ? "playing at" : "waiting at";
    text_add(words, "%s %.3f s", race_is_simulating(race) ? "simulating beyond" : state, race->at / 1e9);
    if (race->is_asking || race->notice[0] != '\0') {
        text_add(words, " | %s", race->is_asking ? TOOLBAR_QUESTION : race->notice);
    }
}

static void describe_node(const struct race *race, uint32_t side, node_id node, struct text *words) {
    const struct scenario *scenario = race->sides[side].scenario;
    struct node_state states[RACE_MOST_NODES];
    recording_states(race->sides[side].recording, race_now(race), states);
    const struct node_state *state = &states[node];
    text_add(words, "%s or cut off %s", state->is_up ? "Crash" : "Restart", names_node(scenario, node).text);
    if (state->is_up && state->role != ROLE_NONE) {
        text_add(words, ", the %s", cluster_role_name(state->role));
    }
    if (state->value != VALUE_NONE) {
        text_add(words, ", which holds %d", state->value);
    }
}

static void describe_setting(const cJSON *control, const char *verb, struct text *words) {
    const char *meaning = cJSON_GetStringValue(json_get(control, "meaning"));
    text_add(words, "%s %s, now %s. %s", verb, json_get(control, "label")->valuestring,
             race_value_words(json_get(control, "value")).text, meaning != NULL ? race_plain_words(meaning).text : "");
}

static void describe_user(const struct race *race, uint32_t side, uint32_t place, struct text *words) {
    const struct race_request *request = race_last_request(race, side, place);
    text_add(words, "%s from %s", race_is_feed(race) ? "Post or load a page" : "Write or read",
             race->map->places[place].label);
    if (request != NULL) {
        text_add(words, ". Last answer: %s", race_answer(race, request).text.text);
    }
}

static void describe_target(const struct race *race, const struct canvas_target *target, struct text *words) {
    static const char *const fixed[RACE_CHOICE] = {
        [RACE_MAP] = "The map. Draw a line to cut the network",
        [RACE_WALL] = "Heal the network",
        [RACE_ADD_REGION] = "Add a region",
        [RACE_INSIDE] = "Look inside: show or hide the logs and replicas of both designs",
        [RACE_PLAYER] = "Full player: all messages of this design, and the space-time diagram",
        [RACE_PLAY] = "Play or pause",
        [RACE_TIMELINE] = "Go to another moment. The bars count requests when they begin"};
    const uint32_t side = (uint32_t)target->at, which = (uint32_t)target->until;
    const struct map_place *all = race->map->places;
    switch (target->node) {
    case RACE_PLACE:
        text_add(words, "Cut off or remove %s", all[which].label);
        break;
    case RACE_USER:
        describe_user(race, side, which, words);
        break;
    case RACE_NODE:
        describe_node(race, side, which, words);
        break;
    case RACE_ROUND_TRIP:
        text_add(words, "Change the round trip between %s and %s, or cut that link", all[which / MOST_PLACES].label,
                 all[which % MOST_PLACES].label);
        break;
    case RACE_DESIGN:
        text_add(words, "Choose the design");
        if (side < race->side_count) {
            designs_add_defaults(race->sides[side].scenario, ". Filled in: ", words);
        }
        break;
    case RACE_NODES_STEP:
        text_add(words, "%s nodes", which == 1 ? "More" : "Fewer");
        break;
    case RACE_SETTING_STEP:
        describe_setting(race->sides[side].controls[which / 2], which % 2 == 1 ? "Raise" : "Lower", words);
        break;
    case RACE_SETTING:
        describe_setting(race->sides[side].controls[which], "Choose", words);
        break;
    case RACE_LOAD_STEP:
        text_add(words, "%s load: the requests per second of all other users", which == 1 ? "More" : "Less");
        break;
    case RACE_SEED_STEP:
        text_add(words, "%s seed: the same requests and faults, with other luck", which == 1 ? "Next" : "Previous");
        break;
    case RACE_CHOICE:
        text_add(words, "%s", race->menu.choices[which].label);
        break;
    default:
        text_add(words, "%s", fixed[target->node]);
    }
}

void race_describe(const struct race *race, const struct canvas_target *target, struct text *words) {
    if (target != NULL && target->kind == TARGET_ITEM && target->node == TOOLBAR_ITEM) {
        text_add(words, "%s", toolbar_tool_name((enum tool)target->at, race->inside == NULL ? "Compare all" : ""));
    } else if (race->inside != NULL && target == NULL) {
        char title[512];
        player_title(race->inside, title, sizeof title);
        text_add(words, "%s", title);
    } else if (race->inside == NULL && target == NULL) {
        describe_picture(race, words);
    } else if (race->inside == NULL) {
        describe_target(race, target, words);
    }
}
