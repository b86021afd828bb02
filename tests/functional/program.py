"""Another name for support.program, also for programs that have only this folder on their import path."""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support import program  # noqa: E402

# Both names are one module, so that a caller who sets BINARY sets it for all.
sys.modules[__name__] = program
