#!/usr/bin/env python3
"""With default settings, the command line keeps what was stored, and keeps other users out.

Usage: safe_defaults.py FLOTILLA_CLI"""

import os
import resource
import shutil
import socket
import stat
import subprocess
import unittest
from pathlib import Path
from unittest import mock

from serve_case import CLI, PATIENCE, InFolder, call, stored

ASSIGNMENT = Path(__file__).resolve().parents[1] / "released/bf5bebe/class/own.assignment"


def played(lines: str, *options: str) -> "subprocess.CompletedProcess[str]":
    Path("s.flotilla").write_text(lines, encoding="utf-8")
    return call("run", "s.flotilla", "--quiet", *options)


class OneRaft(InFolder):
    STARVED = "client C1\ntimeout S1\nrun 100ms\npartition {S1 S2}\ncall C1 put city Lisbon\nrun until client C1 done within 5s\n"
    REMOVED = "timeout S1\nrun until committed 1\nreconfig S1 voters=S1,S2\nrun 10s\nexpect S1 state=Leader term=1\n"
    HEADING = "# A recorded run: playing it gives the same trace, byte for byte.\n"

    def test_a_scenario_and_drive_have_the_corrections_except_under_the_heading_of_a_saved_run(self) -> None:
        for lines in "cluster 5\n" + self.STARVED, "cluster 3\n" + self.REMOVED:
            for heading in "", self.HEADING:
                self.assertEqual(played(heading + lines).returncode, 1 if heading else 0)
                self.assertEqual('"ok":false' in call("drive", lines=heading + lines).stdout, bool(heading))

    def test_a_recorded_run_names_all_three(self) -> None:
        call("serve", "--data", "d", lines="client A retry=next\nclient B\nclient D retry=all\nquit\n")
        journal = Path("d/run.flotilla").read_text(encoding="utf-8")
        for words in "snapshotCatchUp=on quietWhenRemoved=on", "client A retry=next", "client B retry=twice", "client D retry=all":
            self.assertIn(words, journal)

    def test_a_client_that_is_added_by_hand_to_a_new_saved_run_has_the_default(self) -> None:
        call("serve", "--data", "d", lines="quit\n")
        heading = Path("d/run.flotilla").read_text(encoding="utf-8").splitlines(keepends=True)[0]
        self.assertEqual(played(heading + "cluster 5\n" + self.STARVED).returncode, 0)

    def test_a_stored_server_keeps_a_name_that_looks_like_a_count(self) -> None:
        played(self.HEADING + "cluster 3 voters=3\ndisk 3 delay=7ms\nrun 1s\n", "--data", "d")
        done = call("serve", "--data", "d", "--resume", lines="send hello\ncrash 3\nquit\n")
        self.assertEqual((done.returncode, stored()), (0, ["hello"]), done.stderr)
        self.assertIn("disk 3 delay=7ms", Path("d/disks.txt").read_text(encoding="utf-8"))

    def test_sheet_refuses_a_lesson_that_fails_alone_unless_it_has_the_old_heading(self) -> None:
        lesson = 'cluster 3\nsay "One."\nask "A leader?" whether leader\ncrash 3\nsay "Done."\n'
        for heading, code in ("", 2), (self.HEADING, 0):
            Path("a.txt").write_text(f'assignment "A"\nlesson\n{heading}{lesson}end\n', encoding="utf-8")
            done = call("sheet", "a.txt")
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertEqual("a.txt:6:" in done.stderr and self.HEADING in done.stderr, not heading)


