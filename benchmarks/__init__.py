"""Benchmarks of the hot paths, each compared with a baseline from the same machine and run: see README.md."""

import boucle  # noqa: F401  # chooses the SQLite library, so that baselines run on the same one
