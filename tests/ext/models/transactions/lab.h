/* Transactions with exact schedules: messages take 1 ms, steps 10 ms, and the disk takes no time. A script is a list of
 * statements, one per step:
 *
 *   r1      read key 1          w1=11    write 11 to it
 *   ?       the greatest key from 3 to 9 that holds something
 *   -       nothing             !        roll back */
#ifndef TESTS_MODELS_TRANSACTIONS_LAB_H
#define TESTS_MODELS_TRANSACTIONS_LAB_H

#include "models/ext/transactions/transactions.h"
#include "tests/models/cluster.h"

#define MS SIM_MILLISECOND

struct tx_lab {
    struct tx_params params;
    struct test_options options;
    struct test_cluster *test;
};

void tx_prepare(struct tx_lab *lab); /* sets up serializability by locks; change the settings before tx_begin */
void tx_begin(struct tx_lab *lab);   /* key 1 holds 10 and key 2 holds 20 */
void tx_end(struct tx_lab *lab);

/* Starts a transaction as a new request of this client. Its first step is 1 ms later. Returns its call. */
uint64_t tx_ask(struct tx_lab *lab, uint32_t client, const char *script);
void tx_wait(struct tx_lab *lab, sim_time length);

/* The transaction's outcome: whether it committed, and what its statement number `step` read. */
bool tx_has_committed(const struct tx_lab *lab, uint64_t call);
int64_t tx_found(const struct tx_lab *lab, uint64_t call, uint32_t step);
int64_t tx_value(const struct tx_lab *lab, uint64_t key); /* the committed value */

#endif
