#!/usr/bin/env python3
"""Checks the documentation: runs every command and example as it is written, follows every link, and compares it with
the programs. tests/build/README.md describes how an example is marked.

Usage: pages.py FLOTILLA_CLI BUILD [PAGE ..]; with pages, only the examples of these."""

import json
import os
import re
import select
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unicodedata
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parents[2]
FENCE = re.compile(r"^(?P<indent> *)```(?P<info>[^\n`]*)\n(?P<text>.*?)^(?P=indent)```$", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\(([^)\s]+)\)|(?:src|srcset)=\"([^\"]+)\"")
HEADING = re.compile(r"^#+ +(.+)$", re.MULTILINE)
SCENARIO_NAME = re.compile(r"# (\S+\.flotilla)\n")
MENU_ENTRY = re.compile(r"\*\*([^*>|]+ > [^*|]+)\*\*")
# In place of packaging/run.sh, which would build first.
RUN_SCRIPT = '#!/bin/sh\n[ "$1" = --cli ] && shift && exec "${0%/*}/../build/quick/bin/flotilla-cli" "$@"\n'
# In place of "sqlite3 FILE QUERY", which not every system has.
SQLITE_SCRIPT = f"""#!/bin/sh
exec {shlex.quote(sys.executable)} -c 'import sqlite3, sys
for row in sqlite3.connect(sys.argv[1]).execute(sys.argv[2]): print(*row, sep="|")' "$@"
"""
SECONDS_AN_EXAMPLE = 60


class Example(NamedTuple):
    """A fenced block of a page."""

    place: str  # file and line
    language: str
    marks: dict[str, str]  # "exit": "3"; marks without a value are ""
    text: str


def examples_of(page: Path, root: Path = ROOT) -> list[Example]:
    """Returns the fenced blocks of a page in their order."""
    content = page.read_text(encoding="utf-8")
    found = []
    for match in FENCE.finditer(content):
        language, *marks = match["info"].split() or [""]
        indent = len(match["indent"])
        text = "".join(line[indent:] for line in match["text"].splitlines(keepends=True))
        line = content.count("\n", 0, match.start()) + 1
        named = dict((mark.split("=", 1) + [""])[:2] for mark in marks)
        found.append(Example(f"{page.relative_to(root)}:{line}", language, named, text))
    return found


def values_of(text: str) -> list[Any]:
    """Returns the JSON values of a text, which may be split over lines. Keys stay in their order."""
    decoder = json.JSONDecoder(object_pairs_hook=lambda pairs: pairs)
    values = []
    rest = text.strip()
    while rest:
        value, end = decoder.raw_decode(rest)
        values.append(value)
        rest = rest[end:].strip()
    return values


def gist_of(line: str) -> str:
    """Returns the first sentence of a line without its numbers, which depend on when the reader types."""
    line = line.rpartition("\x1b[J")[2]  # what is erased, such as a prompt
    return re.sub(r"\d+", "0", " ".join(line.split())).partition(". ")[0].rstrip(".")


