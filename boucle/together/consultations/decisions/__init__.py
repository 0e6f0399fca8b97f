"""A consultation's final decision: which items are adopted, and why."""
