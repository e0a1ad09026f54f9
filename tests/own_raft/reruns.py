"""Runs the programs in rerun/ several times with one FLOTILLA folder, and looks at the recordings that are kept."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from recorded import Folder, accusations

NAME = "Wahl.ü-1"
MOST_FILES, MOST_BYTES = 1000, 1 << 30
Expectation = tuple[str, object, object]  # A description, the actual value and the expected value.


class Reruns:
    """The scenarios for one recorder. Each starts with an empty folder, and yields its expectations."""

    def __init__(self, folder: Folder, command: list[str]) -> None:
        self.folder, self.command = folder, command
        self.runs, self.earlier = Path(folder.runs), Path(folder.runs, "earlier")
        self.recording = self.runs / f"{NAME}.raft"

    def run(self, clusters: str) -> str:
        return self.folder.run(*self.command, CLUSTERS=clusters, FLOTILLA_TEST=NAME, INPUT=os.devnull).stdout

    def broken(self, *paths: Path) -> list[bool]:
        """Returns for each recording in paths whether it breaks a rule."""
        verdicts = self.folder.verdicts(*map(str, paths)) if paths else []
        return sorted(any(finding["kind"] == "safety" for finding in accusations(verdict))
                      for verdict in verdicts if "error" not in verdict)

    def kept(self) -> list[Path]:
        return sorted(self.earlier.glob("*.old"))

    def plant(self, name: str, size: int = 0) -> Path:
        """Creates a sparse file in the folder of earlier recordings."""
        self.earlier.mkdir(exist_ok=True)
        with open(self.earlier / name, "wb") as file:
            file.truncate(size)
        return self.earlier / name

    def finding_survives(self) -> Iterator[Expectation]:
        self.run("right wrong")
        yield "the first run", self.broken(self.runs), [False, True]
        self.run("right")
        self.run("right")
        yield "the folder", self.broken(self.runs), [False]
        yield "the earlier recordings", self.broken(*self.kept()), [False, False, True]

    def count_is_limited(self) -> Iterator[Expectation]:
        own = [self.plant(name) for name in ("notes.txt", "A.raft.old", "A.kept-1 copy.raft.old", "A.kept-1.raft.old.gz")]
        files = [self.plant("A.failed-1.raft.old")] + [self.plant(f"A.kept-{n}.raft.old") for n in range(2, MOST_FILES + 1)]
        self.run("right")
        with open(self.recording, "a", encoding="utf-8") as file:
            file.write('{"ev":"end","failed":true}\n')
        self.run("right")
        yield "the deleted files", [path.name for path in own + files if not path.exists()], ["A.kept-2.raft.old"]
        yield "the failed test", (self.earlier / f"{NAME}.failed-{MOST_FILES + 1}.raft.old").exists(), True

    def size_is_limited(self) -> Iterator[Expectation]:
        for name in "A.failed-1.raft.old", "A.failed-2.raft.old", "A.kept-3.raft.old":
            self.plant(name, MOST_BYTES // 2)
        self.run("right")
        self.run("right")
        yield "the files", [path.name for path in self.kept()], ["A.failed-2.raft.old", f"{NAME}.kept-4.raft.old"]

    def move_fails(self) -> Iterator[Expectation]:
        self.earlier.write_text("This file takes the folder's name.")
        self.run("wrong")
        content = self.recording.read_bytes()
        yield "the warning", "Flotilla cannot move" in self.run("right"), True
        yield "the first recording is unchanged", self.recording.read_bytes() == content, True
        yield "the folder", self.broken(self.runs), [False, True]

    def own_file_stays(self) -> Iterator[Expectation]:
        self.recording.write_text("My notes")
        self.run("wrong")
        self.run("right")
        yield "the file is unchanged", self.recording.read_text() == "My notes", True
        yield "the folder", self.broken(self.runs), [False]

    def running_test_stays(self) -> Iterator[Expectation]:
        pipe = self.runs / "pipe"
        os.mkfifo(pipe)
        environment = self.folder.environment | {"CLUSTERS": "wrong", "FLOTILLA_TEST": NAME, "INPUT": str(pipe)}
        with subprocess.Popen(self.command, cwd=self.folder.path, env=environment, text=True, stdout=subprocess.PIPE) as first:
            assert first.stdout and "ready\n" in first.stdout
            with open(pipe, "wb"):
                self.run("right")
            first.communicate()
        yield "the folder", self.broken(self.runs), [False, True]
        self.run("right")
        yield "the folder after both tests", self.broken(self.runs), [False]
        yield "the earlier recordings", self.broken(*self.kept()), [False, True]


def rerun_faults(folder: Folder, language: str, compiler: list[str]) -> list[str]:
    """Builds the program for language in folder, and returns the expectations that its recorder violates."""
    build, command = {"go": (["go", "test", "-c", "-vet=off", "-o", "clusters.test"], ["./clusters.test"]),
                      "cpp": ([*compiler, "clusters.cpp", "-o", "clusters"], ["./clusters"]),
                      "python": ([], [sys.executable, "clusters.py"])}[language]
    if build and (built := folder.run(*build)).returncode:
        return [built.stdout]
    reruns, faults = Reruns(folder, command), []
    for scenario in (reruns.finding_survives, reruns.count_is_limited, reruns.size_is_limited, reruns.move_fails,
                     reruns.own_file_stays, reruns.running_test_stays):
        reruns.runs.mkdir()
        faults += [f"{language}, {scenario.__name__}, {what}: {actual}, expected {expected}"
                   for what, actual, expected in scenario() if actual != expected]
        shutil.rmtree(reruns.runs)
    return faults
