/* Messages of queues and topics: how many wait, and how long each took until it was processed. */
#include "viz/charts/messages/messages.h"

#include "sim/base/memory.h"
#include "viz/charts/chart.h"
#include "viz/charts/charts.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_LINES = 6 }; /* number of consumer groups with their own line */

/* Always reports "unknown": only the system knows which messages it still holds, and the facts do not record that. */
static bool is_held(const void *context, uint32_t system, uint64_t topic, uint64_t group, int64_t message,
                    bool *is_known) {
    (void)context, (void)system, (void)topic, (void)group, (void)message;
    *is_known = false;
    return false;
}

struct messages messages_of_facts(const struct facts *facts) {
    struct history history = {.operations = (struct operation *)facts->operations, .count = facts->operation_count};
    struct measures_config config = {0};
    struct evidence evidence = {.history = &history, .config = &config};
    return messages_trace(&evidence, &(struct message_holders){.has = is_held});
}

sim_time message_age(const struct facts *facts, const struct message_fate *fate) {
    sim_time until = fate->handled > 0 ? facts->operations[fate->at].completed : facts->duration;
    return until - facts->operations[fate->sent].invoked;
}

/* ---- Waiting messages ---- */

static void add_change(double *changes, struct slices slices, sim_time at, double change) {
    double slice = fact_seconds(at) / slices.seconds;
    changes[slice < slices.count ? (uint32_t)slice : slices.count - 1] += change;
}

/*
 * Counts, at the end of each slice, the messages that were acknowledged to their sender but not yet handled by the
 * group.
 */
static double *count_waiting(const struct facts *facts, const struct messages *messages, uint32_t group,
                             struct slices slices) {
    double *waiting = memory_new(slices.count, sizeof *waiting), sum = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        const struct operation *sent = &facts->operations[fate->sent];
        if (fate->group == group && sent->outcome == OUTCOME_OK) {
            sim_time handled = fate->handled > 0 ? facts->operations[fate->at].completed : SIM_NEVER;
            add_change(waiting, slices, sent->completed < handled ? sent->completed : handled, 1);
            if (handled != SIM_NEVER) {
                add_change(waiting, slices, handled, -1);
            }
        }
    }
    for (uint32_t i = 0; i < slices.count; i++) {
        sum += waiting[i];
        waiting[i] = sum;
    }
    return waiting;
}

static void draw_waiting(struct canvas *canvas, struct rect area, const struct facts *facts,
                         const struct messages *messages) {
    uint32_t lines = messages->group_count < MOST_LINES ? messages->group_count : MOST_LINES;
    struct slices slices = slices_of(fact_seconds(facts->duration), area.width / 3);
    struct end_label labels[MOST_LINES];
    double *waiting[MOST_LINES], most = 0;
    char note[80] = "acknowledged, but not handled yet";
    for (uint32_t g = 0; g < lines; g++) {
        const struct message_group *group = &messages->groups[g];
        waiting[g] = count_waiting(facts, messages, g, slices);
        labels[g].ink = ink_of_series(g);
        snprintf(labels[g].text, sizeof labels[g].text, "topic %llu, group %llu", (unsigned long long)group->topic,
                 (unsigned long long)group->number);
        for (uint32_t i = 0; i < slices.count; i++) {
            most = fmax(most, waiting[g][i]);
        }
    }
    if (lines < messages->group_count) {
        snprintf(note, sizeof note, "of %u of %u groups, not handled yet", lines, messages->group_count);
    }
    struct chart_frame frame = {
        .title = "Waiting messages",
        .note = note,
        .x = axis_exact(UNIT_SECONDS, "time", 0, fact_seconds(facts->duration)),
        .y = axis_from_zero(UNIT_COUNT, "messages", fmax(most, 1)),
        .end_room = lines > 1 ? chart_end_room(canvas, labels, lines) : 0,
        .faults = facts,
    };
    struct chart chart = chart_begin(canvas, area, &frame);
    for (uint32_t g = 0; g < lines; g++) {
        labels[g].y = chart_slices(&chart, slices, waiting[g], pen_line(labels[g].ink, 1.5));
        free(waiting[g]);
    }
    if (lines > 1) {
        chart_end_labels(&chart, labels, lines);
    }
}

