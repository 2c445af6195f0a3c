/* Stricter versions of malloc, free and qsort. The linker puts them between the product and the C library. */
#ifndef TESTS_CHECK_RECORDED_STRICT_H
#define TESTS_CHECK_RECORDED_STRICT_H

/* Between these calls, memory that was never set holds nonsense, as do the bytes behind each block. The program ends if
 * something writes there, or if a block of that time is not freed. */
void strict_begin(void);
void strict_end(void);

#endif
