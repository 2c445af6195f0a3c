/* The texts of verdicts. */
#include "sim/check/verdict.h"

#include "sim/load/history.h"
#include "sim/machine/cluster.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

const char *verdict_name(enum verdict verdict) {
    static const char *const names[] = {"holds", "violated", "inconclusive"};
    return verdict <= VERDICT_INCONCLUSIVE ? names[verdict] : "unknown";
}

void verdict_add(struct check_result *result, const char *format, ...) {
    size_t length = strlen(result->detail);
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(result->detail + length, sizeof result->detail - length, format, arguments);
    va_end(arguments);
}

const char *verdict_time(char text[static VERDICT_TIME_BYTES], sim_time time) {
    snprintf(text, VERDICT_TIME_BYTES, "%" PRId64 ".%09" PRId64, time / SIM_SECOND, time % SIM_SECOND);
    size_t length = strlen(text);
    while (text[length - 1] == '0' && text[length - 4] != '.') {
        length--;
    }
    memcpy(text + length, " s", sizeof " s");
    return text;
}

const char *verdict_client(const struct cluster *cluster, const struct operation *operation) {
    return cluster_name(cluster, cluster_node_count(cluster) + operation->process);
}
