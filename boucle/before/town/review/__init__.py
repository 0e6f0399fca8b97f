"""What is doubtful or missing in a town's records, and what settles it."""
