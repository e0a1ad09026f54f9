#!/usr/bin/env python3
"""`serve` and `client` with an engineer's habits: pipes, paste, cursor keys and the words of other programs.
Usage: habits.py FLOTILLA_CLI. FLOTILLA_SEEDS=N asks for more scripts."""

import contextlib
import fcntl
import json
import os
import pty
import random
import re
import select
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
import termios
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

CLI = os.path.abspath(sys.argv.pop(1))
PATIENCE = float(os.environ.get("FLOTILLA_PATIENCE", "60"))
SEEDS = int(os.environ.get("FLOTILLA_SEEDS", "2"))
HAS_EDITOR = b"el_wgets" in Path(CLI).read_bytes()
LEFT, UP, HOME, DELETE, F5 = "\x1b[D", "\x1b[A", "\x1b[H", "\x1b[3~", "\x1b[15~"
MESSAGES = [
    "Transfer 100 dollars to Alice", "Transfer 100 dollars to Bob", "https://example.org/find?q=raft&page=2#top",
    '"Tides" #2 is out', '{"user": "ada", "tags": ["a=b", 2]}', '{"a":"b=c"}', "会议改到星期四下午三点，请准时参加。",
    "put the kettle on please", r"C:\temp\new it's 50% done", "two  spaces\tand a tab", "Zoë’s café 🙂", "2+2=4",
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


def script_of(seed: int) -> tuple[list[str], list[str]]:
    """Returns lines for five servers, and the messages among them."""
    chance = random.Random(seed)
    lines, messages, down = [], [], 0
    for number, text in enumerate(chance.sample(MESSAGES, len(MESSAGES))):
        messages.append(text + (" " + "长x" * 900 + " end" if number == 5 else ""))
        lines.append(f"send {messages[-1]}")
        while chance.random() < 0.4:
            lines.append("restart all" if down == 2 else chance.choice(["crash leader", "kill leader"]))
            down = 0 if down == 2 else down + 1
    return [*lines, "quit"], messages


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


class SameLines(InFolder):
    def test_typed_pasted_and_piped_lines_store_the_same(self) -> None:
        for seed in range(1, SEEDS + 1):
            lines, messages = script_of(seed)
            for way in "typed", "pasted", "piped":
                with self.subTest(seed=seed, way=way):
                    serve = ["serve", "--nodes", "5", "--seed", str(seed), "--data", f"{way}-{seed}"]
                    if way == "piped":
                        answers = piped(*lines[:-1], options=tuple(serve[1:]))
                        self.assertEqual([answer["ok"] for answer in answers], [True] * (len(lines) - 1))
                        self.assertEqual(sum("index" in answer for answer in answers), len(messages))
                    else:
                        self.start(CLI, *serve, "--speed", "5")
                        self.see("quit ")
                        self.type_lines(lines) if way == "typed" else self.write("\r".join([*lines, ""]))
                        self.assertEqual(self.code(), 0)
                        self.assertNotIn(b"there is no leader", self.screen)
                    self.assertEqual(stored(f"{way}-{seed}"), messages)

    def type_lines(self, lines: list[str]) -> None:
        for line in lines:
            for key in line + "\r":
                self.write(key)
            self.see({"send": "gets the answer", "restart": "restart", "quit": ""}.get(line.split()[0], "crashes"))


class Piped(InFolder):
    def test_an_answer_has_the_entry_or_the_value(self) -> None:
        hello, put, get, cas, commits = piped("send hello", "put dish pea soup", "get dish", "cas dish a b", "logs")
        self.assertEqual((hello["answered"], hello["index"], hello["term"], put["index"]), (True, 2, 1, 3))
        self.assertEqual((get["value"], cas["result"]), ("pea soup", "no"))
        self.assertRegex("\n".join(commits["lines"]), r"2 +1 +S\d +hello")

    def test_without_a_majority_the_next_line_gets_through(self) -> None:
        answers = piped("kill 1 2", "send a", "send b", "status", "start all", "status", options=("--data", "d"))
        self.assertFalse(answers[1]["answered"])
        self.assertRegex(answers[1]["lines"][0], "No majority.*restart all")
        self.assertIn("2 messages", "".join(answers[3]["lines"]))
        self.assertEqual([line.split()[-1] for line in answers[5]["lines"][1:]], ["3"] * 3)
        self.assertEqual(stored(), ["a", "b"])
        self.assertIn("3 messages", call("serve", lines="kill all\nsend a\nsend b\nsend c\nquit\n").stderr)

    def test_a_wait_gives_up_and_says_so(self) -> None:
        for options in (), ("--speed", "0.001"):
            *_, send = piped("client C1", *(f"link C1 S{i} down" for i in "123"), "send a", options=options)
            self.assertIn("ended after 5 s", send["lines"][0])
            self.assertLess(send["t"], 7_000_000)

    def test_scenario_lines_wait_for_nothing(self) -> None:
        answers = piped("client C1", 'submit C1 "a"', "call C1 get x", "timeout S1", "expect S1 state=Candidate")
        self.assertEqual({(answer["ok"], answer["t"]) for answer in answers}, {(True, answers[0]["t"])})

    def test_ctrl_c_ends_a_long_run(self) -> None:
        program, _ = self.background()
        print("send a\nrun 360000s\nsend b", file=program.stdin, flush=True)
        assert program.stdout
        next(line for line in program.stdout if '"index"' in line)
        program.send_signal(signal.SIGINT)
        self.assertIn("not carried out", program.communicate(timeout=PATIENCE)[1])
        self.assertEqual((program.returncode, stored()), (0, ["a"]))

    def test_what_is_understood_is_done_to_the_server_that_was_named(self) -> None:
        for line in "kill 2", "stop s2", "Kill -9 node2", "crash 2", "kill server 2":
            _, status, started, _ = piped(line, "status", "start 2", "expect S2 state=Follower")
            self.assertEqual([row.split()[0] for row in status["lines"] if " down " in row], ["S2"], line)
            self.assertTrue(started["ok"])
        unknown, typo, bare, _, status = piped("kill 1 7", "sedn plum", "stop", "isolate 3", "status")
        self.assertIn('"7" is unknown', unknown["error"])
        self.assertIn('"send"', typo["error"])
        self.assertIn("quit", bare["error"])
        self.assertIn("put x 1", piped("set x 1")[0]["error"])
        self.assertNotIn("down", "".join(status["lines"]))
        self.assertIn("cut off from S1 and S2", status["lines"][3])

    def test_advice_in_a_scenario_keeps_the_target(self) -> None:
        for line, advice in {"kill 2": "crash S2", "kill S1 S2": "crash S1.*crash S2", "kill S9": "crash SERVER",
                             "start node3": "restart S3", "wait a while": "run TIME"}.items():
            Path("my.flotilla").write_text(f"cluster 3\n{line}\n", encoding="utf-8")
            self.assertRegex(call("run", "my.flotilla").stderr, f"Write: {advice}")


class AtTerminal(InFolder):
    def test_in_slow_motion_a_person_crashes_the_leader_while_a_message_travels(self) -> None:
        self.start(CLI, "serve", "--data", "d")
        self.see("no-op is committed")
        self.write("net delay=30ms\rspeed 1/30\rsend hello\r")
        self.see('appends "hello"')
        self.write("crash leader\r")
        self.see("crashes")
        self.assertEqual(stored(), [])

    def test_json_is_for_programs_at_a_terminal_and_outlives_the_input(self) -> None:
        self.start(CLI, "serve", "--json", "--data", "d")
        address = self.see(r"at (\S+)\n")
        self.write("run until leader\n\x04")
        self.see(r'\{"ok":true,"t":\d+\}\n')
        self.assertEqual(call("client", address, "later").returncode, 0)
        self.write("\x03")
        self.assertEqual((self.code(), stored()), (0, ["later"]))
        self.assertNotRegex(self.screen, b"Type one|is elected|\x1b")

    def test_without_an_editor_a_damaged_line_is_refused(self) -> None:
        self.start(CLI, "serve", "--data", "d", kind="dumb")
        self.write(f"send helo{LEFT}l\n")
        self.see("cursor key")
        self.write(f"send {'x' * 5000}\n")
        self.see("through a pipe")
        self.write("send hello\n\x04")
        self.assertEqual((self.code(), stored()), (0, ["hello"]))

    def test_the_terminal_is_sane_after_every_end(self) -> None:
        for end in "quit\r", "\x04", "send hal\x03", "\x1c", "\x13quit\r", signal.SIGTERM, signal.SIGHUP, signal.SIGABRT:
            with self.subTest(end):
                self.start("sh", "-c", 'ulimit -c 0; exec "$0" serve --data "$1"', CLI, tempfile.mkdtemp(dir="."))
                self.see("quit ")
                self.write(end) if isinstance(end, str) else self.program.send_signal(end)
                self.code()
                self.assertEqual(termios.tcgetattr(self.terminal), self.modes)

    def test_it_runs_on_as_a_background_job_of_a_shell(self) -> None:
        self.start("bash", "--norc", "--noprofile", "-i")
        self.write(f"'{CLI}' serve --data d\r")
        address = self.see(r"clients at (\S+)\n")
        self.see("quit ")
        self.write("\x1a")
        self.see(r"shell\$ ")
        self.write("bg; sleep 1; echo $((6 * 7))\r")
        self.write("echo typed ahead\r")
        self.see("42\n")
        self.assertEqual(call("client", address, "one").returncode, 0)
        self.write("fg\r")
        self.see(r"serve --data d\n")
        self.write("send two\rquit\r")
        self.see(r"shell\$ ")
        self.write(f"'{CLI}' serve --data d --resume & sleep 1; echo $((6 * 8))\r")
        self.write("echo typed ahead\r")
        address = self.see(r"clients at (\S+)\n")
        self.assertEqual(call("client", address, "three").returncode, 0)
        self.write("kill %%; wait; exit\r")
        self.assertEqual((self.code(), stored()), (0, ["one", "two", "three"]))


@unittest.skipUnless(HAS_EDITOR or os.environ.get("FLOTILLA_NO_SKIPS"), "libedit is not installed")
class Editor(InFolder):
    def setUp(self) -> None:
        super().setUp()
        self.start(CLI, "serve", "--data", "d")
        self.address = self.see(r"at (\S+)\n")
        self.see("quit ")

    def test_keys_edit_and_recall_and_a_long_line_stays_whole(self) -> None:
        long = "0123456789" * 6000
        self.write(f"send 你好 helo{LEFT}l{F5}\r{UP}\x7f\x7fp\rxsend a{HOME}{DELETE}\rsend {long}\rsend caf\udce9 x\rquit\r")
        self.assertEqual((self.code(), stored()), (0, ["你好 hello", "你好 help", "a", long]))
        self.assertIn(b"not UTF-8", self.screen)

    def test_the_story_does_not_split_a_half_typed_line(self) -> None:
        self.write("send hal")
        self.see("> send hal")
        self.assertEqual(call("client", self.address, "other").returncode, 0)
        self.see(r'send hal\x1b\[J[^>]*"other" is committed[^>]*> send hal')
        self.write("f\r\x04")
        self.assertEqual((self.code(), stored()), (0, ["other", "half"]))

    def test_pasted_crashes_are_each_told_once(self) -> None:
        self.see("no-op is committed")
        self.write("crash S1\rcrash S2\rrestart S1\rrestart S2\rquit\r")
        self.see(r"s +[^\n>]*S2[^\n>]* restart")
        told = re.findall(r"s +(S\d(?: and S\d)?)(?:, the leader,)? (crash|restart)", self.screen.decode())
        self.assertEqual(told, [("S1", "crash"), ("S2", "crash"), ("S1", "restart"), ("S2", "restart")])

    def test_ctrl_c_ends_a_long_paste_and_counts_its_rest(self) -> None:
        self.write("".join(f"send line {number} of my file, with some padding\r" for number in range(5000)))
        self.see("line 1 of my file.* is committed")
        self.write("\x03")
        self.assertEqual(self.code(), 0)
        self.assertGreater(int(self.see(r"not carried out: (\d+)")), 1000)

    def test_lines_are_carried_out_while_ctrl_s_holds_the_output(self) -> None:
        self.write("\x13send a\rsend b\r")
        self.until(lambda: stored() == ["a", "b"])
        self.write("\x11")
        self.see('"b" is committed')


class Client(InFolder):
    def test_it_says_once_what_was_stored_as_text(self) -> None:
        _, address = self.background("--speed", "10")
        lines = ["crash leader", "status", "del k", "del j", "--json", "stop the press"]
        done = call("client", address.partition(":")[2], lines="\n".join(lines))
        self.assertEqual((done.returncode, stored()), (0, lines))
        self.assertEqual(re.findall('"(.*)" was stored as text', done.stderr), ["crash leader", "del k", "--json"])

    def test_it_says_that_a_majority_is_lacking_and_goes_on_waiting(self) -> None:
        program, address = self.background()
        self.ask(program, "kill 1 2")
        with subprocess.Popen([CLI, "client", address, "hello"], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                              encoding="utf-8") as client:
            assert client.stderr
            if not select.select([client.stderr], [], [], PATIENCE)[0]:
                client.kill()
            self.assertIn("no majority", client.stderr.readline())
            self.ask(program, "restart all")
        self.assertEqual((client.returncode, stored()), (0, ["hello"]))

    def test_in_slow_motion_it_does_not_wait_at_a_crashed_server(self) -> None:
        program, address = self.background("--speed", "0.02")
        self.ask(program, "run 1s")
        before = self.ask(program, "crash S1")["t"]
        self.assertEqual(call("client", address, "hello").returncode, 0)
        self.assertLess(self.ask(program, "heal")["t"] - before, 500_000)  # a client's timeout

    def test_serve_says_why_it_closes_a_plain_socket(self) -> None:
        program, address = self.background()
        with socket.create_connection(("127.0.0.1", int(address.partition(":")[2]))) as plain:
            plain.sendall(b"hello, is anybody there?\n" * 10)
            assert program.stderr
            self.assertTrue(select.select([program.stderr], [], [], PATIENCE)[0])
            self.assertIn("flotilla-cli client", program.stderr.readline())


if __name__ == "__main__":
    unittest.main()
