/* Check writes the place of each passed assertion to a file, so that it can say where a case has crashed. In a
 * loop, that takes longer than the code under test. The linker sends those calls here, and each line is written once.
 */

void write_mark(const char *file, int line) __asm__("__real__mark_point");
void write_new_mark(const char *file, int line) __asm__("__wrap__mark_point");

void write_new_mark(const char *file, int line) {
    enum { LINES = 4096 };
    static const char *marked_files[LINES];
    if (marked_files[line % LINES] != file) {
        marked_files[line % LINES] = file;
        write_mark(file, line);
    }
}
