#!/usr/bin/env python3
"""packaging/run.ps1 and tests/run.ps1 in PowerShell, with stand-ins for winget, MSYS2 and the tools that it installs.
deps.sh is the real one."""

import os
import sys
import unittest

from stand_ins import PACMAN, ROOT, Computer

sys.path.append(str(ROOT / "tests" / "build"))
from conda_tools import conda_folder

PWSH = conda_folder("scripts") + "/bin/pwsh"

# The login shell of MSYS2. As there, the first update of a new installation ends it.
BASH = '''[ "$MSYSTEM" = UCRT64 ] && [ -n "$CHERE_INVOKING" ] || exit 90
if [ "$1" = -lc ]; then [ -e "$COMPUTER/updated" ] || { : >"$COMPUTER/updated"; exit 1; }; exit 0; fi
MINGW_PACKAGE_PREFIX=mingw-w64-ucrt-x86_64 PATH=$MSYS2_ROOT/ucrt64/bin:$MSYS2_ROOT/usr/bin:$PATH exec bash "${@:2}"'''
CMAKE = '''[ "$1" != --version ] || { echo "cmake version ${CMAKE_VERSION-4.4.4}"; exit; }
[ "$2" != KIND=test ] || { echo 7; exit; }
echo "what CMake prints"
[ "$2" != PRESET=quick ] || { mkdir -p build/quick/bin && echo "Qt6_DIR:PATH=${4##*[=;]}" >build/quick/CMakeCache.txt; }
[ "$1" != --build ] || { [ ! -e "$COMPUTER/broken" ] && cp "$COMPUTER"/programs/* "$2/bin/"; }'''


