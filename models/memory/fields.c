/* What transcripts and pictures show of the messages and of the log. */
#include "models/memory/memory.h"

const struct model_field memory_change_fields[] = {
    FIELD(struct memory_change, offset),
    FIELD_AS(struct memory_change, kind, .form = FORM_OPERATION, .label = ""),
    KEY_FIELD(struct memory_change, key),
    FIELD(struct memory_change, value),
    {0},
};

static const struct model_field line_fields[] = {
    FIELD_AS(struct memory_line, home, .label = "shard"),
    FIELD_AS(struct memory_line, primary, .form = FORM_PEER),
    FIELD(struct memory_line, epoch),
    FIELD(struct memory_line, offset),
    {0},
};

static const struct model_field heartbeat_fields[] = {
    TERM_FIELD(struct memory_heartbeat, epoch),
    TAIL_FIELD(struct memory_heartbeat, lines, count, .form = FORM_STRUCT, .fields = line_fields, .label = "shards"),
    {0},
};

static const struct model_field changes_fields[] = {
    TERM_FIELD(struct memory_changes, epoch),
    FIELD_AS(struct memory_changes, home, .label = "shard"),
    TAIL_FIELD(struct memory_changes, changes, count, .form = FORM_STRUCT, .fields = memory_change_fields),
    {0},
};

static const struct model_field ack_fields[] = {
    FIELD_AS(struct memory_ack, home, .label = "shard"),
    FIELD(struct memory_ack, offset),
    {0},
};

static const struct model_field image_fields[] = {
    TERM_FIELD(struct memory_image, epoch),
    FIELD_AS(struct memory_image, home, .label = "shard"),
    FIELD(struct memory_image, offset),
    {0},
};

static const struct model_field vote_fields[] = {
    TERM_FIELD(struct memory_vote, epoch),
    FIELD_AS(struct memory_vote, home, .label = "shard"),
    FIELD(struct memory_vote, primary_epoch),
    {0},
};

const struct model_layout memory_layouts[] = {
    {LAYOUT_MESSAGE, MEMORY_HEARTBEAT, heartbeat_fields, NULL},
    {LAYOUT_MESSAGE, MEMORY_CHANGES, changes_fields, NULL},
    {LAYOUT_MESSAGE, MEMORY_ACK, ack_fields, NULL},
    {LAYOUT_MESSAGE, MEMORY_IMAGE, image_fields, NULL},
    {LAYOUT_MESSAGE, MEMORY_VOTE, vote_fields, NULL},
    {LAYOUT_MESSAGE, MEMORY_VOTE_REPLY, vote_fields, NULL},
    {LAYOUT_LOG, 0, memory_record_fields, NULL},
    {.kind = LAYOUT_FACTS,
     .fields = FACT_WORDS("shards served", "keys", "expired keys", "evicted keys", "changes in the log", "epoch",
                          "reaches a majority", "changes", "pending operations")},
    {0},
};
