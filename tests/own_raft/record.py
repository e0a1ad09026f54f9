#!/usr/bin/env python3
"""Records a small Raft in Go that has switchable mistakes, and asks flotilla-cli about it: every mistake is named, and
the right program gets no finding. Smaller programs try the three recorders in other set-ups.

Usage: record.py FLOTILLA_CLI"""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from recorded import Folder, accusations, may_come_from_load, right_runs
from reruns import rerun_faults

# Mistakes that tests rarely notice, and the rule that each breaks first.
HIDDEN = {
    "TestForgetsVote": ["persistent"],
    "TestVotesTwice": ["one-vote"],
    "TestVotesForAll": ["request-vote-2"],
    "TestWins": ["majority-votes"],
    "TestObeysOldLeader": ["append-entries-1", "election-timer"],  # a request that does not fit only sets the timer
    "TestLeavesHoles": ["append-entries-2"],
    "TestTruncates": ["append-entries-3"],
    "TestCommitsTooMuch": ["append-entries-5"],
    "TestCommitsOld": ["commit-own-term"],
    "TestSetsTimerTooOften": ["election-timer"],
    "TestIgnoresNewerTerm": ["newer-term"],
    "TestProcessesForgetSnapshot": ["snapshot-saved"],
}
# Mistakes that make their test fail, the finding that has to come first, and the function that it names.
FAILING = {
    "TestKeepsVote": ("vote-cleared", ""),
    "TestStaysCandidate": ("candidate-restarts", ""),
    "TestNeverApplies": ("apply-progress", ""),
    "TestNeverGoesBack": ("next-index", ""),
    "TestSendsNoCommit": ("leader-commit-sent", ""),
    "TestGoesBackSlowly": ("slow-backtracking", ""),
    "TestAppliesLocked": ("lock-held", "takeCommitted"),
    "TestCallsLocked": ("lock-held", "call"),
    "TestForgetsUnlock": ("lock-held", "Start"),
    "TestFloods": ("flood", ""),
    "TestTimesOutEarly": ("short-timeout", ""),
    "TestAppliesFromZero": ("applied-after-restart", ""),
    "TestAppliesInParallel": ("apply-order", "applier"),
    "TestOvertakesSnapshot": ("apply-order", "applier"),
    "TestForgetsSnapshot": ("snapshot-saved", "Snapshot"),
    "TestDropsNewerTerm": ("newer-term", ""),
}
PATTERNS = {"slow-backtracking", "flood", "short-timeout"}  # they break no rule, so they are only possible causes
TRIES = 10  # a mistake shows only if the network has given it an occasion
SKIPPED = 77
COMPILER = ["c++", "-std=c++17", "-Wall", "-Wextra", "-Wshadow", "-Werror", "-pthread"]


