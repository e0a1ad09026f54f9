"""Steps of page_test.py: what the program says of the clipboard, and what the browser's clipboard has."""

from __future__ import annotations

import json

from browser import CTRL, ESC, RIGHT_BUTTON, SHIFT, Browser
from mouse_steps import IS_MENU_OPEN, LOGS, close_menu
from reload_steps import crash, crashed_servers
from screen_steps import close_refusal
from window import Window, link_to_run

RUN = link_to_run('cluster 3\nrun 1s\npropose leader "Pears: 2 €"\nrun 1s\n') + "&at=2"

# Takes the next event of this type from the program, as another application would. 'handled' gets handle()'s result.
INTERCEPT = """((type, handle) => {
    const before = document.activeElement;
    const field = document.body.appendChild(Object.assign(document.createElement('textarea'), {value: '-'}));
    field.style.position = 'fixed';
    field.focus();
    field.select();
    window.handled = undefined;
    addEventListener(type, event => {
        event.stopImmediatePropagation();
        event.preventDefault();
        window.handled = [handle(event.clipboardData)];
        field.remove();
        before.focus();
    }, {capture: true, once: true});
})"""
REFUSE = "Clipboard.prototype.write = Clipboard.prototype.writeText = async () => { throw new Error('denied'); }"


def pasted(browser: Browser) -> str:
    """Returns the text in the browser's clipboard, or the type of its picture."""
    browser.run(f"{INTERCEPT}('paste', data => data.files[0]?.type ?? data.getData('text/plain'))")
    browser.press(CTRL, "v")
    return str(browser.wait("paste", "window.handled")[0])


def copy_elsewhere(browser: Browser, text: str) -> None:
    browser.run(f"{INTERCEPT}('copy', data => data.setData('text/plain', {json.dumps(text)}))")
    browser.press(CTRL, "c")
    browser.wait("copy", "window.handled")


def open_run(window: Window) -> None:
    window.open(RUN)
    window.wait(text="leader")
    copy_elsewhere(window.browser, "old")


def copy_link(window: Window) -> str:
    window.browser.press(CTRL, SHIFT, "L")
    window.wait_for_words("is copied")
    return pasted(window.browser)


def copy_picture(window: Window) -> None:
    open_run(window)
    window.browser.press(CTRL, SHIFT, "C")
    window.wait_for_words("The picture is copied")
    assert pasted(window.browser) == "image/png"

    window.open(LOGS)
    copy_elsewhere(window.browser, "old")
    window.click("copyButton")
    window.click(text="As a figure")
    window.wait_for_words("The figure is copied")
    assert pasted(window.browser) == "image/png"


def copy_texts(window: Window) -> None:
    """Copies with commands of the program, and with the context menu of a text that has several formats."""

    def copy_in_menu(name: str, item: tuple[str, str], expected: str) -> None:
        part = window.settled(name, f"find('{name}')")
        window.browser.click(part["x"], part["y"], button=RIGHT_BUTTON)
        window.click(*item)
        window.browser.wait("end of the menu", f"!{IS_MENU_OPEN}")
        assert expected in (text := pasted(window.browser)), text

    open_run(window)
    assert "#run=" in copy_link(window)
    window.command("Copy as Mermaid")
    window.wait_for_words("The Mermaid diagram is copied")
    assert pasted(window.browser).startswith("```mermaid")
    copy_in_menu("storyView", ("copyAllRows", ""), "Pears: 2 €")
    window.open(LOGS)
    window.click("logsEdit")
    window.browser.press(CTRL, "a")
    copy_in_menu("logsEdit", ("edit-copy", ""), "S3: 1 3")


def copy_without_permission(window: Window) -> None:
    open_run(window)
    window.browser.run(f"void ({REFUSE})")
    window.browser.press(CTRL, SHIFT, "L")
    window.browser.wait("link", "document.getElementById('refusalText')?.value.includes('#run=')")
    close_refusal(window, "does not let this page copy")
    assert not window.has_words("is copied")
    assert pasted(window.browser) == "old"


def paste_nothing_old(window: Window) -> None:
    """Copies a link in the program, and then another link elsewhere."""
    browser = window.browser
    open_run(window)
    copy_link(window)
    copy_elsewhere(browser, f"{window.address}#lesson=2")
    field = window.wait("submitEdit")
    browser.click(field["x"], field["y"], button=RIGHT_BUTTON)
    window.wait("select-all")
    assert not browser.run("find('edit-paste')")
    close_menu(window, "the command field")
    window.command("Open link")
    window.wait(text="Link to a run, a scenario or a lesson")
    assert not window.has_words("#run=")
    browser.press(ESC)
    browser.wait("end of the dialog", "!find('', 'Link to a run, a scenario or a lesson')")
    window.click("stepBackButton")  # which gives the stage the focus
    browser.press(CTRL, "v")
    window.wait_for_words("#lesson=2")
    browser.log = [line for line in browser.log if "sendClipboardData" not in line]  # Qt prints it for each paste


def link_to_free_play(window: Window) -> None:
    window.open("#lesson=1&page=99")
    window.wait("nextButton", "Next lesson")
    crash(window, "S2")
    window.wait_for_words("Free play")
    link = copy_link(window)
    window.open(link[link.index("#") :])
    assert crashed_servers(window) == ["S2"]


def open_last_page(window: Window) -> None:
    """A link to the last page of a lesson does not mark the lesson as done."""

    def row_of_lesson() -> str:
        window.wait("lessonsView")
        rows = [str(part["text"]) for part in window.parts() if part["role"] == "ListItem"]
        return next(row for row in rows if row.startswith("A first election"))

    window.open()
    window.click("ShowLessonsTab")
    unread = row_of_lesson()
    window.open("#lesson=1&page=99")
    window.wait("nextButton", "Next lesson")
    window.click("allButton")
    assert (row := row_of_lesson()) == unread, row


CLIPBOARD_STEPS = (
    copy_picture, copy_texts, copy_without_permission, paste_nothing_old, link_to_free_play, open_last_page,
)  # fmt: skip
