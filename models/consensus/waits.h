/* The reasons that replicated logs give to node_wait_ends. */
#ifndef MODELS_CONSENSUS_WAITS_H
#define MODELS_CONSENSUS_WAITS_H

#define WAITS_FOR_ROUND "the next read round"
#define WAITS_FOR_WRITES "earlier writes to commit"
#define WAITS_FOR_LEASE "a read lease to end"
#define WAITS_FOR_WINDOW "room in the pipeline"

#endif
