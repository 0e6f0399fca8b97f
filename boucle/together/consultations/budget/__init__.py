"""Dot, point and budget votes: ballots, and their outcome under each allocation rule."""
