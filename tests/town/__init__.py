"""The model town: a seeded simulation of a group of communes in a crisis, checked against its true state.

`world` holds the truth, `residents` and `staff` act through the real front, and `checks` compares after each step.
"""
