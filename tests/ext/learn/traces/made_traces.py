"""Small traces that a test makes itself, and what spacelike learn does with them. The program is the first argument."""

import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent.parent.parent))
from support import tap  # noqa: E402

PROGRAM = str(Path(sys.argv[1]).resolve())
NO_KIND, INTERNAL, SERVER, CLIENT, PRODUCER, CONSUMER = range(6)
ERROR = {"code": 2}


class Traces:
    """Spans in OTLP. Times are in milliseconds; a place is "service/node"."""

    def __init__(self):
        self.places, self.count = {}, 0

    def add(self, parent, place, kind, start, end, name="call", status=None, **attributes):
        self.count += 1
        span = {"traceId": parent["traceId"] if parent else f"{self.count:032x}", "spanId": f"{self.count:016x}",
                "parentSpanId": parent["spanId"] if parent else "", "name": name, "kind": kind, "status": status or {"code": 1},
                "startTimeUnixNano": 10**18 + round(start * 1e6), "endTimeUnixNano": 10**18 + round(end * 1e6),
                "attributes": [{"key": key.replace("_", "."), "value": value} for key, value in attributes.items()]}
        self.places.setdefault(place, []).append(span)
        return span

    def call(self, parent, place, called, start, end):
        """To a service without spans."""
        return self.add(parent, place, CLIENT, start, end, peer_service=called)

    def own_call(self, parent, place, called, start, end, status=None):
        """As in Spacelike's own traces."""
        return self.add(parent, place, CLIENT, start, end, status=status, spacelike_part="call", spacelike_peer=called)

    def as_json(self):
        return json.dumps({"resourceSpans": [
            {"resource": {"attributes": [{"key": "service.name", "value": place.split("/")[0]},
                                         {"key": "host.name", "value": place}]}, "scopeSpans": [{"spans": spans}]}
            for place, spans in self.places.items()]})

    def learn(self, *options, **files):
        """`files` are further inputs, whose names have an underscore in place of the dot."""
        with tempfile.TemporaryDirectory(prefix="spacelike-traces-") as folder:
            files = {name.replace("_", "."): text for name, text in {"traces_json": self.as_json(), **files}.items()}
            for name, text in files.items():
                Path(folder, name).write_text(text)
            done = subprocess.run([PROGRAM, "learn", *files, *options], cwd=folder, capture_output=True, text=True, check=True)
        return Learned(done.stdout, done.stderr)


class Learned(dict):
    """The scenario, with what learn said about it."""

    def __init__(self, text, report):
        plain = re.sub(r'("(?:\\.|[^"\\])*")|//[^\n]*', lambda found: found[1] or "", text)
        super().__init__(json.loads(re.sub(r",(\s*[}\]])", r"\1", plain)))
        self.text, self.report = text, report

    def steps(self, system):
        """Those of its only endpoint."""
        (steps,) = self["systems"][system]["endpoints"].values()
        return steps

    def graph(self):
        return {name: sorted(system.get("uses", {})) for name, system in self["systems"].items()}

    def guesses(self):
        return {guess["setting"]: guess["range"] for guess in self.get("guesses", [])}

    def run(self, *settings):
        """Returns the exit status, the share of successful requests, and their p50 and p99 in milliseconds."""
        with tempfile.TemporaryDirectory(prefix="spacelike-traces-") as folder:
            Path(folder, "learned.json").write_text(self.text)
            done = subprocess.run([PROGRAM, "run", "learned.json", "--json", *(f"--set={setting}" for setting in settings)],
                                  cwd=folder, capture_output=True, text=True, check=False)
        metrics = json.loads(done.stdout)["metrics"]
        return (done.returncode, round(metrics["request.availability"]["all"], 2),
                *(round(1000 * (metrics[f"request.latency.{name}"]["all"] or 0), 1) for name in ("p50", "p99")))


def expect(about, found, expected):
    tap.case(about, [] if found == expected else [f"found    {found}", f"expected {expected}"])