class Reader:
    """Runs the examples of one page in a folder of their own, like a reader who types them one after the other."""

    def __init__(self, cli: Path, folder: Path) -> None:
        self.folder = folder
        self.output = ""
        self.servers: list[subprocess.Popen[bytes]] = []
        self.terminals: list[int] = []
        programs = folder / "build" / "quick" / "bin"
        programs.mkdir(parents=True)
        (programs / "flotilla-cli").symlink_to(cli)
        (programs / "sqlite3").write_text(SQLITE_SCRIPT)
        (programs / "sqlite3").chmod(0o755)
        (folder / "resources").symlink_to(ROOT / "resources")
        script = folder / "packaging" / "run.sh"
        script.parent.mkdir()
        script.write_text(RUN_SCRIPT)
        script.chmod(0o755)
        self.environment = {**os.environ, "PATH": f"{programs}:{os.environ['PATH']}", "QT_QPA_PLATFORM": "offscreen",
                            "XDG_RUNTIME_DIR": str(folder)}

    def complaint(self, example: Example) -> str:
        """Runs an example. Returns what is wrong with it, or ""."""
        if "no-run" in example.marks and example.language == "sh":
            return self._missing_script(example)
        if "no-run" in example.marks and example.language == "powershell":
            return ""
        if example.language == "flotilla":
            name = (SCENARIO_NAME.match(example.text) or ["", "example.flotilla"])[1]
            (self.folder / name).write_text(example.text, encoding="utf-8")
            if "no-run" in example.marks:
                return ""
            return self._run(["flotilla-cli", "run", "--engine", "pure", name], example)
        if example.language == "sh" and "background" in example.marks:
            return self._start(example)
        if example.language == "sh" and "terminal" in example.marks:
            return self._start_at_terminal(example)
        if example.language == "text" and "typed" in example.marks:
            return self._type(example)
        if example.language == "sh":
            return self._run(["bash", "-euo", "pipefail", "-c", example.text], example)
        if example.language == "json":
            return self._json_complaint(example)
        if example.language == "text":
            printed = self.output if "excerpts" in example.marks else self.output.splitlines()
            missing = [line for line in example.text.splitlines() if line not in printed]
            return f"is not in the output, which is\n{self.output}" if "output" in example.marks and missing else ""
        return f'"{example.language}" is no kind of example; tests/build/README.md lists them'

    def leave(self) -> None:
        """Ends the servers that examples have started."""
        for server in self.servers:
            server.send_signal(signal.SIGINT)
            try:
                server.wait(10)
            except subprocess.TimeoutExpired:
                server.kill()
                server.wait()
        for end in self.terminals:
            os.close(end)

    def _run(self, command: list[str], example: Example) -> str:
        expected = int(example.marks.get("exit", "0"))
        try:
            done = subprocess.run(command, cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, timeout=SECONDS_AN_EXAMPLE, check=False)
        except subprocess.TimeoutExpired:
            return f"does not end within {SECONDS_AN_EXAMPLE} s"
        self.output = done.stdout
        if done.returncode == expected:
            return ""
        return f"ends with {done.returncode}, not with {expected}:\n{(done.stdout + done.stderr)[-2000:]}"

    def _start(self, example: Example) -> str:
        """Starts a server and waits until it says that it is ready."""
        log = self.folder / f"server-{len(self.servers)}"
        with log.open("wb") as file:
            server = subprocess.Popen(["bash", "-c", f"exec {example.text}"], cwd=self.folder, env=self.environment,
                                      stdin=subprocess.PIPE, stdout=file, stderr=file)
        self.servers.append(server)
        for _ in range(SECONDS_AN_EXAMPLE * 10):
            if b"127.0.0.1" in log.read_bytes():
                return ""
            if server.poll() is not None:
                break
            time.sleep(0.1)
        return f"is not ready: {log.read_text(encoding='utf-8')}"

    def _start_at_terminal(self, example: Example) -> str:
        """Starts serve at a pseudo-terminal, and waits for its first commit."""
        keys, terminal = os.openpty()
        self.terminals += [terminal, keys]
        self.servers.append(subprocess.Popen(["bash", "-c", f"exec {example.text}"], cwd=self.folder, env=self.environment,
                                             stdin=terminal, stdout=terminal, stderr=terminal, start_new_session=True))
        return self._await_lines(["0.0 ms The no-op is committed."])

    def _type(self, example: Example) -> str:
        """Types the first line of an example, and waits for its other lines or for its exit code."""
        typed, *answer = example.text.splitlines()
        os.write(self.terminals[-1], f"{typed}\n".encode())
        if "exit" not in example.marks:
            return self._await_lines(answer)
        deadline = time.monotonic() + SECONDS_AN_EXAMPLE
        while (code := self.servers[-1].poll()) is None and time.monotonic() < deadline:
            self._read_terminal()
        return "" if code == int(example.marks["exit"]) else f"ends with {code}, not with {example.marks['exit']}"

    def _await_lines(self, lines: list[str]) -> str:
        deadline = time.monotonic() + SECONDS_AN_EXAMPLE
        screen = ""
        while not set(map(gist_of, lines)) <= set(map(gist_of, screen.splitlines())):
            if time.monotonic() > deadline or self.servers[-1].poll() is not None:
                return f"is not in the terminal, which has\n{screen}{self._read_terminal()}"
            screen += self._read_terminal()
        return ""

    def _read_terminal(self) -> str:
        keys = self.terminals[-1]
        return os.read(keys, 65536).decode(errors="replace") if select.select([keys], [], [], 0.1)[0] else ""

    def _json_complaint(self, example: Example) -> str:
        try:
            values = values_of(example.text)
        except json.JSONDecodeError as error:
            return f"is no JSON: {error}"
        if "in" in example.marks:
            trace = self.folder / example.marks["in"]
            lines = values_of(trace.read_text(encoding="utf-8")) if trace.exists() else []
            missing = [value for value in values if value not in lines]
            return f"is not in {trace.name}: {missing[0]}" if missing else ""
        if "output" in example.marks and values != values_of(self.output):
            return f"is not the output, which is\n{self.output}"
        return ""

    @staticmethod
    def _missing_script(example: Example) -> str:
        """Of an example that is not run: its scripts are there at least."""
        for program in re.findall(r"^((?:packaging|tests)/\S+)", example.text, re.MULTILINE):
            if not os.access(ROOT / program, os.X_OK):
                return f"{program} is no program"
        return ""


