"""Steps of page_test.py: a reload returns to the same place."""

from __future__ import annotations

from browser import BACKSPACE, CTRL, ENTER
from mouse_steps import LOGS
from window import Window, link_to_run

IS_TOLD = "flotilla.look().includes('open in another window or tab')"


def crash(window: Window, server: str) -> None:
    part = window.settled(server, f"find('', '{server}')")
    window.browser.click(part["x"], part["y"])
    window.wait(text=server, condition="part.value == 'crashed'")


def crashed_servers(window: Window) -> list[str]:
    window.wait(text="S1")
    return [part["text"] for part in window.parts() if part["value"] == "crashed"]


def begin_and_crash(window: Window, server: str) -> None:
    window.click("beginButton")
    window.wait("clockLabel", condition="!part.text.includes('0.000') && !part.value.includes('0.000')")
    crash(window, server)


def reload_after_return(window: Window) -> None:
    """Plays two runs, and returns to the first. A reload opens the first, and so does a new visit."""
    window.open()
    begin_and_crash(window, "S1")
    window.browser.press(CTRL, "n")
    window.wait("serversBox")
    window.browser.press(ENTER)
    begin_and_crash(window, "S2")
    window.browser.press(CTRL, BACKSPACE)
    window.wait(text="S1", condition="part.value == 'crashed'")
    window.reload()
    assert crashed_servers(window) == ["S1"]
    window.open()
    assert crashed_servers(window) == ["S1"]


def reload_after_action(window: Window) -> None:
    """Reloads as soon as an action is shown."""
    window.open()
    begin_and_crash(window, "S1")
    for crashed in (["S1"], ["S1", "S2"], ["S1", "S2", "S3"]):
        if len(crashed) > 1:
            crash(window, crashed[-1])
        window.reload()
        assert crashed_servers(window) == crashed


def load_two_tabs(window: Window) -> None:
    """Loads two tabs together. One continues the run, and the other says why it does not."""
    browser = window.browser
    window.open()
    begin_and_crash(window, "S1")
    browser.open("about:blank")
    second = browser.new_tab()
    first = browser.turn_to(second)
    browser.resize(1440, 900)
    for tab in (first, second):
        browser.call("browsingContext.navigate", context=tab, url=f"{window.address}?test=", wait="none")
    outcomes = []
    for tab in (second, first):
        browser.turn_to(tab)
        browser.call("browsingContext.activate", context=tab)
        outcomes.append((crashed_servers(window), browser.run(IS_TOLD)))
    browser.call("browsingContext.close", context=second)
    assert sorted(outcomes) == [([], True), (["S1"], False)], outcomes


def reload_after_link(window: Window) -> None:
    """Opens a run, a lesson and logs by their links. A reload keeps what the visitor has done there."""
    link = link_to_run("cluster 3\nat 1s\n")
    window.open(link + "&at=0.5")
    window.wait("toPresentButton", condition="part.enabled")
    window.reload()
    window.click("toPresentButton")  # without an action, the link's time is shown again
    crash(window, "S2")
    window.reload()
    assert crashed_servers(window) == ["S2"]
    window.open(link + "&at=1")
    assert crashed_servers(window) == []

    window.open("#lesson=3&page=2")
    window.wait("placeLabel", condition="part.text.startsWith('2 of')")
    window.click("backButton")
    window.wait("placeLabel", condition="part.text.startsWith('1 of')")
    window.reload()
    assert window.wait("placeLabel")["text"].startswith("1 of")

    window.open(LOGS)
    window.click("logsEdit")
    window.browser.write(ENTER + "S4: 1 9")
    window.wait("logsEdit", condition="part.value.includes('S4: 1 9')")
    window.reload()
    assert "S4: 1 9" in window.wait("logsEdit")["value"]
    window.click("homeButton")
    window.wait(text="S5")
    window.reload()
    window.wait(text="S5")  # of the run, since the visitor has left the logs


def open_files_without_times(window: Window) -> None:
    """Continues a run whose files were stored as version 0.12.0 does."""
    window.open()
    begin_and_crash(window, "S3")
    window.browser.open(f"{window.address}about.html")
    window.browser.run("""new Promise(done => { indexedDB.open('flotilla').onsuccess = ({target: {result}}) => {
        const files = result.transaction('files', 'readwrite').objectStore('files');
        files.openCursor().onsuccess = ({target: {result: cursor}}) => {
            cursor?.update({content: cursor.value.content, tab: cursor.value.tab});
            cursor?.continue();
        };
        files.transaction.oncomplete = () => done(result.close());
    }; })""")
    window.open()
    assert crashed_servers(window) == ["S3"]


RELOAD_STEPS = (reload_after_return, reload_after_action, load_two_tabs, reload_after_link, open_files_without_times)
