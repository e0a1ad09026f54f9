"""Flotilla's recorder for a Raft in Python. It lets the lock of your Raft write down what changes under it:

    FLOTILLA=runs python3 -m unittest    records each cluster into the folder runs
    flotilla-cli check runs              names the broken rules, with the lines of your source

Without FLOTILLA it is a plain lock. Standard library only, Python 3.8 or later. Servers may be separate processes.

    self.lock = Watched()                           # in place of threading.Lock(); or Watched(threading.RLock())
    self.lock.watch(me, servers, lambda: dict(      # when the state has been read from the disk
        term=self.current_term, vote=self.voted_for, role=self.role,    # a text or an enum: follower, candidate, leader
        commit=self.commit_index, applied=self.last_applied, log=[(e.term, e.command) for e in self.log],
        next=self.next_index, match=self.match_index, timer=self.heard))    # lists or dicts; timer may be left out

    self.request_vote = self.lock.handler(self.request_vote)    # for each handler that returns its reply; or:
    with self.lock:
        self.lock.got("RequestVote", args, reply)               # in a handler that fills in reply
    reply = self.lock.call(peer, "RequestVote", args, lambda: send(peer, args))     # None or an exception: it has failed
    number = self.lock.sent(peer, "RequestVote", args)          # if the reply is a message of its own: both carry the
    self.lock.back(number, reply)                               # number, and the handler calls got with None as reply
    self.lock.killed()                              # when the server stops, and its process does not
    self.lock.apply(index)                          # optional: before an entry goes to the state machine
    self.lock.note("my own words")

me and peer are numbers or names, servers is how many there are. args and reply are objects or dicts whose fields have
names like those of the paper: term, candidate_id, last_log_index, prev_log_term, entries, leader_commit, vote_granted,
success. For other names, pass a dict with these. log has all entries from index 1. With snapshots, add first=INDEX,
the index of the first entry in log, and saved=BYTES, the snapshot on the disk. If your first entry has the index 0, add
from_zero=True. For asyncio and other designs, see "Debug your own Raft" in Flotilla's manual."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import inspect
import itertools
import json
import os
import re
import socket
import sys
import threading
import time
import weakref
import zlib
from types import FrameType
from typing import Any, Callable, Dict, Iterator, TypeVar, cast

_Line = Dict[str, Any]
_Result = TypeVar("_Result")
_Function = TypeVar("_Function", bound=Callable[..., Any])

_LONG = 0.5  # seconds: a section is reported at this age, and whenever its age has doubled
_SILENT = 0.2  # seconds: a server that has written nothing for so long says that it is alive
_MOST_KEPT, _MOST_KEPT_BYTES = 1000, 1 << 30  # limits of the folder "earlier"


class Watched:
    """A lock that records what has changed when it is released. lock: the one to use, such as threading.RLock()."""

    def __init__(self, lock: Any = None) -> None:
        self._lock = lock or threading.Lock()
        self._guard = threading.RLock()  # of the fields below
        self._server: _Server | None = None
        self._section: _Section | None = None
        self._waiting: dict[int, _Line] = {}  # by thread
        self._users: set[int] = set()  # threads that have locked before watch
        self._looking = 0  # the thread that runs the function given to watch

    def watch(self, me: Any, servers: int, look: Callable[[], _Line], name: str = "") -> None:
        """Begins to record. name: of the test; by default from FLOTILLA_TEST, pytest or unittest."""
        if not os.environ.get("FLOTILLA"):
            return
        with contextlib.nullcontext() if self._is_owned() else self._lock, self._guard:
            look = functools.partial(self._look, look)
            now = look()
            try:
                server = _Server(_id(me), servers, look, name or _test_name(), is_fresh=not now.get("term"))
            except OSError as error:
                print("Flotilla cannot record the test:", error, file=sys.stderr)
                return
            line = {"pid": os.getpid(), **server.changes(now), **_place()}
            if self._users - {threading.get_ident()}:
                line["late"] = True
            if server.shift:
                line["fromZero"] = True
            server.write("make", line)
            self._server = server
            if now.get("term") == 0 and now.get("first", 1) == 1 and server.log and server.log[0][0] == 0:
                server.complain("log", "log begins with your dummy entry. Leave it out, as in self.log[1:]")
            if now.get("commit") == -1 and not server.shift:
                server.complain("state", "commit is -1. If your first entry has the index 0, add from_zero=True")
        threading.Thread(target=self._patrol, args=(server,), name="flotilla", daemon=True).start()

    def got(self, method: str, args: Any, reply: Any) -> None:
        """Tells that this section handles a request. reply is read when the section ends."""
        with self._guard:
            if self._server:
                self._server.task().handler = _Handler(self._server.next_id(), self._server.request(method, args), reply)

    def handler(self, function: _Function, method: str = "") -> _Function:
        """Returns function, recorded as the handler of a request. It may lock several times, or be async.
        method: RequestVote, AppendEntries or InstallSnapshot, if the function's name does not tell."""
        if not os.environ.get("FLOTILLA"):
            return function
        signature, code = inspect.signature(function), inspect.unwrap(function).__code__
        place = {"fn": code.co_name, "at": f"{os.path.basename(code.co_filename)}:{code.co_firstlineno}"}

        def handling(values: Any, named: Any) -> Any:
            given = dict(signature.bind(*values, **named).arguments)
            given.pop("self", None)
            args = next((value for value in given.values() if "term" in _fields(value)), given)
            return self._handling(method or code.co_name, args, place)

        def plain(*values: Any, **named: Any) -> Any:
            with handling(values, named) as replies:
                replies.append(function(*values, **named))
                return replies[0]

        async def awaited(*values: Any, **named: Any) -> Any:
            with handling(values, named) as replies:
                replies.append(await function(*values, **named))
                return replies[0]

        return cast(_Function, functools.wraps(function)(awaited if inspect.iscoroutinefunction(function) else plain))

    def call(self, to: Any, method: str, args: Any, send: Callable[[], _Result]) -> _Result:
        """Returns send(), and records the request and the reply. If send is async, await the result."""
        number = self.sent(to, method, args)

        async def awaited(pending: Any) -> Any:
            reply = None
            try:
                reply = await pending
                return reply
            finally:
                self.back(number, reply)

        try:
            result = send()
        except BaseException:
            self.back(number, None)
            raise
        if number and inspect.isawaitable(result):
            return cast(_Result, awaited(result))
        self.back(number, result)
        return result

    def sent(self, to: Any, method: str, args: Any) -> int:
        """Records a request whose reply arrives as a message of its own. Returns the number to pass to back."""
        with self._guard:
            if not self._server:
                return 0
            number = self._server.next_id()
            self._server.write("call", {"id": number, "to": _id(to), **self._server.request(method, args), **_place()})
            return number

    def back(self, number: int, reply: Any) -> None:
        """Records the reply to a request, which this thread handles next. None: the call has failed."""
        with self._guard:
            if self._server and number and reply is None:
                self._server.write("back", {"id": number})
            elif self._server and number:
                self._server.write("back", {"id": number, "reply": _reply(reply)})
                self._server.task().call = number

    def apply(self, index: int, snapshot: bool = False) -> None:
        """Tells that the entry of this index, or a snapshot up to it, goes to the state machine next."""
        index += self._server.shift if self._server else 0
        self._write("apply", {"index": index, "snapshot": True} if snapshot else {"index": index})

    def step(self) -> None:
        """Records what has changed, for a state that one thread owns without a lock. Call it after each event."""
        with self._guard:
            if self._server:
                self._server.record(_place())

    def killed(self) -> None:
        """Tells that the server is down from now on."""
        with self._guard:
            if self._server:
                self._server.write("kill", {})
                self._server.killed.set()
                self._server = None

    def note(self, text: Any) -> None:
        """Records a text, which Flotilla shows among the events."""
        self._write("note", {"text": str(text)})

    def acquire(self, *arguments: Any, **options: Any) -> bool:
        if not os.environ.get("FLOTILLA"):
            return bool(self._lock.acquire(*arguments, **options))
        if self._is_looking():
            return True
        thread, frame = threading.get_ident(), _caller()
        place = {"fn": frame.f_code.co_name, "lock": _source(frame)}
        with self._guard:
            self._waiting[thread] = place
        try:
            is_taken = bool(self._lock.acquire(*arguments, **options))
        finally:
            with self._guard:
                del self._waiting[thread]
        with self._guard:
            if is_taken and self._section:
                self._section.depth += 1
            elif is_taken:
                self._section = _Section(thread, frame, place, time.monotonic())
                if self._server:
                    self._server.record_unlocked()
                else:
                    self._users.add(thread)
        return is_taken

    def release(self) -> None:
        if self._is_looking():
            return
        with self._guard:
            section = self._section
            if section and section.depth > 1:
                section.depth -= 1
            elif section:
                if self._server:
                    extra = {"heldFor": int((time.monotonic() - section.since) * 1e6)} if section.reported else {}
                    self._server.record({**section.place, "at": _source(_caller())}, extra)
                self._section = None
        self._lock.release()

    def locked(self) -> bool:
        return bool(self._lock.locked())

    def __enter__(self) -> Watched:
        self.acquire()
        return self

    def __exit__(self, kind: Any, *error: Any) -> None:
        if kind and self._server:
            self._server.task().has_raised = True
        self.release()

    # threading.Condition uses the next three.
    def _is_owned(self) -> bool:
        if os.environ.get("FLOTILLA"):
            return bool(self._section and self._section.thread == threading.get_ident())
        return bool(self._lock._is_owned() if hasattr(self._lock, "_is_owned") else self._lock.locked())

    def _release_save(self) -> int:
        depth = 0
        while depth == 0 or hasattr(self._lock, "_is_owned") and self._lock._is_owned():
            self.release()
            depth += 1
        return depth

    def _acquire_restore(self, depth: int) -> None:
        for _ in range(depth):
            self.acquire()

    def _is_looking(self) -> bool:
        """True if the function given to watch calls a getter that locks."""
        return self._looking == threading.get_ident()

    def _look(self, look: Callable[[], _Line]) -> _Line:
        self._looking = threading.get_ident()
        try:
            return look()
        finally:
            self._looking = 0

    def _write(self, event: str, line: _Line) -> None:
        with self._guard:
            if self._server:
                self._server.write(event, {**line, **_place()})

    @contextlib.contextmanager
    def _handling(self, method: str, args: Any, place: _Line) -> Iterator[list[Any]]:
        """Yields the list that takes the reply. Changes outside the handler's sections belong to it too."""
        replies: list[Any] = []
        with self._guard:
            server = self._server
            if server and not self._section:
                server.record_unlocked()
            if server:
                server.task().handler = _Handler(server.next_id(), server.request(method, args), None, has_end=True)
        try:
            yield replies
        finally:
            with self._guard:
                handler = server.task().handler if server else None
                if server and handler:
                    handler.reply, handler.has_end = replies[0] if replies else None, False
                    server.task().has_raised = not replies
                    server.record(place, may_look=self._section is None or self._is_owned())

    def _patrol(self, server: _Server) -> None:
        """Tells a server that is blocked from a process that has ended."""
        while not server.killed.wait(_SILENT / 2):
            with self._guard:
                section = self._section
                age = time.monotonic() - section.since if section else 0
                if section and age >= max(_LONG, 2 * section.reported):
                    section.reported = age
                    server.write("held", self._held(server, section))
                if time.monotonic() - server.wrote_at >= _SILENT:
                    server.write("alive", {})

    def _held(self, server: _Server, section: _Section) -> _Line:
        waiting = [tuple(place.items()) for place in self._waiting.values()]
        line = {"since": server.run.micros(section.since), **section.place,
                "waiting": [dict(place, count=waiting.count(place)) for place in sorted(set(waiting))]}
        frames = list(_frames(sys._current_frames().get(section.thread)))
        if section.frame not in frames:
            return dict(line, blocked="returned")
        frames = frames[:frames.index(section.frame) + 1]
        codes = [frame.f_code for frame in frames]
        if Watched.call.__code__ in codes:
            line["blocked"], frames = "call", frames[codes.index(Watched.call.__code__):]
        elif section.thread in self._waiting:
            line["blocked"] = "lock"
        folder = os.path.dirname(section.frame.f_code.co_filename)
        inner = next(frame for frame in frames
                     if os.path.dirname(frame.f_code.co_filename) == folder and frame.f_globals is not globals())
        return {**line, "in": inner.f_code.co_name, "at": _source(inner)}


