"""How many inputs a property draws: a part in `make test`, and all of them with DRAWS=all, which runs every night."""

import os


def draws(quick: int, full: int) -> int:
    return full if os.environ.get("DRAWS") == "all" else quick
