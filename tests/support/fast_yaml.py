"""YAML by libyaml. PyYAML's default, which is pure Python, costs many tests more time than the program does."""

from typing import Any

import yaml


def load(text: str) -> Any:
    return yaml.load(text, yaml.CSafeLoader)


def load_all(text: str) -> list[Any]:
    return list(yaml.load_all(text, yaml.CSafeLoader))


def dump(*documents: object, **options: Any) -> str:
    """Takes the options of `yaml.safe_dump_all`."""
    return yaml.dump_all(documents, Dumper=yaml.CSafeDumper, **options)
