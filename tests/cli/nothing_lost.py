#!/usr/bin/env python3
"""Signals, redirection and other programs lose no file and no result. Usage: nothing_lost.py FLOTILLA_CLI"""

import contextlib
import json
import os
import re
import resource
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable
from pathlib import Path

CLI = os.path.abspath(sys.argv.pop(1))
RELEASED = Path(__file__).resolve().parents[1] / "released"
Program = subprocess.Popen[str]


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + float(os.environ.get("FLOTILLA_PATIENCE", "60"))
    while not condition():
        assert time.monotonic() < deadline, "it did not happen"
        time.sleep(0.01)


def commands_in(file: str) -> list[str]:
    with contextlib.closing(sqlite3.connect(file)) as connection:
        return [row[0] for row in connection.execute("SELECT command FROM commits WHERE command != ''")]


def run(*words: str, lines: str = "") -> "subprocess.CompletedProcess[str]":
    return subprocess.run([CLI, *words], input=lines, capture_output=True, text=True, check=False)


def resume(lines: str = "run 1s\n") -> "subprocess.CompletedProcess[str]":
    Path("more.flotilla").write_text("cluster 3\n" + lines)
    return run("run", "more.flotilla", "--data", "d", "--resume", "--quiet")


def sql(file: str, statement: str) -> None:
    with contextlib.closing(sqlite3.connect(file)) as connection:
        connection.executescript(statement)


def ask(program: Program, line: str) -> str:
    assert program.stdout
    print(line, file=program.stdin, flush=True)
    return str(program.stdout.readline())


