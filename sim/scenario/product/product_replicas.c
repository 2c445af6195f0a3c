/* Settings that count replicas, and so depend on the system's nodes and regions. */
#include "sim/scenario/product/product_words.h"

#include <stdlib.h>
#include <strings.h>

enum { MOST_REPLICAS = 16, MOST_STANDBYS = 63 }; /* of the models quorum and leader */

/* ---- Cassandra: CREATE KEYSPACE, replication ---- */

/* The replicas in each region; without regions, the first is the only one. */
struct factors {
    uint32_t each[MOST_REPLICAS];
    bool is_simple; /* SimpleStrategy ignores regions */
};

static bool read_factor(const cJSON *item, uint32_t *factor, struct text *words) {
    struct amount amount;
    if (!product_read_amount(PRODUCT_IN_COUNT, item, &amount) || amount.value < 1 || amount.value > MOST_REPLICAS) {
        text_add(words, "; expected a number of replicas from 1 to %d, or one for each region", MOST_REPLICAS);
        return false;
    }
    *factor = (uint32_t)amount.value;
    return true;
}

static size_t count_places(const struct given_settings *all, const struct factors *factors) {
    return factors->is_simple || all->region_count == 0 ? 1 : all->region_count;
}

static bool read_strategy(const cJSON *item, struct factors *factors, struct text *words) {
    const char *name = cJSON_IsString(item) ? item->valuestring : "";
    name = strrchr(name, '.') != NULL ? strrchr(name, '.') + 1 : name; /* without its Java package */
    factors->is_simple = strcasecmp(name, "SimpleStrategy") == 0;
    if (!factors->is_simple && strcasecmp(name, "NetworkTopologyStrategy") != 0) {
        text_add(words, "; expected the \"class\" \"NetworkTopologyStrategy\" or \"SimpleStrategy\"");
        return false;
    }
    return true;
}

static bool is_data_centre(const cJSON *member) {
    return !text_has_word("class replication_factor factor", member->string);
}

/* Without regions, the only data centre may have any name. */
static bool read_data_centre(const struct given_settings *all, const cJSON *map, const cJSON *member,
                             struct factors *factors, struct text *words) {
    size_t index = 0, centres = 0;
    for (const cJSON *it = map->child; it != NULL; it = it->next) {
        centres += is_data_centre(it);
    }
    while (index < all->region_count && strcasecmp(all->regions[index].name, member->string) != 0 &&
           strcasecmp(all->regions[index].label, member->string) != 0) {
        index++;
    }
    if (factors->is_simple) {
        text_add(words, "; expected only \"replication_factor\" with SimpleStrategy");
        return false;
    }
    if (index < all->region_count || (all->region_count == 0 && centres == 1)) {
        return read_factor(member, &factors->each[index], words);
    }
    text_add(words, " with \"%.100s\", where the system has no node; expected a \"placement\" with each data centre",
             member->string);
    for (size_t i = 0; i < all->region_count; i++) {
        text_add(words, "%s\"%s\"", i == 0 ? ", or the names " : ", ", all->regions[i].name);
    }
    return false;
}

static bool read_factors(const struct given_settings *all, const cJSON *value, struct factors *factors,
                         struct text *words) {
    const cJSON *shared = cJSON_IsObject(value) ? json_get(value, "replication_factor") : value;
    if (shared == NULL) {
        shared = json_get(value, "factor"); /* as cassandra-stress calls it */
    }
    if (json_get(value, "class") != NULL && !read_strategy(json_get(value, "class"), factors, words)) {
        return false;
    }
    if (all->region_count > MOST_REPLICAS && !factors->is_simple) {
        text_add(words, " for %zu regions; expected at most %d regions, or \"n\"", all->region_count, MOST_REPLICAS);
        return false;
    }
    for (size_t i = 0; shared != NULL && i < count_places(all, factors); i++) {
        if (!read_factor(shared, &factors->each[i], words)) {
            return false;
        }
    }
    for (const cJSON *it = cJSON_IsObject(value) ? value->child : NULL; it != NULL; it = it->next) {
        if (is_data_centre(it) && !read_data_centre(all, value, it, factors, words)) {
            return false;
        }
    }
    return true;
}

