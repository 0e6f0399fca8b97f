"""The states of consultations and workshops that the demo lacks."""

from datetime import timedelta

from django.http import HttpResponse
from django.test import Client
from django.urls import reverse

from boucle.demo.villeurbanne import context as villeurbanne
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Consultation, Passage, Survey
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.opinions import maps
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.surveys import actions as surveys_actions
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.formats.step_kinds import STEP_KINDS
from boucle.together.workshops.meeting import actions as meeting_actions
from boucle.together.workshops.models import Workshop
from boucle.together.workshops.people import actions as people_actions
from boucle.together.workshops.people import cookies
from boucle.together.workshops.steps.actions import editing
from boucle.together.workshops.tables import actions as tables_actions
from tests import html_forms
from tests.factories import accounts, consultations, mutual_aid, workshops
from tests.sweeps.crawl import Walk


def planned_round():
    row = consultations.consultation(territory=mutual_aid.place())
    user = consultations.facilitator(row)
    rounds_actions.plan_round(consultation=row, user=user, items=[consultations.item(row)])
    unasked = consultations.item(row)
    yield Walk(
        user,
        [
            reverse("consultations:item", args=[row.contribution.reference, unasked.number]),
            _build_url("facilitate", row),
            _build_url("items", row),
            _build_url("rounds", row),
        ],
    )


def panel():
    """An open round, with panellists by email and by letter."""
    row = consultations.consultation(territory=mutual_aid.place(), access=Access.PANEL)
    user = consultations.facilitator(row)
    with clock.freeze(clock.now() - timedelta(days=3)):
        [invitation] = consultations.invited(row, 1)
        panel_actions.invite_person(consultation=row, user=user, details=ContactDetails(name="Odile Vasseur"))
        consultations.open_round(row)
    yield Walk(user, [_build_url("panel", row)])
    yield Walk(None, [reverse("consultations:take_part", args=[invitation.code])], "consultations")


def opinions():
    row = Consultation.objects.get(method=Method.OPINIONS)
    facilitator = Client()
    facilitator.force_login(consultations.facilitator(row))
    maps.refresh_map(row)
    html_forms.submit(facilitator, _build_url("groups", row), "Enregistrer ce nom", name="Les prudents")
    yield Walk(consultations.facilitator(row), [_build_url("groups", row)])


def statements():
    """A panellist who has voted on all of them, and one who has not started."""
    row = consultations.consultation(Method.OPINIONS, territory=mutual_aid.place(), access=Access.PANEL)
    Consultation.objects.filter(pk=row.pk).update(is_open_to_statements=True)
    items = [consultations.item(row, ItemType.STATEMENT) for _ in range(2)]
    invitations = consultations.invited(row, 2)
    consultations.open_round(row, items)
    participant = answers.get_or_create_participant(code=invitations[0].code)
    for item in items:
        opinions_actions.cast_vote(participant=participant, item=item, value=1)
    for invitation in invitations:
        yield Walk(None, [reverse(f"consultations:{name}", args=[invitation.code]) for name in ("take_part", "vote")])


def ballots():
    """A budget's empty ballot, and a newcomer to a Delphi's second round who has answered everything."""
    budget = Consultation.objects.filter(
        method=Method.BUDGET, rounds__opened_at__isnull=False, rounds__closed_at=None
    ).earliest("pk")
    yield Walk(None, [reverse("consultations:ballot", args=[consultations.participant(budget)[1]])])
    row = consultations.consultation(territory=mutual_aid.place(), access=Access.PANEL)
    Consultation.objects.filter(pk=row.pk).update(link_key=None)  # as an earlier release left it
    row.refresh_from_db()
    items = [consultations.item(row), consultations.item(row)]
    invitation, _other = consultations.invited(row, 2)
    consultations.close_round(consultations.open_round(row, items))
    consultations.open_round(row, items)
    participant = answers.get_or_create_participant(code=invitation.code)
    for item in items:
        answers.save_answer(participant=participant, item=item, value=4)
    yield Walk(None, [reverse("consultations:take_part", args=[invitation.code])])


