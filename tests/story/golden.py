#!/usr/bin/env python3
"""Compares the stories of tests/golden/story with their texts, and has the referee judge them.

Usage: golden.py FLOTILLA_CLI. session/tst_captions writes the texts.
"""

from __future__ import annotations

import copy
import functools
import os
import re
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path
from typing import Any

from ordinary import scenario
from referee import judge, lines_of
from traced_cluster import Json

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "tests/golden/story"
NAMES = sorted(path.stem for path in FOLDER.glob("*.flotilla"))


def run(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.argv[1], "run", *arguments], capture_output=True, encoding="utf-8", check=False)


@functools.cache
def output(name: str, *options: str) -> str:
    done = run(FOLDER / f"{name}.flotilla", "--engine", "pure", *options)
    assert done.returncode in (0, 3), done.stderr
    return done.stdout


def story(name: str) -> list[Json]:
    return lines_of(output(name, "--story", "--json"))


def faults(name: str, steps: list[Json]) -> list[str]:
    return judge(lines_of(output(name, "--trace", "-")), steps).faults


def facts(steps: list[Json], kind: str) -> list[Json]:
    return [fact for step in steps for fact in step["facts"] if fact["kind"] == kind]


class Stories(unittest.TestCase):
    maxDiff = None

    def test_a_terminal_has_eighty_characters_and_json_forty(self) -> None:
        command = "Transfer from the savings account 900 dollars to the landlord before next Monday"
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "long.flotilla")
            file.write_text(f'cluster 3\nclient C1\nat 1s\nsubmit C1 "{command}"\nat 2s\n', "utf-8")
            for options in ([], ["--story"]):
                told = run(file, "--engine", "pure", *options).stdout
                self.assertIn(f'sends "{command}"', told)
                self.assertNotIn("…", told)
            self.assertIn("Transfer from the savin… next Monday", run(file, "--engine", "pure", "--story", "--json").stdout)

    def test_each_has_its_text_and_is_true(self) -> None:
        for name in NAMES:
            with self.subTest(name):
                text = FOLDER / f"{name}.txt"
                self.assertEqual(output(name, "--story"), text.read_text("utf-8"))
                self.assertEqual(faults(name, story(name)), [])

    def test_a_wait_is_named_in_a_queue_of_any_length(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file, trace = Path(folder, "many.flotilla"), Path(folder, "many.ndjson")
            calls = "".join(f"call C1 put x {n}\n" for n in range(150))
            file.write_text(f"cluster 3\nclient C1\nat 1s\n{calls}at 20s\ncall C1 put y 1\nat 21s\n")
            told = run(file, "--engine", "pure", "--story", "--trace", trace).stdout
            self.assertEqual(run(trace, "--story").stdout, told)
        self.assertRegex(told, r"answer to x=149.* after [56]\.\d+ s in the queue")
        self.assertRegex(told, r"answer to y=1\. That took \d+ ms\.")

    def test_a_trace_of_etcd_has_its_text(self) -> None:
        self.assertEqual(run(FOLDER / "etcd.ndjson", "--story").stdout, (FOLDER / "etcd.txt").read_text("utf-8"))

    def test_every_kind_of_fact_and_every_reason_has_a_story(self) -> None:
        header = "".join(path.read_text("utf-8") for path in (ROOT / "src/model/story").glob("*_facts.h"))
        of_other_programs = {"unknown", "unconfirmed", "reply"}
        for struct in header.split("kName = ")[1:]:
            kind, *words = re.findall(r'"(\w+)"', struct.split("static void fields")[0])
            seen = {str(value) for name in NAMES for fact in facts(story(name), kind) for value in fact.values()}
            with self.subTest(kind):
                unseen = {kind, *words} - seen - of_other_programs
                self.assertEqual(unseen, {"silence"} if kind == "health" else set())

    def test_every_phrase_is_in_a_text(self) -> None:
        source = "".join(path.read_text("utf-8") for path in (ROOT / "src/explain/telling").glob("*.cpp"))
        literals = re.findall(r'phrase\(\s*"News",((?:\s*"(?:[^"\\]|\\.)*")+)', source)
        phrases = {"".join(re.findall(r'"((?:[^"\\]|\\.)*)"', literal)) for literal in literals}
        texts = "".join(path.read_text("utf-8") for path in FOLDER.glob("*.txt"))

        def is_told(phrase: str) -> bool:
            pattern = re.sub(r"%\d", lambda _: r"(?:[^.\n]|\.\S)+", re.escape(phrase))
            return re.search(pattern.removeprefix(r"(?:[^.\n]|\.\S)+"), texts, re.IGNORECASE) is not None

        self.assertGreater(len(phrases), 200)
        self.assertEqual(sorted(phrase for phrase in phrases if not is_told(phrase)), [])

    def test_captions_of_ordinary_runs_are_short(self) -> None:
        lengths = []
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "ordinary.flotilla")
            for seed in range(1, 301):
                file.write_text(scenario(seed))
                done = run(file, "--engine", "pure", "--story", "--json")
                self.assertEqual(done.returncode, 0, done.stderr)
                lengths += [len(f"{step['title']} {step['detail']}".strip()) for step in lines_of(done.stdout)]
        lengths.sort()
        median, most = lengths[len(lengths) // 2], lengths[len(lengths) * 95 // 100]
        print(f"{len(lengths)} captions: median {median}, 95 of 100 up to {most}, longest {lengths[-1]}")
        self.assertLessEqual(median, 65)
        self.assertLessEqual(most, 100)

    def test_the_folds_of_ordinary_runs_are_true(self) -> None:
        """FLOTILLA_RUNS asks for more of them. They have long waits, loss, and every second one pre-vote."""
        causes: Counter[str] = Counter()
        with tempfile.TemporaryDirectory() as folder:
            file, trace = Path(folder, "ordinary.flotilla"), Path(folder, "ordinary.ndjson")
            for seed in range(1, int(os.environ.get("FLOTILLA_RUNS", "100")) + 1):
                file.write_text(scenario(seed).replace("\n", " preVote=on\n", seed % 2))
                steps = lines_of(run(file, "--engine", "pure", "--story", "--json", "--trace", trace).stdout)
                with self.subTest(seed):
                    self.assertEqual(judge(lines_of(trace.read_text("utf-8")), steps).faults, [])
                causes.update(fact["cause"] for fact in facts(steps, "stall") + facts(steps, "send"))
        print(dict(causes))
        self.assertLessEqual({"alone", "led", "noWinner", "silence"}, set(causes))

    def test_a_paused_server_is_no_part_of_the_majority_of_its_side(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "paused.flotilla")
            file.write_text("cluster 3\npartition {S1 S2} {S3}\npause S2\nrun 10ms\n")
            picture = subprocess.check_output(
                [sys.argv[1], "render", file, "--view", "stage", "--at", "end", "--out", "-"], encoding="utf-8"
            )
        self.assertIn("1 of 3 running: no majority", picture)

    def test_real_servers_tell_the_same(self) -> None:
        for name in "first-story", "repair", "joint-commit":
            real = run(FOLDER / f"{name}.flotilla", "--story", "--durability", "os")
            self.assertEqual(real.stdout, output(name, "--story"))

    def test_the_trace_of_each_shipped_run_tells_its_story(self) -> None:
        files = [*(ROOT / "resources").rglob("*.flotilla"), *FOLDER.glob("*.flotilla")]
        with tempfile.TemporaryDirectory() as folder:
            trace = Path(folder, "run.ndjson")
            for file in files:
                if "puzzles" in file.parts or "engine etcd" in file.read_text("utf-8"):
                    continue
                with self.subTest(file.name):
                    played = run(file, "--engine", "pure", "--story", "--trace", trace)
                    self.assertIn(played.returncode, (0, 3), played.stderr)
                    self.assertEqual(run(trace, "--story").stdout, played.stdout)
                    if file.parent.name == "lessons":
                        self.assertNotIn(" You ", played.stdout)

    def test_an_unreadable_option_in_a_trace_does_not_count_as_unchanged(self) -> None:
        name = "repeated-settings"
        edited = output(name, "--trace", "-").replace("delay=5ms", "delay=5")
        with tempfile.TemporaryDirectory() as folder:
            trace = Path(folder, "run.ndjson")
            trace.write_text(edited, "utf-8")
            told = run(trace, "--story").stdout
        # One action of each kind has no delay, and still changes nothing.
        self.assertEqual(told.count("The disk settings stay as they are."), 1)
        self.assertEqual(told.count("The network settings stay as they are."), 1)

    def test_the_referee_finds_planted_faults(self) -> None:
        def plant(name: str, kind: str, /, **keys: Any) -> str:
            steps = copy.deepcopy(story(name))
            facts(steps, kind)[-1].update(keys)
            return " ".join(faults(name, steps))

        self.assertIn("false index", plant("older-term", "commit", index=2))
        self.assertIn("false reason", plant("no-majority", "notElected", reason="split"))
        self.assertIn("false cause", plant("pre-vote-holds", "stall", cause="noWinner"))
        self.assertIn("false cause", plant("slow-votes", "stall", cause="split"))
        self.assertIn("false cause", plant("answers-lost", "send", cause="noLeader"))
        self.assertIn("false waited", plant("paused-leader", "elected", waited=15000))
        self.assertIn("missing: delete", plant("repair", "delete", kind="store"))
        self.assertIn("false committed", plant("answers-lost", "stall", committed=False))
        self.assertIn("uncertain", plant("majority-despite-delays", "outlook", state="uncertain"))
        self.assertIn("false uncommittedFrom", plant("snapshot-replaces-entries", "install", uncommittedFrom=1))
        self.assertIn("false saving", plant("snapshot-being-saved", "install", saving=False))
        self.assertIn("false saving", plant("vote-never-sent", "vote", saving=False))
        self.assertIn("false unsent", plant("vote-never-sent", "forget", unsent=False))
        self.assertIn("false reason", plant("unsent-votes-do-not-count", "notElected", reason="outvoted"))
        self.assertIn("false behind", plant("snapshot-in-chunks", "giveUp", behind=False))

    def test_the_referee_finds_planted_sentences(self) -> None:
        for name, right, wrong in (
            ("one-late-message", "one AppendEntries from S1 to S2 by", "messages by"),
            ("one-late-message", "one AppendEntries from S1 to S2 by", "one AppendEntries from S1 to S3 by"),
            ("one-late-message", "duplicates one AppendEntries", "duplicates 2 messages"),
            ("split-beside-a-blocked-voter", "The votes of term 2 were split", "In term 2, S1 did not save in time"),
            ("split-beside-a-blocked-voter", "votes of term 2 were split", "votes of term 1 were split"),
            ("leader-saves-last", "S1 is still saving its own copy", "S1 waits for confirmations"),
            ("leader-saves-last", ", without the leader's copy", ""),
        ):
            with self.subTest(wrong):
                steps = lines_of(output(name, "--story", "--json").replace(right, wrong))
                self.assertIn("refuted", " ".join(faults(name, steps)))

    def test_a_text_that_looks_like_a_call_is_told_as_text(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "text.flotilla")
            file.write_text(
                'cluster 3\nclient C1\nrun 1s\ncall C1 put x 1\nrun 1s\nsubmit C1 "x=2"\nrun 1s\n'
                'submit C1 "hello"\nrun 1s\npropose leader "put x 3"\n'
            )
            done = run(file, "--engine", "pure", "--story")
            advice = '"x=2" is stored as text and changes no value. Write: put x 2'
            for words in " x=1 is committed", ' "x=2" is committed', advice:
                self.assertIn(words, done.stdout)
            self.assertEqual(done.stdout.count("no value"), 1)
            first, second = done.stderr.splitlines()[:2]
            self.assertIn(advice, first)
            self.assertIn("without a client. Write: call C1 put x 3", second)

    def test_a_measure_that_is_met_at_once_warns(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "failover.flotilla")
            for condition, warns in ("leader", True), ("new leader", False):
                file.write_text(f"cluster 5\nrun 1s\nisolate leader\nmeasure failover until {condition}\n")
                for options in ("--engine", "pure"), ("--seeds", "1..5"):
                    done = run(file, *options)
                    self.assertEqual((done.returncode, "met at once" in done.stderr), (0, warns))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
