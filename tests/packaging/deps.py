#!/usr/bin/env python3
"""packaging/deps.sh on made-up systems, with stand-ins for their package managers, sudo and conda."""

import os
import subprocess
import unittest

from stand_ins import PACMAN, Computer

BREW = '''case $1 in
list) grep -qx -- "$2" "$COMPUTER/installed" ;;
install) for name in "${@:3}"; do echo "$name" >>"$COMPUTER/installed"; done; cp -r "$COMPUTER"/tools/* "$COMPUTER" ;;
esac'''
APT_GET = '''[ "$2" = install ] || exit 0
[[ "$*" != *"${UNKNOWN_PACKAGE-?}"* ]] || exit 100
printf '%s\\n' "${@:5}" >>"$COMPUTER/installed"
cp -r "$COMPUTER"/tools/* "$COMPUTER"'''
DNF = '''case $1 in
-q) case ${!#} in cmake) echo 4.3.0 ;; gcc-c++) echo 16.0.1 ;; *) echo 6.10.2 ;; esac ;;
install) printf '%s\\n' "${@:4}" >>"$COMPUTER/installed"; cp -r "$COMPUTER"/tools/* "$COMPUTER"; rm "$COMPUTER/bin/cmake" ;;
esac'''
CONDA = 'mkdir -p "$5" && cp -r "$COMPUTER"/tools/* "$5"'
SUDO = '[ "$1" = -n ] || { echo Password: >&2; "$@"; }'


class System(Computer):
    def setUp(self) -> None:
        super().setUp()
        self.make_tools(self.home / "tools")
        self.make_qt(self.home / "tools")

    def deps(self, system: str = "Linux", purpose: str = "build", processor: str = "arm64",
             keyboard: int = subprocess.DEVNULL) -> int:
        self.system(system, processor)
        return self.call(str(self.bin / "bash"), str(self.tree / "packaging/deps.sh"), purpose, keyboard=keyboard)

    def bring_own_tools(self) -> None:
        self.make_tools(self.home)
        self.make_qt(self.home / "my Qt", "6.10.0")
        self.environment["CMAKE_PREFIX_PATH"] = f"{self.home}/other:{self.home}/my Qt"


