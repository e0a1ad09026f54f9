"""Runs the programs of this folder with Flotilla's recorders, and asks flotilla-cli about their recordings."""

import json
import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

HERE = os.path.dirname(os.path.abspath(__file__))
Verdict = dict[str, Any]  # a line of flotilla-cli check --json


class Folder:
    """A copy of some programs, with a recorder beside them."""

    def __init__(self, cli: str, path: str, source: str, language: str) -> None:
        self.cli, self.path = cli, path
        self.runs = os.path.join(path, "runs")
        self.starved = Path(path, "starved")  # raft/load_test.go explains it
        self.environment = os.environ | {"FLOTILLA": "runs", "GOFLAGS": "-mod=mod", "GOPROXY": "off"}
        others = {"go": ("*.cpp", "*.py"), "cpp": ("*.go",), "python": ("*.go",)}[language]
        shutil.copytree(os.path.join(HERE, source), path, ignore=shutil.ignore_patterns(*others))
        shutil.copy(os.path.join(HERE, "raft", "go.mod"), path)
        subprocess.run([cli, "recorder", language, path], check=True, stdout=subprocess.DEVNULL)

    def run(self, *command: str, **variables: str) -> "subprocess.CompletedProcess[str]":
        return subprocess.run(command, cwd=self.path, env=self.environment | variables, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def go_test(self, tests: str, *flags: str, **variables: str) -> "subprocess.CompletedProcess[str]":
        """Runs the tests that match, which fills the folder runs anew."""
        shutil.rmtree(self.runs, ignore_errors=True)
        self.starved.unlink(missing_ok=True)
        return self.run("go", "test", "-count=1", "-vet=off", "-run", f"^({tests})$", *flags, ".", **variables)

    def verdicts(self, *paths: str) -> list[Verdict]:
        checked = subprocess.run([self.cli, "check", "--json", *(paths or [self.runs])], text=True, stdout=subprocess.PIPE)
        return [json.loads(line) for line in checked.stdout.splitlines()]


def accusations(verdict: Verdict) -> list[Verdict]:
    """Returns the findings that are more than a hint, the worst first."""
    return [finding for finding in verdict["findings"] if finding["kind"] != "hint"]


def may_come_from_load(finding: Verdict) -> bool:
    """A Raft needs time for its progress, but never for its safety."""
    return finding["kind"] in ("progress", "hint")


def right_runs(raft: Folder, clusters: int, in_processes: int, *flags: str) -> list[str]:
    """Records the right Raft in all styles, and returns the faults. clusters: of each of the two scenarios."""
    for at_once in 10, 3, 1:
        tests = raft.go_test("TestRight.*", f"-parallel={at_once}", *flags, CLUSTERS=str(clusters),
                             PROCESS_CLUSTERS=str(in_processes))
        verdicts = raft.verdicts()
        faults = [tests.stdout] if tests.returncode else []
        if len(verdicts) != 2 * clusters + in_processes:
            faults.append(f"{len(verdicts)} right runs were recorded, not {2 * clusters + in_processes}")
        for verdict in verdicts:
            faults += [f"{verdict['file']} is right, but: {finding['text']}" for finding in verdict["findings"]]
            if verdict["result"] != "passed":
                faults.append(f"the result of {verdict['file']} is {verdict['result']}")
        if not (faults and raft.starved.exists() and "DATA RACE" not in tests.stdout
                and all(may_come_from_load(finding) for verdict in verdicts for finding in verdict["findings"])):
            break
        print(f"The computer was too busy for {at_once} clusters at once: {faults[-1]}")
    return faults
