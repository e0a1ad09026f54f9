"""Lists what a trace shows to be true, in the terms of the story's facts."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from ballots import Ballots
from traced_cluster import Ambiguous, Cluster, Entry, Json

VOTERS = "voters", "newVoters"
SHORTAGES = "tooFew", "noMajority", "outdated"
BEGINS_TURN = "recv", "cmd", "timeout", "stepDown", "becomeLeader"


@dataclass
class Truth:
    """`keys` has a value, or a function that judges the whole fact."""

    kind: str
    time: int
    who: str | None
    keys: Json
    is_required: bool


def label(command: str) -> str:
    """Returns the beginning of a command as people read it."""
    verb, *words = command.split(" ")
    signs = {"put": "=", "append": "+="}
    is_call = len(words) == {"get": 1, "put": 2, "append": 2, "cas": 3}.get(verb)
    is_call = is_call and all(re.fullmatch(r"[\w.-]+", word) for word in words)
    text = signs[verb].join(words) if is_call and verb in signs else command
    beginning = text[:20] + ("…" if len(text) > 20 else "")
    return beginning if is_call else f'"{beginning}"' if text.strip(" ") else ""


def names_command(command: str) -> Callable[[Json], bool]:
    is_plain = command.isascii() and command.isprintable() and '"' not in command and "\\" not in command
    return lambda fact: not is_plain or fact.get("command", "") == label(command)


def entry_keys(entry: Entry | None) -> Json:
    if entry is None or entry.value is None:
        return {}
    return {
        "entryIndex": entry.index,
        "entryTerm": entry.term,
        "command": names_command(entry.value),
        "learners": lambda fact: set(fact.get("learners", [])) <= entry.learners,
    }


class Witness:
    """Reads a trace line by line. While a line is read, the cluster has the state before it."""

    def __init__(self, header: Json, starts_cut: bool) -> None:
        self.cluster = Cluster(header)
        self.cluster.set_links(self.cluster.states, self.cluster.states, not starts_cut)
        self.ballots = Ballots(header)
        self.unsent_before_action: set[str] = set()  # the servers whose vote waited when the last one began
        self.truths: list[Truth] = []
        self.allowed: list[Truth] = []
        self.line = header
        self.last = header
        self.messages: dict[int, Json] = {}
        self.given: dict[int, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
        self.refused: dict[tuple[str, int], dict[str, str]] = defaultdict(dict)
        self.refused_lately: dict[str, set[str]] = defaultdict(set)  # since the candidate's last candidacy
        self.lost: dict[tuple[str, int], set[str]] = defaultdict(set)
        self.before_action: dict[str, Json] = {}  # the states when the last one began
        self.heard: dict[str, tuple[str, int]] = {}  # which leader, and when
        self.entries_lost: dict[str, list[tuple[int, int]]] = defaultdict(list)  # last index, and id
        self.transfers: dict[str, tuple[str, Json]] = {}  # the target, and the leader's state at the beginning
        self.incoming: dict[str, tuple[str, int]] = {}  # the sender and the index of an incomplete snapshot
        self.unsaved: dict[str, int] = {}  # the index of a snapshot that is installed, but not saved
        self.received: dict[str, set[str]] = defaultdict(set)
        self.confirmed: dict[str, dict[str, int]] = defaultdict(dict)
        self.winners: dict[int, set[str]] = defaultdict(set)
        self.saved: dict[str, int] = {}
        self.opened: dict[str, int] = {}
        self.asked: dict[str, str] = {}
        self.redirects: dict[str, str] = {}  # the leader that the asked server has named since, or ""
        self.ops: dict[str, int] = {}
        self.tried_in_vain: dict[str, int] = {}  # the term of a candidacy without a majority within reach
        self.tried_twice: set[str] = set()
        self.rounds = 0  # candidacies with one, since the last victory
        self.mishaps: set[tuple[str, int]] = set()  # votes of a term were late or lost
        self.committed = 0
        self.folded = 0
        self.first_snapshot = max(one.get("snapshot", {}).get("lastIncludedIndex", 0) for one in header["init"])
        self.settled_at = -1
        self.counted: list[Entry] = []  # the entries whose copies a leader has counted for a commit
        self.is_safe = True  # no rule has been off, no disk has had a cache, and nothing was damaged or made up
        self.committed_entries: set[int] = set()
        for server, state in self.cluster.states.items():
            self.committed = max(self.committed, state["commitIndex"])
            if state["votedFor"]:
                self.given[state["currentTerm"]][state["votedFor"]].add(server)
            if state["state"] == "Leader":
                self.winners[state["currentTerm"]].add(server)
        self.leader = self.cluster.working_leader()
        self.vacancy: tuple[str, str, int] | None = None  # who, why and when
        self.led_term = self.cluster.term(self.leader) if self.leader else 0
        self.interrupted: dict[int, tuple[str, str, int]] = {}  # it goes on if the leader fails again in that instant
        self.may_have_changed = False

    def note(self, kind: str, who: str | None, is_required: bool = False, **keys: Any) -> None:
        keys = {key.rstrip("_"): value for key, value in keys.items()}
        self.truths.append(Truth(kind, self.line["t"], who, keys, is_required))

    def allow(self, kind: str, who: str | None, **keys: Any) -> None:
        """Notes a truth that no later line completes."""
        self.allowed.append(Truth(kind, self.line["t"], who, keys, False))

    def take(self, line: Json) -> None:
        if self.may_have_changed and (line["t"] != self.line["t"] or line["ev"] in BEGINS_TURN):
            self.follow_leader()
        self.last, self.line = self.line, line
        node = line.get("node", "")
        self.ballots.take(line)
        self.is_safe &= not (
            any(self.cluster.rules_off.values())
            or line.get("disk", {}).get("flush")
            or line["ev"] in ("damage", "inject", "violation")
        )
        if handle := getattr(self, "on_" + line["ev"].lower(), None):
            handle(node)
        if node in self.transfers and self.cluster.leads(node):
            self.allow_failed_transfer(node)
        if self.cluster.rules_off.get(node) and line["ev"] not in ("send", "apply"):
            self.allow("breach", node, rule=self.is_off(node))
        if "disk" in line:
            self.saved[node] = line["disk"]["saved"]["lastIndex"]
        elif line["ev"] in ("disk", "saveEnd", "flush"):
            self.saved.pop(node, None)
        if "disk" in line or line["ev"] in ("disk", "saveEnd", "flush", "powerfail"):
            self.cluster.follow_disk(node, line.get("disk", {}))
            self.may_have_changed = True
        if "st" in line:
            state: Json = line["st"]
            was = self.cluster.states.get(node, state)
            if (was["state"], was["currentTerm"]) != (state["state"], state["currentTerm"]):
                self.may_have_changed = True
                self.note_role(node, was, state)
            self.cluster.states[node] = state

    def allow_failed_transfer(self, leader: str) -> None:
        target, begun = self.transfers[leader]
        own, needed = ((one["lastLogTerm"], one["lastLogIndex"]) for one in (self.cluster.states[target], begun))
        has_confirmed = self.cluster.states[leader]["matchIndex"].get(target, 0) >= begun["lastLogIndex"]
        self.allow("giveUp", leader, silent=target, transfer=True, behind=own < needed and not has_confirmed)

    def follow_leader(self) -> None:
        cluster, former = self.cluster, self.leader
        self.may_have_changed = False
        self.leader = cluster.working_leader()
        if self.leader:
            term = cluster.term(self.leader)
            if self.vacancy and (self.vacancy[0], self.led_term) == (self.leader, term):
                self.interrupted = {self.line["t"]: self.vacancy}
            elif (former, self.led_term) != (self.leader, term):
                self.interrupted = {}
            self.vacancy, self.led_term = None, term
        elif former:
            why = "pause" if former in cluster.paused else "none" if former in cluster.stalled else "majority"
            why = "crash" if former in cluster.down else why if cluster.leads(former) else "stepDown"
            self.vacancy = self.interrupted.get(self.line["t"], (former, why, self.line["t"]))

    def quorum(self, server: str) -> Json:
        config = self.cluster.config(server)
        return {"voters": config[0], "newVoters": config[1] if len(config) > 1 else set()}

    # Actions and faults

    def on_cmd(self, _: str) -> None:
        text, cluster = self.line["text"], self.cluster
        before = set(cluster.cut)
        self.before_action = dict(cluster.states)
        self.unsent_before_action = {
            one for one, state in cluster.states.items() if self.ballots.is_unsent(one, state["votedFor"], cluster.term(one))
        }
        cluster.follow_action(text)
        self.settled_at = self.line["t"] if text.startswith("settle") else -1
        self.may_have_changed = True
        self.note("action", None, text=text)
        self.note_outlook()
        if text.startswith("transfer"):
            _, leader, successor = text.split()
            self.transfers[leader] = successor, cluster.states[leader]
            self.note("handOver", leader, True, to=successor)
        if before != cluster.cut and not text.startswith(("settle", "create")):
            cut = set(cluster.cut)
            is_stranded = self.leader and not cluster.is_majority(self.leader, cluster.contacts(self.leader))

            def are_apart(fact: Json) -> bool:
                sides = fact.get("sides", [])
                return all((a, b) in cut for one in sides for two in sides if one != two for a in one for b in two)

            self.note(
                "network",
                None,
                True,
                whole=not cut,
                sides=are_apart,
                stranded=self.leader if is_stranded else None,
                cut=len(set(map(frozenset, cut - before))),
                healed=len(set(map(frozenset, before - cut))),
            )

    def note_outlook(self) -> None:
        """Judges the present. mixing/tst_true_majority judges what an outlook says about the future."""
        cluster = self.cluster
        running, may_lack = cluster.running(), cluster.may_lack_majority()
        able = set(filter(cluster.has_true_majority, running))
        if cluster.has_plain_majority():
            self.allow("outlook", None, state="restored", running=running)
            return

        def is_state(fact: Json) -> bool:
            lacks = [len(running & set(fact[key])) * 2 <= len(fact[key]) for key in VOTERS if key in fact]
            voters = {voter for key in VOTERS for voter in fact.get(key, [])}
            shortage = "tooFew" if any(lacks) else "outdated" if able & voters else "divided"
            return fact["state"] in ("uncertain", "restored" if able else "", shortage if may_lack else "")

        self.allow("outlook", None, state=is_state, running=running)

    def note_health(self, node: str, *changes: str) -> None:
        state, was = self.line["st"], self.before_action.get(node, self.cluster.states.get(node, {}))
        self.may_have_changed = True
        self.heard.pop(node, None)
        ballots = self.ballots.decided[node]
        if self.line["ev"] not in ("pause", "resume"):
            self.incoming.pop(node, None)
            self.unsaved.pop(node, None)
            self.ballots.fail(node, state)
            (self.ballots.restarted.add if changes == ("restart",) else self.ballots.restarted.discard)(node)
        for term, candidates in self.given.items():
            if term > state["currentTerm"] or (term == state["currentTerm"] and not state["votedFor"]):
                for voters in candidates.values():
                    voters.discard(node)
        self.cluster.states[node] = state
        self.note_outlook()
        self.note(
            "forget",
            node,
            term=state["currentTerm"],
            lastIndex=state["lastLogIndex"],
            lostTo=lambda fact: fact["lostTo"] in (0, was["lastLogIndex"]),
            lostTerm=lambda fact: fact["lostTerm"] in (0, was["currentTerm"]),
        )
        is_unsent = node in self.unsent_before_action
        may_omit = len({one.candidate for one in ballots if one.term == was["currentTerm"]}) > 1  # without oneVote
        self.truths[-1].keys.update(
            lostVote=lambda fact: fact.get("lostVote", "") == (was["votedFor"] if fact["lostTerm"] else ""),
            unsent=lambda fact: is_unsent if fact.get("unsent") else may_omit or not (is_unsent and fact["lostTerm"]),
        )
        entry = self.cluster.entry(state)
        while entry and not entry.is_command:
            entry = entry.before
        if entry:
            self.note("atStake", node, committed=entry.index <= self.committed, **entry_keys(entry))
        self.note("health", node, self.line["t"] > 0, change=lambda fact: fact["change"] in changes)

    def is_off(self, node: str) -> Callable[[Json], bool]:
        off = set(self.cluster.rules_off[node])
        return lambda fact: fact["rule"] in off

    def on_crash(self, node: str) -> None:
        self.cluster.down.add(node)
        self.cluster.paused.discard(node)
        stood = self.cluster.states[node]["state"] == "Candidate"
        self.note_health(node, "crash", "stop")
        self.truths[-1].keys.update(
            wasLeader=node == self.leader,
            wasCandidate=lambda fact: fact.get("wasCandidate", False) == (stood and fact["change"] == "crash"),
        )

    def include_earlier_health(self, node: str) -> None:
        """A power failure includes a crash, and a restart the cut at the damage of its file."""
        for truth in reversed(self.truths):
            if truth.kind == "action":
                break
            if (truth.kind, truth.who) == ("health", node):
                truth.is_required = False

    def on_powerfail(self, node: str) -> None:
        self.include_earlier_health(node)
        self.note_health(node, "powerFailure")

    def on_restart(self, node: str) -> None:
        self.cluster.down.discard(node)
        self.include_earlier_health(node)
        self.note_health(node, "rebuild" if self.last.get("text", "").startswith("rebuild") else "restart")

    def on_pause(self, node: str) -> None:
        self.cluster.paused.add(node)
        self.note_health(node, "pause")

    def on_resume(self, node: str) -> None:
        self.cluster.paused.discard(node)
        self.note_health(node, "resume")

    def on_create(self, node: str) -> None:
        self.note_health(node, "start")

    def on_damage(self, node: str) -> None:
        self.note_health(node, "damage")

    def on_restartrefused(self, node: str) -> None:
        self.note_health(node, "staysDown")

    def on_violation(self, _: str) -> None:
        is_namesake = re.search(r"ledger is of term (\d+),.* of term \1$", self.line.get("text", ""))
        if self.line["property"] == "Log Matching" or is_namesake:  # index and term name no single entry any more
            raise Ambiguous
        self.note("violation", None, self.line["t"] > 0, property=self.line["property"])

    def on_inject(self, _: str) -> None:
        if self.line["msg"]["type"] != "ClientRequest":
            raise Ambiguous

    # Messages

    def on_send(self, node: str) -> None:
        message = self.line["msg"]
        self.messages[message["id"]] = message
        if candidate := self.ballots.send(message, self.line["t"]):
            self.note("voteSent", node, True, candidate=candidate, term=message["term"])
        if message["type"] == "ClientRequest":
            self.note_request(node, message)
        elif message.get("outcome") == "redirect":
            leader = message["leader"] or None
            is_outdated = leader is not None and not self.cluster.leads(leader)
            self.note("redirect", node, bool(leader), client=message["to"], leader=leader, outdated=is_outdated)
            self.truths[-1].keys["lost"] = False

    def on_dup(self, _: str) -> None:
        self.messages[self.line["newId"]] = self.messages[self.line["msg"]["id"]]

    def on_drop(self, _: str) -> None:
        message = self.messages[self.line["msg"]["id"]]
        if message.get("outcome") == "redirect" and self.last["ev"] == "send" and self.last["msg"] is message:
            self.truths[-1].keys["lost"] = True
        if entries := message.get("entries"):
            last = message["prevLogIndex"] + len(entries)
            self.entries_lost[message["to"]].append((last, self.line["msg"]["id"]))
            self.note("entriesLost", message["to"], index=last)
        if message.get("preVote") is False and message.get("voteGranted", True):
            ends = message["from"], message["to"]
            candidate, voter = ends if message["type"] == "RequestVote" else reversed(ends)
            self.lost[candidate, message["term"]].add(voter)
            self.note("voteLost", candidate, True, term=message["term"], voter=voter)

    def on_recv(self, node: str) -> None:
        message, state = self.line["msg"], self.line.get("st")
        if state is None:
            is_awaited = (message["from"], message.get("op")) == (self.asked.get(node), self.ops.get(node))
            if is_awaited and message.get("outcome") == "redirect":
                self.redirects[node] = message["leader"]
            return
        was, sender, kind = self.cluster.states[node], message["from"], message["type"]
        counts = message["term"] == state["currentTerm"] or "ignoreStale" in self.cluster.rules_off[node]
        if kind in ("AppendEntries", "InstallSnapshot") and not (
            self.cluster.leads(sender) and self.cluster.term(sender) == message["term"]
        ):
            self.note("formerLeader", node, leader=sender, term=message["term"])
        if kind in ("AppendEntries", "InstallSnapshot") and message["term"] == state["currentTerm"]:
            self.heard[node] = sender, self.line["t"]
        if kind == "RequestVote":
            self.note_vote(node, message, was)
        elif kind == "AppendEntries":
            self.note_entries(node, message, was, state)
        elif kind == "ClientRequest" and state["state"] == "Leader":
            if message["command"].startswith("get "):
                self.note_read(node, sender, state)
            self.note("repeat", node, client=sender, command=names_command(message["command"]))
        elif kind == "InstallSnapshot":
            self.note_chunk(node, message, was, state)
        elif message.get("voteGranted") and not message["preVote"] and counts:
            self.received[node].add(sender)
        elif message.get("success") and counts:
            self.confirmed[node][sender] = max(self.confirmed[node].get(sender, 0), message["matchIndex"])
        elif kind == "AppendEntriesReply" and sender in state.get("nextIndex", {}):
            old, new = was["nextIndex"][sender], state["nextIndex"][sender]
            if new < old:
                hint = message if new < old - 1 else {}
                hints = {"hintIndex": hint.get("conflictIndex"), "hintTerm": hint.get("conflictTerm")}
                self.note("goBack", node, True, follower=sender, from_=old, to=new, **hints)

    def note_read(self, node: str, client: str, state: Json) -> None:
        committed = self.cluster.entry(state, state["commitIndex"])
        waits = "round" if committed and committed.term == state["currentTerm"] else "afterCommit"
        self.allow("read", node, client=client, way=lambda fact: not committed or fact["way"] in ("atOnce", waits))

    # Elections

    def note_vote(self, node: str, request: Json, was: Json) -> None:
        candidate, term, off = request["from"], request["term"], self.cluster.rules_off[node]
        is_behind = (request["lastLogTerm"], request["lastLogIndex"]) < (was["lastLogTerm"], was["lastLogIndex"])
        if "ignored" in self.line:
            answer = "hearsLeader" if self.line["ignored"] == "lease" else "removed"
        elif term < was["currentTerm"]:
            answer = "staleTerm"
        elif term == was["currentTerm"] and was["votedFor"] not in ("", candidate) and "oneVote" not in off:
            answer = "alreadyVoted"
        else:
            answer = "logBehind" if is_behind and "upToDate" not in off else "granted"
        self.note(
            "vote",
            node,
            True,
            candidate=candidate,
            term=term,
            preVote=request["preVote"],
            answer=answer,
            lastLogIndex=was["lastLogIndex"],
            lastLogTerm=was["lastLogTerm"],
            currentTerm=was["currentTerm"],
            saving=False,
            keptVote=answer == "alreadyVoted" and not request["preVote"] and node in self.ballots.restarted,
        )
        if not request["preVote"] and answer == "granted":
            self.note_ballot(node, candidate, term, was)
        elif not request["preVote"]:
            self.refused[candidate, term].setdefault(node, "")
            self.refused[candidate, term][node] += answer
            self.refused_lately[candidate].add(node)

    def note_ballot(self, voter: str, candidate: str, term: int, was: Json) -> None:
        """Completes the last truth, which is a vote or a candidacy. The lines that follow show whether it waits."""
        self.given[term][candidate].add(voter)
        if (was["currentTerm"], was["votedFor"]) != (term, candidate):
            self.ballots.restarted.discard(voter)
        if self.settled_at == self.line["t"]:  # `settle` completes each save at once
            self.ballots.sent.add((voter, candidate, term))
        elif voter != candidate or set().union(*self.cluster.last_entry(was).config) - {voter}:
            ballot = self.ballots.decide(voter, candidate, term, self.line["t"])
            self.truths[-1].keys["saving"] = lambda fact: fact.get("saving", False) == ballot.has_waited

    def on_timeout(self, node: str) -> None:
        was, is_pre_vote = self.cluster.states[node], self.line["ev"] == "preTimeout"
        is_caused = (self.last["ev"], self.last.get("node"), self.last["t"]) == ("recv", node, self.line["t"])
        is_transfer = is_caused and self.last["msg"]["type"] == "TimeoutNow"
        if was["state"] == "Candidate" and not is_transfer:
            self.note_defeat(node, was["currentTerm"])
        term = was["currentTerm"] + 1
        leader, heard_at = self.heard.get(node, ("", self.line["t"]))
        is_running = leader in self.cluster.running() and self.cluster.leads(leader)
        was_split = self.is_split(term - 1) and not self.winners[term - 1]
        self.note_round(node, term, was_split)
        self.note(
            "candidate",
            node,
            True,
            term=term,
            preVote=is_pre_vote,
            contacts=self.cluster.contacts(node),
            cause=lambda fact: fact["cause"] != "transfer" or is_transfer,
            silence=lambda fact, most=self.line["t"] - heard_at: fact["silence"] <= most,
            leader=lambda fact: is_transfer or "leader" not in fact or (fact["leader"] == leader and is_running),
            afterSplit=lambda fact: was_split or not fact.get("afterSplit"),
            saving=False,
            **self.quorum(node),
        )
        if not is_pre_vote:
            self.note_ballot(node, node, term, was)
            self.received[node], self.refused_lately[node] = {node}, set()

    on_pretimeout = on_timeout

    def can_win(self, candidate: str, term: int) -> bool:
        cluster, given = self.cluster, self.given[term]
        undecided = set(cluster.states) - cluster.down - set().union(*given.values())
        free = {voter for voter in undecided - set(self.refused[candidate, term]) if cluster.carries(candidate, voter)}
        return cluster.is_majority(candidate, given[candidate] | free)

    def is_split(self, term: int) -> bool:
        """True if a voter has refused one candidate for another, and none can still win."""
        rivals = [one for one, voters in self.given[term].items() if voters]
        refusals = [why for one in self.cluster.states for why in self.refused[one, term].values()]
        is_contested = any("alreadyVoted" in why for why in refusals)
        return is_contested and not any(self.can_win(one, term) for one in rivals)

    def is_deadlocked(self, term: int) -> bool:
        """True if the votes of a term are shared so that the remaining ones can elect nobody."""
        given, servers = self.given[term], self.cluster.states
        free = set(servers) - set().union(*given.values())
        return not self.winners[term] and not any(self.cluster.is_majority(one, given[one] | free) for one in servers)

    def allow_mishaps(self, node: str, term: int) -> None:
        """Late or lost votes are a fold's cause only if the votes of that term were not split anyway."""
        split = {one for one in list(self.given) if one >= term - 2 and self.is_deadlocked(one)}

        def is_cause(fold: Json) -> bool:
            cause, failed = fold["cause"], fold.get("term", 0)
            if cause == "saves":  # blame.py judges whose saves they are
                return ("late", failed) in self.mishaps
            if failed in split:
                return bool(cause == "split")
            losers = fold.get("candidates", [])
            if not set(fold.get("lost", [])) <= {
                voter for one in losers for voter in self.lost[one, failed] & self.given[failed][one]
            }:
                return False
            return (cause, failed) in self.mishaps and all(self.lost[one, failed] for one in losers)

        self.allow("stall", node, cause=is_cause)

    def note_round(self, node: str, term: int, was_split: bool) -> None:
        """A fold needs earlier tries that have failed."""
        contacts, is_retry = self.cluster.contacts(node), self.cluster.states[node]["state"] != "Follower"
        if not self.cluster.is_majority(node, contacts):
            tried = contacts & set(self.tried_in_vain)
            if node in tried or any(self.tried_in_vain[one] < term for one in tried) or tried & self.tried_twice:
                self.allow(
                    "stall",
                    node,
                    cause="alone",
                    contacts=contacts,
                    candidates=lambda fact: set(fact["candidates"]) <= tried | {node},
                )
                self.tried_twice.add(node)
            self.tried_in_vain[node] = term
            return
        self.rounds += 1
        if self.rounds > 2 and self.leader and is_retry:
            self.allow("stall", node, cause="led", leader=self.leader, candidates={node})
        elif self.rounds > 2 and not self.leader:
            self.allow("stall", node, cause="noWinner")
            if self.cluster.holds_messages:
                self.allow("stall", node, cause="held")
            if self.cluster.may_lack_majority():
                running = self.cluster.running()
                self.allow("stall", node, cause=lambda fact: fact["cause"] in SHORTAGES, contacts=running)
            if any(self.lost[one, term - 1] for one in self.cluster.states) and not self.winners[term - 1]:
                self.mishaps.add(("lost", term - 1))
            self.allow_mishaps(node, term)
            if was_split:
                self.allow("stall", node, cause="split", term=term - 1)

    def note_defeat(self, node: str, term: int) -> None:
        """Each reason has its condition. The story may choose among those that hold."""
        cluster, counted = self.cluster, set(self.received[node])
        given = {candidate: set(voters) for candidate, voters in self.given[term].items() if voters}
        rivals, refused = set(given) - {node}, self.refused[node, term]
        possible = cluster.contacts(node) | counted
        ahead = {voter for voter, why in refused.items() if "logBehind" in why}
        chosen = {one for one, voters in given.items() if cluster.is_majority(node, self.ballots.cast(voters, one, term))}
        winners = (self.winners[term] - {node}) | (set() if node in chosen else chosen)
        is_contested = any("alreadyVoted" in why for why in refused.values())
        is_reachable = cluster.is_majority(node, possible)
        # A server that has lost its term can be a candidate in that term again, and then asks everyone again.
        refusers = set(refused) & self.refused_lately[node]
        is_open = cluster.is_majority(node, (possible - refusers) | given[node]) and not winners
        lost = self.lost[node, term] - counted
        leaders = [one for one in self.winners[term] if cluster.leads(one) and cluster.term(one) == term]
        reasons = {
            "unsaved": (cluster.is_majority(node, counted), set()),
            "unreachable": (not is_reachable, set()),
            "outvoted": (bool(winners), winners),
            "logBehind": (is_reachable and not cluster.is_majority(node, possible - ahead), ahead),
            "split": (is_reachable and is_contested and not winners and self.is_split(term), rivals),
            "refused": (is_reachable and not cluster.is_majority(node, possible - set(refused)), set(refused)),
            "lost": (is_open and bool(lost), lost),
            "late": (is_open and not cluster.is_majority(node, counted), set()),
        }

        self.mishaps |= {(reason, term) for reason in ("late", "lost") if reasons[reason][0]}

        def is_reason(fact: Json) -> bool:
            holds, others = reasons.get(fact["reason"], (False, set()))
            return holds and set(fact.get("others", [])) <= others

        self.note(
            "notElected",
            node,
            True,
            term=term,
            counted=counted,
            reason=is_reason,
            outside=bool(leaders) and all(node not in cluster.states[one]["nextIndex"] for one in leaders),
        )

    def on_becomeleader(self, node: str) -> None:
        term = self.cluster.term(node)
        former, loss, since = self.vacancy or (None, "none", self.line["t"])
        waited = self.line["t"] - since
        voters = {voter for group in self.cluster.config(node) for voter in group}
        has_open_entry = self.cluster.states[node]["commitIndex"] < self.cluster.states[node]["lastLogIndex"]
        self.winners[term].add(node)
        self.confirmed[node] = {}
        self.rounds = 0
        self.note(
            "elected",
            node,
            True,
            term=term,
            counted=set(self.received[node]),
            noop=False,
            olderWaits=lambda fact: not fact.get("olderWaits") or (has_open_entry and not fact.get("noop")),
            learners=lambda fact: not set(fact.get("learners", [])) & voters,
            former=lambda fact: fact.get("former", former) == former,
            loss=lambda fact: fact["loss"] in ("none", loss),
            waited=lambda fact: fact["waited"] == (waited if "former" in fact else 0),
            stranded=not self.cluster.is_majority(node, self.cluster.loyal(node)),
            olderLeaders={s for s in self.cluster.running() if self.cluster.leads(s) and self.cluster.term(s) < term},
            **self.quorum(node),
        )

    def note_role(self, node: str, was: Json, state: Json) -> None:
        is_pre_vote = was["state"] not in ("Leader", "Candidate", "Follower")
        if state["state"] == "Follower" and was["state"] != "Follower" and node not in self.cluster.down:
            reasons = {"checkQuorum": "noQuorum", "removed": "removed"}
            has_voted = self.line.get("msg", {}).get("type") == "RequestVote"  # that ends its own pre-vote
            cause = reasons.get(self.line.get("reason", ""), "unknown" if has_voted else "leader")
            cause = "removed" if self.line.get("msg", {}).get("removed") else cause
            voters = {voter for group in self.cluster.config(node) for voter in group}
            if was["state"] != "Leader" and "msg" in self.line:
                self.allow("concede", node, leader=self.line["msg"]["from"])
            self.note(
                "stepDown",
                node,
                not is_pre_vote,
                term=was["currentTerm"],
                newTerm=state["currentTerm"],
                cause="higherTerm" if state["currentTerm"] > was["currentTerm"] else cause,
                wasLeader=was["state"] == "Leader",
                outsider=lambda fact: not fact.get("outsider") or (has_voted and fact["sender"] not in voters),
            )

    # Logs

    def on_propose(self, node: str) -> None:
        cluster = self.cluster
        entry = cluster.add_entry(cluster.last_entry(cluster.states[node]), self.line["entry"])
        self.may_have_changed |= "config" in self.line["entry"]
        if self.last["ev"] == "becomeLeader" and self.settled_at == self.line["t"]:
            del self.truths[-1].keys["noop"]  # the empty entry may be that of `settle`
        elif self.last["ev"] == "becomeLeader" and not entry.is_command and "config" not in self.line["entry"]:
            self.truths[-1].keys["noop"] = True
            return
        if self.truths and self.truths[-1].kind == "repeat" and self.last["ev"] == "recv" and entry.is_command:
            self.truths.pop()
        self.note("append", node, self.last["ev"] == "cmd", contacts=cluster.loyal(node), **entry_keys(entry))

    def on_commit(self, node: str) -> None:
        cluster, state = self.cluster, self.line["st"]
        index, voters = state["commitIndex"], set().union(*cluster.config(node))
        others = {s for s in voters if min(self.confirmed[node].get(s, 0), state["matchIndex"].get(s, 0)) >= index}
        is_saved = self.saved.get(node, index) >= index or "saveFirst" in cluster.rules_off[node]
        # The header does not say which servers save only when they are told to.
        choices = (
            [others, others | (voters & {node})] if is_saved or not cluster.is_majority(node, others) else [others]
        )
        choices = [some for some in choices if cluster.is_majority(node, some)]
        keys = {"index": index, "counted": lambda fact: set(fact.get("counted", [])) in choices, **self.quorum(node)}
        if index <= self.committed:
            self.note("recommit", node, True, **keys)
            return
        entries, entry = [], cluster.entry(state, index)
        while entry and entry.index > self.committed:
            entries.append(entry)
            entry = entry.before
        commands = [one for one in entries if one.is_command]
        self.committed_entries.update(map(id, entries))
        self.counted.append(entries[0])
        cluster.committed_sessions.update(one.session for one in entries)
        self.note(
            "commit",
            node,
            True,
            from_=self.committed + 1,
            countedTerm=entries[0].term,
            commands=len(commands),
            older=entries[-1].term < state["currentTerm"],
            ledger=False,
            learned=self.names_learned_command(entry, cluster.states[node]["commitIndex"]),
            down=voters & cluster.down,
            members=lambda fact: "members" not in fact or [set(fact["members"])] == entries[0].config,
            formerVoters=lambda f: "formerVoters" not in f or not entry or set(f["formerVoters"]) == entry.config[0],
            **keys,
            **entry_keys((commands or entries)[0]),
        )
        if self.folded > self.committed:  # a broken rule has let a snapshot hide these entries
            for key in "commands", "older", "countedTerm", "entryIndex", "entryTerm", "command", "learners":
                self.truths[-1].keys.pop(key, None)
        self.committed = index

    def names_learned_command(self, entry: Entry | None, known: int) -> Callable[[Json], bool]:
        """Judges which command a leader learns to be committed. It is at or before `entry`, and after the index `known`."""
        while entry and not entry.is_command:
            entry = entry.before
        if entry is None or entry.value is None or entry.index <= known:
            return lambda fact: "learned" not in fact or entry is None
        is_named = names_command(entry.value)
        is_optional = not self.is_safe
        return lambda fact: (is_optional and "learned" not in fact) or is_named({"command": fact.get("learned", "")})

    def on_ledger(self, node: str) -> None:
        for truth in self.truths[-8:]:
            if (truth.kind, truth.who, truth.keys.get("index")) == ("commit", node, self.line["index"]):
                truth.keys["ledger"] = True

    def on_snapshot(self, node: str) -> None:
        self.folded = max(self.folded, self.line["lastIncludedIndex"])
        self.note("snapshot", node, True, index=self.line["lastIncludedIndex"])

    def note_chunk(self, node: str, chunk: Json, was: Json, state: Json) -> None:
        cluster, leader, index = self.cluster, chunk["from"], chunk["lastIncludedIndex"]
        if state["commitIndex"] == was["commitIndex"]:
            is_taken = (chunk["term"], "Follower") == (state["currentTerm"], state["state"])
            is_first = chunk["offset"] == 0 and not chunk["done"] and self.incoming.get(node) != (leader, index)
            if is_taken and is_first and index > was["commitIndex"]:
                self.incoming[node] = leader, index
                self.note("firstChunk", node, True, leader=leader, index=index)
            return
        self.incoming.pop(node, None)
        is_saving = cluster.save_delays.get(node, 0) > 0
        self.unsaved[node] = index if is_saving else 0
        lost, old = [], cluster.entry(was)
        while old and old.index > was["commitIndex"] and id(old) not in self.committed_entries:
            if old is not cluster.entry(state, old.index):
                lost.append(old.index)
            old = old.before
        is_plain = self.is_safe and any(one.index in lost and one.term > was["lastLogTerm"] for one in self.counted)

        def are_lost(fact: Json) -> bool:
            last = fact.get("uncommittedTo", 0)
            return (last == was["lastLogIndex"] and fact["uncommittedFrom"] in lost) if last else not is_plain

        self.note("install", node, True, leader=leader, index=index, saving=is_saving, uncommittedFrom=are_lost)

    def on_saveend(self, node: str) -> None:
        index, disk = self.unsaved.get(node, 0), self.line.get("disk")
        if index and (not disk or disk["saved"].get("snapshotIndex", 0) >= index):
            self.note("snapshotSaved", node, True, index=self.unsaved.pop(node))

    def on_note(self, node: str) -> None:
        self.note("giveUp", node, True, silent=self.line["server"])

    def note_entries(self, node: str, request: Json, was: Json, state: Json) -> None:
        cluster, leader, previous = self.cluster, request["from"], request["prevLogIndex"]
        own = cluster.entry(was, previous)
        if request["term"] < was["currentTerm"]:
            self.note("reject", node, leader=leader, term=request["term"], currentTerm=was["currentTerm"])
        elif previous > was["lastLogIndex"] or (own and own.term != request["prevLogTerm"]):
            if own and was != state and "prevLogTerm" in cluster.rules_off[node]:
                raise Ambiguous
            self.note(
                "refuse",
                node,
                leader=leader,
                prevLogIndex=previous,
                prevLogTerm=request["prevLogTerm"],
                ownTerm=own.term if own else 0,
                heartbeat=not request["entries"],
                currentTerm=was["currentTerm"],
            )
        # A follower cannot check the term of an entry in its snapshot, so it may accept what differs there.
        may_fit = not own or own.term == request["prevLogTerm"] or previous <= was["commitIndex"]
        end = previous + len(request["entries"])
        if may_fit and request["term"] >= was["currentTerm"] and end < was["lastLogIndex"] == state["lastLogIndex"]:
            self.note("keep", node, index=end, lastIndex=was["lastLogIndex"])
        if cluster.entry(was) is not cluster.entry(state):
            self.note_new_log(node, request, was, state)
        self.allow_removal(node, was, state)
        entry = cluster.entry(state, state["commitIndex"]) if state["commitIndex"] > was["commitIndex"] else None
        while entry and not entry.is_command:
            entry = entry.before
        if entry and was["commitIndex"] < entry.index <= self.committed:
            self.note("learn", node, leader=leader, commitIndex=state["commitIndex"], **entry_keys(entry))

    def allow_removal(self, node: str, was: Json, state: Json) -> None:
        """Allows the fact that a follower learns of the commit of an entry that takes away its vote."""
        entry = self.cluster.entry(state, state["commitIndex"])
        while entry and entry.index > was["commitIndex"]:
            if node not in set().union(*entry.config) and (not entry.before or node in entry.before.config[0]):
                self.allow("learnRemoval", node, index=entry.index)
            entry = entry.before

    def note_new_log(self, node: str, request: Json, was: Json, state: Json) -> None:
        cluster, leader, last = self.cluster, request["from"], state["lastLogIndex"]
        first, old = None, cluster.entry(was)
        while old and old is not cluster.entry(state, old.index) and old.index > request["prevLogIndex"]:
            first, old = old, old.before
        if first:
            new, was_committed = cluster.entry(state, first.index), id(first) in self.committed_entries
            states, value = [*cluster.states.values(), state], first.value

            def is_copy(fact: Json) -> bool:
                at = fact["safeCopy"]
                copies = (cluster.entry(one, at) for one in states if at <= one["commitIndex"])
                return not at or any(copy and copy.value == value for copy in copies)

            self.note(
                "delete",
                node,
                True,
                from_=first.index,
                to=was["lastLogIndex"],
                newTerm=new.term if new else 0,
                uncommitted=lambda fact: not (fact.get("uncommitted") and was_committed),
                safeCopy=is_copy,
                **entry_keys(first),
            )
        begin = first.index if first else was["lastLogIndex"] + 1
        leads = cluster.leads(leader) and cluster.term(leader) == request["term"]
        is_level = leads and leader == self.leader and cluster.entry(state) is cluster.entry(cluster.states[leader])
        has_missed = begin <= min(last, request["leaderCommit"])
        self.note("catchUp", node, has_missed, leader=leader, from_=begin, to=last, level=is_level)
        was_lost = any(last <= index and number < request["id"] for index, number in self.entries_lost[node])
        self.note(
            "store",
            node,
            resent=lambda fact: was_lost or not fact.get("resent"),
            leader=leader,
            from_=begin,
            **entry_keys(cluster.entry(state)),
            currentTerm=was["currentTerm"],
        )

    # Clients

    def on_invoke(self, _: str) -> None:
        self.opened[self.line["client"]] = self.line["t"]
        self.note("send", self.line["client"], cause="queued" if self.last["ev"] == "return" else "new")

    def note_request(self, client: str, request: Json) -> None:
        cluster, to = self.cluster, request["to"]
        obstacle = "cut" if not cluster.carries(client, to) else "paused" if to in cluster.paused else "none"
        keys = {"to": to, "obstacle": "down" if to in cluster.down else obstacle}
        keys["command"] = names_command(request["command"])
        redirect = self.redirects.pop(client, None)
        is_at_once = redirect and (self.last["ev"], self.last.get("node")) == ("recv", client)
        self.ops[client] = request["op"]
        if self.last["ev"] == "invoke":
            self.truths[-1].keys.update(keys)
        else:
            if self.may_have_changed:  # a client's timer has no line that would begin its turn
                self.follow_leader()
            named, before = self.last.get("msg", {}).get("leader"), self.asked[client]
            causes = ["noAnswer"] if self.leader else ["noLeader", *(SHORTAGES if cluster.may_lack_majority() else ())]
            self.allow(
                "stall",
                client,
                cause=lambda fact: fact["cause"] in causes,
                contacts=cluster.running(),
                committed=(client, request["op"]) in cluster.committed_sessions,
            )
            self.note(
                "send",
                client,
                cause="silence" if redirect is None else "askedBefore" if is_at_once else "noLeader",
                other=lambda f: f.get("other") == (named if f["cause"] == "askedBefore" else before),
                **keys,
            )
        self.asked[client] = to

    def on_return(self, _: str) -> None:
        client, value = self.line["client"], self.line.get("value", "")
        self.note(
            "answer",
            client,
            took=self.line["t"] - self.opened[client],
            value=lambda fact: fact["result"] != "read"
            or not value.isalnum()
            or fact.get("value", "")[:20] == value[:20],
        )
