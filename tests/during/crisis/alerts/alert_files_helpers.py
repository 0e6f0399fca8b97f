"""Helpers that `test_alert_files.py` shares with other tests."""

from pathlib import Path

SCHEMA = Path(__file__).resolve().parents[5] / "shared/data/alertes-cap/cap12.xsd"
