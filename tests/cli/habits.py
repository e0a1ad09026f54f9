#!/usr/bin/env python3
"""`serve` and `client` with an engineer's habits: pipes, paste, terminals and the words of other programs.
Usage: habits.py FLOTILLA_CLI. FLOTILLA_SEEDS=N asks for more scripts."""

import random
import re
import select
import signal
import socket
import subprocess
import tempfile
import termios
import time
import unittest
from pathlib import Path

from serve_case import CLI, LEFT, MESSAGES, PATIENCE, SEEDS, InFolder, call, piped, stored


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

    def test_the_rule_for_put_leaves_quoted_text_alone(self) -> None:
        piped("put x to 5", "PUT y 1", "Put the kettle on", 'send "put simply, Raft works"', 'send "z=1"', options=("--data", "d"))
        self.assertEqual(stored(), ['put x "to 5"', "put y 1", "put simply, Raft works", "put z 1"])

    def test_quit_waits_for_a_whole_change_of_members(self) -> None:
        lines = "send first\ncreate S4\n{}reconfig leader voters=S1,S2,S3,S4\nquit\n"
        done = call("serve", "--words", lines=lines.format(""))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("The voters are S1, S2, S3 and S4", done.stdout)
        undone = call("serve", "--words", lines=lines.format("crash S4\n"))
        self.assertEqual(undone.returncode, 1)
        self.assertIn("the change of members is not done", undone.stdout + undone.stderr)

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

    def test_a_blank_message_is_missing(self) -> None:
        for line in "send", 'send "   "':
            self.assertIn("the message is missing", piped(line)[0].get("error", ""), line)

    def test_options_take_numbers_for_servers_and_values_stay(self) -> None:
        answers = piped("client C1 at=2", "drop from=s3,1 to=node2", "call C1 put x 1 at=2", 'submit C1 "a at=2" at=3',
                        "status = ok", "run 1s", "expect 2 log=1,1,1,1", options=("--data", "d"))
        self.assertEqual([answer.get("error") for answer in answers], [None] * 7)
        self.assertEqual(stored(), ["put x 1", "a at=2", "put status ok"])

    def test_guessed_changes_get_lines_that_work(self) -> None:
        for guess, check in {"add node": "leader voters=S1,S2,S3,S4", "remove 2": "leader voters=S1,S3",
                             "snapshot": "leader snapshot=2"}.items():
            lines = re.findall(r'(?:create|reconfig|compact) [^"]+', piped(guess)[0]["error"])
            self.assertTrue(piped("send a", *lines, f"run until {check} within 2s")[-1]["ok"], lines)
        milk, committed = piped("add milk", 'expect committed "world"')
        self.assertIn('"send"', milk["error"])
        self.assertIn('ledger INDEX "TEXT"', committed["error"])

    def test_a_message_with_a_server_is_text_and_gets_one_hint(self) -> None:
        for text, hints in {"S3 hello": 1, "b at=3": 1, '"S3 hello"': 0, "3 apples": 0}.items():
            folder = tempfile.mkdtemp(dir=".")
            done = call("serve", "--data", folder, lines=f"send {text}\nsend {text}\nquit\n")
            self.assertEqual((done.stderr.count('submit C1 "TEXT" at=S3'), stored(folder)), (hints, [text.strip('"')] * 2))

    def test_a_folder_without_a_record_leads_to_its_scenario(self) -> None:
        Path("my.flotilla").write_text("cluster 1\nrun 1s\n", encoding="utf-8")
        call("run", "my.flotilla", "--data", "d")
        self.assertIn("name the scenario", call("render", "d", "--at", "end", "--out", "a.svg").stderr)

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

    def test_in_slow_motion_a_bare_enter_leaves_a_line_waiting(self) -> None:
        self.start(CLI, "serve", "--speed", "0.03")
        self.see("quit ")
        self.write("net delay=30ms\rtimeout S1\rcrash leader\r")
        self.see("This line waits")
        time.sleep(0.3)  # a person's pause, since a quicker Enter counts as a part of the paste
        self.write("\r")
        self.assertEqual(self.see("crashes|no leader"), "crashes")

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

    def test_the_terminal_is_sane_after_a_signal_during_a_paste(self) -> None:
        for _ in range(10 * SEEDS):
            self.start(CLI, "serve", "--nodes", "1", "--data", tempfile.mkdtemp(dir="."))
            self.see("quit ")
            self.write("send " + "word " * 600)
            self.see("word")
            self.program.send_signal(signal.SIGHUP)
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
