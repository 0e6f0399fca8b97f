"""A town whose private data all contains the same marker, and every route that could leak it."""

import io
import itertools
import uuid
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from django.test import Client

from boucle.after.library.reports import actions as reports_actions
from boucle.commons.search.counts import actions as counts_actions
from boucle.during.initiatives.actions import visitors
from boucle.foundation.core import counters
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.site.access.routes import iter_routes
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType
from tests.before.plans.entries_leaks_helpers import SECRET, SHOWN, create_marked_sections
from tests.factories import (
    accounts,
    actors,
    consultations,
    contributions,
    dominos,
    initiatives,
    lessons,
    library,
    plan_pages,
    plans,
)
from tests.site import planted_files

POINT = "45.731913"  # of a home
PHONE = planted_files.PHONE
PERSON = ContactDetails(name=f"{SECRET} Anne", phone=PHONE, email=f"{SECRET}@exemple.fr")
SERVICES = f"""id,name,kind,people,vulnerability,lat,lon
home,Respirateur {SECRET},devices,1,devices,{POINT},4.9101
"""
REPORT = f"""Rencontres de l’eau

SESSION 1 – Boire pendant une coupure, 4 février 2031

Mme Zzsecret raconte la nuit.
Intervenante : Anne Zzsecret, infirmière

TERRAINS

- Une fontaine ouverte, dit Anne {SECRET.upper()}.
"""
FORMATS = ("csv", "geojson", "atom")


@dataclass
class Town:
    """Values for URL parameters. `references` is keyed by URL prefix: `s` for `/s/REFERENCE/`."""

    place: Territory
    references: dict[str, list[str]] = field(default_factory=dict)
    slugs: dict[str, str] = field(default_factory=dict)  # by URL prefix
    known: dict[str, str] = field(default_factory=dict)  # by route parameter name

    def values(self, path: str, name: str) -> list[str]:
        start = path.split("/")[0]
        if name == "reference":
            return self.references.get(start) or self.references["s"][:1]
        if name == "slug":
            return [self.slugs.get(start, self.place.slug)]
        return [self.known[name]] if name in self.known else []


def plant() -> Town:
    """Create public and private content in every package."""
    situations_actions.load_themes()
    town = Town(territories_actions.open_territory(territory=contributions.commune("Bron")))
    for room in (plant_plan, plant_dominos, plant_lessons, plant_library, plant_fiches, plant_people):
        room(town)
    for number in range(4):
        counts_actions.record_empty_search(territory=town.place, q=f"{SECRET} Anne", address=f"192.0.2.{number}")
    counters.flush()
    while jobs.process_outbox():
        pass
    return town


def plant_plan(town: Town) -> None:
    plan = plans.plan(town.place)
    sections = create_marked_sections(plan)
    planted_files.import_means(plan)
    note = plan_pages.note(sections[0], email=PERSON.email)
    town.slugs["plans"] = plan.slug
    town.references |= {"s": [each.contribution.reference for each in sections], "n": [note.contribution.reference]}
    town.known |= {"uid": str(sections[0].contribution.uid), "identifier": str(note.contribution.uid), "number": "1"}


def plant_dominos(town: Town) -> None:
    from boucle.before.dominos.files import actions as files_actions
    from boucle.before.dominos.files import parser

    made = dominos.town(town.place)
    read = parser.parse_files(made, io.BytesIO(SERVICES.encode()), None, f"registre {SECRET}")
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read)
    home = made.services.get(code="home")
    dominos.need(home, made.services.get(code="feeder"), likely=60)
    town.slugs["dominos"] = made.slug
    town.known |= {"schedule": dominos.schedule(made).slug, "code": home.code}


def plant_lessons(town: Town) -> None:
    silent = lessons.published(town.place, words=f"{SECRET} a tout vu.", may_quote=False, pseudonym=SECRET)
    lessons.testimony(town.place, words=f"{SECRET} attend.", pseudonym=SECRET)
    lesson = lessons.lesson(territory=town.place)
    town.references |= {"testimonies": [silent.contribution.reference], "l": [lesson.contribution.reference]}


