"""The table on which a group of communes follows how ready each of them is."""