class Resume(InFolder):
    FIRST = "cluster Oslo Rome Bern preVote=on\nrun until leader\nset electionTimeout=2s..4s\nset Rome heartbeat=20\n"

    def resumed(self, lines: str = "cluster Oslo Rome Bern\n") -> tuple[str, str]:
        """Returns what the resumed run says, and the options that it stores in turn."""
        done = played(lines + "run 1ms\n", "--data", "d", "--resume")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr, Path("d/options.txt").read_text(encoding="utf-8")

    def test_options_are_kept_and_named(self) -> None:
        played(self.FIRST, "--data", "d")
        for _ in range(2):
            self.assertIn("electionTimeout=2000ms..4000ms preVote=on, Rome heartbeat=20ms.", self.resumed()[0])
        done = call("serve", "--data", "d", "--resume", lines="run 1500ms\nexpect leaders 0\nquit\n")
        self.assertNotIn('"ok":false', done.stdout)
        self.assertIn("keeps its options", done.stderr)

    def test_a_scenarios_own_options_win_even_with_their_default_values(self) -> None:
        played(self.FIRST, "--data", "d")
        said, options = self.resumed("cluster Oslo Rome Bern preVote=off heartbeat=50\n")
        self.assertIn("keeps its options: electionTimeout=2000ms..4000ms.", said)
        self.assertNotRegex(options, "preVote=on|heartbeat=20")

    def test_the_whole_network_is_kept_and_named_but_links_heal(self) -> None:
        played(self.FIRST + "net delay=20ms loss=0.1\nnet Oslo Rome dup=1\nisolate Oslo\nnet manual\n", "--data", "d")
        for _ in range(2):
            said, options = self.resumed("cluster Oslo Rome Bern\nrun until leader within 60s\n")
            self.assertIn(", net delay=20ms..20ms loss=0.1.", said)
            self.assertTrue(options.endswith("\nnet delay=20ms..20ms loss=0.1\n"), options)
        said, options = self.resumed("cluster Oslo Rome Bern\nnet loss=0\n")
        self.assertIn(", net delay=20ms..20ms.", said)
        self.assertNotIn("loss", options)
        self.assertEqual(list(Path("d").glob("*.lost-*")), [])

    def test_a_users_own_text_in_a_file_of_settings_is_kept(self) -> None:
        played(self.FIRST, "--data", "d")
        mine = "# My plan for Monday\ncluster Oslo Rome Bern heartbeat=30\nrun 1s\n"
        for name in "options.txt", "disks.txt", "servers.txt":
            Path("d", name).write_text(mine, encoding="utf-8")
        self.assertIn("kept as options.txt.lost-1", self.resumed()[0])
        self.assertEqual([copy.read_text(encoding="utf-8") for copy in Path("d").glob("*.txt.lost-*")], [mine] * 3)

    def test_rules_and_checks_are_on_again(self) -> None:
        played("cluster Oslo Rome Bern noop=off invariants=off\nrun until leader\nset Bern rule.oneVote=off\n", "--data", "d")
        said, options = self.resumed()
        self.assertIn("On again: rule.oneVote, rule.noop, invariants.", said)
        self.assertNotRegex(options, r"(noop|invariants|oneVote)=off")

    def test_a_lease_goes_with_the_check_that_it_needs(self) -> None:
        played("cluster Oslo Rome Bern read=lease checkQuorum=on\nrun until leader\n", "--data", "d")
        self.assertNotIn("read=lease", self.resumed("cluster Oslo Rome Bern checkQuorum=off\n")[1])

    def test_without_a_usable_file_the_defaults_apply(self) -> None:
        played(self.FIRST, "--data", "d")
        Path("d/options.txt").write_text("cluster Oslo heartbeat=", encoding="utf-8")
        self.assertIn("options.txt is damaged", self.resumed()[0])
        self.assertEqual(Path("d/options.txt.lost-1").read_text(encoding="utf-8"), "cluster Oslo heartbeat=")
        Path("d/options.txt").unlink()
        said, options = self.resumed()
        self.assertEqual((said, "150ms..300ms" in options, "quietWhenRemoved=on" in options), ("", True, True))


class FirstStart(InFolder):
    def test_a_folder_with_anything_stored_does_not_start_again(self) -> None:
        def vote_without_commit() -> None:
            played("cluster 3 noop=off\nrun until leader\n", "--data", "d")
            for name in "servers.txt", "leader_logs.db", "leader_logs.db-mark":
                Path("d", name).unlink()

        def blank_with(name: str, content: bytes) -> None:
            played("cluster 3\n", "--data", "d")
            Path("d", name).write_bytes(content)

        for prepare in (vote_without_commit, lambda: call("serve", "--data", "d", "--speed", "0.001", lines="crash S1\nend\n"),
                        lambda: blank_with("node-S2.db", b"damaged" * 999), lambda: blank_with("notes.txt", b"mine"),
                        lambda: blank_with("run.flotilla", b"cluster 3\n")):
            prepare()
            before = {file.name: file.read_bytes() for file in Path("d").iterdir() if not file.name.endswith(("-wal", "-shm"))}
            self.assertIn("is not empty", call("serve", "--data", "d", lines="quit\n").stderr)
            self.assertEqual({name: Path("d", name).read_bytes() for name in before}, before)
            shutil.rmtree("d")


