"""Benchmarks of the hot paths, each compared with a baseline from the same machine and run: see README.md."""
