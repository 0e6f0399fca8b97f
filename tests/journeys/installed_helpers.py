"""Helpers that `test_installed.py` shares with other tests."""

TAKEN = (
    "boucle",
    "config",
    "deploy",
    "requirements-runtime.lock",
    "pyproject.toml",
    "setup.py",
    "docs/guides",
    "README.md",
    "LICENSE",
)
