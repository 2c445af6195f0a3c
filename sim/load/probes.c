/* Probes: evenly spaced requests that show when clients are served again after a loss. A stream has the probes of one
 * kind, from one place and for the keys of one home. They are ordinary operations of the workload's own clients, so
 * they change no default, and all checks see them. */
#include "sim/load/internal.h"

#include <assert.h>

/* In requests a second. A driver counts the silence of a node from its own first request, so no client may be idle. */
static constexpr double least_rate = 1;
static constexpr double usual_rate = 5;
static constexpr double rate_of_client = 4;

struct probe_stream {
    struct plan plan;
    uint32_t first_client, clients; /* they are in one place, and take turns */
    uint32_t sent;
    sim_time gap;
    bool is_beside; /* the real load has too few such requests, so it goes on during that */
};

/* ---- Times ---- */

sim_time load_next_real(const struct workload_config *workload, sim_time at) {
    const struct probes_config *probes = &workload->probes;
    if (!workload_is_light(workload) || at == SIM_NEVER) {
        return at;
    }
    if (probes->real_load == REAL_LOAD_NEVER) {
        return SIM_NEVER;
    }
    const sim_time next = at < probes->loss ? probes->loss - LOAD_BEFORE_LOSS : probes->tail;
    return at > next ? at : next;
}

static void schedule(struct load *load, uint32_t index, sim_time at) {
    const struct probe_stream *stream = &load->streams[index];
    const uint32_t client = stream->first_client + stream->sent % stream->clients;
    const struct workload_config *workload = load_workload_of(load, &load->clients[client]);
    const struct probes_config *probes = &workload->probes;
    if (!stream->is_beside && load_next_real(workload, at) == at) {
        at = at < probes->loss && probes->loss != SIM_NEVER
                 ? at + (probes->loss - at + stream->gap - 1) / stream->gap * stream->gap
                 : SIM_NEVER;
    }
    if (at < workload->until && at < load->config->duration) {
        world_schedule(load->world, at,
                       (struct event){.kind = EVENT_ARRIVAL,
                                      .flags = IS_PROBE,
                                      .node = load->first_client + client,
                                      .word = (uint64_t)index << AIM_SHIFT | client});
    }
}

struct plan load_probe_due(struct load *load, const struct event *event) {
    const uint32_t index = (uint32_t)(event->word >> AIM_SHIFT);
    assert(index < load->stream_count);
    struct probe_stream *stream = &load->streams[index];
    stream->sent++;
    schedule(load, index, world_now(load->world) + stream->gap);
    return stream->plan;
}

/* ---- Streams ---- */

/* The rate of one client. A closed loop is taken at its slowest: while its requests get no reply. */
static double real_rate(const struct workload_config *workload) {
    const struct call_policy *policy = &workload->policy;
    if (workload->arrivals == ARRIVALS_CLOSED) {
        const sim_time wait = policy->retries.timeout < policy->deadline ? policy->retries.timeout : policy->deadline;
        return 1e9 / (dist_mean(&workload->think) + (double)wait);
    }
    const double rate = workload_has_rate(workload)
                            ? workload->rate
                            : workload->trace_count / ((double)(workload->until - workload->from) / 1e9);
    return rate / workload->clients;
}

/* `share`: of the requests of these clients. */
static void add_stream(struct load *load, const struct workload_config *workload, struct probe_stream stream,
                       double share) {
    constexpr double golden_ratio = 0.6180339887498949; /* its multiples spread the streams evenly over a gap */
    const double real = real_rate(workload) * stream.clients * share;
    stream.is_beside = real < least_rate;
    if (share <= 0 || (!workload_is_light(workload) && !stream.is_beside)) {
        return;
    }
    const double of_clients = rate_of_client * stream.clients * share;
    const double wanted = of_clients > usual_rate ? of_clients : usual_rate;
    stream.gap = (sim_time)(1e9 / (stream.is_beside ? least_rate : real < wanted ? real : wanted));
    stream.sent = load->stream_count;
    load->streams =
        arena_array_reserve(load->arena, load->streams, load->stream_count, &load->stream_capacity, sizeof stream);
    load->streams[load->stream_count++] = stream;

    const sim_time from = workload_is_light(workload) ? workload->from : workload->probes.loss;
    const double turns = golden_ratio * load->stream_count;
    if (from != SIM_NEVER) {
        schedule(load, load->stream_count - 1,
                 (from > workload->from ? from : workload->from) +
                     (sim_time)((turns - (double)(uint64_t)turns) * (double)stream.gap));
    }
}

