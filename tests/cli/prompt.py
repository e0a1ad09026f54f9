#!/usr/bin/env python3
"""The prompt of `serve`, which has a thread of its own. Usage: prompt.py FLOTILLA_CLI"""

import fcntl
import os
import re
import struct
import termios
import unittest
from pathlib import Path

from serve_case import CLI, DELETE, F5, HOME, LEFT, UP, InFolder, call, stored

HAS_EDITOR = b"el_wgets" in Path(CLI).read_bytes()
RIGHT, END, SEARCH = "\x1b[C", "\x1b[F", "\x12"


@unittest.skipUnless(HAS_EDITOR or os.environ.get("FLOTILLA_NO_SKIPS"), "libedit is not installed")
class Editor(InFolder):
    def setUp(self) -> None:
        super().setUp()
        self.start(CLI, "serve", "--data", "d")
        self.address = self.see(r"at (\S+)\n")
        self.see("quit ")

    def test_keys_edit_and_recall_and_a_long_line_stays_whole(self) -> None:
        long = "0123456789" * 6000
        self.write(f"send 你好 helo{LEFT}l{F5}\r{UP}\x7f\x7fp\rxsend a{HOME}{DELETE}\rsend {long}\rsend caf\udce9 x\rquit\r")
        self.assertEqual((self.code(), stored()), (0, ["你好 hello", "你好 help", "a", long]))
        self.assertIn(b"not UTF-8", self.screen)

    def test_the_story_does_not_split_a_half_typed_line(self) -> None:
        self.write("send hal")
        self.see("> send hal")
        self.assertEqual(call("client", self.address, "other").returncode, 0)
        self.see(r'send hal\x1b\[J[^>]*"other" is committed[^>]*> send hal')
        self.write("f\r\x04")
        self.assertEqual((self.code(), stored()), (0, ["other", "half"]))

    def test_pasted_crashes_are_each_told_once(self) -> None:
        self.see("no-op is committed")
        self.write("crash S1\rcrash S2\rrestart S1\rrestart S2\rquit\r")
        self.see(r"s +[^\n>]*S2[^\n>]* restart")
        told = re.findall(r"s +(S\d(?: and S\d)?)(?:, the leader,)? (crash|restart)", self.screen.decode())
        self.assertEqual(told, [("S1", "crash"), ("S2", "crash"), ("S1", "restart"), ("S2", "restart")])

    def test_ctrl_c_ends_a_long_paste_and_counts_its_rest(self) -> None:
        self.write("".join(f"send line {number} of my file, with some padding\r" for number in range(5000)))
        self.see("line 1 of my file.* is committed")
        self.write("\x03")
        self.assertEqual(self.code(), 0)
        self.assertGreater(int(self.see(r"not carried out: (\d+)")), 1000)

    def test_lines_are_carried_out_while_ctrl_s_holds_the_output(self) -> None:
        self.write("\x13send a\rsend b\r")
        self.until(lambda: stored() == ["a", "b"])
        self.write("\x11")
        self.see('"b" is committed')

    def test_a_cursor_key_ends_a_search_and_moves(self) -> None:
        self.write(f"send pay Alice\r{SEARCH}Ali{RIGHT}\r{SEARCH}pay{END} twice\r{SEARCH}twi\x1bb{END}!\rquit\r")
        self.assertEqual((self.code(), stored()), (0, ["pay Alice", "pay Alice", "pay Alice twice", "pay Alice twice!"]))

    def test_after_a_resize_the_cursor_stays_below_the_story(self) -> None:
        self.see("no-op is committed")
        self.write(f"send {'x' * 100}y")
        self.see("xy")
        resized = self.seen
        fcntl.ioctl(self.keys, termios.TIOCSWINSZ, struct.pack("4H", 24, 200, 0, 0))
        self.write(HOME + END)
        self.assertEqual(call("client", self.address, "other").returncode, 0)
        self.see('"other" is committed[^>]*> send x{100}y')
        self.assertNotRegex(self.screen[resized:], rb"\x1b\[\d*A")  # one row holds the line now


if __name__ == "__main__":
    unittest.main()
