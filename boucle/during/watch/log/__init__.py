"""The room's log: entries that are written, struck out, acknowledged and settled, and shift handovers."""
