"""Erase who a case is. Dates, statuses and counts remain for the debrief."""

from django.db import models
from django.db.models import CharField, Q, QuerySet, Value
from django.db.models.functions import Cast, Concat, StrIndex, Substr

from boucle.during.cases import registry
from boucle.during.cases.models import Case
from boucle.during.cases.rules import NAME_RETENTION
from boucle.foundation.core import clock


def match_expired_cases() -> Q:
    is_old = Q(situation__closed_at__lt=clock.now() - NAME_RETENTION) & ~Q(key__contains=":purged:")
    return Q(is_old, *(~match() for match in registry.STILL_FOLLOWED))


def erase_cases(cases: QuerySet[Case]) -> None:
    _detach_channels(cases)
    origin = Substr("key", 1, StrIndex("key", Value(":")))
    key = Concat(origin, Value("purged:"), Cast("pk", CharField()))
    emptied = dict.fromkeys(("name", "name_key", "phones", "address", "street", "door", "remarks", "place"), "")
    unlinked = dict.fromkeys(("contact", "similar_to", "address_parts", "lat", "lon"))
    cases.update(key=key, number=0, is_fragile=False, **emptied, **unlinked)


def _detach_channels(cases: QuerySet[Case]) -> None:
    """A stay or a message is kept for its own time, and would still say who the case was."""
    for relation in Case._meta.related_objects:
        if relation.on_delete is models.SET_NULL and relation.related_model is not Case:
            name = relation.field.name
            relation.related_model._base_manager.filter(**{f"{name}__in": cases}).update(**{name: None})
