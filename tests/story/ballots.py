"""Follows votes from the decision to the message. A vote counts only once a message has carried it."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass

from traced_cluster import Json

BEGINS_TURN = "recv", "cmd", "timeout", "preTimeout"


@dataclass
class Ballot:
    """A vote that a server has decided on. A candidate's own one is sent with its requests."""

    candidate: str
    term: int
    time: int
    turn: int
    sent_at: int | None = None
    has_waited: bool = True


class Ballots:
    """Reads a trace line by line."""

    def __init__(self, header: Json) -> None:
        self.turn = 0
        self.decided: dict[str, list[Ballot]] = defaultdict(list)  # by voter, since its last failure
        self.sent: set[tuple[str, str, int]] = set()  # voter, candidate and term
        self.restarted: set[str] = set()  # the servers that have not voted since their restart
        for server in header["init"]:
            self.sent.add((server["node"], server["st"]["votedFor"], server["st"]["currentTerm"]))

    def take(self, line: Json) -> None:
        if line["ev"] in BEGINS_TURN or (line["ev"] == "saveEnd" and not line["atOnce"]):
            self.turn += 1

    def decide(self, voter: str, candidate: str, term: int, time: int) -> Ballot:
        self.decided[voter].append(Ballot(candidate, term, time, self.turn))
        return self.decided[voter][-1]

    def send(self, message: Json, time: int) -> str | None:
        """Returns the candidate if the message is the first one with a vote that has waited."""
        if message.get("preVote") is not False or not message.get("voteGranted", True):
            return None
        voter, term = message["from"], message["term"]
        candidate = voter if message["type"] == "RequestVote" else message["to"]
        is_first = (voter, candidate, term) not in self.sent
        self.sent.add((voter, candidate, term))
        waiting = [one for one in self.of(voter, candidate, term) if one.sent_at is None]
        for ballot in waiting:
            ballot.sent_at, ballot.has_waited = time, ballot.turn != self.turn
        return candidate if is_first and any(one.has_waited for one in waiting) else None

    def fail(self, voter: str, state: Json) -> None:
        """Forgets the votes that a server has lost. `state` is what the failure has left."""
        kept = state["currentTerm"] - (0 if state["votedFor"] else 1)
        self.sent = {one for one in self.sent if one[0] != voter or one[2] <= kept}
        self.decided[voter] = []

    def of(self, voter: str, candidate: str, term: int) -> list[Ballot]:
        return [one for one in self.decided[voter] if (one.candidate, one.term) == (candidate, term)]

    def is_unsent(self, voter: str, candidate: str, term: int) -> bool:
        return bool(self.of(voter, candidate, term)) and (voter, candidate, term) not in self.sent

    def cast(self, voters: set[str], candidate: str, term: int) -> set[str]:
        """Returns those of a candidate's voters that count: itself, and those that have sent their vote."""
        return {one for one in voters if one == candidate or (one, candidate, term) in self.sent}

    def longest_wait(self, voter: str, term: int, now: int) -> int | None:
        """Returns for how long a server's vote of a term has waited for its save, or None if it has not."""
        waited = [one for one in self.decided[voter] if one.term == term and one.has_waited]
        return max(((now if one.sent_at is None else one.sent_at) - one.time for one in waited), default=None)