@dataclasses.dataclass
class _Section:
    """The time from acquire to release."""
    thread: int
    frame: FrameType
    place: _Line
    since: float
    depth: int = 1
    reported: float = 0  # its age when it was last reported as long


@dataclasses.dataclass
class _Handler:
    """The handling of one request."""
    number: int
    request: _Line  # empty once it is written
    reply: Any
    has_end: bool = False  # it goes on after a section


@dataclasses.dataclass
class _Task:
    """What a thread, or a task of asyncio, has done that belongs to its next section."""
    handler: _Handler | None = None
    call: int = 0
    has_raised: bool = False


class _Server:
    """The recording of a server, from its start to its end."""

    def __init__(self, me: Any, servers: int, look: Callable[[], _Line], name: str, is_fresh: bool) -> None:
        self.me, self.look = me, look
        self.killed = threading.Event()
        self.wrote_at = 0.0
        self.shift = 0  # makes your indexes count from 1
        self.log: list[Any] = []  # from index 1; None for entries in a snapshot
        self._last: _Line = {}
        self._told: set[str] = set()
        self._tasks: weakref.WeakKeyDictionary[Any, _Task] = weakref.WeakKeyDictionary()
        self.run = _join(self, servers, name, is_fresh)
        self._last_id = self.run.micros(time.monotonic())  # above all numbers from before a restart

    def next_id(self) -> int:
        self._last_id += 1
        return self._last_id

    def request(self, method: str, args: Any) -> _Line:
        fields = _fields(args)
        if "term" not in fields and _method(method) in ("RequestVote", "AppendEntries", "InstallSnapshot"):
            advice = "Pass a dict with term=NUMBER" if _named(args) else "Record a function that takes the request"
            self.complain(f"term of {_method(method)}", f"The term of {_method(method)} cannot be read in {args!r:.80}. {advice}")
        for key in ("prevIndex", "lastIndex", "commit"):
            if key in fields and self.shift:
                fields[key] += 1
        return {"type": _method(method), "msg": fields}

    def task(self) -> _Task:
        key = None
        with contextlib.suppress(KeyError, AttributeError, RuntimeError):
            key = sys.modules["asyncio"].current_task()
        return self._tasks.setdefault(key or threading.current_thread(), _Task())

    def write(self, event: str, line: _Line) -> None:
        if not self.killed.is_set():  # a server that was killed may go on for a while
            self.wrote_at = time.monotonic()
            self.run.write({"ev": event, "n": self.me, **line, "t": self.run.micros(self.wrote_at)})

    def complain(self, what: str, text: str) -> None:
        """Tells a mistake in the set-up, once."""
        if what not in self._told:
            self._told.add(what)
            self.write("setup", {"what": what, "text": text})
            print(f"Flotilla: {text}.", file=sys.stderr)

    def record_unlocked(self) -> None:
        """Writes what has changed without the lock, so that it is not blamed on the section that begins."""
        line = self._look_for_changes()
        handler = self.task().handler
        if line and handler and handler.has_end:
            self._finish(handler, line, {})
        elif line:
            self.write("st", dict(line, unlocked=True))

    def record(self, place: _Line, extra: _Line | None = None, may_look: bool = True) -> None:
        """Writes a section, unless it has done nothing."""
        task = self.task()
        line = {**(self._look_for_changes() if may_look else {}), **(extra or {})}
        if task.call:
            line["re"] = task.call
        if task.has_raised:
            place = dict(place, panic=True)
        task.call, task.has_raised = 0, False
        if task.handler:
            self._finish(task.handler, line, place)
            task.handler = task.handler if task.handler.has_end else None
        elif line:
            self.write("st", {**line, **place})

    def _finish(self, handler: _Handler, line: _Line, place: _Line) -> None:
        request, handler.request = handler.request, {}
        if handler.reply is not None:
            line["reply"] = _reply(handler.reply)
        self.write("got" if request else "st", {**line, **request, "h": handler.number, **place})

    def _look_for_changes(self) -> _Line:
        try:
            return self.changes(self.look())
        except Exception as error:  # the program must run as it does without the recorder
            self.complain("state", f"The function given to watch raises {error!r}. It runs at every release")
            return {}

    def changes(self, seen: _Line) -> _Line:
        """Returns the fields that differ from the last line."""
        self.shift = int(bool(seen.get("from_zero")))
        state: _Line = {key: int(seen[key]) + shift for key, shift in
                        (("term", 0), ("commit", self.shift), ("applied", self.shift)) if seen.get(key) is not None}
        first = seen["first"] + self.shift if "first" in seen else 1
        role = str(getattr(seen.get("role"), "name", seen.get("role"))).lower()
        state.update(snap=first - 1, timer=seen.get("timer"))
        state["role"] = "Leader" if "leader" in role else "Candidate" if "cand" in role else "Follower"
        if "vote" in seen:
            state["vote"] = _id(seen["vote"])
        if "saved" in seen:
            saved = seen["saved"].encode() if isinstance(seen["saved"], str) else seen["saved"]
            state["saved"] = f"{len(saved)}:{zlib.crc32(saved):08x}" if saved else ""
        for key in ("next", "match"):
            value = seen.get(key)
            if value and state["role"] == "Leader":
                pairs = value.items() if isinstance(value, dict) else enumerate(value)
                state[key] = {str(_id(peer)): index + self.shift for peer, index in pairs}
        line = {key: value for key, value in state.items() if self._last.get(key) != value}
        if "timer" in line:
            line["timer"] = True
        if "log" in seen:
            line.update(self._changed_log([(entry[0], entry[1]) for entry in seen["log"]], first))
        if role.isdigit():
            self.complain("state", 'role is a number. Pass "Follower", "Candidate" or "Leader"')
        self._last = state
        return line

    def _changed_log(self, log: list[Any], first: int) -> _Line:
        before, self.log = self.log, [None] * (first - 1) + log
        same = first - 1
        while same < min(len(before), len(self.log)) and before[same] == self.log[same]:
            same += 1
        if self._last and same == len(before) == len(self.log):
            return {}
        return {"log": [same + 1, [[term, _command(command)] for term, command in self.log[same:]]]}


