"""Ballots: opened with an access code, filled in, submitted and verified by a receipt."""
