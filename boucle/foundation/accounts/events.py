"""Signals that the accounts app sends."""

from django.dispatch import Signal

invitation_created = Signal()  # invitation
invitation_closed = Signal()  # invitation: accepted, withdrawn or replaced
member_joined = Signal()  # scope
