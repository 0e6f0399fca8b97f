"""The standby laptop, which runs a crisis while the site is unreachable.

The laptop keeps a *copy* of the site's database. During an outage it *takes over* from that copy. It later *hands back*
its changes as a *journal*, which the site merges. See docs/adr/standby-laptop.md.
"""
