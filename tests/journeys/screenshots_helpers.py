"""Where the screenshots of the docs go."""

import os
from pathlib import Path

IS_FOR_README = os.environ.get("BOUCLE_SCREENSHOTS") == "1"
FOLDER = Path(__file__).parents[2] / "docs" / "screenshots"
PLAIN = 100  # colours: fewer is no page but a blank or an error
