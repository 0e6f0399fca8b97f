"""Tasks: an owner (a person or a role), a deadline, an origin and evidence.

The origin is the contribution that a task comes from, such as a plan section or a lesson. A task is to do, under way,
done or dropped, never deleted; each change appends a `Step`.
"""