# Messages

def _id(server: Any) -> Any:
    return -1 if server is None else server if isinstance(server, int) else str(server)


def _command(command: Any) -> str:
    """Returns the same text on all servers. A long command is cut, and still differs from others."""
    if isinstance(command, bytes):
        command = command.decode(errors="backslashreplace")
    text = command if isinstance(command, str) else "" if command is None else json.dumps(
        command, default=lambda value: _named(value) or str(value))
    return text if len(text) <= 60 else f"{text[:48]}..{zlib.crc32(text.encode(errors='replace')):08x}"


def _method(name: str) -> str:
    """Returns the same name for a request where it is sent and where it is handled."""
    kinds = {"prevote": "PreVote", "snapshot": "InstallSnapshot", "append": "AppendEntries", "heartbeat": "Heartbeat",
             "vote": "RequestVote"}
    return next((kind for word, kind in kinds.items() if word in name.lower().replace("_", "")), name)


def _named(message: Any) -> _Line:
    if isinstance(message, dict):
        return message
    if hasattr(message, "DESCRIPTOR"):  # protobuf
        names = [field.name for field in message.DESCRIPTOR.fields]
    else:
        names = getattr(message, "_fields", None) or getattr(message, "__dict__", None) or getattr(message, "__slots__", [])
    return {name: getattr(message, name, None) for name in names}


