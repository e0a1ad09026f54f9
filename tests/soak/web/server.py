"""Programs that say where they listen, and the page's own server."""

from __future__ import annotations

import contextlib
import pathlib
import re
import subprocess
from collections.abc import Iterator

SERVE = pathlib.Path(__file__).resolve().parents[3] / "packaging/web/serve.py"


def read_address(process: subprocess.Popen[str], pattern: str) -> str:
    """Returns what a starting program says of the address where it listens."""
    assert process.stdout
    for line in process.stdout:
        if found := re.search(pattern, line):
            return found[1]
    raise RuntimeError(f"{process.args!r} has ended with {process.wait()}")


@contextlib.contextmanager
def served(folder: pathlib.Path) -> Iterator[str]:
    """Serves a folder on this machine alone; gives its address."""
    with subprocess.Popen([SERVE, "--port", "0", folder], stdout=subprocess.PIPE, text=True) as server:
        try:
            yield read_address(server, r"(http://\S+)")
        finally:
            server.terminate()
