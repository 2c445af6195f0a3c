#include "sim/ext/programs/report/notes.h"

#include "sim/ext/programs/process/commands/commands.h"
#include "sim/machine/outside.h"

const char *program_notes_of(const struct run *run) {
    if (outside_has_given_up(run->cluster)) {
        struct text note = {0};
        text_add(&note, "the run ends here, through no fault of the programs: %s",
                 outside_given_up(run->cluster).reason);
        program_note(note.bytes);
        text_free(&note);
    }
    return program_take_notes();
}
