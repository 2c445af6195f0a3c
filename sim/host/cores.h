/* How many processes can work at the same time: the cores available to this task, not those of the machine. */
#ifndef SIM_HOST_CORES_H
#define SIM_HOST_CORES_H

#include <stdint.h>

/* Returns the number of processors that the process may run on (taskset, Slurm, cpusets), limited by the quota of its
 * control groups (containers, pods). The result is at least 1. */
uint32_t cores_given(void);

/* The number of cores that the quotas of a control group and its parents allow, rounded up; UINT32_MAX: no quota.
 * `root`: the folder of the groups' files; `groups`: the text of /proc/self/cgroup. */
uint32_t cores_within_quota(const char *root, const char *groups);

#endif
