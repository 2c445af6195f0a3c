/* Service objectives: a workload's "objective". */
#include "sim/scenario/read/reader.h"

static const struct field objective_fields[] = {
    {.name = "share",
     .type = FIELD_SHARE,
     .offset = offsetof(struct objective_config, share),
     .is_required = true,
     .meaning = "Share of operations that must succeed: \"99.9%\""},
    {.name = "within",
     .type = FIELD_DURATION,
     .offset = offsetof(struct objective_config, within),
     .low = 1e-9,
     .high = -1,
     .meaning = "Time within which an operation must succeed. Default: its deadline"},
    {.name = "period",
     .type = FIELD_DURATION,
     .offset = offsetof(struct objective_config, period),
     .low = 1,
     .high = -1,
     .preset = "\"30d\"",
     .meaning = "Period that the budget covers. Alarms look back over 1/720, 1/120 and 1/10 of it"},
    {.name = NULL}};

const struct object_type objective_type = {
    .name = "objective", .what = "an object such as {\"share\": \"99.9%\"}", .fields = objective_fields};

void read_objective(struct reader *reader, const cJSON *item, struct objective_config *objective) {
    if (item == NULL) {
        return;
    }
    size_t mark = reader_enter(reader, "objective");
    uint32_t before = reader->source->problems.count;
    reader_object(reader, &objective_type, item, objective);
    if (reader->source->problems.count == before && (objective->share <= 0 || objective->share >= 1)) {
        reader_fail(reader, json_get(item, "share"),
                    objective->share > 0 ? "at 100%%, the error budget is zero; expected less than 100%%"
                                         : "at 0%%, every operation may fail; expected more than 0%%");
    }
    reader_leave(reader, mark);
}