/* ---- Delivery times ---- */

/*
 * A message that was never handled counts with its age at the end of the run. Otherwise a backlog that never drains
 * would be invisible.
 */
static struct sample *take_deliveries(const struct facts *facts, const struct messages *messages, size_t *count) {
    struct sample *samples = memory_new(messages->count + 1, sizeof *samples);
    *count = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        const struct operation *sent = &facts->operations[fate->sent];
        if (fate->handled > 0 || sent->outcome == OUTCOME_OK) {
            double took = fact_seconds(message_age(facts, fate));
            samples[(*count)++] = (struct sample){fact_seconds(sent->invoked), fmax(took, 1e-9)};
        }
    }
    return samples;
}

static void describe(const struct facts *facts, const struct messages *messages, char *note, size_t size) {
    uint32_t sent = 0, left = 0, doubled = 0, late = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        bool is_sure = facts->operations[fate->sent].outcome == OUTCOME_OK;
        sent += is_sure;
        left += is_sure && fate->handled == 0;
        doubled += fate->handled > 1;
        late += fate->is_late;
    }
    snprintf(note, size, "of %u messages, %u were not handled by the end, %u more than once, and %u out of order", sent,
             left, doubled, late);
}

static void draw_deliveries(struct canvas *canvas, struct rect area, const struct facts *facts,
                            const struct messages *messages) {
    size_t count;
    struct sample *samples = take_deliveries(facts, messages, &count);
    if (count == 0) {
        chart_empty(canvas, area, "Time from sending to processing", "no message was handled");
        free(samples);
        return;
    }
    double least = INFINITY, most = 0;
    for (size_t i = 0; i < count; i++) {
        least = fmin(least, samples[i].value);
        most = fmax(most, samples[i].value);
    }
    char note[160];
    describe(facts, messages, note, sizeof note);
    struct chart_frame frame = {
        .title = "Time from sending to processing",
        .note = note,
        .x = axis_exact(UNIT_SECONDS, "time when the message was sent", 0, fact_seconds(facts->duration)),
        .y = axis_log(UNIT_SECONDS, "median, and range from fastest to slowest", least, most),
        .faults = facts,
    };
    struct chart chart = chart_begin(canvas, area, &frame);
    enum { MOST_COLUMNS = 400 };
    uint32_t columns = (uint32_t)fmin(fmax(chart.plot.width / 4, 1), MOST_COLUMNS);
    struct column *reduced = reduce_samples(samples, count, 0, fact_seconds(facts->duration), columns);
    struct fact_point low[MOST_COLUMNS], high[MOST_COLUMNS], middle[MOST_COLUMNS];
    for (uint32_t c = 0; c < columns; c++) {
        double at = (c + 0.5) * fact_seconds(facts->duration) / columns;
        bool has_any = reduced[c].count > 0;
        low[c] = (struct fact_point){at, has_any ? reduced[c].least : (double)NAN};
        high[c] = (struct fact_point){at, has_any ? reduced[c].most : (double)NAN};
        middle[c] = (struct fact_point){at, has_any ? reduced[c].p50 : (double)NAN};
    }
    chart_band(&chart, low, high, columns, INK_BLUE);
    chart_curve(&chart, middle, columns, pen_line(INK_BLUE, 1.5));
    free(reduced);
    free(samples);
}

void messages_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    struct messages messages = messages_of_facts(facts);
    double height = (area.height - 16) / 2;
    if (messages.count == 0) {
        chart_empty(canvas, area, "Messages",
                    facts->has_services ? "not drawn for services: see the metric backlog.max of a topic"
                                        : "no messages were sent to consumers");
    } else {
        draw_waiting(canvas, (struct rect){area.x, area.y, area.width, height}, facts, &messages);
        draw_deliveries(canvas, (struct rect){area.x, area.y + height + 16, area.width, height}, facts, &messages);
    }
    messages_free(&messages);
}

bool messages_are_there(const struct facts *facts) {
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        if (facts->operations[i].kind == OP_RECEIVE) {
            return true;
        }
    }
    return false;
}