def mistakes(raft: Folder) -> list[str]:
    """Returns the mistakes that are not named, or for which something else is blamed."""
    missing = {*HIDDEN, *FAILING}
    seen: dict[str, str] = {}
    faults = []
    at_once = 16
    for _ in range(TRIES):
        raft.go_test("|".join(missing), f"-parallel={at_once}")
        is_starved = raft.starved.exists()
        at_once = max(at_once // 2, 2) if is_starved else at_once
        for verdict in raft.verdicts():
            test, found = verdict["test"].split("-")[0], accusations(verdict)
            if not found:
                continue
            first = found[0]
            seen[test] = f"{verdict['result']}, {first['id']}: {first['text']}"
            right = HIDDEN.get(test) or [FAILING[test][0]]
            if first["id"] not in right and is_starved and may_come_from_load(first):
                print(f"The computer was too busy for {test}: {seen[test]}")
            elif first["id"] not in right:
                faults.append(f"{test} breaks {right[0]} first, but: {seen[test]}")
            elif first["id"] == right[0] and (
                    test in HIDDEN or verdict["result"] == "failed" and "_test.go" in verdict["output"]
                    and verdict["failure"]["cause"] == ("possible" if right[0] in PATTERNS else "found")
                    and first.get("function", "").startswith(FAILING[test][1])):
                missing.discard(test)
        if faults or not missing:
            break
    print("\n".join(f"{test}: {text}" for test, text in sorted(seen.items())))
    return faults + [f"{test}: its mistake is not named; {seen.get(test, 'no finding')}" for test in missing]


def go_setups(setups: Folder) -> list[str]:
    """Runs the recorder's own tests, and lets a test end in the ways that skip all cleanup."""
    tests = setups.go_test("Test.*")
    faults = [tests.stdout] if tests.returncode else []
    for ending in ("log.Fatal", "panic"):
        tests = setups.go_test("TestEndsBadly", ENDING=ending)
        results = [(verdict["result"], "last words" in verdict["output"]) for verdict in setups.verdicts()]
        if results != [("failed", True)] or not tests.returncode or "last words" not in tests.stdout or "=== RUN" in tests.stdout:
            faults.append(f"a test that ends by {ending} is recorded as {results}, and prints: {tests.stdout}")
    setups.go_test("TestEndsBadly", "-timeout=1s", ENDING="hang")
    found = [(finding["id"], finding.get("function")) for verdict in setups.verdicts() for finding in verdict["findings"]]
    if ("call-hangs", "Start") not in found:
        faults.append(f"a test that hangs in Start gets the findings {found}")
    return faults


def processes(folder: Folder, command: list[str]) -> list[str]:
    """Servers with names, each in a process: a wrong vote, SIGKILL, a lock that stays held; then another test."""
    servers: list["subprocess.Popen[str]"] = []

    def ask(server: "subprocess.Popen[str]", line: str) -> str:
        assert server.stdin and server.stdout
        print(line, file=server.stdin, flush=True)
        return str(server.stdout.readline().strip())

    def start(name: str, term: int, entries: int, runs: str = "runs") -> "subprocess.Popen[str]":
        server = subprocess.Popen([*command, name, str(term), str(entries)], cwd=folder.path, text=True,
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                  env=folder.environment | {"FLOTILLA": runs, "FLOTILLA_TEST": "Vote"})
        servers.append(server)
        assert server.stdout and server.stdout.readline() == "ready\n"
        return server

    def kill() -> None:
        for server in servers:
            server.kill()
            server.communicate()
        servers.clear()

    def vote(candidate: "subprocess.Popen[str]", voter: "subprocess.Popen[str]") -> None:
        ask(candidate, ask(voter, "vote " + ask(candidate, "elect bob").rsplit(" ", 1)[0]))

    recording = Path(folder.runs, "Vote.raft")
    try:
        vote(start("ann", 1, 1), start("bob", 1, 2))
        kill()
        print("hang", file=start("cyd", 1, 1).stdin, flush=True)
        end = time.monotonic() + 30
        while '"held"' not in recording.read_text() and time.monotonic() < end:
            time.sleep(0.05)
        kill()
        start("ann", 0, 0)
        start("bob", 0, 0)
        vote(start("ann", 1, 1, "here"), start("bob", 1, 2, "there"))
    finally:
        kill()
    found = [[finding["id"] for finding in accusations(verdict) if finding["kind"] != "progress"] for verdict in
             folder.verdicts() + folder.verdicts("--together", *(f"{folder.path}/{runs}/Vote.raft" for runs in ("here", "there")))]
    text = recording.read_text()
    if found != [["request-vote-2"], [], ["request-vote-2"]] or '"held"' not in text or '"lastIndex":1' not in text:
        return [f"{command} in processes: {found}\n{text}"]
    return []


def web_handlers(folder: Folder) -> list[str]:
    """A term as text and a response whose JSON is a list are read. A term that cannot be read is said."""
    printed = folder.run(sys.executable, "web_handlers.py", FLOTILLA="web").stdout
    recorded = Path(folder.path, "web", "run.raft").read_text()
    if '"reply":{"yes":false,"term":7}' not in recorded:
        return [f"web_handlers.py has lost the reply to its call: {recorded}"]
    found = [finding["id"] for finding in accusations(folder.verdicts(os.path.join(folder.path, "web"))[0])]
    is_right = found[:2] == ["request-vote-1", "setup-recorder"] and "term of AppendEntries cannot be read" in printed
    return [] if is_right else [f"web_handlers.py has {found}, and printed: {printed}"]


def released(folder: Folder, *commands: list[str]) -> list[str]:
    """A program that was written for the recorders of a released version shows its wrong vote."""
    printed = "".join(folder.run(*command).stdout for command in commands)
    found = [(finding["id"], finding["source"][:4]) for verdict in folder.verdicts() for finding in accusations(verdict)[:1]]
    return [] if found == [("request-vote-2", "vote")] else [f"{commands[-1]} shows {found}: {printed}"]


def main() -> int:
    if not shutil.which("go"):
        print("Go is not installed (golang-go).")
        return SKIPPED
    with tempfile.TemporaryDirectory() as top:
        def folder(source: str, language: str) -> Folder:
            return Folder(os.path.abspath(sys.argv[1]), os.path.join(top, os.path.basename(source) + language), source, language)

        raft, cpp, old = folder("raft", "go"), folder("setups", "cpp"), "../released/ec0b1de/programs"
        faults = right_runs(raft, 10, 2) + mistakes(raft) + go_setups(folder("setups", "go"))
        python = folder("setups", "python")
        faults += processes(python, [sys.executable, "server.py"]) + web_handlers(python)
        compiled = cpp.run(*COMPILER, "server.cpp", "-o", "server")
        faults += [compiled.stdout] if compiled.returncode else processes(cpp, ["./server"])
        for language in "go", "cpp", "python":
            faults += rerun_faults(folder("rerun", language), language, COMPILER)
        faults += released(folder(old, "go"), ["go", "test", "-vet=off"])
        faults += released(folder(old, "python"), [sys.executable, "vote.py"])
        faults += released(folder(old, "cpp"), [*COMPILER[:4], "-Werror", "vote.cpp", "-o", "vote"], ["./vote"])
    print("\n".join(faults))
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
