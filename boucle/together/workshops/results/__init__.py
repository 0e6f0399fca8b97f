"""A workshop's outputs: report, exports and printouts."""
