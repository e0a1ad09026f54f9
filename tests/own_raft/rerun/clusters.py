"""Records one cluster for each word of CLUSTERS. In a "wrong" cluster, a server's term decreases.
Then the program prints "ready", and reads the file INPUT, which may be a pipe."""

import os
from pathlib import Path

from flotilla_recorder import Watched


def record(is_wrong: bool) -> None:
    state = {"term": 0}
    locks = [Watched(), Watched()]
    locks[0].watch(0, 2, lambda: dict(state))
    locks[1].watch(1, 2, lambda: {"term": 0})
    for term in 2, 1 if is_wrong else 3:
        with locks[0]:
            state["term"] = term
    for lock in locks:
        lock.killed()


for word in os.environ["CLUSTERS"].split():
    record(word == "wrong")
print("ready", flush=True)
Path(os.environ["INPUT"]).read_bytes()