class Debian(System):
    def setUp(self) -> None:
        super().setUp()
        self.stand_in(self.bin / "apt-get", APT_GET)
        self.stand_in(self.bin / "dpkg-query", 'grep -qx -- "$3" "$COMPUTER/installed" && echo installed')
        self.stand_in(self.bin / "dpkg-deb", 'mkdir -p "$3/usr/bin" && cp "$0" "$3/usr/bin/etcd"')
        self.stand_in(self.bin / "sudo", SUDO)
        self.offer("4.4.4-1", "4:16.2.0-1", "6.4.2+dfsg-10")

    def offer(self, cmake: str, gcc: str, qt: str) -> None:
        self.stand_in(self.bin / "apt-cache",
                      f'case $2 in cmake) v={cmake} ;; g++) v={gcc} ;; *) v={qt} ;; esac; echo "$2:\n  Candidate: $v"')

    def have_conda_and_no_root(self) -> None:
        self.stand_in(self.bin / "sudo", "echo Sorry, user ada may not run sudo on lab. >&2; exit 1")
        self.stand_in(self.bin / "micromamba", CONDA)

    def test_own_tools_need_no_root_although_optional_packages_are_missing(self) -> None:
        self.bring_own_tools()
        self.assertEqual(self.deps(), 0, self.said)
        self.assertNotRegex(self.said, "sudo|apt-get")

    def test_the_qt_of_the_last_build_is_remembered(self) -> None:
        self.bring_own_tools()
        del self.environment["CMAKE_PREFIX_PATH"]
        (self.tree / "build/quick").mkdir(parents=True)
        (self.tree / "build/quick/CMakeCache.txt").write_text(f"Qt6_DIR:PATH={self.home}/my Qt/lib/cmake/Qt6\n", "utf-8")
        self.assertEqual(self.deps(), 0, self.said)
        self.assertNotIn("sudo", self.said)

    def test_a_qt_that_is_old_or_incomplete_does_not_count(self) -> None:
        self.bring_own_tools()
        (self.bin / "sudo").unlink()
        (self.home / "my Qt/lib/cmake/Qt6Svg").rmdir()
        self.make_qt(self.home / "other", "6.2.4")
        self.assertEqual(self.deps(), 1)
        self.assertIn("Qt 6.4.2 or later", self.said)
        self.assertNotIn("CMake 4.4", self.said)

    def test_optional_packages_come_with_a_required_one(self) -> None:
        self.bring_own_tools()
        (self.bin / "cmake").unlink()
        self.assertEqual(self.deps(), 0, self.said)
        self.assert_said_in_order("will be installed: cmake", "Password:")
        self.assertEqual(self.installed(), ["cmake", "ccache", "fonts-dejavu-core", "libzip-dev", "libedit-dev"])

    def test_a_system_without_lists_of_packages_is_not_too_old(self) -> None:
        self.stand_in(self.bin / "apt-cache", '[ "$2" != g++ ] || echo "dpkg:\n  Candidate: 1.21.23"')
        self.assertEqual(self.deps(), 0, self.said)
        self.assertIn("g++", self.installed())

    def test_ninja_alone_needs_no_root(self) -> None:
        self.bring_own_tools()
        (self.bin / "ninja").unlink()
        self.assertEqual(self.deps(), 0, self.said)
        self.assertIn("|download|ninja-build", self.said)
        self.assertNotIn("sudo", self.said)

    def test_an_optional_package_that_the_system_lacks_stops_nothing(self) -> None:
        self.environment["UNKNOWN_PACKAGE"] = "ccache"
        self.assertEqual(self.deps(), 0, self.said)
        self.assertIn("qt6-base-dev", self.installed())

    def test_ubuntu_22_04_is_told_everything_and_asked_for_no_password(self) -> None:
        self.make_tools(self.home, cmake="3.22.1", gcc=11)
        self.offer("3.22.1-1ubuntu1", "4:11.2.0-1ubuntu1", "6.2.4+dfsg-2ubuntu1")
        self.assertEqual(self.deps(processor="x86_64"), 1)
        self.assert_said_in_order("CMake 4.4", "g++ 16", "Qt 6.4.2", "cmake 3.22.1, g++ 11.2.0, qt6-base-dev 6.2.4",
                                  "bash Miniforge3-Linux-x86_64.sh -b")
        self.assertNotIn("sudo", self.said)

        self.stand_in(self.home / "miniforge3/bin/conda", CONDA)
        self.environment["FLOTILLA_FETCH"] = "yes"
        self.assertEqual(self.deps(), 0, self.said)
        self.assert_said_in_order("called: conda|create|", f"{self.home}/.cache/flotilla/tools|", "qt6-main",
                                  "gxx>=16")
        self.assertEqual(self.deps(), 0, self.said)
        self.assertNotIn("conda|create", self.said)

    def test_debian_12_gets_its_qt_if_the_tools_are_the_users_own(self) -> None:
        self.offer("3.25.1-1", "4:12.2.0-3", "6.4.2+dfsg-10")
        self.assertEqual(self.deps(), 1)
        self.assertIn("too old: cmake 3.25.1, g++ 12.2.0.", self.said)
        self.make_tools(self.home)
        self.assertEqual(self.deps(), 0, self.said)
        self.assertIn("qt6-base-dev", self.installed())
        self.assertNotIn("g++", self.installed())

    def test_each_family_of_compilers_has_its_own_least_version(self) -> None:
        self.bring_own_tools()
        self.offer("3.25.1-1", "4:12.2.0-3", "6.4.2+dfsg-10")
        # The values of __clang_major__, __GNUC__, __apple_build_version__ and __MINGW32__.
        for macros, least in ("_ {} _ _", 16), ("{} 4 _ _", 22), ("{} 4 1 _", 16), ("_ {} _ 1", 13):
            for version in least - 1, least:
                self.stand_in(self.bin / "c++", "echo " + macros.format(version))
                self.assertEqual(self.deps() == 0, version == least, macros.format(version))

    def test_a_clang_with_an_old_library_does_not_count(self) -> None:
        self.bring_own_tools()
        self.make_tools(self.home, gcc=12)
        self.offer("3.25.1-1", "4:12.2.0-3", "6.4.2+dfsg-10")
        self.stand_in(self.bin / "clang++-22", "sed s/__clang_major__/22/")
        self.assertEqual(self.deps(), 1)
        self.assertIn("Miniforge", self.said)
        self.stand_in(self.bin / "clang++-22", "sed 's/__clang_major__/22/; s/__cpp_lib_ranges_contains/202207L/'")
        self.assertEqual(self.deps(), 0, self.said)

    def test_conda_fetches_only_with_consent(self) -> None:
        self.have_conda_and_no_root()
        self.assertEqual(self.deps(), 1)
        self.assert_said_in_order("An administrator could run: apt-get", "FLOTILLA_FETCH=yes")
        keys, terminal = os.openpty()
        self.addCleanup(os.close, keys)
        self.addCleanup(os.close, terminal)
        for typed, code in ((b"n\n", 1), (b"\n", 0)):
            self.assertFalse((self.home / ".cache").exists())
            os.write(keys, typed)
            self.assertEqual(self.deps(keyboard=terminal), code, self.said)
        self.assertIn("micromamba|create", self.said)

    def test_packing_does_not_count_a_fetched_qt(self) -> None:
        self.have_conda_and_no_root()
        self.environment["FLOTILLA_FETCH"] = "yes"
        self.assertEqual(self.deps(), 0, self.said)
        (self.tree / "build/quick").mkdir(parents=True)
        (self.tree / "build/quick/CMakeCache.txt").write_text(
            f"Qt6_DIR:PATH={self.home}/.cache/flotilla/tools/lib/cmake/Qt6\n", "utf-8")
        (self.bin / "apt-get").unlink()
        for purpose in "pack", "web":
            self.assertEqual(self.deps(purpose=purpose), 1)
            self.assertIn("Qt 6.4.2 or later", self.said)
            self.assertNotRegex(self.said, "CMake 4.4|Ninja|micromamba")

    def test_a_compiler_is_not_fetched_into_a_path_with_a_space(self) -> None:
        self.have_conda_and_no_root()
        self.environment |= {"FLOTILLA_FETCH": "yes", "HOME": f"{self.home}/Ada L"}
        self.assertEqual(self.deps(), 1)
        self.assertIn("XDG_CACHE_HOME=FOLDER", self.said)
        self.assertNotIn("|create|", self.said)
        self.environment["XDG_CACHE_HOME"] = f"{self.home}/scratch"
        self.assertEqual(self.deps(), 0, self.said)
        self.assertIn(f"|--prefix|{self.home}/scratch/flotilla/tools|", self.said)

    def test_an_own_qt_is_kept_if_only_cmake_is_too_old(self) -> None:
        self.have_conda_and_no_root()
        self.bring_own_tools()
        self.make_tools(self.home, cmake="3.22.1")
        self.environment["FLOTILLA_FETCH"] = "yes"
        self.assertEqual(self.deps(), 0, self.said)
        self.assertIn("|conda-forge|cmake>=4.4|ninja\n", self.said)

    def test_a_fetch_that_broke_off_is_not_used(self) -> None:
        self.have_conda_and_no_root()
        self.stand_in(self.bin / "micromamba", CONDA + "; exit 1")
        self.environment["FLOTILLA_FETCH"] = "yes"
        for _ in range(2):
            self.assertEqual(self.deps(), 1)
            self.assertIn("could not be fetched", self.said)

    def test_the_tests_ask_for_a_password_only_where_a_skip_fails(self) -> None:
        self.bring_own_tools()
        self.assertEqual(self.deps(purpose="tests"), 0, self.said)
        self.assertNotIn("called: sudo", self.said)
        self.assert_said_in_order("will be skipped", "sudo apt-get", "golang-go")
        self.environment["FLOTILLA_NO_SKIPS"] = "1"
        self.assertEqual(self.deps(purpose="tests"), 0, self.said)
        self.assertIn("golang-go", self.installed())

    def test_etcd_is_unpacked_once_and_never_installed(self) -> None:
        self.bring_own_tools()
        self.stand_in(self.bin / "id", "echo 0")
        self.assertEqual(self.deps(purpose="tests"), 0, self.said)
        self.assertIn("|download|etcd-server", self.said)
        self.assertIn("golang-go", self.installed())
        self.assertEqual(self.deps(purpose="ci"), 0, self.said)
        self.assertNotIn("etcd-server", self.said + str(self.installed()))


