/* The menus of users, nodes, places, round trips, designs and settings. */
#include "sim/run/words/names.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/regions.h"
#include "viz/race/race_internal.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { NEAREST_CITIES = 5, ROW_HEIGHT = 32, NOTE_HEIGHT = 14, TITLE_HEIGHT = 28, PADDING = 14, NOTES_WIDTH = 380 };

static void add_choice(struct menu *menu, const char *label, struct menu_choice choice) {
    if (menu->count < MOST_CHOICES) {
        snprintf(choice.label, sizeof choice.label, "%.*s", (int)sizeof choice.label - 1, label);
        menu->choices[menu->count++] = choice;
    }
}

static void set_title(struct menu *menu, const char *title) {
    snprintf(menu->title, sizeof menu->title, "%.*s", (int)sizeof menu->title - 1, title);
}

/* ---- What they offer ---- */

static void offer_requests(const struct race *race, struct menu *menu) {
    const struct recording *recording = race->sides[0].recording;
    uint32_t next = 1;
    for (uint32_t i = 0; i < recording->request_count; i++) {
        next += recording->requests[i].is_write && recording->requests[i].at <= race_now(race);
    }
    const bool is_feed = race_is_feed(race);
    const struct map_place *place = &race->map->places[menu->subject];
    set_title(menu, place->is_region ? phrase_of("A user in %s", place->label).text : "A user");
    add_choice(menu, phrase_of("%s %u", is_feed ? "Post" : "Write", next).text,
               (struct menu_choice){.action = DO_WRITE});
    add_choice(menu, is_feed ? "Load a follower’s page" : "Read", (struct menu_choice){.action = DO_READ});
}

static void offer_node(const struct race *race, struct menu *menu) {
    const struct map_place *place = &race->map->places[race->map->place_of[menu->side][menu->subject]];
    struct node_state states[RACE_MOST_NODES];
    recording_states(race->sides[menu->side].recording, race_now(race), states);
    const struct phrase node = names_node(race->sides[menu->side].scenario, menu->subject);
    set_title(menu, phrase_of("%s%s", node.text, race->side_count > 1 ? ", in both designs" : "").text);
    add_choice(menu, states[menu->subject].is_up ? "Crash" : "Restart",
               (struct menu_choice){.action = DO_CRASH_OR_RESTART});
    if (race->map->count > 1) {
        add_choice(menu, phrase_of("Cut off %s", place->label).text,
                   (struct menu_choice){.action = DO_CUT_OFF, .number = place - race->map->places});
    }
}

static void offer_place(const struct race *race, struct menu *menu) {
    const struct map_place *place = &race->map->places[menu->subject];
    set_title(menu, place->name);
    if (race->map->count > 1) {
        add_choice(menu, phrase_of("Cut off %s", place->label).text,
                   (struct menu_choice){.action = DO_CUT_OFF, .number = menu->subject});
    }
    if (place->is_region && place->clients[0] == 0) {
        add_choice(menu, "Add users", (struct menu_choice){.action = DO_ADD_REGION, .name = place->name});
    }
    if (place->is_region) {
        add_choice(menu, phrase_of("Remove %s", place->label).text, (struct menu_choice){.action = DO_REMOVE_REGION});
    }
}

static void offer_round_trips(const struct race *race, struct menu *menu) {
    static const sim_time usual_ms[] = {1, 10, 30, 100, 200, 300, 500};
    const uint32_t a = menu->subject / MOST_PLACES, b = menu->subject % MOST_PLACES;
    const sim_time now = race->map->round_trips[menu->side][a][b];
    bool has_now = false;
    set_title(menu, phrase_of("%s to %s and back", race->map->places[a].label, race->map->places[b].label).text);
    for (size_t i = 0; i <= sizeof usual_ms / sizeof usual_ms[0]; i++) {
        const sim_time time = i < sizeof usual_ms / sizeof usual_ms[0] ? usual_ms[i] * SIM_MILLISECOND : SIM_NEVER;
        if (!has_now && time >= now) {
            add_choice(menu, stopwatch_words(now).text,
                       (struct menu_choice){.action = DO_ROUND_TRIP, .is_current = true});
            has_now = true;
        }
        if (time != now && time != SIM_NEVER) {
            add_choice(menu, phrase_time(time).text, (struct menu_choice){.action = DO_ROUND_TRIP, .number = time});
        }
    }
    add_choice(menu, "Cut this link", (struct menu_choice){.action = DO_CUT_LINK});
}

static void offer_designs(const struct race *race, struct menu *menu) {
    set_title(menu, "Design");
    for (uint32_t i = 0; i < race->design_count; i++) {
        const bool is_current = menu->side < race->side_count && race->designs[i] == race->sides[menu->side].scenario;
        add_choice(menu, designs_chosen_name(race->designs[i]),
                   (struct menu_choice){.action = DO_DESIGN, .number = i, .is_current = is_current});
    }
    if (strcmp(race->document->versions[0].text, race_usual_scenario) == 0) { /* not in the race of a user's file */
        add_choice(menu, race_is_feed(race) ? "Race stores instead ›" : "Race feeds instead ›",
                   (struct menu_choice){.action = DO_OTHER_RACE});
    }
}

