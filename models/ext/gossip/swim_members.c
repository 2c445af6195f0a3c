/* What a member believes about the others, and how that spreads (SWIM 4.1, 4.2): news travels on pings and acks. The
 * news sent least often goes first, and each item is sent about spread * log2(n) times. */
#include "models/ext/gossip/swim.h"

#include <assert.h>

/* ---- Suspicion ---- */

static void arm_suspects(struct node *node, const struct swim *swim) {
    sim_time first = SIM_NEVER, now = node_monotonic(node);
    for (uint32_t i = 0; i < swim->count; i++) {
        const struct swim_member *member = &swim->members[i];
        if (member->status == SWIM_SUSPECTED && member->suspect_until < first) {
            first = member->suspect_until;
        }
    }
    if (first == SIM_NEVER) {
        node_cancel(node, SWIM_TIMER_SUSPECTS);
    } else {
        node_arm(node, SWIM_TIMER_SUSPECTS, first > now ? first - now : 0);
    }
}

static void spread(struct swim *swim, uint32_t member) {
    if (!swim->members[member].is_news) {
        assert(swim->news_count < swim->count); /* one item for each member */
        swim->members[member].is_news = true;
        swim->news[swim->news_count++] = member;
    }
    swim->members[member].sent = 0;
}

/* Each further member that gets no reply from the suspect shortens the time left to refute the suspicion. The suspicion
 * is then spread again. */
static void confirm(struct node *node, struct swim *swim, const struct swim_news *news) {
    struct swim_doubt *doubt = swim->doubts != NULL ? &swim->doubts[news->member] : NULL;
    if (doubt == NULL || doubt->count > (uint32_t)swim_params(node)->confirmations) {
        return;
    }
    assert(swim->members[news->member].status == SWIM_SUSPECTED);
    assert(doubt->count > 0); /* the suspicion began with an accuser */
    for (uint32_t i = 0; i < doubt->count; i++) {
        if (doubt->accusers[i] == news->accuser) {
            return;
        }
    }
    doubt->accusers[doubt->count++] = news->accuser;
    swim->members[news->member].suspect_until = doubt->since + swim_patience(node, swim, doubt->count - 1);
    arm_suspects(node, swim);
    spread(swim, news->member);
}

static void begin_suspicion(struct node *node, struct swim *swim, const struct swim_news *news) {
    assert(swim_params(node)->suspicion > 0);
    sim_time now = node_monotonic(node);
    swim->members[news->member].suspect_until = now + swim_patience(node, swim, 0);
    if (swim->doubts != NULL) {
        swim->doubts[news->member] = (struct swim_doubt){.since = now, .count = 1, .accusers = {news->accuser}};
    }
}

/* A member that has left is not reported as suspected. */
static uint32_t published(uint32_t status) {
    return status == SWIM_LEFT ? SUSPECT_ALIVE : status;
}

static void set_status(struct swim *swim, uint32_t member, uint32_t status) {
    swim->size += swim->members[member].status == SWIM_LEFT;
    swim->size -= status == SWIM_LEFT;
    swim->members[member].status = status;
}

void swim_believe(struct node *node, struct swim *swim, const struct swim_news *news) {
    struct swim_member *member = &swim->members[news->member];
    bool was_suspected = member->status == SWIM_SUSPECTED;
    assert(news->member != swim->self);               /* SWIM 4.2: a member refutes what others say of it */
    assert(news->incarnation >= member->incarnation); /* SWIM 4.2: an older incarnation overrides nothing */
    if (published(member->status) != published(news->status)) {
        node_probe(node, PROBE_SUSPECT, node_peer(node, news->member), published(news->status), 0);
    }
    set_status(swim, news->member, news->status);
    member->incarnation = news->incarnation;
    if (news->status == SWIM_SUSPECTED) {
        begin_suspicion(node, swim, news);
    }
    if (was_suspected || news->status == SWIM_SUSPECTED) {
        arm_suspects(node, swim);
    }
    spread(swim, news->member);
}

/* SWIM 4.2: whether new information overrides what is known about a member. A failed member with a later incarnation
 * has either returned or never failed. */
static bool overrides(const struct swim_news *news, const struct swim_member *member) {
    if (news->incarnation != member->incarnation) {
        return news->incarnation > member->incarnation;
    }
    return news->status > member->status;
}

/* A member's incarnation is all that it has to keep on disk. A member that has left does not return after a restart. */
void swim_announce_self(struct node *node, struct swim *swim, uint32_t incarnation, enum swim_status status) {
    uint32_t kept[] = {incarnation, status};
    /* SWIM 4.2: only a new incarnation overrides a suspicion. A number from a corrupt disk may wrap around to 0. */
    assert(status == SWIM_LEFT || incarnation > swim->members[swim->self].incarnation || incarnation == 0);
    swim->members[swim->self].incarnation = incarnation;
    set_status(swim, swim->self, status);
    swim->ticket =
        node_record_put(node, SWIM_RECORD_INCARNATION, kept, status == SWIM_LEFT ? sizeof kept : sizeof kept[0]);
    spread(swim, swim->self);
}

/* Refutes a statement that this member is not alive. If the statement is about an earlier incarnation, its sender has
 * missed the current one, so this member spreads it again. */
static bool deny(struct node *node, struct swim *swim, const struct swim_news *news) {
    if (swim_params(node)->bug == SWIM_BUG_W01) {
        return false;
    }
    if (news->incarnation < swim->members[swim->self].incarnation) {
        spread(swim, swim->self);
        return true;
    }
    node_probe(node, PROBE_MEASURE, SWIM_METRIC_REFUTED, 1, 0);
    swim_feel(node, swim, 1); /* a suspected member may really be slow (Lifeguard IV.A) */
    swim_announce_self(node, swim, news->incarnation + 1, SWIM_ALIVE);
    return true;
}

