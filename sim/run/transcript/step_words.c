#include "sim/run/transcript/step_words.h"

#include "sim/run/words/names.h"

enum { MOST_WRITES = 4, MOST_MESSAGES = 8, MOST_RECEIVERS = 8 }; /* of a step, or a line; the others are counted */

void step_add_actor(const struct step_style *style, node_id node, struct text *out) {
    const char *name = node != NODE_NONE ? cluster_name(style->run->cluster, node) : "fault";
    names_add(style->run, name, false, out);
}

bool step_is_idle(const struct run_step *step) {
    const bool has_effect = step->changes.length + step->notes.length + step->write_count + step->send_count > 0;
    return !has_effect &&
           (step->kind == RUN_STEP_OTHER || step->kind == RUN_STEP_OPERATOR || text_is_same(step->input.bytes, "sync"));
}

bool step_send_is_lost(const struct run_send *send) {
    return send->packet == NULL && send->arrivals == 0;
}

/* ---- Writes ---- */

static bool ends_alike(const struct run_write *a, const struct run_write *b) {
    return a->fate == b->fate && a->ended == b->ended;
}

static void add_write_fate(const struct step_style *style, const struct run_write *write, struct text *out) {
    if (write->fate == WRITE_FAILED) {
        text_add(out, "; that fails");
    } else if (write->fate == WRITE_LOST) {
        text_add(out, "; lost in the crash");
    } else if (style->has_fates && write->fate == WRITE_DURABLE) {
        text_add(out, "; durable at %.6f s", (double)write->ended / 1e9);
    } else if (style->has_fates) {
        text_add(out, "; not durable yet");
    }
    text_add(out, "\n");
}

/* Writes that end together share a line. */
static void add_writes(const struct step_style *style, const struct run_step *step, struct text *out) {
    for (uint32_t first = 0, end = 0; first < step->write_count; first = end) {
        for (; end < step->write_count && ends_alike(&step->writes[first], &step->writes[end]); end++) {
            if (end - first < MOST_WRITES) {
                text_add(out, "%s%s", end > first ? ", " : "", step->writes[end].words);
            }
        }
        if (end - first > MOST_WRITES) {
            text_add(out, ", and %u more", end - first - MOST_WRITES);
        }
        add_write_fate(style, &step->writes[first], out);
    }
}

/* ---- Messages ---- */

const char *step_hindrance_words(enum hindrance hindrance) {
    static const char *const reasons[] = {[HINDRANCE_NONE] = "dropped",
                                          [HINDRANCE_FAULT] = "a fault",
                                          [HINDRANCE_LOSS] = "by chance",
                                          [HINDRANCE_CLOSED] = "closed connection",
                                          [HINDRANCE_FAILED_WRITE] = "the write failed",
                                          [HINDRANCE_SENDER_CRASH] = "the sender crashed",
                                          [HINDRANCE_RECEIVER_DOWN] = "down",
                                          [HINDRANCE_REPLACED] = "replaced",
                                          [HINDRANCE_RECEIVER_CRASH] = "the receiver crashed",
                                          [HINDRANCE_FULL_QUEUE] = "full queue",
                                          [HINDRANCE_CANCELLED] = "cancelled",
                                          [HINDRANCE_MACHINE] = ""};
    return reasons[hindrance];
}

/* The reader of a brief step may not know the scenario's faults. */
static struct phrase reason_of(const struct step_style *style, const struct run_send *send) {
    if (send->fault != NULL) {
        return phrase_of(style->is_brief ? "the fault \"%s\"" : "%s", send->fault);
    }
    const bool says_who = style->is_brief && send->hindrance == HINDRANCE_RECEIVER_DOWN;
    return phrase_of("%s%s", says_who ? "the receiver is " : "", step_hindrance_words(send->hindrance));
}

