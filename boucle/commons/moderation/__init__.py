"""Moderation queue, decisions, escalation, periodic reviews and the coordinators' dashboard.

The *queue* holds the contributions awaiting a user's decision: assigned to one of their scopes, or anywhere in their
territories and themes. An *item* is one of them, with its diff, possible duplicates and history. A *decision* is one
lifecycle verb. A *review* asks an author whether a published fiche is still true.
"""
