"""Flotilla's recorder for a Raft in Python. It lets the lock of your Raft write down what changes under it:

    FLOTILLA=runs python3 -m unittest    records each cluster into the folder runs
    flotilla-cli check runs              names the broken rules, with the lines of your source

Without FLOTILLA it is a plain lock. Standard library only, Python 3.8 or later. All servers have to run in one process.

    self.lock = Watched()                           # in place of threading.Lock()
    self.lock.watch(me, servers, lambda: dict(      # when the state has been read from the disk
        term=self.current_term, vote=self.voted_for, role=self.role,    # "Follower", "Candidate" or "Leader"
        commit=self.commit_index, applied=self.last_applied, log=[(e.term, e.command) for e in self.log],
        next=self.next_index, match=self.match_index, timer=self.heard))    # lists or dicts; timer may be left out

    with self.lock:                                 # in each handler
        self.lock.got("RequestVote", args, reply)
    reply = self.lock.call(peer, "RequestVote", args, lambda: send(peer, args))     # None: the call has failed
    self.lock.killed()                              # when the server stops
    self.lock.note("my own words")

args and reply are objects or dicts whose fields have names like those of the paper: term, candidate_id, last_log_index,
prev_log_term, entries, leader_commit, vote_granted, success. log has all entries from index 1. With snapshots, add
first=INDEX, the index of the first entry in log."""

import json
import os
import sys
import threading
import time

_runs = {}
_runs_lock = threading.Lock()


class _Run:
    """The recording of one cluster."""

    def __init__(self, name, servers):
        folder = os.environ["FLOTILLA"]
        os.makedirs(folder, exist_ok=True)
        self.file = open(os.path.join(folder, name + ".raft"), "w", encoding="utf-8")
        self.lock = threading.Lock()
        self.begun = time.monotonic()
        self.calls = 0
        self.current = {}
        self.write({"schema": "flotilla-raft/1", "test": name, "servers": servers})

    def write(self, line):
        self.file.write(json.dumps(line, separators=(",", ":"), default=str) + "\n")
        self.file.flush()


def _fields(message):
    """Finds the fields of Figure 2 by their names."""
    named = message if isinstance(message, dict) else getattr(message, "__dict__", {})
    found = {}
    for name, value in named.items():
        name = name.lower().replace("_", "")
        if isinstance(value, bool):
            if not any(word in name for word in ("conflict", "fail", "reject")):
                found.setdefault("yes", value)
        elif isinstance(value, (list, tuple)):
            if "entr" in name or "log" in name:
                found["count"] = len(value)
        elif isinstance(value, int):
            kind = "Term" if "term" in name else "Index"
            if name == "term":
                found["term"] = value
            elif "conflict" in name:
                pass
            elif "prev" in name or "last" in name:
                found[("prev" if "prev" in name else "last") + kind] = value
            elif "commit" in name:
                found["commit"] = value
            elif any(word in name for word in ("id", "leader", "candidate", "from", "sender")):
                found.setdefault("from", value)
    return found


class Watched:
    """A lock that records what has changed when it is released."""

    def __init__(self):
        self._lock = threading.Lock()
        self._run = None
        self._replies = threading.local()

    def watch(self, me, servers, look, name="run"):
        """Begins to record. name: of the test; a cluster whose server is still alive gets a new recording."""
        if not os.environ.get("FLOTILLA"):
            return
        with _runs_lock:
            number = 1
            while True:
                title = name if number == 1 else f"{name}-{number}"
                run = _runs.get(title)
                if run is None:
                    run = _runs[title] = _Run(title, servers)
                if me not in run.current:
                    break
                number += 1
            run.current[me] = self
        self._me, self._look, self._last, self._log = me, look, {}, []
        self._got = self._call = None
        self._run = run
        with self._lock:
            self._record("make", sys._getframe(1))

    def got(self, method, args, reply):
        """Tells that this locked section handles a request."""
        if self._run:
            self._got = (method, args, reply)

    def call(self, to, method, args, send):
        """Returns send(), and records the request and the reply."""
        if not self._run:
            return send()
        with self._run.lock:
            self._run.calls += 1
            number = self._run.calls
        where = self._source(sys._getframe(1))
        self._write({"ev": "call", "id": number, "to": to, "type": method, "msg": _fields(args), "at": where})
        reply = send()
        line = {"ev": "back", "id": number}
        if reply is not None:
            line["reply"] = _fields(reply)
            self._replies.call = number
        self._write(line)
        return reply

    def killed(self):
        """Tells that the server is down from now on."""
        if self._run:
            self._write({"ev": "kill"})
            with self._run.lock:
                if self._run.current.get(self._me) is self:
                    del self._run.current[self._me]

    def note(self, text):
        """Records a text, which Flotilla shows among the events."""
        if self._run:
            self._write({"ev": "note", "text": str(text), "at": self._source(sys._getframe(1))})

    def acquire(self, *arguments, **options):
        taken = self._lock.acquire(*arguments, **options)
        if taken and self._run:
            self._call, self._replies.call = getattr(self._replies, "call", None), None
        return taken

    def release(self):
        self._release(sys._getframe(1))

    def __enter__(self):
        self.acquire()
        return self

    def __exit__(self, *error):
        self._release(sys._getframe(1))

    def _release(self, frame):
        if self._run:
            self._record("st", frame)
            self._got = self._call = None
        self._lock.release()

    @staticmethod
    def _source(frame):
        return f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"

    def _record(self, event, frame):
        now = self._look()
        line = {}
        first = now.pop("first", 1)
        log = [list(entry) for entry in now.pop("log", [])]
        now["snap"] = first - 1
        if now.get("vote") is None:
            now["vote"] = -1
        timer = now.pop("timer", None)
        for key in ("next", "match"):
            value = now.pop(key, None)
            if value and now.get("role") == "Leader":
                pairs = value.items() if isinstance(value, dict) else enumerate(value)
                now[key] = {str(peer): index for peer, index in pairs}
        for key, value in now.items():
            if event == "make" or self._last.get(key) != value:
                line[key] = value
        before = self._log
        same = first
        while same - first < len(log) and same <= len(before) and before[same - 1] == log[same - first]:
            same += 1
        if event == "make" or same - first < len(log) or same <= len(before):
            line["log"] = [same, log[same - first:]]
        self._log = (before + [None] * first)[:first - 1] + log
        if timer != self._last.get("timer"):
            line["timer"] = True
        self._last = dict(now, timer=timer)
        if self._got:
            method, args, reply = self._got
            event = "got"
            line.update(type=method, msg=_fields(args), reply=_fields(reply))
        elif not line and not self._call:
            return
        if self._call:
            line["re"] = self._call
        line.update(ev=event, at=self._source(frame))
        self._write(line)

    def _write(self, line):
        with self._run.lock:
            if self._run.current.get(self._me) is self:  # a server that was killed may go on for a while
                line["n"] = self._me
                line["t"] = int((time.monotonic() - self._run.begun) * 1e6)
                self._run.write(line)
