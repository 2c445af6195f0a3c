#include "sim/load/aim.h"

bool workload_can_aim(const struct workload_config *workload, enum operation_kind kind) {
    if (workload->kind == WORKLOAD_FEED) {
        return (kind == OP_LOAD || kind == OP_POST) && workload->mix[kind] > 0;
    }
    if (workload->kind != WORKLOAD_KV && workload->kind != WORKLOAD_REGISTER) {
        return false;
    }
    if (kind == OP_READ) {
        return workload->mix[OP_READ] > 0 || workload->mix[OP_WRITE] > 0;
    }
    return kind == OP_WRITE && workload->mix[OP_WRITE] > 0;
}
