"""The standby laptop: it keeps a copy of the site, runs a crisis during an outage, then hands its changes back.

The reasons for the design are in docs/adr/standby-laptop.md.
"""