class Fedora(System):
    """Its GCC and Qt are new enough, but its CMake is not."""

    def setUp(self) -> None:
        super().setUp()
        self.stand_in(self.bin / "dnf", DNF)
        self.stand_in(self.bin / "rpm", 'grep -qx -- "$3" "$COMPUTER/installed"')
        self.stand_in(self.bin / "sudo", SUDO)
        self.environment["FLOTILLA_FETCH"] = "yes"

    def test_cmake_alone_is_fetched(self) -> None:
        self.stand_in(self.bin / "micromamba", CONDA)
        self.assertEqual(self.deps(), 0, self.said)
        self.assert_said_in_order("too old: cmake 4.3.0.", "will be installed: ninja-build gcc-c++ qt6-qtbase-devel",
                                  "about 50 MB", "|conda-forge|cmake>=4.4|ninja\n")
        self.assertNotIn("cmake", self.installed())
        self.assertNotIn("hides them", self.said)
        self.assertEqual(self.deps(), 0, self.said)
        self.assertNotRegex(self.said, "dnf|micromamba")

    def test_without_conda_the_rest_is_installed_once(self) -> None:
        self.assertEqual(self.deps(), 1)
        self.assert_said_in_order("dnf|install|", "CMake 4.4", "Miniforge")
        self.assertEqual(self.deps(), 1)
        self.assertNotIn("sudo", self.said)

    def test_packing_gets_cmake_and_the_static_library(self) -> None:
        self.stand_in(self.bin / "micromamba", CONDA)
        self.assertEqual(self.deps(purpose="pack"), 0, self.said)
        self.assertIn("|conda-forge|cmake>=4.4|ninja\n", self.said)
        self.assertIn("libstdc++-static", self.installed())


