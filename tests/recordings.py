"""Another name for support.recordings."""

import sys

from support import recordings

sys.modules[__name__] = recordings
