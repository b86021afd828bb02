"""No hash table of names that come from outside: std::hash has no secret, so whoever writes the names can make them
collide, and n of them cost n * n. A std::map or a sorted vector costs the same whatever the names are.
"""

import re
import unittest

from rooms import PURE, ROOT, room_of, sources, without_comments

HASHED = re.compile(r"std::unordered_(?:multi)?(?:map|set)<std::string")

# Tables that are bounded, or whose names are our own.
ALLOWED = {
    "src/tempo/schema/tempo_fields.cpp": "the paths of tempo.yaml's fields",
    "src/tempo/schema/schema.hpp": "the names of Tempo's fields",
    "src/tempo/findings/report.hpp": "at most a few thousand findings",
}


def hashes_names(text):
    return HASHED.search(without_comments(text)) is not None


class HashedNames(unittest.TestCase):
    def test_only_bounded_tables_hash_names(self):
        found = {str(path) for path in sources("src", "include")
                 if room_of(path) in PURE
                 and hashes_names((ROOT / path).read_text(encoding="utf-8"))}
        self.assertEqual(found, set(ALLOWED))

    def test_it_sees_one(self):
        self.assertTrue(hashes_names("std::unordered_map<std::string_view, int> tenants;"))
        self.assertFalse(hashes_names("std::map<std::string_view, int> tenants;  // no std::unordered_map<std::string>"))


if __name__ == "__main__":
    unittest.main()
