/* Exponential and normal samples from tables. 98 of 100 draws need only a multiplication and a comparison.
 *
 * Marsaglia and Tsang, The ziggurat method for generating random variables, Journal of Statistical Software 5(8), 2000;
 * a sample's layer and its place come from different bits of a draw (Doornik, An improved ziggurat method, 2005). Only
 * IEEE operations and our own logarithm and exponential are used, so that every machine gets the same bits. */
#ifndef SIM_BASE_ZIGGURAT_H
#define SIM_BASE_ZIGGURAT_H

#include "sim/base/draw.h"

double ziggurat_exponential(struct draw *draw); /* mean 1; never 0 */
double ziggurat_normal(struct draw *draw);      /* mean 0 and standard deviation 1 */

#endif
