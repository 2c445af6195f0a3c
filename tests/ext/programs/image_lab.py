"""Makes small container images without any tool or network, and runs them."""

import atexit
import gzip
import hashlib
import io
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent.parent))
from support import program, tap  # noqa: E402

BASE = Path(tempfile.mkdtemp())
atexit.register(shutil.rmtree, BASE)
SERVER, TEST = {"role": "server"}, {"role": "test"}


def entry(name, content=b"", kind=tarfile.REGTYPE, **fields):
    info = tarfile.TarInfo(name)
    content = content.encode() if isinstance(content, str) else content
    info.type, info.size, info.mode = kind, len(content), 0o755
    for key, value in fields.items():
        setattr(info, key, value)
    return info, content


def link(name, target, kind=tarfile.SYMTYPE):
    return entry(name, kind=kind, linkname=str(target))


def folder(name, **fields):
    return entry(name, kind=tarfile.DIRTYPE, **fields)


def tar(*entries):
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w") as archive:
        for info, content in entries:
            archive.addfile(info, io.BytesIO(content))
    return out.getvalue()


def digest(content):
    return "sha256:" + hashlib.sha256(content).hexdigest()


def configuration(layers, run, **more):
    return json.dumps({"os": "linux", "architecture": "amd64", "config": run, "rootfs": {"diff_ids": [*map(digest, layers)]}, **more}).encode()


def saved(layers, run, tag="mine:1"):
    """The image as a file of "docker save"."""
    config, names = configuration(layers, run), [f"{index}/layer.tar" for index in range(len(layers))]
    manifest = [{"Config": digest(config)[7:] + ".json", "RepoTags": [tag], "Layers": names}]
    members = [entry(name, layer) if names[layers.index(layer)] == name else link(name, "../" + names[layers.index(layer)])
               for name, layer in zip(names, layers)]
    return tar(*members, entry(manifest[0]["Config"], config), entry("manifest.json", json.dumps(manifest)))


def busybox():
    """A layer like Alpine's; None without a static BusyBox."""
    path = shutil.which("busybox")
    if not path or b"ld-linux" in Path(path).read_bytes()[:4096]:
        return None
    names = set(subprocess.run([path, "--list"], capture_output=True, text=True, check=True).stdout.split()) - {"busybox"}
    return tar(entry("bin/busybox", Path(path).read_bytes()), *(link(f"bin/{name}", "/bin/busybox") for name in sorted(names)),
               entry("etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:999:998::/home/app:/bin/sh\n"),
               entry("etc/group", "root:x:0:\napp:x:998:\nmail:x:8:app\n"), folder("tmp", mode=0o1777), folder("run"), link("var/run", "../run"))


def shell(script):
    return "sh -c " + shlex.quote(script)


class Lab:
    """A folder with the image oci:oci:mine, a cache, and a PATH that has none of the machine's tools for containers."""

    def __init__(self, layers, run=None, pack=lambda layer: gzip.compress(layer, 1), **more):
        self.folder = Path(tempfile.mkdtemp(dir=BASE)) / "a, b: c"
        self.cache = self.folder.parent / "cache/spacelike"
        self.options = {"cwd": self.folder, "env": {"PATH": str(self.folder.parent / "bin"), "XDG_CACHE_HOME": str(self.cache.parent),
                                                    **{name: value for name, value in os.environ.items() if name == "TMPDIR" or "SAN_" in name}}}
        config = self.blob(configuration(layers, run or {}, **more))
        self.digest, self.layers = config["digest"], [self.blob(pack(layer)) for layer in layers]
        self.root = self.cache / "images" / self.digest[7:] / "root"
        manifest = self.blob(json.dumps({"config": config, "layers": self.layers}).encode())
        platforms = [{"digest": digest(b"absent"), "platform": {"os": "linux", "architecture": "arm64"}},
                     {**manifest, "platform": {"os": "linux", "architecture": "amd64"}}]
        index = self.blob(json.dumps({"manifests": platforms}).encode())
        self.write("oci/index.json", json.dumps({"manifests": [{**index, "annotations": {"org.opencontainers.image.ref.name": "mine"}}]}))

    def write(self, name, content):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)
        return path

    def tool(self, name, script):
        self.write(f"../bin/{name}", f"#!/bin/sh\nPATH=/usr/bin:/bin\n{script}\n").chmod(0o755)

    def blob(self, content):
        self.write("oci/blobs/sha256/" + digest(content)[7:], content)
        return {"digest": digest(content)}

    def describe(self, systems, **scenario):
        """`systems` has the parameters and the entry for each name."""
        described = {name: {"model": "program", "params": params} for name, (params, _) in systems.items()}
        self.write("scenario.json", json.dumps({"defaults": "textbook", "duration": "4s", "systems": described, **scenario}))
        self.write("programs.json", json.dumps({name: {"image": "oci:oci:mine", **keys} for name, (_, keys) in systems.items()}))
        return self

    def call(self, *words):
        done = program.run(*words, **self.options)
        self.status, self.stdout, self.output = done.returncode, done.stdout, " ".join((done.stdout + done.stderr).split())
        return self

    def run(self, *words, at="."):
        log = self.write("../log", "")
        self.call("run", f"{at}/scenario.json", "--program", f"{at}/programs.json", "--program-log", log, *words)
        self.lines = re.findall(r"^ *\S+ s  \S+ +(.*)$", log.read_text(), re.M)
        return self

    def once(self, **keys):
        return self.describe({"job": (TEST, keys)}).run()

    def check(self, title, status, *parts, lines=None, is_true=True):
        is_good = is_true and self.status == status and all(part in self.output for part in parts) and (lines is None or lines == self.lines)
        tap.case(title, [] if is_good else [f"exit {self.status}", self.output[-1500:], str(getattr(self, "lines", ""))[:1500]])


def obstacle():
    """Why no image runs here; None if they do."""
    if not busybox():
        return "needs busybox-static"
    if tap.lacks_images(program.PATH):
        return "needs libarchive and Nettle"
    output = Lab([busybox()]).once(command="true").output
    return next((reason for reason in ("need user namespaces", "programs cannot run here", "set TMPDIR") if reason in output), None)
