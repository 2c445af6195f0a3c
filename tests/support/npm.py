"""Packages from npm's registry for tests, in a folder of the build."""

import fcntl
import subprocess
from collections.abc import Callable
from pathlib import Path

from support import tap

_UNREACHABLE = ("ENOTFOUND", "EAI_AGAIN", "ETIMEDOUT", "ECONNREFUSED", "ECONNRESET", "ENETUNREACH", "ERR_SOCKET_TIMEOUT")

PLAYWRIGHT = "playwright-core@1.66.1"
AXE = "axe-core@4.14.2"
TYPESCRIPT = "typescript@7.1.2"
ESLINT = "eslint@10.17.0"
MCP_CLIENT = "@modelcontextprotocol/client@2.6.0"
NODE_TYPES = "@types/node@26.6.13"


def package(folder: Path, wanted: str) -> tuple[Path | None, str]:
    """The folder of a package such as "typescript@5.9.3", or None and the reason why it is missing."""
    name = wanted.rsplit("@", 1)[0]
    folder = folder / name  # a separate folder, because npm removes packages that it was not asked for
    found = folder / "node_modules" / name
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # another test may be installing it
        if not found.is_dir():
            done = subprocess.run(["npm", "install", "--no-save", "--no-audit", "--no-fund", "--prefix", str(folder), wanted],
                                  check=False, capture_output=True, text=True, cwd=folder, timeout=300)
            if done.returncode != 0:
                return None, done.stderr
    return found, ""


def is_unreachable(reason: str) -> bool:
    """Whether the registry, not the package, is at fault."""
    return any(sign in reason for sign in _UNREACHABLE)


def with_package(folder: Path, wanted: str, action: Callable[[Path], None]) -> None:
    """Calls `action` with the package's folder; without a registry, the cases are skipped."""
    found, reason = package(folder, wanted)
    if found is not None:
        action(found)
    elif is_unreachable(reason):
        tap.skip(wanted, "the registry of npm cannot be reached")
    else:
        tap.case(f"{wanted} can be installed", [reason[-1500:]])
