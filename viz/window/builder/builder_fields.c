#include "viz/window/builder/builder_inputs.h"

#include "sim/report/design/simulated.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"
#include "sim/study/choice/feed_edit.h"
#include "viz/session/usual_scenario.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

const struct machine_choice machine_choices[] = {{"infinitely fast: load never slows them", "\"ideal\""},
                                                 {"2 cores", "{\"cores\": 2}"},
                                                 {"typical: 8 cores, 10 Gbit/s", "\"typical\""},
                                                 {"32 cores", "{\"cores\": 32}"},
                                                 {NULL, NULL}};

struct widget_action input_action(struct input input, int64_t verb, const char *words) {
    return (struct widget_action){
        ITEM_FIELD, ((int64_t)input.index * DOCUMENT_SIDES + input.side) * INPUT_KINDS + input.kind, verb, words};
}

struct input input_of(int64_t at) {
    return (struct input){(enum input_kind)(at % INPUT_KINDS), (uint32_t)(at / INPUT_KINDS % DOCUMENT_SIDES),
                          (uint32_t)(at / INPUT_KINDS / DOCUMENT_SIDES)};
}

static const struct scenario *design_of(const struct player *player, struct input input) {
    return player->session->shown[input.side < player->session->shown_count ? input.side : 0];
}

static const char *text_in(const cJSON *control, const char *key) {
    const char *text = cJSON_GetStringValue(json_get(control, key));
    return text != NULL ? text : "";
}

const cJSON *input_control(const struct player *player, struct input input) {
    const cJSON *controls = input.side < player->session->shown_count ? player->session->controls[input.side] : NULL,
                *control;
    if (input.kind == INPUT_SETTING) {
        return cJSON_GetArrayItem(controls, (int)input.index);
    }
    cJSON_ArrayForEach(control, controls) {
        if (strcmp(text_in(control, "kind"), "rate") == 0 &&
            strncmp(text_in(control, "path"), "workload", strlen("workload")) == 0) {
            return control;
        }
    }
    return NULL;
}

const char *input_place(const struct player *player, struct input input) {
    return input.index != ANYWHERE ? player->session->shown[0]->network.regions[input.index] : NULL;
}

static const struct scenario *dial_design(const struct player *player, struct input input) {
    const struct session *session = player->session;
    const bool is_feed = session->shown[0]->workload_count > 0 && session->shown[0]->workloads[0].kind == WORKLOAD_FEED;
    return is_feed ? feed_dial_design(session->designs, session->design_count, (enum feed_dial)input.index) : NULL;
}

bool input_exists(const struct player *player, struct input input) {
    const struct scenario *design = design_of(player, input);
    switch (input.kind) {
    case INPUT_MODEL:
        return design->designs.count == 0;
    case INPUT_ONLY_ONE:
        return player->session->shown_count > 1;
    case INPUT_SETTING:
    case INPUT_RATE:
        return input_control(player, input) != NULL;
    case INPUT_USERS:
        return design->workload_count > 0 && (input.index == ANYWHERE || input.index < design->network.region_count);
    case INPUT_NODES:
    case INPUT_LEADER:
    case INPUT_NO_PLACE:
        return (input.index == ANYWHERE && input.kind == INPUT_NODES) || input.index < design->network.region_count;
    case INPUT_READS:
        return !isnan(edit_read_share(design));
    case INPUT_KEYS:
        return !isnan(edit_read_share(design)) && player->session->key_count_path.text[0] != '\0';
    case INPUT_DIAL:
        return dial_design(player, input) != NULL;
    case INPUT_FROM:
    case INPUT_UNTIL:
    case INPUT_NO_FAULT:
        return input.index < design->fault_count;
    default:
        return true;
    }
}

/* ---- Words ---- */

/* "700 ms", "on", "read index" */
static struct phrase value_words(const cJSON *value) {
    sim_time time;
    if (json_read_time(cJSON_IsArray(value) ? value->child : value, &time)) {
        return phrase_time(time);
    }
    if (cJSON_IsBool(value)) {
        return phrase_of("%s", cJSON_IsTrue(value) ? "on" : "off");
    }
    if (cJSON_IsNumber(value)) {
        return value->valuedouble < 10 ? phrase_of("%g", value->valuedouble) : phrase_count(value->valuedouble);
    }
    struct phrase words = phrase_of("%s", cJSON_IsString(value) ? value->valuestring : "…");
    for (char *at = strchr(words.text, '_'); at != NULL; at = strchr(at, '_')) {
        *at = ' ';
    }
    return words;
}

