#!/usr/bin/env python3
"""Kills and resumes `flotilla-cli serve` under the load of four clients, and checks what they saw.

Usage: killed_serve.py FLOTILLA_CLI [KILLS]

The clients append letters, each once per key, and read. The last read of a key shows the order of its
appends, so linearizability needs no search. This check shares nothing with the one in the server.
"""
from __future__ import annotations

import itertools
import math
import queue
import random
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from dataclasses import dataclass

PATIENCE = 20  # seconds for one answer, with the restarts of serve


@dataclass
class Call:
    key: str
    word: str | None  # of an append; None for a read
    begin: float
    end: float = math.inf  # stays so if the result is unknown
    value: str = ""


class Program:
    """One flotilla-cli that takes lines and answers with lines."""

    def __init__(self, *arguments: str) -> None:
        self.process = subprocess.Popen([sys.argv[1], *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.DEVNULL if arguments[0] == "client" else None, bufsize=0)
        self.lines: queue.Queue[str] = queue.Queue()
        threading.Thread(target=self.read, daemon=True).start()

    def read(self) -> None:
        assert self.process.stdout
        with self.process.stdout as output:
            for line in output:
                self.lines.put(line.decode())
        self.lines.put("")

    def ask(self, line: str) -> str | None:
        """Returns the next line, "" if the program has ended, and None if it stays silent."""
        assert self.process.stdin
        try:
            self.process.stdin.write(line.encode() + b"\n")
            return self.lines.get(timeout=PATIENCE)
        except BrokenPipeError:
            return ""
        except queue.Empty:
            return None

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class Load:
    """Two clients that live as long as they can, and two that are replaced all the time."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.calls: list[Call] = []
        self.numbers = itertools.count()
        self.stuck: list[str] = []
        self.answers = [0] * 4
        self.starts = [0] * 4
        self.kills = 0
        self.is_over = False
        self.progress = threading.Condition()
        self.threads = [threading.Thread(target=self.work, args=(number,)) for number in range(4)]

    def call(self, client: Program, key: str, word: str | None) -> bool:
        """Returns false if the client is of no more use."""
        call = Call(key, word, time.monotonic())
        self.calls.append(call)
        command = f"append {key} {word}" if word else f"get {key}"
        line = client.ask(command)
        if line is None:
            self.stuck.append(f'"{command}" got no answer in {PATIENCE} s')
        elif answer := re.match(r'"[^"]*": "([^"]*)" \(', line):
            call.end, call.value = time.monotonic(), answer[1]
        return bool(line)

    def work(self, number: int) -> None:
        dice = random.Random(number)
        while not self.is_over:
            client = Program("client", f"127.0.0.1:{self.port + dice.randrange(3)}")
            self.starts[number] += 1
            for _ in itertools.count() if number < 2 else range(dice.randint(1, 12)):
                key, letter = divmod(next(self.numbers), 26)  # a client prints 40 letters at most
                word = chr(ord("a") + letter) if dice.random() < 0.7 else None
                if self.is_over or not self.call(client, f"k{key}", word):
                    break
                with self.progress:
                    self.answers[number] += 1
                    self.progress.notify()
            client.kill()

    def await_answers(self, count: int) -> None:
        """Waits until so many more answers have come, and one for every client."""
        with self.progress:
            before = list(self.answers)
            self.progress.wait_for(lambda: sum(self.answers) >= sum(before) + count
                                   and all(now > then for now, then in zip(self.answers, before)), PATIENCE + 1)


def faults_of(calls: list[Call]) -> list[str]:
    """Judges the calls of one key. The last one is a read that follows all others."""
    order = calls[-1].value
    appended = {call.word for call in calls}
    faults = [f"{word} was applied {count} times" for word, count in Counter(order).items() if count > 1]
    faults += [f"{word} was never sent" for word in order if word not in appended]
    places: list[tuple[Call, float]] = []  # where each call took effect
    for call in calls:
        if call.word and call.word in order:
            places.append((call, order.index(call.word) + 0.5))
        elif call.end == math.inf:
            continue
        elif call.word:
            faults.append(f"{call.word} was confirmed and is lost")
        elif not order.startswith(call.value):
            faults.append(f'"{call.value}" was read, which is no beginning of "{order}"')
        else:
            places.append((call, len(call.value)))
    return faults + [f"{first} ended before {second} began, but took effect after it"
                     for (first, at), (second, later) in itertools.permutations(places, 2)
                     if first.end < second.begin and at > later]


def free_ports() -> int:
    """Returns the first of three free ports, below those that the system gives to outgoing connections."""
    while True:
        first = random.randrange(24000, 30000)
        try:
            for port in range(first, first + 3):
                socket.create_server(("127.0.0.1", port)).close()
            return first
        except OSError:
            continue


def serve(port: int, data: str, *more: str) -> Program:
    cluster = Program("serve", "--port", str(port), "--data", data, "--speed", "5", *more)
    for _ in range(3):
        assert "takes clients" in cluster.lines.get(timeout=60)
    return cluster


def main() -> int:
    kills = int(sys.argv[2]) if len(sys.argv) > 2 else 8
    dice = random.Random(1)
    load = Load(free_ports())
    with tempfile.TemporaryDirectory() as data:
        cluster = serve(load.port, data)
        reader = None
        try:
            for thread in load.threads:
                thread.start()
            while load.kills < kills and not load.stuck:
                load.await_answers(dice.randint(1, 40))
                if dice.random() < 0.25:
                    cluster.ask("crash leader")
                    load.await_answers(0)
                cluster.kill()
                load.kills += 1
                cluster = serve(load.port, data, "--resume")
            load.is_over = True
            for thread in load.threads:
                thread.join()
            reader = Program("client", f"127.0.0.1:{load.port}")
            for key in sorted({call.key for call in load.calls}):
                assert load.call(reader, key, None) and load.calls[-1].end != math.inf
        finally:
            load.is_over = True
            for program in filter(None, (reader, cluster)):
                program.kill()

    by_key = sorted(load.calls, key=lambda call: call.key)
    faults = [f"{key}: {fault}" for key, calls in itertools.groupby(by_key, lambda call: call.key)
              for fault in faults_of(list(calls))] + load.stuck
    confirmed = sum(call.end != math.inf for call in load.calls)
    if confirmed < 4 * kills:
        faults.append(f"only {confirmed} calls were answered")
    print(*faults[:20], sep="\n")
    print(f"{load.kills} kills; {confirmed} of {len(load.calls)} calls were answered; "
          f"the four clients were started {load.starts} times; {len(faults)} faults")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