def _fields(message: Any) -> _Line:
    """Finds the fields of Figure 2 by their names."""
    found: _Line = {}
    for name, value in _named(message).items():
        name = str(name).lower().replace("_", "")

        def has(*words: str) -> bool:
            return any(word in name for word in words)

        if isinstance(value, (str, float)) and has("term", "index", "idx", "commit"):  # as from a form or a query
            value = int(float(value)) if re.fullmatch(r"-?\d{1,15}(\.0)?", str(value)) else value
        if isinstance(value, bool):
            if has("prevote"):
                found["pre"] = value
            elif has("succe", "grant", "accept"):
                found["yes"] = value
            elif not has("conflict", "fail", "reject", "refus", "retry", "stale", "err"):
                found.setdefault("yes", value)
        elif not isinstance(value, (int, str, bytes, dict)) and hasattr(value, "__len__"):
            if has("entr", "log", "suffix"):
                found["count"] = len(value)
        elif has("conflict", "lease", "time", "addr") or name.startswith("x") or not isinstance(value, (int, str)):
            pass
        elif not has("term", "commit", "log", "index") and (
                has("leader", "candidate", "from", "sender", "source") or name in ("id", "nodeid", "serverid")):
            found.setdefault("from", value)
        elif isinstance(value, str):
            pass
        elif has("commit"):
            found["commit"] = value
        elif name.startswith("pre") or has("last", "log"):
            key = ("prev" if name.startswith("pre") else "last") + ("Term" if has("term") else "Index")
            if has("term", "index", "idx", "len") or key not in found and not has("command", "cmd"):
                found[key] = value
        elif name == "term" or has("term") and "term" not in found:
            found["term"] = value
    return found


