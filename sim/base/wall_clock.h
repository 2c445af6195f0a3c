/* The host's clock, for progress lines and time limits. A run never reads it: its time comes from the world. */
#ifndef SIM_BASE_WALL_CLOCK_H
#define SIM_BASE_WALL_CLOCK_H

double wall_seconds(void); /* since an arbitrary moment; never goes back */

#endif
