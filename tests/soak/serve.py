#!/usr/bin/env python3
"""Serves a cluster with compactAfter to a client that never stops. Memory and the servers' files have to be as small at
the end as after a twelfth of the time. For Linux.

Usage: serve.py FLOTILLA_CLI [SECONDS]"""

import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

KEYS = 100
MOST_GROWTH = 1.15


def sizes(pid: int, folder: Path) -> dict[str, int]:
    """Returns the kilobytes that the run takes."""
    def files(pattern: str) -> int:
        return sum(file.stat().st_size for file in folder.glob(pattern)) // 1024

    status = Path(f"/proc/{pid}/status").read_text(encoding="utf-8")
    return {"memory": int(re.findall(r"VmRSS:\s*(\d+)", status)[0]), "servers' files": files("node-*"),
            "run.flotilla": files("run.flotilla"), "leader_logs.db": files("leader_logs.db")}


def write_until(client: subprocess.Popen, end: float) -> int:
    """Sends one command after another, and returns their number."""
    count = 0
    while time.monotonic() < end:
        print(f"put key{count % KEYS} {count}", file=client.stdin, flush=True)
        if "ok" not in (reply := client.stdout.readline()):
            sys.exit(f"a command failed: {reply}")
        count += 1
    return count


def main() -> int:
    cli, seconds = sys.argv[1], float(sys.argv[2]) if len(sys.argv) > 2 else 3600
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    with tempfile.TemporaryDirectory() as name, subprocess.Popen([cli, "serve", "--data", name], **pipes) as serve:
        try:
            address = serve.stdout.readline().split()[-1]
            print("set compactAfter=100", file=serve.stdin, flush=True)
            begin, commands, seen = time.monotonic(), 0, []
            with subprocess.Popen([cli, "client", address], **pipes) as client:
                for part in range(1, 13):
                    commands += write_until(client, begin + seconds * part / 12)
                    seen.append(sizes(serve.pid, Path(name)))
                    print(f"{seconds * part / 12:.0f} s, {commands} commands, kB: {seen[-1]}", flush=True)
        finally:
            serve.terminate()
    grown = [what for what in ("memory", "servers' files") if seen[-1][what] > seen[0][what] * MOST_GROWTH]
    if grown:
        print(f"grown: {', '.join(grown)}")
    return 1 if grown else 0


if __name__ == "__main__":
    sys.exit(main())
