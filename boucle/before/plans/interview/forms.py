"""The forms of the interview (the questionnaire that drafts a plan), one per step."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, ClassVar

from django import forms
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.enums import Channel, Hazard
from boucle.before.plans.interview import imported, model_text, queries
from boucle.before.plans.sections.command_posts import list_command_posts
from boucle.before.town.enums import MEETING_PLACES, Content, MeansType, Ownership, StakeType
from boucle.before.town.importing.directory_import import get_details
from boucle.before.town.models import Role
from boucle.before.town.records.actions import editing, locking
from boucle.before.town.records.base_form import CONTACT_FIELDS
from boucle.before.town.records.rows import Row, save_rows
from boucle.before.town.records.sets import EntrySet
from boucle.foundation.accounts.models import User
from boucle.foundation.core.countries.widgets import HazardCheckboxes
from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.core.text import fold
from boucle.foundation.territories.models import Territory

COMMON_HAZARDS = (Hazard.STORM, Hazard.HEAT, Hazard.SNOW, Hazard.SHEDDING, Hazard.DROUGHT, Hazard.WATER, Hazard.HEALTH)
MAX_UNFOLDED, MAX_RECORDED = 3, 20  # rows of one list; the others are edited in the list itself


class StepForm(forms.Form):
    """A step of the interview: the questions whose answers become text, and rows of the town's lists."""

    title: ClassVar[Any]
    lede: ClassVar[Any]
    is_saved = False

    def __init__(self, data: Any, *, territory: Territory, answers: queries.Answers, step: str) -> None:
        super().__init__(data, initial=answers.get(step))
        self.territory = territory
        self.country = model_text.load_model(territory)
        self.is_group = model_text.writes_pics(territory)
        self.drafted = imported.list_drafted_plans(territory).first()
        by_default = {"risks": {"plan": self.drafted.slug}} if self.drafted else {}
        self.imported = imported.ImportedPlan(territory, by_default | answers)
        self.lists: dict[str, list[Row]] = {}  # by heading

    @property
    def rows(self) -> list[Row]:
        return [row for rows in self.lists.values() for row in rows]

    @property
    def references(self) -> list[forms.BoundField]:
        return [each for each in self if each.name in self.country["references"]]

    def list_recorded(self, blank: Row, entries: Sequence[Any]) -> list[Row]:
        is_long = len(entries) > MAX_UNFOLDED
        return [
            replace(blank, key=f"{blank.key}_{each.pk}", legend=str(each), entry=each, is_folded=is_long)
            for each in entries[:MAX_RECORDED]
        ]

    def list_blanks(self, blank: Row, count: int, unfolded: int = 0) -> list[Row]:
        """Return `count` new rows, and any further one that was posted."""
        return [
            replace(blank, key=f"{blank.key}{number}", legend=f"{blank.legend} ({number})", is_folded=number > unfolded)
            for number in range(1, MAX_RECORDED)
            if number <= count or self.data.get(f"{blank.key}{number}-{blank.shown[0]}")
        ]

    def build_service_row(self, key: str, label: str, entry: Role | None) -> Row:
        entry = entry or next((each for each in self.imported.directory if each.function == label), None)
        directory = self.imported.get_set(Content.DIRECTORY)
        return Row(key, str(entry or label), directory, ["public_phone"], entry, {"function": label})

    def save(self, user: User) -> None:
        save_rows(self.rows)


