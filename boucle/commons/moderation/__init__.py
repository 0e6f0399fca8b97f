"""Moderation queue, decisions, escalation and periodic reviews; the coordinators' dashboard and situation pages.

A user's *queue* lists the contributions that await their decision. An *item* is one such contribution, shown with its
diff, possible duplicates and history. A *decision* applies a lifecycle verb, such as publish or reject. A *fiche* is a
contribution with a public page. A *review* asks an author whether a published fiche is still true.
"""
