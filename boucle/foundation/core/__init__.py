"""Building blocks shared by every package: clock, ids, map tiles, text, logging and the page cache."""