def _reply(reply: Any) -> _Line:
    if callable(getattr(reply, "json", None)) and hasattr(reply, "status_code"):  # a response of requests or httpx
        with contextlib.suppress(ValueError):
            reply = reply.json()
    elif callable(getattr(reply, "get_json", None)):  # a response of Flask
        reply = reply.get_json(silent=True)
    if type(reply) in (tuple, list) and len(reply) >= 2 and {type(value) for value in reply[:2]} == {int, bool}:
        reply = {"term" if type(value) is int else "success": value for value in reply[:2]}
    return {key: value for key, value in _fields(reply).items() if key in ("term", "yes")}


# Stacks

def _frames(frame: FrameType | None) -> Iterator[FrameType]:
    while frame:
        yield frame
        frame = frame.f_back


def _caller() -> FrameType:
    """Returns the innermost frame of your program."""
    frames = list(_frames(sys._getframe()))
    return next((frame for frame in frames if frame.f_globals.get("__name__") not in (__name__, "threading", "contextlib")),
                frames[-1])


def _source(frame: FrameType) -> str:
    return f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"


def _place() -> _Line:
    frame = _caller()
    return {"fn": frame.f_code.co_name, "at": _source(frame)}


def _test_name() -> str:
    name = os.environ.get("FLOTILLA_TEST") or os.environ.get("PYTEST_CURRENT_TEST", "").split("::")[-1].rsplit(" ", 1)[0]
    for frame in _frames(sys._getframe()):
        name = name or getattr(frame.f_locals.get("self"), "__dict__", {}).get("_testMethodName", "")
    return re.sub(r"[^\w.-]", "_", name) or "run"


