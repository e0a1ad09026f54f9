#!/usr/bin/env python3
"""The README's two commands: what packaging/run.sh starts, and what the end of tests/run.sh says about skips. Also the
tools of the other builds, and the training runs of packaging/build.sh."""

import os
import subprocess
import unittest

from stand_ins import ROOT, Computer


class Run(Computer):
    def setUp(self) -> None:
        super().setUp()
        self.system("Linux")
        self.make_tools(self.home)
        self.make_qt(self.home)
        for program in ("flotilla", "flotilla-cli"):
            self.stand_in(self.tree / "build/quick/bin" / program, 'echo "$CXX, $(command -v cmake)"')
        self.stand_in(self.tree / "build/quick/probe/probe", '[ "$DISPLAY" = :0 ] || { echo "no $DISPLAY" >&2; exit 1; }')

    def run_sh(self) -> None:
        self.assertEqual(self.call(str(self.bin / "bash"), str(self.tree / "packaging/run.sh")), 0, self.said)

    def test_without_a_display_the_walkthrough_is_told(self) -> None:
        self.run_sh()
        self.assertIn(f"flotilla-cli|run|{self.tree}/resources/scenarios/walkthrough.flotilla|--explain|"
                      f"--data|{self.tree}/build/walkthrough-1\n", self.said)
        self.environment["DISPLAY"] = ":0"
        self.run_sh()
        self.assertIn("called: flotilla|\n", self.said)

    def test_with_a_stale_display_the_walkthrough_is_told(self) -> None:
        self.environment["DISPLAY"] = "localhost:10"
        self.run_sh()
        self.assert_said_in_order("(Qt says: no localhost:10)", "|--target|flotilla-cli\n", "|--explain|")

    def test_piped_input_is_left_to_the_program(self) -> None:
        self.stand_in(self.tree / "packaging/deps.sh", "cat >/dev/null")
        self.stand_in(self.bin / "cmake", "cat >/dev/null")
        self.stand_in(self.bin / "ninja", "cat >/dev/null; echo c++ -c src/Unity/unit.cxx")
        self.stand_in(self.tree / "build/quick/bin/flotilla-cli", "cat")
        self.call("bash", "-c", 'echo send hello | bash "$0" --cli serve', str(self.tree / "packaging/run.sh"))
        self.assertEqual(self.out, "send hello\n", self.said)

    def test_every_qt_is_offered_for_the_trial(self) -> None:
        self.make_qt(self.home / "my env", "6.11.0")
        self.environment["PATH"] = f"{self.home}/my env/bin:{self.bin}"
        self.run_sh()
        self.assertIn(f"|-DQT_FOLDERS={self.home}/my env/lib/cmake/Qt6;{self.home}/lib/cmake/Qt6|", self.said)

    def test_a_build_that_fails_is_searched_for_a_lack_of_memory(self) -> None:
        self.stand_in(self.bin / "cmake", '[ "$1" != --build ] || { echo Killed; exit 1; }; echo cmake version 4.4.4')
        self.assertEqual(self.call(str(self.bin / "bash"), str(self.tree / "packaging/run.sh")), 1)
        self.assert_said_in_order("Killed\n", f"-DLOG={self.tree}/build/quick/build.log|", "lack_of_memory.cmake\n")
        self.assertNotIn("called: flotilla", self.said)

    def test_a_newer_compiler_beside_an_old_one_is_used(self) -> None:
        self.make_tools(self.home, gcc=15)
        self.stand_in(self.bin / "g++-16", "sed s/__GNUC__/16/")
        self.environment["DISPLAY"] = ":0"
        self.run_sh()
        self.assertEqual(self.out, f"g++-16, {self.bin}/cmake\n")

    def test_fetched_tools_come_first(self) -> None:
        fetched = self.home / ".cache/flotilla/tools"
        self.make_tools(fetched)
        (fetched / "packages").write_text("cmake ninja qt6-main gxx", encoding="utf-8")
        self.environment |= {"CXX": "g++-11", "DISPLAY": ":0"}
        self.run_sh()
        self.assertEqual(self.out, f"c++, {fetched}/bin/cmake\n")


