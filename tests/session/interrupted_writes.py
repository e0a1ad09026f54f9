#!/usr/bin/env python3
"""Lets single writes, renames and removals in a run's folder fail, or kills the program there. Afterwards every branch
has its actions and its name, and a folder whose first start was interrupted starts again.

Usage: interrupted_writes.py REMOTE_WINDOW FLOTILLA_CLI FAILING_WRITES_LIBRARY SEED STRIDE
Every change of the run's record is tried. Of the many changes of the databases, the seed chooses one in STRIDE.
"""

import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import random
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import typing

WINDOW, CLI, LIBRARY = sys.argv[1:4]
SEED, STRIDE = int(sys.argv[4]), int(sys.argv[5])
# The branches are numbered from 0 in a switch. The prepared run is in the last of three, which has no name.
MOVES = {"switch": ["switch 0"], "new branch": ["branch 40"], "Undo": ["switch 1", "undo 0"],
         "Undo of a branch": ["undo 0"]}


class Fault(typing.NamedTuple):
    kind: str
    among: str
    at: int


class Branch(typing.NamedTuple):
    name: str
    actions: list[str]


class Run(typing.NamedTuple):
    current: str
    branches: dict[str, Branch]


def environment(folder: pathlib.Path, fault: Fault | None) -> dict[str, str]:
    if fault is None:
        return dict(os.environ)
    return dict(os.environ, LD_PRELOAD=LIBRARY, FAULT_FOLDER=str(folder), FAULT_KIND=fault.kind,
                FAULT_AMONG=fault.among, FAULT_AT=str(fault.at))


def beside(folder: pathlib.Path, suffix: str) -> pathlib.Path:
    return folder.with_name(folder.name + suffix)


@contextlib.contextmanager
def window(folder: pathlib.Path, way: str, fault: Fault | None = None) -> typing.Iterator["subprocess.Popen[str]"]:
    with beside(folder, "-log").open("a") as log, subprocess.Popen(
            [WINDOW, str(folder), way], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True,
            env=environment(folder, fault)) as program:
        yield program
        with contextlib.suppress(BrokenPipeError):
            program.communicate()


def ask(program: "subprocess.Popen[str]", line: str) -> str:
    """Returns the window's answer, or "" if it has ended."""
    assert program.stdin and program.stdout
    with contextlib.suppress(BrokenPipeError):
        os.write(program.stdin.fileno(), f"{line}\n".encode())
    answer: str = program.stdout.readline()
    return answer.rstrip("\n")


def run_in(program: "subprocess.Popen[str]") -> Run:
    current, *branches = ask(program, "list 0").split("\t")
    assert branches, "the window has ended"
    cells = [branch.split("|") for branch in branches]
    return Run(current, {number: Branch(name, actions) for number, name, *actions in cells})


def check_ledger(program: "subprocess.Popen[str]", folder: pathlib.Path) -> None:
    ask(program, "elect 0")
    rows = ask(program, "send 99").split()[4:]
    with contextlib.closing(sqlite3.connect(folder / "leader_logs.db", timeout=60)) as reader:
        stored = [f"{term}:{text}" for term, text in reader.execute("SELECT term, command FROM commits ORDER BY log_index")]
    assert rows and rows == stored, f"leader_logs.db has {stored}, not {rows}"


def prepare(folder: pathlib.Path) -> None:
    with window(folder, "new") as program:
        for line in ["elect 0", "send 1", "send 2", "name 1", "branch 30", "elect 0", "send 3", "name 2", "branch 20"]:
            ask(program, line)
        assert len(run_in(program).branches) == 3


def check_branches(found: Run, before: Run, after: Run) -> None:
    """Each branch is as before the move, or as after it. A new one may still lack its first action."""
    assert found.current in (before.current, after.current), f"branch {found.current} is current"
    for number in found.branches.keys() | (before.branches.keys() & after.branches.keys()):
        right = [run.branches[number] for run in (before, after) if number in run.branches]
        if right and number not in before.branches:
            right.append(Branch(right[0].name, right[0].actions[:-1]))
        assert found.branches.get(number) in right, f"branch {number} is {found.branches.get(number)}, not in {right}"


