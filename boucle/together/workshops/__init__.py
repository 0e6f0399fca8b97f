"""Facilitated workshops, in a room or remote, that lead from questions to projects with an owner.

A `Workshop` has a programme of `Step`s, and a *format* is a preset sequence of steps. In each step, participants write,
group, rate or rewrite cards, often those of an earlier step. During a *breakout* step, each `Table` runs steps of its
own. A `Card` records the cards that it derives from, so that a project can be traced back to the first questions. A
`Participant` has a nickname and no account. A `Mark` is a participant's vote on a card, or a count of paper votes.
"""
