"""Writes scenarios of what people try in the window: short commands, crashes, pauses and partitions."""

from __future__ import annotations

import random


def scenario(seed: int) -> str:
    dice = random.Random(seed)
    servers = [f"S{number + 1}" for number in range(dice.choice([3, 5, 5, 5, 7]))]
    lines = [f"cluster {len(servers)} seed={seed}", "client C1 retry=all", "run until leader"]
    down: set[str] = set()
    paused: set[str] = set()
    for number in range(1, 11):
        lines.append(f"run {dice.choice([3, 20, 100, 400, 400, 900])}ms")
        server = dice.choice(servers)
        side = dice.sample(servers, dice.randint(1, len(servers) // 2))
        rest = [one for one in servers if one not in side]
        move = dice.choice(["put", "put", "put", "get", "crash", "crash", "pause", "partition", "heal", "link", "loss"])
        if move in ("crash", "pause") and server in down:
            down.remove(server)
            lines.append(f"restart {server}")
        elif move == "pause" and server in paused:
            paused.remove(server)
            lines.append(f"resume {server}")
        elif move in ("crash", "pause"):
            paused.discard(server)
            (down if move == "crash" else paused).add(server)
            lines.append(f"{move} {server}")
        else:
            lines.append(
                {
                    "put": f"call C1 put x {number}",
                    "get": "call C1 get x",
                    "partition": f"partition {{{' '.join(side)}}} {{{' '.join(rest)}}}",
                    "heal": "heal",
                    "link": f"link {side[0]} {rest[0]} down",
                    "loss": f"net loss={dice.choice([0, 0.1, 0.3])}",
                }[move]
            )
    return "\n".join([*lines, "run 1s", ""])
