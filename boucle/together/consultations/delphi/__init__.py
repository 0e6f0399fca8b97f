"""Delphi method: ratings in rounds, feedback between rounds, and verdicts by a predefined rule."""
