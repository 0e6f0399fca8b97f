"""Settings, root URLs and the `boucle` command."""

import boucle  # noqa: F401  # chooses the SQLite library before Django loads its backend
