#include "sim/caller/node_calls.h"

#include "sim/base/hash.h"
#include "sim/machine/operation.h"

#include <assert.h>

/* An index of a node's calls to one dependency, by the request on whose behalf they were made. It is built when the
 * first request is cancelled. Calls that have ended stay in it until it is full; then it is rebuilt from the open
 * calls. */
struct call_index {
    struct indexed_call {
        uint32_t slot, serial;
        uint32_t next; /* the next newer call in the bucket, plus 1; 0: none */
    } * calls;
    struct bucket {
        uint32_t first, last; /* places in `calls`, plus 1; 0: none */
    } * buckets;
    uint32_t count, capacity; /* `capacity` is also the number of buckets: a power of two, or 0 */
};

/* A node and one of its dependencies. */
struct user {
    struct caller caller;
    struct limits limits;
    struct node_call_counts counts;
    struct call_index index;
    /* These identify the calls that the node has made for its own work since it last started. */
    uint64_t session, sequence;
    uint32_t used; /* the dependency that the node calls for this one, which differs with a system for each region */
};

struct node_calls {
    struct calls *calls;
    struct call_owner owner;
    struct user **users; /* by node: an array with one element per dependency; NULL: the node has no dependencies */
    uint32_t serial;
    struct node_call_watcher watcher;
};

/* The timeout if neither the scenario nor a client sets one. */
static const sim_time own_patience = SIM_SECOND;
/* The same with "pass_deadline": false. Such a caller has no timeout, but a lost call has to end some time. */
static const sim_time endless_patience = 3600 * SIM_SECOND;

static struct user *user_of(struct caller *caller) { /* `caller` is its first member */
    return (struct user *)(void *)caller;
}

static struct node_calls *asker_of(const struct node *node) {
    return cluster_call_hooks_of(node)->context;
}

/* ---- Callers ---- */

static void init_user(struct node_calls *node_calls, node_id node, uint32_t use) {
    const struct cluster *cluster = calls_cluster(node_calls->calls);
    const struct system_config *system = cluster_system(cluster, cluster_system_of(cluster, node));
    const struct use_config *config = &system->uses[use];
    struct user *user = &node_calls->users[node][use];
    if (config->policy == NULL) {
        return;
    }
    user->used = config->by_node != NULL ? config->by_node[node - system->first_node] : use;
    limits_init(&user->limits, world_state(cluster_world(cluster)), config->policy);
    /* The draw counters are kept, so that a restart does not repeat the same draws. */
    uint64_t draws[2] = {user->caller.route_draws, user->caller.backoffs};
    user->caller = (struct caller){.owner = &node_calls->owner, .limits = &user->limits};
    caller_init(&user->caller, cluster, config->policy, config->system, node, node - system->first_node);
    user->caller.route_key = hash_add(user->caller.route_key, use);
    user->caller.backoff_key = hash_add(user->caller.backoff_key, use);
    user->caller.route_draws = draws[0];
    user->caller.backoffs = draws[1];
    uint64_t name = hash_add(hash_text(cluster_name(cluster, node)), use);
    user->session = hash_add(name, cluster_boots(cluster, node)) | UINT64_C(1) << 63;
    user->sequence = 0;
}

static void restart(struct node_calls *node_calls, node_id node) {
    const struct cluster *cluster = calls_cluster(node_calls->calls);
    const struct system_config *system = cluster_system(cluster, cluster_system_of(cluster, node));
    for (uint32_t i = 0; node_calls->users[node] != NULL && i < system->use_count; i++) {
        struct user *user = &node_calls->users[node][i];
        if (system->uses[i].policy != NULL) {
            while (user->caller.oldest != UINT32_MAX) {
                call_forget(node_calls->calls, user->caller.oldest);
            }
            init_user(node_calls, node, i);
        }
    }
}

/* ---- Index of calls by request ---- */

static uint64_t count_open(const struct node_calls *node_calls, const struct user *user) {
    uint64_t open = 0;
    uint32_t slot = user->caller.policy != NULL ? user->caller.oldest : UINT32_MAX;
    for (; slot != UINT32_MAX; slot = calls_at(node_calls->calls, slot)->next) {
        open++;
    }
    return open;
}

