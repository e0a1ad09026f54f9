#!/usr/bin/env python3
"""Prints the time and the peak memory of runs with a large snapshot, on both engines.

A client writes values of 60,000 bytes while S3 is down. S1 and S2 take a snapshot, and S3 gets it from the leader.

Usage: snapshot.py FLOTILLA_CLI [MEGABYTES ..]"""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

VALUE_BYTES = 60_000


def lines_of(megabytes: int) -> Iterator[str]:
    values = megabytes * 1_000_000 // VALUE_BYTES
    yield from ["cluster S1 S2 S3 chunk=65536", "client C1", "timeout S1", "run until committed 1", "crash S3"]
    for number in range(values):
        yield f"call C1 put k{number} " + f"{number:06}" * (VALUE_BYTES // 6)
        yield "run until client C1 done"
    yield from ["run 200ms", "compact S1", "compact S2", "restart S3", f"run until S3 snapshot={values + 1}", "end"]


def measure(command: list[str], commands: Path) -> str:
    began = time.monotonic()
    with commands.open("rb") as typed, subprocess.Popen(command, stdin=typed, stdout=subprocess.PIPE) as program:
        assert program.stdout
        answers = program.stdout.read()
        _, status, usage = os.wait4(program.pid, 0)
    if status != 0 or b'"ok":false' in answers:
        sys.exit(f"{' '.join(command)} failed: {answers[-300:]!r}")
    return f"{time.monotonic() - began:.1f} s, {usage.ru_maxrss / 1000:.0f} MB"


def main(cli: str, sizes: list[int]) -> None:
    for megabytes in sizes:
        with tempfile.TemporaryDirectory() as folder:
            commands = Path(folder, "commands")
            with commands.open("w", encoding="utf-8") as file:
                file.writelines(line + "\n" for line in lines_of(megabytes))
            simulated = measure([cli, "drive", "--engine", "pure"], commands)
            real = measure([cli, "drive", "--durability", "os", "--data", f"{folder}/data"], commands)
            print(f"snapshot of {megabytes} MB: simulated {simulated}; real servers {real}")


if __name__ == "__main__":
    main(sys.argv[1], [int(size) for size in sys.argv[2:]] or [10, 100])
