"""Django signals for the packages above."""

from django.dispatch import Signal

masked = Signal()  # sender: a model; `ids`: its rows that lost words, whose caches and indexes are now stale
