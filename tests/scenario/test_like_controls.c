/* A page's controls for systems that name a product, or use the common names of parameters. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/format/json.h"
#include "sim/scenario/explain/controls.h"
#include "tests/support/check_main.h"

#include <string.h>

static const char text[] = "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {"
                           "\"cache\": {\"like\": \"redis-cluster\", \"params\": {\"write_quorum\": 2}}, "
                           "\"db\": {\"like\": \"zookeeper\", \"params\": {\"election_timeout\": [\"3s\", \"4s\"]}}}}";

static const struct {
    const char *path, *kind, *value; /* without a kind, there is no such control */
} cases[] = {
    {"systems.cache.nodes", "count", "6"},
    {"systems.cache.params.failover_after", "duration", "\"15s\""},
    {"systems.cache.params.write_quorum", "count", "2"},
    {"systems.cache.params.wait", NULL, NULL},
    {"systems.db.params.election_timeout", "duration range", "[\"3s\", \"4s\"]"},
    {"systems.db.params.sync_limit", NULL, NULL},
};

/* Setting a control to the value that it shows changes no system. */
START_TEST(a_control_shows_what_counts) {
    const struct model_list models = {model_registry, model_registry_count};
    struct text errors = {0}, controls = {0}, set = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), "t.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    scenario_controls(scenario, &models, NULL, &(struct json_writer){.out = &controls, .is_part = true});
    cJSON *all = cJSON_Parse(controls.bytes);
    const cJSON *control = all->child;
    while (control != NULL && strcmp(json_get(control, "path")->valuestring, cases[_i].path) != 0) {
        control = control->next;
    }
    ck_assert((control != NULL) == (cases[_i].kind != NULL));
    if (control != NULL) {
        cJSON *value = cJSON_Parse(cases[_i].value);
        ck_assert(cJSON_Compare(json_get(control, "value"), value, true));
        ck_assert_str_eq(json_get(control, "kind")->valuestring, cases[_i].kind);
        text_add(&set, "%s=%s", cases[_i].path, cases[_i].value);
        const struct scenario_options options = {
            .models = &models, .sets = (const char *const[]){set.bytes}, .set_count = 1};
        struct scenario *again =
            scenario_parse(scenario->resolved, strlen(scenario->resolved), "t.json", &options, &errors);
        ck_assert_msg(again != NULL, "%s", errors.bytes);
        for (uint32_t i = 0; i < scenario->system_count; i++) {
            const struct system_config *system = &scenario->systems[i];
            ck_assert_uint_eq(again->systems[i].nodes, system->nodes);
            ck_assert_mem_eq(again->systems[i].params, system->params, system->model->params_bytes);
        }
        scenario_free(again);
        cJSON_Delete(value);
    }
    cJSON_Delete(all);
    scenario_free(scenario);
    text_free(&errors);
    text_free(&controls);
    text_free(&set);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("controls of products");
    TCase *tests = tcase_create("controls of products");
    if (has_extensions) {
        tcase_add_loop_test(tests, a_control_shows_what_counts, 0, sizeof cases / sizeof cases[0]);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
