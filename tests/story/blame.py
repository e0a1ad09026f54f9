"""Judges the sentences that blame someone: who did not answer, who was down or slow, and which messages were lost."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator

from ballots import Ballots
from traced_cluster import Cluster, Json

ANSWERS = "AppendEntriesReply", "InstallSnapshotReply"
Check = Callable[[re.Match[str]], bool]


def micros_in(text: str) -> float:
    number, unit = text.split()
    return float(number) * {"µs": 1, "ms": 1e3, "s": 1e6}[unit]


def names_in(text: str) -> list[str]:
    return [] if text.endswith("servers") else re.split(", | and ", text)


class Blame:
    """Reads a trace line by line. While a line is read, the cluster has the state before it."""

    def __init__(self, cluster: Cluster, ballots: Ballots, story: list[Json]) -> None:
        self.cluster = cluster
        self.ballots = ballots
        self.faults: list[str] = []
        self.judged = 0
        self.now = 0
        self.sentences: dict[tuple[int, str], list[tuple[str, Json]]] = defaultdict(list)  # by time and actor
        self.shared_steps: set[int] = set()  # the times of the first of several candidacies with one caption
        for step in story:
            self.add_step(step)
        self.flying: dict[int, Json] = {}
        self.held_up: dict[str, tuple[int, int | None]] = {}  # the last pause or blocking save of each server
        self.answered: dict[tuple[str, str], int] = {}  # when a leader last received an answer of a follower
        self.replied: dict[str, set[str]] = defaultdict(set)  # the servers that a client's last request has a reply of
        self.ops: dict[str, int] = {}
        self.leaders: dict[str, str] = {}  # whose entries or heartbeats each server last received
        self.elected: dict[str, int] = {}  # the last term that each server has won
        self.save_begins: dict[str, int] = {}
        self.saving: set[str] = set()
        self.damaged: set[str] = set()
        self.votes: dict[tuple[str, int], set[str]] = defaultdict(set)  # received, by candidate and term
        self.dropped: dict[int, list[tuple[Json, str]]] = defaultdict(list)  # requests and votes with the reason
        self.late_terms: set[int] = set()
        self.slow_savers: dict[int, set[str]] = defaultdict(set)  # by the term whose votes they have held up
        self.candidacies: dict[str, int] = {}  # when each server last started an election
        self.disturbed_at = 0  # the last action other than a crash

    def add_step(self, step: Json) -> None:
        """Files a caption under the fact that it is about. A step also has facts without a caption."""
        title = step["title"]
        facts = [fact for fact in step["facts"] if fact["t"] == step["t"]]
        if started := re.search(r"(?:elections? for|could win) term (\d+)", title):
            actors = re.split(r", | and | ", title.partition(" start")[0].partition(" ask")[0])
            candidacies = [
                fact
                for fact in step["facts"]
                if (fact["kind"], fact.get("term")) == ("candidate", int(started[1])) and fact["server"] in actors
            ]
            facts = [fact for fact in facts if fact["kind"] in ("notElected", "stall") and [fact.get("server")] == actors]
            if any(fact["kind"] == "stall" for fact in facts):  # the first try of a summary step
                facts = [fact for fact in facts if fact["kind"] == "stall"]
            facts += candidacies[:1]
            if len(candidacies) > 1:
                self.shared_steps.add(candidacies[0]["t"])
        else:
            facts = [fact for fact in facts if fact["kind"] in ("stepDown", "giveUp", "stall", "send", "append")]
        for fact in facts:
            self.sentences[fact["t"], fact.get("server", fact.get("client"))].append((f"{title} {step['detail']}", fact))

    def judge(self, actor: str, kinds: tuple[str, ...], checks: dict[str, Check]) -> None:
        told = self.sentences[self.now, actor]
        for detail, fact in [one for one in told if one[1]["kind"] in kinds]:
            if fact["kind"] == "notElected" and fact["term"] != self.cluster.term(actor):
                continue  # another defeat in the same instant
            told.remove((detail, fact))
            for pattern, is_true in checks.items():
                if found := re.search(pattern, detail):
                    self.judged += 1
                    if not is_true(found):
                        self.faults.append(f"refuted at {self.now}, about {actor}: {found[0]}")

    def take(self, line: Json) -> None:
        self.now, node, event = line["t"], line.get("node", ""), line["ev"]
        if event == "stepDown":
            self.judge_step_down(node)
        elif event in ("timeout", "preTimeout"):
            self.judge_candidacy(node)
            self.candidacies[node] = self.now
        elif event == "note" or (event == "recv" and "st" in line):
            self.judge_giving_up(node, event == "recv")
        elif event == "send" and line["msg"]["type"] == "ClientRequest":
            self.judge_retry(node, line["msg"]["op"])
            self.ops[node], self.replied[node] = line["msg"]["op"], set()
        elif event == "commit" and self.cluster.is_majority(node, {node}):
            self.judge(node, ("append",), {"It can still be lost": lambda _: False})
        elif event == "cmd" and not line["text"].startswith("crash"):
            self.disturbed_at = self.now
        self.follow_servers(line, node)
        self.follow_messages(line, node)

    # What has happened

    def follow_servers(self, line: Json, node: str) -> None:
        event = line["ev"]
        if save := line.get("disk", {}).get("save"):
            self.save_begins[node] = save["begin"]
            self.saving.add(node)
        elif "disk" in line:
            self.saving.discard(node)
        if event == "becomeLeader":
            self.elected[node] = line["st"]["currentTerm"]
        elif event == "damage":
            self.damaged.add(node)
        elif event == "restart":
            self.damaged.discard(node)

    def follow_hold_ups(self) -> None:
        """To be called after the cluster has taken a line."""
        for server in self.cluster.states:
            begin, end = self.held_up.get(server, (0, 0))
            is_held = server in self.cluster.paused or self.cluster.blocked_for.get(server, 0) > 0
            if is_held and end is not None:
                self.held_up[server] = begin if end == self.now > 0 else self.now, None
            elif not is_held and end is None:
                self.held_up[server] = begin, self.now

    def follow_messages(self, line: Json, node: str) -> None:
        event, message = line["ev"], line.get("msg", {})
        if event == "send":
            self.flying[message["id"]] = {**message, "sent": self.now}
        elif event == "dup":
            self.flying[line["newId"]] = {**self.flying[message["id"]], "id": line["newId"]}
        elif event in ("drop", "recv"):
            message = self.flying.pop(message["id"], message)
        if event == "drop" and message.get("preVote") is False:
            self.dropped[message["term"]].append((message, line["reason"]))
        elif event == "recv" and message["type"] == "ClientReply" and message.get("op") == self.ops.get(node):
            self.replied[node].add(message["from"])
        elif event == "recv" and message["type"] in ANSWERS:
            self.answered[node, message["from"]] = self.now
        elif event == "recv" and message["type"] in ("AppendEntries", "InstallSnapshot"):
            if message["term"] == line["st"]["currentTerm"]:
                self.leaders[node] = message["from"]
        elif event == "recv" and message.get("voteGranted") and not message["preVote"]:
            self.votes[node, message["term"]].add(message["from"])

    def timeout_of(self, server: str) -> int:
        return self.cluster.timeouts.get(server, self.cluster.first_timeout)

    def time_held_up(self, server: str, since: int) -> int:
        """Returns for how long the last pause or blocking save of a server has lasted after a time."""
        begin, end = self.held_up.get(server, (0, 0))
        return max(0, (self.now if end is None else end) - max(begin, since))

    def waiting_for(self, server: str, *types: str) -> Iterator[Json]:
        """Yields the undelivered messages of the server's term that are held, or were sent before it could act again."""
        for message in self.flying.values():
            is_current = message["type"] in types and message["term"] == self.cluster.term(server)
            if is_current and message["to"] == server and self.cluster.carries(message["from"], server):
                is_held = self.cluster.holds_messages and message["sent"] < self.now
                if is_held or self.time_held_up(server, message["sent"]) > 0:
                    yield message

    def lacks_only_saves(self, server: str) -> bool:
        """True if the server is the only leader, can act, and would work if no follower were blocked by a save."""
        cluster = self.cluster
        is_only_leader = [server] == [one for one in cluster.states if cluster.leads(one)]
        can_act = server in cluster.running() - cluster.stalled
        return is_only_leader and can_act and cluster.is_majority(server, cluster.loyal(server))

    def was_stalled(self, server: str) -> bool:
        """True if the server could not act for most of its shortest election timeout."""
        timeout = self.timeout_of(server)
        return 3 * self.time_held_up(server, self.now - timeout) > 2 * timeout

    # What was said

    def hold_up_checks(self, server: str) -> dict[str, Check]:
        def has_just_ended(found: re.Match[str]) -> bool:
            begin, end = self.held_up.get(server, (0, 0))
            return end in (None, self.now) and micros_in(found[1]) <= 1.01 * (self.now - begin) + 1000

        return {r"(?:It was paused|Its save blocked it) for ([\d.]+ \w+)": has_just_ended}

    def judge_step_down(self, leader: str) -> None:
        since = self.now - self.timeout_of(leader)
        answering = {one for one in self.cluster.states if self.answered.get((leader, one), -1) > max(since, 0)}
        waiting = {message["from"] for message in self.waiting_for(leader, *ANSWERS)}
        has_answers = bool(waiting) and self.cluster.is_majority(leader, answering | waiting | {leader})
        has_not_asked = self.was_stalled(leader) and self.cluster.has_true_majority(leader)
        long_ago = self.now - 3 * self.timeout_of(leader)
        is_innocent = (
            not (self.cluster.is_majority(leader, self.cluster.contacts(leader)) or self.cluster.holds_messages)
            and self.disturbed_at < long_ago
            and self.time_held_up(leader, long_ago) < 10_000
        )
        checks = {
            "No majority has answered it in time": lambda _: not has_answers and not has_not_asked,
            "It has handled too few answers in time": lambda _: not is_innocent,
        }
        self.judge(leader, ("stepDown",), {**checks, **self.hold_up_checks(leader)})

    def judge_giving_up(self, leader: str, is_transfer: bool) -> None:
        told = self.sentences.get((self.now, leader), [])
        if not any(fact["kind"] == "giveUp" and fact.get("transfer", False) == is_transfer for _, fact in told):
            return
        waiting = {message["from"] for message in self.waiting_for(leader, *ANSWERS)}

        def was_silent(found: re.Match[str]) -> bool:
            has_not_asked = self.was_stalled(leader) and found[1] in self.cluster.contacts(leader)
            return found[1] not in waiting and not has_not_asked

        checks: dict[str, Check] = {
            r"(\S+) did not answer in time": was_silent,
            r"(\S+) did not take over in time": lambda found: was_silent(found)
            and self.elected.get(found[1], 0) <= self.cluster.term(leader),
        }
        self.judge(leader, ("giveUp",), {**checks, **self.hold_up_checks(leader)})

    def slow_savers_of(self, candidate: str, term: int) -> set[str]:
        """Returns the servers whose saves, with the candidate's, have taken at least half of an election that ends now."""
        since = self.candidacies.get(candidate, 0)
        own = self.ballots.longest_wait(candidate, term, self.now)
        slow = {candidate} if own is not None and 2 * own >= self.now - since else set()
        for voter in set(self.cluster.states) - self.votes[candidate, term] - {candidate}:
            wait = self.ballots.longest_wait(voter, term, self.now)
            if self.cluster.blocked_for.get(voter):
                wait = max(wait or 0, self.time_held_up(voter, since))
            if wait is not None and 2 * (wait + (own or 0)) >= self.now - since:
                slow.add(voter)
        return slow

    def judge_candidacy(self, server: str) -> None:
        cluster, term, leader = self.cluster, self.cluster.term(server), self.leaders.get(server, "")
        if cluster.states[server]["state"] == "Candidate":
            waiting = {one["from"] for one in self.waiting_for(server, "RequestVoteReply") if one["voteGranted"]}
            has_asked = not self.ballots.is_unsent(server, server, term)
            if has_asked and not (waiting and cluster.is_majority(server, waiting | self.votes[server, term] | {server})):
                self.late_terms.add(term)
            self.slow_savers[term] |= self.slow_savers_of(server, term)

        def lost(found: re.Match[str], key: str, kind: str, reason: str = "") -> bool:
            drops = [one for one, why in self.dropped[int(found[1])] if one["type"] == kind and reason in ("", why)]
            return set(names_in(found[2])) <= {one[key] for one in drops}

        def was_down_throughout(found: re.Match[str]) -> bool:
            return lost(found, "to", "RequestVote", "crash") and set(names_in(found[2])) <= cluster.down

        def was_silent(found: re.Match[str]) -> bool:
            has_come = self.time_held_up(server, self.now - 1) > 0 and any(self.waiting_for(server, "AppendEntries"))
            # The share of the silence for which the leader's current save has blocked it.
            is_blocked = cluster.blocked_for.get(leader) and leader in cluster.running() and cluster.leads(leader)
            share = (self.now - self.save_begins[leader]) / micros_in(found[1]) if is_blocked else 0
            share = share if cluster.carries(leader, server) else 0
            fits_save = share > 0.45 if "is blocked by its save" in found.string else share < 0.55
            runs = "although" not in found.string or not 3 * self.time_held_up(
                leader, self.now - int(micros_in(found[1])) + 1000
            ) > self.timeout_of(leader)
            return not has_come and runs and (self.now in self.shared_steps or fits_save)

        checks: dict[str, Check] = {
            r"In term (\d+), too few votes came in time": lambda found: int(found[1]) in self.late_terms,
            r"In term (\d+), (.+) did not save in time": lambda found: bool(slow := self.slow_savers[int(found[1])])
            and set(names_in(found[2])) <= slow,
            r"In term (\d+), requests or votes were lost": lambda found: bool(self.dropped[int(found[1])]),
            r"In term (\d+), the votes? of (.+) for .+ w\w+ lost": lambda found: lost(found, "from", "RequestVoteReply"),
            r"In term (\d+), (.+) w\w+ down": was_down_throughout,
            r"Its requests? of term (\d+) w\w+ lost while (.+) w\w+ down": lambda found: lost(
                found, "to", "RequestVote", "crash"
            ),
        }
        self.judge(server, ("notElected", "stall"), checks)
        self.judge(server, ("candidate",), {r"No heartbeat came for ([\d.]+ \w+)": was_silent})

    def judge_retry(self, client: str, op: int) -> None:
        down, is_committed = self.cluster.down, (client, op) in self.cluster.committed_sessions
        self.judge(
            client,
            ("send", "stall"),
            {
                r"No answer came from (\S+) in time": lambda found: found[1] not in self.replied[client],
                r"(\S+) leads, but (.+) \w+ blocked by": lambda found: self.cluster.leads(found[1])
                and set(names_in(found[2])) <= self.cluster.stalled,
                "No leader works yet": lambda _: not any(map(self.lacks_only_saves, self.cluster.states)),
                "waits for a majority": lambda _: not is_committed,
                "which is committed already": lambda _: is_committed,
                r"It cannot know that (\S+) is down": lambda found: found[1] in down,
                "Too many servers are down. Restart them": lambda _: bool(down) and not down & self.damaged,
            },
        )
