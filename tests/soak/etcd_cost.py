#!/usr/bin/env python3
"""Measures writes to three etcd members, with and without Flotilla between them, in turns.

Usage: etcd_cost.py FLOTILLA_CLI"""

import http.client
import json
import re
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROUNDS = 3
WRITES = 100
CLIENTS = 16
BODY = json.dumps({"key": b64encode(b"key").decode(), "value": b64encode(b"v" * 100).decode()})
SCENARIO = "cluster 3\nrun until leader within 60s\nrun 600s\n"


def free_ports(count: int) -> list[int]:
    """Returns ports of 127.0.0.1 that nobody uses."""
    holders = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [holder.getsockname()[1] for holder in holders]
    for holder in holders:
        holder.close()
    return ports


def start_plain(folder: Path) -> tuple[list[subprocess.Popen], list[int]]:
    """Starts three members that talk to each other directly."""
    clients, peers = free_ports(3), free_ports(3)
    cluster = ",".join(f"S{i}=http://127.0.0.1:{port}" for i, port in enumerate(peers))
    members = []
    for i in range(3):
        client, peer = f"http://127.0.0.1:{clients[i]}", f"http://127.0.0.1:{peers[i]}"
        command = ["etcd", "--name", f"S{i}", "--data-dir", str(folder / f"S{i}"), "--initial-cluster", cluster]
        command += ["--listen-client-urls", client, "--advertise-client-urls", client]
        command += ["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer]
        members.append(subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
    return members, clients


def start_with_flotilla(cli: str, folder: Path) -> tuple[list[subprocess.Popen], list[int]]:
    """Starts three members with Flotilla between them."""
    scenario = folder / "cost.flotilla"
    scenario.write_text(SCENARIO, encoding="utf-8")
    run = subprocess.Popen([cli, "etcd", str(scenario)], stdout=subprocess.PIPE, text=True)
    line = next(line for line in run.stdout if "http://" in line)
    with open(folder / "events.txt", "w", encoding="utf-8") as events:
        subprocess.Popen(["cat"], stdin=run.stdout, stdout=events)
    return [run], [int(port) for port in re.findall(r"http://127\.0\.0\.1:(\d+)", line)]


def write(port: int, count: int) -> list[float]:
    """Writes one value after another, and returns the milliseconds that each took."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    times = []
    for _ in range(count):
        begin = time.perf_counter()
        connection.request("POST", "/v3/kv/put", BODY)
        reply = connection.getresponse()
        reply.read()
        if reply.status == 200:
            times.append((time.perf_counter() - begin) * 1000)
    return times


def leader_of(ports: list[int]) -> int:
    """Returns the port of the leader, once there is one."""
    end = time.monotonic() + 60
    while time.monotonic() < end:
        for port in ports:
            try:
                connection = http.client.HTTPConnection("127.0.0.1", port, timeout=5)
                connection.request("GET", "/debug/vars")
                if b'"StateLeader"' in connection.getresponse().read():
                    return port
            except OSError:
                pass
        time.sleep(0.2)
    sys.exit("there is no leader")


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # which ends the members too
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        clusters = {"direct": start_plain(folder), "with Flotilla": start_with_flotilla(sys.argv[1], folder)}
        try:
            alone: dict[str, list[float]] = {kind: [] for kind in clusters}
            rates: dict[str, list[float]] = {kind: [] for kind in clusters}
            for _ in range(ROUNDS):
                for kind, (_, ports) in clusters.items():
                    port = leader_of(ports)
                    write(port, 20)
                    alone[kind] += write(port, WRITES)
                    begin = time.perf_counter()
                    with ThreadPoolExecutor(CLIENTS) as clients:
                        done = sum(len(times) for times in clients.map(write, [port] * CLIENTS, [WRITES] * CLIENTS))
                    rates[kind].append(done / (time.perf_counter() - begin))
            for kind in clusters:
                print(f"{kind}: a write takes {statistics.median(alone[kind]):.1f} ms; "
                      f"{CLIENTS} clients write {statistics.median(rates[kind]):.0f} values per second")
        finally:
            for members, _ in clusters.values():
                for member in members:
                    member.send_signal(signal.SIGKILL)
                    member.wait()


if __name__ == "__main__":
    main()
