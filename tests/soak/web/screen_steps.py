"""Steps of page_test.py: the browser's full screen, exports, and dialogs in front of the window."""

from __future__ import annotations

import json

from browser import CTRL, ESC, F5, F11, SHIFT, Browser
from window import Window, link_to_run

HAS_WHOLE_FONT = "performance.getEntriesByType('resource').some(({name}) => name.includes('zh-whole'))"
IS_FULL = "document.fullscreenElement"
IS_PRESENTING = "!find('', 'View')"  # a presentation has no menu bar
QT = "document.querySelector('#program > div').shadowRoot"
REFUSAL = "document.getElementById('refusal')"


def close_refusal(window: Window, words: str) -> None:
    window.browser.wait(f"refusal {words!r}", f"{REFUSAL}?.open && {REFUSAL}.innerText.includes({json.dumps(words)})")
    window.browser.press(ESC)
    window.browser.wait("end of the refusal", f"!{REFUSAL}.open")


def fill_screen(window: Window) -> None:
    browser = window.browser
    window.open()
    window.wait("beginButton")
    browser.press(F11)
    browser.wait("full screen", IS_FULL)
    window.click(text="View")
    window.click(text="Full screen")
    browser.wait("end of the full screen", f"!{IS_FULL}")


def present_in_full_screen(window: Window) -> None:
    """Ends a presentation from both sides: with the program's command, and by leaving the browser's full screen."""
    browser = window.browser
    window.open()
    window.wait("beginButton")
    for end in (lambda: browser.run("document.exitFullscreen()"), lambda: window.command("Present to a class")):
        browser.press(F5)
        browser.wait("presentation in full screen", f"{IS_FULL} && {IS_PRESENTING}")
        end()
        browser.wait("end of both", f"!{IS_FULL} && !({IS_PRESENTING})")


def present_without_full_screen(window: Window) -> None:
    browser = window.browser
    window.open()
    window.wait("beginButton")
    refuse = "async () => { window.isAsked = true; throw new TypeError(); }"
    browser.run(f"void (Element.prototype.requestFullscreen = {refuse})")
    browser.press(F5)
    browser.wait("presentation in the tab", f"window.isAsked && {IS_PRESENTING}")
    browser.press(ESC)
    window.wait(text="View")
    browser.press(F11)
    close_refusal(window, "full screen")


def open_film_dialog(window: Window, seconds: float) -> None:
    window.open(link_to_run(f"cluster 3\nrun {seconds}s\n") + f"&at={seconds}")
    window.wait(text="S1")
    window.replace_file_dialogs()
    window.browser.press(CTRL, SHIFT, "E")


def title_at(browser: Browser, x: float, y: float) -> str:
    """Returns the title of the frontmost of Qt's windows at a point."""
    frontmost = f"{QT}.elementFromPoint({x}, {y}).closest('.qt-window')"
    return str(browser.run(f"{frontmost}.querySelector('.window-name').textContent"))


def click_stage_during_export(window: Window) -> None:
    open_film_dialog(window, 20)
    window.click(text="Export…")
    dialog = window.settled("progress", "find('errandDialog')")
    title = title_at(window.browser, dialog["x"], dialog["y"])
    window.browser.click(10, window.browser.run("innerHeight") / 2)
    window.settled("progress", "find('errandDialog')")
    assert title_at(window.browser, dialog["x"], dialog["y"]) == title


def double_click_export(window: Window) -> None:
    open_film_dialog(window, 0.2)
    button = window.settled("Export", "find('', 'Export…')")
    window.browser.double_click(button["x"], button["y"])
    window.wait_for_words("Downloaded as")
    window.browser.wait("end of all exports", "!find('errandDialog')")
    window.browser.wait("end of the dialog", "!find('', 'Export…')")
    assert window.browser.run("saved.length") == 1


def download_slides(window: Window) -> None:
    """Exports an election as a PDF with a page for each step."""
    browser = window.browser
    window.open(link_to_run("cluster 3\nrun 1s\n") + "&at=1")
    window.wait(text="leader")
    window.replace_file_dialogs()
    window.command("Export slides")
    window.wait_for_words("Downloaded as Run from a link.pdf")
    pdf = browser.wait("download", "saved[0]?.text()")
    assert pdf.startswith("%PDF-"), pdf[:20]
    assert pdf.rstrip().endswith("%%EOF"), pdf[-20:]
    assert pdf.count("/Type /Page\n") > 1
    assert not browser.run(HAS_WHOLE_FONT)
    # Qt looks up all characters when it embeds a font, and warns of scripts that the page's fonts lack.
    browser.log = [line for line in browser.log if "OpenType support missing" not in line]


def read_dark_title(window: Window) -> None:
    """The title of a dialog differs from its bar, even if the page's own text is light."""
    window.open()
    window.wait("beginButton")
    window.browser.run("document.documentElement.style.setProperty('--ink', '#f1f3f6')")
    window.browser.press(CTRL, "n")
    window.wait("serversBox")
    title = f"[...{QT}.querySelectorAll('.window-name')].find(name => name.textContent == 'New cluster')"
    colours = f"[getComputedStyle({title}).color, getComputedStyle({title}.closest('.qt-window')).backgroundColor]"
    ink, bar = window.browser.run(f"{colours}.map(colour => Number(colour.match(/\\d+/)[0]))")
    assert abs(ink - bar) > 128, (ink, bar)


SCREEN_STEPS = (
    fill_screen, present_in_full_screen, present_without_full_screen, click_stage_during_export, double_click_export,
    download_slides, read_dark_title,
)  # fmt: skip
