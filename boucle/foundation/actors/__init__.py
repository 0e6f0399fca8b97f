"""Actors: organisations and people listed in the directory with their consent.

An `Actor` is a contribution; a `Subject` is a theme that it knows, seeks or offers. A `Tie` is a working relationship
confirmed by both sides. A `Meeting` is an introduction request: emails are exchanged only if it is accepted. The engine
scores matches between actors and gives its reasons. A `Stakeholder` is an entry of a territory's private map of actors,
with or without a profile; a `Relation` links two of them.
"""
