"""Parse the dates of feeds and alerts, which often name their zone or omit it."""

import re
from datetime import datetime, tzinfo
from zoneinfo import ZoneInfo

from boucle.foundation.files.cells import datetimes

CENTRAL_EUROPE = ZoneInfo("Europe/Paris")  # also Belgium's time
# RFC 5322 defines only American zone names, and Python ignores the offset "-0000".
OFFSETS = {
    "CET": "+0100", "MET": "+0100", "MEZ": "+0100", "BST": "+0100", "WEST": "+0100", "WET": "+0000", "-0000": "+0000",
    "CEST": "+0200", "MEST": "+0200", "MESZ": "+0200", "EET": "+0200", "EEST": "+0300", "UTC": "+0000", "GMT": "+0000",
}  # fmt: skip
ZONE_NAME = re.compile(rf"\s+({'|'.join(OFFSETS)})$", re.IGNORECASE)


def parse_timestamp(text: str, zone: tzinfo) -> datetime | None:
    """Parse a date. If it has neither an offset nor a zone name, it is read in `zone`."""
    value = text.strip()
    if named := ZONE_NAME.search(value):
        value = value[: named.start()]
        zone = datetime.strptime(OFFSETS[named[1].upper()], "%z").tzinfo or zone
    return datetimes.parse_datetime(value, zone).value if value else None
