"""View code shared by every kind of contribution."""

import sys

from boucle.foundation.core import form_pages

sys.modules[f"{__name__}.form_actions"] = form_pages  # released manuals import `run_with_message` from there
