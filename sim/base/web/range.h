/* Memory functions that only WebAssembly modules need. */
#ifndef SIM_BASE_WEB_RANGE_H
#define SIM_BASE_WEB_RANGE_H

#include <stdint.h>

enum { RANGE_PAGES = 1 << 16 }; /* pages of 64 KiB that a module can have */

/* Returns one byte per page. 1 means that the page is still zero, so a copy of the module can leave it out. Other pages
 * may be zero, too. */
const uint8_t *range_untouched(void);

/* Call it before anything is reserved. A web page holds several runs, but a command holds only one. That run can
 * therefore be larger. */
void range_expect_one_run(void);

#endif
