"""Steps of page_test.py: menus, dialogs and other things for which Qt would nest an event loop."""

from __future__ import annotations

from browser import CTRL, ENTER, ESC, RIGHT_BUTTON
from window import Window, link_to_run

# A menu that Qt has not laid out is 100 pixels wide.
IS_MENU_OPEN = "JSON.parse(flotilla.look()).some(part => part.role == 'PopupMenu' && part.width != 100)"
BUTTONS = "JSON.parse(flotilla.menuButtons())"
# These need real files or etcd, which the page lacks.
DESKTOP_BUTTONS = {"pathButton", "goBackToMarkButton"}
# A link with the logs 1 2 4, 1 2 and 1 3.
LOGS = "#logs=AAAAGnjaCza0UjBUMFIw4Qo2ArO4go1BtDEXAEGCBJo"


def close_menu(window: Window, what: str) -> None:
    """Waits for a menu, closes it with a click beside it, and waits until the program has done so."""
    window.browser.wait(f"menu of {what}", IS_MENU_OPEN)
    window.browser.click(2, window.browser.run("innerHeight") / 2)
    window.browser.wait(f"end of the menu of {what}", f"!{IS_MENU_OPEN}")


def open_button_menus(window: Window) -> None:
    """Clicks every button with a menu that the program has, in each place where there are some."""
    existing: set[str] = set()
    clicked: set[str] = set()

    def click_visible_buttons() -> None:
        for button in window.browser.run(BUTTONS):
            name = button["name"]
            existing.add(name)
            if button["visible"] and name not in clicked:
                place = window.settled(name, f"{BUTTONS}.find(button => button.name == '{name}')")
                window.browser.click(place["x"], place["y"])
                close_menu(window, name)
                clicked.add(name)

    window.open(link_to_run("cluster 3\nset rule.oneVote=off\nrun 1s\n") + "&at=1")
    window.click("ShowLessonsTab")
    window.wait("lessonsView")
    click_visible_buttons()
    window.browser.press(CTRL, "b")
    window.wait("optionsButton")  # when the search has found a violation
    click_visible_buttons()
    window.click("ShowLessonsTab")
    window.click("puzzlesTab")
    rows = window.wait("lessonsView")
    window.browser.click(rows["x"], rows["y"] - rows["height"] / 2 + 45)  # below a heading
    window.wait("scoreLabel")
    click_visible_buttons()
    window.open(LOGS)
    window.wait("logsEdit")
    click_visible_buttons()
    size = window.browser.run("[innerWidth, innerHeight]")
    window.browser.resize(260, 720)  # too narrow for the menu bar
    window.browser.wait("menu for the rest", f"{BUTTONS}.some(one => one.visible && one.name.includes('menubar'))")
    click_visible_buttons()
    window.browser.resize(*size)
    assert existing - clicked <= DESKTOP_BUTTONS, f"not clicked: {existing - clicked}"


def open_context_menus(window: Window) -> None:
    """Opens On disk by a click on leader_logs.db, and right-clicks lists, a scroll bar and a number field."""

    def right_click(name: str, right: float = 0) -> None:
        part = window.settled(name, f"find('{name}')")
        window.browser.click(part["x"] + right * (part["width"] - 8) / 2, part["y"], button=RIGHT_BUTTON)

    window.open(link_to_run('cluster 3\nrun 1s\npropose leader "pears"\nrun 1s\n') + "&at=2")
    right_click("storyView")
    close_menu(window, "Events")
    window.click("ledgerButton")
    window.wait(text="pears", condition="part.role == 'Cell'")
    right_click("diskView")
    close_menu(window, "On disk")
    window.browser.write("plums" + ENTER)
    window.browser.press(CTRL, "g")
    window.browser.press(" ")
    window.wait(text="plums", condition="part.role == 'Cell'")  # a screen reader gets the new row
    window.click("ShowLessonsTab")
    right_click("lessonsView", right=1)  # its scroll bar
    window.browser.press(CTRL, "n")
    right_click("seedBox")
    window.click(text="Cancel")
    window.browser.wait("end of the dialog", "!find('seedBox')")


def drag_selected_text(window: Window) -> None:
    window.open(LOGS)
    window.click("logsEdit")
    window.browser.press(CTRL, "a")
    edit = window.wait("logsEdit")
    left, top = edit["x"] - edit["width"] / 2 + 20, edit["y"] - edit["height"] / 2 + 14
    window.browser.drag([(left + 10 * step, top + 5 * step) for step in range(6)])
    window.click("copyButton")
    close_menu(window, "Copy")


def leave_full_page_views(window: Window) -> None:
    """The manual has a frame with a close button, and a presentation can be ended by mouse."""
    window.open()
    window.click(text="View")
    window.click(text="Present to a class")
    window.browser.wait("presentation", "!find('', 'View')")
    window.click("moreTab")
    menu = window.settled("menu of More", "find('menuMore')")
    window.browser.click(menu["x"], menu["y"] + menu["height"] / 2 - 15)  # its last entry
    window.click(text="Help")
    window.click(text="Manual")
    window.wait(text="Manual", condition="part.role == 'Client' && part.width < innerWidth")


def type_into_dialogs(window: Window) -> None:
    """Types into each dialog that asks for a text, without a click on its field."""
    browser = window.browser

    def write(text: str) -> None:
        browser.wait("dialog", "JSON.parse(flotilla.look()).some(part => part.role == 'Dialog')")
        browser.write(text)

    window.open(link_to_run("cluster 3\nrun 1s\n") + "&at=1")
    window.wait(text="leader")
    browser.press(CTRL, "d")
    write("All is well" + ENTER)
    browser.wait("caption", "!find('', 'Bookmark') && flotilla.look().includes('All is well')")
    assert window.wait("submitEdit")["value"] == ""
    browser.press(CTRL, "n")
    write("7")
    window.wait("serversBox", "7")
    browser.press(ESC)
    browser.wait("end of the dialog", "!find('serversBox')")
    window.command("Open link")
    write("#lesson=2" + ENTER)
    window.wait("titleLabel", "Heartbeats")


MOUSE_STEPS = (open_button_menus, open_context_menus, drag_selected_text, leave_full_page_views, type_into_dialogs)
