"""How many inputs a property draws: a part in the gate, and all of them with DRAWS=all, which runs every night."""

import os
import random
from collections.abc import Sequence
from typing import Any


def draws(quick: int, full: int) -> int:
    return full if os.environ.get("DRAWS") == "all" else quick


def sample_of(recorded: Sequence[Any]) -> list[Any]:
    """Returns a quarter of the inputs, the same in each run, or all of them."""
    return random.Random(0).sample(recorded, draws((len(recorded) + 3) // 4, len(recorded)))
