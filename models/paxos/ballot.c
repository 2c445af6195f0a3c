/* Ballots, and the rules that make Paxos safe (Lamport, Paxos Made Simple, 2.2): what an acceptor accepts, what it
 * reports, and which report the proposer must use. */
#include "models/paxos/paxos.h"

bool px_may_accept(const struct node *node, uint64_t promised, uint64_t ballot) {
    return ballot >= promised || px_has_bug(node, PX_BUG_P01);
}

uint64_t px_promised_after(const struct node *node, uint64_t promised, uint64_t ballot) {
    return ballot > promised && !px_has_bug(node, PX_BUG_P03) ? ballot : promised;
}

uint64_t px_reported_ballot(const struct node *node, uint64_t accepted, uint64_t promised) {
    return px_has_bug(node, PX_BUG_P04) && accepted < promised ? promised : accepted;
}

bool px_is_better(const struct node *node, uint64_t ballot, uint64_t than) {
    return than == 0 || (ballot > than && !px_has_bug(node, PX_BUG_P02));
}
