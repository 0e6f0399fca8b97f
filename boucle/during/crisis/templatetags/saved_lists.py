"""The URLs of a crisis's registers, for `save_offline`."""

from django import template
from django.urls import reverse

from boucle.during.crisis.models import Room

register = template.Library()
MAX_LISTS = 15  # a device keeps 60 private pages


@register.simple_tag
def list_register_urls(room: Room) -> str:
    ids = room.shelters.filter(closed_at=None).values_list("pk", flat=True)[:MAX_LISTS]
    return " ".join(reverse("crisis:shelter", args=[room.pk, pk]) for pk in ids)
