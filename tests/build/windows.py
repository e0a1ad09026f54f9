#!/usr/bin/env python3
"""MinGW 13 reads the code of a finished build, to the same warnings. Qt's headers for Linux are enough for that.

Usage: windows.py BUILD [all]; without "all", only what of src/ differs between systems."""

import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from compile_flags import Source, build_jobs, sources_of
from conda_tools import conda_folder

SOURCES = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", "..", "src")) + os.sep
DIFFERS = re.compile(r"\bQ_OS_|\b_WIN32\b|\b__APPLE__\b|\b__linux__\b")
# g++ 14 makes such a list static data, which has the addresses of import stubs instead of those in Qt's DLL.
LISTED_SIGNALS = re.compile(r"\{\s*&Q[A-Z]\w+::\w+\s*[,}]")


def read(compiler, flags, file, directory):
    return subprocess.run([compiler, *flags, "-fsyntax-only", file], cwd=directory, text=True,
                          stderr=subprocess.PIPE).stderr


def main(build, scope="what differs"):
    compiler = os.path.join(conda_folder("windows"), "bin", "x86_64-w64-mingw32-g++")
    sources = sources_of(build)
    listing = [source.file for source in sources
               if LISTED_SIGNALS.search(open(source.file, encoding="utf-8").read())]
    for file in listing:
        print(f"{file}: with MinGW, connect() does not find Qt's signals from a braced list; write each call out")
    if scope != "all":
        sources = [source for source in sources if source.file.startswith(SOURCES)
                   and DIFFERS.search(open(source.file, encoding="utf-8").read())]

    with ThreadPoolExecutor(build_jobs()) as pool:
        def check(source: Source) -> str:
            text = read(compiler, source.flags, source.file, source.directory)
            if "qwindowdefs_win.h: No such file" in text:
                print(f"{source.file} is not read: this Qt lacks the headers of Qt GUI for Windows.")
                return ""
            return text

        bad = 0
        for text in pool.map(check, sources):
            bad += bool(text)
            print(text, end="", flush=True)
    print(f"Windows: {len(sources)} files read, {bad} with complaints")
    return 1 if bad or listing or not sources else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
