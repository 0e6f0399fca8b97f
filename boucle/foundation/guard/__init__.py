"""Spam protection for public forms, without storing IP addresses or calling third parties.

Submissions are counted per hour under a daily hash of the client's network. Forms carry a signed timestamp, a honeypot,
an idempotency key and, on busy networks, a proof of work. Requests for help are never delayed: see
`forms.HelpRequestForm` and `views.accepts_help_requests`.
"""
