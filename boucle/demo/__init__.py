"""Demo data: an invented territory with contributions of every kind, created through the same actions as real ones."""
