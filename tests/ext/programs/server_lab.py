"""Runs small Python programs as real servers, and collects what they log."""

import atexit
import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent.parent))
from support import tap  # noqa: E402

PROGRAM = str(Path(sys.argv[1]).resolve())
PYTHON = str(Path(sys.executable).resolve())

# Comes before each program. `at` sleeps until a time of the run, and `outcome` gives a call's result or its error.
PRELUDE = """
import errno, os, select, sys, time
import _socket as net
NODE = int(os.environ["NODE"])
def say(*words): os.write(1, " ".join(map(str, words)).encode() + b"\\n")
def now(): return time.monotonic() - 1000
def at(when): time.sleep(max(0, when - now()))
def outcome(call, *arguments):
    try:
        return call(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]
def listener(port, family=net.AF_INET):
    made = net.socket(family)
    made.setsockopt(net.SOL_SOCKET, net.SO_REUSEADDR, 1)
    made.bind(("", port))
    made.listen()
    return made
def accept(where): return net.socket(fileno=where._accept()[0])
def connect(host, port):
    made = net.socket()
    made.connect((host, port))
    return made
"""


# For each starter: a command or a file of its server, and Python code that loads its client's library.
NEEDS = {"etcd": ("etcd", "import etcd3"), "redis": ("redis-server", "import redis"), "postgres": ("initdb", "import psycopg2"),
         "nats": ("nats-server", "import ctypes; ctypes.CDLL('libnats.so')"), "zookeeper": ("/usr/share/java/zookeeper.jar", "import kazoo")}


def find_server(server):
    """Puts the server on the path, and a python3 that has its client's library. If one is missing, the test ends."""
    needed, loading = NEEDS[server]
    os.environ["PATH"] = ":".join([os.environ["PATH"], "/usr/sbin", *glob.glob("/usr/lib/postgresql/*/bin")])
    for python in filter(os.path.exists, ("/usr/bin/python3", sys.executable)):
        if (shutil.which(needed) or os.path.isabs(needed) and os.path.exists(needed)) and \
                subprocess.run([python, "-c", loading], capture_output=True, check=False).returncode == 0:
            folder = Path(tempfile.mkdtemp())
            atexit.register(shutil.rmtree, folder)
            (folder / "python3").symlink_to(python)
            (folder / "spacelike").symlink_to(PROGRAM)
            os.environ["PATH"] = f"{folder}:{os.environ['PATH']}"
            return
    tap.skip(server, "the server or its client library is not installed; tests/run --full installs them")
    tap.finish()
    sys.exit()


class Run:
    """One run of a system "db", all of whose nodes run `source` and then sleep."""

    def __init__(self, source, faults=(), nodes=2, duration="20s", words=(), leader=None, **more):
        scenario = {"title": "Servers", "defaults": "textbook", "duration": duration, "network": {"latency": "10ms"}, "faults": list(faults),
                    "systems": {"db": {"model": "program", "nodes": nodes, "params": {"role": "server"}, "disk": {"sync": "5ms", "throughput": "100GB/s"}}},
                    **more}
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "server.py").write_text(f"{PRELUDE}{source}\ntime.sleep(1e6)\n")
            (folder / "scenario.json").write_text(json.dumps(scenario))
            listed = {"command": f"{PYTHON} -I -S server.py", **({"leader": leader} if leader else {})}
            (folder / "programs.json").write_text(json.dumps({"db": listed}))
            done = subprocess.run([PROGRAM, "run", "scenario.json", "--program", "programs.json", "--program-log", "log", *words],
                                  cwd=folder, capture_output=True, text=True, timeout=280, check=False)
            self.log = (folder / "log").read_text() if (folder / "log").exists() else ""
        self.status, self.output = done.returncode, done.stdout + done.stderr
        self.lines = [(float(time), int(node), text) for time, node, text in re.findall(r"^ *(\S+) s  db/(\d+) +(.*)$", self.log, re.M)]

    def said(self, beginning):
        """The rest of each line that begins like this."""
        return [text[len(beginning):].strip() for _, _, text in self.lines if text.startswith(beginning)]

    def check(self, title, is_true, status=0):
        tap.case(title, [] if is_true and self.status == status else [f"exit {self.status}", self.log[-2000:], self.output[-600:]])

    def expect(self, title, line, time=None):
        """The line must have been logged, and within a millisecond after `time`."""
        self.check(title, any(text == line and (time is None or -1e-6 <= when - time < 0.001) for when, _, text in self.lines))
