"""Every link, button and email of the demo works for every role.

Covers a running situation, an open exercise, an ended exercise and a closed crisis.
"""

from collections.abc import Callable, Iterator
from urllib.parse import urldefrag

import pytest
from django.test import Client
from django.urls import reverse
from playwright.sync_api import Page, Response, expect
from pytest_django.fixtures import Settings
from pytest_django.live_server_helper import LiveServer

from boucle.before.dominos.models import Schedule
from boucle.before.plans.models import Plan
from boucle.demo import liege_basin, seed
from boucle.demo.consultations import consent, short_rounds
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.during.crisis.models import Signal
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from tests.journeys import emails
from tests.journeys.crawler import INCOMPLETE, MAX, Crawler, get_view_name
from tests.journeys.links_helpers import sign_in

Reader = tuple[User | None, list[str]]
SIGN_IN = "account_login"


def list_entry_urls() -> Iterator[str]:
    """List the public entry points: the home pages and every situation."""
    yield "/"
    for place in territories_queries.list_open_territories():
        yield reverse("site:territory", args=[place.slug])
    for situation in Situation.objects.select_related("territory"):
        yield reverse("moderation:situation_public", args=[situation.territory.slug, situation.slug])


def visitor() -> Reader:
    """Without an account: by the homes, by codes, by the private link of one contribution of each kind and state."""
    rows = {(row.kind, row.state): row for row in Contribution.objects.filter(erased_at=None).order_by("pk")}
    private = [path for row in rows.values() if (path := lifecycle_queries.build_private_path(row))]
    return None, private + [
        reverse("consultations:take_part", args=[code]) for code in (consent.CODE, short_rounds.CODE)
    ]


def referent() -> Reader:
    """Moderates the town, and does not coordinate it."""
    return villeurbanne.REFERENT.get_user(), [reverse("moderation:queue")]


def coordinator() -> Reader:
    return villeurbanne.COORDINATOR.get_user(), [reverse("moderation:queue")]


def plan_manager() -> Reader:
    """The coordinator of the basin that has the demo's plan, exercises and lessons."""
    return liege_basin.COORDINATOR.get_user(), [reverse("moderation:queue")]


def facilitator() -> Reader:
    """The coordinator's walk through the pages of consultations and workshops."""
    slug = villeurbanne.get_town().slug
    return coordinator()[0], [reverse(name, args=[slug]) for name in ("site:participation", "consultations:list")]


def french_plan() -> Reader:
    """The coordinator's walk through the pages of plans."""
    return coordinator()[0], list_plan_urls()


def belgian_plan() -> Reader:
    """The plan manager's walk through the pages of plans."""
    return plan_manager()[0], list_plan_urls()


def list_plan_urls() -> list[str]:
    lists = [reverse("plans:list", args=[place.slug]) for place in territories_queries.list_open_territories()]
    return lists + [reverse("plans:plan", args=[plan.slug]) for plan in Plan.objects.all()]


def service() -> Reader:
    return liege_basin.REFERENT.get_user(), [reverse("tasks:mine")]


def staff() -> Reader:
    """Sits in the crisis staff of a commune: sees everything there, decides on nothing."""
    user = accounts_actions.create_member(
        email="cellule@boucle.example", name="Cellule de crise", password=seed.PASSWORD
    )
    trooz = Territory.objects.get(code=liege_basin.TROOZ)
    accounts_actions.grant_scope(
        user=user, offer=accounts_rules.ScopeOffer(territory=trooz, rights=frozenset({Right.SEE, Right.OPERATE}))
    )
    return user, [reverse("tasks:mine")]


def crisis_room() -> Reader:
    """The others stop at the door of a room; this walk goes through one that has a signal and a report."""
    town, user = villeurbanne.get_town(), villeurbanne.COORDINATOR.get_user()
    emails.queue_observation_emails(town, user)
    emails.queue_report_emails(town, user)
    return user, [reverse("crisis:board", args=[Signal.objects.latest("pk").room_id])]


ROOM_EMAILS = {
    Template.SIGNAL_CHECKED,
    Template.SITUATION_REPORT,
    Template.OPEN_ITEMS,
    Template.ALERT,
    Template.SMS_GATEWAY,
}
ROLES = (visitor, referent, coordinator, plan_manager, service, staff)


@pytest.mark.usefixtures("demo", "db")
def test_the_demo_has_every_situation_to_walk() -> None:
    """A real one and an exercise, each running and over."""
    found = {(each.nature in PUBLIC_NATURES, each.is_closed) for each in Situation.objects.all()}
    assert len(found) == 4


@pytest.mark.usefixtures("demo", "db")
@pytest.mark.exhaustive  # in CI, the sweeps' crawl follows each kind of link and presses each kind of button
@pytest.mark.parametrize("role", [*ROLES, facilitator, crisis_room, french_plan, belgian_plan])
def test_no_link_and_no_button_is_dead(role: Callable[[], Reader]) -> None:
    user, own = role()
    client = Client(headers={"accept-language": "fr"}, raise_request_exception=False)
    if user is not None:
        client.force_login(user)
    entries = [] if role is facilitator else list_entry_urls()  # the coordinator's walk opens them as the same user
    walk = Crawler(client, MAX, goes_on=lambda address: is_walked_by(role, address)).through([*own, *entries])
    assert len(walk.read) > 50
    assert walk.problems == []


