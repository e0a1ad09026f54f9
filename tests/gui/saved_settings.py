#!/usr/bin/env python3
"""The window keeps settings that an editor has saved in another encoding.

Usage: saved_settings.py FLOTILLA"""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

FLOTILLA = sys.argv.pop(1)


class SavedSettings(unittest.TestCase):
    def test_settings_in_utf_16_survive_a_start(self) -> None:
        for encoding in "utf-16", "utf-16-le", "utf-8-sig":
            with self.subTest(encoding), tempfile.TemporaryDirectory() as home:
                file = Path(home, "Flotilla", "Flotilla.conf")
                file.parent.mkdir()
                file.write_bytes("[mine]\r\nanswer=Zürich\r\n".encode(encoding))
                own = {"XDG_CONFIG_HOME": home, "XDG_DATA_HOME": home, "QT_QPA_PLATFORM": "offscreen"}
                subprocess.run([FLOTILLA, "--quit-after-first-frame"], env=os.environ | own, check=True)
                self.assertIn("[mine]\nanswer=Zürich\n", file.read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
