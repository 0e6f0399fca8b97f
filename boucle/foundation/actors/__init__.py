"""Actors: organisations and people listed in the directory with their consent.

An `Actor` is a contribution; a `Subject` is a theme that it knows, seeks or offers. A `Tie` is a working relationship
confirmed by both sides. A `Meeting` is an introduction request: emails are exchanged only if it is accepted. The engine
scores matches between actors and gives its reasons.
"""