/* The meaning of a setting, without its markup and its sources. */
static void write_plainly(const char *meaning, char *text, size_t size) {
    size_t length = 0;
    for (const char *at = meaning; *at != '\0' && length + 1 < size; at++) {
        if (at[0] == ' ' && at[1] == '(' && strchr(at, ')') != NULL) {
            at = strchr(at, ')');
        } else if (*at != '`') {
            text[length++] = *at;
        }
    }
    text[length] = '\0';
}

static struct phrase fault_words(const struct player *player, uint32_t index) {
    const char *name = player->session->shown[0]->faults[index].name;
    const struct loaded_run *loaded = player->session->runs[0];
    for (uint32_t i = 0; i < loaded->facts->fault_count; i++) {
        const struct fact_fault *fault = &loaded->facts->faults[i];
        if (strcmp(fault->name, name) == 0 && player->session->shown[0]->faults[index].schedule == FAULT_ONCE) {
            const char *label = fact_fault_label(fault);
            const bool begins_with_zone = label[strcspn(label, " -")] == '-';
            return begins_with_zone ? phrase_of("%s", label) : phrase_capital(label, loaded->scenario);
        }
    }
    return phrase_of("%s%s", name,
                     player->session->shown[0]->faults[index].schedule != FAULT_ONCE ? ", which recurs" : "");
}

struct phrase input_label(const struct player *player, struct input input) {
    static const char *const labels[INPUT_KINDS] = {
        [INPUT_MODEL] = "model",      [INPUT_RATE] = "requests",     [INPUT_READS] = "reads", [INPUT_KEYS] = "keys",
        [INPUT_MACHINE] = "machines", [INPUT_DURATION] = "duration", [INPUT_SEED] = "seed"};
    const struct scenario *first = player->session->shown[0];
    switch (input.kind) {
    case INPUT_DESIGN:
        return phrase_of("%sdesign", input.side > 0 ? "second " : player->session->shown_count > 1 ? "first " : "");
    case INPUT_SETTING:
        return phrase_of("%s", text_in(input_control(player, input), "label"));
    case INPUT_NODES:
    case INPUT_USERS:
        return phrase_of("%s%s%s", input.kind == INPUT_NODES ? "nodes" : "users", input.index != ANYWHERE ? " in " : "",
                         input.index != ANYWHERE ? region_place(&first->network, input.index) : "");
    case INPUT_DIAL:
        return phrase_of("%s", feed_dial_names[input.index]);
    case INPUT_FROM:
    case INPUT_UNTIL:
    case INPUT_NO_FAULT:
        return fault_words(player, input.index);
    default:
        return phrase_of("%s", labels[input.kind] != NULL ? labels[input.kind] : "");
    }
}

static struct phrase machine_words(const struct scenario *design) {
    const struct machine_config *machine = &design->machine;
    if (machine->is_ideal) {
        const struct system_config *system = edit_target(design);
        const bool has_own =
            system->has_default_service || system->type_services != NULL || system->has_request_service;
        return phrase_of("%s", has_own ? "as the system states" : machine_choices[0].label);
    }
    const bool is_typical = !machine->has_own_cores && !machine->has_own_port && !machine->has_own_costs;
    return is_typical ? phrase_of("%s", machine_choices[2].label) : phrase_of("%u cores", machine->cores);
}

static struct phrase seconds_words(sim_time time) {
    return phrase_of(time < 100 * SIM_SECOND ? "%.4g s" : "%.0f s", (double)time / 1e9);
}

static struct phrase count_words(const struct player *player, struct input input) {
    uint32_t (*count)(const struct scenario *, const char *) =
        input.kind == INPUT_NODES ? edit_count_nodes : edit_count_all_users;
    const uint32_t first = count(player->session->shown[0], input_place(player, input));
    const uint32_t last = count(player->session->shown[player->session->shown_count - 1], input_place(player, input));
    return first == last ? phrase_of("%u", first) : phrase_of("%u/%u", first, last);
}