def plant_library(town: Town) -> None:
    keeper = accounts.coordinator(town.place)
    draft = library.draft(REPORT, territory=town.place, user=keeper)
    report = reports_actions.publish_draft(draft=draft, user=keeper)
    sheets = report.sheet.parts.select_related("contribution")
    every = [report, *(each.contribution for each in sheets)]
    every += [part.contribution for each in sheets for part in each.parts.select_related("contribution")]
    town.references["b"] = [*(each.reference for each in every), planted_files.import_reference(town.place)]


def plant_fiches(town: Town) -> None:
    fiche = initiatives.published(town.place, title=f"Soupe {SHOWN}", email=PERSON.email)
    visitors.create_report(contribution=fiche, text=f"{SECRET} habite au 14.", form_key=uuid.uuid4())
    visitors.create_claim(
        contribution=fiche, organisation="Croix", reason=f"{SECRET} le dit.", contact=PERSON, form_key=uuid.uuid4()
    )
    town.references["f"] = [fiche.reference]
    opened = {"initiative": "f", "sheet": "b", "actor": "a"}
    for kind in planted_files.importable():
        town.references.setdefault(opened[kind.code], []).extend(planted_files.import_fiches(town.place, kind))


def plant_people(town: Town) -> None:
    actor, asker = actors.actor(email=PERSON.email), actors.create_actor("Équipe Eaux")
    actors.asked_meeting(asker, actor, words=f"{SECRET} vous salue.")
    row = consultations.consultation(territory=town.place, access=Access.PUBLIC)
    item = consultations.item(row)
    opened = consultations.open_round(row, [item, consultations.item(row, ItemType.OPEN)])
    planted_files.import_people(row)
    for _ in range(6):
        voice, code = consultations.participant(row)
        for asked in opened.asked.select_related("item"):
            value = f"{SECRET} écrit." if asked.item.type == ItemType.OPEN else 7
            answers.save_answer(
                participant=voice, item=asked.item, value=value, reason=f"{SECRET} pense.", may_quote=False
            )
        answers.submit_ballot(participant=voice, code=code)
    consultations.close_round(opened)
    town.references.setdefault("a", []).append(actor.contribution.reference)
    town.references["c"] = [row.contribution.reference]


def build_urls(path: str, town: Town) -> list[str]:
    """Build a route's URLs: one, or several when its reference may be of several things."""
    names = [part.split(">")[0].split(":")[-1] for part in path.split("<")[1:]]
    if "(?" in path or path.startswith("^"):
        return []
    found = []
    for values in itertools.product(*(town.values(path, name) for name in names)):
        address = path
        for value in values:
            address = address[: address.index("<")] + value + address[address.index(">") + 1 :]
        found.append("/" + address.rstrip("$"))
    return found


@dataclass(frozen=True)
class Response:
    status: int
    text: str


def fetch_all_routes(client: Client, town: Town) -> dict[str, Response]:
    """Return every route's response, by URL.

    Each route is requested once; one that shows something is also requested for the other things of its kind, and one
    that gives data for its other formats.
    """
    found: dict[str, Response] = {}
    for path in dict.fromkeys(route.path for route in iter_routes()):
        first, *others = build_urls(path, town) or [""]
        waiting = [first] if first else []
        while waiting:
            address = waiting.pop()
            response: Any = client.get(address)
            body = b"".join(response.streaming_content) if response.streaming else response.content
            found[address] = Response(response.status_code, body.decode(errors="replace"))
            if response.status_code != HTTPStatus.OK:
                continue
            if address == first:
                waiting += others + ([f"{first}?format=json"] if path.startswith("t/") else [])
            elif address.endswith("=json") and response["Content-Type"].startswith("application/json"):
                waiting += [address.replace("=json", f"={each}") for each in FORMATS]
    return found