static struct bucket *bucket_of(const struct call_index *index, node_id from, uint64_t request) {
    return &index->buckets[hash_add(hash_mix(from), request) & (index->capacity - 1)];
}

static void index_call(struct call_index *index, uint32_t slot, const struct call *call) {
    struct bucket *bucket = bucket_of(index, call->request.from, call->request.call);
    index->calls[index->count++] = (struct indexed_call){slot, call->index, 0};
    *(bucket->last == 0 ? &bucket->first : &index->calls[bucket->last - 1].next) = index->count;
    bucket->last = index->count;
}

/* Leaves as much spare room as there are open calls, so that rebuilding takes amortised constant time per call. */
static void build_index(const struct node_calls *node_calls, struct user *user) {
    struct arena *arena = world_state(cluster_world(calls_cluster(node_calls->calls)));
    struct call_index *index = &user->index;
    arena_free(arena, index->calls, index->capacity * sizeof *index->calls);
    arena_free(arena, index->buckets, index->capacity * sizeof *index->buckets);
    *index = (struct call_index){.capacity = 16};
    for (uint64_t open = count_open(node_calls, user); index->capacity < 2 * open;) {
        index->capacity *= 2;
    }
    index->calls = arena_alloc(arena, index->capacity * sizeof *index->calls);
    index->buckets = arena_alloc(arena, index->capacity * sizeof *index->buckets);
    for (uint32_t slot = user->caller.oldest; slot != UINT32_MAX; slot = calls_at(node_calls->calls, slot)->next) {
        index_call(index, slot, calls_at(node_calls->calls, slot));
    }
}

/* Oldest first. */
static void end_calls_for(const struct node_calls *node_calls, struct user *user, node_id from, uint64_t request) {
    const struct call_index *index = &user->index;
    if (index->capacity == 0) {
        build_index(node_calls, user);
    }
    for (uint32_t place = bucket_of(index, from, request)->first; place != 0; place = index->calls[place - 1].next) {
        const struct indexed_call *indexed = &index->calls[place - 1];
        const struct call *call = calls_at(node_calls->calls, indexed->slot);
        if (call_is_open(call) && call->caller == &user->caller && call->index == indexed->serial &&
            call->request.from == from && call->request.call == request) {
            call_end_soon(node_calls->calls, indexed->slot);
        }
    }
}

/* ---- Events of the machine ---- */

static void on_boot(void *context, node_id node) {
    restart(context, node);
}

static void on_answer(void *context, node_id node, const struct reply *reply) {
    const struct node_calls *node_calls = context;
    call_answered(node_calls->calls, node, reply);
}

static void on_woken(void *context, node_id node, uint64_t name) {
    const struct node_calls *node_calls = context;
    call_act(node_calls->calls, node, name);
}

/* The request was cancelled: ends all calls that the node makes on behalf of it. */
static void on_cancel(void *context, node_id node, node_id from, uint64_t request) {
    const struct node_calls *node_calls = context;
    const struct cluster *cluster = calls_cluster(node_calls->calls);
    const struct system_config *system = cluster_system(cluster, cluster_system_of(cluster, node));
    for (uint32_t i = 0; node_calls->users[node] != NULL && i < system->use_count; i++) {
        if (system->uses[i].policy != NULL) {
            end_calls_for(node_calls, &node_calls->users[node][i], from, request);
        }
    }
}

/* ---- Hashes for exploring every order of events ---- */

static uint64_t digest(void *context, node_id node) {
    const struct node_calls *node_calls = context;
    const struct cluster *cluster = calls_cluster(node_calls->calls);
    const struct system_config *system = cluster_system(cluster, cluster_system_of(cluster, node));
    uint64_t hash = 0;
    for (uint32_t i = 0; node_calls->users[node] != NULL && i < system->use_count; i++) {
        bool is_used = system->uses[i].policy != NULL;
        hash = hash_add(hash, is_used ? caller_digest(node_calls->calls, &node_calls->users[node][i].caller) : 0);
    }
    return hash;
}

