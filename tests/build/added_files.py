#!/usr/bin/env python3
"""Reads the C++ files that were added since BASE with clang-format and clang-tidy. Older files are left alone,
also if they were moved. The analyzer follows paths in those of them whose code has changed since ANALYZED.

Usage: added_files.py BUILD [FILE ..]; with files, only these, and all with the analyzer. BUILD is a folder that has
been built, for the headers that are made there."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from compile_flags import Source, build_jobs, clang_library_flags, llvm_tool, sources_of

BASE = "38fe43f"
# The analyzer has read the code of this commit. It needs a second for each file, so move this on with each release.
ANALYZED = "aa6f01dc"
ANALYZER_BUDGET = ["-Xclang", "-analyzer-config", "-Xclang", "max-nodes=10000"]  # for each function
# The analyzer does not follow Qt's reference counts, nor the slot objects that Qt's library takes over.
QT_OWNERSHIP = re.compile(r"\S*/QtCore/q(object|objectdefs|timer|sharedpointer_impl)\.h:.*\[clang-analyzer-cplusplus\.NewDelete")
COMPLAINT = re.compile(r"^(?=\S.*:\d+:\d+: (?:error|warning): )", re.MULTILINE)
CLANG = ["clang++", *clang_library_flags()]
CLANG_TIDY = llvm_tool("clang-tidy")
FORMAT_VERSION = "version 14."  # others break some lines elsewhere
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
ANY_INCLUDE = re.compile(r'^#include (<[^>]+>|"[^"]+\.h")', re.MULTILINE)
LINE_COMMENT_OR_STRING = re.compile(r'//(?!.*NOLINT).*|("(?:\\.|[^"\\\n])*")')
SKIPPED = 77
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def git(*arguments: str) -> str | None:
    """Returns what git prints, or None if it fails."""
    done = subprocess.run(["git", "-C", ROOT, *arguments], text=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    return done.stdout if done.returncode == 0 else None


def old_paths(base: str) -> set[str]:
    """Returns all paths that the files of base have had. Moves are followed commit by commit, since a file that
    was moved and then edited may have too little in common with its first version."""
    options = ["--find-renames", "-l0", "--diff-filter=R", "--name-status", "--format="]
    moves = (git("log", "--reverse", "--topo-order", *options, f"{base}..HEAD") or "") + (
        git("diff", *options, "HEAD") or "")
    old = set((git("ls-tree", "-r", "--name-only", base) or "").splitlines())
    for move in filter(None, moves.splitlines()):
        _, before, after = move.split("\t")
        if before in old:
            old.add(after)
    return old


def added_since(base: str) -> list[str] | None:
    """Returns the paths of the added files, uncommitted ones included, or None if git does not know base."""
    committed = git("diff", "--find-renames", "--diff-filter=A", "--name-only", "-z", base)
    if committed is None:
        return None
    new = git("ls-files", "--others", "--exclude-standard", "-z") or ""
    return sorted(set(filter(None, (committed + new).split("\0"))) - old_paths(base))


def added_files() -> list[str] | None:
    added = added_since(BASE)
    return added and [name for name in added if name.startswith(("src/", "tests/")) and name.endswith((".cpp", ".h"))]


def code_of(text: str) -> list[str]:
    """Returns the words of a C++ text, without its line comments and its includes of the project's headers. A NOLINT
    comment counts as code."""
    return LINE_COMMENT_OR_STRING.sub(lambda found: found[1] or "", INCLUDE.sub("", text)).split()


def unchanged_files() -> set[str]:
    """Returns the full paths of the sources that are as in ANALYZED, apart from their place, their includes, comments
    and spacing."""
    sources = {name for name in (git("ls-tree", "-r", "--name-only", ANALYZED) or "").splitlines() if name.endswith(".cpp")}
    for change in (git("diff", "--name-status", "--find-renames", "-l0", ANALYZED) or "").splitlines():
        before, after = change.split("\t")[1], change.split("\t")[-1]
        if before not in sources:
            continue
        sources.remove(before)
        path = Path(ROOT, after)
        if path.exists() and code_of(path.read_text("utf-8")) == code_of(git("show", f"{ANALYZED}:{before}") or ""):
            sources.add(after)
    return {os.path.join(ROOT, name) for name in sources}


def format_complaints(files: list[str]) -> str:
    """Returns what clang-format would change."""
    tool = shutil.which("clang-format-14") or shutil.which("clang-format")
    if not tool or FORMAT_VERSION not in subprocess.run([tool, "--version"], text=True, stdout=subprocess.PIPE).stdout:
        print("The format is not checked: clang-format 14 is not installed.")
        return ""
    done = subprocess.run([tool, "--dry-run", "-Werror", *files], cwd=ROOT, text=True, stderr=subprocess.PIPE)
    return done.stderr


def is_test(name: str) -> bool:
    return os.path.basename(name).startswith("tst_")


def include_line(name: str, place: str, is_analyzed: bool) -> str:
    """The analyzer follows paths only in the sources that a file named UnifiedSource includes itself. So the others are
    included through a header, which is written into the folder place."""
    line = f'#include "{name}" // NOLINT(bugprone-suspicious-include)'
    if is_analyzed:
        return line
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".h", dir=place, delete=False) as header:
        header.write(line + "\n")
    return f'#include "{header.name}"'


def joined(names: list[str], place: str, unanalyzed: set[str]) -> str:
    """Returns a source file that includes all of these. Tests each have a main() and much else of the same name, so
    they get a namespace each, after the headers that they include."""
    lines = [include_line(name, place, name not in unanalyzed) for name in names]
    if not is_test(names[0]):
        return "\n".join(lines) + "\n"
    # What moc's output includes since Qt 6.5.
    headers = dict.fromkeys(["<QtCore/qtmochelpers.h>", "<QtCore/qxptype_traits.h>"])
    for name in names:
        with open(name, encoding="utf-8") as file:
            for header in ANY_INCLUDE.findall(file.read()):
                beside = os.path.join(os.path.dirname(name), header.strip('"'))
                headers[f'"{beside}"' if os.path.isfile(beside) else header] = None
    return "\n".join([f"#if __has_include({header})\n#include {header}\n#endif" for header in headers]
                     + [f"namespace test{i} {{\n{line}\n}}" for i, line in enumerate(lines)]) + "\n"


def tidy_complaints(sources: list[Source], files: list[str], unanalyzed: set[str]) -> str:
    """Returns the warnings of clang-tidy in these files. Headers are read with the sources that include them.

    Most of the time goes into headers of Qt and the standard library, so sources with the same flags are read as one.
    If two of them use the same name, so that they don't compile together, each half is read by itself."""
    heaps: dict[tuple[bool, str], list[Source]] = {}
    for source in sources:
        heaps.setdefault((is_test(source.file), " ".join(source.flags)), []).append(source)
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(build_jobs()) as pool:
        only = json.dumps([{"name": os.path.basename(name)} for name in files])

        def read(heap: list[Source]) -> str:
            place = tempfile.mkdtemp(dir=folder)
            unit = os.path.join(place, "UnifiedSource.cpp") if len(heap) > 1 else heap[0].file
            if len(heap) > 1:
                with open(unit, "w", encoding="utf-8") as file:
                    file.write(joined([source.file for source in heap], place, unanalyzed))
            with open(os.path.join(place, "compile_commands.json"), "w", encoding="utf-8") as database:
                json.dump([{"file": unit, "directory": heap[0].directory,
                            "arguments": [*CLANG, *heap[0].flags, *ANALYZER_BUDGET, "-Wno-everything", "-c", unit]}],
                          database)
            done = subprocess.run([CLANG_TIDY, "--quiet", "-p", place, f"--config-file={ROOT}/.clang-tidy",
                                   f"--line-filter={only}", unit],
                                  text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            if len(heap) > 1 and "[clang-diagnostic-error" in done.stdout:
                return read(heap[:len(heap) // 2]) + read(heap[len(heap) // 2:])
            printed = re.sub(r"^\d+ warnings? generated\.\n", "", done.stdout, flags=re.MULTILINE)
            if done.returncode < 0:
                return f"{printed}clang-tidy was ended by signal {-done.returncode}.\n"
            return "".join(each for each in COMPLAINT.split(printed) if done.returncode and not QT_OWNERSHIP.match(each))

        return "".join(pool.map(read, sorted(heaps.values(), key=len, reverse=True)))


def analyzer_complaints() -> str:
    """Returns a complaint unless the analyzer finds a use after free in one of two joined files."""
    texts = {"freed.cpp": "int freed() { int *p = new int(1); delete p; return *p; }\n", "empty.cpp": ""}
    with tempfile.TemporaryDirectory() as top:
        folder = os.path.join(top, "src")
        os.mkdir(folder)
        for name, text in texts.items():
            with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        found = tidy_complaints([Source(os.path.join(folder, name), folder, []) for name in texts], list(texts), set())
    return "" if "cplusplus.NewDelete" in found else "The analyzer misses a planted use after free.\n"


def sources_for(files: list[str], build: str) -> list[Source]:
    """Returns the sources among these files, and for each header that none of them includes one that does."""
    known = {os.path.relpath(source.file, ROOT): source for source in sources_of(build)}
    chosen = {name: known[name] for name in files if name in known}
    for name in files:
        if name.endswith(".cpp") and name not in known:
            print(f"{name} is not part of this build, so clang-tidy does not read it. If it is new, run cmake first.")
    unread = {name for name in files if name.endswith(".h")}
    for name, source in sorted(known.items(), key=lambda item: item[0] not in chosen):
        with open(source.file, encoding="utf-8") as file:
            included = {folder + header for header in INCLUDE.findall(file.read())
                        for folder in ("src/", "tests/", os.path.dirname(name) + "/")}
        if included & unread:
            unread -= included
            chosen[name] = source
    return list(chosen.values())


def main(build: str, *chosen: str) -> int:
    files = [os.path.relpath(name, ROOT) for name in chosen] or added_files()
    if files is None:
        print(f"Added files are not checked: this clone has no history back to {BASE}"
              " (fetch it with `git fetch --unshallow`).")
        return SKIPPED
    if not shutil.which(CLANG_TIDY):
        print("Added files are not checked: clang-tidy is not installed (packaging/deps.sh ci installs it).")
        return SKIPPED
    complaints = ""
    if files:
        sources = sources_for(files, os.path.abspath(build))
        complaints = format_complaints(files) + analyzer_complaints()
        complaints += tidy_complaints(sources, files, set() if chosen else unchanged_files())
    print(complaints, end="")
    print(f"{len(files)} files read, {'with complaints' if complaints else 'all clean'}")
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