def is_walked_by(role: Callable[[], Reader], address: str) -> bool:
    """Share the site among the walks: the crisis room has its own, as do the plans for those who manage them."""
    is_plan = get_view_name(address).startswith("plans:")
    is_participation = get_view_name(address).startswith(("consultations:", "workshops:"))
    if role is facilitator:
        return is_participation
    if role is coordinator and is_participation:
        return False
    if role in (french_plan, belgian_plan):
        return is_plan
    if role in (coordinator, plan_manager) and is_plan:
        return False
    return address.startswith("/room/") == (role is crisis_room)


def fetch(page: Page, sent_email: str, address: str) -> Iterator[str]:
    """Request an email's link with the page's session, and yield any problem."""
    answer = page.request.get(address)
    if not answer.ok or get_view_name(answer.url) == SIGN_IN:
        yield f"{sent_email}: {address} answers {answer.status} at {answer.url}"


def follow(page: Page, sent_email: str, address: str) -> Iterator[str]:
    """Open an email's link, press the page's main button, and yield any problem."""
    if address.endswith((".ics", ".pdf")):  # another program takes it
        yield from fetch(page, sent_email, address)
        return
    answer = page.goto(address)
    if answer is None or not answer.ok:
        yield f"{sent_email}: {address} answers {answer and answer.status}"
        return
    if get_view_name(page.url) == SIGN_IN:
        yield f"{sent_email}: {address} stops at the sign-in page"
        return
    if page.locator("[hidden]:visible").count():
        yield f"{sent_email}: {address} shows what is hidden"
    main_buttons = page.locator("main .button--primary:not([href^='tel:']):visible")
    button = main_buttons.or_(page.locator("main button:not([type=button]):visible")).first
    if not button.count():
        return
    words = button.inner_text()
    if button.get_attribute("data-copy"):
        page.context.grant_permissions(["clipboard-write", "clipboard-read"])
        button.click()
        expect(button).to_have_text(button.get_attribute("data-done"))
        return
    answers: list[Response] = []

    def keep_navigation(response: Response) -> None:
        if response.request.is_navigation_request():
            answers.append(response)

    page.on("response", keep_navigation)
    if button.evaluate("button => button.form?.matches('[data-outbox=background]:valid')"):
        with page.expect_response(lambda each: each.request.method == "POST") as sent:
            button.click()
        answers.append(sent.value)
    elif button.evaluate("button => button.form?.matches('[data-outbox]:is(:valid, [novalidate])')"):
        with page.expect_navigation():  # which starts only once the outbox has the answer
            button.click()
    else:
        button.click()
    page.wait_for_load_state()
    page.remove_listener("response", keep_navigation)
    if not answers and not page.locator(":invalid").count():
        yield f"{sent_email}: “{words}” on {address} does nothing"
    wrong = [each.status for each in answers if each.status >= 400 and each.status not in INCOMPLETE]
    if wrong:
        yield f"{sent_email}: “{words}” on {address} answers {wrong}"


@pytest.mark.exhaustive  # in CI, the sweeps' crawl opens the links of the emails that it causes
@pytest.mark.usefixtures("own_demo")
def test_every_link_of_every_email_opens_and_its_main_button_works(
    page: Page, live_server: LiveServer, settings: Settings
) -> None:
    settings.ORIGIN = live_server.url
    found: dict[tuple[str, ...], emails.ReceivedEmail] = {}
    for one in emails.send_sample_emails():
        found.setdefault((one.kind, *sorted(map(get_view_name, one.links))), one)
    assert {one.kind for one in found.values()} == set(Template.values) - ROOM_EMAILS
    problems: list[str] = []
    opened: set[tuple[User | None, str]] = set()
    for one in found.values():
        sign_in(page, live_server, one.user)
        for link in one.links:
            if (one.user, link) not in opened:
                problems += follow(page, one.kind, link)
                opened.add((one.user, link))
    assert problems == []


@pytest.mark.usefixtures("own_demo")
def test_every_link_of_every_crisis_room_email_works(page: Page, live_server: LiveServer, settings: Settings) -> None:
    settings.ORIGIN = live_server.url
    written = list(emails.send_room_emails())
    assert {one.kind for one in written} >= ROOM_EMAILS
    inboxes: dict[User | None, dict[str, str]] = {}
    for one in written:
        inboxes.setdefault(one.user, {}).update({urldefrag(link).url: one.kind for link in one.links})
    problems: list[str] = []
    pressed: set[str] = set()
    for user, kinds in inboxes.items():
        sign_in(page, live_server, user)
        for link, kind in kinds.items():
            # Many members get the same link: it must open for each, and the first presses its button.
            problems += fetch(page, kind, link) if link in pressed else follow(page, kind, link)
            pressed.add(link)
    assert problems == []


@pytest.mark.usefixtures("demo", "db")
def test_every_public_run_page_weighs_under_50_kb() -> None:
    """These are the demo's heaviest public pages."""
    client = Client(headers={"accept-language": "fr"})
    runs = Schedule.objects.values_list("inventory__slug", "slug")
    assert max(len(client.get(reverse("dominos:run", args=run)).sent_content) for run in runs) < 50_000  # type: ignore[attr-defined]  # see tests/whitespace.py
