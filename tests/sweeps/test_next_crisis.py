"""Whoever gave something that ended with one crisis is asked about it in the next, and loses nothing by agreeing."""

import re
from datetime import timedelta
from types import SimpleNamespace

from django.test import Client
from django.urls import reverse

from boucle.commons.moderation.actions import close
from boucle.during.crisis.workspace.actions.start import CrisisDraft, start_crisis
from boucle.during.mutual_aid.enums import TrustLevel
from boucle.during.mutual_aid.models import Offer
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs
from tests import scenes
from tests.factories import accounts, contributions, initiatives, mutual_aid, search, situations
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit

# The ledger: by kind, the button with which its author brings it into the next crisis, and its state after that.
COMES_BACK = {
    "initiative": ("Oui, toujours d’actualité", "published"),
    "offer": ("Proposer de nouveau mon aide", "proposed"),
}
NOT_ASKED_AGAIN = {
    "it is about one moment of one crisis": "need observation testimony",
    "it serves a plan, a consultation or a directory, whatever the crisis": "note challenge sheet statement idea actor",
}
PRIVATE_LINK = re.compile(r"/(?:still-true|neighbours/offer)/\S+")


def start(group, user, name):
    draft = CrisisDraft(name, "real", template=situations.template("confinement-sanitaire"))
    return start_crisis(territory=group, user=user, draft=draft)


@scenes.scene
def town():
    """A closed lockdown had a listing, a request, and a volunteer at each level of trust. Another has started."""
    group = initiatives.metropole()
    user = accounts.coordinator(group)
    place = contributions.commune()
    with clock.freeze(clock.now() - timedelta(days=30)):
        first = start(group, user, "Premier confinement")
        listing = initiatives.published(group, decider=user, situation=first, email="listing@example.org")
        authors = {"listing@example.org": listing}
        mutual_aid.need(place, email="need@example.org")
        for trust in TrustLevel:
            email = f"trust{trust.value}@example.org"
            offer, _secret = mutual_aid.offer(place, email=email)
            volunteers_actions.set_trust(offer=offer, user=user, trust=trust)
            authors[email] = offer.contribution
        close.process_closing(situation=close.close_situation(situation=first, by=user))
        search.work()
        jobs.send_all_due()
    return SimpleNamespace(group=group, user=user, authors=authors, second=start(group, user, "Deuxième confinement"))


def test_each_kind_with_a_private_page_is_in_the_ledger():
    kinds = {code for code, kind in registry.KINDS.items() if kind.follow_name}
    assert kinds == {*COMES_BACK, *" ".join(NOT_ASKED_AGAIN.values()).split()}


def test_the_take_over_asks_each_author_and_one_button_brings_them_back_as_trusted_as_before(town, mailoutbox):
    trust = dict(Offer.objects.values_list("pk", "trust"))
    submit(client_for(town.user), reverse("moderation:dashboard", args=[town.group.slug]), "Reprendre les fiches")
    mailoutbox.clear()
    jobs.send_all_due()
    asked = {each.to[0]: each.body for each in mailoutbox if each.to != [town.user.email]}
    assert asked.keys() == town.authors.keys()
    assert {each.kind for each in town.authors.values()} == COMES_BACK.keys()
    for email, row in town.authors.items():
        button, state = COMES_BACK[row.kind]
        submit(Client(), PRIVATE_LINK.search(asked[email])[0], button)
        assert Contribution.objects.filter(pk=row.pk, situation=town.second, state=state).exists()
    assert dict(Offer.objects.values_list("pk", "trust")) == trust
