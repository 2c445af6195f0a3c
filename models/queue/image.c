/* The whole replicated state of a broker in one block: its tables, unchanged, followed by the clients' sessions. */
#include "models/queue/broker.h"

#include <assert.h>
#include <string.h>

static const size_t entry_bytes[MQ_TABLES] = {
    [MQ_MESSAGES] = sizeof(struct mq_message), [MQ_QUEUES] = sizeof(struct mq_queue),
    [MQ_POLLS] = sizeof(struct mq_poll),       [MQ_ORDERS] = sizeof(struct mq_order),
    [MQ_HELD] = sizeof(struct mq_count),       [MQ_KEPT] = sizeof(struct mq_count),
};

enum { HEAD_WORDS = 2 + MQ_TABLES }; /* time, last id, and the number of entries in each table */

static uint64_t checksum_of(const struct mq_image *image) {
    uint64_t hash = probe_hash(probe_hash(0, image->index), image->index_term);
    hash = probe_hash(probe_hash(hash, image->chain), image->value_bytes);
    for (uint64_t i = 0; i < image->word_count; i++) {
        hash = probe_hash(hash, image->words[i]);
    }
    return hash;
}

void mq_seal(struct mq_image *image) {
    image->checksum = checksum_of(image);
}

size_t mq_image_bytes(const struct mq_image *image) {
    return sizeof *image + image->word_count * sizeof image->words[0];
}

static uint64_t sum_of(const struct node_table *counts) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < counts->count; i++) {
        sum += ((const struct mq_count *)counts->entries)[i].count;
    }
    return sum;
}

static uint64_t count_under_way(const struct node_table *queues) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < queues->count; i++) {
        count += ((const struct mq_queue *)queues->entries)[i].under_way.count;
    }
    return count;
}

struct mq_image *mq_save(struct node *node, const struct mq_broker *broker) {
    assert(sum_of(&broker->tables[MQ_KEPT]) == broker->tables[MQ_MESSAGES].count);
    assert(sum_of(&broker->tables[MQ_HELD]) == count_under_way(&broker->tables[MQ_QUEUES]));
    size_t client_bytes, words = HEAD_WORDS;
    uint64_t value_bytes;
    void *clients = stored_state_save(node, &broker->clients, &client_bytes, &value_bytes);
    for (uint32_t i = 0; i < MQ_TABLES; i++) {
        words += broker->tables[i].count * entry_bytes[i] / sizeof(uint64_t);
    }
    words += client_bytes / sizeof(uint64_t);
    struct mq_image *image = node_alloc(node, sizeof *image + words * sizeof image->words[0]);
    image->word_count = words;
    uint64_t *at = image->words;
    *at++ = (uint64_t)broker->time;
    *at++ = broker->last_id;
    for (uint32_t i = 0; i < MQ_TABLES; i++) {
        *at++ = broker->tables[i].count;
    }
    for (uint32_t i = 0; i < MQ_TABLES; i++) {
        size_t bytes = broker->tables[i].count * entry_bytes[i];
        if (bytes > 0) {
            memcpy(at, broker->tables[i].entries, bytes);
        }
        at += bytes / sizeof *at;
    }
    assert((char *)at + client_bytes == (char *)image + mq_image_bytes(image));
    memcpy(at, clients, client_bytes);
    node_free(node, clients);
    const struct mq_message *messages = broker->tables[MQ_MESSAGES].entries;
    for (uint32_t i = 0; i < broker->tables[MQ_MESSAGES].count; i++) {
        image->value_bytes += messages[i].value_bytes;
    }
    return image;
}

/* Undetected disk corruption may have changed any word. */
static bool is_sound(const struct mq_image *image, size_t bytes) {
    return image != NULL && bytes >= sizeof *image + HEAD_WORDS * sizeof(uint64_t) &&
           image->word_count == (bytes - sizeof *image) / sizeof(uint64_t) && image->checksum == checksum_of(image);
}

bool mq_load(struct node *node, struct mq_broker *broker, const struct mq_image *image, size_t bytes) {
    if (!is_sound(image, bytes)) {
        return false;
    }
    const uint64_t *counts = image->words + 2, *at = image->words + HEAD_WORDS;
    broker->time = (sim_time)image->words[0];
    broker->last_id = image->words[1];
    for (uint32_t i = 0; i < MQ_TABLES; i++) {
        node_table_clear(node, &broker->tables[i]);
        for (uint64_t k = 0; k < counts[i]; k++) {
            memcpy(node_table_add(node, &broker->tables[i], *at, entry_bytes[i]), at, entry_bytes[i]);
            at += entry_bytes[i] / sizeof *at;
        }
    }
    size_t left = (size_t)(image->words + image->word_count - at) * sizeof *at;
    return stored_state_load(node, &broker->clients, at, left);
}