class Others(System):
    def test_msys2_gets_its_own_packages_once_and_without_root(self) -> None:
        self.stand_in(self.bin / "pacman", PACMAN)
        self.environment |= {"MSYSTEM": "UCRT64", "MINGW_PACKAGE_PREFIX": "mingw-w64-ucrt-x86_64"}
        self.assertEqual(self.deps("MINGW64_NT-10.0"), 0, self.said)
        self.assert_said_in_order("will be installed: mingw-w64-ucrt-x86_64-gcc", "called: pacman|-S|")
        self.assertEqual(self.installed(), [f"mingw-w64-ucrt-x86_64-{name}" for name in
                                            ("gcc", "cmake", "ninja", "qt6-base", "qt6-svg", "qt6-tools", "libzip")])
        self.assertEqual(self.deps("MINGW64_NT-10.0"), 0, self.said)
        self.assertNotIn("pacman|-S|", self.said)

    def test_msys2_with_an_old_list_of_packages_is_told_to_update(self) -> None:
        self.stand_in(self.bin / "pacman", "exit 1")
        self.environment |= {"MSYSTEM": "UCRT64", "MINGW_PACKAGE_PREFIX": "mingw-w64-ucrt-x86_64"}
        self.assertEqual(self.deps("MINGW64_NT-10.0"), 1)
        self.assertIn("pacman -Syu", self.said)

    def test_msys2_with_an_old_cmake_is_told_to_update(self) -> None:
        self.stand_in(self.bin / "pacman")
        self.make_tools(self.home, cmake="4.1.2")
        self.environment |= {"MSYSTEM": "UCRT64", "MINGW_PACKAGE_PREFIX": "ucrt"}
        self.assertEqual(self.deps("MINGW64_NT-10.0"), 1)
        self.assert_said_in_order("CMake 4.4", "pacman -Syu")

    def test_git_bash_is_led_to_the_powershell_script(self) -> None:
        self.environment["MSYSTEM"] = "MINGW64"
        for purpose, script in ("build", "packaging/run.ps1"), ("tests", "tests/run.ps1"):
            self.assertEqual(self.deps("MINGW64_NT-10.0", purpose), 1)
            self.assertIn(f"powershell -ExecutionPolicy Bypass -File {script}\n", self.said)
            self.assertNotIn("Miniforge", self.said)

    def test_the_plain_shell_of_msys2_is_told_the_right_one(self) -> None:
        self.stand_in(self.bin / "pacman", PACMAN)
        self.environment["MSYSTEM"] = "MSYS"
        self.assertEqual(self.deps("MSYS_NT-10.0"), 1)
        self.assertIn("UCRT64", self.said)
        self.assertEqual(self.installed(), [])

    def test_the_tests_in_msys2_get_what_lupdate_needs(self) -> None:
        self.stand_in(self.bin / "pacman", PACMAN)
        self.environment |= {"MSYSTEM": "UCRT64", "MINGW_PACKAGE_PREFIX": "ucrt"}
        self.assertEqual(self.deps("MINGW64_NT-10.0", "tests"), 0, self.said)
        self.assertIn("ucrt-qt6-declarative", self.installed())

    def test_an_intel_mac_is_not_sent_to_homebrew(self) -> None:
        self.stand_in(self.bin / "brew", BREW)
        self.assertEqual(self.deps("Darwin", processor="x86_64"), 1)
        self.assert_said_in_order("CMake 4.4", "Qt 6.4.2", "xcode-select --install")
        self.stand_in(self.bin / "c++", "echo 16 4 16000026")
        self.assertEqual(self.deps("Darwin", processor="x86_64"), 1)
        self.assertIn("Miniforge3-Darwin-x86_64.sh", self.said)
        self.assertNotIn("brew", self.said)

    def test_apple_silicon_with_an_older_macos_is_not_sent_to_homebrew(self) -> None:
        self.stand_in(self.bin / "c++", "echo 16 4 16000026")
        for version in ("13.7.8", "14.8"):
            self.stand_in(self.bin / "sw_vers", f"echo {version}")
            self.assertEqual(self.deps("Darwin"), 1)
            self.assertIn("Miniforge3-Darwin-arm64.sh", self.said)
            self.assertNotIn("brew", self.said)
            self.stand_in(self.bin / "brew", BREW)

    def test_arch_still_needs_root(self) -> None:
        self.stand_in(self.bin / "pacman", PACMAN)
        self.stand_in(self.bin / "sudo", SUDO)
        self.assertEqual(self.deps("Linux"), 0, self.said)
        self.assertIn("called: sudo|pacman|-S|", self.said)
        self.assertIn("qt6-base", self.installed())

    def test_a_mac_without_homebrew_is_told_how_to_get_it(self) -> None:
        self.stand_in(self.bin / "c++", "echo 16 4 16000026")
        self.assertEqual(self.deps("Darwin"), 1)
        self.assertIn('/bin/bash -c "$(curl -fsSL https://raw.githubusercontent.com/Homebrew/install/HEAD/install.sh)"',
                      self.said)

    def test_a_mac_with_its_own_tools_needs_no_homebrew(self) -> None:
        self.bring_own_tools()
        self.assertEqual(self.deps("Darwin"), 0, self.said)

    def test_homebrew_installs_what_is_missing(self) -> None:
        self.stand_in(self.bin / "brew", BREW)
        self.stand_in(self.bin / "c++", "echo 16 4 16000026")
        self.stand_in(self.bin / "ninja")
        self.assertEqual(self.deps("Darwin"), 0, self.said)
        self.assertEqual(self.installed(), ["cmake", "qtbase", "qtsvg", "qttools", "ccache", "libzip", "libedit"])
        self.assert_said_in_order("will be installed: cmake qtbase qtsvg qttools ccache libzip libedit\n", "called: brew|install")


if __name__ == "__main__":
    unittest.main()
