/* A small leaderless store for tests: its default parameters, a cluster of it, and single operations. */
#ifndef TESTS_MODELS_QUORUM_LAB_H
#define TESTS_MODELS_QUORUM_LAB_H

#include "models/quorum/quorum.h"
#include "tests/models/cluster.h"

struct quorum_params quorum_lab_params(void); /* the defaults with n 3, r 2, w 2, and without background work */

/* Starts a cluster, of three nodes unless the options say otherwise; `params` must outlive the cluster. */
struct test_cluster *quorum_cluster(const struct quorum_params *params, const struct test_options *options);

/* These functions send a request and wait up to a minute for the reply. They return NULL if there is none. */
const struct test_reply *quorum_lab_write(struct test_cluster *test, uint32_t client, node_id to, uint64_t key,
                                          int64_t value);
const struct test_reply *quorum_lab_read(struct test_cluster *test, uint32_t client, node_id to, uint64_t key);

int64_t quorum_lab_held(const struct test_cluster *test, node_id node, uint64_t key); /* -1: nothing */

#endif