class Explore(InFolder):
    def test_only_a_file_that_nobody_has_edited_is_replaced(self) -> None:
        for name, options in ("shortest", ["--shortest"]), ("found-1-calm", []):
            file = Path(name + ".flotilla")
            for rule in "oneVote", "upToDate":
                self.assertIn(f"written: {file}", call("explore", "--rule", rule + "=off", *options).stdout)
            self.assertEqual(call("run", str(file), "--quiet").returncode, 3)
            for edited in file.read_text(encoding="utf-8") + "run 1s\n", "# my notes\n" + file.read_text(encoding="utf-8"):
                file.write_text(edited, encoding="utf-8")
                done = call("explore", "--rule", "oneVote=off", *options)
                self.assertIn(f"written: {name}-2.flotilla", done.stdout)
                self.assertEqual((file.read_text(encoding="utf-8"), str(file) in done.stderr), (edited, True))
            call("explore", "--rule", "oneVote=off", "--out", str(file), *options)
            self.assertNotIn("my notes", file.read_text(encoding="utf-8"))


class UnnamedOutput(InFolder):
    def test_sheet_keeps_a_copy_of_a_foreign_or_edited_file_that_the_user_has_not_named(self) -> None:
        shutil.copy(ASSIGNMENT, "a")
        for name in "a.pdf", "a-key.pdf", "sheet.pdf":
            Path(name).write_bytes(b"mine")
        self.assertIn("a copy is kept as a-key.earlier-1.pdf", call("sheet", "a", "--out", "a.pdf").stderr)
        self.assertNotIn("copy", call("sheet", "a", "--out", "a.pdf", "--student", "Ada").stderr)
        annotated = Path("a-key.pdf").read_bytes() + b"% a note\n"
        Path("a-key.pdf").write_bytes(annotated)
        call("sheet", "a", "--out", "a.pdf")
        call("sheet", "a")
        self.assertEqual({file.name: file.read_bytes() for file in Path().glob("*earlier*")},
                         {"a-key.earlier-1.pdf": b"mine", "a-key.earlier-2.pdf": annotated, "sheet.earlier-1.pdf": b"mine"})

    def test_recorder_keeps_a_copy_of_an_edited_recorder_that_no_compiler_reads(self) -> None:
        for language, name in ("go", "flotilla.go"), ("cpp", "flotilla_recorder.h"), ("python", "flotilla_recorder.py"):
            self.assertEqual(call("recorder", language).stderr + call("recorder", language).stderr, "")
            fresh = Path(name).read_bytes()
            Path(name).write_bytes(b"\n" + fresh)
            self.assertIn(f"{name}.earlier-1", call("recorder", language).stderr)
            self.assertEqual((Path(name).read_bytes(), Path(name + ".earlier-1").read_bytes()), (fresh, b"\n" + fresh))