/* A node outside the group has no opinion about members. */
bool swim_hear(struct node *node, struct swim *swim, const struct swim_news *news, uint32_t count) {
    bool has_denied = false;
    for (uint32_t i = 0; i < count && swim_is_member(swim); i++) {
        const struct swim_member *member = &swim->members[news[i].member];
        if (news[i].member == swim->self) {
            has_denied = (news[i].status != SWIM_ALIVE && deny(node, swim, &news[i])) || has_denied;
            /* SWIM 4.2: a node that believes the rumour must hear the member's own news again. */
            assert(news[i].status == SWIM_ALIVE || member->is_news || swim_params(node)->bug == SWIM_BUG_W01);
        } else if (overrides(&news[i], member)) {
            swim_believe(node, swim, &news[i]);
        } else if (news[i].status == SWIM_SUSPECTED && member->status == SWIM_SUSPECTED &&
                   news[i].incarnation == member->incarnation) {
            confirm(node, swim, &news[i]);
        }
    }
    return has_denied;
}

void swim_notice_silence(struct node *node, struct swim *swim, uint32_t member) {
    struct swim_news news = {.member = member, .incarnation = swim->members[member].incarnation, .accuser = swim->self};
    if (swim->members[member].status == SWIM_SUSPECTED) {
        confirm(node, swim, &news);
    }
    if (swim->members[member].status != SWIM_ALIVE || !swim_is_member(swim)) {
        return; /* the member is already suspected or failed, or this node has left */
    }
    node_probe(node, PROBE_MEASURE, SWIM_METRIC_PERIODS, swim->period, 0);
    news.status = swim_params(node)->suspicion > 0 ? SWIM_SUSPECTED : SWIM_FAILED;
    swim_believe(node, swim, &news);
}

void swim_end_suspicions(struct node *node, struct swim *swim) {
    sim_time now = node_monotonic(node);
    for (uint32_t i = 0; i < swim->count; i++) {
        struct swim_member *member = &swim->members[i];
        if (member->status == SWIM_SUSPECTED && member->suspect_until <= now) {
            struct swim_news news = {.member = i, .incarnation = member->incarnation, .status = SWIM_FAILED};
            swim_believe(node, swim, &news);
        }
    }
    arm_suspects(node, swim);
}

uint32_t swim_alive(const struct swim *swim) {
    uint32_t alive = 0;
    for (uint32_t i = 0; i < swim->count; i++) {
        alive += swim->members[i].status < SWIM_FAILED;
    }
    return alive;
}

/* ---- Spreading ---- */

/* Returns the index in `news` of the item that was sent least often. The lowest member number breaks a tie. */
static uint32_t most_urgent(const struct swim *swim, const struct swim_message *message) {
    uint32_t best = SWIM_NOBODY;
    for (uint32_t i = 0; i < swim->news_count; i++) {
        const struct swim_member *member = &swim->members[swim->news[i]];
        bool is_in = false;
        for (uint32_t k = 0; k < message->count; k++) {
            is_in = is_in || message->news[k].member == swim->news[i];
        }
        const struct swim_member *other = best == SWIM_NOBODY ? NULL : &swim->members[swim->news[best]];
        if (!is_in && (other == NULL || member->sent < other->sent ||
                       (member->sent == other->sent && swim->news[i] < swim->news[best]))) {
            best = i;
        }
    }
    return best;
}

struct swim_news swim_news_of(const struct swim *swim, uint32_t member) {
    const struct swim_doubt *doubt = swim->doubts != NULL ? &swim->doubts[member] : NULL;
    return (struct swim_news){.member = member,
                              .incarnation = swim->members[member].incarnation,
                              .status = swim->members[member].status,
                              .accuser = doubt != NULL && doubt->count > 0 ? doubt->accusers[doubt->count - 1] : 0};
}

/* An item holds member, incarnation and status, plus the accuser if confirmations are enabled. */
uint32_t swim_news_bytes(const struct node *node, uint32_t count) {
    return count * (swim_params(node)->confirmations > 0 ? 13 : 9);
}

/* A member that calls a suspect always tells it about the suspicion. Otherwise the news could stop spreading before the
 * suspect hears it, and the suspicion would never be refuted (Lifeguard IV.C, the buddy system). This item does not
 * count towards the limit on news; if it did, two members that suspect each other could have no room left for their
 * refutations. A member that has left says so to all members that do not know yet. */
void swim_say(struct node *node, struct swim *swim, uint32_t to, struct swim_message *message) {
    uint32_t most = (uint32_t)swim_params(node)->spread * swim_log(swim);
    if (swim_params(node)->buddy && swim->members[to].status != SWIM_ALIVE) {
        message->news[message->count++] = swim_news_of(swim, to);
    }
    if (!swim_is_member(swim) && !swim->members[swim->self].is_news) {
        message->news[message->count++] = swim_news_of(swim, swim->self);
    }
    uint32_t room = message->count + (uint32_t)swim_params(node)->piggyback;
    assert(room <= SWIM_MOST_SAID);
    while (message->count < room) {
        uint32_t place = most_urgent(swim, message);
        if (place == SWIM_NOBODY) {
            break;
        }
        uint32_t about = swim->news[place];
        struct swim_member *member = &swim->members[about];
        assert(member->is_news);
        message->news[message->count++] = swim_news_of(swim, about);
        if (++member->sent >= most) {
            member->is_news = false;
            swim->news[place] = swim->news[--swim->news_count];
        }
    }
}
