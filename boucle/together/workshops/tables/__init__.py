"""Parallel tables: their topics, seats and rapporteurs."""
