"""Measures the page beside the desktop's simulation, in one run. Usage: figures.py [chromium|firefox ..]"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile

from browser import Browser
from page_test import DESKTOP, PAGE, SCREEN
from server import served
from window import Window, link_to_run

# `flotilla --measure` prints its figures to the console.
CATCH_FIGURES = """() => {
    const log = console.log;
    console.log = line => String(line).includes('framesPerSecond') ? window.figures = line : log(line);
}"""


def link_to(servers: int) -> str:
    """Returns the ending of a link to a new cluster."""
    return link_to_run(f"cluster {servers}\nclient C1\nclient C2\n")


def words(figures: str) -> str:
    found = json.loads(figures)
    return f"{found['framesPerSecond']:.0f} frames and {found['eventsPerSecond']:,.0f} simulated events per second"


def main(names: list[str]) -> None:
    first_visit = [file for file in PAGE.iterdir() if file.name != "zh-whole.ttf.pack"]
    print(f"first visit: {sum(file.stat().st_size for file in first_visit) / 1e6:.1f} MB")
    for servers in (5, 15):
        with tempfile.TemporaryDirectory() as home:
            command = [DESKTOP / "flotilla", "--simulated", "--measure", link_to(servers)]
            environment = {"PATH": os.environ["PATH"], "HOME": home, "QT_QPA_PLATFORM": "offscreen"}
            desktop = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
        print(f"desktop, {servers} servers: {words(desktop.stdout)}", flush=True)
        for name in names:
            with served(PAGE) as address, Browser(name) as browser:
                browser.resize(*SCREEN)
                browser.prepare(CATCH_FIGURES)
                seconds = Window(browser, address).open(link_to(servers), "--measure")
                figures = browser.wait("figures", "window.figures")
            print(f"{name}, {servers} servers: first picture after {seconds:.1f} s, {words(figures)}", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:] or ["chromium", "firefox"])
