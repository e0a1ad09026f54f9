"""Judges the sentences about delayed or duplicated messages, split votes, and a leader's wait for confirmations."""

from __future__ import annotations

import re
from collections import defaultdict

from blame import Blame, micros_in, names_in
from traced_cluster import Json
from truths import Witness

AFFECTED = re.compile(
    r"(?:delay|duplicate)s? (?:one (?P<kind>\w+)|(?P<count>\d+) messages)"
    r"(?: from (?P<sender>\S+?)(?: to (?P<receiver>\S+?))?)?(?: by (?P<by>[\d.]+ \w+))?\.$"
)


def is_selected(message: Json, options: dict[str, str]) -> bool:
    def text(value: object) -> str:
        return ("on" if value else "off") if isinstance(value, bool) else str(value)

    return all(key in message and text(message[key]) in value.split(",") for key, value in options.items())


def is_of_kind(message: Json, kind: str | None) -> bool:
    if kind == "heartbeat":
        return message["type"] == "AppendEntries" and not message["entries"]
    return kind in (None, "message", message["type"])


class Waits:
    """Reads a trace line by line. While a line is read, `blame` and `witness` have the state before it."""

    def __init__(self, witness: Witness, blame: Blame, story: list[Json]) -> None:
        self.witness = witness
        self.cluster = witness.cluster
        self.blame = blame
        self.judged = 0
        self.candidates: dict[int, set[str]] = defaultdict(set)  # by term, even if a failure has erased their votes
        self.blocked: dict[int, set[str]] = defaultdict(set)  # by term, at the times when candidates gave it up
        self.steps: dict[int, list[Json]] = defaultdict(list)  # by the time of the last fact with a caption
        for step in story:
            self.steps[step["t"]].append(step)

    def verify(self, is_true: bool, step: Json) -> None:
        self.judged += 1
        if not is_true:
            self.blame.faults.append(f"refuted at {step['t']}: {step['title']} {step['detail']}")

    def take(self, line: Json) -> None:
        """Judges each step at the first line that fits it."""
        if line["ev"] == "timeout":
            self.candidates[line["st"]["currentTerm"]].add(line["node"])
        if line["ev"] in ("timeout", "preTimeout"):
            self.blocked[self.cluster.term(line["node"])] |= {one for one, time in self.cluster.blocked_for.items() if time}
        steps = self.steps.get(line["t"], [])
        for step in steps:
            facts = [fact for fact in step["facts"] if fact["t"] == line["t"]]
            if self.judge_action(line, step, facts) or self.judge_copy(line, step, facts) or self.judge_split(line, step):
                steps.remove(step)
                return

    def judge_action(self, line: Json, step: Json, facts: list[Json]) -> bool:
        verb, *words = line.get("text", "-").split() or ["-"]
        if line["ev"] != "cmd" or verb not in ("delay", "dup") or not re.match("(You|The network) (delay|duplicate)", step["title"]):
            return False
        options = dict(word.split("=", 1) for word in words)
        by, most = options.pop("by", ""), int(options.pop("max", 1 if verb == "dup" else 1 << 30))
        messages = [one for _, one in sorted(self.blame.flying.items()) if is_selected(one, options)][:most]
        if not any(fact.get("text") == line["text"] for fact in facts):
            return False
        told = AFFECTED.search(step["title"])
        micros = micros_in(re.sub(r"(?<=\d)(?=[a-z])", " ", by).replace("us", "µs")) if by else 0
        self.verify(
            told is not None
            and len(messages) == int(told["count"] or 1)
            and all(is_of_kind(one, told["kind"]) for one in messages)
            and all(told["sender"] in (None, one["from"]) and told["receiver"] in (None, one["to"]) for one in messages)
            and abs(micros_in(told["by"] or "0 s") - micros) <= micros / 100,
            step,
        )
        return True

    def judge_copy(self, line: Json, step: Json, facts: list[Json]) -> bool:
        if line["ev"] == "commit" and (told := re.search(r"confirmed it(, without the leader's copy)?\.", step["detail"])):
            commits = [fact for fact in facts if fact["kind"] == "commit"]  # truths.py judges whom they count
            self.verify(bool(told[1]) == (commits[-1]["server"] not in commits[-1]["counted"]), step)
            return True
        told = re.search(r"(\S+) (waits for confirmations|is still saving its own copy)", step["detail"])
        stores = [fact for fact in facts if fact["kind"] == "store"]
        if not told or not stores or (line["ev"], line.get("node")) != ("recv", stores[-1]["server"]):
            return False
        if line["st"]["lastLogIndex"] != stores[-1]["entryIndex"]:
            return False
        cluster, leader, index = self.cluster, told[1], stores[-1]["entryIndex"]
        is_unsaved = self.witness.saved.get(leader, index) < index and "saveFirst" not in cluster.rules_off[leader]
        others_suffice = cluster.is_majority(leader, cluster.loyal(leader) - {leader})
        waits_for_disk = is_unsaved and leader in self.blame.saving and (cluster.blocked_for[leader] or not others_suffice)
        is_open = cluster.leads(leader) and cluster.states[leader]["commitIndex"] < index
        self.verify(is_open and not waits_for_disk if "waits" in told[2] else is_unsaved, step)
        return True

    def has_no_winner(self, term: int) -> bool:
        """True if no candidate has a majority, even with the votes that are not sent yet."""
        given = self.witness.given[term]
        return not self.witness.winners[term] and not any(self.cluster.is_majority(one, given[one]) for one in given)

    def judge_split(self, line: Json, step: Json) -> bool:
        if line["ev"] not in ("timeout", "preTimeout"):
            return False
        witness, node = self.witness, line["node"]
        if not any(fact["kind"] == "candidate" and fact["server"] == node for fact in step["facts"]):
            return False
        if told := re.search(r"votes of term (\d+) were split(?: while (.+) (?:was|were) blocked)?", step["detail"]):
            term = int(told[1])
            if self.cluster.term(node) < term:
                return False  # An earlier election begins at the same time.
            rivals = self.candidates[term] | {one for one, voters in witness.given[term].items() if voters}
            are_blocked = not told[2] or self.blocked[term].issuperset(names_in(told[2]))
            self.verify(len(rivals) > 1 and self.has_no_winner(term) and are_blocked, step)
            return True
        if told := re.search(r"In term (\d+), (.+) did not save in time", step["detail"]):
            term = int(told[1])
            taken = {voter for voter, why in witness.refused[node, term].items() if "alreadyVoted" in why}
            is_split = self.has_no_winner(term) and self.cluster.is_majority(node, witness.given[term][node] | taken)
            have_votes = all(witness.ballots.longest_wait(one, term, line["t"]) is not None for one in names_in(told[2]))
            self.verify(have_votes or not is_split or term != self.cluster.term(node), step)
            return True
        return False
