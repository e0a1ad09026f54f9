#!/usr/bin/env python3
"""Plays every answer in resources/answers, and checks that their page and its pictures are current.

Usage: answers.py FLOTILLA_CLI [--renew]. --renew writes the page and the outdated pictures, with ImageMagick."""

import hashlib
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

RESOURCES = Path(__file__).resolve().parents[2] / "resources"
PAGE = RESOURCES / "docs" / "answers.md"
PICTURES = RESOURCES / "docs" / "pictures" / "answers"
TOPICS = {"1-elections": "Leaders and elections", "2-majorities": "Majorities and partitions", "3-commit": "Logs and commits",
          "4-clients": "Clients and reads", "5-variables": "State and messages", "6-members": "Members and snapshots",
          "7-context": "Other protocols"}
INTRODUCTION = """# Answers to questions about Raft

<!-- Written by tests/build/answers.py from resources/answers. -->

Press <kbd>Ctrl+K</kbd> in Flotilla and ask in your own words. **Show me** opens the run whose end is pictured here.
Sections and figures are those of the [Raft paper](https://raft.github.io/raft.pdf), or of
[Ongaro's dissertation](https://github.com/ongardie/dissertation).
"""
ENDING = """## Add an answer

An answer is a [scenario](scenario.md). Its `title` is the question, its first `say` is the answer, and the lines after
that show it. The search also reads its comments, so write other ways to ask there, each as a sentence.

```flotilla
# Does a single node need an election?
cluster S1
title "Can a cluster have only one server?"
say "Yes. Its own vote is a majority (§5.2)."
speed 1/20
run until leader
say "S1 has elected itself."
expect S1 state=Leader
```

Save it as `NAME.flotilla` in a new folder `answers`, beside the folder [`runs`](data-folder.md). The next search finds it.
"""


class Answer(NamedTuple):
    """A file of resources/answers."""

    file: Path
    question: str
    pages: list[str]  # the answer; then, if there is a run, what it has shown
    run: str  # the lines that decide its picture

    def picture(self) -> Path:
        """Returns the file of its picture."""
        return PICTURES / f"{self.file.stem.partition('-')[2]}.png"

    def mark(self) -> str:
        """Returns the comment by which a picture names the run that it shows."""
        return "run " + hashlib.sha256(self.run.encode()).hexdigest()[:16]


def read_answer(file: Path) -> Answer:
    """Returns the answer in a file."""
    text = file.read_text(encoding="utf-8")
    run = re.sub(r"^(#|title |say |speed |look |expect |$).*\n", "", text, flags=re.MULTILINE)
    return Answer(file, re.findall(r'^title "(.+)"$', text, re.MULTILINE)[0],
                  re.findall(r'^say "(.+)"$', text, re.MULTILINE), run)


def page_of(answers: list[Answer]) -> str:
    """Returns the page of the manual."""
    contents = [f"* [{topic}](#{topic.lower().replace(' ', '-')})" for topic in [*TOPICS.values(), "Add an answer"]]
    parts = [INTRODUCTION.rstrip(), "\n".join(contents)]
    for answer in answers:
        heading = f"## {TOPICS[answer.file.parent.name]}"
        if heading not in parts:
            parts.append(heading)
        parts += [f"### {answer.question}", answer.pages[0]]
        if len(answer.pages) > 1:
            parts += [f"![The end of the run](pictures/answers/{answer.picture().name})", f"*{answer.pages[-1]}*"]
    return "\n\n".join([*parts, ENDING])


def draw(cli: str, answer: Answer, end: str) -> None:
    """Writes the picture of the run's end, with few colours."""
    PICTURES.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        full = f"{folder}/full.png"
        subprocess.run([cli, "render", answer.file, "--view", "stage", "--at", end, "--size", "760x380", "--out", full],
                       env={**os.environ, "QT_QPA_PLATFORM": "offscreen", "XDG_RUNTIME_DIR": folder}, check=True)
        subprocess.run(["convert", full, "+dither", "-colors", "48", "-strip", "-set", "comment", answer.mark(),
                        "-define", "png:include-chunk=none,tEXt", "-quality", "90", f"PNG8:{answer.picture()}"],
                       check=True)


def complaint(cli: str, answer: Answer, renew: bool) -> str:
    """Plays an answer. Returns what is wrong with it, or ""."""
    done = subprocess.run([cli, "run", "--engine", "pure", answer.file], capture_output=True, encoding="utf-8",
                          check=False)
    end = re.search(r"in ([\d.]+) (m?s) of virtual time", done.stdout)
    remarks = "while a rule that ensures it is off|leader_logs.db was only simulated|To wait for one, add"
    complaints = [line for line in done.stderr.splitlines() if not re.search(remarks, line)]
    if done.returncode != 0 or complaints or not end:
        return f"ends with {done.returncode}: {done.stderr}"
    if "§" not in answer.pages[0]:
        return "names no section"
    if len(answer.pages) == 1:
        return "" if "Flotilla cannot show" in answer.pages[0] else "has no run, and does not say so"
    if "\nexpect " not in answer.file.read_text(encoding="utf-8").rpartition("\nsay ")[2]:
        return "expects nothing on its last page"
    if answer.picture().exists() and answer.mark().encode() in answer.picture().read_bytes():
        return ""
    if not renew:
        return "has no current picture; run tests/build/answers.py with --renew"
    draw(cli, answer, end[1] + end[2])
    return ""


def main(cli: str, renew: bool) -> int:
    """Returns the exit code."""
    answers = [read_answer(file) for file in sorted((RESOURCES / "answers").glob("*/*.flotilla"))]
    complaints = [f"{answer.file} {text}" for answer in answers if (text := complaint(cli, answer, renew))]
    unused = set(PICTURES.glob("*.png")) - {answer.picture() for answer in answers}
    complaints += [f"{picture} belongs to no answer; delete it" for picture in sorted(unused)]
    if renew:
        PAGE.write_text(page_of(answers), encoding="utf-8")
    if PAGE.read_text(encoding="utf-8") != page_of(answers):
        complaints.append(f"{PAGE} is not current; run tests/build/answers.py with --renew")
    print("\n".join(complaints), file=sys.stderr)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], "--renew" in sys.argv[2:]))