def example_complaints(page: Path, cli: Path) -> list[str]:
    """Returns what is wrong with the examples of a page."""
    examples = examples_of(page)
    if not examples:
        return []
    with tempfile.TemporaryDirectory() as folder:
        reader = Reader(cli, Path(folder))
        try:
            results = [(example, reader.complaint(example)) for example in examples]
        finally:
            reader.leave()
    return [f"{example.place}: this example {result}" for example, result in results if result]


def readme_complaints(page: Path, cli: Path, is_installed: bool) -> list[str]:
    """Returns what fails if the README's examples are pasted twice into a system that has only a shell and Flotilla."""
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as programs:
        reader = Reader(cli, Path(folder))
        reader.environment["PATH"] = programs
        Path(programs, "bash").symlink_to(shutil.which("bash") or "/bin/bash")
        if is_installed:
            Path(programs, "flotilla-cli").symlink_to(cli)
            Path(folder, "packaging/run.sh").unlink()
        examples = examples_of(page, page.parent)
        if not any("output" in example.marks for example in examples):
            return ["README.md has no example with its output"]
        return [f"{example.place}: in a clean system, this example {result}"
                for example in examples * 2 if (result := reader.complaint(example))]


def anchors_of(page: Path) -> set[str]:
    """Returns the names by which a link can point to a heading of a page, as code hosts make them."""
    names: set[str] = set()
    for heading in HEADING.findall(FENCE.sub("", page.read_text(encoding="utf-8"))):
        plain = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", heading).lower()
        name = "".join(c for c in plain if c in " -_" or unicodedata.category(c)[0] in "LN").replace(" ", "-")
        count = sum(1 for known in names if known == name or re.fullmatch(re.escape(name) + r"-\d+", known))
        names.add(f"{name}-{count}" if count else name)
    return names


def link_complaints(pages: list[Path], root: Path) -> list[str]:
    """Returns the links that lead nowhere. root: no link leads out of this folder."""
    complaints = []
    for page in pages:
        for match in LINK.finditer(FENCE.sub("", page.read_text(encoding="utf-8"))):
            link = match[1] or match[2]
            if re.match(r"[a-z]+:", link):
                continue
            name, _, anchor = link.partition("#")
            target = (page.parent / name).resolve() if name else page
            known = target.exists() and target.is_relative_to(root)
            if not known or (anchor and anchor not in anchors_of(target)):
                complaints.append(f"{page.relative_to(root)}: the link {link} leads nowhere")
    return complaints


