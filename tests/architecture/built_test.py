"""A test that no CMakeLists.txt names would pass in silence."""

import re
import unittest

from rooms import ROOT


class Built(unittest.TestCase):
    def test_every_test_is_built(self):
        built = {
            build.parent / name
            for build in ROOT.glob("tests/*/CMakeLists.txt")
            for name in re.findall(r"[\w/]+_test\.cpp", build.read_text(encoding="utf-8"))
        }
        self.assertEqual(built, set(ROOT.glob("tests/**/*_test.cpp")))


if __name__ == "__main__":
    unittest.main()
