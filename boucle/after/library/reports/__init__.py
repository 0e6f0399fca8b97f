"""Session reports: parsed from text, reviewed, then published as articles."""
