#!/usr/bin/env python3
"""A newcomer with only a terminal is led through the first task. Usage: first_task.py FLOTILLA_CLI"""

import contextlib
import json
import os
import pty
import re
import select
import shutil
import socket
import sqlite3
import subprocess
import sys
import tempfile
import termios
import time
import unittest
from pathlib import Path

CLI = os.path.abspath(sys.argv.pop(1))
ROOT = Path(__file__).resolve().parents[2]
PATIENCE = float(os.environ.get("FLOTILLA_PATIENCE", "60"))


def call(*words: str, lines: str = "") -> "subprocess.CompletedProcess[str]":
    return subprocess.run(words, input=lines, capture_output=True, encoding="utf-8", check=False, timeout=2 * PATIENCE)


def play(scenario: str, *options: str) -> "subprocess.CompletedProcess[str]":
    Path("my.flotilla").write_text(scenario + "\n", encoding="utf-8")
    return call(CLI, "run", "my.flotilla", *options)


def messages_in(file: str) -> list[str]:
    with contextlib.closing(sqlite3.connect(file)) as connection:
        return [row[0] for row in connection.execute("SELECT command FROM commits WHERE command != ''")]


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        home = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, home)
        os.chdir(home)


class AtTerminal(InFolder):
    def start(self, *words: str) -> None:
        self.keys, self.terminal = pty.openpty()
        self.addCleanup(os.close, self.keys)
        self.addCleanup(os.close, self.terminal)
        self.program = subprocess.Popen([CLI, *words], stdin=self.terminal, stdout=self.terminal, stderr=self.terminal,
                                        start_new_session=True)
        self.addCleanup(self.program.wait)
        self.addCleanup(self.program.kill)
        self.screen = ""
        self.seen = 0

    def see(self, pattern: str) -> "re.Match[str]":
        """Waits until the pattern appears after the last one."""
        while not (found := re.compile(pattern).search(self.screen, self.seen)):
            self.assertTrue(select.select([self.keys], [], [], PATIENCE)[0], f"no {pattern} in:\n{self.screen[-3000:]}")
            self.screen += os.read(self.keys, 65536).decode(errors="replace").replace("\r", "")
        self.seen = found.end()
        return found

    def type_offered(self, purpose: str) -> None:
        """Types the line that the program has offered for a purpose."""
        shown = re.sub(r".*\x1b\[J", "", self.screen)  # the prompt can be drawn and erased before any line
        offers = re.findall(rf"(?m)^  (\S.*?)  +{purpose}", shown)
        self.assertTrue(offers, f"no line to {purpose} in: {self.screen[-3000:]!r}")
        os.write(self.keys, offers[0].encode() + b"\n")

    def test_the_offered_lines_do_the_first_task(self) -> None:
        self.start(*re.findall(r"(?m)^  flotilla-cli (serve.*)", call(CLI, "--help").stdout)[0].split())
        ledger = self.see(r"go to (.*leader_logs\.db)\n")[1]
        leader = self.see(r"(S\d) is elected")[1]
        self.type_offered("send a message")
        self.see('"hello" is committed')
        self.type_offered("read the last rows")
        self.see(rf"2 +1 +{leader} +hello\n")
        self.type_offered("crash the leader")
        self.see(rf"{leader}\b.* crashes")
        self.type_offered("show more")
        self.see("set a value")
        self.type_offered("set a value")
        self.see("x=1 is committed")
        self.type_offered("show a table")
        self.see(f"{leader} +down")
        self.type_offered("restart the servers")
        self.see(f"{leader} has caught up")
        self.type_offered("show a table")
        self.see(f"{leader} +Follower")
        self.type_offered("stop the servers")
        self.assertEqual(self.program.wait(PATIENCE), 0)
        self.assertEqual(messages_in(ledger), ["hello", "put x 1"])
        self.assertNotIn('{"ok"', self.screen)

    def test_a_stopped_terminal_holds_up_neither_commits_nor_the_end(self) -> None:
        self.start("serve", "--data", "d", "--speed", "10")
        address = self.see(r"at (\S+)\n")[1]
        self.see("is elected")
        sent = [f"message {number}" for number in range(20)]
        os.write(self.keys, b"\x13")  # Ctrl+S
        self.assertEqual(call(CLI, "client", address, lines="\n".join(sent)).returncode, 0)
        self.assertEqual(messages_in("d/leader_logs.db"), sent)
        os.write(self.keys, b"\x11")  # Ctrl+Q
        self.see('"message 19" is committed')
        termios.tcflow(self.terminal, termios.TCOOFF)
        self.assertEqual(call(CLI, "client", address, "last").returncode, 0)
        self.program.terminate()
        self.assertEqual(self.program.wait(PATIENCE), 0)
        self.assertEqual(messages_in("d/leader_logs.db"), [*sent, "last"])

    def test_a_temporary_folder_is_announced_and_ctrl_d_leaves(self) -> None:
        self.start("serve")
        ledger = self.see(r"go to (.*)\n.*deleted at the end.*--data")[1]
        self.assertTrue(Path(ledger).exists())
        os.write(self.keys, b"\x04")
        self.assertEqual(self.program.wait(PATIENCE), 0)
        self.assertFalse(Path(ledger).exists())


