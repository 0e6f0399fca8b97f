"""Full-text search: query expansion, matching and text similarity."""
