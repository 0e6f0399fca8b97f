"""Build the set-up checklist. Whether a step is done is worked out from the site's settings and data."""

from dataclasses import dataclass

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.models import Interview, Plan
from boucle.before.town.models import Finding
from boucle.commons.plugins.registry import FirstStep, list_plugins
from boucle.during.crisis.models import Source
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.core.counts import compile_test, count_together
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory
from boucle.site.setup import purposes
from boucle.site.setup.datasets import queries as datasets_queries

EMAIL_TESTED = "email_tested"  # stored once the mail server accepts a test
POSTPONED = "postponed:"  # prefix of a stored step key
STEP_PURPOSES = {  # the other steps are for every site
    "map": {purposes.PLAN, purposes.DIRECTORY},
    **{key: {purposes.PLAN} for key in ("sms", "sources", "plan", "exercise")},
    **{key: {purposes.DIRECTORY} for key in ("directory", "listings")},
    "participation": {purposes.PARTICIPATION},
    "research": {purposes.RESEARCH},
}


@dataclass(frozen=True)
class Step:
    key: str
    title: str
    help_text: str
    url: str
    is_done: bool
    is_started: bool = False


@dataclass(frozen=True)
class Checklist:
    steps: list[Step]
    postponed: set[str]  # keys
    territory: Territory | None
    purposes: list[str]
    has_answered: bool  # what the site is for

    @property
    def done_count(self) -> int:
        return sum(step.is_done for step in self.steps)

    @property
    def next_step(self) -> Step | None:
        return next((step for step in self.steps if not step.is_done and step.key not in self.postponed), None)


def build_checklist(user: User) -> Checklist:
    stored = stored_settings.load()
    scope = accounts_queries.list_scopes(user).filter(post=Post.COORDINATOR).first()
    counts = count_together(
        {
            "sms": OutgoingSms.objects.filter(status__in=(Status.SENT, Status.DELIVERED)),
            "members": User.objects.filter(is_active=True).exclude(pk=user.pk),
            "invitations": Invitation.objects.all(),
            "sources": Source.objects.filter(is_on=True, neighbour_site=None),
            "findings": Finding.objects.filter(town__in=[scope.territory_id] if scope else [0]),
            "answers": Finding.objects.filter(answered__isnull=False),
            "plans": Plan.objects.all(),
            "interviews": Interview.objects.filter(territory__in=[scope.territory_id] if scope else [0]),
            "exercises": Situation.objects.filter(nature=Nature.EXERCISE),
            "crises": Situation.objects.public(),
            "listings": compile_test(Contribution.objects.filter(kind="initiative")),
            **{f"{step.key}.{at}": rows for step in _list_first_steps() for at, rows in enumerate(step.records)},
        }
    )
    steps = _list_site_steps(stored, counts)
    if scope:
        place = scope.territory
        steps = [_build_data_step(place, counts), *steps, *_list_territory_steps(place, counts)]
        steps += _list_method_steps(place, counts)
    chosen = purposes.list_chosen(stored)
    return Checklist(
        [step for step in steps if step.key not in STEP_PURPOSES or STEP_PURPOSES[step.key] & set(chosen)],
        {name.removeprefix(POSTPONED) for name in stored if name.startswith(POSTPONED)},
        scope.territory if scope else None,
        chosen,
        purposes.SETTING in stored,
    )


def _list_site_steps(stored: dict[str, str], counts: dict[str, int]) -> list[Step]:
    def is_set(*names: str) -> bool:
        return all(name in stored or stored_settings.is_locked(name) for name in names)

    has_name = is_set("BOUCLE_NAME") or bool(settings.BOUCLE["LOGO"])
    has_publisher = is_set("BOUCLE_PUBLISHER", "BOUCLE_CONTACT")
    rows = [
        ("identity", _("Name and logo"), _("Shown at the top of every page."), has_name),
        ("origin", _("Public URL"), _("Where residents will find the site."), is_set(stored_settings.ORIGIN)),
        ("legal", _("Legal notice"), _("Publisher, contact and data protection officer."), has_publisher),
        ("email", _("Email"), _("For invitations, tasks and alerts. Ends with a test."), EMAIL_TESTED in stored),
        ("sms", _("SMS"), _("To call out the crisis team and alert residents, even at night."), bool(counts["sms"])),
    ]
    return [Step(key, title, text, reverse("site:settings", args=[key]), is_done) for key, title, text, is_done in rows]


def _build_data_step(territory: Territory, counts: dict[str, int]) -> Step:
    title = _("Public data")
    if counts["findings"] and not counts["answers"]:
        url = reverse("town:suggestions", args=[territory.slug])
        return Step("map", title, _("Tick what was found."), url, False, is_started=True)
    help_text = _("Streets, risks, schools and the town hall’s number, without typing them.")
    is_done = all(state.is_settled for state in datasets_queries.list_states())
    return Step("map", title, help_text, reverse("site:datasets"), is_done)


def _list_territory_steps(territory: Territory, counts: dict[str, int]) -> list[Step]:
    slug = [territory.slug]
    has_colleagues = bool(counts["members"] or counts["invitations"])
    return [
        Step(
            "colleagues",
            _("Colleagues"),
            _("Invite those who will work with you."),
            reverse("accounts:invite"),
            has_colleagues,
        ),
        Step(
            "sources",
            _("Official sources"),
            _("Weather warnings, floods and power cuts."),
            reverse("crisis:sources", args=slug),
            bool(counts["sources"]),
        ),
        _build_plan_step(territory, counts),
        Step(
            "exercise",
            _("First exercise"),
            _("Play a scenario. No alert is sent to residents."),
            reverse("crisis:start", args=slug, query={"nature": Nature.EXERCISE.value}),
            bool(counts["exercises"]),
        ),
    ]


def _list_method_steps(territory: Territory, counts: dict[str, int]) -> list[Step]:
    slug = [territory.slug]
    return [
        Step(
            "directory",
            _("Open the help directory"),
            _("Say what is happening, and invite a referent for each theme."),
            reverse("crisis:start", args=slug, query={"event": "confinement-sanitaire"}),
            bool(counts["crises"]),
        ),
        Step(
            "listings",
            _("First listings"),
            _("Import a list that you already have."),
            reverse("opendata:import", args=slug),
            bool(counts["listings"]),
        ),
        *(_build_first_step(step, territory, counts) for step in _list_first_steps()),
    ]


def _list_first_steps() -> list[FirstStep]:
    return [step for plugin in list_plugins() for step in plugin.first_steps]


def _build_first_step(step: FirstStep, territory: Territory, counts: dict[str, int]) -> Step:
    is_done = any(counts[f"{step.key}.{at}"] for at in range(len(step.records)))
    return Step(step.key, str(step.title), str(step.summary), reverse(step.route, args=[territory.slug]), is_done)


def _build_plan_step(territory: Territory, counts: dict[str, int]) -> Step:
    if counts["interviews"]:
        url = reverse("plans:interview", args=[territory.slug])
        return Step("plan", _("First plan"), _("The questionnaire is not finished."), url, False, is_started=True)
    url = reverse("plans:managed_plans" if counts["plans"] else "plans:new", args=[territory.slug])
    help_text = _("Answer a few questions, or import the plan that you have.")
    return Step("plan", _("First plan"), help_text, url, bool(counts["plans"]))
