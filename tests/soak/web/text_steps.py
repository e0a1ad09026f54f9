"""Steps of page_test.py: the visitor's own words and files."""

from __future__ import annotations

from browser import CTRL
from screen_steps import HAS_WHOLE_FONT, QT
from window import Window, link_to_run


def send_composed_word(window: Window) -> None:
    """Touches the send button while a keyboard is composing the last word. Only Chromium lets a test compose."""
    browser = window.browser
    if browser.name != "chromium":
        return
    window.open(link_to_run("cluster 3\nrun 1s\n") + "&at=1")
    window.click("submitEdit")
    browser.write("hello ")
    browser.tell_chromium("Input.imeSetComposition", text="world", selectionStart=5, selectionEnd=5)
    button = window.wait("submitButton")
    browser.click(button["x"], button["y"], "touch")
    window.wait("submitEdit", condition="part.value == ''")  # until then, look() also has the field's own text
    window.wait("storyView", condition="flotilla.look().includes('hello world')")


def write_chinese(window: Window) -> None:
    """Types a character of the interface, and then two others. As boxes, these two would have the same ink."""
    browser = window.browser
    window.open()
    window.click("submitEdit")
    browser.write("日")
    field = window.settled("field", "find('submitEdit', '日')")
    assert not browser.run(HAS_WHOLE_FONT)
    area = f"{field['x'] - field['width'] // 2 + 4}, {field['y'] - 10}, 40, 20"
    pixels = f"[...{QT}.querySelector('canvas').getContext('2d').getImageData({area}).data]"
    ink = f"{pixels}.filter(value => value < 128).length"

    def replace_text(character: str) -> None:
        browser.press(CTRL, "a")
        browser.write(character + " " * 12)  # the spaces take the blinking cursor out of the area
        window.settled("field", f"[find('submitEdit')].find(part => part.value.startsWith('{character}'))")

    replace_text("丶")
    browser.wait("single stroke", f"{HAS_WHOLE_FONT} && {ink} < 60")
    replace_text("鑫")
    browser.wait("many strokes", f"{ink} > 120")


def open_bad_file(window: Window) -> None:
    window.open_file("my notes.flotilla", "clustr 3\n")
    window.wait_for_words("my notes.flotilla")
    assert not window.has_words("/my notes")


TEXT_STEPS = (send_composed_word, write_chinese, open_bad_file)