struct phrase input_value(const struct player *player, struct input input) {
    const struct scenario *design = design_of(player, input);
    const struct fault_config *fault =
        input.kind == INPUT_FROM || input.kind == INPUT_UNTIL ? &design->faults[input.index] : NULL;
    switch (input.kind) {
    case INPUT_MODEL:
        return simulated_kind(design);
    case INPUT_DESIGN:
        return phrase_of("%s", edit_original_name(session_designs(player->session), design).text);
    case INPUT_SETTING:
    case INPUT_RATE:
        return value_words(json_get(input_control(player, input), "value"));
    case INPUT_NODES:
    case INPUT_USERS:
        return count_words(player, input);
    case INPUT_READS:
        return phrase_of("%.4g%%", 100 * edit_read_share(design));
    case INPUT_KEYS:
        return phrase_count((double)design->workloads[0].keys.count);
    case INPUT_DIAL:
        return phrase_count(feed_dial_value(dial_design(player, input), (enum feed_dial)input.index));
    case INPUT_MACHINE:
        return machine_words(design);
    case INPUT_FROM:
        return seconds_words(fault->at);
    case INPUT_UNTIL:
        if (fault_kinds[fault->kind].span == FAULT_INSTANT || fault->schedule != FAULT_ONCE ||
            fault->drawn_length != NULL) {
            return phrase_of("–");
        }
        return fault->length == SIM_NEVER ? phrase_of("end") : seconds_words(fault->at + fault->length);
    case INPUT_DURATION:
        return seconds_words(design->duration);
    case INPUT_SEED:
        return phrase_of("%" PRIu64, design->seed);
    default:
        return (struct phrase){""};
    }
}

struct phrase input_text(const struct player *player, struct input input) {
    if (input.kind != INPUT_SETTING) {
        return input_value(player, input);
    }
    const cJSON *value = json_get(input_control(player, input), "value");
    char *printed = cJSON_PrintUnformatted(value);
    const struct phrase text = phrase_of("%s", cJSON_IsString(value) ? value->valuestring
                                               : printed != NULL     ? printed
                                                                     : "");
    cJSON_free(printed);
    return text;
}

/* ---- Locks ---- */

static struct edit_words nodes_lock(const struct session *session, const struct scenario *design) {
    if (!edit_is_placed_alike(session->shown[0], session->shown[session->shown_count - 1])) {
        return edit_words_of("The two designs place their nodes differently. Show only one to change it.");
    }
    const struct edit_words lock = edit_system_lock(&session->look, design, "nodes", NULL);
    return lock.text[0] != '\0' ? lock : edit_system_lock(&session->look, design, "placement", NULL);
}

static struct edit_words lock_in(const struct player *player, struct input input, const struct scenario *design) {
    const struct session *session = player->session;
    struct edit look = session->look;
    look.scenario = design;
    switch (input.kind) {
    case INPUT_MODEL:
        return edit_system_lock(&look, design, "model", NULL);
    case INPUT_SETTING:
        return edit_system_lock(&look, design, "params",
                                strrchr(text_in(input_control(player, input), "path"), '.') + 1);
    case INPUT_NODES:
    case INPUT_LEADER:
        return nodes_lock(session, design);
    case INPUT_USERS:
        return edit_lock(&look, edit_workload_path(design, "clients").text);
    case INPUT_RATE:
        return edit_lock(&look, text_in(input_control(player, input), "path"));
    case INPUT_READS:
        return edit_lock(&look, edit_workload_path(design, "mix").text);
    case INPUT_KEYS:
        return edit_lock(&look, session->key_count_path.text);
    case INPUT_FROM:
    case INPUT_UNTIL:
    case INPUT_NO_FAULT:
        if (input.kind == INPUT_UNTIL && strcmp(input_value(player, input).text, "–") == 0) {
            return edit_words_of("This fault has no end that could be set here.");
        }
        return edit_lock(&look, edit_words_of("faults.%u.%s", input.index,
                                              input.kind == INPUT_FROM    ? "at"
                                              : input.kind == INPUT_UNTIL ? "for"
                                                                          : "name")
                                    .text);
    case INPUT_MACHINE:
    case INPUT_DURATION:
    case INPUT_SEED:
        return edit_lock(&look, input.kind == INPUT_MACHINE ? "machine" : input_label(player, input).text);
    default:
        return look.root != NULL || input.kind == INPUT_ALL_SETTINGS ? (struct edit_words){""} : look.refusal;
    }
}

/* A field that both designs share is locked if either has a value of its own. */
struct phrase input_lock(const struct player *player, struct input input) {
    struct edit_words lock = lock_in(player, input, design_of(player, input));
    if (lock.text[0] == '\0' && input.kind > INPUT_SETTING && player->session->shown_count > 1) {
        lock = lock_in(player, input, player->session->shown[1]);
    }
    return phrase_of("%s", lock.text);
}

