"""Text operations behind a proposal."""