def closed_vote():
    row = consultations.consultation(territory=mutual_aid.place())
    consultations.answered(consultations.open_round(row), 4)
    consultations.close(row)
    yield Walk(consultations.facilitator(row), [_build_url("decision", row)])


def survey():
    place = mutual_aid.place()
    user = accounts.coordinator(place)
    grid = {
        "title": "Après la crue",
        "purpose": "Comprendre",
        "sites": ["Centre"],
        "questions": ["Qu’avez-vous fait ?"],
    }
    made = surveys_actions.create_survey(territory=place, user=user, **grid)
    yield Walk(user, [reverse("consultations:interviews", args=[made.pk])], "consultations")
    shown = surveys_actions.create_survey(territory=place, user=user, **grid)
    Survey.objects.filter(pk=shown.pk).update(published_at=clock.now())
    yield Walk(None, [reverse("consultations:survey_public", args=[shown.pk])])
    published = Survey.objects.earliest("pk")
    user = villeurbanne.COORDINATOR.get_user()
    passage = Passage.objects.earliest("pk")
    surveys_actions.unpublish(survey=published, user=user)
    yield Walk(user, [reverse("consultations:passage", args=[published.pk, passage.pk])])


def workshop_steps():
    """A workshop at a step of each type, with cards to work on and a participant."""
    kinds = {kind.type: code for code, kind in reversed(STEP_KINDS.items())} | {StepType.CARDS: "mirror"}
    for step_type, kind in kinds.items():
        made, user = workshops.workshop("free", place=mutual_aid.place())
        participant, secret = people_actions.join_workshop(workshop=made, nickname="Awa")
        workshops.participant(made, "Sami")
        step = editing.add_step(workshop=made, user=user, kind=kind)
        if step_type == StepType.BREAKOUT:
            tables_actions.add_tables(breakout=step, user=user, format_code="question", count=2)
        if step_type == StepType.TALK:
            step.settings["events"] = ["Le pont est fermé."]
            step.save()
        first = workshops.step_under_way(made, user, 1)
        workshops.written(first, "Prévenir plus tôt", "Ouvrir le gymnase", "Lister les groupes", author=participant)
        step = workshops.step_under_way(made, user, step.number)
        yield Walk(user, [reverse("workshops:lead", args=[made.contribution.reference])])
        if step_type in (StepType.MODELS, StepType.CARDS):
            card = editing.create_prepared_card(step, "Une navette")
            yield Walk(user, [reverse("workshops:card", args=[made.contribution.reference, card.pk])])
        yield _visit(made, secret)


def workshop_dates():
    made, user = workshops.workshop(place=mutual_aid.place())
    meeting_actions.propose_date(workshop=made, user=user, starts_at=clock.now() + timedelta(days=9))
    yield Walk(None, [reverse("workshops:take_part", args=[made.code])])
    yield _visit(made, people_actions.join_workshop(workshop=made, nickname="Awa")[1])
    yield Walk(user, [reverse("workshops:meeting", args=[made.contribution.reference])])


def ended_workshops():
    for made in Workshop.objects.exclude(ended_at=None).order_by("pk"):
        names = ("workshops:lead", "workshops:preview")
        yield Walk(made.facilitator, [reverse(name, args=[made.contribution.reference]) for name in names])


def _build_url(name, consultation):
    return reverse(f"consultations:{name}", args=[consultation.contribution.reference])


def _visit(workshop, secret):
    response = HttpResponse()
    cookies.set_participant_cookie(response, workshop, secret)
    return Walk(None, [reverse("workshops:take_part", args=[workshop.code])], cookies=response.cookies)


PARTS = (
    planned_round,
    panel,
    opinions,
    statements,
    ballots,
    closed_vote,
    survey,
    workshop_steps,
    workshop_dates,
    ended_workshops,
)