class ForPrograms(InFolder):
    def test_each_line_has_one_answer_and_the_story_comes_only_on_request(self) -> None:
        lines = ["run until leader", "client C1", "send it's #1", 'send C1 "a b"', "put x 1", "run 1s", "help",
                 "crash leader", "quit"]
        for folder, options in ("plain", []), ("told", ["--story"]):
            done = call(CLI, "serve", "--data", folder, *options, lines="\n".join([*lines, "end"]))
            answers = [json.loads(line) for line in done.stdout.splitlines()[3:]]
            self.assertEqual([answer["ok"] for answer in answers], [True] * len(lines))
            self.assertEqual(answers[-2]["leader"], "S3")
            self.assertRegex(done.stderr, "S3.* crashes" if options else r"\A\Z")
            self.assertEqual(messages_in(f"{folder}/leader_logs.db"), ["it's #1", "a b", "put x 1"])

    def test_under_a_steady_load_the_story_ends_before_it_fills_the_memory(self) -> None:
        with Path("story").open("wb") as story:
            program = subprocess.Popen([CLI, "serve", "--story"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       stderr=story, text=True)
        self.addCleanup(program.__exit__, None, None, None)
        self.addCleanup(program.kill)

        def ask(line: str) -> None:
            assert program.stdout
            print(line, file=program.stdin, flush=True)
            self.assertIn('"ok":true', next(answer for answer in program.stdout if answer.startswith("{")))

        ask("powerfail all")  # the messages only wait, which is faster
        text = "x" * 65000
        for client in range(1, 12):
            ask(f"client C{client}")
            for _ in range(100):  # the timeline keeps so many waiting messages of a client
                ask(f'submit C{client} "{text}"')
        deadline = time.monotonic() + PATIENCE
        while b"The story ends here" not in Path("story").read_bytes():
            self.assertLess(time.monotonic(), deadline)
            ask("heal")
        ask("restart S1")
        ask("quit")
        self.assertEqual(program.wait(PATIENCE), 1)  # the messages have no answer


class Advice(InFolder):
    def test_a_guess_gets_a_line_that_works(self) -> None:
        start = "cluster 3\nclient C1\nrun until leader\ncrash leader\nrun until leader\n"
        for guess, meant in {
            'send "hello"': 'submit C1 "hello"', "Send C1 it's me": 'submit C1 "it\'s me"',
            'submit "hello"': 'submit C1 "hello"', "submit two words": 'submit C1 "two words"',
            "put x 1": 'submit C1 "put x 1"', "kill s1": "crash S1", "stop": "crash leader", "start S3": "restart S3",
            "start leader": "restart all", "restart leader": "restart S3", "wait": "run 1s", "wait 2": "run 2s",
            "wait 50ms": "run 50ms", "wait for leader": "run until leader", "quit": "end",
        }.items():
            with self.subTest(guess):
                self.assertIn(f"Write: {meant}\n", play(start + guess, "--engine", "pure").stderr)
                self.assertEqual(play(start + meant, "--engine", "pure").returncode, 0)
        self.assertIn('"client C1", then write: submit C1 "hi"', play("cluster 3\nsend hi").stderr)
        self.assertIn('"restart all"', play(start + "crash leader\ncrash leader").stderr)

    def test_an_open_command_and_a_lost_file_are_named(self) -> None:
        scenario = 'cluster 3\nclient C1\nrun 1s\nsubmit C1 "hello"\n'
        said = play(scenario, "--story").stderr
        self.assertRegex(said, 'no answer to "hello".*\n.*temporary.*--data')
        self.assertEqual(play(scenario + re.findall("add: (.*)", said)[0], "--story", "--data", "d").stderr, "")
        self.assertEqual(messages_in("d/leader_logs.db"), ["hello"])
        quiet = play(scenario, "--quiet")
        self.assertEqual(quiet.stdout + quiet.stderr, "")

    def test_serve_names_the_message_that_it_leaves_unanswered(self) -> None:
        self.assertIn('no answer to "hello"', call(CLI, "serve", lines="crash S1\ncrash S2\nsend hello\nquit\n").stderr)

    def test_the_empty_log_of_a_deleted_database_occupies_no_folder(self) -> None:
        for _ in range(2):
            done = play("cluster 3\nrun 1s\n", "--quiet", "--data", "d")
            self.assertEqual(done.returncode, 0, done.stderr)
            for file in Path("d").iterdir():
                if not file.name.endswith(("-wal", "-shm")):
                    file.unlink()

    def test_the_help_begins_with_examples_and_those_of_run_work(self) -> None:
        for verb in [], ["serve"], ["client"], ["run"]:
            text = call(CLI, *verb, "--help").stdout
            self.assertRegex(text, r"\AExamples.*\n  flotilla-cli ")
        examples = text.partition("Usage")[0]
        Path("my.flotilla").write_text(examples.partition("Begin with:")[2], encoding="utf-8")
        for line in re.findall("flotilla-cli (.*)", examples):
            self.assertEqual(call(CLI, *line.split()).returncode, 0)
        self.assertEqual(messages_in("demo/leader_logs.db"), ["hello"])

    def test_a_client_at_a_wrong_port_learns_how_to_open_one(self) -> None:
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            done = call(CLI, "client", f"127.0.0.1:{closed.getsockname()[1]}", "hello")
        self.assertEqual(done.returncode, 4)
        self.assertIn("Accept external clients", done.stderr)


class Walkthrough(InFolder):
    def test_it_explains_keeps_its_files_and_leads_on_also_a_second_time(self) -> None:
        build = Path("Zoë's $HOME (1)").absolute()
        mine = build / "walkthrough-1/stage.png"
        mine.parent.mkdir(parents=True)
        mine.write_bytes(b"mine")
        for number in 2, 3:
            done = call("bash", str(ROOT / "packaging/walkthrough.sh"), CLI, str(build))
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertRegex(done.stdout, r"(?s)S1 +127\.0\.0\.1:\d+ +node-S1\.db.*== 1\. An election\nThree servers"
                             r".*S3 is elected.*== 2\..*\"first message\" is committed.*== 3\..*7 +3 +S3 +fourth message")
            self.assertIn(b"PNG", (build / f"walkthrough-{number}/stage.png").read_bytes()[:4])
        self.assertEqual(mine.read_bytes(), b"mine")
        offered = re.findall("--cli (serve .*)", done.stdout)[0]
        call("bash", "-c", f'exec "$0" {offered}', CLI, lines="send hello\nrun until client C1 done\nend\n")
        self.assertEqual(messages_in(f"{build}/walkthrough-3/leader_logs.db")[-2:], ["fourth message", "hello"])


if __name__ == "__main__":
    unittest.main()