class ClientKeys(InFolder):
    def become(self, user: str) -> Path:
        """Gives the programs another home. Returns that user's key file."""
        patch = mock.patch.dict(os.environ, XDG_DATA_HOME=os.path.abspath(user))
        patch.start()
        self.addCleanup(patch.stop)
        return Path(user, "Flotilla", "client.key").absolute()

    def test_only_the_user_of_serve_gets_in(self) -> None:
        key = self.become("ada")
        program, address = self.background("--speed", "20")
        self.assertEqual(call("client", address, "put pin 4711").returncode, 0)
        self.assertEqual((stat.S_IMODE(key.stat().st_mode), list(key.parent.iterdir())), (0o600, [key]))
        other = self.become("bob")
        for _ in "without a key", "with his own":
            done = call("client", address, "get pin")
            self.assertEqual((done.returncode, done.stdout), (4, ""))
            self.assertRegex(done.stderr, f"refuses this client: .*{other}.*--key FILE")
            call("serve", lines="quit\n")
        self.assertIn("4711", call("client", "--key", str(key), address, "get pin").stdout)
        self.assertIn(f"--key {key}", program.communicate("quit\n", PATIENCE)[1])

    def test_a_named_file_shares_a_cluster(self) -> None:
        self.become("ada")
        _, address = self.background("--speed", "20", "--key", "class.key")
        self.assertEqual(call("client", address, "mine").returncode, 4)
        Path("copy.key").touch(0o644)
        for encoding in "utf-8", "utf-8-sig", "utf-16", "utf-32":
            Path("copy.key").write_text(Path("class.key").read_text(encoding="utf-8").upper(), encoding=encoding, newline="\r\n")
            self.assertEqual((call("client", address, encoding, "--key=copy.key").returncode, stored()[-1:]), (0, [encoding]))
        Path("copy.key").write_text("secret\n", encoding="utf-8")
        for name, cause in ("copy.key", "64 hexadecimal digits"), ("none.key", "does not exist"):
            done = call("client", address, "--key", name, "x")
            self.assertEqual((done.returncode, name in done.stderr, cause in done.stderr), (2, True, True))

    def test_without_a_key_the_ports_stay_closed_and_all_else_runs(self) -> None:
        Path("file").touch()
        exposed = self.become("ada")
        call("serve", lines="quit\n")
        exposed.chmod(0o644)
        for user, cause in ("ada", "can be read by other users"), ("file", "cannot be created"):
            key = self.become(user)
            done = call("serve", lines="send hello\nquit\n")
            self.assertEqual((done.returncode, "takes clients" in done.stdout, '"answered":true' in done.stdout), (0, False, True))
            self.assertIn(f"stay closed, because the key file {key} {cause}", done.stderr)
            done = call("serve", "--port", "47311", lines="send hello\nquit\n")
            self.assertEqual((done.returncode, f"{key} {cause}" in done.stderr), (4, True))

    def test_the_advice_fits_the_cause_and_spares_a_named_file(self) -> None:
        Path("notes.txt").write_text("mine\n", encoding="utf-8")
        Path("open.key").write_text("0" * 64, encoding="utf-8")
        Path("open.key").chmod(0o666)
        for name, advice in ("notes.txt", "another file"), ("no/such.key", "another folder"), ("open.key", "chmod go-w"):
            done = call("serve", "--key", name, lines="quit\n")
            self.assertEqual((done.returncode, advice in done.stderr, "delete" in done.stderr.lower()), (4, True, False))
        self.become("notes.txt")
        self.assertRegex(call("serve", lines="quit\n").stderr, r"cannot be created \(its folder cannot be made\)\. (Set|Check)")

    def test_a_bad_key_or_a_busy_port_leaves_a_resumed_folder_as_it_was(self) -> None:
        call("serve", "--data", "d", lines="send a\nquit\n")

        def files() -> dict[Path, bytes]:
            return {file: file.read_bytes() for file in Path("d").rglob("*") if file.is_file()}

        before = files()
        with socket.create_server(("127.0.0.1", 0)) as other:
            for options in ["--key", "no/such.key"], ["--port", str(other.getsockname()[1] - 1)]:
                self.assertEqual(call("serve", "--data", "d", "--resume", *options, lines="quit\n").returncode, 4)
                self.assertEqual(files(), before)

    def test_connections_without_a_key_leave_enough_files_for_a_restart(self) -> None:
        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        if 0 <= hard < 2048:
            self.skipTest("needs 2,048 open files")
        resource.setrlimit(resource.RLIMIT_NOFILE, (2048, hard))
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, (soft, hard))
        program = subprocess.Popen(["sh", "-c", 'ulimit -n 1024; exec "$0" serve --nodes 15', CLI], stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.addCleanup(program.communicate, "quit\n", PATIENCE)
        assert program.stdout
        ports = [int(program.stdout.readline().split(":")[-1]) for _ in range(15)]
        self.ask(program, "crash S1")
        for port in ports * 100 + [ports[1]] * 300:
            self.addCleanup(socket.create_connection(("127.0.0.1", port)).close)
        for line in ["restart S1", "crash S1"] * 3:
            self.assertEqual(self.ask(program, line).get("error"), None)
        self.assertEqual(call("client", str(ports[1]), "hello").returncode, 0)

    def test_programs_that_start_together_get_one_key(self) -> None:
        self.become("ada")
        programs = [subprocess.Popen([CLI, "serve", "--nodes", "1", "--speed", "20"], stdin=subprocess.PIPE,
                                     stdout=subprocess.PIPE, text=True) for _ in range(6)]
        for program in programs:
            self.addCleanup(program.communicate, "quit\n", PATIENCE)
        for program in programs:
            assert program.stdout
            self.assertEqual(call("client", program.stdout.readline().split()[-1], "hello").returncode, 0)


if __name__ == "__main__":
    unittest.main()
