"""Page context shared by every package's views."""
