"""Moderation queue, decisions, escalation, periodic reviews and the coordinators' dashboard.

A user's *queue* lists the contributions that await their decision. An *item* is one such contribution, shown with its
diff, possible duplicates and history. A *decision* applies a lifecycle verb, such as publish or reject. A *review* asks
an author whether a published fiche is still true.
"""
