"""Proposals that add or change one of a plan's tasks. Only the crisis staff read them."""
