#!/usr/bin/env python3
"""Judges the facts of stories against their traces.

Usage: referee.py FOLDER, with pairs of NAME.ndjson (a trace) and NAME.story (`run --story --json`).
NAME.flotilla and NAME.timeouts have the parts of the set-up that a trace lacks.
"""

from __future__ import annotations

import json
import math
import sys
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path

from blame import Blame
from traced_cluster import Ambiguous, Json
from truths import Truth, Witness
from waits import Waits


@dataclass
class Verdict:
    faults: list[str] = field(default_factory=list)
    judged: int = 0
    unjudged: int = 0  # facts after the trace has become ambiguous
    sentences: int = 0  # those that blame someone or explain a wait, and were judged


def lines_of(text: str) -> list[Json]:
    return [json.loads(line) for line in text.split("\n") if line]


def false_keys(fact: Json, truth: Truth) -> list[str]:
    wrong = []
    for key, value in truth.keys.items():
        if callable(value):
            if not value(fact):
                wrong.append(key)
        elif (set(fact.get(key, [])) if isinstance(value, set) else fact.get(key) or None) != (
            value if isinstance(value, set) else value or None
        ):
            wrong.append(f"{key} (it is {value})")
    return wrong


def judge(trace: list[Json], story: list[Json], starts_cut: bool = False, timeouts: Iterable[int] = ()) -> Verdict:
    """A trace does not say whether its cluster starts with all links cut, nor each server's first timeout."""
    truths: list[Truth] = []
    allowed: list[Truth] = []
    verdict = Verdict()
    end = 0.0
    try:
        witness = Witness(trace[0], starts_cut)
        witness.cluster.timeouts.update(zip(witness.cluster.states, timeouts, strict=False))
        truths, allowed = witness.truths, witness.allowed
        blame = Blame(witness.cluster, witness.ballots, story)
        waits = Waits(witness, blame, story)
        verdict.faults = blame.faults
        for line in trace[1:]:
            end = line["t"]
            waits.take(line)
            blame.take(line)
            witness.take(line)
            blame.follow_hold_ups()
            verdict.sentences = blame.judged + waits.judged
        end = math.inf
    except Ambiguous:
        pass
    open_truths = defaultdict(list)
    for truth in truths + allowed:
        open_truths[truth.kind, truth.time, truth.who].append(truth)
    for step in story:
        if not step["title"] or step["t"] not in (fact["t"] for fact in step["facts"]):
            verdict.faults.append(f"the step at {step['t']} has no title, or another end")
        for fact in step["facts"]:
            if fact["t"] >= end:
                verdict.unjudged += 1
                continue
            verdict.judged += 1
            rivals = open_truths[fact["kind"], fact["t"], fact.get("server", fact.get("client"))]
            best = min(rivals, key=lambda one: (len(false_keys(fact, one)), not one.is_required), default=None)
            if wrong := false_keys(fact, best) if best else ["event"]:
                verdict.faults.append(f"false {', '.join(wrong)}: {json.dumps(fact)}")
            if best:
                rivals.remove(best)
    for truth in (one for rest in open_truths.values() for one in rest if one.is_required and one.time < end):
        if story:  # else no step could have it
            verdict.faults.append(f"missing: {truth.kind} of {truth.who} at {truth.time}")
    return verdict


def main(folder: Path) -> int:
    verdicts = []
    for story in sorted(folder.glob("*.story")):
        trace = story.with_suffix(".ndjson").read_text("utf-8")
        starts_cut = "links=down" in story.with_suffix(".flotilla").read_text("utf-8")
        timeouts = map(int, story.with_suffix(".timeouts").read_text("utf-8").split())
        verdicts.append(judge(lines_of(trace), lines_of(story.read_text("utf-8")), starts_cut, timeouts))
        for fault in verdicts[-1].faults[:2]:
            print(f"{story.stem}: {fault}", file=sys.stderr)
    print(*(sum(getattr(one, count) for one in verdicts) for count in ("judged", "unjudged", "sentences")))
    return 1 if any(one.faults for one in verdicts) else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
