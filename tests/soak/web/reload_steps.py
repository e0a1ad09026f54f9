"""Steps of page_test.py: a reload returns to the same place."""

from __future__ import annotations

import pathlib

from browser import BACKSPACE, CTRL, ENTER, HOME, RIGHT, SHIFT
from mouse_steps import LOGS
from window import Window, link_to_run

IS_TOLD = "flotilla.look().includes('open in another window or tab')"
BRANCH_ROW = "JSON.parse(flotilla.look()).find(part => part.role == 'TreeItem' && part.text.startsWith('crash S2'))"
TRACE = pathlib.Path(__file__).resolve().parents[2] / "released/38fe43f/trace.ndjson"

# Keeps the page's connections to its database in 'connections', and counts the changes of its history entry.
WATCH_STORAGE = """() => {
    window.connections = [];
    const transaction = IDBDatabase.prototype.transaction;
    IDBDatabase.prototype.transaction = function (...parameters) {
        connections.push(this);
        return transaction.apply(this, parameters);
    };
    window.replacements = 0;
    const replaceState = history.replaceState.bind(history);
    history.replaceState = (...parameters) => (++replacements, replaceState(...parameters));
}"""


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


def reload_after_deleting_branch(window: Window) -> None:
    window.open(link_to_run("cluster 3\nat 1s\n") + "&at=1")
    window.wait(text="leader")
    window.browser.press(HOME)
    window.wait("toPresentButton", condition="part.enabled")
    crash(window, "S2")
    window.command("Back to where the branch began")
    window.wait(text="S2", condition="part.value != 'crashed'")
    window.browser.press(CTRL, "8")
    row = window.settled("row of the branch", BRANCH_ROW)
    window.browser.click(row["x"], row["y"])
    window.command("Delete the branch")
    window.wait(text="Restore it")
    window.browser.wait("end of the branch's row", f"!{BRANCH_ROW}")
    window.reload()
    window.wait(text="leader")
    window.click("ShowFeedTab")
    window.browser.press(CTRL, "8")
    window.wait_for_words("original run")
    assert not window.browser.run(BRANCH_ROW)


def reload_after_speed(window: Window) -> None:
    """Chooses a speed while the run is paused."""
    window.open()
    begin_and_crash(window, "S1")
    window.reload()
    usual = window.wait("speedLabel", "normal")["text"]
    window.browser.press(CTRL, SHIFT, RIGHT)
    chosen = window.wait("speedLabel", condition=f"part.text != '{usual}'")["text"]
    window.reload()
    window.wait("speedLabel", chosen)


def reload_after_lesson_file(window: Window) -> None:
    window.open_file("talk.flotilla", 'cluster 3\nrun 1s\nsay "One"\nrun 1s\nsay "Two"\n')
    window.wait("placeLabel", "1 of 2")
    window.reload()
    window.wait_for_words("The run is kept, but the pages of “talk.flotilla” are not.")


def reload_after_trace(window: Window) -> None:
    window.open_file("old.ndjson", TRACE.read_text())
    window.wait("submitEdit", condition="!part.enabled")
    window.reload()
    window.wait_for_words("The trace “old.ndjson” was not kept.")


def reload_after_link_with_time(window: Window) -> None:
    window.open("#scenario=partition&at=0.5")
    window.wait_for_words("leader_logs.db · entries up to 2")
    window.wait("placeLabel")
    window.reload()
    window.wait_for_words("leader_logs.db · entries up to 2")


def reload_after_held_key(window: Window) -> None:
    """Reloads at once after many keys in the user's own logs. Safari allows 100 changes of a history entry."""
    window.browser.prepare(WATCH_STORAGE)
    window.open(LOGS)
    window.click("logsEdit")
    window.browser.write(ENTER + "# ")
    window.browser.hold("x", 250)
    window.browser.write("!")
    assert window.browser.run("replacements") < 10
    window.reload()
    assert window.wait("logsEdit")["value"].endswith("x" * 250 + "!")
    assert not window.browser.run("find('keepButton')")


def reload_after_closed_database(window: Window) -> None:
    """Closes the connection to the database, as Safari does while the page is in the background."""
    window.browser.prepare(WATCH_STORAGE)
    window.open()
    begin_and_crash(window, "S1")
    window.browser.run("connections.splice(0).forEach(connection => connection.close())")
    crash(window, "S2")
    window.browser.wait("new connection", "new Set(connections).size > 1")
    window.reload()
    assert crashed_servers(window) == ["S1", "S2"]


RELOAD_STEPS = (
    reload_after_return, reload_after_action, load_two_tabs, reload_after_link, open_files_without_times,
    reload_after_deleting_branch, reload_after_speed, reload_after_lesson_file, reload_after_trace,
    reload_after_link_with_time, reload_after_held_key, reload_after_closed_database,
)  # fmt: skip
