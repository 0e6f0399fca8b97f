"""Where a commune chooses what its group may do."""
