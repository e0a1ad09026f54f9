#!/usr/bin/env python3
"""Plays each scenario of extensions.txt on both engines, and once more without the feature that it is about.

Usage: extensions.py FLOTILLA_CLI"""

import re
import subprocess
import sys
import tempfile
from pathlib import Path


def fault_of(cli: str, text: str, folder: Path) -> str:
    """Returns what differs from the scenario's expectations; "" if nothing does."""
    scenario, trace = folder / "s.flotilla", folder / "s.ndjson"
    scenario.write_text(text, encoding="utf-8")
    runs = [subprocess.run([cli, "run", scenario, "--trace", "-", *engine], capture_output=True, text=True, check=False)
            for engine in (["--engine", "pure"], ["--durability", "os"])]
    run = runs[0]
    if run.stdout != runs[1].stdout:
        return "the traces of the engines differ"
    if refusals := re.findall(r"^# refused: (.*)", text, re.MULTILINE):
        return "" if run.returncode in (1, 2) and refusals[0] in run.stderr else f"not refused so: {run.stderr}"
    if run.returncode != 0:
        return run.stderr
    for pattern in re.findall(r"^# trace: (.*)", text, re.MULTILINE):
        if not re.search(pattern, run.stdout):
            return f"the trace lacks {pattern}"
    trace.write_text(run.stdout, encoding="utf-8")
    check = subprocess.run([cli, "check", trace], capture_output=True, text=True, check=False)
    return check.stdout + check.stderr if check.returncode else ""


def main(cli: str) -> int:
    cases = Path(__file__).with_suffix(".txt").read_text(encoding="utf-8").split("\n\n")[1:]
    faults = []
    with tempfile.TemporaryDirectory() as folder:
        for case in cases:
            title = case.splitlines()[0]
            if fault := fault_of(cli, re.sub(r"«(.*?)(\|\w+)?»", r"\1", case), Path(folder)):
                faults.append(f"{title}: {fault}")
            elif "«" in case and not fault_of(cli, re.sub(r"«.*?(?:\|(\w+))?»", r"\1", case), Path(folder)):
                faults.append(f"{title}: it holds without its feature too")
    print("\n".join([*faults, f"{len(cases)} scenarios, {len(faults)} with a fault"]))
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
