"""Decisions by consent: a proposal is clarified and amended until no objection remains."""
