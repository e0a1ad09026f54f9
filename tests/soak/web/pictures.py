"""Takes pictures of the page on screens of several sizes. Usage: pictures.py FOLDER [chromium|firefox]"""

from __future__ import annotations

import pathlib
import sys

from browser import Browser
from server import served
from window import Window

PAGE = pathlib.Path(__file__).resolve().parents[3] / "build/web/page"
SCREENS = {
    "desk": (1440, 900, 1.0),
    "zoomed": (960, 600, 1.5),  # the same screen, with the browser's zoom at 150 %
    "tablet": (1024, 768, 2.0),
    "phone": (390, 844, 3.0),
}  # width, height, pixels of the screen for each
VISITORS = {"chinese": ("zh-CN", False), "light": ("en-US", False), "dark": ("en-US", True)}
LINKS = {"start": "", "partition": "#scenario=partition&at=0.63", "lesson": "#lesson=1&page=3"}


def main(folder: pathlib.Path, name: str = "chromium") -> None:
    folder.mkdir(parents=True, exist_ok=True)
    with served(PAGE) as address:
        for visitor, (language, is_dark) in VISITORS.items():
            for screen, size in SCREENS.items():
                with Browser(name, language, is_dark) as browser:  # a first visit each time
                    window = Window(browser, address)
                    browser.resize(*size)
                    for view, link in LINKS.items():
                        window.open(link)
                        window.wait("beginButton" if view == "start" else "nextButton")
                        window.wait("clockLabel", condition=f"part.x < {size[0]}")  # it has fitted itself
                        browser.run("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
                        browser.picture(folder / f"{visitor}-{screen}-{view}.png")


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]), *sys.argv[2:])