def installed_complaints(cli: Path) -> list[str]:
    """Returns the dead links of the pages as they are installed, and the failing examples of that README."""
    with tempfile.TemporaryDirectory() as folder:
        script = ROOT / "resources" / "docs" / "install.cmake"
        done = subprocess.run(["cmake", f"-DSOURCE_DIR={ROOT}", f"-DPAGES_DIR={folder}", "-P", script],
                              capture_output=True, text=True, check=False)
        if done.returncode != 0:
            return [f"The pages can't be installed: {done.stderr}"]
        pages = sorted(Path(folder).resolve().rglob("*.md"))
        complaints = link_complaints(pages, Path(folder).resolve())
        complaints += readme_complaints(Path(folder, "README.md"), cli, is_installed=True)
        return [f"Installed: {complaint}" for complaint in complaints]


def command_line_complaints(cli: Path) -> list[str]:
    """Returns the commands and options of flotilla-cli that its page lacks."""
    page = (ROOT / "resources/docs/command-line.md").read_text(encoding="utf-8")
    others = {"render": "render.md", "etcd": "etcd.md", "watch": "etcd-watch.md",
              "question": "questions.md", "grade": "class.md", "sheet": "class.md",
              "situation": "situations.md"}

    def help_of(*command: str) -> str:
        return subprocess.run([cli, *command, "--help"], capture_output=True, text=True, check=False,
                              env={**os.environ, "QT_QPA_PLATFORM": "offscreen"}).stdout

    complaints = []
    for command in re.findall(r"^  ([a-z]+) .*", help_of(), re.MULTILINE):
        text = (ROOT / "resources/docs" / others.get(command, "command-line.md")).read_text(encoding="utf-8")
        for option in sorted(set(re.findall(r"(?:^|[ \[])(--[a-z-]+)", help_of(command))) - {"--help"}):
            if option not in text and option != "--json":
                complaints.append(f"resources/docs: {option} of flotilla-cli {command} is not described")
        if not re.search(rf"\[`{command}\b", page):
            complaints.append(f"resources/docs/command-line.md: flotilla-cli {command} is not described")
    return complaints


def scenario_complaints(cli: Path) -> list[str]:
    """Returns the lines of syntax in which the page of the scenario language differs from the parser's table."""
    page = (ROOT / "resources/docs/scenario.md").read_text(encoding="utf-8")
    written = {line for match in FENCE.finditer(page) if match["info"] == "text" for line in match["text"].splitlines()}
    table = subprocess.run([cli, "run", "--help"], capture_output=True, text=True, check=True).stdout
    accepted = set(re.findall(r"^  (\S.*)", table.partition("Scenario commands:")[2], re.MULTILINE))
    return [f"resources/docs/scenario.md and src/formats/scenario/parser_commands.cpp differ in: {line}"
            for line in sorted(written ^ accepted)]


def lesson_complaints() -> list[str]:
    """Returns the lessons that the page on teaching lacks."""
    page = (ROOT / "resources/docs/teaching.md").read_text(encoding="utf-8")
    complaints = []
    for number, lesson in enumerate(sorted((ROOT / "resources/lessons").rglob("*.flotilla"), key=lambda f: f.name), 1):
        title = re.search(r'^title "(.+)"', lesson.read_text(encoding="utf-8"), re.MULTILINE)
        if title and f"| {number} {title[1]} |" not in page:
            complaints.append(f"resources/docs/teaching.md: lesson {number} is {title[1]}")
    return complaints


