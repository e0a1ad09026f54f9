#!/usr/bin/env python3
"""Checks that the source files compile alone. In a unity build, a file can use a header that only
another file includes.

clang reads each file with the flags of its target, and generates no code. Most of that time would go into headers,
so files share precompiled ones. These form a tree: a file gets only headers that it includes anyway.

Usage: alone.py BUILD [all | FILE ..]. By default, it reads at most MOST_FILES files that have not passed in their
current state, the most recently changed first. BUILD is a folder that has been built; BUILD/alone.txt lists
the passed files."""

import functools
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import Future, ThreadPoolExecutor
from typing import NamedTuple

from compile_flags import Source, build_jobs, clang_library_flags, llvm_tool, sources_of

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
SKIPPED = 77
MOST_FILES = 40  # about a minute and a half of CPU time
RECENT_COMMITS = 300
DIRECTIVE = re.compile(r'^[ \t]*#[ \t]*(if|endif|include[ \t]*[<"]([^>"]+)[>"])', re.MULTILINE)
GUARD = re.compile(r"\A[^#]*#ifndef (\w+)\s+#define \1\s")
# These warnings mean that the linker will miss a definition.
COMPILER = [llvm_tool("clang++"), *clang_library_flags(), "-Wno-everything", "-Werror=undefined-inline",
            "-Werror=undefined-internal"]

# Estimates of the time for reading, in bytes of Qt's headers. They affect only the speed of the check.
COST_OF_OWN_BYTE = 12
COST_OF_STANDARD_HEADER = 60_000
COST_OF_PRECOMPILING = 500_000


class Header(NamedTuple):
    """A header that can be precompiled."""

    name: str  # a path, or the name of a standard header
    macros: tuple[str, ...] = ()  # the -D flags, if its content depends on them


class Unit(NamedTuple):
    """A source file with all headers that it is certain to include, in their order."""

    source: Source
    headers: dict[Header, None]


@functools.cache
def text_of(path: str) -> str:
    with open(path, encoding="utf-8", errors="replace") as file:
        return file.read()


@functools.cache
def is_guarded(path: str) -> bool:
    """True if a file can be included twice."""
    return "#pragma once" in text_of(path) or bool(GUARD.match(text_of(path)))


@functools.cache
def includes_of(path: str) -> list[str]:
    """Returns the names that a file includes outside of any #if but its include guard."""
    text = text_of(path)
    depth = -1 if GUARD.match(text) else 0
    names = []
    for directive, name in DIRECTIVE.findall(text):
        if not name:
            depth += 1 if directive == "if" else -1
        elif depth <= 0:
            names.append(name)
    return names


@functools.cache
def find(name: str, folders: tuple[str, ...]) -> str | None:
    """Returns the path of a header, or None if it is in none of these folders."""
    paths = (os.path.normpath(os.path.join(folder, name)) for folder in folders)
    return next((path for path in paths if os.path.isfile(path)), None)


@functools.cache
def cost_of(header: Header) -> int:
    if not os.path.isabs(header.name):
        return COST_OF_STANDARD_HEADER
    return os.path.getsize(header.name) * (COST_OF_OWN_BYTE if header.name.startswith(ROOT) else 1)


def folders_of(flags: list[str]) -> list[str]:
    """Returns the folders in which these flags look for headers."""
    return [flag.removeprefix("-I") for before, flag in zip(["", *flags], flags)
            if flag.startswith("-I") or before == "-isystem"]


def unit_of(source: Source) -> Unit:
    folders = tuple(folders_of(source.flags))
    macros = tuple(flag for flag in source.flags if flag.startswith("-D"))
    headers: dict[Header, None] = {}
    seen = set()

    def visit(path: str) -> None:
        for name in includes_of(path):
            found = find(name, (os.path.dirname(path),)) or find(name, folders)
            if (found or name) in seen:
                continue
            seen.add(found or name)
            if not found:
                if re.fullmatch("[a-z_]+", name):
                    headers[Header(name)] = None
                continue
            if is_guarded(found):
                is_of_tests = found.startswith(os.path.join(ROOT, "tests")) or "QtTest" in found
                headers[Header(found, macros if is_of_tests else ())] = None
            visit(found)

    visit(source.file)
    return Unit(source, headers)


def common_headers(units: list[Unit]) -> set[Header]:
    return set(units[0].headers).intersection(*(unit.headers for unit in units[1:]))


def best_group(units: list[Unit], known: set[Header]) -> list[Unit]:
    """Returns the units that save most time by sharing more headers than these, or [] if sharing does not pay."""
    users: dict[Header, int] = defaultdict(int)  # one bit per unit
    for number, unit in enumerate(units):
        for header in unit.headers.keys() - known:
            users[header] |= 1 << number
    costs: dict[int, int] = defaultdict(int)
    for header, group in users.items():
        costs[group] += cost_of(header)

    def saving(group: int) -> float:
        shared = sum(cost for others, cost in costs.items() if others & group == group)
        return shared * (group.bit_count() - 1.5) - COST_OF_PRECOMPILING

    best = max(sorted(costs), key=saving, default=0)
    return [unit for number, unit in enumerate(units) if best >> number & 1] if saving(best) > 0 else []


def compile_with(precompiled: str | None, arguments: list[str]) -> str:
    """Returns the errors of the compiler, or "" if it succeeds."""
    done = subprocess.run([*COMPILER, *(["-include-pch", precompiled] if precompiled else []), *arguments],
                          text=True, stderr=subprocess.PIPE)
    return (done.stderr or f"clang++ has failed on {arguments[-1]}\n") if done.returncode else ""


