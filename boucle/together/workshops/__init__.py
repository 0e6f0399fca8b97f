"""Facilitated workshops, in a room or remote, that lead from questions to projects with an owner.

A `Workshop` is a sequence of `Step`s. Each has a type (write cards, group them, vote with dots, rewrite, place on two
axes, consent, project sheets) and takes an earlier step's cards as input. A `Card` retains its text and column when
grouped, and records the cards it derives from, so that a project can be traced to the first questions. A `Participant`
has a nickname and no account. A `Mark` is a participant's vote on a card, or the room's show of hands. A format is a
preset sequence of steps.
"""
