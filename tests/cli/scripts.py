#!/usr/bin/env python3
"""Files and scripts that are piped into `serve` and `client` keep their meaning, and failures are said.
Usage: scripts.py FLOTILLA_CLI. FLOTILLA_SEEDS=N asks for more files."""

import os
import random
import re
import resource
import select
import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from serve_case import CLI, MESSAGES, PATIENCE, SEEDS, InFolder, call, piped, stored

ENCODINGS = [("utf-8", ""), ("utf-8", "\ufeff"), ("utf-16-le", "\ufeff"), ("utf-16-be", "\ufeff")]
IS_SANITIZED = re.search(rb"__[at]san_init", Path(CLI).read_bytes())


def fed(words: list[str], data: bytes, is_slow: bool) -> int:
    """Returns the exit code for this input. is_slow: each byte is written when the one before it has been read."""
    source, sink = os.pipe()
    with subprocess.Popen([CLI, *words], stdin=source, stdout=subprocess.DEVNULL) as program:
        try:
            deadline = time.monotonic() + PATIENCE
            for piece in [bytes([byte]) for byte in data] if is_slow else [data]:
                os.write(sink, piece)
                while select.select([source], [], [], 0)[0] and program.poll() is None and time.monotonic() < deadline:
                    time.sleep(0.0001)
            os.close(sink)
            return program.wait(PATIENCE)
        finally:
            os.close(source)
            program.kill()


