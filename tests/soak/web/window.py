"""The program's window on its page."""

from __future__ import annotations

import base64
import json
import zlib
from typing import Any

from browser import CTRL, ENTER, Browser

LAYOUT_TURNS = 5  # of the event loop: a change passes through nested layouts one by one

# find(): the first visible part of the window with this object name, and with this text if one is given.
HELPERS = """() => {
    window.find = (name, text = '') => JSON.parse(window.flotilla?.look?.() ?? '[]').find(part =>
        ['', part.name].includes(name) && part.width && ['', part.text, part.value].includes(text));
}"""

# Stands in for the browser's dialogs: chooses a file with this name and text, and adds downloads to 'saved'.
FILE_DIALOGS = """((name, text) => {
    const addressOf = URL.createObjectURL;
    let offered;
    URL.createObjectURL = blob => addressOf(offered = blob);
    window.saved = [];
    addEventListener('click', event => {
        const {target} = event;
        if (target.type === 'file') {
            event.preventDefault();
            const chosen = new DataTransfer();
            chosen.items.add(new File([text], name));
            target.files = chosen.files;
            setTimeout(() => target.dispatchEvent(new Event('change')));
        } else if (target.download) {
            event.preventDefault();
            saved.push(offered);
        }
    }, true);
})"""


def link_to_run(scenario: str) -> str:
    """Returns the ending of a link that opens a scenario."""
    text = scenario.encode()
    return "#run=" + base64.urlsafe_b64encode(len(text).to_bytes(4, "big") + zlib.compress(text)).decode().rstrip("=")


def finding(name: str, text: str, condition: str) -> str:
    return f"[find({json.dumps(name)}, {json.dumps(text)})].find(part => part && {condition})"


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

    def reload(self) -> None:
        self.browser.reload()
        self.browser.wait("window", "document.body.classList.contains('runs')")

    def parts(self) -> list[dict[str, Any]]:
        """Returns all visible parts."""
        return list(json.loads(self.browser.run("flotilla.look()")))

    def forget(self) -> None:
        """Deletes the runs and settings of earlier visits, which the page would continue."""
        self.browser.open(f"{self.address}about.html")
        self.browser.run("new Promise(done => { indexedDB.deleteDatabase('flotilla').onsuccess = done; })")
        self.browser.run("localStorage.clear()")

    def wait(self, name: str = "", text: str = "", condition: str = "true") -> dict[str, Any]:
        """Returns a visible part of the window as soon as it is there and a condition on it, 'part', is true."""
        return dict(self.browser.wait(f"{name} {text!r}", finding(name, text, condition)))

    def settled(self, what: str, found: str) -> dict[str, Any]:
        """Returns the part that an expression finds once it keeps its place: it is visible before it is laid out."""
        before = None
        while True:
            part = dict(self.browser.wait(what, found))
            place = part["x"], part["y"]
            if place == before:
                return part
            before = place
            for _ in range(LAYOUT_TURNS):
                self.browser.run("new Promise(done => setTimeout(() => requestAnimationFrame(done)))")

    def click(self, name: str = "", text: str = "") -> None:
        """Clicks a part as soon as it is enabled."""
        part = self.settled(f"{name} {text!r}", finding(name, text, "part.enabled"))
        self.browser.click(part["x"], part["y"])

    def wait_for_words(self, words: str) -> None:
        """Waits until some part of the window has these words."""
        self.browser.wait(repr(words), f"flotilla.look().includes({json.dumps(words)})")

    def has_words(self, words: str) -> bool:
        return words in self.browser.run("flotilla.look()")

    def command(self, name: str) -> None:
        """Chooses a command in the search."""
        self.browser.press(CTRL, "k")
        self.wait("paletteLine")
        self.browser.write(name + ENTER)

    def replace_file_dialogs(self, name: str = "", text: str = "") -> None:
        self.browser.run(f"{FILE_DIALOGS}({json.dumps(name)}, {json.dumps(text)})")

    def open_file(self, name: str, text: str) -> None:
        """Opens the page, and in it a file with this name and text."""
        self.open()
        self.wait("beginButton")
        self.replace_file_dialogs(name, text)
        self.browser.press(CTRL, "o")