static void add_homes(struct load *load, const struct workload_config *workload, struct probe_stream stream,
                      double share) {
    const struct keys_config *keys = &workload->keys;
    if (!workload->probes.are_by_home) {
        add_stream(load, workload, stream, share);
        return;
    }
    const uint32_t own = keys->homes[load_origin_of(load, &load->clients[stream.first_client])];
    for (uint32_t home = 0; home < keys->home_count; home++) {
        stream.plan.home = (uint8_t)home;
        add_stream(load, workload, stream,
                   share * (home == own ? 1 - keys->foreign : keys->foreign / (keys->home_count - 1)));
    }
}

/* The mix of a transaction is about its parts. */
static void add_kinds(struct load *load, const struct workload_config *workload, struct probe_stream stream) {
    if (workload_has_transactions(workload) || workload_kinds[workload->kind].fixed_mix != nullptr) {
        add_homes(load, workload, stream, 1);
    } else if (workload->endpoint_mix_count > 0) {
        for (uint32_t i = 0; i < workload->endpoint_mix_count; i++) {
            stream.plan.endpoint = (uint16_t)(i + 1);
            add_homes(load, workload, stream, workload->endpoint_mix[i]);
        }
    } else {
        for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
            stream.plan.kind = (enum operation_kind)kind;
            add_homes(load, workload, stream, workload->mix[kind]);
        }
    }
}

void load_probes_start(struct load *load, uint32_t index) {
    const struct workload_config *workload = &load->config->workloads[index];
    const uint32_t first = workload->first_client - load->first_client, end = first + workload->clients;
    for (uint32_t from = first, until = first; workload->probes.are_sent && from < end; from = until) {
        while (until < end &&
               load_origin_of(load, &load->clients[until]) == load_origin_of(load, &load->clients[from])) {
            until++;
        }
        add_kinds(load, workload,
                  (struct probe_stream){.plan.is_probe = true, .first_client = from, .clients = until - from});
    }
}

/* ---- Reading back ---- */

/* Among many keys, no client would meet its own writes. So about once a second it writes one key and reads it twice, in
 * place of requests that it would send anyway. After a loss, it reads the key once more, and then takes another: a
 * further write could hide a lost one. */
static bool predates_loss(const struct load *load, const struct client *client) {
    const sim_time loss = load_workload_of(load, client)->probes.loss;
    return client->own.chosen_at < loss && loss <= world_now(load->world);
}

enum { STEPS_OF_ROUND = 3 };

void load_aim_at_own_key(struct load *load, struct client *client, struct plan *plan) {
    const struct keys_config *keys = &load_workload_of(load, client)->keys;
    struct own_key *own = &client->own;
    const bool writes = !own->is_chosen || (own->steps % STEPS_OF_ROUND == 0 && !predates_loss(load, client));
    if (world_now(load->world) < own->next_at || plan->kind != (writes ? OP_WRITE : OP_READ) || plan->deletes ||
        plan->is_half || plan->offset != 0) {
        return;
    }
    if (!own->is_chosen && (!load_is_sampled(load) || load_judges_key(load, plan->key))) {
        *own = (struct own_key){.key = plan->key, .chosen_at = world_now(load->world), .is_chosen = true};
    }
    if (own->is_chosen && keys_home_of(keys, plan->key) == keys_home_of(keys, own->key)) {
        plan->key = own->key;
        own->next_at = SIM_NEVER;
        own->sequence = client->sequence + 1;
    }
}

void load_note_own_key(struct load *load, struct client *client, const struct operation *ended) {
    struct own_key *own = &client->own;
    if (own->next_at != SIM_NEVER || ended->sequence != own->sequence) {
        return;
    }
    const bool is_served = ended->outcome == OUTCOME_OK;
    own->steps += is_served;
    own->next_at = ended->completed + (is_served && own->steps % STEPS_OF_ROUND == 2 ? SIM_SECOND : 0);
    own->is_chosen =
        !is_served || !predates_loss(load, client) || ended->invoked < load_workload_of(load, client)->probes.loss;
}
