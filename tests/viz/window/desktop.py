"""A display of its own (Xvfb), and a real window on it, which xdotool drives. The first argument names the program, and
the second play_clicks, which knows where things are."""

import mmap
import os
import re
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve()
ROOT = Path(__file__).resolve().parent.parent.parent.parent
PATIENCE = 60  # seconds that a busy machine may take to react
WIDTH, HEIGHT = 1600, 900


def moves_of(script):
    """Its lines, with pixels in place of words."""
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([Path(sys.argv[2]).resolve(), "--moves", Path(script).resolve()], cwd=folder, check=False, capture_output=True, text=True)
    return done.stdout.splitlines()[:-2] + [f"says {line}" for line in done.stderr.splitlines()]


def places_of(*lines):
    """Where the clicks in these lines of a script go, by their words."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as script:
        script.write("\n".join(lines))
        script.flush()
        clicks = [move.split(" ", 3) for move in moves_of(script.name) if move.startswith("click ")]
    return {words: (int(x), int(y)) for _, x, y, words in clicks}


def place_of(words, *lines):
    """Where a click on these words goes, after these lines of a script."""
    return places_of(*lines, f"click {words}")[words]


class Display:
    def __init__(self, folder, width=WIDTH, height=HEIGHT, dpi=96):
        read, write = os.pipe()
        self.server = subprocess.Popen(
            ["Xvfb", "-displayfd", str(write), "-fbdir", folder, "-screen", "0", f"{width}x{height}x24", "-dpi", str(dpi),
             "-nolisten", "tcp", "-noreset"],
            pass_fds=[write], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        os.close(write)
        with os.fdopen(read, encoding="ascii") as line:
            number = line.readline().strip()
        # Xvfb has no graphics card, so SDL would copy each picture through an OpenGL in software.
        self.environment = {**os.environ, "DISPLAY": f":{number}", "SDL_FRAMEBUFFER_ACCELERATION": "0"}
        self.environment.pop("SDL_VIDEODRIVER", None)
        self.memory = Path(folder) / "Xvfb_screen0"

    def pixels(self):
        """The contents of the screen, four bytes per pixel."""
        with self.memory.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as memory:
            header = struct.unpack(">25I", memory[:100])
            start = header[0] + header[19] * 12
            return memory[start:start + WIDTH * HEIGHT * 4]

    def count(self, colour, left, top, right, bottom):
        """The number of pixels in this part of the screen that have exactly this colour, such as 0x0072B2."""
        pixels = memoryview(self.pixels()).cast("I")
        return sum(pixel & 0xFFFFFF == colour for y in range(top, bottom) for pixel in pixels[y * WIDTH + left:y * WIDTH + right])

    def close(self):
        self.server.terminate()
        self.server.wait()


class Window:
    def __init__(self, display, *arguments, cwd=ROOT, command="view", title=r", [0-9.]+ s"):
        self.display, self.found = display, []
        self.process = subprocess.Popen([PROGRAM, command, *arguments], env=display.environment, cwd=cwd,
                                        stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.wait(lambda: re.search(title, self.title()) is not None)

    def do(self, *arguments):
        return subprocess.run(["xdotool", *map(str, arguments)], env=self.display.environment, check=False,
                              capture_output=True, text=True).stdout.strip()

    def title(self):
        title = self.do("getwindowname", self.found[0]) if self.found else ""
        if not title:  # the window is not there yet, or SDL has replaced it
            self.found = self.do("search", "--onlyvisible", "--pid", self.process.pid).split()
            title = self.do("getwindowname", self.found[0]) if self.found else ""
        return title

    def wait(self, is_so):
        """Waits until the condition holds; False if it never does."""
        until = time.monotonic() + PATIENCE
        while time.monotonic() < until and self.process.poll() is None:
            if is_so():
                return True
            time.sleep(0.05)
        return False

    def seconds(self):
        found = re.search(r", ([0-9.]+) s", self.title())
        return float(found.group(1)) if found else -1

    def stands_at(self, at, near=0.1):
        return self.wait(lambda: abs(self.seconds() - at) <= near)

    def pauses_after(self, at):
        """Pauses, because only input renews the title. A busy machine may not have played by then, and gets more turns."""
        self.do("key", "space")
        return self.wait(lambda: self.seconds() > at or self.do("sleep", 0.5, "key", "space", "sleep", 0.5, "key", "space", "sleep", 0.5))

    def says(self, text):
        return self.wait(lambda: text in self.title())

    def has_run(self):
        return self.wait(lambda: "| simulating" not in self.title())

    def click(self, words, place):
        """The title promises what a click does. Afterwards it says what the picture shows."""
        self.has_run()
        is_there = self.wait(lambda: self.do("mousemove", 1, HEIGHT - 1, "mousemove", *place, "sleep", 0.1) or f"Click: {words}" in self.title())
        self.do("click", 1, "mousemove", 1, HEIGHT - 1)
        return is_there and self.wait(lambda: "| Click: " not in self.title())

    def rests(self):
        """The title may lag behind a click, so it must say so twice."""
        return self.wait(lambda: all(self.do("sleep", 0.3) == "" and self.title().endswith("| waiting") for _ in range(2)))

    def drag(self, *places):
        self.do("mousemove", *places[0], "mousedown", 1)
        for place in places[1:]:
            self.do("mousemove", *place)
            time.sleep(0.05)
        self.do("mouseup", 1)

    def megabytes(self):
        status = Path(f"/proc/{self.process.pid}/status").read_text(encoding="utf-8")
        return int(re.search(r"VmRSS:\s+(\d+)", status).group(1)) / 1024

    def close(self):
        self.do("key", "Escape", "Escape", "Escape", "q", "q")
        try:
            self.process.communicate(timeout=PATIENCE)
        except subprocess.TimeoutExpired:
            self.process.kill()
            return ["it does not close"]
        return [] if self.process.returncode == 0 else [f"status {self.process.returncode}"]


def unless(*claims):
    """The names of the claims that do not hold."""
    return [name for name, is_so in claims if not is_so]
