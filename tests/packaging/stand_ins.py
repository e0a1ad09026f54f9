"""A made-up computer for the scripts in packaging/. Its PATH has only basic commands, and stand-ins that note their
calls. So nothing is installed or built."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent
BASIC_COMMANDS = ["bash", "cat", "cp", "dirname", "env", "grep", "head", "ln", "mkdir", "mktemp", "rm", "sed", "sort",
                  "tail", "tee"]
SCRIPTS = ["packaging/deps.sh", "packaging/run.ps1", "packaging/windows/tools.ps1", "tests/run.ps1",
           "packaging/build.sh", "packaging/pack.sh", "packaging/run.sh", "packaging/web.sh", "packaging/walkthrough.sh",
           *(f"packaging/deps/{file.name}" for file in (ROOT / "packaging/deps").iterdir())]

# Knows the packages that it has installed. It has no root to ask for.
PACMAN = '''case $1 in
-Qq) grep -qx -- "$2" "$COMPUTER/installed" ;;
-S) for name in "${@:4}"; do echo "$name" >>"$COMPUTER/installed"; done; cp -r "$COMPUTER"/tools/* "$COMPUTER" ;;
esac'''


class Computer(unittest.TestCase):
    """Each test gets a new one, with the scripts in a folder whose name is awkward."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        self.tree = self.home / "OneDrive - Zoë's [PC]" / "flotilla"
        for script in SCRIPTS:
            (self.tree / script).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / script, self.tree / script)
        self.bin = self.home / "bin"
        self.bin.mkdir()
        for command in BASIC_COMMANDS:
            (self.bin / command).symlink_to(shutil.which(command) or command)
        (self.home / "installed").touch()
        self.environment = {"PATH": str(self.bin), "HOME": str(self.home), "COMPUTER": str(self.home)}
        self.stand_in(self.bin / "id", "echo 1000")
        (self.home / "tools/bin").mkdir(parents=True)  # what an installation brings

    def system(self, name: str, processor: str = "x86_64") -> None:
        self.stand_in(self.bin / "uname", f'if [ "$1" = -m ]; then echo {processor}; else echo {name}; fi')
        if not (self.bin / "sw_vers").exists():
            self.stand_in(self.bin / "sw_vers", "echo 26.1")

    def make_tools(self, prefix: Path, cmake: str = "4.4.4", gcc: int = 16) -> None:
        self.stand_in(prefix / "bin/cmake", f"echo cmake version {cmake}")
        self.stand_in(prefix / "bin/ninja", "echo c++ -c src/Unity/unit.cxx")
        self.stand_in(prefix / "bin/c++", f"sed s/__GNUC__/{gcc}/")

    def make_qt(self, prefix: Path, version: str = "6.4.2") -> None:
        for module in ("", "Network", "Sql", "Svg", "Test", "Widgets", "LinguistTools"):
            (prefix / f"lib/cmake/Qt6{module}").mkdir(parents=True, exist_ok=True)
        (prefix / "lib/cmake/Qt6/Qt6Config.cmake").touch()
        (prefix / "lib/cmake/Qt6/Qt6ConfigVersionImpl.cmake").write_text(f'set(PACKAGE_VERSION "{version}")\n', "utf-8")

    def stand_in(self, file: Path, body: str = "") -> None:
        """Makes a program. Its calls appear in standard error, in order with what the script says."""
        file.parent.mkdir(parents=True, exist_ok=True)
        note = f'(IFS="|"; echo "called: {file.name}|$*") >>"$COMPUTER/said"'
        file.write_text(f"#!{self.bin}/bash\n{note}\n{body}\n", encoding="utf-8")
        file.chmod(0o755)

    def call(self, *command: str, keyboard: int = subprocess.DEVNULL) -> int:
        """Runs a script. Returns its exit code, and sets `out` and `said`."""
        log = self.home / "said"
        log.write_text("", encoding="utf-8")
        with log.open("a", encoding="utf-8") as errors:
            done = subprocess.run(command, cwd=self.home, env=self.environment, text=True, timeout=100,
                                  stdin=keyboard, stdout=subprocess.PIPE, stderr=errors)
        self.out = done.stdout
        self.said = log.read_text(encoding="utf-8")
        return done.returncode

    def installed(self) -> list[str]:
        return (self.home / "installed").read_text(encoding="utf-8").split()

    def assert_said_in_order(self, *pieces: str) -> None:
        rest = self.said
        for piece in pieces:
            self.assertIn(piece, rest, self.said)
            rest = rest[rest.index(piece) + len(piece):]