def menu_entries() -> dict[str, str]:
    """Returns every menu entry of the window ("Time > Step back") with its key. Menus are entries too."""
    table = (ROOT / "src/gui/input/command_table.cpp").read_text(encoding="utf-8")
    paths: dict[str, str] = {}
    entries = {}
    for parent, name, title in re.findall(r'\{Menu::(\w+), "menu(\w+)", SAYS\("([^"]+)"\)', table):
        paths[name] = paths.get(parent, title.replace("&", ""))
        entries[paths[name]] = ""
    command = r'COMMAND\((\w+)\),\s*Menu::(\w+),\s*\d+,\s*"([^"]*)",\s*\w+,\s*SAYS\("([^"]+)"'
    listed = re.findall(r"\w+", table.partition("kInMenuBar[] = {")[2].partition("}")[0])
    for name, menu, keys, text in re.findall(command, table):
        if name in listed:
            entries[f"{paths[menu]} > {re.sub('[&…]', '', text)}"] = keys.split("; ")[0]
    return entries


def menu_complaints(pages: list[Path]) -> list[str]:
    """Returns the menu entries that pages name and the window does not have, and wrong keys beside them."""
    known = menu_entries()
    complaints = []
    for page in pages:
        content = re.sub("</?kbd>", "", page.read_text(encoding="utf-8"))
        name = page.relative_to(ROOT)
        complaints += [f"{name}: the window has no {entry}"
                       for entry in MENU_ENTRY.findall(re.sub(r"\n(?!\|)", " ", content)) if entry not in known]
        # A key stands in brackets behind its entry, or in the next column.
        told = [([entry], key) for entry, key in re.findall(MENU_ENTRY.pattern + r" \(([^) ]+)\)", content)]
        for row in re.findall(r"^\| .+ \|$", content, re.MULTILINE):
            cells = row.strip("| ").split(" | ")
            told += [(MENU_ENTRY.findall(cell), keys) for cell, keys in zip(cells, cells[1:])]
        for entries, keys in told:
            expected = [known.get(entry, "") for entry in entries]
            if entries and keys not in (", ".join(expected), " ".join(expected)):
                complaints.append(f"{name}: the key of {', '.join(entries)} is {', '.join(expected)}, not {keys}")
    return complaints


def version_complaints(build: Path) -> list[str]:
    """Returns how the changelog, the metainfo and the build differ in their versions."""
    cache = (build / "CMakeCache.txt").read_text(encoding="utf-8")
    built = re.search(r"^CMAKE_PROJECT_VERSION:STATIC=(.+)$", cache, re.MULTILINE)
    changelog = re.findall(r"^## (\S+) \((\S+)\)$", (ROOT / "CHANGELOG.md").read_text(encoding="utf-8"), re.MULTILINE)
    if not built or not changelog or changelog[0][0] != built[1]:
        return ["CHANGELOG.md begins with the version of CMakeLists.txt and its date: ## 1.2.3 (2027-01-31)"]
    metainfo = (ROOT / "packaging/linux/flotilla.metainfo.xml.in").read_text(encoding="utf-8")
    releases = re.findall(r'<release version="([^"]+)" date="([^"]+)"', metainfo.replace("@PROJECT_VERSION@", built[1]))
    return [f"CHANGELOG.md and the metainfo differ in version {version} of {date}"
            for version, date in sorted(set(changelog) ^ set(releases))]


def all_pages() -> list[Path]:
    """Returns the pages of the source tree."""
    folders = [folder for folder in ROOT.iterdir() if folder.is_dir() and folder.name not in ("build", ".git")]
    return sorted([*ROOT.glob("*.md"), *(page for folder in folders for page in folder.rglob("*.md"))])


def main(cli: Path, build: Path, only: list[str]) -> int:
    pages = [Path(name).resolve() for name in only] or all_pages()
    with ThreadPoolExecutor(2) as workers:
        complaints = sum(workers.map(lambda page: example_complaints(page, cli), pages), [])
    if not only:
        complaints += link_complaints(pages, ROOT) + installed_complaints(cli) + menu_complaints(pages)
        complaints += readme_complaints(ROOT / "README.md", cli, is_installed=False)
        complaints += command_line_complaints(cli) + scenario_complaints(cli) + lesson_complaints()
        complaints += version_complaints(build)
    print("\n".join(complaints), file=sys.stderr)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3:]))
