"""Directory queries: the list, actors' pages and the network chart."""
