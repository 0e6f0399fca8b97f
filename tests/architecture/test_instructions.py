"""In the crisis room, only `instructions` tests an address against an order."""

import ast
from pathlib import Path

ROOM = Path(__file__).resolve().parents[2] / "boucle/during/crisis"
TESTS_OF_AN_AREA = {"contains", "contains_by_name", "judge_rows"}
# Each of these tests an area that is no order's.
OTHER_AREAS = {
    "alerts/subscribers/audience.py: self.area.contains": "an alert that orders nothing",
    "maps/impact.py: self._tested_area.contains": "a flood, a closed road or an outage",
    "maps/impact.py: self._tested_area.judge_rows": "it only filters by position, then asks `Impact.judge`",
    "orders/address_check.py: each.area.contains": "a flooded zone",
    "orders/address_check.py: areas.build_alert_area(each.alert).contains": "an alert that orders nothing",
    "shelters/exposure.py: area.contains": "the town's maps of hazards",
}


def test_no_other_module_tests_an_address_against_an_order():
    found = {
        f"{path.relative_to(ROOM).as_posix()}: {ast.unparse(node)}"
        for path in ROOM.rglob("*.py")
        if "instructions" not in path.relative_to(ROOM).parts[:1]
        for node in ast.walk(ast.parse(path.read_text("utf-8")))
        if isinstance(node, ast.Attribute) and node.attr in TESTS_OF_AN_AREA
    }
    assert sorted(found) == sorted(OTHER_AREAS)
