"""User accounts, invitations and permissions.

A `Scope` grants rights (see, decide, edit, export) on a territory: to a referent for one theme or all, to a coordinator
for all. An `Invitation` offers a scope by email. `rules.can` checks one right in one place; `queries` filters lists by
right and finds an item's assignees.
"""