class Words(InFolder):
    def test_story_answers_and_problems_come_in_order_in_one_stream(self) -> None:
        done = call("serve", "--words", lines="send hello\ncrahs S1\ncrash leader\ncommits\nquit\n")
        self.assertEqual((done.returncode, done.stderr), (1, ""))
        parts = ["is deleted at the end", '"hello" is committed', "crahs", "the leader, crashes",
                 "is elected leader of term 2", "(no-op)", "S3      hello", "1 line has failed"]
        places = [done.stdout.index(part) for part in parts]
        self.assertEqual(places, sorted(places))
        self.assertNotRegex(done.stdout, r"(?m)^(\{|.*> )")

    def unread(self, form: str = "--words") -> tuple["subprocess.Popen[bytes]", list[str]]:
        """Returns a `serve` whose pipe is full, and the messages that a client has got through meanwhile."""
        program = subprocess.Popen([CLI, "serve", form, "--speed", "100"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.addCleanup(program.communicate)
        self.addCleanup(program.kill)
        assert program.stdin and program.stdout
        address = program.stdout.readline().split()[-1].decode()
        program.stdin.write(b"help\n" * 3000)
        messages = [f"message {number}" for number in range(100)]
        self.assertEqual(call("client", address, lines="\n".join(messages)).stdout.count("committed"), len(messages))
        return program, messages

    def test_an_unread_pipe_stops_neither_the_cluster_nor_a_signal(self) -> None:
        for form in "--words", "--json":
            program, _ = self.unread(form)
            program.terminate()
            self.assertEqual(program.wait(PATIENCE), 0)

    def test_a_late_reader_gets_every_line_of_json(self) -> None:
        program, _ = self.unread("--json")
        self.assertEqual(program.communicate(b"quit\n", PATIENCE)[0].count(b'{"ok":true'), 3001)

    def test_a_late_reader_gets_every_line(self) -> None:
        program, messages = self.unread()
        text = program.communicate(b"quit\n", PATIENCE)[0].decode()
        first = call("serve", "--words", lines="help\nquit\n").stdout.splitlines()[-1]
        self.assertEqual((program.returncode, text.count(first), messages[-1] in text), (0, 3000, True))

    @unittest.skipUnless(Path("/dev/full").exists(), "needs a file that is always full")
    def test_output_that_cannot_be_written_is_an_error(self) -> None:
        with Path("/dev/full").open("wb") as full:
            done = subprocess.run([CLI, "serve", "--words"], input=b"quit\n", stdout=full, stderr=subprocess.PIPE, check=False)
        self.assertEqual((done.returncode, done.stderr.count(b"cannot be written")), (4, 1))

    def test_an_endless_file_of_zeros_is_refused(self) -> None:
        done = call("check", "/dev/zero")
        self.assertEqual((done.returncode, "binary data" in done.stderr), (2, True))

    def test_an_endless_pipe_is_refused_at_its_first_wrong_line(self) -> None:
        with subprocess.Popen([CLI, "check", "/dev/stdin"], stdin=subprocess.PIPE, stderr=subprocess.PIPE) as program:
            assert program.stdin
            with self.assertRaises(BrokenPipeError):
                for _ in range(10_000):
                    os.write(program.stdin.fileno(), b"{}\n" * 1000)
            self.assertIn(b"not a trace", program.communicate(timeout=PATIENCE)[1])
        self.assertEqual(program.returncode, 2)

    def test_a_long_trace_in_a_pipe_is_checked_whole(self) -> None:
        Path("s.flotilla").write_text("cluster 5\nrun 60s\n", encoding="utf-8")
        call("run", "s.flotilla", "--engine", "pure", "--trace", "t")
        self.assertGreater(Path("t").stat().st_size, 2 << 20)
        done = call("check", "/dev/stdin", lines=Path("t").read_text(encoding="utf-8"))
        self.assertEqual((done.returncode, done.stdout.replace("/dev/stdin", "t")), (0, call("check", "t").stdout))

    def test_quit_waits_for_a_proposal(self) -> None:
        done = call("serve", "--words", "--data", "d", lines='send first\npropose leader "hello"\nquit\n')
        self.assertEqual((done.returncode, '"hello" is committed' in done.stdout, stored()), (0, True, ["first", "hello"]))

    def test_a_table_refuses_arguments(self) -> None:
        commits, status, commented = piped("commits --csv", "status S1", "status # now")
        self.assertEqual(("--csv" in commits["error"], "S1" in status["error"], commented["ok"]), (True, True, True))

    def test_json_keeps_its_name_for_a_no_op_and_excludes_words(self) -> None:
        self.assertIn("(empty)", str(piped("send hello", "commits")))
        self.assertEqual(call("serve", "--words", "--json").returncode, 2)


class Files(InFolder):
    def test_every_encoding_and_line_end_gives_the_same_rows(self) -> None:
        _, address = self.background("--speed", "20")
        for seed in range(1, SEEDS + 1):
            chance = random.Random(seed)
            for number, (encoding, mark) in enumerate(ENCODINGS):
                for end in "\n", "\r\n", "\r":
                    messages = chance.sample([*MESSAGES, "上不一ਅ一"], 3)
                    last, is_slow = chance.choice([end, ""]), (seed + number) % 2 == 0
                    with self.subTest(seed=seed, encoding=encoding, mark=mark, end=end, last=last):
                        before = len(stored())
                        data = (mark + (end * 2).join(messages) + last).encode(encoding)
                        self.assertEqual((fed(["client", address], data, is_slow), stored()[before:]), (0, messages))
                        folder = tempfile.mkdtemp(dir=".")
                        data = (mark + end.join([*(f"send {text}" for text in messages), "", "quit"]) + last).encode(encoding)
                        self.assertEqual((fed(["serve", "--data", folder], data, is_slow), stored(folder)), (0, messages))

    def test_the_client_sends_spaces_and_comments_and_a_bad_line_fails_alone(self) -> None:
        _, address = self.background("--speed", "20")
        self.assertEqual(fed(["client", address], b"  \r\n# note\r\ncaf\xe9\r\na\rb\r\n", False), 1)
        self.assertEqual(fed(["client", address], "\ufeff\ud83d\r\nz".encode("utf-16-le", "surrogatepass"), False), 1)
        self.assertEqual(stored(), ["  ", "# note", "a\rb", "z"])

    def test_utf_16_without_a_mark_commits_nothing(self) -> None:
        _, address = self.background("--speed", "20")
        for encoding in "utf-16-le", "utf-16-be":
            for text in "one\ntwo\n", "会议\n改期\n":
                self.assertEqual((fed(["client", address], text.encode(encoding), False), stored()), (1, []))
        done = call("serve", "--data", "nul", lines="send one\nsend t\0wo\nquit\n")
        self.assertEqual((done.returncode, stored("nul")), (1, []))
        self.assertRegex(done.stdout, "stdin:2:.*NUL.*save it as UTF-8")

    @unittest.skipIf(IS_SANITIZED, "a sanitizer needs more memory")
    def test_a_huge_line_is_refused_in_little_memory(self) -> None:
        _, address = self.background("--speed", "20")
        for encoding in "utf-8", "utf-16":
            for words, rest, said in (["client", address], "b", b"at most 65536"), (["serve"], "quit", b"too long"):
                with Path("huge").open("w", encoding=encoding) as file:
                    file.writelines([*["x" * 1_000_000] * 100, f"\n{rest}\n"])
                with Path("huge").open("rb") as huge:
                    done = subprocess.run([CLI, *words], stdin=huge, capture_output=True, check=False, timeout=PATIENCE,
                                          preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_DATA, (128 << 20,) * 2))
                self.assertEqual((done.returncode, (done.stdout + done.stderr).count(said)), (1, 1))
        self.assertEqual(stored(), ["b", "b"])


class Waits(InFolder):
    def test_quit_waits_for_a_queue_that_takes_longer_than_one_wait(self) -> None:
        messages = [f"note {number}" for number in range(40)]
        lines = ["net delay=40ms", "client C1 timeout=2s", *(f'submit C1 "{text}"' for text in messages), "call C1 put x 1", "quit"]
        self.assertEqual((call("serve", "--data", "d", lines="\n".join(lines)).returncode, stored()), (0, [*messages, "put x 1"]))

    def test_a_message_without_an_answer_fails_the_script(self) -> None:
        for message in "send lost", 'submit C1 "lost"':
            done = call("serve", lines=f"client C1\ncrash S1\ncrash S2\n{message}\nquit\n")
            self.assertEqual((done.returncode, "lost" in done.stderr), (1, True))


class Notices(InFolder):
    def test_failed_lines_are_counted(self) -> None:
        done = call("serve", lines="# mine\nsned one\nsend two\nexpect S1 term=99\nquit\n")
        self.assertRegex(done.stderr, "2 lines have failed; the first is line 2")
        self.assertEqual((done.returncode, call("serve", lines="send one\nquit").stderr), (1, ""))

    def test_without_quit_it_says_that_it_keeps_serving(self) -> None:
        self.start("sh", "-c", 'printf "sned a\\nsend b\\n" > lines; exec "$0" serve --data d < lines', CLI)
        address = self.see(r"at (\S+)\n")
        self.see(rf'"answered":true.*\n.*1 line has failed.*\n.*keeps serving.*Ctrl\+C.* {self.program.pid}\n')
        self.assertEqual(call("client", address, "c").returncode, 0)
        self.write("\x03")
        self.assertEqual((self.code(), stored(), self.screen.count(b"has failed")), (0, ["b", "c"], 1))

    def test_after_a_busy_port_the_same_folder_works(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as other:
            done = call("serve", "--data", "d", "--port", str(other.getsockname()[1] - 1), lines="quit\n")
        self.assertEqual((done.returncode, "Choose another port" in done.stderr), (4, True))
        self.assertEqual((call("serve", "--data", "d", lines="send a\nquit\n").returncode, stored()), (0, ["a"]))

    def test_the_client_refuses_options_and_files_but_sends_any_text_after_two_dashes(self) -> None:
        _, address = self.background("--speed", "20")
        Path("lines").write_text("one\ntwo\n", encoding="utf-8")
        for text, advice in [("--json", "unknown option --json"), ("-5 degrees", '"-5 degrees".* put -- before it'),
                             ("lines", "< FILE.* put -- before it")]:
            done = call("client", address, text, lines="one\n")
            self.assertEqual((done.returncode, stored()), (2, []))
            self.assertRegex(done.stderr, advice)
        texts = ["--json", "--help", "lines", "-5 degrees", "-", "price=12"]
        for words in [*(["--", text] for text in texts), ["city=São Paulo"]]:
            self.assertEqual(call("client", address, *words, lines="unread\n").returncode, 0)
        self.assertEqual(call("client", address, lines="piped=1\n").returncode, 0)
        self.assertEqual(stored(), [*texts, 'put city "São Paulo"', "piped=1"])

    def test_the_client_reads_typed_text_like_serve_and_prints_what_it_has_sent(self) -> None:
        program, address = self.background("--speed", "20")
        sent = {"put w=4": "put w 4", "put dish hot pea soup": 'put dish "hot pea soup"', "user=bob logged in": 'put user "bob logged in"'}
        self.start(CLI, "client", address)
        for text, command in sent.items():
            self.assertIn(command, call("client", address, text).stdout)
            self.write(text + "\n")
            self.see(': "ok"')
            self.ask(program, text)
            self.ask(program, "send " + text)
            self.assertEqual(stored()[-4:], [command] * 4)

    def test_the_client_refuses_a_second_port(self) -> None:
        _, address = self.background("--speed", "20")
        done = call("client", "--port", address, "--port", "7002")
        self.assertEqual((done.returncode, "--port is given more than once" in done.stderr, stored()), (2, True, []))

    def test_render_refuses_a_scenario_for_another_engine(self) -> None:
        Path("s.flotilla").write_text("engine etcd\ncluster 3\nrun 600ms\n", encoding="utf-8")
        done = call("render", "s.flotilla", "--at", "500ms", "--out", "a.svg")
        self.assertEqual((done.returncode, "engine etcd" in done.stderr, Path("a.svg").exists()), (2, True, False))

    def test_a_folder_as_input_is_said(self) -> None:
        self.start("sh", "-c", 'exec "$0" client "$1" < .', CLI, self.background()[1])
        self.see("is a folder, so nothing was read")

    def test_the_examples_of_the_clients_help_work(self) -> None:
        _, address = self.background("--speed", "20")
        examples = re.findall(r"^  (\w+ x(?: \d)*)  ", call("client", "--help").stdout, re.MULTILINE)
        self.assertEqual(re.findall(r': "(\w+)"', call("client", address, lines="\n".join(examples)).stdout), ["ok"] * 3 + ["23"])


if __name__ == "__main__":
    unittest.main()
