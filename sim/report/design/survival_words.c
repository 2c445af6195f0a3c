/* What a design survives, in words and as JSON. */
#include "sim/report/design/survival_words.h"

#include "sim/run/words/names.h"

#include <string.h>

#define UNKNOWN "not known for this model with these settings"

static struct phrase name_node(const struct scenario *scenario, node_id node) {
    const struct system_config *system = scenario_system_of(scenario, node);
    return phrase_of("%s/%u", system->name, node - system->first_node + 1);
}

struct phrase survival_any_words(uint32_t count, const char *noun) {
    static const char *const numbers[] = {"", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"};
    const bool has_word = count < sizeof numbers / sizeof numbers[0];
    return phrase_of("any %s %s%s", has_word ? numbers[count] : phrase_count(count).text, noun, count == 1 ? "" : "s");
}

/* "any one node or region", "any two nodes, or any one zone"; "": it survives none of these for certain. */
static struct phrase survived_words(const struct survival *survival, const struct survival_limit *limit) {
    const uint32_t zones = survival->has_zones && limit->zones > limit->regions ? limit->zones : 0;
    const uint32_t counts[] = {limit->nodes, zones, limit->regions};
    const bool are_bounds[] = {limit->has_more_nodes, limit->has_more_zones, limit->has_more_regions};
    static const char *const nouns[] = {"node", "zone", "region"};
    struct phrase words = {""};
    uint32_t last = 0;
    bool was_bound = false;
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        if (counts[i] > 0 && counts[i] == last && are_bounds[i] == was_bound) {
            words = phrase_of("%s or %s%s", words.text, nouns[i], last == 1 ? "" : "s");
        } else if (counts[i] > 0) {
            words = phrase_of("%s%s%s%s", words.text, last > 0 ? ", or " : "", are_bounds[i] ? "at least " : "",
                              survival_any_words(counts[i], nouns[i]).text);
            last = counts[i];
            was_bound = are_bounds[i];
        }
    }
    return words;
}

static bool has_fatal_zone(const struct network_config *network, const struct survival_limit *limit, uint32_t region) {
    for (uint32_t zone = 0; zone < network->region_count; zone++) {
        if (zone != region && limit->is_fatal[zone] && network_region_of(network, zone) == region) {
            return true;
        }
    }
    return false;
}

/* The scenario does not name an implied zone, so its region stands for it if that is fatal too. */
static bool is_listed(const struct network_config *network, const struct survival_limit *limit, uint32_t place) {
    const bool is_named = place < network->region_count;
    return limit->is_fatal[place] && (is_named || !limit->is_fatal[network_region_of(network, place)]);
}

/* "Virginia or Ireland". A fatal zone stands for its region too. */
struct phrase survival_fatal_words(const struct scenario *scenario, const struct survival_limit *limit) {
    enum { MOST_LISTED = 4 };
    const struct network_config *network = &scenario->network;
    struct phrase list = {""};
    uint32_t count = 0;
    for (uint32_t place = 0; place < network->region_count + network->implied_count; place++) {
        if (is_listed(network, limit, place) && !has_fatal_zone(network, limit, place) && count++ < MOST_LISTED) {
            list = phrase_of("%s%s%s", list.text, count > 1 ? " or " : "", region_place(network, place));
        }
    }
    return count > MOST_LISTED ? phrase_of("%s or %u more", list.text, count - MOST_LISTED) : list;
}

/* The only node of a system in a place has the name of that place: "Virginia", or "store in Virginia". */
static bool is_named_as_fatal_place(const struct scenario *scenario, const struct survival_limit *limit, node_id node) {
    if (!names_by_place(scenario, node)) {
        return false;
    }
    const struct system_config *system = scenario_system_of(scenario, node);
    const uint32_t place = system->regions[node - system->first_node];
    return limit->is_fatal[place] &&
           phrase_ends_with(names_node(scenario, node).text, region_place(&scenario->network, place));
}

/* The smallest losses that stop the service; "": none is known. */
static struct phrase fatal_losses(const struct scenario *scenario, const struct survival_limit *limit) {
    const struct phrase list = survival_fatal_words(scenario, limit);
    if (limit->nodes > 0 || is_named_as_fatal_place(scenario, limit, limit->fatal_nodes[0])) {
        return list;
    }
    return phrase_of("%s%s%s", names_target(scenario, limit->fatal_nodes[0]).text, list.text[0] != '\0' ? " or " : "",
                     list.text);
}

