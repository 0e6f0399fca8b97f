"""Deliberation statistics on plain values and arrays, without Django. Each module cites its sources.

`delphi*`: Delphi rounds. `opinions`: the opinion map. `ballots`, `allocation`: dot voting and budgets. `sortition`:
panels drawn by lot.
"""