/* ---- Menus ---- */

bool input_has_menu(const struct player *player, struct input input) {
    if (input.kind == INPUT_SETTING) {
        const cJSON *control = input_control(player, input);
        return json_get(control, "choices") != NULL || cJSON_IsBool(json_get(control, "value"));
    }
    return input.kind == INPUT_MODEL || input.kind == INPUT_DESIGN || input.kind == INPUT_MACHINE ||
           input.kind == INPUT_NEW_FAULT;
}

static struct menu_choice *offer(struct menu *menu, struct input input, int64_t choice, const char *label) {
    return menu_add(menu, label, input_action(input, choice, NULL));
}

/* Those with which the scenario stays valid. */
static void offer_models(const struct player *player, struct input input, struct menu *menu) {
    const struct session *session = player->session;
    const struct scenario_options options = {.models = player->options.models, .is_draft = true};
    for (size_t i = 0; i < options.models->count; i++) {
        const struct model *model = options.models->models[i];
        struct text text = {0}, error = {0};
        struct edit edit;
        session_begin_edit(session, 0, &edit);
        edit_set_model(&edit, model->name);
        struct scenario *scenario =
            edit_end(&edit, &text) ? scenario_parse(text.bytes, text.length, session->document->path, &options, &error)
                                   : NULL;
        if (scenario != NULL || model == edit_target(session->shown[0])->model) {
            struct menu_choice *choice = offer(menu, input, (int64_t)i, model->name);
            choice->is_current = model == edit_target(session->shown[0])->model;
            write_plainly(model->summary, choice->note, sizeof choice->note);
        }
        scenario_free(scenario);
        text_free(&text);
        text_free(&error);
    }
}

static void offer_designs(const struct player *player, struct input input, struct menu *menu) {
    const struct session *session = player->session;
    const struct scenario *first = session->shown[0];
    const bool is_feed = first->workload_count > 0 && first->workloads[0].kind == WORKLOAD_FEED;
    for (uint32_t i = 0; i < first->designs.count; i++) {
        offer(menu, input, DESIGN_OF_FILE * CHOICE_KIND + i, first->designs.names[i])->is_current =
            input.side < session->shown_count && session->designs[i] == session->shown[input.side];
    }
    for (uint32_t i = 0; usual_designs[i].name != NULL; i++) {
        if (usual_designs[i].is_feed == is_feed &&
            json_get(json_get(session->look.root, "designs"), usual_designs[i].name) == NULL) {
            offer(menu, input, DESIGN_USUAL * CHOICE_KIND + i, phrase_of("New: %s", usual_designs[i].name).text);
        }
    }
    if (strcmp(session->document->versions[0].text, usual_scenario) == 0) { /* not in a user's file */
        offer(menu, input, DESIGN_OTHER_RACE * CHOICE_KIND + !is_feed,
              is_feed ? "Race stores instead" : "Race feeds instead");
    }
}

static void offer_choices(const struct player *player, struct input input, struct menu *menu) {
    const cJSON *control = input_control(player, input), *value = json_get(control, "value"), *choice;
    const struct parameter *parameter =
        traits_parameter(edit_target(design_of(player, input))->model, strrchr(text_in(control, "path"), '.') + 1);
    if (cJSON_IsBool(value)) {
        offer(menu, input, 0, "off")->is_current = cJSON_IsFalse(value);
        struct menu_choice *on = offer(menu, input, 1, "on");
        on->is_current = cJSON_IsTrue(value);
        write_plainly(text_in(control, "meaning"), on->note, sizeof on->note);
    }
    cJSON_ArrayForEach(choice, json_get(control, "choices")) {
        struct menu_choice *row = offer(menu, input, menu->count, value_words(choice).text);
        row->is_current = cJSON_Compare(choice, value, true);
        for (uint32_t i = 0; parameter != NULL && parameter->choice_meanings != NULL && parameter->choices[i] != NULL;
             i++) {
            if (text_is_same(parameter->choices[i], choice->valuestring)) {
                write_plainly(parameter->choice_meanings[i], row->note, sizeof row->note);
            }
        }
    }
}