static uint64_t digest_call(void *context, node_id node, uint64_t name) {
    const struct node_calls *node_calls = context;
    uint32_t slot = call_find(node_calls->calls, node, name);
    if (slot == UINT32_MAX) {
        return 0;
    }
    bool is_newest = call_name(node_calls->calls, slot) == name;
    const struct call *call = calls_at(node_calls->calls, slot);
    /* A client's own digest already covers its calls, so the reply only needs to identify the call. */
    bool is_client = node >= cluster_node_count(calls_cluster(node_calls->calls));
    return hash_add(is_client ? call->request.sequence : call_digest(call), is_newest) | 1;
}

/* ---- Callbacks of calls ---- */

static void wake(void *context, node_id node, uint64_t name) {
    const struct node_calls *node_calls = context;
    cluster_wake(calls_cluster(node_calls->calls), node, name);
}

static void count(struct node_call_counts *counts, const struct call *call, enum reply_status status) {
    counts->calls++;
    counts->attempts += call->attempts;
    counts->changes += operation_changes(call->request.kind, call->request.expected);
    counts->failed += status == REPLY_FAIL;
    counts->unknown += status == REPLY_UNKNOWN;
    counts->unasked += call->attempts == 0;
}

static void on_end(void *context, const struct call *call, const struct reply *reply) {
    const struct node_calls *node_calls = context;
    count(&user_of(call->caller)->counts, call, reply->status);
    if (node_calls->watcher.ended != nullptr) {
        node_calls->watcher.ended(node_calls->watcher.context, call->index,
                                  call->attempts > 1 && (call->may_be_done || call->is_hedged), reply);
    }
    struct reply answer = *reply;
    struct request request = call->request;
    answer.call = call->tag;
    answer.failed = call->failed != NODE_NONE ? 1 + call->failed : 0;
    answer.request = &request;
    cluster_answer(calls_cluster(node_calls->calls), call->caller->endpoint, &answer);
}

/* ---- Building ---- */

void node_calls_new(struct calls *calls) {
    struct cluster *cluster = calls_cluster(calls);
    struct arena *arena = world_state(cluster_world(cluster));
    struct node_calls *node_calls = arena_alloc(arena, sizeof *node_calls);
    uint32_t nodes = cluster_node_count(cluster);
    node_calls->calls = calls;
    node_calls->owner = (struct call_owner){.context = node_calls, .ended = on_end, .wake = wake};
    node_calls->users = arena_alloc(arena, nodes * sizeof *node_calls->users);
    for (node_id node = 0; node < nodes; node++) {
        const struct system_config *system = cluster_system(cluster, cluster_system_of(cluster, node));
        node_calls->users[node] =
            system->use_count > 0 ? arena_alloc(arena, system->use_count * sizeof(struct user)) : NULL;
        for (uint32_t i = 0; i < system->use_count; i++) {
            if (system->uses[i].policy != NULL) {
                init_user(node_calls, node, i);
            }
        }
    }
    cluster_set_call_hooks(cluster, (struct call_hooks){.context = node_calls,
                                                        .booted = on_boot,
                                                        .answered = on_answer,
                                                        .woken = on_woken,
                                                        .cancelled = on_cancel,
                                                        .digest = digest,
                                                        .digest_call = digest_call});
}

struct node_call_counts node_calls_counts(const struct cluster *cluster, uint32_t system, uint32_t use) {
    const struct node_calls *node_calls = cluster_call_hooks(cluster)->context;
    const struct system_config *config = cluster_system(cluster, system);
    struct node_call_counts sum = {0};
    for (uint32_t i = 0; node_calls != NULL && i < config->nodes; i++) {
        const struct user *user = &node_calls->users[config->first_node + i][use];
        const struct node_call_counts *counts = &user->counts;
        sum.calls += counts->calls;
        sum.attempts += counts->attempts;
        sum.changes += counts->changes;
        sum.failed += counts->failed;
        sum.unknown += counts->unknown;
        sum.unasked += counts->unasked;
        sum.open += count_open(node_calls, user);
    }
    return sum;
}

void node_calls_watch(struct cluster *cluster, struct node_call_watcher watcher) {
    struct node_calls *node_calls = cluster_call_hooks(cluster)->context;
    assert(node_calls != nullptr && node_calls->serial == 0);
    node_calls->watcher = watcher;
}

