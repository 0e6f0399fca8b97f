"""Signals for the modules above."""

from django.dispatch import Signal

reading = Signal()  # the table is about to be read
