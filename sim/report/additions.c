#include "sim/report/additions.h"

struct cause cause_added(const struct run *run, struct cause_question question) {
    struct cause cause = {.at = -1};
    FOR_ADDITIONS(it, wording_additions, cause) {
        (*it)->cause(run, &question, &cause);
    }
    return cause;
}
