#include "sim/study/sweep/store_files.h"

bool store_has_files(struct text *error) {
    text_add(error, "the npm package does not support result databases; the program built from source does\n");
    return false;
}