class RisksForm(StepForm):
    title = gettext_lazy("Local risks")
    lede = gettext_lazy("Each risk that you tick gets its instructions, its alert message and any tasks.")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        self.known = queries.list_known_risks(self.territory)
        self.held = [risk.hazard for risk in (*self.known, *self.imported.list_entries(Content.RISKS))]
        drafted = self.drafted
        plans = [(plan.slug, plan.name) for plan in (*imported.list_plans(self.territory), drafted) if plan]
        newest = imported.ImportedPlan(self.territory, {"risks": {"plan": plans[0][0]}} if plans else {})
        described = [
            code for code, each in model_text.load("hazards").items() if newest.find_section(each.get("topic", ""))
        ]
        hazards = self.build_hazards(described)
        if drafted and len(plans) == 1:
            planned = drafted.scenarios.values_list("hazard", flat=True)
            hazards.initial = [code for code in (*planned, *self.held) if code in model_text.list_hazard_codes()]
            hazards.help_text = _("Tick a new risk to add it. Nothing is removed from the plan.")
            self.fields["plan"] = forms.CharField(initial=drafted.slug, disabled=True, widget=forms.HiddenInput)
            self.fields["hazards"] = hazards
            return
        if plans:
            self.fields["plan"] = forms.ChoiceField(
                label=_("Plan to complete"),
                help_text=_("Its text and lists are kept. The questionnaire adds what is missing."),
                choices=[*plans, ("new", _("None: create another plan"))],  # “new” is a reserved slug
                initial=plans[0][0],
            )
        self.fields |= {"hazards": hazards, "local": self.build_local(), **self._build_references()}

    def build_hazards(self, described: list[str]) -> forms.MultipleChoiceField:
        hint = _("The national register lists these, which the plan will include: %(risks)s.")
        unknown = _("No official list of this commune’s risks is loaded: the most common ones are ticked.")
        return forms.MultipleChoiceField(
            label=_("Risks to prepare for"),
            help_text=hint % {"risks": ", ".join(risk.label for risk in self.known)} if self.known else unknown,
            choices=[(code, capfirst(Hazard(code).label)) for code in model_text.list_hazard_codes()],
            initial=[*COMMON_HAZARDS, *described, *self.held, *([] if self.known else [Hazard.FLOOD])],
            widget=HazardCheckboxes,
            error_messages={"required": _("Tick at least one risk.")},
        )

    def build_local(self) -> forms.Field:
        return TextField(
            label=_("Exposed areas and past events"),
            help_text=_("Residents will read this: the streets that flood first, for example. Name nobody."),
            max_length=3000,
            required=False,
            widget=textarea(4),
        )

    def _build_references(self) -> dict[str, forms.Field]:
        return {
            key: LineField(label=label, help_text=f"{capfirst(hint)}.", max_length=300, required=False)
            for key, (label, hint) in self.country["references"].items()
        }


class RolesForm(StepForm):
    title = gettext_lazy("Who does what")
    lede = gettext_lazy("For a second role, the name is enough. Contact details are never public.")
    hints: ClassVar[dict[str, Any]] = {
        "director": gettext_lazy("Directs operations and signs orders."),
        "coordinator": gettext_lazy("Leads the crisis team, and takes any role left vacant."),
        "secretary": gettext_lazy("Answers the phone and keeps the log."),
        "information": gettext_lazy("Alerts and informs residents."),
        "logistics": gettext_lazy("Closes roads and provides equipment."),
        "care": gettext_lazy("Opens shelters and calls vulnerable people."),
        "deputy": gettext_lazy("Is called when the mayor does not answer."),
        "d1": gettext_lazy("Named by the rescue zone."),
        "d2": gettext_lazy("Named by the federal health inspector."),
        "d3": gettext_lazy("Named by the police zone."),
    }

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        team = self.imported.get_team_set()
        roles: dict[str, dict[str, Any]] = {
            key: {"function": role["name"], "discipline": role.get("discipline", ""), "rank": rank}
            for rank, (key, role) in enumerate(self.country["roles"].items(), start=1)
        }
        roles["deputy"] = {"function": self.country["terms"]["deputy"]}
        self.roles = {
            key: Row(
                key, fields["function"], team, CONTACT_FIELDS, self.imported.find_role(key), fields, self.hints[key]
            )
            for key, fields in roles.items()
        }
        self.roles["director"].is_required = self.roles["coordinator"].is_required = True
        member = {"function": site_gettext("Member of the crisis team")}
        other = Row("person", _("Member of the crisis team"), team, CONTACT_FIELDS, defaults=member)
        self.lists[_("Crisis team")] = [*self.roles.values(), *self.list_blanks(other, 2)]
        if members := self._build_member_rows(team):
            self.lists[_("Security cell and coordination committee")] = members
        self.names = queries.list_names(self.territory)

    def _build_member_rows(self, team: EntrySet) -> list[Row]:
        """They follow the town's own roles in the call order."""
        rows = []
        members = self.country.get("members", {})
        for rank, (key, member) in enumerate(members.items(), start=len(self.country["roles"]) + 1):
            fields = {"function": member["name"], "discipline": member["discipline"], "rank": rank}
            entry = self.imported.find_role(key)
            rows.append(Row(key, member["name"], team, CONTACT_FIELDS, entry, fields, self.hints[key]))
        return rows

    def clean(self) -> None:
        deputy, director = (self.data.get(f"{key}-contact_name") for key in ("deputy", "director"))
        if deputy and deputy == director:
            self.add_error(None, _("Nobody stands in for themselves."))

    def save(self, user: User) -> None:
        """Also give each role its place in the call order, and the vacant ones to the coordinator."""
        super().save(user)
        roles = dict(self.roles)
        deputy = roles.pop("deputy")
        if deputy.entry:
            fields = {"stands_in_for": roles["director"].entry}
            editing.update_entry(entry_set=deputy.entry_set, entry=deputy.entry, user=user, fields=fields)
        if self.imported.is_drafted:
            return  # staff may have changed the roles since
        coordinator = get_details(locking.reload_entry(roles["coordinator"].entry))
        for row in roles.values():
            if row.entry:
                editing.update_entry(entry_set=row.entry_set, entry=row.entry, user=user, fields=row.defaults)
            else:
                editing.add_entry(entry_set=row.entry_set, user=user, fields=row.defaults, contact=coordinator)


