#!/usr/bin/env python3
"""Replays recorded dialogues. Only a break that the changelog names may change their keys, rows and exit codes.

Usage: released_dialogues.py FLOTILLA_CLI [FILE]. With a file, it prints that file's dialogues as this program answers."""

import contextlib
import json
import re
import sqlite3
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from serve_case import CLI, PATIENCE

RELEASED = Path(__file__).resolve().parents[1] / "released"
SENTENCES = {"error", "lines", "text"}
Dialogue = dict[str, Any]  # "command" and "input"; after playing also "exit", "answers" and "rows"


def without_sentences(fields: dict[str, Any]) -> dict[str, Any]:
    """Keeps only the type of the values that are for people."""
    return {key: type(value)() if key in SENTENCES else value for key, value in fields.items()}


def result_of(line: str) -> str:
    """Returns the result in a line of the client, without the reason of a failure and the server."""
    return re.sub(r"(: (?:fail|unknown)),.*| \([^()]*\)$", r"\1", line)


def played(dialogue: Dialogue) -> Dialogue:
    words = dialogue["command"].split()
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile() as lines, contextlib.ExitStack() as cleanup:
        size = lines.write("".join(f"{line}\n" for line in dialogue["input"]).encode(errors="surrogateescape"))
        assert size < 4096, "the times of serve repeat only for input that it reads at once"
        lines.seek(0)
        if words[0] == "client":
            serve = cleanup.enter_context(subprocess.Popen([CLI, "serve", "--data", folder, "--speed", "5"], text=True,
                                                           stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            cleanup.callback(serve.communicate, "quit\n", PATIENCE)
            assert serve.stdout
            words.insert(1, serve.stdout.readline().split()[-1])
        else:
            words += ["--data", folder]
        done = subprocess.run([CLI, *words], stdin=lines, capture_output=True, encoding="utf-8", check=False, timeout=PATIENCE)
        cleanup.close()
        answers = [result_of(line) if words[0] == "client" else json.loads(line, object_hook=without_sentences)
                   for line in done.stdout.splitlines() if not re.fullmatch(r"\w+ takes clients at 127.0.0.1:\d+", line)]
        with contextlib.closing(sqlite3.connect(f"{folder}/leader_logs.db")) as ledger:
            rows = [list(row) for row in ledger.execute("SELECT log_index, term, leader, command FROM commits ORDER BY 1")]
    return dialogue | {"exit": done.returncode, "answers": answers, "rows": rows}


def changes(old: object, new: object, place: str) -> list[str]:
    """Returns all differences except new keys."""
    if isinstance(old, dict) and isinstance(new, dict) and old.keys() <= new.keys():
        return [change for key in old for change in changes(old[key], new[key], f"{place}.{key}")]
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        return [change for at in range(len(old)) for change in changes(old[at], new[at], f"{place}[{at}]")]
    return [] if (type(old), old) == (type(new), new) else [f"{place} was {old}, and is {new}"]


def dialogues_in(file: Path) -> list[Dialogue]:
    return [json.loads(line) for line in file.read_text(encoding="utf-8").splitlines()]


def main(*chosen: str) -> int:
    if chosen:
        for dialogue in dialogues_in(Path(chosen[0])):
            print(json.dumps(played(dialogue), separators=(",", ":")))
        return 0
    faults, count = [], 0
    for file in sorted(RELEASED.glob("*/dialogues.ndjson")):
        for number, old in enumerate(dialogues_in(file), 1):
            faults += changes(old, played(old), f"{file}:{number}: dialogue")
            count += 1
    print(*faults, f"{count} dialogues, {len(faults)} changes", sep="\n")
    return 1 if faults or count == 0 else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