# Files

class _Run:
    """The recording of one cluster. Its servers may be in several processes, which append to one file."""

    def __init__(self, path: str, began: int) -> None:
        self.file = open(path, "ab", buffering=0)
        self.current: dict[Any, _Server] = {}  # those of this process, by id
        self._begun = time.monotonic() - (time.time() - began / 1e6)

    def micros(self, when: float) -> int:
        return int((when - self._begun) * 1e6)

    def write(self, line: _Line) -> None:
        """Writes a line at once and in one piece: the program may end at any time, and other processes write too."""
        with contextlib.suppress(OSError):  # a full disk ends the recording, not the server
            self.file.write((json.dumps(line, separators=(",", ":"), default=str) + "\n").encode())


_runs: dict[str, list[_Run]] = {}  # by test, the newest first
_runs_lock = threading.Lock()


def _join(server: _Server, servers: int, name: str, is_fresh: bool) -> _Run:
    """Adds a server to the recording of its cluster. is_fresh: it has no state from an earlier start."""
    def takes(run: _Run) -> bool:
        running = [other.me for other in run.current.values() if not other.killed.is_set()]
        return server.me not in running and (bool(running) or not is_fresh)

    folder = os.environ["FLOTILLA"]
    with _runs_lock, _locked(folder):
        runs = _runs.setdefault(name, [])
        run = next(filter(takes, runs), None)
        if not run:
            opened = [run.file.name for run in itertools.chain(*_runs.values())]
            run = _open(folder, name, servers, server.me, is_fresh, opened)
            runs.insert(0, run)
        run.current[server.me] = server
        run.write({"ev": "join", "n": server.me, "pid": os.getpid(), "t": run.micros(time.monotonic())})
        return run


@contextlib.contextmanager
def _locked(folder: str) -> Iterator[None]:
    """Keeps other processes from choosing a file at the same time."""
    os.makedirs(folder, exist_ok=True)
    lock = os.path.join(folder, ".lock")
    for _ in range(500):  # not for ever: its owner may have been killed
        with contextlib.suppress(FileExistsError):
            os.mkdir(lock)
            break
        time.sleep(0.002)
    try:
        yield
    finally:
        with contextlib.suppress(OSError):
            os.rmdir(lock)


