"""The state of a cluster, as its trace alone shows it. It shares no code with Flotilla."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]
Config = list[set[str]]


class Ambiguous(Exception):
    """From here on, index and term no longer name one entry, or a message is made up."""


@dataclass
class Entry:
    index: int
    term: int
    value: str | None  # None if a snapshot hides it
    is_command: bool
    config: Config  # in force from this entry on
    before: Entry | None
    learners: frozenset[str] = frozenset()  # of a configuration
    session: tuple[str, int] | None = None  # the client, and the serial number of its command


class Cluster:
    def __init__(self, header: Json) -> None:
        self.first_config: Config = [set(voters) for voters in header["config"]]
        self.entries = {(0, 0): Entry(0, 0, None, False, self.first_config, None)}
        self.states: dict[str, Json] = {}
        self.down: set[str] = set()
        self.paused: set[str] = set()
        self.blocked_for: dict[str, int] = {}  # the length of the save that blocks a server
        self.first_timeout: int = header["electionTimeout"][0]
        self.timeouts: dict[str, int] = {}  # the shortest ones, where they differ from that
        self.cut: set[tuple[str, str]] = set()
        self.holds_messages = False
        self.loses_all = False
        self.dead_links: set[tuple[str, str]] = set()  # they lose every message
        self.delay = 15_000  # the longest one of the links that have none of their own
        self.link_delays: dict[frozenset[str], int] = {}
        self.save_delays: dict[str, int] = {}  # the longest ones
        self.changes_members = False  # an action has asked for that
        self.committed_sessions: set[tuple[str, int] | None] = set()
        self.first_rules = set(header.get("rulesOff", []))
        self.rules_off: dict[str, set[str]] = {}
        for server in header["init"]:
            self.states[server["node"]] = server["st"]
            self.rules_off[server["node"]] = set(server.get("rulesOff", self.first_rules))
            last = self.entries[0, 0]
            if snapshot := server.get("snapshot"):
                key = snapshot["lastIncludedIndex"], snapshot["lastIncludedTerm"]
                config = [set(voters) for voters in snapshot.get("config", header["config"])]
                last = self.entries.setdefault(key, Entry(*key, None, False, config, None))
            for entry in server["log"]:
                last = self.add_entry(last, entry)

    def add_entry(self, before: Entry, told: Json) -> Entry:
        config = [set(voters) for voters in told["config"]] if "config" in told else before.config
        is_command = "config" not in told and (told["value"] != "" or "client" in told)
        learners = frozenset(told.get("learners", []))
        session = (told["client"], told["op"]) if "client" in told else None
        entry = Entry(before.index + 1, told["term"], told["value"], is_command, config, before, learners, session)
        known = self.entries.setdefault((entry.index, entry.term), entry)
        if known.value is None:
            vars(known).update(vars(entry))
        if (known.value, known.config) != (entry.value, config) or known.before is not before:
            raise Ambiguous
        return known

    def entry(self, state: Json, index: int | None = None) -> Entry | None:
        """Returns an entry of the log that ends as a state says; without an index, the last one."""
        entry = self.entries.get((state["lastLogIndex"], state["lastLogTerm"]))
        while entry and index is not None and entry.index > index:
            entry = entry.before
        return entry if entry and index in (None, entry.index) else None

    def last_entry(self, state: Json) -> Entry:
        entry = self.entry(state)
        if entry is None:
            raise Ambiguous
        return entry

    def config(self, server: str) -> Config:
        config = self.last_entry(self.states[server]).config
        return config[-1:] if "jointMajorities" in self.rules_off[server] else config

    def is_majority(self, server: str, some: set[str]) -> bool:
        """True if these servers are enough for that one."""
        more = 0 if "majority" in self.rules_off[server] else 1
        return all(len(some & voters) >= max(1, len(voters) // 2 + more) for voters in self.config(server))

    def has_true_majority(self, server: str) -> bool:
        """True if it may take part, and reaches a majority by all rules."""
        config, contacts = self.last_entry(self.states[server]).config, self.contacts(server)
        is_voter = any(server in voters for voters in config) or self.leads(server)
        return is_voter and all(len(contacts & voters) * 2 > len(voters) for voters in config)

    def is_electable(self, server: str) -> bool:
        """True if it reaches a majority by all rules, among the servers whose logs are not ahead of its own."""
        ends = {one: (state["lastLogTerm"], state["lastLogIndex"]) for one, state in self.states.items()}
        lenient = {one for one, off in self.rules_off.items() if "upToDate" in off}
        willing = {one for one in self.contacts(server) if ends[one] <= ends[server] or one in lenient}
        config = self.last_entry(self.states[server]).config
        return self.has_true_majority(server) and all(len(willing & voters) * 2 > len(voters) for voters in config)

    def may_lack_majority(self) -> bool:
        """False if a server is electable, and no leader is left that could change the logs before."""
        running = self.running()
        if any(self.leads(one) and not self.has_true_majority(one) for one in running):
            return True
        return not any(map(self.is_electable, running))

    def has_plain_majority(self) -> bool:
        """True if a majority runs, and nothing but one slow link is in its way. A story must say that it can work."""
        running, servers = self.running(), set(self.states)
        slow = [link for link, delay in self.link_delays.items() if delay > 40_000 and link <= running]
        return (
            2 * (len(running) - len(slow)) > len(servers)
            and len(slow) <= 1
            and self.delay <= 40_000
            and max(self.save_delays.values(), default=0) <= 10_000
            and min([self.first_timeout, *self.timeouts.values()]) >= 150_000
            and not (self.holds_messages or self.changes_members or any(self.rules_off.values()))
            and all(self.contacts(one) == running and self.config(one) == [servers] for one in running)
        )

    def running(self) -> set[str]:
        return set(self.states) - self.down - self.paused

    def carries(self, sender: str, receiver: str) -> bool:
        link = sender, receiver
        return not self.loses_all and link not in self.cut and link not in self.dead_links

    def contacts(self, server: str) -> set[str]:
        return {server} | {s for s in self.running() if self.carries(server, s) and self.carries(s, server)}

    def term(self, server: str) -> int:
        return int(self.states[server]["currentTerm"])

    def leads(self, server: str) -> bool:
        return server not in self.down and self.states[server]["state"] == "Leader"

    def loyal(self, leader: str) -> set[str]:
        return {s for s in self.contacts(leader) if self.term(s) <= self.term(leader)}

    def working_leader(self) -> str | None:
        acting = self.running() - self.stalled
        leaders = [s for s in self.states if s in acting and self.leads(s)]
        working = [s for s in leaders if self.is_majority(s, self.loyal(s) & acting)]
        return max(working, key=self.term, default=None)

    def follow_disk(self, server: str, disk: Json) -> None:
        save = disk.get("save")
        self.save_delays[server] = disk.get("delayMax", 0)
        self.blocked_for[server] = save["end"] - save["begin"] if save and disk["blocking"] else 0

    @property
    def stalled(self) -> set[str]:
        return {s for s, time in self.blocked_for.items() if 3 * time > self.timeouts.get(s, self.first_timeout)}

    def set_links(self, some: Iterable[str], others: Iterable[str], is_up: bool) -> None:
        links = {link for a in some for b in others if a != b for link in ((a, b), (b, a))}
        self.cut = self.cut - links if is_up else self.cut | links

    def follow_delay(self, link: frozenset[str], longest: int, action: str) -> None:
        if not link:
            self.delay, self.link_delays = longest, {}
        else:
            self.link_delays[link] = max(longest, self.link_delays.get(link, 0) if "oneway" in action else 0)

    def follow_action(self, text: str) -> None:
        verb, *words = text.split()
        servers = [word for word in words if word in self.states]
        if verb == "net" and not servers:
            self.holds_messages = words[0] == "manual"
        if verb == "net" and (delay := re.search(r"delay=(?:\S+\.\.)?([\d.]+)(us|ms|s)", text)):
            self.follow_delay(frozenset(servers), int(float(delay[1]) * {"us": 1, "ms": 1e3, "s": 1e6}[delay[2]]), text)
        self.changes_members |= verb in ("reconfig", "learner", "create")
        if verb == "link" and words[-1] == "oneway":
            (self.cut.discard if words[2] == "up" else self.cut.add)((words[0], words[1]))
        elif verb == "link":
            self.set_links(words[:1], words[1:2], words[2] == "up")
        elif verb in ("isolate", "heal", "settle"):
            self.set_links(servers or self.states, self.states, verb != "isolate")
        elif verb == "partition":
            groups = [group.split() for group in re.findall(r"\{(.*?)\}", text)]
            for one in groups:
                for other in groups:
                    self.set_links(one, other, one is other)
        elif verb == "create":
            self.rules_off[words[0]] = set(self.first_rules)
            if (named := re.search(r"connect=(\S+)", text)) and named[1] != "all":
                self.set_links(words[:1], set(self.states) - set(named[1].split(",")), False)
        elif verb == "net" and not servers and (loss := re.search(r"loss=(\S+)", text)):
            self.loses_all = float(loss[1]) >= 1
            self.dead_links.clear()
        elif verb == "net" and len(servers) == 2 and (loss := re.search(r"loss=(\S+)", text)):
            ways = {(servers[0], servers[1])} | (set() if "oneway" in text else {(servers[1], servers[0])})
            self.dead_links = self.dead_links | ways if float(loss[1]) >= 1 else self.dead_links - ways
        elif verb == "set":
            if timeout := re.search(r"electionTimeout=(\d+)(ms|us)", text):
                shortest = int(timeout[1]) * (1000 if timeout[2] == "ms" else 1)
                self.timeouts.update(dict.fromkeys(servers or self.states, shortest))
                self.first_timeout = self.first_timeout if servers else shortest
            changed = [self.rules_off[s] for s in servers] or [self.first_rules, *self.rules_off.values()]
            for rule, value in re.findall(r"rule\.(\w+)=(\w+)", text):
                for rules in changed:
                    (rules.add if value == "off" else rules.discard)(rule)
