#!/usr/bin/env python3
"""packaging/cmake/configure.cmake with the real CMake, compiler and Qt, on a copy of the tree in an awkward folder.
Usage: configure.py CMAKE NINJA COMPILER QT_FOLDER"""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from stand_ins import ROOT

sys.path.append(str(ROOT / "tests" / "build"))
from compile_flags import clang_library_flags

CMAKE, NINJA, COMPILER, QT = sys.argv[1:]
NINJA = shutil.which(NINJA) or ""
PATH = os.path.dirname(NINJA) + os.pathsep + os.environ["PATH"]

# CMake accepts it, but the compiler finds no headers.
UNFIT_QT = '''foreach(module Network Sql Svg Widgets)
    add_library(Qt6::${module} INTERFACE IMPORTED)
endforeach()'''


class Configure(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        self.tree = self.home / "My Courses [2027]" / "flotilla"
        shutil.copytree(ROOT / "packaging", self.tree / "packaging")
        for name in ("CMakeLists.txt", "CMakePresets.json", "CHANGELOG.md", "LICENSE", "resources", "src", "tests", "ui"):
            (self.tree / name).symlink_to(ROOT / name)
        self.unfit = self.home / "conda/lib/cmake/Qt6"
        self.unfit.mkdir(parents=True)
        (self.unfit / "Qt6Config.cmake").write_text(UNFIT_QT, encoding="utf-8")
        (self.unfit / "Qt6ConfigVersion.cmake").write_text("set(PACKAGE_VERSION_COMPATIBLE ON)", encoding="utf-8")

    def configure(self, *qts: object, tests: str = "OFF", jobs: str = "3", **own_variables: str) -> int:
        """Calls it as packaging/run.sh does. Returns its exit code, and sets `said`."""
        variables = {"CXX": COMPILER, "CMAKE_BUILD_PARALLEL_LEVEL": jobs, "PATH": PATH} | own_variables
        done = subprocess.run([CMAKE, "-DPRESET=quick", "-DQT_FOLDERS=" + ";".join(map(str, qts)), "-DIF_NEEDED=ON",
                               "-P", self.tree / "packaging/cmake/configure.cmake", "--", f"-DBUILD_TESTING={tests}"],
                              env=os.environ | variables, text=True, capture_output=True, check=False)
        self.said = done.stderr
        return done.returncode

    def made(self, name: str) -> str:
        return (self.tree / "build/quick" / name).read_text(encoding="utf-8")

    def test_it_finds_the_sources_and_a_fit_qt_also_after_a_move(self) -> None:
        self.assertEqual(self.configure(self.unfit, QT), 0, self.said)
        self.assertIn(f"Taking the Qt in {QT}", self.said)
        unit = self.made("src/CMakeFiles/flotilla_gui.dir/Unity/unity_window_cxx.cxx")
        self.assertIn(f"{self.tree}/src/gui/main_window.cpp", unit)
        self.assertIn("pool compilers\n  depth = 3\n", self.made("CMakeFiles/rules.ninja"))
        self.assertIn("FLOTILLA_JOB_KIND:INTERNAL=build\n", self.made("CMakeCache.txt"))
        self.assertIn("pool = compilers", self.made("build.ninja"))

        self.assertEqual(self.configure(QT, self.unfit, jobs="5"), 0, self.said)
        self.assertEqual(self.said, "")
        self.assertIn("depth = 5\n", self.made("CMakeFiles/rules.ninja"))

        own_files = ["build/demo/leader_logs.db", "build/quick/bin/my.flotilla"]
        for name in own_files:
            (self.tree / name).parent.mkdir(exist_ok=True)
            (self.tree / name).write_text("mine", encoding="utf-8")
        self.tree = self.tree.parent.rename(self.home / "Zoë's [old] courses (1)") / "flotilla"
        self.assertEqual(self.configure(QT, tests="ON"), 0, self.said)
        self.assertIn(f"CMAKE_HOME_DIRECTORY:INTERNAL={self.tree}\n", self.made("CMakeCache.txt"))
        self.assertIn("FLOTILLA_JOB_KIND:INTERNAL=large_build\n", self.made("CMakeCache.txt"))
        self.assertIn("formats/tst_parser", self.made("tests/CTestTestfile.cmake"))
        self.assertEqual([(self.tree / name).read_text(encoding="utf-8") for name in own_files], ["mine", "mine"])
        built = subprocess.run([NINJA, "-C", self.tree / "build/quick", "flotilla_texts"],
                               text=True, capture_output=True, check=False)
        self.assertEqual(built.returncode, 0, built.stdout)

    def test_without_a_fit_qt_it_says_which_were_tried(self) -> None:
        self.assertEqual(self.configure(self.unfit), 1)
        self.assertRegex(self.said, r"These were tried:\n.*/conda/lib/cmake/Qt6\n.*QGuiApplication")
        self.assertFalse((self.tree / "build/quick/build.ninja").exists())

    def test_the_tools_are_tried_again_when_flotilla_needs_newer_ones(self) -> None:
        self.assertEqual(self.configure(QT), 0, self.said)
        (self.tree / "packaging/cmake/language.cmake").write_text('message(FATAL_ERROR "It needs GCC 99.")', "utf-8")
        self.assertEqual(self.configure(QT), 1)
        self.assertIn("It needs GCC 99.", self.said)
        self.assertFalse((self.tree / "build/quick/CMakeCache.txt").exists())

    def plain_clang(self) -> str:
        """Returns a clang 22 that uses the system's library. Skips the test unless that lacks ranges::contains."""
        clang = self.home / "clang++"
        clang.write_text('#!/bin/sh\nexec clang++-22 --no-default-config "$@"\n', encoding="utf-8")
        clang.chmod(0o755)
        macros = subprocess.run([clang, "-std=c++23", "-E", "-dM", "-xc++", "-"], input="#include <version>",
                                text=True, capture_output=True, check=False)
        if macros.returncode != 0 or "__cpp_lib_ranges_contains" in macros.stdout:
            self.skipTest("There is no clang 22 with an old library.")
        return str(clang)

    def test_a_library_without_ranges_contains_is_refused(self) -> None:
        clang = self.plain_clang()
        for name in ("g++", "g++-16"):  # they hide the real ones
            (self.home / name).symlink_to("/bin/false")
        self.assertEqual(self.configure(QT, CXX=clang, PATH=f"{self.home}:{PATH}"), 1)
        self.assertRegex(self.said, "needs std::ranges::contains .* the library of GCC 16")

    def test_clang_gets_the_library_of_a_newer_gcc(self) -> None:
        clang = self.plain_clang()
        if not clang_library_flags():
            self.skipTest("There is no GCC 16.")
        self.assertEqual(self.configure(QT, CXX=clang, PATH=os.environ["PATH"] + ":" + PATH), 0, self.said)
        self.assertIn(clang_library_flags()[0], self.made("compile_commands.json"))

    def test_a_path_that_cmake_cannot_handle_is_named(self) -> None:
        for name, fault in ("Courses [2027", "its partner"), ("R&D", "character &"), ("C#", "character #"):
            self.tree = self.tree.parent.rename(self.home / name) / "flotilla"
            self.assertEqual(self.configure(QT), 1)
            self.assertIn(f"{fault}. Rename the folder", " ".join(self.said.split()))
            self.assertFalse((self.tree / "build").exists())


if __name__ == "__main__":
    if not NINJA:
        print("Ninja is not installed.")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1])