uint64_t node_calls_late_successes(const struct cluster *cluster) {
    const struct node_calls *node_calls = cluster_call_hooks(cluster)->context;
    return node_calls != nullptr ? calls_late_successes(node_calls->calls) : 0;
}

uint32_t node_calls_connections(const struct cluster *cluster, node_id node, uint32_t use) {
    const struct node_calls *node_calls = cluster_call_hooks(cluster)->context;
    return node_calls != NULL && cluster_is_up(cluster, node) ? node_calls->users[node][use].limits.under_way : 0;
}

/* ---- spacelike.h ---- */

struct request node_step(const struct node *node, const struct request *of, uint32_t step) {
    struct request request = {.from = of->from,
                              .call = of->call,
                              .session = hash_add(hash_add(of->session, node_system_id(node)), step) | UINT64_C(1)
                                                                                                           << 63,
                              .sequence = of->sequence,
                              .settled = of->settled,
                              .clock = of->clock,
                              .is_asked = of->is_asked,
                              .deadline = of->deadline,
                              .endpoint = of->endpoint,
                              .id = of->id,
                              .began = of->began};
    return request;
}

static struct user *user_for(const struct node *node, uint32_t use) {
    struct user *users = asker_of(node)->users[node_self(node)];
    return &users[users[use].used];
}

static uint64_t start_call(struct node *node, uint32_t use, node_id first, const struct request *request,
                           uint64_t tag) {
    struct node_calls *node_calls = asker_of(node);
    struct user *user = user_for(node, use);
    uint32_t slot = call_take(node_calls->calls, &user->caller);
    struct call *call = calls_at(node_calls->calls, slot);
    call->request = *request;
    call->index = node_calls->serial++;
    call->tag = tag;
    if (user->index.capacity > 0) {
        if (user->index.count == user->index.capacity) {
            build_index(node_calls, user);
        }
        index_call(&user->index, slot, call);
    }
    call->is_named = request->session == 0;
    if (call->is_named) {
        call->request.session = user->session;
        call->request.sequence = ++user->sequence;
        call->request.clock = node_wall(node);
        call->request.began = world_now(cluster_world(cluster_of(node)));
        const struct effect_hooks *hooks = cluster_effect_hooks(cluster_of(node));
        if (request->effect != 0 && hooks->sent != NULL) {
            hooks->sent(hooks->context, &call->request);
        }
    }
    sim_time now = world_now(cluster_world(calls_cluster(node_calls->calls))), left = user->caller.policy->deadline;
    if (user->caller.policy->hides_deadline) {
        left = left == SIM_NEVER ? endless_patience : left;
    } else if (request->deadline != 0) {
        sim_time travelling = request->deadline - node_monotonic(node);
        travelling = travelling < 0 ? 0 : travelling;
        left = travelling < left ? travelling : left;
    } else if (left == SIM_NEVER) {
        left = own_patience;
    }
    if (node_calls->watcher.began != nullptr) {
        const uint32_t system = cluster_system_of(cluster_of(node), user->caller.route.first);
        node_calls->watcher.began(node_calls->watcher.context, call->index, system, &call->request);
    }
    call->has_own_deadline = left == user->caller.policy->deadline;
    call_begin(node_calls->calls, slot, now + left, first);
    return call_name(node_calls->calls, slot);
}

uint64_t node_rpc(struct node *node, uint32_t use, const struct request *request, uint64_t tag) {
    cluster_check_use(node, use, request);
    return start_call(node, use, NODE_NONE, request, tag);
}

uint64_t node_rpc_at(struct node *node, uint32_t use, uint32_t first, const struct request *request, uint64_t tag) {
    cluster_check_use(node, use, request);
    const struct route *route = &user_for(node, use)->caller.route;
    return start_call(node, use, route->first + first % route->count, request, tag);
}

void node_rpc_cancel(struct node *node, uint64_t ask) {
    const struct node_calls *node_calls = asker_of(node);
    uint32_t slot = call_find(node_calls->calls, node_self(node), ask);
    if (slot != UINT32_MAX) {
        const struct call *call = calls_at(node_calls->calls, slot);
        struct node_call_counts *counts = &user_of(call->caller)->counts;
        counts->calls++;
        counts->attempts += call->attempts;
        call_drop(node_calls->calls, slot);
    }
}