def _open(folder: str, name: str, servers: int, me: Any, is_fresh: bool, opened: list[Any]) -> _Run:
    """Joins one of NAME.raft, NAME-2.raft and so on, or creates a file. A server joins if it is not running there, and
    others are or it continues. A whole cluster in one process that has ended is stale, and makes room for the new file."""
    def title(number: int) -> str:
        return name if number == 1 else f"{name}-{number}"

    def path_of(number: int) -> str:
        return os.path.join(folder, title(number) + ".raft")

    stale = []
    for number in itertools.count(1):
        path = path_of(number)
        if path in opened:
            continue
        if not os.path.exists(path) or os.path.isfile(path) and os.path.getsize(path) == 0:
            break
        header = _header(path)
        if not header or header.get("host", socket.gethostname()) != socket.gethostname():
            continue
        if "began" in header:
            with open(path, "rb") as file:
                joins = re.findall(rb'\{"ev":"join","n":(.*),"pid":(\d+)', file.read())
            processes = {json.loads(server): int(pid) for server, pid in joins}
            if os.name == "nt":  # os.kill would end the process
                running = [server for server in processes if server != me and time.time() - os.path.getmtime(path) < 1]
            else:
                running = [server for server, pid in processes.items() if _is_running(pid)]
            is_whole = len(processes) > 1 and len(set(processes.values())) == 1
            continues = not is_fresh and _header(path_of(number + 1)).get("began", 0) < header["began"]
            if not is_whole and me not in running and (running or continues):
                run = _Run(path, header["began"])
                run.file.write(b"\n")  # a process that was killed may have left half a line
                return run
            if running or not is_whole:
                continue
        stale.append(number)
    if stale:
        earlier = os.path.join(folder, "earlier")
        serial = 1 + max((kept.serial for kept in _kept_in(earlier)), default=0)
        for old in reversed(stale):  # A gap in the numbers would hide the later files from the search above.
            if old in (number - 1, stale[0]) and _keep(path_of(old), os.path.join(earlier, title(old)), serial):
                number = old
        _trim(earlier, serial)
    began = int(time.time() * 1e6)
    run = _Run(path_of(number), began)
    run.write({"schema": "flotilla-raft/1", "test": os.path.basename(title(number)), "servers": servers, "began": began,
               "host": socket.gethostname()})
    return run


@dataclasses.dataclass(order=True)
class _Kept:
    """A recording in the folder "earlier". Recordings are deleted in the order of these fields."""

    has_failed: bool
    serial: int  # Higher for a recording that was moved later.
    path: str
    size: int


def _kept_in(earlier: str) -> list[_Kept]:
    """Returns the files in the folder earlier that _keep has named."""
    found = []
    with contextlib.suppress(OSError), os.scandir(earlier) as entries:
        for entry in entries:
            tag = re.search(r"\.(kept|failed)-([0-9]{1,9})\.raft\.old\Z", entry.name)
            if tag and entry.is_file(follow_symlinks=False):
                found.append(_Kept(tag[1] == "failed", int(tag[2]), entry.path, entry.stat().st_size))
    return found


def _keep(path: str, stem: str, serial: int) -> bool:
    """Moves the recording path to STEM.kept-SERIAL.raft.old, or STEM.failed-SERIAL.raft.old. Returns True on success."""
    with contextlib.suppress(OSError):
        with open(path, "rb") as file:
            tag = "failed" if b'\n{"ev":"end","failed":true' in file.read() else "kept"
        target = f"{stem}.{tag}-{serial}.raft.old"
        os.makedirs(os.path.dirname(target), exist_ok=True)
        if not os.path.lexists(target):
            os.rename(path, target)
            return True
    print(f'Flotilla cannot move {path} to the folder "earlier". Move it yourself, or check reports it again.',
          file=sys.stderr)
    return False


def _trim(earlier: str, serial: int) -> None:
    """Deletes recordings until the folder earlier is within its limits. Those just moved, with serial, stay."""
    files = sorted(_kept_in(earlier))
    count, size = len(files), sum(kept.size for kept in files)
    for kept in files:
        if kept.serial < serial and (count > _MOST_KEPT or size > _MOST_KEPT_BYTES):
            count, size = count - 1, size - kept.size
            with contextlib.suppress(OSError):
                os.remove(kept.path)


def _header(path: str) -> _Line:
    """Returns {} if path is not a recording."""
    with contextlib.suppress(OSError, ValueError), open(path, "rb") as file:
        header = json.loads(file.readline())
        if isinstance(header, dict) and header.get("schema") == "flotilla-raft/1":
            return header
    return {}


def _is_running(pid: int) -> bool:
    with contextlib.suppress(OSError), open(f"/proc/{pid}/stat", "rb") as status:
        return pid != os.getpid() and b") Z " not in status.read()  # Z: ended, but its parent has not asked yet
    with contextlib.suppress(OSError):
        os.kill(pid, 0)
        return pid != os.getpid()
    return False
