/* Write-back: a write is acknowledged at once, and goes to the store later, together with others. Of several writes
 * to a key in the meantime, only the last one is sent. Values that the store does not have yet are lost when the
 * node crashes, unless other nodes have copies (write_back_replicas.c).
 *
 * The write is sent on behalf of its client. Until the store has acknowledged it, no newer write of that key is
 * sent, so that the two cannot arrive in the wrong order. */
#include "models/ext/cache/cache.h"

#include <assert.h>

struct dirty {
    uint64_t key;
    struct request newest, sent;
    bool has_sent; /* the store may have `sent`, or may still get it: no newer value is sent before its reply */
    bool is_repeated;
    bool is_from_copy; /* the store may have had a newer value before the node crashed */
};

const struct request *cache_find_dirty(const struct cache *cache, uint64_t key) {
    const struct dirty *dirty = node_table_find(&cache->dirty, key);
    return dirty != NULL ? &dirty->newest : NULL;
}

/* A write supersedes the loads in progress, because they return an older value. */
static void overtake_loads(struct node *node, struct cache *cache, const struct request *write) {
    struct cache_key *key = node_table_find(&cache->keys, write->key);
    cache_drop(node, cache, write->key);
    if (key != NULL) {
        cache_outdate(key);
        cache_answer_waiting(node, key, write->value, write->value_bytes);
        cache_go_on(node, cache, key);
    }
}

static void make_dirty(struct node *node, struct cache *cache, const struct request *write, bool is_from_copy) {
    const struct cache_params *params = node_params(node);
    assert(cache_owner(node, write->key) == node_self(node));
    struct dirty *dirty = node_table_add(node, &cache->dirty, write->key, sizeof *dirty);
    dirty->newest = *write;
    dirty->is_from_copy = is_from_copy;
    if (!node_is_armed(node, CACHE_TIMER_FLUSH)) {
        node_arm_periodic(node, CACHE_TIMER_FLUSH, params->flush_every);
    }
}

void cache_take_back(struct node *node, struct cache *cache, const struct request *write) {
    make_dirty(node, cache, write, true);
}

void cache_write_back(struct node *node, struct cache *cache, const struct request *request) {
    assert(cache->unheard == 0); /* a copy that is taken back later would replace this write */
    struct client_session *session = node_table_add(node, &cache->sessions, request->session, sizeof *session);
    int64_t value;
    session_settle(session, request->settled);
    enum session_answer answer = session_find(session, request->sequence, &value);
    if (answer == SESSION_NEW) {
        make_dirty(node, cache, request, false);
        session_keep(node, session, request->sequence, 0);
        overtake_loads(node, cache, request);
    }
    if (answer == SESSION_NEW && cache_copies(node)) {
        cache_copy(node, cache, request);
        return;
    }
    node_reply(node, request,
               (struct reply){.status = answer == SESSION_FORGOTTEN ? REPLY_UNKNOWN : REPLY_OK, .hint = NODE_NONE});
}

static void send(struct node *node, struct cache *cache, const struct dirty *dirty) {
    cache_ask_store(node, cache,
                    (struct cache_ask){.job = CACHE_JOB_FLUSH, .request = dirty->sent, .is_answered = true});
}

/* Repeats writes that the store did not accept. */
static void flush_again(struct node *node, struct cache *cache) {
    uint64_t key;
    while (retry_take(node, &cache->unflushed, &key)) {
        struct dirty *dirty = node_table_find(&cache->dirty, key);
        assert(dirty->has_sent && !dirty->is_repeated); /* one write of a key is in flight at a time */
        dirty->is_repeated = true;
        send(node, cache, dirty);
    }
}

void cache_flush(struct node *node, struct cache *cache) {
    const struct cache_params *params = node_params(node);
    int64_t left = params->batch;
    for (uint32_t i = 0; i < cache->dirty.count && left > 0; i++) {
        struct dirty *dirty = (struct dirty *)cache->dirty.entries + i;
        if (!dirty->has_sent) {
            dirty->sent = dirty->newest;
            dirty->has_sent = true;
            send(node, cache, dirty);
            left--;
        }
    }
    flush_again(node, cache);
    assert(cache->unflushed.count + cache->unflushed.in_flight <= cache->dirty.count);
    cache_copy_again(node, cache);
    if (cache->dirty.count > 0 || cache->unheard != 0) {
        node_arm(node, CACHE_TIMER_FLUSH, params->flush_every);
    }
}

void cache_end_flush(struct node *node, struct cache *cache, const struct cache_ask *ask, const struct reply *reply) {
    struct dirty *dirty = node_table_find(&cache->dirty, ask->request.key);
    assert(dirty->has_sent);
    assert(dirty->sent.session == ask->request.session && dirty->sent.sequence == ask->request.sequence);
    if (dirty->is_repeated) {
        dirty->is_repeated = false;
        retry_end(node, &cache->unflushed, reply->status == REPLY_OK);
    }
    if (reply->status != REPLY_OK) {
        retry_add(node, &cache->unflushed, dirty->key, 0);
        return;
    }
    dirty->has_sent = false;
    bool is_newest = dirty->newest.session == ask->request.session && dirty->newest.sequence == ask->request.sequence;
    bool is_from_copy = dirty->is_from_copy;
    if (is_newest) {
        struct reply found = {.value = ask->request.value, .value_bytes = ask->request.value_bytes};
        node_table_remove(node, &cache->dirty, dirty);
        cache_forget_copies(node, cache, &ask->request);
        if (!is_from_copy) {
            cache_hold(node, cache, ask->request.key, &found, 0);
        }
    }
    flush_again(node, cache);
}
