#!/usr/bin/env python3
"""Compiles all of src for macOS on Apple Silicon, with clang, libc++ and the C headers of macOS. Nothing is linked.
Iterators of std::array and std::string_view are classes, as in Microsoft's library.

Usage: macos.py BUILD [frames|libcxx18]. BUILD is a unity build that has been built, for the files that are made there.
With "frames", it generates code too, and prints the largest stack frames.
With "libcxx18", it uses clang and libc++ 18. Emscripten has that version of the library."""

import glob
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from compile_flags import build_jobs, flags_of
from conda_tools import conda_folder

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def oldest_macos() -> str:
    """Returns the version that the project is built for."""
    with open(os.path.join(ROOT, "CMakeLists.txt"), encoding="utf-8") as file:
        return str(re.findall(r'CMAKE_OSX_DEPLOYMENT_TARGET "([0-9.]+)"', file.read())[0])


def compiler(tools: str, work: str) -> list[str]:
    """Returns the command without the project's flags."""
    library = os.path.join(tools, "include", "c++", "v1")
    # Apple's libc++ refuses functions that the oldest macOS lacks. The build for Linux has turned that off.
    with open(os.path.join(library, "__config_site"), encoding="utf-8") as file:
        site = re.sub(r"(_LIBCPP_HAS_VENDOR_AVAILABILITY_ANNOTATIONS) 0", r"\1 1", file.read())
    with open(os.path.join(work, "__config_site"), "w", encoding="utf-8") as file:
        file.write(site)
    return [os.path.join(tools, "bin", "clang++"), "--no-default-config", f"--target=arm64-apple-macos{oldest_macos()}",
            "-nostdlibinc", "-nostdinc++", "-isystem", work, "-isystem", library,
            "-idirafter", os.path.join(tools, "lib", "zig", "libc", "include", "any-macos-any"),
            "-D_LIBCPP_ABI_USE_WRAP_ITER_IN_STD_ARRAY", "-D_LIBCPP_ABI_USE_WRAP_ITER_IN_STD_STRING_VIEW",
            "-Wno-unknown-warning-option", "-Werror"]


def units_of(build: str) -> list[dict[str, Any]]:
    """Returns the entries of compile_commands.json for the libraries and programs of src."""
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        entries: list[dict[str, Any]] = json.load(file)
    return [entry for entry in entries if re.search(r" -o src/", entry["command"])]


def joined(units: list[dict[str, Any]], work: str) -> list[dict[str, Any]]:
    """Returns one unit for all that have the same flags, the largest first. Headers take most of a unit's time."""
    heaps: dict[str, list[dict[str, Any]]] = {}
    for unit in units:
        heaps.setdefault(" ".join(flags_of(unit)), []).append(unit)
    result = []
    for number, heap in enumerate(sorted(heaps.values(), key=len, reverse=True)):
        name = os.path.join(work, f"{number}.cpp")
        with open(name, "w", encoding="utf-8") as file:
            file.writelines(f'#include "{unit["file"]}"\n' for unit in heap)
        result.append({**heap[0], "joined": name})
    return result


def print_largest_frames(work: str) -> None:
    frames: list[tuple[int, str]] = []
    for name in glob.glob(os.path.join(work, "*.su")):
        with open(name, encoding="utf-8") as file:
            frames += [(int(line.split("\t")[1]), line.split("\t")[0]) for line in file]
    for size, function in sorted(frames, reverse=True)[:5]:
        print(size, function)


def main(build: str, mode: str = "syntax") -> int:
    with tempfile.TemporaryDirectory() as work, ThreadPoolExecutor(build_jobs()) as pool:
        command = compiler(conda_folder("libcxx18" if mode == "libcxx18" else "macos"), work)
        units = joined(units_of(build), work)

        def complaints_of(number: int) -> str:
            unit = units[number]
            flags = [re.sub(r"mkspecs/linux-[^/]*$", "mkspecs/macx-clang", flag) for flag in flags_of(unit)]
            output = ["-fsyntax-only"]
            if mode == "frames":
                output = ["-fstack-usage", "-c", "-o", os.path.join(work, f"{number}.o")]
            done = subprocess.run([*command, *flags, *output, unit["joined"]], cwd=unit["directory"], text=True,
                                  stderr=subprocess.PIPE)
            return (done.stderr or f"{unit['file']}: the compiler has failed\n") if done.returncode else ""

        complaints = [text for text in pool.map(complaints_of, range(len(units))) if text]
        print("".join(complaints), end="")
        print_largest_frames(work)
    print(f"macOS: {len(units)} units compiled, {len(complaints)} with complaints")
    return 1 if complaints or not units else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
