"""The manual on the site. MkDocs makes the pages and the search index from a copy of docs/, in which each link leads to
something on the site: a scenario to the workbench, and any other file or folder of the repository to a page of its own."""

import base64
import html
import json
import posixpath
import re
import shutil
import subprocess
import sys
import tempfile
import zlib
from pathlib import Path

from frame import HERE, ROOT, Frame, previews
from scenarios import Program, runs_in_browser

CONTENTS = "docs/README.md"
FENCE = r"(?:^<!-- file: (?P<name>[^\n]*) -->\n\n)?^```(?P<language>\w*)\n(?P<code>.*?)^```$"
BLOCK = re.compile(FENCE, re.M | re.S)
# Code comes first, so that nothing within it is taken for a link or a list.
PART = re.compile(FENCE + r"|`[^`]*`|\]\((?!https?:|#)(?P<link>[^)\s]+)\)|^(?P<indent>(?:  )+)(?=- )", re.M | re.S)
PICTURES = (".png", ".svg")

Navigation = list[dict[str, "str | Navigation"]]


def named(path: str) -> str:
    """A folder with a README stands for that page."""
    return f"{path}/README.md" if (ROOT / path / "README.md").is_file() else path


def target(page: str, link: str) -> str:
    return named(posixpath.normpath(posixpath.join(page, "..", link.partition("#")[0])))


def staged(path: str) -> str:
    """The place of a repository's file among the manual's. docs/ is at the top."""
    name = "about.md" if path == "README.md" else path.removeprefix("docs/").replace(".ci", "ci")
    return name if name.endswith((".md", *PICTURES)) else f"{name}/README.md" if (ROOT / path).is_dir() else f"{name}.md"


def markdown(path: str) -> str:
    """A folder lists its files, and a source file is one block of code."""
    if path.endswith(".md"):
        return (ROOT / path).read_text()
    if (ROOT / path).is_dir():
        files = sorted(one for one in (ROOT / path).iterdir() if one.is_file() and b"\0" not in one.read_bytes())
        return f"# `{path}`\n\n" + "".join(f"- [`{one.name}`]({Path(path).name}/{one.name})\n" for one in files)
    code = html.escape((ROOT / path).read_text(errors="replace")).replace("`", "&#96;").replace("](", "]&#40;").replace("\n  ", "\n&#32; ")
    return f"# `{path}`\n\n<pre><code>{code}</code></pre>\n"


def links(path: str, text: str) -> list[str]:
    return [target(path, part["link"]) for part in PART.finditer(text) if part["link"]]


def crawl() -> dict[str, str]:
    """The Markdown of docs/ and of all that its links lead to; "" for pictures."""
    pages: dict[str, str] = {}
    waiting = [str(path.relative_to(ROOT)) for path in (ROOT / "docs").rglob("*.md")]
    while waiting:
        path = waiting.pop()
        if path not in pages:
            pages[path] = "" if path.endswith(PICTURES) else markdown(path)
            waiting += links(path, pages[path])
    return pages


def workbench(name: str, text: str) -> str:
    """The address of a scenario in the workbench, as page/links.js writes it."""
    packer = zlib.compressobj(9, wbits=-15)
    packed = packer.compress(json.dumps({"path": name, "text": text}).encode()) + packer.flush()
    return f"design/index.html#v=3,{base64.urlsafe_b64encode(packed).decode().rstrip('=')}"


def in_workbench(program: Program, paths: list[str]) -> dict[str, str]:
    """The addresses of those files that are scenarios, and that a browser can run."""
    texts = program.texts(program.valid([path for path in paths if runs_in_browser((ROOT / path).read_text())]))
    return {path: workbench(Path(path).name, text) for path, text in texts.items() if runs_in_browser(text)}


def examples(program: Program, pages: dict[str, str], work: Path) -> dict[tuple[str, str], str]:
    """The addresses of the complete scenarios in blocks of code, by page and code. One may extend another of its page."""
    files = {}
    for page, text in pages.items():
        for index, block in enumerate(BLOCK.finditer(text)):
            if block["language"] == "json" and '"title"' in block["code"]:
                file = work / page / (block["name"] or f"{Path(page).stem}-{index + 1}.json")
                file = work / page / str(index) / file.name if file.exists() else file
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_text(block["code"])
                files[str(file)] = (page, block["code"])
    return {files[file]: address for file, address in in_workbench(program, list(files)).items()}


