"""Section entries: risks, stakes, directory, means, refuges, action cards, messages, reserve, recovery steps."""