static struct phrase fate_of_send(const struct step_style *style, const struct run_send *send) {
    if (send->arrivals > 1) {
        return phrase_of(" (arrives %u times)", send->arrivals);
    }
    if (send->hindrance == HINDRANCE_MACHINE) {
        return phrase_of(" (its machine takes it)");
    }
    if (step_send_is_lost(send)) {
        return phrase_of(" (%s: %s)", send->left < 0 ? "never sent" : "lost", reason_of(style, send).text);
    }
    if (send->hindrance != HINDRANCE_NONE && send->arrivals == 1) {
        return phrase_of(" (held up until %.6f s: %s)", (double)send->arrived / 1e9, reason_of(style, send).text);
    }
    if (send->hindrance != HINDRANCE_NONE) {
        return phrase_of(" (held up: %s)", reason_of(style, send).text);
    }
    return phrase_of("%s", send->arrivals == 0 && style->has_fates ? " (still on its way)" : "");
}

static bool is_same_message(const struct run_send *a, const struct run_send *b) {
    return a->waits == b->waits && text_is_same(a->words, b->words);
}

/* The receivers from `first` on that have this fate, without a bracket after them. */
static void add_receivers(const struct step_style *style, const struct run_step *step, uint32_t first, uint32_t end,
                          const char *fate, struct text *out) {
    node_id named[MOST_RECEIVERS];
    uint32_t count = 0;
    for (uint32_t i = first; i < end; i++) {
        if (text_is_same(fate_of_send(style, &step->sends[i]).text, fate) && count++ < MOST_RECEIVERS) {
            named[count - 1] = step->sends[i].to;
        }
    }
    for (uint32_t i = 0; i < count && i < MOST_RECEIVERS; i++) {
        text_add(out, "%s%s",
                 i == 0           ? ""
                 : i + 1 == count ? " and "
                                  : ", ",
                 named[i] == step->node ? "itself" : cluster_name(style->run->cluster, named[i]));
    }
    if (count > MOST_RECEIVERS) {
        text_add(out, " and %u more", count - MOST_RECEIVERS);
    }
}

/* One message to its receivers, grouped by their fates. */
static void add_message_line(const struct step_style *style, const struct run_step *step, uint32_t first, uint32_t end,
                             struct text *out) {
    struct phrase told[MOST_RECEIVERS];
    uint32_t told_count = 0;
    text_add(out, "%ssends %s", step->sends[first].waits ? "after the sync, " : "", step->sends[first].words);
    for (uint32_t i = first; i < end && told_count < MOST_RECEIVERS; i++) {
        told[told_count] = fate_of_send(style, &step->sends[i]);
        uint32_t same = 0;
        while (!text_is_same(told[same].text, told[told_count].text)) {
            same++;
        }
        if (same == told_count) {
            text_add(out, "%s", told_count++ == 0 ? " to " : ", and to ");
            add_receivers(style, step, i, end, told[same].text, out);
            text_add(out, "%s", told[same].text);
        }
    }
    text_add(out, "\n");
}

/* Beyond the limit, only messages that are lost get a line. */
static void add_sends(const struct step_style *style, const struct run_step *step, struct text *out) {
    uint32_t lines = 0, left_out = 0;
    for (uint32_t first = 0, end = 0; first < step->send_count; first = end) {
        bool has_loss = false;
        for (; end < step->send_count && is_same_message(&step->sends[first], &step->sends[end]); end++) {
            has_loss = has_loss || step_send_is_lost(&step->sends[end]);
        }
        if (style->is_brief && lines++ >= MOST_MESSAGES && !has_loss) {
            left_out += end - first;
        } else {
            add_message_line(style, step, first, end, out);
        }
    }
    if (left_out > 0) {
        text_add(out, "sends %u more message%s\n", left_out, left_out == 1 ? "" : "s");
    }
}

void step_add_lines(const struct step_style *style, const struct run_step *step, struct text *out) {
    struct text lines = {0};
    text_add(&lines, "%s", step->input.bytes);
    if (step->from != NODE_NONE) {
        text_add(&lines, " from %s",
                 step->from == step->node ? "itself" : cluster_name(style->run->cluster, step->from));
    }
    if (step->attempt > 1) {
        text_add(&lines, " (attempt %u)", step->attempt);
    }
    text_add(&lines, "\n");
    if (step->changes.length > 0) {
        text_add(&lines, "%s\n", step->changes.bytes);
    }
    add_writes(style, step, &lines);
    add_sends(style, step, &lines);
    names_add(style->run, lines.bytes, style->is_brief, out);
    if (step->notes.length > 0) {
        names_add(style->run, step->notes.bytes, style->is_brief, out);
    }
    text_free(&lines);
}
