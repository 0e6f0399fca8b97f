"""Detection of personal details in free text, without Django. Each caller chooses its types and what to do with them.

`detector` finds typed spans. `access` holds the wider net for ways into a home, for texts sent to a stranger.
"""
