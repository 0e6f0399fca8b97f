"""The roles that a visitor can try in the demo, and the page on which each role starts."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.lessons.models import Change
from boucle.before.plans.enums import Hazard
from boucle.demo import seed
from boucle.demo.villeurbanne import context
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.together.workshops.models import Workshop


@dataclass(frozen=True)
class Role:
    label: Any
    hint: Any
    member: seed.Member | None  # residents have no account


ROLES = {
    "resident": Role(
        gettext_lazy("Try as a resident"), gettext_lazy("Find a shelter, ask for help or offer it."), None
    ),
    "mayor": Role(
        gettext_lazy("Try as the mayor"), gettext_lazy("Lead the crisis team and alert residents."), context.MAYOR
    ),
    "dispatcher": Role(
        gettext_lazy("Try as a dispatcher"), gettext_lazy("Take calls and verify reports."), context.DISPATCHER
    ),
    "facilitator": Role(
        gettext_lazy("Try as a facilitator"), gettext_lazy("Lead a workshop with residents."), context.FACILITATOR
    ),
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
    if role == "facilitator":
        workshops = Workshop.objects.filter(facilitator__email=context.FACILITATOR.email)
        reference = workshops.order_by("pk").values_list("contribution__reference", flat=True).first()
        return reverse("workshops:lead", args=[reference]) if reference else reverse("accounts:space")
    return reverse("watch:board" if role == "mayor" else "watch:signals", args=[flood.pk])


def list_cycle_links(flood: Situation) -> list[tuple[str, str]]:
    """Return (label, URL) for the town's plan and for the lesson that changed it, or [] if no lesson did."""
    changes = Change.objects.filter(section__territory=flood.territory).order_by("pk")
    change = changes.values_list(
        "section__section__plan__name", "section__section__plan__slug", "lesson__contribution__reference"
    ).first()
    if change is None:
        return []
    name, slug, reference = change
    return [
        (name, reverse("plans:plan", args=[slug])),
        (_("The lesson that changed this plan"), reverse("lessons:lesson", args=[reference])),
    ]
