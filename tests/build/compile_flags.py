"""The flags of every source file of a build, for tools that read one file at a time."""

import json
import os
import re
import shlex
import shutil
import subprocess
from typing import Any, NamedTuple

INCLUDED = re.compile(r'^\s*#include "(/[^"]+\.cpp)"', re.MULTILINE)
FOR_ONE_COMPILER = ("--param", "-fprofile-", "--gcc-install-dir", "--sysroot")


class Source(NamedTuple):
    """A source file as a build compiles it."""

    file: str
    directory: str
    flags: list[str]


def llvm_tool(name: str) -> str:
    """Returns the command for a tool of LLVM 22. On Debian, the name without a version may be an older one."""
    return f"{name}-22" if shutil.which(f"{name}-22") else name


def clang_library_flags() -> list[str]:
    """Returns the flags that give clang the standard library of GCC 16 or later, if that is in the PATH."""
    for gcc in filter(shutil.which, ("g++-16", "g++")):
        if int(subprocess.check_output([gcc, "-dumpversion"], text=True).split(".")[0]) >= 16:
            library = subprocess.check_output([gcc, "-print-libgcc-file-name"], text=True)
            return [f"--gcc-install-dir={os.path.dirname(library)}"]
    return []


def build_jobs() -> int:
    """Returns how many compilers may run at once."""
    script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "packaging", "cmake", "jobs.cmake")
    return int(subprocess.check_output(["cmake", "-DKIND=build", "-P", script]))


def sources_of(build: str) -> list[Source]:
    """Returns the files of src/ and tests/ that are compiled in this folder. Files that are joined into a larger
    unit get the flags of that unit. Compiler and output are left out of the flags."""
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        entries = json.load(file)
    sources: dict[str, Source] = {}
    for entry in entries:
        for name in _files_of(entry, build):
            sources.setdefault(name, Source(name, entry["directory"], flags_of(entry)))
    return list(sources.values())


def _files_of(entry: dict[str, Any], build: str) -> list[str]:
    name = os.path.normpath(os.path.join(entry["directory"], entry["file"]))
    if not name.startswith(build + os.sep):
        return [name]
    if not os.path.exists(name):
        return []
    with open(name, encoding="utf-8") as file:
        return [included for included in INCLUDED.findall(file.read()) if not included.startswith(build + os.sep)]


def flags_of(entry: dict[str, Any]) -> list[str]:
    """Returns the flags of an entry of compile_commands.json, without compiler and output."""
    words = shlex.split(entry["command"])
    words = words[next(i for i, word in enumerate(words) if word.startswith("-")):]
    flags: list[str] = []
    while words:
        word = words.pop(0)
        if word == "-o":
            words.pop(0)
        elif word not in ("-c", entry["file"]) and not word.startswith(FOR_ONE_COMPILER):
            flags.append(word)
    return flags