class Move:
    """A move in a copy of a prepared folder."""

    def __init__(self, prepared: pathlib.Path, lines: list[str]) -> None:
        self.prepared, self.lines = prepared, lines
        with tempfile.TemporaryDirectory() as home:
            folder = pathlib.Path(shutil.copytree(prepared, home + "/run"))
            with window(folder, "flag") as program:
                for line in lines:
                    self.before = run_in(program)
                    ask(program, line)
                self.after = run_in(program)
        assert self.before != self.after

    def __call__(self, folder: pathlib.Path, fault: Fault) -> None:
        shutil.copytree(self.prepared, folder)
        # With every other full disk, there is room again before the user quits.
        recovers = fault.kind == "fail" or (fault.kind == "full" and fault.at % 2 == 0)
        with window(folder, "flag", fault) as program:
            for line in ["wait 0", *self.lines[:-1]]:
                ask(program, line)
            beside(folder, "-armed").touch()
            assert ask(program, self.lines[-1]) or fault.kind == "kill", "the window has ended"
            if fault.kind != "full" or recovers:
                beside(folder, "-armed").unlink()
        with window(folder, "flag") as program:
            found = run_in(program)
            check_branches(found, self.before, self.after)
            if recovers:
                assert found.current == self.after.current, "the move is lost"
                assert all(found.branches.get(number) == one for number, one in self.after.branches.items()), found
            check_ledger(program, folder)


def serve(folder: pathlib.Path, lines: str, *options: str, fault: Fault | None = None) -> str:
    done = subprocess.run([CLI, "serve", "--data", str(folder), *options], input=lines, capture_output=True, text=True,
                          env=environment(folder, fault), check=False)
    return done.stdout + done.stderr


def first_start_of_serve(folder: pathlib.Path, fault: Fault) -> None:
    beside(folder, "-armed").touch()
    serve(folder, "end\n", "--speed", "0.001", fault=fault)
    has_servers = any(folder.glob("node-*"))
    copy = pathlib.Path(shutil.copytree(folder, beside(folder, "-copy")))
    for place, options in [(folder, [])] + [(copy, ["--resume"])] * has_servers:
        said = serve(place, "send hello\nquit\n", "--speed", "100", *options)
        assert '"answered":true' in said and "S3 takes" in said and "stays down" not in said, f"{options}: {said}"


def first_start_of_window(folder: pathlib.Path, fault: Fault) -> None:
    beside(folder, "-armed").touch()
    with window(folder, "new", fault):
        pass
    with window(folder, "flag") as program:
        check_ledger(program, folder)
    assert len(list(folder.glob("node-*.db"))) >= 3, "servers are missing"


def sweep(name: str, trial: typing.Callable[[pathlib.Path, Fault], None], kind: str, among: str) -> tuple[int, int]:
    """Tries one change after the other, until the program makes no more. Returns the numbers of trials and failures."""
    stride = STRIDE if among == "databases" else 1
    first = random.Random(f"{SEED} {name} {kind}").randint(1, stride)
    failures = 0
    for trials in itertools.count():
        fault = Fault(kind, among, first + trials * stride)
        with tempfile.TemporaryDirectory() as home:
            folder = pathlib.Path(home).resolve() / "run"
            try:
                trial(folder, fault)
            except (AssertionError, OSError, sqlite3.Error) as error:
                failures += 1
                log = beside(folder, "-log")
                print(f"{name}, {fault}: {error!r}\n{log.read_text() if log.exists() else ''}", flush=True)
            if not beside(folder, "-hit").exists():
                break
    assert trials > 0 or among == "databases", f"{name} changes nothing"
    return trials, failures


def main() -> int:
    with tempfile.TemporaryDirectory() as home, concurrent.futures.ThreadPoolExecutor(2) as pool:
        prepared = pathlib.Path(home) / "run"
        prepare(prepared)
        trials: dict[str, typing.Callable[[pathlib.Path, Fault], None]] = {
            name: Move(prepared, lines) for name, lines in MOVES.items()}
        trials |= {"first start of serve": first_start_of_serve, "first start of the window": first_start_of_window}
        sweeps = {name: [pool.submit(sweep, name, trial, kind, among)
                         for kind in ("kill", "fail", "full") for among in ("records", "databases")]
                  for name, trial in trials.items()}
        failed = 0
        for name, futures in sweeps.items():
            tried, failures = map(sum, zip(*(future.result() for future in futures), strict=True))
            print(f"{name}: {failures} of {tried} faults have done harm", flush=True)
            failed += failures
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
