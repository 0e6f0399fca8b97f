"""Reading a plan on one page, adopting it, and confirming it once a year."""
