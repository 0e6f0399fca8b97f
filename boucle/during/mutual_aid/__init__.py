"""Mutual aid between neighbours: needs, offers, and follow-up until help has happened.

A `Need` and an `Offer` are contributions that appear on no public page, list or export. A `Match` joins them: it is
proposed, accepted by both, then confirmed by each. Neither side sees the other's email or phone number; messages are
relayed through their private pages. A *dispatcher* follows a territory's needs.
"""
