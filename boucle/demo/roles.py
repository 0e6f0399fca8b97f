"""The roles that a visitor can try in the demo, and the page on which each role starts."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import Hazard
from boucle.demo import garon_valley, seed
from boucle.demo.villeurbanne import context
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.together.workshops.models import Workshop


@dataclass(frozen=True)
class Role:
    label: Any
    member: seed.Member | None  # residents have no account


ROLES = {
    "resident": Role(_("Try as a resident"), None),
    "mayor": Role(_("Try as the mayor"), context.MAYOR),
    "dispatcher": Role(_("Try as a dispatcher"), context.DISPATCHER),
    "facilitator": Role(_("Try as a facilitator"), context.FACILITATOR),
    "group": Role(_("Try as a group of communes"), garon_valley.COORDINATOR),
}


def find_account(member: seed.Member) -> User | None:
    """Return the demo account, or None if it was disabled or made staff.

    Any visitor can sign in to this account, so it must never have staff rights.
    """
    return User.objects.filter(email=member.email, is_active=True, is_staff=False).first()


def find_flood() -> Situation | None:
    floods = Situation.objects.filter(
        territory__code=context.CODE, nature=Nature.REAL, activation__scenario__hazard=Hazard.FLOOD
    )
    return floods.select_related("territory").order_by("pk").first()


def build_landing_url(role: str, flood: Situation) -> str:
    if role == "resident":
        return f"{reverse('site:territory', args=[flood.territory.slug])}?situation={flood.slug}"
    if role == "group":
        group = garon_valley.find_group()
        return reverse("site:communes", args=[group.slug]) if group else ""
    if role == "facilitator":
        workshops = Workshop.objects.filter(facilitator__email=context.FACILITATOR.email)
        reference = workshops.order_by("pk").values_list("contribution__reference", flat=True).first()
        return reverse("workshops:lead", args=[reference]) if reference else reverse("accounts:account")
    return reverse("crisis:board" if role == "mayor" else "crisis:signals", args=[flood.pk])
