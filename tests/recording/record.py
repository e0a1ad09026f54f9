#!/usr/bin/env python3
"""Records a small Raft in Go that has switchable mistakes, and asks flotilla-cli about it: every mistake is named, and
the right program gets no complaint. The recorders for Python and C++ show a wrong vote.

Usage: record.py FLOTILLA_CLI"""

import os
import re
import shutil
import subprocess
import sys
import tempfile

# The rule that each test's mistake breaks first.
MISTAKES = {
    "TestForgetsVote": "State is persistent",
    "TestVotesTwice": "One vote a term",
    "TestVotesForAll": "RequestVote 2",
    "TestWins": "Votes from a majority",
    "TestObeysOldLeader": "AppendEntries 1",
    "TestLeavesHoles": "AppendEntries 2",
    "TestTruncates": "AppendEntries 3",
    "TestCommitsTooMuch": "AppendEntries 5",
    "TestCommitsOld": "Commit of its own term",
    "TestSetsTimerTooOften": "Election timer",
    "TestIgnoresNewerTerm": "A newer term makes a follower",
}
# An old leader's request that does not fit the log is refused, so only the timer shows that it was obeyed.
SIDE_EFFECTS = {"TestObeysOldLeader": "Election timer"}
RIGHT_RUNS = 50
TRIES = 10  # a mistake shows only if the network has given it an occasion
SKIPPED = 77
HERE = os.path.dirname(os.path.abspath(__file__))


def record(folder: str, tests: list[str]) -> None:
    """Runs these tests, which fills the folder runs."""
    shutil.rmtree(f"{folder}/runs", ignore_errors=True)
    environment = os.environ | {"FLOTILLA": "runs", "CLUSTERS": str(RIGHT_RUNS), "GOFLAGS": "-mod=mod", "GOPROXY": "off"}
    subprocess.run(["go", "test", "-count=1", "-parallel=24", "-run", f"^({'|'.join(tests)})$", "."],
                   cwd=folder, env=environment, check=True)


def verdicts(cli: str, folder: str, runs: str = "runs") -> dict[str, str]:
    """Returns the rule that each recording breaks first, "" if none."""
    checked = subprocess.run([cli, "check", f"{folder}/{runs}"], text=True, stdout=subprocess.PIPE).stdout
    found = {}
    for name, first in re.findall(r"^(\w+(?:-\d+)?): (?:breaks.*\n(.*)|no broken rules)", checked, re.MULTILINE):
        found[name] = first
    return found


def other_languages(cli: str, folder: str) -> list[str]:
    """Returns what the recorders for Python and C++ do not show of a wrong vote."""
    shutil.copytree(os.path.join(HERE, "vote"), folder, dirs_exist_ok=True)
    faults = []
    for language, commands in {
            "python": [["python3", "vote.py"]],
            "cpp": [["c++", "-std=c++17", "-Wall", "-Wextra", "-Werror", "vote.cpp", "-o", "vote"], ["./vote"]]}.items():
        subprocess.run([cli, "recorder", language, folder], check=True)
        for command in commands:
            subprocess.run(command, cwd=folder, env=os.environ | {"FLOTILLA": language}, check=True)
        first = verdicts(cli, folder, language).get("Vote", "")
        if not re.match(r"vote\.\w+:\d+: endangers safety: S1 votes for S0, .*\(RequestVote 2, ", first):
            faults.append(f"the recorder for {language} does not show the wrong vote: {first}")
    return faults


def main() -> int:
    if not shutil.which("go"):
        print("Go is not installed (golang-go).")
        return SKIPPED
    cli = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(os.path.join(HERE, "raft"), folder, dirs_exist_ok=True)
        subprocess.run([cli, "recorder", "go", folder], check=True)
        missing = dict(MISTAKES)
        faults = []
        record(folder, ["TestRight", *missing])
        for attempt in range(TRIES):
            found = verdicts(cli, folder)
            right = [name for name in found if name.startswith("TestRight")]
            if attempt == 0 and len(right) != RIGHT_RUNS:
                faults.append(f"{len(right)} right runs were recorded, not {RIGHT_RUNS}")
            for name, first in found.items():
                test = name.split("-")[0]
                if test == "TestRight" and first:
                    faults.append(f"{name} is right, but: {first}")
                elif test in SIDE_EFFECTS and f"({SIDE_EFFECTS[test]}, " in first:
                    continue
                elif first and f"({MISTAKES[test]}, " not in first:
                    faults.append(f"{name} breaks {MISTAKES[test]} first, but: {first}")
                elif first:
                    print(f"{test}: {first}")
                    missing.pop(test, None)
            if faults or not missing:
                break
            record(folder, list(missing))
        faults += [f"{test}: {rule} is not named" for test, rule in missing.items()]
    with tempfile.TemporaryDirectory() as folder:
        faults += other_languages(cli, folder)
    print("\n".join(faults))
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
