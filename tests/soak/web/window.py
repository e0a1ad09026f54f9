"""The program's window on its page."""

from __future__ import annotations

import json
from typing import Any

from browser import Browser

# find(): the first visible part of the window with this object name, and with this text if one is given.
HELPERS = """() => {
    window.find = (name, text = '') => JSON.parse(window.flotilla?.look?.() ?? '[]').find(part =>
        ['', part.name].includes(name) && part.width && ['', part.text, part.value].includes(text));
}"""


class Window:
    def __init__(self, browser: Browser, address: str) -> None:
        self.browser = browser
        self.address = address
        browser.prepare(HELPERS)

    def open(self, link: str = "", options: str = "") -> float:
        """Opens the page and returns the seconds from there to the window's first picture."""
        self.browser.open("about:blank")  # else only the ending of the address could differ
        self.browser.open(f"{self.address}?test={options}{link}")
        return float(self.browser.wait("window", "document.body.classList.contains('runs') && performance.now()")) / 1000

    def wait(self, name: str = "", text: str = "", condition: str = "true") -> dict[str, Any]:
        """Returns a visible part of the window as soon as it is there and a condition on it, 'part', is true."""
        found = f"[find({json.dumps(name)}, {json.dumps(text)})].find(part => part && {condition})"
        return dict(self.browser.wait(f"{name} {text!r}", found))

    def click(self, name: str, pointer: str = "mouse") -> None:
        """Clicks a part as soon as it is enabled and keeps its place. A new part is visible before it is laid out."""
        before = None
        while True:
            part = self.wait(name, condition="part.enabled")
            place = part["x"], part["y"]
            if place == before:
                return self.browser.click(*place, pointer)
            before = place
            self.browser.run("new Promise(requestAnimationFrame)")