static void offer_faults(const struct player *player, struct input input, struct menu *menu) {
    enum { MOST_NODES = 16 };
    const struct scenario *design = player->loaded->scenario;
    const struct facts *facts = player->loaded->facts;
    const struct system_config *system = edit_target(design);
    snprintf(menu->title, sizeof menu->title, "A fault from %.40s on", seconds_words(player_now(player)).text);
    if (facts->was_led || facts->leadership_count > 0) {
        offer(menu, input, FAULT_CHOICE_LEADER * CHOICE_KIND, "Crash the leader");
    }
    for (uint32_t region = 0; region < facts->region_count && menu->count < MENU_MOST_CHOICES / 2; region++) {
        const uint32_t nodes = edit_count_nodes(design, design->network.regions[region]);
        if (nodes + edit_count_users(design, design->network.regions[region]) > 0) {
            offer(menu, input, FAULT_CHOICE_CUT_REGION * CHOICE_KIND + region,
                  phrase_of("Cut off %s", facts->regions[region]).text);
        }
        if (nodes > 1) {
            offer(menu, input, FAULT_CHOICE_CRASH_REGION * CHOICE_KIND + region,
                  phrase_of("Crash all of %s", facts->regions[region]).text);
        }
    }
    for (node_id node = system->first_node;
         node < system->first_node + system->nodes && node < system->first_node + MOST_NODES; node++) {
        offer(menu, input, FAULT_CHOICE_CRASH_NODE * CHOICE_KIND + node,
              phrase_of("Crash %s", fact_node_name(facts, node)).text);
        if (system->regions == NULL && facts->node_count > 1) {
            offer(menu, input, FAULT_CHOICE_CUT_NODE * CHOICE_KIND + node,
                  phrase_of("Cut off %s", fact_node_name(facts, node)).text);
        }
    }
}

static void offer_place(const struct scenario *design, struct input input, struct menu *menu, const char *label,
                        int64_t choice) {
    bool is_new = menu->count < 10;
    for (uint32_t i = 0; i < menu->count; i++) {
        is_new = is_new && strcmp(menu->choices[i].label, label) != 0;
    }
    for (uint32_t i = 0; i < design->network.region_count; i++) {
        const char *name = design->network.regions[i];
        is_new = is_new && (strcmp(region_place(&design->network, i), label) != 0 ||
                            edit_count_nodes(design, name) + edit_count_users(design, name) == 0);
    }
    if (is_new) {
        offer(menu, input, choice, label);
    }
}

/* Those of the network, and the cities that begin like what is typed; before that, one on each continent. */
static void offer_places(const struct player *player, struct input input, struct menu *menu) {
    static const char *const usual[] = {"us-west-2",      "us-east-1",     "sa-east-1",  "eu-west-1",
                                        "eu-central-1",   "af-south-1",    "ap-south-1", "ap-southeast-1",
                                        "ap-northeast-1", "ap-southeast-2"};
    const struct scenario *design = player->session->shown[0];
    const char *typed = player->builder.typing.text;
    for (uint32_t i = 0; i < design->network.region_count; i++) {
        if (place_name_begins(region_place(&design->network, i), typed)) {
            offer_place(design, input, menu, region_place(&design->network, i), 0);
        }
    }
    for (size_t i = 0; region_preset_of(&design->network) == NULL &&
                       i < (typed[0] != '\0' ? place_count : sizeof usual / sizeof usual[0]);
         i++) {
        const struct place *place = typed[0] != '\0' ? &places[i] : place_of_region(usual[i]);
        if (place_name_begins(place->city, typed) || place_name_begins(place->name, typed)) {
            offer_place(design, input, menu, place->city, 0);
        }
    }
}

void input_offer(const struct player *player, struct input input, struct menu *menu) {
    static void (*const offers[INPUT_KINDS])(const struct player *, struct input,
                                             struct menu *) = {[INPUT_MODEL] = offer_models,
                                                               [INPUT_DESIGN] = offer_designs,
                                                               [INPUT_SETTING] = offer_choices,
                                                               [INPUT_NEW_PLACE] = offer_places,
                                                               [INPUT_NEW_FAULT] = offer_faults};
    if (offers[input.kind] != NULL) {
        offers[input.kind](player, input, menu);
    }
    for (uint32_t i = 0; input.kind == INPUT_MACHINE && machine_choices[i].label != NULL; i++) {
        offer(menu, input, i, machine_choices[i].label)->is_current =
            strcmp(machine_choices[i].label, input_value(player, input).text) == 0;
    }
}
