"""Proposals that add or change one of the town's contacts or places. Only the crisis staff read them."""
