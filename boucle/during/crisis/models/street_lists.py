"""The streets that a zone or an alert names."""

from collections.abc import Sequence
from typing import Any

from django.db import models

from boucle.foundation.territories.addresses.street_lines import LineReader
from boucle.foundation.territories.addresses.values import Stretch, load_stretch
from boucle.foundation.territories.models import Territory


class StreetList(models.Model):
    room: Any
    streets = models.JSONField(default=list, blank=True)  # what residents read: the label of each stretch
    stretches = models.JSONField(null=True, blank=True)  # see `Stretch`

    class Meta:
        abstract = True

    def list_stretches(self) -> list[Stretch]:
        """An earlier release, or its laptop, wrote only the labels."""
        stored = {each["label"]: load_stretch(each) for each in self.stretches or ()}
        return [stored.get(line) or self.build_line_reader().read_whole(line) for line in self.streets]

    def set_stretches(self, stretches: Sequence[Stretch]) -> None:
        self.streets = [each.label for each in stretches]
        self.stretches = [each.serialize() for each in stretches]

    def build_line_reader(self) -> LineReader:
        return LineReader(self.room.situation.territory, self.list_limits())

    def list_limits(self) -> list[Territory]:
        return []