static struct phrase limit_words(const struct scenario *scenario, const struct survival *survival, enum access access) {
    const struct survival_limit *limit = &survival->of[access];
    if (!limit->is_known) {
        return phrase_of("%s", limit->has_more_nodes ? "not known for a design of this size" : UNKNOWN);
    }
    const struct phrase survived = survived_words(survival, limit);
    const struct phrase fatal = fatal_losses(scenario, limit);
    if (limit->is_out_of_reach) {
        const struct phrase reason = phrase_of("requests to %s fail if it is lost, because clients reach no other node",
                                               names_target(scenario, limit->fatal_nodes[0]).text);
        return survived.text[0] == '\0' ? phrase_of("nothing (%s)", reason.text)
                                        : phrase_of("%s with the clients there; but %s", survived.text, reason.text);
    }
    if (survived.text[0] == '\0') {
        return phrase_of("nothing (service stops if %s is lost)", fatal.text);
    }
    return fatal.text[0] != '\0' ? phrase_of("%s, but not %s", survived.text, fatal.text) : survived;
}

static struct phrase loss_words(const struct scenario *scenario, const struct survival *survival) {
    const struct survival_limit *of = survival->of;
    const struct phrase reads = limit_words(scenario, survival, ACCESS_READ);
    const struct phrase writes = limit_words(scenario, survival, ACCESS_WRITE);
    if (!of[ACCESS_WRITE].is_asked) {
        return of[ACCESS_READ].is_asked ? reads : (struct phrase){""};
    }
    const char *risk = "";
    if (survival->can_lose_writes) {
        const struct survival_limit *limit = &of[ACCESS_WRITE];
        const bool has_exception = limit->is_known && survived_words(survival, limit).text[0] != '\0' &&
                                   fatal_losses(scenario, limit).text[0] != '\0';
        risk = has_exception ? "; it can lose acknowledged writes" : ", but can lose acknowledged writes";
    }
    if (!of[ACCESS_READ].is_asked || strcmp(reads.text, writes.text) == 0) {
        return phrase_of("%s%s", writes.text, risk);
    }
    const bool is_feed = scenario->workloads[0].kind == WORKLOAD_FEED;
    return phrase_of("for %s, %s; for %s, %s%s", is_feed ? "loads" : "reads", reads.text, is_feed ? "posts" : "writes",
                     writes.text, risk);
}

struct phrase survival_words(const struct scenario *scenario, const struct survival *survival) {
    const bool is_tight = survival_marks_of(survival).has_tight_deadline;
    return phrase_of("%s%s", loss_words(scenario, survival).text,
                     is_tight ? "; retries at lost nodes can then make some requests miss their deadline" : "");
}

struct phrase survival_name_points(const struct scenario *scenario, const struct single_point *points, uint32_t count) {
    struct phrase list = {""};
    for (uint32_t i = 0; i < count; i++) {
        list = phrase_of("%s%s%s", list.text, i > 0 ? " or " : "", region_place(&scenario->network, points[i].place));
    }
    return list;
}

/* ---- JSON ---- */

static void put_limit(const struct scenario *scenario, const struct survival_limit *limit, struct json_writer *json) {
    if (!limit->is_known) {
        json_put_null(json, "nodes");
        json_put_null(json, "fatal_places");
        return;
    }
    json_put_count(json, "nodes", limit->nodes);
    json_put_count(json, "zones", limit->zones);
    json_put_count(json, "regions", limit->regions);
    json_put_bool(json, "at_least", limit->has_more_nodes || limit->has_more_zones || limit->has_more_regions);
    json_put_bool(json, "tight_deadline", limit->has_tight_deadline);
    json_begin_array(json, "fatal_places");
    for (uint32_t place = 0; place < scenario->network.region_count + scenario->network.implied_count; place++) {
        if (is_listed(&scenario->network, limit, place)) {
            json_put_string(json, NULL, scenario->network.regions[place]);
        }
    }
    json_end(json);
    json_begin_array(json, "fatal_nodes");
    for (uint32_t i = 0; i <= limit->nodes && limit->nodes < SURVIVAL_MOST_NAMED && !limit->has_more_nodes; i++) {
        json_put_string(json, NULL, name_node(scenario, limit->fatal_nodes[i]).text);
    }
    json_end(json);
}

