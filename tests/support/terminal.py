"""Runs a program on a terminal of its own."""

import fcntl
import os
import pty
import struct
import subprocess
import termios
import threading

END = b"<the program has ended>"


def run(command, columns=80, typed=b"", **options):
    """Returns the exit status, and everything that the terminal received, as bytes. The options are those of
    subprocess.Popen. `typed` is keyboard input, sent before the program asks for it.

    This process keeps the program's end of the terminal open, and marks the end of the output there: when the last
    writer closes its end, Linux may discard what was not read yet."""
    options.setdefault("env", {**os.environ, "TERM": "xterm"})
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, columns, 0, 0))
    with subprocess.Popen(command, **{"stdin": theirs, "stdout": theirs, "stderr": theirs, **options}) as process:
        def mark_the_end():
            process.wait()
            os.write(theirs, END)

        os.write(ours, typed)
        marker = threading.Thread(target=mark_the_end)
        marker.start()
        said = b""
        while not said.endswith(END):
            said += os.read(ours, 65536)
        marker.join()
    os.close(theirs)
    os.close(ours)
    return process.returncode, said.removesuffix(END)
