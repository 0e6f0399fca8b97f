"""Orders to leave or to stay in: giving, widening and ending one, whom it lists, the address check, and decrees.

The alert that announces an order is also its one approval. `alerts.proposals` says what a draft would do.
"""
