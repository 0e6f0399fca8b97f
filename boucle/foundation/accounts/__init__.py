"""User accounts, invitations and permissions.

A `Scope` grants a user rights (see, decide, edit, export) on a territory. A referent's scope may be limited to one
theme, and a coordinator's covers them all. An `Invitation` offers a scope by email. `rules.can` checks a single right,
and `queries` filters lists by right and finds an item's assignees.
"""
