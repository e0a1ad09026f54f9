"""Starts `serve` and `client` for the tests of this folder, whose first argument is FLOTILLA_CLI."""

import contextlib
import fcntl
import json
import os
import pty
import re
import select
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import termios
import time
import unittest
from collections.abc import Callable
from typing import Any

CLI = os.path.abspath(sys.argv.pop(1))
PATIENCE = float(os.environ.get("FLOTILLA_PATIENCE", "60"))
SEEDS = int(os.environ.get("FLOTILLA_SEEDS", "2"))
LEFT, UP, HOME, DELETE, F5 = "\x1b[D", "\x1b[A", "\x1b[H", "\x1b[3~", "\x1b[15~"
MESSAGES = [
    "Transfer 100 dollars to Alice", "Transfer 100 dollars to Bob", "https://example.org/find?q=raft&page=2#top",
    '"Tides" #2 is out', '{"user": "ada", "tags": ["a=b", 2]}', '{"a":"b=c"}', "会议改到星期四下午三点，请准时参加。",
    "Put the kettle on please", r"C:\temp\new it's 50% done", "two  spaces\tand a tab", "Zoë’s café 🙂", "2+2=4",
]


def stored(folder: str = "d") -> list[str]:
    with contextlib.closing(sqlite3.connect(f"{folder}/leader_logs.db")) as connection:
        return [row[0] for row in connection.execute("SELECT command FROM commits WHERE command != '' ORDER BY log_index")]


def call(*words: str, lines: str = "") -> "subprocess.CompletedProcess[str]":
    return subprocess.run([CLI, *words], input=lines, capture_output=True, encoding="utf-8", check=False, timeout=PATIENCE)


def piped(*lines: str, options: tuple[str, ...] = ()) -> list[dict[str, Any]]:
    """Returns the answers to the lines."""
    done = call("serve", *options, lines="\n".join([*lines, "quit\n"]))
    return [json.loads(line) for line in done.stdout.splitlines() if line.startswith("{")][:-1]


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        home = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, home)
        os.chdir(home)

    def start(self, *command: str, kind: str = "xterm") -> None:
        """Starts a program in the foreground of a new terminal."""
        self.keys, self.terminal = pty.openpty()
        self.addCleanup(os.close, self.keys)
        self.addCleanup(os.close, self.terminal)
        os.set_blocking(self.keys, False)
        self.modes = termios.tcgetattr(self.terminal)
        self.program = subprocess.Popen(
            command, stdin=self.terminal, stdout=self.terminal, stderr=self.terminal, start_new_session=True,
            env=os.environ | {"TERM": kind, "LC_ALL": "C", "PS1": "shell$ "},
            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))  # noqa: PLW1509
        self.addCleanup(self.program.wait)
        self.addCleanup(self.program.kill)
        self.screen = b""
        self.seen = 0

    def until(self, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + PATIENCE
        while not condition():
            self.assertLess(time.monotonic(), deadline, self.screen[-3000:].decode(errors="replace"))
            if select.select([self.keys], [], [], 0.02)[0]:
                self.screen += os.read(self.keys, 65536).replace(b"\r", b"")

    def see(self, pattern: str) -> str:
        """Waits until the pattern appears after the last one. Returns its last group."""
        form = re.compile(pattern.encode())
        self.until(lambda: form.search(self.screen, self.seen))
        found = form.search(self.screen, self.seen)
        assert found
        self.seen = found.end()
        return found[found.lastindex or 0].decode()

    def write(self, text: str) -> None:
        rest = bytearray(text.encode(errors="surrogateescape"))

        def is_written() -> bool:
            with contextlib.suppress(BlockingIOError):
                del rest[:os.write(self.keys, rest)]
            return not rest

        self.until(is_written)

    def code(self) -> int:
        """Waits until the program has ended and all its output is read. Returns its exit code."""
        self.until(lambda: self.program.poll() is not None and not select.select([self.keys], [], [], 0)[0])
        return self.program.returncode

    def background(self, *options: str) -> tuple["subprocess.Popen[str]", str]:
        """Starts serve with pipes. Returns it, and the address of S1."""
        program = subprocess.Popen([CLI, "serve", "--data", "d", *options], stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8")
        self.addCleanup(program.__exit__, None, None, None)
        self.addCleanup(program.kill)
        assert program.stdout
        return program, program.stdout.readline().split()[-1]

    @staticmethod
    def ask(program: "subprocess.Popen[str]", line: str) -> dict[str, Any]:
        assert program.stdout
        print(line, file=program.stdin, flush=True)
        return dict(json.loads(next(answer for answer in program.stdout if answer.startswith("{"))))
