"""Articles: submitted, read, listed and revised by their authors."""
