"""Initiatives and practical resources that people propose and search for.

An *initiative* is a contribution that offers help or seeks helpers; its *fiche* is its public page. Its *hours* are an
OpenStreetMap expression, indexed as weekly *spans*. A *report* flags a problem with a fiche; a *claim* is an
organisation's request to own it. A *pending proposal* awaits confirmation by email. A *relay* forwards a visitor's
message without revealing the author's address.
"""
