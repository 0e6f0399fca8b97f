"""Situation reports, which one member writes and another normally signs.

A *figure* is a count computed at a given time, with a link to the rows that it counts. A *section* is a text that
answers one question, and may be carried over from the last report. A *reader* gets each signed report by email and
needs no account.
"""
