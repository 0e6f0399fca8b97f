"""The states of mutual aid and of the help directory that the demo lacks."""

from datetime import timedelta
from uuid import uuid4

from django.test import Client
from django.urls import reverse

from boucle.commons.moderation.actions import review
from boucle.commons.moderation.views.dashboard import ALL_SITUATIONS
from boucle.during.initiatives.actions import proposals
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.circles import actions as circles_actions
from boucle.during.mutual_aid.interest import actions as interest_actions
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.models import Circle, RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.actions import ListedPerson
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.messages.enums import Frequency
from boucle.foundation.territories.models import Territory
from tests import html_forms
from tests.factories import accounts, initiatives, mutual_aid
from tests.sweeps import inboxes
from tests.sweeps.crawl import Walk


def matches():
    """One that awaits both answers, and one that is agreed."""
    place = mutual_aid.place()
    user = accounts.coordinator(place)
    for number, match in enumerate((_propose, mutual_aid.agreed)):
        need, need_secret = mutual_aid.need(place, email=f"odile{number}@exemple.fr", phone=f"04 00 00 00 1{number}")
        offer, offer_secret = mutual_aid.offer(place)
        match(need, offer)
        yield Walk(
            None, [reverse("mutual_aid:need", args=[need_secret]), reverse("mutual_aid:offer", args=[offer_secret])]
        )
        yield Walk(user, [mutual_aid.staff_path(need)])


def circle():
    """Its founder, and somebody who asks to join."""
    founder = Client()
    html_forms.submit(
        founder, reverse("mutual_aid:open_circle", args=[mutual_aid.place().slug]), name="Rue du Lac", nickname="Awa"
    )
    made = Circle.objects.latest("pk")
    circles_actions.join_circle(circle=made, nickname="Sami")
    url = reverse("mutual_aid:circle", args=[made.code])
    yield Walk(None, [url], cookies=founder.cookies)
    yield Walk(None, [url])


def calls_outside_a_crisis():
    town = Territory.objects.get(name="Feyzin")
    user = accounts.coordinator(town)
    register_actions.import_people(
        territory=town, user=user, people=[ListedPerson("Odile Vasseur", phones=("0400000007",))]
    )
    people = RegisteredPerson.objects.filter(territory=town)
    campaign = calls_actions.start_campaign(territory=town, user=user, name="Canicule", script="Buvez.", people=people)
    yield Walk(user, [reverse("mutual_aid:campaign", args=[campaign.pk])])


def listings():
    """Published with an email address, overdue, sent back, and awaiting its author's confirmation."""
    place = mutual_aid.place()
    user = accounts.coordinator(place)
    with clock.freeze(clock.now() - timedelta(days=20)):
        published = initiatives.published(place, decider=user)
        initiatives.proposed(place, title="Soupe du soir")
        returned = initiatives.proposed(place, title="Prêt de vélos").contribution
        lifecycle_actions.return_to_author(
            contribution=returned, by=lifecycle_rules.Principal(user=user), question="Où ?"
        )
    inbox = inboxes.Inbox()
    contact = lifecycle_actions.ContactDetails(email="awa@boucle.example")
    proposals.create_pending_proposal(
        territory=place, content=initiatives.content(), contact=contact, situation=None, form_key=uuid4()
    )
    urls = [reverse("initiatives:fiche", args=[published.reference]), review.build_confirmation_path(published)]
    yield Walk(None, urls + inbox.list_links())
    yield Walk(user, [reverse("moderation:dashboard", args=[place.slug], query={"situation": ALL_SITUATIONS})])


def call_for_interest():
    place = mutual_aid.place()
    user, closes_on = accounts.coordinator(place), clock.today() + timedelta(days=9)
    call = interest_actions.create_call(
        territory=place, user=user, title="Des repas", text="Pour dix foyers.", criteria=["Délai"], closes_on=closes_on
    )
    contact = lifecycle_actions.ContactDetails(email="awa@boucle.example")
    interest_actions.submit_application(
        call=call, organisation="Les Tilleuls", answers=["Demain"], details=contact, form_key=uuid4()
    )
    yield Walk(user, [reverse("mutual_aid:interest_grid", args=[call.pk])])


def subscription():
    made = messages_actions.subscribe(
        email="awa@boucle.example", territory=mutual_aid.place(), theme=None, rhythm=Frequency.HOURLY, language="fr"
    )
    yield Walk(None, [reverse("messages:unsubscribe", args=[messages_queries.sign_unsubscribe_token(made.pk)])])


def _propose(need, offer):
    workflow.propose_match(need=need, offer=offer, user=None)


PARTS = (matches, circle, calls_outside_a_crisis, listings, call_for_interest, subscription)