static void offer_setting(const struct race *race, struct menu *menu) {
    const struct scenario *scenario = race->sides[menu->side].scenario;
    const cJSON *control = race->sides[menu->side].controls[menu->subject], *value = json_get(control, "value"),
                *choice;
    const struct parameter *parameter = traits_parameter(scenario->systems[scenario->workloads[0].target].model,
                                                         strrchr(json_get(control, "path")->valuestring, '.') + 1);
    set_title(menu, json_get(control, "label")->valuestring);
    if (cJSON_IsBool(value)) {
        add_choice(menu, "off", (struct menu_choice){.action = DO_SETTING, .is_current = cJSON_IsFalse(value)});
        add_choice(
            menu, "on",
            (struct menu_choice){
                .action = DO_SETTING, .note = parameter->meaning, .number = 1, .is_current = cJSON_IsTrue(value)});
    }
    cJSON_ArrayForEach(choice, json_get(control, "choices")) {
        add_choice(menu, race_value_words(choice).text,
                   (struct menu_choice){
                       .action = DO_SETTING,
                       .note = parameter->choice_meanings != NULL ? parameter->choice_meanings[menu->count] : NULL,
                       .number = menu->count,
                       .is_current = cJSON_Compare(choice, value, true)});
    }
}

static bool is_offered_or_used(const struct race *race, const struct menu *menu, const char *name, const char *label) {
    for (uint32_t i = 0; i < race->map->count; i++) {
        const struct map_place *place = &race->map->places[i];
        if (place->clients[0] > 0 && (strcmp(place->name, name) == 0 || strcmp(place->label, label) == 0)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < menu->count; i++) {
        if (strcmp(menu->choices[i].label, label) == 0) {
            return true;
        }
    }
    return false;
}

static void offer_region(const struct race *race, struct menu *menu, const char *name, const char *label) {
    if (!is_offered_or_used(race, menu, name, label)) {
        add_choice(menu, label, (struct menu_choice){.action = DO_ADD_REGION, .name = name});
    }
}

static void offer_nearest(const struct race *race, struct menu *menu, struct coordinates at) {
    for (int i = 0; i < NEAREST_CITIES; i++) {
        const struct place *nearest = NULL;
        double least = INFINITY;
        for (const struct place *it = places; it < places + place_count; it++) {
            const double east = remainder(it->at.longitude - at.longitude, 360) * cos(at.latitude * M_PI / 180);
            const double distance = hypot(east, it->at.latitude - at.latitude);
            if (distance < least && !is_offered_or_used(race, menu, it->name, it->city)) {
                least = distance;
                nearest = it;
            }
        }
        if (nearest != NULL) {
            offer_region(race, menu, nearest->name, nearest->city);
        }
    }
}

/* `at` is NULL for the button, which offers the network's own regions, and a city on each continent. */
static void offer_regions(const struct race *race, struct menu *menu, const struct coordinates *at) {
    static const char *const cities[] = {"us-west-2",      "us-east-1",     "sa-east-1",  "eu-west-1",
                                         "eu-central-1",   "af-south-1",    "ap-south-1", "ap-southeast-1",
                                         "ap-northeast-1", "ap-southeast-2"};
    const struct network_config *network = &race->sides[0].scenario->network;
    const bool takes_any = race_takes_any_region(race);
    set_title(menu, "Add a region");
    if (takes_any && at != NULL) {
        offer_nearest(race, menu, *at);
        return;
    }
    for (uint32_t i = 0; i < network->region_count; i++) {
        offer_region(race, menu, network->regions[i], region_place(network, i));
    }
    for (size_t i = 0; i < sizeof cities / sizeof cities[0] && takes_any; i++) {
        offer_region(race, menu, cities[i], place_of_region(cities[i])->city);
    }
}

void menu_open_for(struct race *race, const struct canvas_target *target, struct point at) {
    struct menu *menu = &race->menu;
    *menu = (struct menu){.anchor = target->rect, .side = (uint32_t)target->at, .subject = (uint32_t)target->until};
    switch (target->node) {
    case RACE_USER:
        offer_requests(race, menu);
        break;
    case RACE_NODE:
        offer_node(race, menu);
        break;
    case RACE_PLACE:
        offer_place(race, menu);
        break;
    case RACE_ROUND_TRIP:
        offer_round_trips(race, menu);
        break;
    case RACE_DESIGN:
        offer_designs(race, menu);
        break;
    case RACE_SETTING:
        offer_setting(race, menu);
        break;
    case RACE_MAP:
        if (race->map->projection.x_scale > 0) {
            const struct coordinates there =
                map_coordinates(&race->map->projection, (struct point){at.x - target->rect.x, at.y - target->rect.y});
            menu->anchor = (struct rect){at.x - 1, at.y - 1, 2, 2};
            offer_regions(race, menu, &there);
        }
        break;
    default:
        offer_regions(race, menu, NULL);
        if (menu->count == 0) {
            race_notify(race, "All regions of this network have users, and it has no round trips for others.");
            race->notice_anchor = target->rect;
        }
    }
}

/* ---- Choosing ---- */

void menu_choose(struct race *race, uint32_t index) {
    const struct menu *menu = &race->menu;
    const struct menu_choice choice = menu->choices[index];
    bool is_cut[MOST_PLACES] = {false};
    race->menu.count = 0;
    race->pressed.rect = menu->anchor; /* a refusal stands there */
    if (choice.is_current) {
        return;
    }
    switch (choice.action) {
    case DO_WRITE:
    case DO_READ:
        race_send(race, menu->subject, choice.action == DO_WRITE);
        break;
    case DO_CRASH_OR_RESTART:
        race_crash_or_restart(race, menu->side, menu->subject);
        break;
    case DO_CUT_OFF:
        is_cut[choice.number] = true;
        race_cut(race, is_cut);
        break;
    case DO_CUT_LINK:
        race_cut_link(race, menu->subject / MOST_PLACES, menu->subject % MOST_PLACES);
        break;
    case DO_REMOVE_REGION:
        race_remove_region(race, menu->subject);
        break;
    case DO_ADD_REGION:
        race_add_region(race, choice.name);
        break;
    case DO_ROUND_TRIP:
        race_set_round_trip(race, menu->subject / MOST_PLACES, menu->subject % MOST_PLACES, choice.number);
        break;
    case DO_DESIGN:
        race_choose_design(race, menu->side, (uint32_t)choice.number);
        break;
    case DO_OTHER_RACE:
        race_replace(race, race_is_feed(race) ? race_usual_scenario : race_feed_scenario);
        break;
    case DO_SETTING:
        race_choose_setting(race, menu->side, menu->subject, (uint32_t)choice.number);
        break;
    }
}

/* ---- Drawing ---- */

static double note_height(struct canvas *canvas, const struct menu_choice *choice, double width) {
    if (choice->note == NULL) {
        return 0;
    }
    return NOTE_HEIGHT *
           canvas_paragraph_lines(canvas, width - 2 * PADDING, TYPE_AXIS, race_plain_words(choice->note).text);
}

static double menu_width(struct canvas *canvas, const struct menu *menu) {
    double width = fmax(canvas_measure(canvas, TYPE_AXIS, menu->title), 110);
    for (uint32_t i = 0; i < menu->count; i++) {
        width =
            fmax(width, menu->choices[i].note != NULL ? NOTES_WIDTH
                                                      : canvas_measure(canvas, TYPE_STRONG, menu->choices[i].label));
    }
    return fmin(width + 2 * PADDING + 1, canvas_width(canvas) - 16);
}

void race_menu_draw(struct canvas *canvas, const struct race *race) {
    const struct menu *menu = &race->menu;
    if (menu->count == 0) {
        return;
    }
    const double width = menu_width(canvas, menu);
    double notes = 0;
    for (uint32_t i = 0; i < menu->count; i++) {
        notes += note_height(canvas, &menu->choices[i], width);
    }
    const double row = fmin(ROW_HEIGHT, (canvas_height(canvas) - TITLE_HEIGHT - 24 - notes) / menu->count);
    const struct rect box =
        toolbar_draw_card(canvas, menu->anchor, width, TITLE_HEIGHT + menu->count * row + notes + 6, INK_FAINT);
    double y = box.y + TITLE_HEIGHT;
    canvas_text_within(canvas, box.x + PADDING, box.y + 16, width - 2 * PADDING, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                       menu->title);
    for (uint32_t i = 0; i < menu->count; i++) {
        const struct menu_choice *choice = &menu->choices[i];
        const struct rect line = {box.x + 5, y, width - 10, row + note_height(canvas, choice, width)};
        if (choice->is_current) {
            canvas_rounded(canvas, line, 7, pen_fill(INK_GRID, 0.6));
        }
        canvas_text_within(canvas, box.x + PADDING, y + row / 2, width - 2 * PADDING, ANCHOR_START, TYPE_STRONG,
                           INK_TEXT, choice->label);
        if (choice->note != NULL) {
            canvas_paragraph(canvas, box.x + PADDING, y + row + 1, width - 2 * PADDING, NOTE_HEIGHT, UINT32_MAX,
                             TYPE_AXIS, INK_FAINT, race_plain_words(choice->note).text);
        }
        race_target(canvas, line, RACE_CHOICE, 0, i);
        y += line.height;
    }
}
