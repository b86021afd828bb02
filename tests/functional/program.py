"""Another name for support.program, which also puts `support` on the import path.

The modules of this folder import it by this name, because programs use them without pytest.
"""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from support import program  # noqa: E402

# Both names are one module, so that a caller who sets BINARY sets it for all.
sys.modules[__name__] = program
