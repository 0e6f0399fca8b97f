"""Every kind of contribution gets marked private data, and no public output may contain the marker."""

import io
import uuid
import zipfile

from boucle.commons.opendata.exports import FORMATS
from boucle.during.crisis.shelters.actions import register
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Nature
from boucle.site.catalogue.exports import files, inclusion
from boucle.site.catalogue.ogc import queries as ogc_queries
from boucle.site.catalogue.queries import datasets
from boucle.site.catalogue.views import SYNTAXES
from tests import scenes
from tests.factories import contributions, rooms, search
from tests.site import planted
from tests.site.planted import PERSON, SECRET, Response
from tests.site.planted_secrets_helpers import leaks

MARKED = {"title": f"Titre {SECRET}", "text": f"Texte {SECRET}.", "address": f"rue {SECRET}"}
PRIVATE_KINDS = {"need", "offer", "observation"}


@scenes.scene
def town(flood):
    place = flood.town
    exercise = contributions.situation(place, nature=Nature.EXERCISE)
    for kind in contributions.kinds():
        content = MARKED if kind in PRIVATE_KINDS else {}
        made = contributions.proposed(place, kind=kind, contact=PERSON, **content)
        author = rules.Principal(secret=made.secret)
        public = contributions.advance_to_state(made.contribution, State.PUBLISHED, author)
        if registry.get_kind(kind).is_moderated and kind not in PRIVATE_KINDS:
            lifecycle_actions.revise(contribution=public, content={"text": MARKED["text"]}, by=author)
        for state in (State.PROPOSED, State.REJECTED):
            contributions.contribution(state, territory=place, kind=kind, **MARKED)
        rehearsed = contributions.contribution(State.PUBLISHED, territory=place, kind=kind, **MARKED)
        Contribution.objects.filter(pk=rehearsed.pk).update(nature=Nature.EXERCISE, situation=exercise)
    household = register.HouseholdDraft(SECRET, 1, planted.PHONE, SECRET, SECRET)
    register.check_in(shelter=flood.shelter, user=flood.crew.mayor, drafts=[household], form_key=uuid.uuid4())
    rooms.signal(flood.crew.room, f"{SECRET} a de l’eau dans sa cave.")
    search.work()
    return place


def list_outputs(town):
    page = f"/t/{town.slug}"
    yield from (f"{page}/{path}" for path in ("data/", "embed/alerts/", "embed/list/", "feed.atom"))
    yield from (f"/catalogue.{extension}" for extension in SYNTAXES)
    yield from (f"{page}/data/inclusion/{table}.json" for table in inclusion.TABLES)
    for key, dataset in datasets.get_datasets().items():
        yield from (f"{page}/data/{key}.{each}" for each in files.list_extensions(dataset, dataset.summarize(town)))
    yield from (f"/ogc/collections/{each.id}/items?bbox=-180,-90,180,90" for each in ogc_queries.list_collections(town))
    for name in FORMATS:
        yield from (f"/api/v1/fiches?territory={town.code}&kind={kind}&format={name}" for kind in registry.KINDS)


def fetch(client, url):
    response = client.get(url)
    body = b"".join(response.streaming_content) if response.streaming else response.content
    if url.endswith(".xlsx"):
        with zipfile.ZipFile(io.BytesIO(body)) as archive:
            body = b"".join(map(archive.read, archive.namelist()))
    return Response(response.status_code, body.decode())


def test_no_public_output_leaks_private_data_of_any_kind(town, client):
    outputs = {url: fetch(client, url) for url in list_outputs(town)}
    assert {each.status for each in outputs.values()} == {200}
    assert "Soupe de midi" in outputs[f"/t/{town.slug}/data/lessons.xlsx"].text
    for uid in Contribution.objects.filter(title=MARKED["title"]).values_list("uid", flat=True):
        for url in (f"/api/v1/fiches/{uid}", f"/ogc/collections/{town.slug}.initiatives/items/{uid}"):
            outputs[url] = fetch(client, url)
    assert leaks(outputs) == []