def flags_of(source: Source) -> list[str]:
    """Returns the flags without warnings and without those that keep targets from sharing a precompiled header."""
    return [flag for flag in source.flags if not flag.startswith(("-W", "-g", "-O", "-fPI"))] + ["-fPIC"]


def precompile(units: list[Unit], headers: set[Header], base: Future[str | None], folder: str) -> str | None:
    """Returns the file that adds these headers to `base`. If they don't compile, returns `base`."""
    handle, name = tempfile.mkstemp(".h", dir=folder)
    with open(handle, "w", encoding="utf-8") as file:
        file.writelines(f"#include <{header.name}>\n" for header in units[0].headers if header in headers)
    flags = [flag for flag in flags_of(units[0].source)
             if not flag.startswith("-D") or all(flag in unit.source.flags for unit in units)]
    errors = compile_with(base.result(),
                          [*flags, "-fpch-instantiate-templates", "-xc++-header", "-o", name + ".pch", name])
    return base.result() if errors else name + ".pch"


def read(source: Source, base: Future[str | None]) -> str:
    """Returns the errors of a file. It is read again without precompiled headers before an error is believed."""
    arguments = [*flags_of(source), "-fsyntax-only", source.file]
    return compile_with(base.result(), arguments) and compile_with(None, arguments)


def errors_of(units: list[Unit]) -> dict[str, str]:
    """Returns the errors by file, for the files that have some."""
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(build_jobs()) as pool:
        # A job waits only for jobs that were submitted before it.
        pending: list[tuple[list[Unit], set[Header], Future[str | None]]] = [(units, set(), pool.submit(lambda: None))]
        files = []
        while pending:
            rest, known, base = pending.pop(0)
            while group := best_group(rest, known):
                common = common_headers(group)
                pending.append((group, common, pool.submit(precompile, group, common - known, base, folder)))
                taken = {unit.source.file for unit in group}
                rest = [unit for unit in rest if unit.source.file not in taken]
            files += [(unit.source, base) for unit in rest]
        results = [(source.file, pool.submit(read, source, base)) for source, base in files]
        return {file: result.result() for file, result in results if result.result()}


def git(*arguments: str) -> str:
    """Returns what git prints, or "" outside of a repository."""
    if not shutil.which("git"):
        return ""
    return subprocess.run(["git", "-C", ROOT, *arguments], encoding="utf-8", errors="replace",
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout


def ages_of_changes() -> dict[str, int]:
    """Returns by path how many commits ago a source file has changed, or a header has lost an #include or a
    forward declaration. Uncommitted changes have the age 0."""
    options = ["-U0", "--no-prefix", "--no-color", "--no-ext-diff", "--find-renames",
               "--", "src", "tests/*.cpp", "tests/*.h"]
    history = git("diff", "HEAD", *options) + git("log", f"-{RECENT_COMMITS}", "-p", "--format=commit", *options)
    new = git("ls-files", "--others", "--exclude-standard", "--", "src", "tests")
    ages = {os.path.join(ROOT, name): 0 for name in new.splitlines()}
    age, path = 0, ""
    for line in history.split("\n"):
        if line == "commit":
            age += 1
        elif line.startswith("+++ "):
            path = os.path.join(ROOT, line[4:])
        elif path.endswith(".cpp") and line.startswith("@@") or re.match(r"-(#include|class \w+;|struct \w+;)", line):
            ages.setdefault(path, age)
    return ages


def recent_first(units: list[Unit]) -> list[Unit]:
    ages = ages_of_changes()

    def age_of(unit: Unit) -> tuple[int, int]:
        own = ages.get(unit.source.file, sys.maxsize)
        return min([own, *(ages.get(header.name, own) for header in unit.headers)]), own

    return sorted(units, key=age_of)


def fingerprint(unit: Unit) -> str:
    """Returns a hash of the file, its flags and its headers."""
    paths = [unit.source.file, *(header.name for header in unit.headers if header.name.startswith(ROOT))]
    return hashlib.sha256("\0".join([*unit.source.flags, *paths, *map(text_of, paths)]).encode()).hexdigest()


def main(build: str, *chosen: str) -> int:
    if not shutil.which(COMPILER[0]):
        print("The files are not checked: clang is not installed (packaging/deps.sh ci installs it).")
        return SKIPPED
    units = [unit_of(source) for source in sources_of(os.path.abspath(build))]
    record = os.path.join(build, "alone.txt")
    with open(record, "a+", encoding="utf-8") as file:
        file.seek(0)
        passed = set(file.read().split())
    if not chosen:
        due = recent_first([unit for unit in units if fingerprint(unit) not in passed])[:MOST_FILES]
    elif chosen == ("all",):
        due = units
    else:
        due = [unit for unit in units if unit.source.file in {os.path.abspath(name) for name in chosen}]
    errors = errors_of(due)
    passed |= {fingerprint(unit) for unit in due if unit.source.file not in errors}
    current = [mark for mark in map(fingerprint, units) if mark in passed]
    with open(record, "w", encoding="utf-8") as file:
        file.writelines(mark + "\n" for mark in current)
    print("".join(errors.values()), end="")
    print(f"{len(due)} files read, {len(errors)} with errors; {len(current)} of {len(units)} are known to compile alone")
    return 1 if errors or not units or (chosen and not due) else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