def rewrite(page: str, text: str, scenarios: dict[str, str], blocks: dict[tuple[str, str], str]) -> str:
    """Addresses outside the manual begin with /@ABOVE@, which MkDocs leaves alone."""
    def replace(part: re.Match[str]) -> str:
        if part["indent"]:
            return part["indent"] * 2  # MkDocs nests lists by four spaces
        if part["link"]:
            path, anchor = target(page, part["link"]), "".join(part["link"].partition("#")[1:])
            if path in scenarios:
                return f"](/@ABOVE@{scenarios[path]})"
            return f"]({posixpath.relpath(staged(path), posixpath.dirname(staged(page)) or '.')}{anchor})"
        if (page, part["code"]) in blocks:
            return f'{part[0]}\n\n<p class="try"><a href="/@ABOVE@{blocks[page, part["code"]]}">Open in the workbench</a></p>'
        return part[0]

    return PART.sub(replace, text)


def contents(text: str) -> Navigation:
    """The headings and the pages of the contents."""
    parts: Navigation = []
    entries: Navigation = []
    for heading, title, link in re.findall(r"^###? (.*)|^[|-] \[(.*?)\]\((.*?)\)", text, re.M):
        if heading:
            entries = []
            parts.append({heading: entries})
        else:
            entries.append({title: staged(target(CONTENTS, link))})
    return [part for part in parts if any(part.values())]


def finish(frame: Frame, file: Path, text: str) -> str:
    """Gives a page of MkDocs the site's header. Code and tables may scroll, so the keyboard must reach them."""
    above = "../" * (len(file.relative_to(frame.folder).parts) - 1)
    title, words = (html.escape(html.unescape(re.sub(r"<.*?>", "", found[1]))) if found else ""
                    for found in (re.search(rf"<article>.*?<{name}\b[^>]*>(.*?)</{name}>", text, re.S) for name in ("h1", "p")))
    head = previews(above, title, " ".join(words.split()), "preview.png") + f"<title>{title} – Spacelike</title>"
    top, mark, rest = text.partition("<article>")
    rest = rest.replace("/@ABOVE@", above).replace("<pre>", '<pre tabindex="0">').replace("<table>", '<table tabindex="0">')
    return frame.dress(top, above, "Manual", head) + mark + rest.replace("<th></th>", "<td></td>")


def write(program: Program, frame: Frame, on_site: dict[str, str]) -> None:
    """`on_site` has the addresses of the scenarios that have pages."""
    pages, folder = crawl(), frame.folder / "manual"
    scenarios = on_site | in_workbench(program, [path for path in pages if path.endswith((".json", ".jsonc")) and path not in on_site])
    with tempfile.TemporaryDirectory() as name:
        work = Path(name)
        blocks = examples(program, pages, work / "examples")
        for path in pages.keys() - scenarios.keys():
            file = work / "pages" / staged(path)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes((ROOT / path).read_bytes() if path.endswith(PICTURES) else rewrite(path, pages[path], scenarios, blocks).encode())
        (work / "mkdocs.yml").write_text(json.dumps({
            "site_name": "Spacelike", "docs_dir": "pages", "site_dir": str(folder), "use_directory_urls": False,
            "theme": {"name": None, "custom_dir": str(HERE / "theme")}, "nav": contents(pages[CONTENTS]),
            "plugins": [{"search": {"separator": r"[^A-Za-z0-9_]+"}}]}))
        done = subprocess.run(["mkdocs", "build", "--strict"], cwd=work, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{done.stderr[-3000:]}viz/ext/web/site/build: mkdocs failed")
    for file in folder.rglob("*.html"):
        file.write_text(finish(frame, file, file.read_text()))
    index = json.loads((folder / "search/search_index.json").read_text())
    code = {re.sub(r"(README)?\.md$", lambda end: "index.html" if end[1] else ".html", staged(path)) for path in pages if not path.endswith(".md")}
    index["docs"] = [entry for entry in index["docs"] if entry["location"].partition("#")[0] not in code]
    (folder / "search/search_index.json").write_text(json.dumps(index))
    shutil.copyfile(HERE / "search.js", folder / "search/main.js")
