"""The state machine shared by everything that people submit.

Each state change of a `Contribution` is a `Transition` in an append-only, hash-chained history that also feeds the
outbox. Content is versioned in `Revision`, and personal data is stored apart in `Contact`. Kinds (initiatives, lessons,
sections…) register here and add only their own fields.
"""