/* The model puts a replica into each region in turn. So a region can have fewer than another only for lack of nodes. */
static bool check_regions(const struct given_settings *all, const struct factors *factors, struct text *words) {
    uint32_t most = 0, sum = 0;
    for (size_t i = 0; i < all->region_count; i++) {
        most = factors->each[i] > most ? factors->each[i] : most;
        sum += factors->each[i];
    }
    for (size_t i = 0; i < all->region_count; i++) {
        const struct given_region *region = &all->regions[i];
        const uint32_t factor = factors->each[i], open = all->has_placement ? most : factor;
        const uint32_t nodes = region->nodes > 0 ? region->nodes : open;
        if (factor > nodes) {
            text_add(words,
                     ", which counts in each region, but %s has %u node%s; expected at least %u there, or \"n\" for "
                     "the replicas of all regions together",
                     region->name, nodes, nodes == 1 ? "" : "s", factor);
            return false;
        }
        if (factor == 0 || (factor < most && factor < nodes)) {
            text_add(words,
                     ", which is not modelled: replicas are spread evenly over the regions; expected %u in %s, or as "
                     "many nodes as replicas there",
                     most < nodes || nodes == 0 ? most : nodes, region->name);
            return false;
        }
    }
    if (sum > MOST_REPLICAS) {
        text_add(words, ", which makes %u replicas in %zu regions; expected at most %d in all", sum, all->region_count,
                 MOST_REPLICAS);
    }
    return sum <= MOST_REPLICAS;
}

/* Each region with clients is a data centre. */
static void place_nodes(const struct given_settings *all, const struct factors *factors, cJSON *system) {
    cJSON *placement = cJSON_AddArrayToObject(system, "placement");
    for (uint32_t round = 0; round < MOST_REPLICAS; round++) {
        for (size_t i = 0; i < all->region_count; i++) {
            if (round < factors->each[i]) {
                cJSON_AddItemToArray(placement, cJSON_CreateString(all->regions[i].name));
            }
        }
    }
}

void product_translate_factor(const struct given_settings *all, const cJSON *value, struct translation *to) {
    struct factors factors = {.is_simple = false};
    if (!read_factors(all, value, &factors, &to->words)) {
        return;
    }
    const size_t places = count_places(all, &factors);
    if (places == 1 && factors.each[0] == 0) {
        text_add(&to->words, " without a number; expected a \"replication_factor\" in it");
        return;
    }
    if (places > 1 && !check_regions(all, &factors, &to->words)) {
        return;
    }
    uint32_t replicas = 0;
    for (size_t i = 0; i < places; i++) {
        replicas += factors.each[i];
    }
    to->stated = cJSON_CreateObject();
    cJSON *params = cJSON_AddObjectToObject(to->stated, "params");
    cJSON_AddNumberToObject(params, "n", replicas);
    if (places == 1) {
        return;
    }
    cJSON_AddStringToObject(params, "placement", "regions");
    for (size_t i = 0; i < places; i++) {
        text_add(&to->words, "%s%u in %s", i > 0 ? ", " : "", factors.each[i], all->regions[i].name);
    }
    if (!all->has_placement) {
        place_nodes(all, &factors, to->stated);
    }
    if (!all->has_nodes && all->regions[0].nodes == 0) {
        cJSON_AddNumberToObject(to->stated, "nodes", replicas);
    }
}

/* ---- PostgreSQL: synchronous_standby_names ---- */

/* "ANY 2 (a, b, c)", "FIRST 2 (*)", "2 (a, b)", or just "a, b" for the first of them. The model waits for the fastest
 * of all standbys, which is the same only if the setting leaves no choice. */
void product_translate_standbys(const struct given_settings *all, const cJSON *value, struct translation *to) {
    const char *names = cJSON_IsString(value) ? value->valuestring : "", *list = strchr(names, '(');
    const bool is_any = list != NULL && strncasecmp(names + strspn(names, " "), "any", 3) == 0;
    const bool has_star = strchr(names, '*') != NULL;
    const long wanted = list != NULL ? strtol(names + strcspn(names, "0123456789("), NULL, 10) : 1;
    long listed = 1;
    for (const char *at = names; *at != '\0'; at++) {
        listed += *at == ',';
    }
    if (!cJSON_IsString(value) || wanted < 1 || wanted > MOST_STANDBYS || (!has_star && wanted > listed)) {
        text_add(&to->words, "; expected \"ANY 1 (*)\", or another number of standbys that the list has");
        return;
    }
    long standbys = (long)all->nodes - 1;
    if (!all->has_nodes && (!has_star || !is_any)) {
        standbys = has_star ? wanted : listed;
    }
    standbys = standbys > wanted ? standbys : wanted;
    if ((!has_star && listed < standbys) || (!is_any && wanted < standbys)) {
        text_add(&to->words,
                 ", which is not modelled: a write waits for the fastest of all standbys, not for particular ones; "
                 "expected \"ANY %ld (*)\"; closest: \"copies\"",
                 wanted);
        return;
    }
    to->stated = cJSON_CreateObject();
    cJSON *params = cJSON_AddObjectToObject(to->stated, "params");
    cJSON_AddStringToObject(params, "replication", "semi_sync");
    cJSON_AddNumberToObject(params, "copies", (double)wanted);
    if (!all->has_nodes && standbys + 1 != all->nodes) {
        cJSON_AddNumberToObject(to->stated, "nodes", (double)standbys + 1);
    }
}
