/* The users of a feed, and the users whose data clients request from a database. */
#include "sim/scenario/read/reader.h"

/* Keys are users: all users of the graph, unless the scenario names some. */
static void take_users(struct reader *reader, const cJSON *item, const char *name, struct keys_config *keys) {
    uint32_t users = reader->scenario->graph.users;
    const cJSON *given = json_get(item, name), *inner = given == NULL ? NULL : given->child;
    bool has_count = inner != NULL && json_get(inner, "count") != NULL,
         has_first = inner != NULL && json_get(inner, "from") != NULL;
    keys->first = has_first ? keys->first : 1;
    keys->count = has_count ? keys->count : users - (keys->first < users ? keys->first - 1 : 0);
    if (keys->first < 1 || keys->first + keys->count - 1 > users) {
        reader_fail(reader, given, "the graph has users 1 to %u; expected keys in this range", users);
    }
}

void read_feed(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    if (!workload_kinds[workload->kind].has_users) {
        return;
    }
    if (reader->scenario->graph.users == 0) {
        if (reader->scenario->graph.built != NULL) {
            return; /* that problem is reported elsewhere */
        }
        reader_fail(reader, json_get(item, "kind"),
                    "the follower graph is missing; expected \"inputs\": {\"graph\": {...}} in the scenario");
        return;
    }
    take_users(reader, item, "keys", &workload->keys);
    workload->feed.posters = workload->keys;
    if (json_get(item, "posters") != NULL) {
        workload->feed.posters.first = 1;
        read_keys(reader, json_get(item, "posters"), "posters", &workload->feed.posters);
        take_users(reader, item, "posters", &workload->feed.posters);
    }
}
