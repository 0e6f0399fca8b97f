"""Add to the town's kit a recommendation that comes from a field survey or from a workshop's card."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.db import transaction
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.library.enums import NotebookPreset
from boucle.after.library.notebooks import actions
from boucle.commons.moderation.views import situation_context
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, formatting, text
from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.languages import site_language
from boucle.foundation.core.params import parse_int
from boucle.foundation.situations.enums import Phase
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.models import Survey
from boucle.together.workshops.lineage import actions as lineage_actions
from boucle.together.workshops.models import Card

MAX_TITLE_LENGTH, MAX_SOURCE_LENGTH = 120, 200


@dataclass(frozen=True)
class Origin:
    key: str
    initial: dict[str, str]
    back_url: str
    card: Card | None = None


class RecommendationForm(forms.Form):
    title = LineField(label=gettext_lazy("Recommendation"), max_length=MAX_TITLE_LENGTH)
    text = TextField(label=gettext_lazy("How to do it"), required=False, max_length=4000, widget=textarea(5))
    phase = forms.ChoiceField(
        label=gettext_lazy("When"),
        choices=lambda: [(value, capfirst(label)) for value, label in Phase.choices],
        widget=forms.RadioSelect,
    )
    source = LineField(
        label=gettext_lazy("Comes from"), help_text=gettext_lazy("Published with it."), max_length=MAX_SOURCE_LENGTH
    )
    is_filled = forms.BooleanField(label=gettext_lazy("Also publish the sheets supplied with Boucle"), required=False)
    form_key = FormKeyField()


@member_view("GET", "POST")
def add_to_kit(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Publish in the kit a recommendation of the survey `?survey=` or of the workshop's card `?card=`."""
    place, user = situation_context.require_coordinator(request, slug)
    origin = _find_origin(request, place)
    form = RecommendationForm(form_pages.get_post_data(request), initial=origin.initial)
    if place.notebooks.filter(preset=NotebookPreset.KIT).exists():
        del form.fields["is_filled"]
    return form_pages.form_page(
        request,
        form,
        save=lambda data: _save(place, user, origin, data),
        success=_("The recommendation is in the kit."),
        next_url=origin.back_url,
        title=_("Add to the kit"),
        submit_label=_("Publish"),
        cancel_url=origin.back_url,
    )


@site_language()
def _find_origin(request: HttpRequest, place: Territory) -> Origin:
    if "survey" in request.GET:
        survey = get_object_or_404(Survey, pk=parse_int(request.GET["survey"], 0), territory=place)
        source = _("field survey “%(title)s”") % {"title": survey.title}
        return Origin(survey.kit_key, {"source": source}, reverse("consultations:survey_synthesis", args=[survey.pk]))
    cards = Card.objects.filter(step__workshop__contribution__territory=place, is_aside=False)
    card = get_object_or_404(cards, pk=parse_int(request.GET.get("card"), 0))
    workshop = card.step.workshop
    day = workshop.opened_at or workshop.held_at
    source = _("workshop “%(title)s”") % {"title": workshop.contribution.title}
    title = text.truncate(card.text, MAX_TITLE_LENGTH)
    initial = {
        "title": title,
        "text": "" if card.full_text == title else card.full_text,
        "phase": Phase.values[card.lane] if card.step.has_phase_lanes else "",
        "source": f"{source}, {formatting.format_date(day)}" if day else source,
    }
    back_url = reverse("workshops:card", args=[workshop.contribution.reference, card.pk])
    return Origin(f"card:{card.pk}", initial, back_url, card)


@transaction.atomic
def _save(place: Territory, user: User, origin: Origin, data: dict[str, Any]) -> None:
    article = actions.add_recommendation(
        kit=actions.start_kit(territory=place, user=user, is_filled=data.get("is_filled", False)),
        user=user,
        content={"title": data["title"], "text": data["text"] or data["title"], "phase": data["phase"]},
        source=data["source"],
        origin_key=origin.key,
        form_key=data["form_key"],
    )
    if origin.card:
        lineage_actions.link_proposal(article, card=origin.card, user=user)
