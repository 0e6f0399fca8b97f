"""Situation reports: computed figures, and texts that one member writes and another signs.

A *figure* is a snapshot, with its time and a link to its rows. A *section* answers one question; its text may be
carried over from the last report, flagged until reviewed. A *reader* gets each signed report by email and needs no
account.
"""
