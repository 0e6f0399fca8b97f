"""Facilitated workshops, in a room or remote, that lead from questions to projects with an owner.

A `Workshop` is a sequence of `Step`s, and a *format* is a preset sequence. In each step, participants write, group,
rate or rewrite cards, often those of an earlier step. A `Card` records the cards that it derives from, so that a
project can be traced back to the first questions. A `Participant` has a nickname and no account. A `Mark` is a
participant's vote on a card, or the room's show of hands.
"""