class OtherBuilds(Computer):
    """run.sh has fetched all tools. The system has a g++-16 beside an older compiler and an older CMake."""

    def setUp(self) -> None:
        super().setUp()
        self.system("Linux")
        self.make_tools(self.home, cmake="3.31.6", gcc=14)
        self.stand_in(self.bin / "g++-16", "sed s/__GNUC__/16/")
        self.stand_in(self.tree / "packaging/deps.sh")
        self.fetched = self.home / ".cache/flotilla/tools"
        self.make_tools(self.fetched)
        for name in "cmake", "cpack":
            self.stand_in(self.fetched / "bin" / name, f'echo "{name}, $CXX, $CMAKE_PREFIX_PATH, $PATH"')
        (self.fetched / "packages").write_text("cmake ninja qt6-main gxx", encoding="utf-8")
        (self.tree / "build/release").mkdir(parents=True)
        self.path = f"{self.fetched}/links:{self.bin}"

    def test_build_sh_takes_cmake_but_neither_qt_nor_the_compiler(self) -> None:
        self.assertEqual(self.call("bash", str(self.tree / "packaging/build.sh")), 0, self.said)
        self.assertEqual(self.out, f"cmake, g++-16, , {self.path}\n" * 2)
        self.assertIn(f"|-DCMAKE_IGNORE_PREFIX_PATH={self.fetched}\n", self.said)

    def test_pack_sh_takes_cpack(self) -> None:
        self.environment["SOURCE_DATE_EPOCH"] = "1"
        self.assertEqual(self.call("bash", str(self.tree / "packaging/pack.sh")), 0, self.said)
        self.assertIn(f"cpack, , , {self.path}\n", self.out)

    def test_web_sh_takes_cmake(self) -> None:
        self.stand_in(self.bin / "apt-get")
        self.stand_in(self.tree / "packaging/web/qt.sh", "cmake; exit 3")
        self.assertEqual(self.call("bash", str(self.tree / "packaging/web.sh")), 3, self.said)
        self.assertEqual(self.out, f"cmake, , , {self.path}\n")


class Training(Computer):
    def test_in_git_bash_the_compilers_libraries_come_first(self) -> None:
        build = self.tree / "build/release"
        (build / "CMakeFiles/4.4.4").mkdir(parents=True)
        (build / "CMakeFiles/4.4.4/CMakeCXXCompiler.cmake").write_bytes(
            b'set(CMAKE_CXX_COMPILER "D:/my Qt/bin/g++.exe")\r\nset(CMAKE_CXX_COMPILER_ID "GNU")\r\n')
        self.stand_in(self.bin / "cmake")
        self.stand_in(self.bin / "find")
        self.stand_in(build / "bin/flotilla-cli", 'echo "$PATH"')
        self.assertEqual(self.call("bash", str(self.tree / "packaging/build.sh")), 0, self.said)
        self.assertEqual(self.out, f"{self.bin}\n")
        self.stand_in(self.bin / "cygpath", 'echo "/d${2#D:}"')
        self.assertEqual(self.call("bash", str(self.tree / "packaging/build.sh")), 0, self.said)
        self.assertEqual(self.out, f"/d/my Qt/bin:{self.bin}\n")


class Cache(Computer):
    def compile(self, ccache: str, compiler: str) -> int:
        self.stand_in(self.bin / "ccache", ccache)
        self.stand_in(self.bin / "c++", compiler)
        return self.call("/bin/sh", str(ROOT / "packaging/cmake/cached.sh"), "ccache", "c++", "a b.cpp")

    def test_a_cache_that_cannot_be_written_is_left_out(self) -> None:
        self.assertEqual(self.compile("echo 'ccache: error: Permission denied' >&2; exit 1", ""), 0)
        self.assertIn("called: c++|a b.cpp\n", self.said)

    def test_an_error_of_the_compiler_is_shown_once(self) -> None:
        self.assertEqual(self.compile('"$@"', "echo 'error: no such type' >&2; exit 3"), 3)
        self.assertEqual((self.said.count("called: c++"), self.said.count("no such type")), (1, 1))


class Skips(Computer):
    def ctest(self, output: str, code: int, no_skips: str) -> int:
        """Gives the real ctest a test with this output and exit code."""
        (self.home / "output").write_text("PASS   : Test::early([a;b)\n" * 100 + output + "\n", encoding="utf-8")
        (self.home / "CTestTestfile.cmake").write_text(
            f'add_test(a/b bash -c "cat output && exit {code}")\n'
            "set_tests_properties(a/b PROPERTIES SKIP_RETURN_CODE 77)\n", encoding="utf-8")
        done = subprocess.run(["bash", str(ROOT / "tests/build/ctest.sh")], cwd=self.home, text=True, check=False,
                              env=os.environ | {"FLOTILLA_NO_SKIPS": no_skips}, stdout=subprocess.PIPE)
        self.out = done.stdout
        return done.returncode

    def test_a_missing_program_is_named_and_fails_in_ci(self) -> None:
        for before, reason, code in (("", "Go is missing.", 77),
                                     ("SKIP   : ns::Test::", "elects() etcd is not installed", 0),
                                     ("SKIP   : Test::", "opens(etcd) There is no program", 0)):
            self.assertEqual(self.ctest(before + reason, code, no_skips=""), 0, self.out)
            self.assertIn(f"    a/b: {reason}\n", self.out)
            self.assertEqual(self.ctest(before + reason, code, no_skips="1"), 1, self.out)

    def test_what_does_not_apply_is_no_failure(self) -> None:
        self.assertEqual(self.ctest("SKIP   : Test::refuses() root may write everywhere", 0, no_skips="1"), 0, self.out)
        self.assertEqual(self.ctest("Not checked: this clone has no history", 77, no_skips="1"), 0, self.out)

    def test_a_failure_stays_one(self) -> None:
        self.assertEqual(self.ctest("FAIL!  : Test::elects()", 1, no_skips=""), 1)


if __name__ == "__main__":
    unittest.main()