class PowerShell(Computer):
    def setUp(self) -> None:
        super().setUp()
        self.environment |= {"MSYS2_ROOT": str(self.home / "msys64"), "POWERSHELL_TELEMETRY_OPTOUT": "1",
                             "POWERSHELL_UPDATECHECK": "Off", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT": "1"}
        offered = self.home / "offered"
        self.stand_in(offered / "usr/bin/bash.exe", BASH)
        self.stand_in(offered / "usr/bin/pacman", PACMAN)
        self.stand_in(offered / "ucrt64/bin/cmake", CMAKE)
        self.stand_in(offered / "ucrt64/bin/ctest", 'echo "$CTEST_PARALLEL_LEVEL jobs"; exit 8')
        self.stand_in(self.bin / "uname", "echo MINGW64_NT-10.0")
        self.stand_in(self.bin / "winget", 'cp -r "$COMPUTER/offered" "$MSYS2_ROOT"')
        self.stand_in(self.home / "programs/flotilla.exe", 'echo "$PATH" >"$COMPUTER/path"')
        self.stand_in(self.home / "programs/flotilla-cli.exe", 'echo "in $PWD"; exit 3')

    def script(self, name: str, *arguments: str) -> int:
        return self.call(PWSH, "-NoProfile", "-File", str(self.tree / name), *arguments)

    def test_from_nothing_to_the_window(self) -> None:
        self.assertEqual(self.script("packaging/run.ps1", "my lesson.flotilla"), 0, self.said)
        self.assert_said_in_order(
            "MSYS2 is missing and will be installed", "called: winget|install|--id|MSYS2.MSYS2|", "-Syuu", "-Syuu",
            "will be installed: mingw-w64-ucrt-x86_64-gcc", "called: pacman|-S|", "called: cmake|-D|PRESET=quick|",
            "/ucrt64/lib/cmake/Qt6|-D|IF_NEEDED=ON|-P|packaging/cmake/configure.cmake|--|-DBUILD_TESTING=OFF\n",
            "|--target|flotilla\n", "called: flotilla.exe|my lesson.flotilla\n")
        self.assertIn("msys64/ucrt64/bin", (self.home / "path").read_text(encoding="utf-8"))

        self.assertEqual(self.script("packaging/run.ps1"), 0, self.said)
        self.assertNotRegex(self.said, r"winget|Syuu|pacman\|-S\|")
        self.assertIn("called: flotilla.exe|\n", self.said)

    def test_the_command_line_keeps_its_arguments_folder_output_and_exit_code(self) -> None:
        self.assertEqual(self.script("packaging/run.ps1", "--cli", "run", "a b", "--seeds", "1..9", "--trace", "-"), 3)
        self.assertIn("called: flotilla-cli.exe|run|a b|--seeds|1..9|--trace|-\n", self.said)
        self.assertEqual(self.out, f"in {self.home}\n")

    def test_an_option_with_a_drive_letter_arrives_whole(self) -> None:
        self.assertEqual(self.script("packaging/run.ps1", "--cli", "run", r"--data=C:\my runs", "run.ps1"), 3)
        self.assertIn("called: flotilla-cli.exe|run|--data=C:\\my runs|run.ps1\n", self.said)
        script = str(self.tree / "packaging/run.ps1").replace("'", "''")
        self.call(PWSH, "-NoProfile", "-Command", f"& '{script}' --cli run --data=C:\\runs")
        self.assertIn("called: flotilla-cli.exe|run|--data=C:\\runs\n", self.said)

    def test_a_pipeline_reaches_the_command_line(self) -> None:
        self.stand_in(self.home / "programs/flotilla-cli.exe", "cat")
        script = str(self.tree / "packaging/run.ps1").replace("'", "''")
        self.call(PWSH, "-NoProfile", "-Command", f"'send Grüße', 'quit' | & '{script}' --cli serve")
        self.assertEqual(self.out, "send Grüße\nquit\n", self.said)

    def test_standard_input_reaches_the_command_line_before_it_ends(self) -> None:
        self.stand_in(self.home / "offered/ucrt64/bin/cmake", "read -rt 1\n" + CMAKE)
        self.stand_in(self.home / "programs/flotilla-cli.exe", 'read -rt 5 && echo "$REPLY"')
        reader, writer = os.pipe()
        self.addCleanup(os.close, reader)
        self.addCleanup(os.close, writer)
        os.write(writer, "send Grüße\n".encode())
        self.call(PWSH, "-NoProfile", "-File", str(self.tree / "packaging/run.ps1"), "--cli", "serve", keyboard=reader)
        self.assertEqual(self.out, "send Grüße\n", self.said)

    def test_the_tests_run_and_their_failure_is_the_scripts(self) -> None:
        self.assertEqual(self.script("tests/run.ps1", "-R", "tst_parser"), 8, self.said)
        self.assert_said_in_order("-DBUILD_TESTING=ON", "cmake|--build", "called: ctest|--preset|quick|", "|-R|tst_parser\n")
        self.assertIn("7 jobs", self.said)
        self.assertIn("mingw-w64-ucrt-x86_64-ttf-dejavu", self.installed())

    def test_skipped_tests_are_looked_for(self) -> None:
        self.stand_in(self.home / "offered/ucrt64/bin/ctest")
        self.assertEqual(self.script("tests/run.ps1"), 0, self.said)
        report = self.tree / "build/quick/report.xml"
        self.assert_said_in_order(f"|--output-junit|{report}\n", f"cmake|-D|REPORT={report}|-P|tests/build/skips.cmake")

    def test_a_build_that_fails_starts_nothing(self) -> None:
        (self.home / "broken").touch()
        self.assertEqual(self.script("packaging/run.ps1"), 1)
        self.assertNotIn("flotilla.exe", self.said)
        self.assertIn("lack_of_memory.cmake", self.said)
        self.assertIn("what CMake prints", (self.tree / "build/quick/build.log").read_text(encoding="utf-8"))

    def test_without_winget_the_way_out_is_named(self) -> None:
        (self.bin / "winget").unlink()
        self.assertEqual(self.script("packaging/run.ps1"), 1)
        self.assertIn("https://www.msys2.org", self.said)

    def test_an_own_qt_is_used_and_nothing_is_installed(self) -> None:
        (self.home / "Qt/lib/cmake/Qt6").mkdir(parents=True)
        self.environment["CMAKE_PREFIX_PATH"] = f"{self.home}/other;{self.home}/Qt"
        self.stand_in(self.bin / "cmake", CMAKE)
        self.stand_in(self.bin / "ninja")
        self.assertEqual(self.script("packaging/run.ps1"), 0, self.said)
        self.assertNotIn("winget", self.said)
        self.assertIn("Qt/bin", (self.home / "path").read_text(encoding="utf-8"))

    def test_an_old_cmake_is_refused_with_advice(self) -> None:
        self.environment["CMAKE_VERSION"] = "3.31.6-msvc6"
        self.assertEqual(self.script("packaging/run.ps1"), 1)
        self.assert_said_in_order("needs CMake 4.4", "pacman -Syu")

        (self.home / "Qt/lib/cmake/Qt6").mkdir(parents=True)
        self.environment["CMAKE_PREFIX_PATH"] = f"{self.home}/Qt"
        self.stand_in(self.bin / "cmake", CMAKE)
        self.stand_in(self.bin / "ninja")
        self.assertEqual(self.script("packaging/run.ps1"), 1)
        self.assert_said_in_order("needs CMake 4.4", "PATH is 3.31.", "cmake.org")


if __name__ == "__main__":
    unittest.main()
