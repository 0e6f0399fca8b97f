"""Matches between a need and an offer: proposal, consent of both sides, and outcome."""
