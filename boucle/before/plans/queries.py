"""Lookups of plans, sections and notes, with their territories, URLs and revision content."""

from typing import Any

from django.db.models import Case, Prefetch, Q, QuerySet, When
from django.urls import reverse

from boucle.before.plans.models import Note, Plan, Section
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory, Within

REMOVED_STATES = (State.REJECTED, State.WITHDRAWN, State.ARCHIVED)  # such a section is no longer part of its plan
# Contributions of unpublished plans.
CLOSED_SECTIONS = Q(section__plan__opened_at=None)
CLOSED_NOTES = Q(note__section__plan__opened_at=None)
UNPUBLISHED_SECTIONS = Q(contribution__state__in=[State.PROPOSED, State.RETURNED])


def _list_plans() -> QuerySet[Plan]:
    return Plan.objects.select_related("territory", "replaced_by").prefetch_related(
        Prefetch("shared_with", Territory.objects.order_by("name", "code"))
    )


def find_plan(slug: str) -> Plan | None:
    return _list_plans().filter(slug=slug).first()


def is_replaced_by_public_leaflet(plan: Plan) -> bool:
    return hasattr(plan, "replaced_by") and plan.replaced_by.is_public


def list_territory_plans(place: Territory) -> QuerySet[Plan]:
    """Return a territory's own plans, then those shared with it."""
    plans = _list_plans().filter(Q(territory=place) | Q(pk__in=place.shared_plans.values("pk")), replaced_by=None)
    return plans.order_by(Case(When(territory=place, then=0), default=1), "name", "id")


def list_inner_public_plans(place: Territory) -> QuerySet[Plan]:
    """Return the public plans of the territories inside `place`, except those shared with it."""
    if place.level == Level.COMMUNE:
        return Plan.objects.none()
    inside = Within.objects.filter(outside=place).exclude(inside=place).values("inside")
    plans = Plan.objects.select_related("territory").filter(territory__in=inside, opened_at__isnull=False)
    return plans.exclude(shared_with=place).order_by("territory__name", "name", "id")


def list_sections() -> KindQuerySet[Section]:
    return Section.objects.select_related("contribution__territory", "plan__territory", "parent", "keeper")


def find_section(reference: str) -> Section | None:
    contribution = lifecycle_queries.find_by_reference(reference)
    return (
        list_sections().filter(pk=contribution.pk).first()
        if contribution is not None and contribution.kind == "section"
        else None
    )


def list_plan_contributions(plan: Plan) -> QuerySet[Contribution]:
    return Contribution.objects.filter(Q(section__plan=plan) | Q(note__section__plan=plan))


def list_notes() -> KindQuerySet[Note]:
    return Note.objects.select_related(
        "contribution__territory", "section__contribution", "section__plan__territory", "taken_into__contribution"
    )


def find_note(reference: str) -> Note | None:
    return find_note_of_contribution(lifecycle_queries.find_by_reference(reference))


def find_note_of_contribution(contribution: Contribution | None) -> Note | None:
    if contribution is None or contribution.kind != "note":
        return None
    return list_notes().filter(pk=contribution.pk).first()


def _list_plan_territories(plan: Plan) -> QuerySet[Territory]:
    held = Q(outside=plan.territory_id) | Q(outside__in=plan.shared_with.values("pk"))
    return Territory.objects.filter(pk__in=Within.objects.filter(held).values("inside"))


def list_communes(plan: Plan) -> QuerySet[Territory]:
    return _list_plan_territories(plan).filter(level=Level.COMMUNE).order_by("name", "code")


def build_section_url(reference: str) -> str:
    return reverse("plans:section", args=[reference])


def build_plan_url(plan: Plan) -> str:
    return reverse("plans:plan", args=[plan.slug])


def build_law_url(plan: Plan) -> str:
    return reverse("plans:law", args=[plan.slug])


def serialize_section(contribution: Contribution) -> dict[str, Any]:
    section = Section.objects.select_related("plan").filter(pk=contribution.pk).first()
    if section is None:
        return {}
    return {
        "plan": section.plan.slug,
        "phase": section.phase,
        "hazard": section.hazard,
        "discipline": section.discipline,
        "content": section.content,
        "holder": section.holder,
        "evidence": section.evidence,
        "review_months": section.review_months,
    }


def get_section_search_text(contribution: Contribution) -> str:
    section = Section.objects.filter(pk=contribution.pk).first()
    if section is None:
        return ""
    return " ".join(
        (str(section.get_hazard_display()), str(section.get_discipline_display()), section.holder, section.evidence)
    )


def get_review_months(contribution: Contribution) -> int:
    return Section.objects.values_list("review_months", flat=True).get(pk=contribution.pk)


def serialize_note(contribution: Contribution) -> dict[str, Any]:
    note = Note.objects.select_related("section__contribution").filter(pk=contribution.pk).first()
    if note is None:
        return {}
    return {
        "section": note.section.contribution.reference,
        "variety": note.type,
        "passage": note.passage,
        "proposed": note.proposed,
        "speaker": note.speaker,
        "revision": note.revision,
    }


def get_note_passage(contribution: Contribution) -> str:
    return Note.objects.filter(pk=contribution.pk).values_list("passage", flat=True).first() or ""
