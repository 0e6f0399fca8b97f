"""The warning levels and gauge thresholds that propose a scenario."""