class PlacesForm(StepForm):
    title = gettext_lazy("Meeting place and shelters")
    lede = gettext_lazy("Choose buildings outside the exposed areas.")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        post, fallback = map(self._build_meeting_row, MEETING_PLACES)
        if not self.imported.plan:
            post.is_required = True
            post.defaults = {**post.defaults, **self._suggest_hall()}
        self.lists[_("Where the crisis team meets")] = [post, fallback]
        shown = ["name", "address", "seats", "beds", "contact_name", "contact_phone", "is_open"]
        shown += [] if self.is_group else ["is_offered"]
        blank = Row("shelter", _("Add a shelter"), self.imported.get_set(Content.REFUGES), shown)
        blank.hint = _("The person is whoever has its keys at night. Their details are never public.")
        recorded = self.list_recorded(blank, self.imported.list_entries(Content.REFUGES))
        self.lists[_("Shelters")] = [*recorded, *self.list_blanks(blank, 3, unfolded=0 if recorded else 1)]

    def _build_meeting_row(self, kind: StakeType) -> Row:
        places = list_command_posts(self.territory, self.imported.plan)
        entry = next((each for each in places if each.variety == kind), None)
        defaults = {"variety": kind.value, "is_open": False}
        return Row(
            kind.value,
            capfirst(str(kind.label)),
            self.imported.get_set(Content.STAKES),
            ["name", "address"],
            entry,
            defaults,
        )

    def _suggest_hall(self) -> dict[str, str]:
        address = queries.find_hall_address(self.territory)
        return {"name": capfirst(self.country["terms"]["hall"]), "address": address} if address else {}


class EquipmentForm(StepForm):
    title = gettext_lazy("Means of warning and equipment")
    lede = gettext_lazy("Enter the essentials. You can complete the inventory or import a spreadsheet later.")
    stock_legend = gettext_lazy("Municipal equipment: quantities")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        channels = forms.MultipleChoiceField(
            label=_("How you alert residents"),
            choices=[(code, capfirst(Channel(code).label)) for code in model_text.load("shared")["channels"]],
            initial=[Channel.DOOR, Channel.WEB, Channel.POSTER],
            widget=forms.CheckboxSelectMultiple,
            error_messages={"required": _("Tick at least one means of warning.")},
        )
        if not (self.imported.is_drafted or self.is_group):
            self.fields["channels"] = channels
        entry_set = self.imported.get_set(Content.MEANS)
        known = self.imported.list_entries(Content.MEANS)
        usual = [
            Row(
                f"stock{index}",
                name,
                entry_set,
                ["quantity"],
                defaults={"name": name, "variety": kind, "quantity": None},
            )
            for index, (name, kind, pattern) in enumerate(model_text.load("shared")["equipment"])
            if not any(re.search(pattern, fold(each.name)) for each in known)
        ]
        self.lists[str(self.stock_legend)] = [
            *self.list_recorded(Row("means", "", entry_set, ["quantity"]), known),
            *usual,
        ]
        defaults = {"variety": MeansType.MACHINE, "ownership": Ownership.PRIVATE, "quantity": None}
        shown = ["name", "quantity", "variety", "ownership", "holder", "contact_phone"]
        blank = Row("means", _("Add a resource"), entry_set, shown, defaults=defaults)
        self.lists[_("Other resources: farmers, companies, pooled equipment")] = self.list_blanks(blank, 3)


class ContactsForm(StepForm):
    title = gettext_lazy("Useful numbers and sensitive sites")
    lede = gettext_lazy("National emergency numbers are already in the plan.")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        services = {
            key: self.build_service_row(key, label, self.imported.find_service(key))
            for key, label in self.imported.list_services().items()
        }
        if "hall" in services:
            services["hall"].hint = _("Residents will read this number.")
        self.lists[_("Useful numbers")] = list(services.values())
        shown = ["name", "variety", "address", "contact_phone"]
        blank = Row("site", _("Add a site"), self.imported.get_set(Content.STAKES), shown, defaults={"is_open": False})
        sites = [each for each in self.imported.list_entries(Content.STAKES) if each.variety not in MEETING_PLACES]
        self.lists[_("Sensitive sites")] = [
            *self.list_recorded(blank, sites),
            *self.list_blanks(blank, 4, unfolded=0 if sites else 1),
        ]


STEPS: dict[str, type[StepForm]] = {
    "risks": RisksForm,
    "roles": RolesForm,
    "places": PlacesForm,
    "equipment": EquipmentForm,
    "contacts": ContactsForm,
}
