#!/usr/bin/env python3
"""Makes random moves on one data folder. After each, leader_logs.db has the current branch's commits,
and the run's branches and bookmarks and the user's own files and tables are still there.

Usage: one_history.py REMOTE_WINDOW FLOTILLA_CLI FIRST_SEED LAST_SEED
"""

import collections
import contextlib
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
import typing

WINDOW, CLI = sys.argv[1:3]
COUNTS: collections.Counter[str] = collections.Counter()
MOVED = re.compile(r"^.*The earlier one, with any branches and bookmarks, is moved to (.*)\.\n", re.MULTILINE)
OWN_FILES = ["node-S1_backup.db", "node-S2 copy.db", "node-notes.db", "leader_logs-old.db", "left-over.flotilla",
             "notes.txt", "branch-notes/plan.txt"]


class Record(typing.NamedTuple):
    """The part of a run that only its record has."""

    micros: int = 0
    branches: int = 1
    bookmarks: tuple[str, ...] = ()


def rows_of(connection: sqlite3.Connection) -> list[str]:
    query = "SELECT term, command FROM commits ORDER BY log_index"
    return [f"{term}:{command}" for term, command in connection.execute(query)]


class Sequence:
    """One folder, the program that has it, and a reader that never closes the file."""

    def __init__(self, seed: int, home: pathlib.Path) -> None:
        self.random = random.Random(seed)
        self.folder = home / "run"
        self.file = self.folder / "leader_logs.db"
        self.log = home / "log"
        self.moves: list[str] = []
        self.rows: list[str] = []  # as the program has last said
        self.record = Record()  # likewise
        self.files: dict[str, bytes] = {}  # the user's own
        self.notes: dict[str, list[int]] = {}  # the rows of the user's table, by database
        self.waits = False
        self.program = self.start(WINDOW, str(self.folder), self.choose(new=2, successor=1))
        self.reader = sqlite3.connect(":memory:")

    def start(self, *command: str) -> "subprocess.Popen[str]":
        with self.log.open("a") as log:
            return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True)

    def write(self, line: str) -> None:
        self.moves.append(line)
        print(line, file=self.program.stdin, flush=True)

    def read(self) -> list[str]:
        assert self.program.stdout
        words: list[str] = self.program.stdout.readline().split()
        assert words, "the program has ended"
        return words

    def ask(self, verb: str) -> str:
        number = self.random.randrange(1_000_000)
        self.write(f"{verb} {number}")
        state, micros, branches, bookmarks, *self.rows = self.read()
        self.record = Record(int(micros), int(branches), tuple(sorted(bookmarks.split(",")[1:])))
        self.waits = state == "waiting"
        return f"c{number}"

    def end(self, kills: bool) -> None:
        if kills:
            self.program.kill()
        self.program.communicate()
        assert kills or self.program.returncode == 0

    def check(self) -> None:
        assert rows_of(self.reader) == self.rows, f"the file has {rows_of(self.reader)}, not {self.rows}"
        with contextlib.closing(sqlite3.connect(self.file, timeout=60)) as newcomer:
            assert rows_of(newcomer) == self.rows
        databases = [file for file in self.folder.rglob("*.db") if file.name not in self.files]
        assert len(databases) == 4, "there is a pile of databases"
        assert not list(self.folder.glob("*.lost-*"))
        for name, content in self.files.items():
            file = self.folder / name
            assert file.exists() and file.read_bytes() == content, f"the user's {name} is lost"
        for name, notes in self.notes.items():
            with contextlib.closing(sqlite3.connect(self.folder / name, timeout=60)) as tool:
                kept = [row[0] for row in tool.execute("SELECT log_index FROM notes ORDER BY rowid")]
            assert kept == notes, f"the user's table in {name} has {kept}, not {notes}"

    def add_file(self) -> None:
        name = self.random.choice(OWN_FILES)
        self.moves.append(name)
        file = self.folder / name
        file.parent.mkdir(exist_ok=True)
        if name.startswith(("node-S", "leader_logs")):
            # Closing the original in this process would take the reader's locks away.
            original = self.folder / (re.findall(r"node-S\d|leader_logs", name)[0] + ".db")
            subprocess.run([sys.executable, "-c", "import shutil, sys; shutil.copy(*sys.argv[1:])", original, file], check=True)
        else:
            file.write_text(" ".join(self.moves))
        self.files[name] = file.read_bytes()

    def add_note(self) -> None:
        """A note refers to the last commit, which an Undo may take back."""
        self.ask("elect")
        name = self.random.choice(["leader_logs.db", "leader_logs.db", "node-S2.db"])
        action = self.random.choice(["CASCADE", "RESTRICT"])
        refers = f"REFERENCES commits (log_index) ON DELETE {action}" if name == self.file.name else ""
        self.moves.append(f"note in {name}")
        with contextlib.closing(sqlite3.connect(self.folder / name, timeout=60)) as tool, tool:
            tool.execute(f"CREATE TABLE IF NOT EXISTS notes (log_index INTEGER {refers})")
            tool.execute("INSERT INTO notes VALUES (?)", [len(self.rows)])
        self.notes.setdefault(name, []).append(len(self.rows))

    def check_added(self, before: list[str], command: str) -> None:
        assert self.rows[:len(before)] == before and self.rows[-1].endswith(":" + command), self.rows

    def send(self, verb: str = "send") -> None:
        before = self.rows
        self.ask("elect")
        self.check_added(before, self.ask(verb))

    def lock(self) -> None:
        self.ask("elect")
        before = self.rows
        self.reader.execute("BEGIN IMMEDIATE")
        self.ask(self.random.choice(["send", "undo", "switch"]))
        assert self.waits or self.rows == before, "the run does not wait for the lock"
        self.reader.execute("ROLLBACK")
        self.ask("wait")

    def kill_in_undo(self) -> None:
        """Undo and Redo tell both right outcomes, and how long an Undo takes."""
        self.send()
        done, begin = self.rows, time.monotonic()
        self.ask("undo")
        undone, seconds = self.rows, time.monotonic() - begin
        assert undone == done[:-1]
        earlier = self.record
        self.check()
        self.ask("redo")
        assert self.rows == done
        self.write("undo 0")
        time.sleep(self.random.random() * seconds)
        self.end(kills=True)
        self.rows = rows_of(self.reader)
        assert self.rows in (done, undone)
        if self.rows == undone:
            self.record = earlier
        if (self.folder / "pending.flotilla").exists():
            COUNTS["half-written Undo, " + ("dropped" if self.rows == done else "completed")] += 1

    def serve(self) -> None:
        self.program = self.start(CLI, "serve", "--data", str(self.folder), "--resume", "--speed", "5")
        address, command = self.read()[-1], f"s{len(self.moves)}"
        subprocess.run([CLI, "client", address, command], check=True, stdout=subprocess.DEVNULL)
        kills = self.random.random() < 0.5
        if not kills:
            self.write("end")
        self.end(kills)
        before, self.rows = self.rows, rows_of(self.reader)
        self.check_added(before, command)

    def run(self) -> None:
        command = f"r{len(self.moves)}"
        self.program = self.start(CLI, "drive", "--data", str(self.folder), "--resume")
        self.program.communicate(f'cluster 3\nrun 1s\npropose leader "{command}"\nrun 200ms\n')
        assert self.program.returncode == 0
        before, self.rows = self.rows, rows_of(self.reader)
        self.check_added(before, command)

    def check_record(self, left: Record) -> None:
        """A kill during an Undo may keep the undone branch as a further one."""
        assert self.record.branches in (left.branches, left.branches + 1), f"{self.record} is not {left}"
        assert self.record._replace(branches=left.branches) == left, f"{self.record} is not {left}"

    def check_moved(self, left: Record, rows: list[str], said: str) -> None:
        """The window finds the record in the folder that was named."""
        places = MOVED.findall(said)
        assert places, f"nobody says where {left} is"
        with tempfile.TemporaryDirectory() as home:
            window = self.program, self.rows, self.record
            self.program = self.start(WINDOW, shutil.copytree(places[0], home + "/moved"), "argument")
            try:
                self.ask("wait")
                self.check_record(left)
                assert self.rows == rows, f"the moved record has {self.rows}, not {rows}"
            finally:
                self.end(kills=True)
                self.program, self.rows, self.record = window

    def go_on(self) -> None:
        self.check()
        left, rows, logged = self.record, self.rows, len(self.log.read_text())
        between = self.choose(serve=3, drive=1, window=6)
        if between == "serve":
            self.serve()
        elif between == "drive":
            self.run()
        before = self.rows
        way = self.choose(flag=3, argument=1, ledger=1, menu=1, record=1, drop=1, resume=1)
        self.program = self.start(WINDOW, str(self.folder), way)
        self.ask("wait")
        assert self.rows == before, f"the window continues {self.rows}, not {before}"
        said = self.log.read_text()[logged:]
        if between == "window" and way != "resume":
            self.check_record(left)
            assert not said, "a record that is continued stays"
            return
        assert self.record[1:] == Record()[1:], f"a new record has {self.record}"
        assert (self.record.micros == 0) == (way == "resume")
        if left != Record():
            self.check_moved(left, rows, said)
        if self.random.random() < 0.5:
            self.send("type")

    def choose(self, **weights: int) -> str:
        choice = self.random.choices(list(weights), list(weights.values()))[0]
        self.moves.append(f"({choice})")
        COUNTS[choice] += 1
        return choice

    def play(self) -> None:
        self.ask("elect")
        self.reader = sqlite3.connect(self.file, isolation_level=None, timeout=60)
        for _ in range(14):
            move = self.choose(send=6, type=2, undo=5, redo=3, branch=3, switch=3, bookmark=3, file=2, note=2, lock=1,
                               kill=1, close=2, kill_in_undo=2)
            if move in ("send", "type"):
                self.send(move)
            elif move == "file":
                self.add_file()
            elif move == "note":
                self.add_note()
            elif move == "lock":
                self.lock()
            elif move == "kill_in_undo":
                self.kill_in_undo()
                self.go_on()
            elif move in ("kill", "close"):
                self.end(kills=move == "kill")
                self.go_on()
            else:
                self.ask(move)
            self.check()
        self.send()
        self.check()
        assert not MOVED.sub("", self.log.read_text()), "a program has warned"


def main() -> int:
    failed = 0
    seeds = range(int(sys.argv[3]), int(sys.argv[4]) + 1)
    for seed in seeds:
        with tempfile.TemporaryDirectory() as home:
            sequence = Sequence(seed, pathlib.Path(home))
            try:
                sequence.play()
            except (AssertionError, OSError, sqlite3.Error, subprocess.CalledProcessError) as error:
                failed += 1
                print(f"seed {seed}: {error!r}", ", ".join(sequence.moves), sequence.log.read_text(), sep="\n", flush=True)
            finally:
                sequence.program.kill()
                sequence.program.wait()
                sequence.reader.close()
    print(f"{failed} of {len(seeds)} sequences failed; {dict(sorted(COUNTS.items()))}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
