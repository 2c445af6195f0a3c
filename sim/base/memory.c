#include "sim/base/memory.h"

#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void *must(void *memory) {
    if (memory == NULL) {
        fprintf(stderr, "spacelike: out of memory\n");
        exit(4);
    }
    return memory;
}

void *memory_new(size_t count, size_t size) {
    return must(calloc(count > 0 ? count : 1, size));
}

void *memory_resize(void *old, size_t count, size_t size) {
    size_t bytes;
    if (__builtin_mul_overflow(count > 0 ? count : 1, size, &bytes)) {
        return must(NULL);
    }
    return must(realloc(old, bytes));
}

void *memory_grow(void *array, size_t count, size_t size) {
    bool is_full = count == 0 || (count >= 8 && (count & (count - 1)) == 0);
    return is_full ? memory_resize(array, count == 0 ? 8 : 2 * count, size) : array;
}

void *memory_reserve(void *array, uint32_t count, uint32_t *capacity, size_t size) {
    if (count < *capacity) {
        return array;
    }
    *capacity = *capacity < 8 ? 16 : *capacity > UINT32_MAX / 2 ? UINT32_MAX : *capacity * 2;
    return count < *capacity ? memory_resize(array, *capacity, size) : must(NULL);
}

char *memory_text(const char *text) {
    return memory_part(text, strlen(text));
}

char *memory_part(const char *text, size_t length) {
    char *copy = memory_new(length + 1, 1);
    memcpy(copy, text, length);
    return copy;
}

char *memory_format(const char *format, ...) {
    char text[256];
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    char *copy = memory_new((size_t)length + 1, 1);
    va_start(arguments, format);
    vsnprintf(copy, (size_t)length + 1, format, arguments);
    va_end(arguments);
    return copy;
}
