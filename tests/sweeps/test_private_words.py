"""What a form does not announce as public is in no public page, export or feed, and in no email's subject."""

from urllib.parse import urlsplit

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse

from boucle.after.lessons.enums import Stage
from boucle.before.plans.notes.actions import submit_note
from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.signals.actions import triage
from boucle.foundation.lifecycle import jobs
from boucle.foundation.messages.jobs import send_all_due
from boucle.foundation.territories.actions import open_territory
from tests.factories import contributions, lessons, plans, rooms
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit
from tests.sweeps.facts import Fact, Town
from tests.sweeps.readings import list_showing, read_site, squeeze
from tests.tiers import sample

pytestmark = [pytest.mark.essential, pytest.mark.slow, pytest.mark.usefixtures("db", "gateway")]
SAID_BY_AN_ORDER = {"an order names its shelter, and staff approve its words before it is sent": "refuges"}


def comment_each_section(town):
    for number, section in enumerate(town.plan.sections.all()):
        page = reverse("plans:comment", args=[section.contribution.reference])
        words = f"Zqcomment{number}x"
        assert submit(town.client, page, page, text=words).status_code == 302
        yield Fact(page, "comment", words, is_private=True)


def read_public(town):
    home = reverse("site:territory", args=[town.place.slug])
    texts = read_site(Client(), ["/", home, reverse("plans:plan", args=[town.plan.slug]), "/sitemap.xml"])
    while jobs.process_outbox():
        pass
    send_all_due()
    return texts | {"subjects": squeeze(" ".join(each.subject for each in mail.outbox))}


@pytest.mark.parametrize("is_open", sample([True, False], [True]))
def test_no_private_word_reaches_the_public(is_open):
    town = Town()
    facts = [*town.type_facts(is_open=is_open), *comment_each_section(town)]
    town.publish()
    calm = read_public(town)
    with town.flood():
        flooded = read_public(town)
    sections = [f"/s/{each.contribution.reference}/" for each in town.plan.sections.all()]
    for_staff = read_site(town.client, [*town.list_edit_pages(), *sections], namespaces=())
    private = [fact for fact in facts if fact.is_private]
    assert [fact for fact in private if not list_showing(for_staff, fact.value)] == []
    leaks = {f"{fact.page} {fact.name}: {route}" for fact in private for route in list_showing(calm, fact.value)}
    unsaid = [fact for fact in private if not any(each in fact.page for each in SAID_BY_AN_ORDER.values())]
    leaks |= {f"{fact.page} {fact.name}: {route}" for fact in unsaid for route in list_showing(flooded, fact.value)}
    assert sorted(leaks) == []
    announced = [fact for fact in facts if fact.name in ("instructions", "assembly_point") and not fact.is_private]
    assert announced and all(list_showing(flooded, fact.value) for fact in announced)


@pytest.mark.parametrize("way", ["proposal", "note", "edit"])
def test_a_private_detail_in_a_changes_reason_is_published_only_once_its_author_was_asked(way):
    plan = plans.plan(open_territory(territory=contributions.commune()))
    section, user = plans.section(plan), plans.manager(plan)
    client, reference = client_for(user), section.contribution.reference
    lesson = lessons.lesson(Stage.ANALYSED, plan.territory, user=user).contribution
    note = submit_note(section=section, text="À revoir").contribution if way == "note" else None
    reason = "Mme Zqroux, 06 39 98 41 41, est restée seule"
    url, typed = {
        "proposal": (f"/l/{lesson.reference}/plan/?section={section.pk}", {"reason": reason}),
        "note": (note and f"/n/{note.reference}/take/", {"why": reason, "text": "Passer chez chacun."}),
        "edit": (reverse("plans:write", args=[reference]), {"why": reason, "text": "Passer chez chacun."}),
    }[way]
    path = urlsplit(url).path
    page = submit(client, url, path, **typed)
    assert "Zqroux" not in Client().get(f"/s/{reference}/versions/").text
    assert submit(client, page, path, is_clean=True).status_code == 302
    assert "Zqroux" in Client().get(f"/s/{reference}/versions/").text


@pytest.mark.parametrize("is_copied", [False, True])
@pytest.mark.parametrize("ending", ["news", "lowered"])
def test_a_calls_words_are_in_the_log_only_if_staff_chose_to_copy_them(ending, is_copied):
    crew = rooms.crew()
    room, client = crew.room, client_for(crew.mayor)
    call = {"what": "danger", "name": "Odile Roux", "text": "Ma voisine Zqvoisine est sous oxygène", "log": is_copied}
    submit(client, reverse("crisis:call", args=[room.pk]), "Enregistrer", address="3 rue Haute", **call)
    message = room.messages.get()
    if ending == "news":
        submit(client, reverse("crisis:party", args=[room.pk, message.case.root_id]), status="hospital")
    else:
        triage.triage_signal(signal=message.signal, user=crew.mayor, changes={"urgency": str(Urgency.SOON.value)})
    lines = room.entries.filter(text__contains="Zqvoisine")
    assert room.entries.filter(signal=message.signal, text__contains="traité").exists()
    assert (lines.exists(), lines.filter(text__contains="traité").exists()) == (is_copied, is_copied)
