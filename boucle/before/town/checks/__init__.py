"""The yearly check: holders confirm their own details by a private link, and staff confirm the rest."""