void survival_put(const struct scenario *scenario, const struct survival *survival, const char *key,
                  struct json_writer *json) {
    static const char *const names[ACCESS_COUNT] = {"reads", "writes"};
    json_begin_object(json, key);
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        json_begin_object(json, names[access]);
        put_limit(scenario, &survival->of[access], json);
        json_end(json);
    }
    if (survival->of[ACCESS_WRITE].is_known) {
        json_put_bool(json, "can_lose_writes", survival->can_lose_writes);
    } else {
        json_put_null(json, "can_lose_writes");
    }
    json_put_string(json, "words", survival_words(scenario, survival).text);
    json_end(json);
}

static void add_loss(struct phrase *list, struct phrase loss) {
    *list = phrase_of("%s%s%s", list->text, list->text[0] != '\0' ? ", or of " : "", loss.text);
}

/* "any two nodes, or of any one region"; "": nothing. Losing a region is worse than losing one of its zones. */
static struct phrase list_losses(const struct scenario *scenario, const struct survival_marks *before,
                                 const struct survival *survival, enum access access) {
    const struct survival_limit *now = &survival->of[access];
    const uint32_t *was = before->counts[access];
    struct phrase list = {""};
    if (!before->is_known[access] || !now->is_asked || !now->is_known) {
        return list;
    }
    if (now->nodes < was[MARK_NODES] && !now->has_more_nodes) {
        add_loss(&list, survival_any_words(was[MARK_NODES], "node"));
    }
    const bool has_fewer_regions = now->regions < was[MARK_REGIONS] && !now->has_more_regions;
    if (now->zones < was[MARK_ZONES] && !now->has_more_zones &&
        (!has_fewer_regions || was[MARK_ZONES] > was[MARK_REGIONS])) {
        add_loss(&list, survival_any_words(was[MARK_ZONES], "zone"));
    }
    if (has_fewer_regions) {
        add_loss(&list, survival_any_words(was[MARK_REGIONS], "region"));
    }
    const bool has_more_fatal =
        now->fatal_regions > was[MARK_FATAL_REGIONS] || now->fatal_zones > was[MARK_FATAL_ZONES];
    if (before->has_places && has_more_fatal && !has_fewer_regions && now->zones >= was[MARK_ZONES]) {
        add_loss(&list, survival_fatal_words(scenario, now));
    }
    return list;
}

struct phrase survival_loss_words(const struct scenario *scenario, const struct survival_marks *before,
                                  const struct survival *now) {
    const struct phrase reads = list_losses(scenario, before, now, ACCESS_READ);
    const struct phrase writes = list_losses(scenario, before, now, ACCESS_WRITE);
    const bool has_both = now->of[ACCESS_READ].is_asked && now->of[ACCESS_WRITE].is_asked;
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (before->is_known[access] && now->of[access].is_asked && !now->of[access].is_known &&
            !now->of[access].has_more_nodes) {
            return phrase_of("is no longer known to survive what it did");
        }
    }
    struct phrase losses = writes.text[0] != '\0' ? writes : reads;
    if (has_both && strcmp(reads.text, writes.text) != 0) {
        const bool are_both = reads.text[0] != '\0' && writes.text[0] != '\0';
        losses = are_both ? phrase_of("%s (reads), or of %s (writes)", reads.text, writes.text)
                          : phrase_of("%s, for %s", losses.text, writes.text[0] != '\0' ? "writes" : "reads");
    }
    struct phrase words = losses.text[0] != '\0' ? phrase_of("no longer survives the loss of %s", losses.text) : losses;
    const bool survived_any = before->counts[ACCESS_WRITE][MARK_NODES] + before->counts[ACCESS_WRITE][MARK_ZONES] > 0;
    if (before->is_known[ACCESS_WRITE] && survived_any && now->can_lose_writes && !before->can_lose_writes) {
        words = phrase_of("%s%scan now lose acknowledged writes when a node, zone or region is lost", words.text,
                          words.text[0] != '\0' ? ", and " : "");
    }
    if (words.text[0] == '\0' && survived_any && survival_marks_of(now).has_tight_deadline &&
        !before->has_tight_deadline) {
        words = phrase_of("can now miss deadlines after a loss that it survives");
    }
    return words;
}
