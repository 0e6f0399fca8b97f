"""Outgoing email and SMS, and subscriptions.

An `OutgoingEmail` is queued for the worker and refers to its recipient by `Contact` or `User`, never by address. A
`Subscription` receives digests. In the demo, emails go to a public mailbox instead.
"""
