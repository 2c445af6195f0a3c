/* What programs add to the results of a run: the images that they ran. */
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/report/additions.h"

static void put_images(const struct run *run, const struct run_check *check, struct json_writer *json) {
    (void)run;
    const char *system;
    size_t index = 0;
    const struct image *image = commands_next_image(&index, &system);
    if (image == NULL || check != NULL) {
        return;
    }
    json_begin_array(json, "images");
    for (; image != NULL; image = commands_next_image(&index, &system)) {
        json_begin_object(json, NULL);
        json_put_string(json, "system", system);
        json_put_string(json, "name", image->name);
        json_put_string(json, "digest", image->digest);
        json_end(json);
    }
    json_end(json);
}

const struct wording_addition wording_of_programs = {.put = put_images, .add_inputs = commands_add_images};
