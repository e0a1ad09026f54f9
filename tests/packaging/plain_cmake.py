#!/usr/bin/env python3
"""CMake without a preset, and the job pool for Make.
Usage: plain_cmake.py CMAKE GENERATOR MAKE_PROGRAM COMPILER QT_FOLDER"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from stand_ins import ROOT

CMAKE, GENERATOR, MAKE_PROGRAM, COMPILER, QT = sys.argv[1:]
CTEST = str(Path(CMAKE).with_name("ctest"))
# It works for a while, and prints how many have run at once meanwhile.
COMPILER_STAND_IN = """import os, sys, time
os.mkdir(f"running/{os.getpid()}")
most, deadline = 0, time.monotonic() + 0.7
while time.monotonic() < deadline:
    most = max(most, len(os.listdir("running")))
os.rmdir(f"running/{os.getpid()}")
print(most, sys.argv[1:])
"""


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.build = Path(folder.name)


class Defaults(InFolder):
    def configure(self, *options: str, flags: str = "") -> list[str]:
        """Returns the commands that compile the engine."""
        done = subprocess.run([CMAKE, "-S", str(ROOT), "-B", str(self.build), f"-DQt6_DIR={QT}", *options],
                              env=os.environ | {"CXX": COMPILER, "CXXFLAGS": flags}, text=True, capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        entries = json.loads((self.build / "compile_commands.json").read_text(encoding="utf-8"))
        return [entry["command"] for entry in entries if "flotilla_engine.dir" in entry["command"]]

    def test_the_build_is_short_until_its_user_chooses_another(self) -> None:
        commands = self.configure("-G", GENERATOR, f"-DCMAKE_MAKE_PROGRAM={MAKE_PROGRAM}", flags="-Os")
        self.assertLess(len(commands), 10)
        self.assertEqual(re.findall(r" -O\w", commands[0]), [" -O1", " -Os"])
        listed = subprocess.run([CTEST, "--test-dir", str(self.build), "-N"], text=True, capture_output=True,
                                check=True).stdout
        self.assertRegex(listed, "formats/tst_parser\n")
        self.assertNotRegex(listed, "tst_monkey|added_files")

        commands = self.configure("-DCMAKE_BUILD_TYPE=Debug")
        self.assertGreater(len(commands), 100)
        self.assertNotIn("-O1", commands[0])
        self.assertIn("tst_parser.dir", (self.build / "CMakeFiles/TargetDirectories.txt").read_text("utf-8"))
        self.assertGreater(len(self.configure("-DCMAKE_BUILD_TYPE=", "-DCMAKE_UNITY_BUILD=OFF")), 100)

    @unittest.skipUnless(shutil.which("make"), "Make is not installed")
    def test_make_builds_the_programs_first_and_in_the_pool(self) -> None:
        self.configure("-G", "Unix Makefiles")
        self.assertIn("job_pool.cmake", (self.build / "src/CMakeFiles/flotilla_gui.dir/build.make").read_text("utf-8"))
        rules = (self.build / "CMakeFiles/Makefile2").read_text(encoding="utf-8")
        self.assertRegex(rules, "flotilla-tests.dir/all: .*programs.dir/all")
        self.assertRegex(rules, "programs.dir/all: .*/flotilla.dir/all")


class Libedit(InFolder):
    def test_that_of_homebrew_is_found_after_an_unfit_one(self) -> None:
        """Both are stand-ins: a header, and an empty library."""
        fit = "#include <cstdio>\ninline int el_init_fd(...) { return 0; }\ninline char *el_wgets(...) { return 0; }\n"
        (self.build / "CMakeLists.txt").write_text(
            f'cmake_minimum_required(VERSION 4.4)\nproject(Probe CXX)\nset(CMAKE_SYSTEM_PREFIX_PATH "{self.build}/apple")\n'
            f'include("{ROOT}/packaging/cmake/libedit.cmake")\nmessage("fits: ${{LIBEDIT_FITS}} ${{LIBEDIT_LIBRARY}}")\n', "utf-8")
        for name, header, result in ("apple", "", "fits:  \n"), ("brew/opt/libedit", fit, "fits: 1 .*/brew/"):
            for file, text in ("include/histedit.h", header), ("lib/libedit.a", "!<arch>\n"):
                (self.build / name / file).parent.mkdir(parents=True)
                (self.build / name / file).write_text(text, "utf-8")
            done = subprocess.run([CMAKE, ".", "-G", GENERATOR, f"-DCMAKE_MAKE_PROGRAM={MAKE_PROGRAM}",
                                   "-DCMAKE_FIND_USE_CMAKE_ENVIRONMENT_PATH=OFF", "-DCMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH=OFF"],
                                  env=os.environ | {"CXX": COMPILER, "HOMEBREW_PREFIX": f"{self.build}/brew"},
                                  cwd=self.build, text=True, capture_output=True, check=False)
            self.assertRegex(done.stderr, result)


class JobPool(InFolder):
    def start(self, *command: str) -> "subprocess.Popen[str]":
        return subprocess.Popen([CMAKE, "-DJOBS=2", f"-DLOCKS={self.build}/locks", "-P",
                                 str(ROOT / "packaging/cmake/job_pool.cmake"), "--", *command],
                                cwd=self.build, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def test_no_more_run_than_fit_and_each_gets_its_arguments(self) -> None:
        (self.build / "running").mkdir()
        arguments = ['-DNAME="a;b"', "-P", "[1", "x y", "${HOME}", "2]", "-I\\"]
        jobs = [self.start(sys.executable, "-c", COMPILER_STAND_IN, *arguments) for _ in range(5)]
        for job in jobs:
            most, _, given = job.communicate()[0].partition(" ")
            self.assertLessEqual(int(most), 2)
            self.assertEqual(given.strip(), str(arguments))

    def test_a_failure_and_its_words_reach_make(self) -> None:
        job = self.start("sh", "-c", "echo main.cpp:1: error >&2; exit 1")
        self.assertIn("main.cpp:1: error", job.communicate()[1])
        self.assertNotEqual(job.returncode, 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
