"""Jobs that have one shared part are done nowhere else."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2] / "boucle"
OTHER_WAYS = {
    "FormKeyField": r"key = forms\.UUIDField",
    "form_keys.find_replay": r"objects\.filter\(form_key=(form_key|key|draft)|\.filter\(uid=draft\.uid",
    "access_log.record": r"(Access|ContactReading)\.objects\.\w*create\(",
    "access_log": r"(Access|ContactReading)\.objects\.filter\(.*\bat__gte?=",
    "stored_labels": r"(model|row|rows|each)\._meta\.label\b|apps\.get_model(\(label|,)",
}


@pytest.mark.parametrize("part", OTHER_WAYS)
def test_nothing_bypasses_a_shared_part(part):
    sources = [path for path in ROOT.rglob("*.py") if "migrations" not in path.parts and path.stem != part]
    assert [path for path in sources if re.search(OTHER_WAYS[part], path.read_text("utf-8"))] == []
