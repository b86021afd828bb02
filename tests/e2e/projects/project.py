"""A repository that is being generated: its files, its dice, and the real tools that read it."""

import os
import random
import subprocess

import yaml
from harness.tools import tool


class Refused(Exception):
    """The real tool does not take the project, such as a patch that removes what is not there."""


class Project:
    def __init__(self, folder, seed):
        self.root = folder / "repository"
        self.scratch = folder / "scratch"  # what only the real tools see
        self.dice = random.Random(seed)
        self.carelessness = self.pick(0.05, 0.15, 0.4)
        self.unread = set()  # files of Tempo's that no container reads in the end
        self.root.mkdir(parents=True)
        self.scratch.mkdir()

    def chance(self, probability):
        return self.dice.random() < probability

    def slip(self):
        """Whether to plant a fault here."""
        return self.chance(self.carelessness)

    def pick(self, *choices):
        return self.dice.choice(choices)

    def write(self, name, content):
        """Writes a text as it is, and anything else as YAML."""
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content if isinstance(content, str) else as_yaml(content))

    def run(self, name, *arguments, folder=None):
        """The output of a real tool, which sees none of the caller's variables and settings."""
        done = subprocess.run([tool(name), *map(str, arguments)], cwd=folder or self.root, text=True, timeout=120,
                              env={"PATH": os.environ["PATH"], "HOME": str(self.scratch)}, capture_output=True,
                              check=False)
        if done.returncode != 0:
            raise Refused(f"{name}: {done.stderr}")
        return done.stdout

    def listing(self):
        files = sorted(path for path in self.root.rglob("*") if path.is_file())
        return "".join(f"--- {path.relative_to(self.root)}\n{path.read_text()}" for path in files)


def as_yaml(value):
    return yaml.safe_dump(value, sort_keys=False)


def nested(path, value):
    """{"a": {"b": value}} for the path ("a", "b")."""
    for key in reversed(path):
        value = {key: value}
    return value


def merged(below, above):
    if not (isinstance(below, dict) and isinstance(above, dict)):
        return above
    return below | {key: merged(below.get(key), value) for key, value in above.items()}