class NothingLost(unittest.TestCase):
    def setUp(self) -> None:
        home = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, home)
        os.chdir(home)
        os.mkdir("tmp")
        os.environ["TMPDIR"] = home + "/tmp"
        Path("long.flotilla").write_text("cluster 3\nrun 360000s\n")
        Path("short.flotilla").write_text("cluster 3\nmeasure election until leader\nrun 2s\n")

    def start(self, *words: str) -> Program:
        program = subprocess.Popen([CLI, *words], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                   stderr=subprocess.PIPE, text=True)
        self.addCleanup(program.__exit__, None, None, None)
        self.addCleanup(program.kill)
        return program

    def serve(self) -> tuple[Program, str]:
        program = self.start("serve", "--nodes", "1", "--speed", "10", "--data", "d")
        return program, ask(program, "").split()[-1]

    def leave_run(self, count: int, options: str = "") -> list[str]:
        """Leaves a run in the folder d, and returns its commands."""
        sent = [f"c{number}" for number in range(count)]
        lines = "".join(f'submit C1 "{command}"\nrun 200ms\n' for command in sent)
        Path("first.flotilla").write_text(f"cluster 3 {options}\nclient C1\nrun 1s\n{lines}")
        self.assertEqual(run("run", "first.flotilla", "--data", "d").returncode, 0)
        return sent

    def follow_way_out(self, file: str) -> None:
        refused = resume()
        self.assertEqual(refused.returncode, 4)
        self.assertNotIn("next leader", refused.stderr)
        sql(file, re.findall(rf'{file}.*(DROP INDEX ".*")', refused.stderr)[0])
        self.assertEqual(resume().returncode, 0)

    def interrupt(self, program: Program) -> str:
        def is_caught() -> bool:
            status = Path(f"/proc/{program.pid}/status").read_text()
            return bool(int(re.findall(r"SigCgt:\s*(\w+)", status)[0], 16) & 1 << signal.SIGINT - 1)

        wait_until(is_caught)
        program.send_signal(signal.SIGINT)
        self.assertEqual(program.wait(60), -signal.SIGINT)  # after an exit code, a shell continues its script
        self.assertEqual(list(Path("tmp").glob("flotilla*")), [])
        return "".join(program.communicate())

    def test_an_interrupted_run_keeps_the_old_trace(self) -> None:
        Path("t").write_text("old")
        self.assertIn("old trace is kept", self.interrupt(self.start("run", "long.flotilla", "--quiet", "--trace", "t")))
        self.assertEqual(Path("t.flotilla-old").read_text(), "old")
        self.assertEqual(run("check", "t").returncode, 0)

    def test_killed_runs_keep_the_old_trace(self) -> None:
        Path("t").write_text("old")
        for folder in ("first", "second"):
            program = self.start("run", "long.flotilla", "--quiet", "--trace", "t", "--data", folder)
            wait_until(Path(folder).exists)
            wait_until(lambda: Path("t").stat().st_size)
            program.kill()
            program.wait()
        self.assertEqual(Path("t.flotilla-old").read_text()[:9], "old")

    def test_an_interrupted_dialogue_leaves_no_folder(self) -> None:
        program = self.start("drive")
        ask(program, "cluster 3")
        ask(program, "run 1s")
        wait_until(lambda: ") S " in Path(f"/proc/{program.pid}/stat").read_text())
        names = {file.read_text().strip() for file in Path(f"/proc/{program.pid}/task").glob("*/comm")}
        self.assertLessEqual({"S1", "S2", "S3", "leader_logs.db"}, names)
        self.interrupt(program)

    def test_an_interrupted_animation_leaves_no_frames(self) -> None:
        program = self.start("render", "short.flotilla", "--from", "0", "--out", "frames")
        wait_until(lambda: list(Path().glob("frames/*.png")))
        self.interrupt(program)
        self.assertFalse(Path("frames").exists())

    def test_interrupted_searches_say_how_far_they_came(self) -> None:
        said = self.interrupt(self.start("run", "short.flotilla", "--seeds", "5..900000"))
        done, seed = re.findall(r"after (\d+) of 899996 runs.*next seed is (\d+)", said)[0]
        self.assertEqual(int(seed), 5 + int(done))
        said = self.interrupt(self.start("explore", "--hours", "1"))
        self.assertRegex(said, r"\d+ runs, .*\ninterrupted.*next seed is \d+")
        self.assertRegex(self.interrupt(self.start("explore", "--shortest")), r"states(.|\n)*interrupted")

    def test_a_redirected_log_is_continued(self) -> None:
        for name in ("/dev/stdout", "/dev/stderr", "/dev/fd/1"):
            Path("log").write_text("before\n")
            with open("log", "a", encoding="utf-8") as log:
                for words in (["run", "short.flotilla", "--quiet", "--trace"], ["situation", "-", "--out"]):
                    subprocess.run([CLI, *words, name], input=b"S1: 1\nS2: 1\nS3: 1\n", stdout=log, stderr=log, check=True)
                log.write("after\n")
            self.assertRegex(Path("log").read_text(), r"(?s)^before\n\{.*\ncluster .*after\n$")

    def test_a_client_sets_and_gets_whole_values(self) -> None:
        _, address = self.serve()
        for typed, value in (("/var/lib", "/var/lib"), (' "a"', "a"), ("C:\\new", "C:\\new"), ("é" * 99, "é" * 99),
                             ('"a \\"b\\"\\n"', 'a "b"\n')):
            answer = run("client", address, lines=f"put p {typed}\nget p\n").stdout.splitlines()[1]
            self.assertEqual(json.loads(re.findall(r': (".*") \(', answer)[0]), value)
        for text, right in ("put p two words", 'put p "two words"'), ("set q 2", "put q 2"):
            self.assertIn(f"changes no value. Write: {right}", run("client", address, lines=text).stderr)

    def test_a_client_beyond_the_limit_is_told(self) -> None:
        _, address = self.serve()
        for client in [self.start("client", address) for _ in range(32)]:
            self.assertIn("committed", ask(client, "x"))
        refused = run("client", address, "x")
        self.assertEqual(refused.returncode, 4)
        self.assertIn("at most 32 clients", refused.stderr)

    def test_a_deleted_ledger_gets_the_rows_before_a_snapshot(self) -> None:
        program, address = self.serve()
        ask(program, "set compactAfter=2")
        sent = [f"c{number}" for number in range(9)]
        run("client", address, lines="\n".join(sent))
        record = Path("d/run.flotilla")
        size = record.stat().st_size
        wait_until(lambda: record.stat().st_size > size)  # serve forgets what it has recorded
        wait_until(lambda: commands_in(shutil.copy("d/leader_logs.db", "copy.db")) == sent)
        os.remove("d/leader_logs.db")
        run("client", address, "last")
        self.assertEqual(commands_in("d/leader_logs.db"), [*sent, "last"])
        self.assertIn("leader_logs.db was deleted", program.communicate("end\n")[1])

    def test_a_run_tells_only_of_rows_that_are_written(self) -> None:
        Path("busy.flotilla").write_text("cluster 1\nrun 1s\n" + 'propose S1 "x"\nrun 1s\n' * 3000)
        program = self.start("run", "busy.flotilla", "--data", "d", "--durability", "os")
        assert program.stdout
        program.stdout.readline()  # it cannot end before the rest is read
        with contextlib.closing(sqlite3.connect("d/leader_logs.db", timeout=60)) as other:
            other.execute("BEGIN IMMEDIATE")
            rows = other.execute("SELECT count(*) FROM commits").fetchone()[0]
            said = program.stdout.read()
        self.assertEqual(program.wait(), 4)
        told = re.findall(r"S1 (.*) entry (\d+) to leader_logs", said)
        self.assertEqual(told[-2:], [("writes", str(rows)), ("cannot write", str(rows + 1))])

    def test_serve_checks_its_files_every_second(self) -> None:
        program, _ = self.serve()
        assert program.stderr
        ask(program, "run 1s")  # a commit would check the ledger too
        waits = []
        for _ in range(3):  # the first one begins at any time, and a busy machine may delay another
            os.remove("d/leader_logs.db")
            begun = time.monotonic()
            self.assertIn("leader_logs.db was deleted", program.stderr.readline())
            waits.append(time.monotonic() - begun)
        self.assertLess(min(waits[1:]), 5)

    def test_a_copy_of_a_file_is_no_server(self) -> None:
        self.leave_run(1)
        for part in ("", "-mark"):
            shutil.copy("d/node-S1.db" + part, "d/node-S1_backup.db" + part)
        Path("d/node-notes.db").write_text("mine")
        for _ in ("with servers.txt", "without"):
            served = run("serve", "--data", "d", "--resume", lines="end\n")
            self.assertEqual((re.findall(r"(\S+) takes clients", served.stdout), served.stderr), (["S1", "S2", "S3"], ""))
            os.remove("d/servers.txt")
        self.assertEqual(Path("d/node-notes.db").read_text(), "mine")

    def test_a_ledger_edited_between_runs_is_repaired_in_place(self) -> None:
        sent = self.leave_run(3)
        with contextlib.closing(sqlite3.connect("d/leader_logs.db", isolation_level=None)) as tool:
            tool.executescript("UPDATE commits SET command = 'mine' WHERE log_index = 2; CREATE TABLE notes AS SELECT 1")
            self.assertRegex(resume().stderr, r"changed outside.*leader_logs.db.lost-1. The next leader adds")
            self.assertEqual([row[0] for row in tool.execute("SELECT command FROM commits")], ["", *sent, ""])
            self.assertEqual(tool.execute("SELECT * FROM notes").fetchall(), [(1,)])
        self.assertEqual(commands_in("d/leader_logs.db.lost-1"), ["mine", *sent[1:]])
        again = resume('expect ledger 3 "c1"\n')  # its leader is older than that of row 2
        self.assertEqual((again.returncode, again.stderr), (0, ""))

    def test_sound_rows_before_a_snapshot_stay_in_an_edited_ledger(self) -> None:
        sent = self.leave_run(30, "compactAfter=4")
        sql("d/leader_logs.db", "UPDATE commits SET command = 'mine' WHERE log_index IN (2, 31)")
        self.assertIn("a snapshot has replaced their entries: 1.", resume().stderr)
        self.assertEqual(commands_in("d/leader_logs.db"), sent[1:])
        os.remove("d/leader_logs.db")
        self.assertRegex(resume().stderr, r"was deleted.*a snapshot has replaced their entries: \d\d")

    def test_an_index_that_prevents_a_write_is_named(self) -> None:
        self.leave_run(1)
        sql("d/leader_logs.db", 'CREATE UNIQUE INDEX "my ""index""" ON commits(command); DELETE FROM commits WHERE log_index = 2')
        self.follow_way_out("d/leader_logs.db")
        sql("d/node-S1.db", "CREATE UNIQUE INDEX one ON log(log_index > 3) WHERE log_index > 3")
        self.follow_way_out("d/node-S1.db")

    def test_a_closed_ledger_is_read_where_nothing_can_be_written(self) -> None:
        public = tempfile.mkdtemp(dir="/tmp")  # only its owner can enter the home of the tests
        self.addCleanup(shutil.rmtree, public)
        os.chdir(public)
        sent = self.leave_run(1)
        self.assertNotEqual(run("serve", "--nodes", "2", "--data", "d", "--resume", lines="end\n").returncode, 0)
        self.addCleanup(os.chmod, "d", 0o700)
        os.chmod(".", 0o755)
        subprocess.run(["chmod", "-R", "a=rX", "d"], check=True)
        if os.geteuid() == 0:  # root may write everywhere
            os.seteuid(65534)
            self.addCleanup(os.seteuid, 0)
        self.assertEqual(commands_in("d/leader_logs.db"), sent)

    def test_a_reader_of_a_closed_ledger_does_not_stop_the_next_run(self) -> None:
        sent = self.leave_run(3)
        with contextlib.closing(sqlite3.connect("d/leader_logs.db")) as tool:
            cursor = tool.execute("SELECT * FROM commits")
            cursor.fetchone()
            done = resume('run until leader\npropose leader "more"\nrun 1s\n')
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertEqual(commands_in("d/leader_logs.db"), [*sent, "more"])

    def test_a_reader_that_holds_up_a_ledger_without_a_log_is_named(self) -> None:
        for edit in "", "UPDATE commits SET command = 'mine' WHERE log_index = 2":
            shutil.rmtree("d", ignore_errors=True)
            shutil.copytree(RELEASED / "d0e1840a/closed", "d")
            sql("d/leader_logs.db", edit)
            with contextlib.closing(sqlite3.connect("d/leader_logs.db")) as tool:
                cursor = tool.execute("SELECT * FROM commits")
                cursor.fetchone()
                done = resume()
                self.assertEqual(done.returncode, 4)
                self.assertIn("another program is reading it", done.stderr)
                cursor.close()
                self.assertEqual(resume().returncode, 0)
            self.assertEqual(commands_in("d/leader_logs.db"), ["first", "second"])

    def test_a_released_ledger_with_a_log_continues_under_a_reader(self) -> None:
        shutil.copytree(RELEASED / "9a375003/closed", "d")
        with contextlib.closing(sqlite3.connect("d/leader_logs.db")) as tool:
            cursor = tool.execute("SELECT * FROM commits")
            cursor.fetchone()
            done = resume('run until leader\npropose leader "more"\nrun 1s\n')
            self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(commands_in("d/leader_logs.db"), ["first", "second", "more"])

    def test_a_copy_of_an_open_folder_is_free(self) -> None:
        self.serve()
        shutil.copytree("d", "copy")
        self.assertNotIn("in use", run("serve", "--data", "copy", "--resume", lines="end\n").stderr)
        self.assertFalse(Path("copy/flotilla.lock").exists())
        self.assertIn("in use by another Flotilla", run("serve", "--data", "d", "--resume", lines="end\n").stderr)

    def test_a_full_disk_is_no_other_program(self) -> None:
        def fill_disk() -> None:
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))

        program, _ = self.serve()
        program.kill()
        program.wait()
        refused = subprocess.run([CLI, "serve", "--data", "d", "--resume"], input="end\n", capture_output=True,
                                 text=True, check=False, preexec_fn=fill_disk)
        self.assertIn("the disk is full", refused.stderr)

    def test_both_histories_of_a_released_folder_are_kept(self) -> None:
        for name, current, other in (("undone", ["put x good"], ["put x oops"]),
                                     ("two-histories", ["put x oops", "put y served"], ["put x good"])):
            shutil.copytree(RELEASED / "e075db13" / name, name)
            said = run("serve", "--data", name, "--resume", lines="run 1s\nend\n").stderr
            self.assertEqual(commands_in(name + "/leader_logs.db"), current)
            kept = re.findall(r"two histories.*kept in (.*)\.\n", said)[0]
            for folder, commands in ((kept, other), (name, current)):
                again = run("serve", "--data", folder, "--resume", lines="run 1s\nend\n")
                self.assertEqual(again.returncode, 0)
                self.assertRegex(again.stderr, r"\A(.*A new record begins\..*earlier-\d+\.\n)?\Z")
                self.assertEqual(commands_in(folder + "/leader_logs.db"), commands)


if __name__ == "__main__":
    unittest.main()
