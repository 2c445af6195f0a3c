"""A new repository, in which the steps of the CI job run as on GitHub."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2]))
from support import program  # noqa: E402


class Repository:
    def __init__(self):
        self.folder = tempfile.TemporaryDirectory()
        self.path = Path(self.folder.name)
        (self.path / "scenarios").mkdir()

    def run(self, *arguments):
        done = program.run(*arguments, cwd=self.path)
        assert done.returncode == 0, done.stderr
        return done

    def save_baseline(self, *options):
        self.run("baseline", "save", "--file", "scenarios.baseline", "scenarios", *options)

    def edit(self, name, old, new):
        text = (self.path / name).read_text()
        assert old in text, f"{name} lacks {old}"
        (self.path / name).write_text(text.replace(old, new))

    def job(self, *options, hunt="0", seeds="2"):
        """Whether it passes, its summary, and its log."""
        summary = self.path / "summary.md"
        summary.write_text("")
        done = subprocess.run([program.ROOT / ".ci/check-scenarios", *options, "scenarios", hunt, "scenarios.baseline", "", seeds],
                              cwd=self.path, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False,
                              env={**os.environ, "SPACELIKE_PROGRAM": str(program.PATH), "GITHUB_ACTIONS": "true",
                                   "GITHUB_RUN_NUMBER": "1", "GITHUB_STEP_SUMMARY": str(summary)})
        return done.returncode == 0, summary.read_text(), done.stdout
