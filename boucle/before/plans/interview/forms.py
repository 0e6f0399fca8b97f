"""The forms of the interview (the questionnaire that drafts a plan), one per step."""

import re
from typing import Any, ClassVar

from django import forms
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.enums import Channel, Hazard
from boucle.before.plans.interview import imported, model_text, queries
from boucle.before.town.enums import Content, MeansType, Ownership, StakeType
from boucle.foundation.core.fields import EmailField, LineField, PhoneField, TextField, textarea
from boucle.foundation.core.text import fold
from boucle.foundation.territories.models import Territory

COMMON_HAZARDS = (Hazard.STORM, Hazard.HEAT, Hazard.SNOW, Hazard.SHEDDING, Hazard.DROUGHT, Hazard.WATER, Hazard.HEALTH)
MAX_QUANTITY = 100_000


class StepForm(forms.Form):
    """A step of the interview. `groups` holds (legend, fields, is open) for each set of fields."""

    title: ClassVar[Any]
    lede: ClassVar[Any]
    contents: ClassVar[tuple[str, ...]] = ()  # the lists that this step adds to

    def __init__(self, data: Any, *, territory: Territory, answers: queries.Answers, step: str) -> None:
        super().__init__(data, initial=answers.get(step))
        self.territory = territory
        self.answers = answers
        self.phone_country = territory.country
        self.country = model_text.load_model(territory)
        self.is_group = model_text.writes_pics(territory)
        self.imported = imported.ImportedPlan(territory, answers)
        self._groups: list[tuple[str, list[str], bool]] = []
        self._rows: list[str] = []

    @property
    def known_entries(self) -> list[tuple[str, str]]:
        """Return the name of each record that the step adds to, and the address of its form."""
        return [
            (str(entry), reverse("town:edit", args=[self.territory.slug, content, entry.pk]))
            for content in self.contents
            for entry in self.imported.list_entries(content)
        ]

    def add_group(self, legend: str, fields: dict[str, forms.Field], *, is_open: bool = True) -> None:
        self.fields.update(fields)
        self._groups.append((legend, list(fields), is_open))

    def add_row(self, key: str, legend: str, columns: dict[str, forms.Field], *, is_open: bool) -> None:
        """Add a group of fields for one optional item of a list. Each field is named `<key>_<column>`.

        `columns` must have a "name" field, because a row without a name is ignored.
        """
        self._rows.append(key)
        self.add_group(legend, {f"{key}_{name}": field for name, field in columns.items()}, is_open=is_open)

    @property
    def groups(self) -> list[tuple[str, list[forms.BoundField], bool]]:
        return [
            (legend, [self[name] for name in names], is_open or any(self._has_input(name) for name in names))
            for legend, names, is_open in self._groups
        ]

    def _has_input(self, name: str) -> bool:
        return not isinstance(self.fields[name], forms.ChoiceField) and bool(self[name].value())

    def clean(self) -> None:
        for key in self._rows:
            is_started = any(self._has_input(name) for name in self.fields if name.startswith(f"{key}_"))
            if is_started and self.cleaned_data.get(f"{key}_name") == "":
                self.add_error(f"{key}_name", _("Enter a name, or empty the other fields of this entry."))


def _build_line(label: str, max_length: int = 160) -> LineField:
    return LineField(label=label, max_length=max_length, required=False)


def _build_number(label: str, least: int = 1) -> forms.IntegerField:
    return forms.IntegerField(label=label, min_value=least, max_value=MAX_QUANTITY, required=False)


def _build_select(label: str, choices: list[tuple[str, Any]], initial: str) -> forms.ChoiceField:
    return forms.ChoiceField(label=label, choices=[(key, capfirst(text)) for key, text in choices], initial=initial)


class RisksForm(StepForm):
    title = gettext_lazy("Local risks")
    lede = gettext_lazy("Each risk that you tick gets its instructions, its alert message and any tasks.")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        self.known = queries.list_known_risks(self.territory)
        self.held = [risk.hazard for risk in (*self.known, *self.imported.list_entries(Content.RISKS))]
        drafted = imported.list_drafted_plans(self.territory).first()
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
            self.fields["plan"] = forms.CharField(initial=drafted.slug, disabled=True)
            self.add_group("", {"hazards": hazards})
            return
        if plans:
            plan = forms.ChoiceField(
                label=_("Plan to complete"),
                help_text=_("Its text and lists are kept. The questionnaire adds what is missing."),
                choices=[*plans, ("new", _("None: create another plan"))],  # “new” is a reserved slug
                initial=plans[0][0],
            )
            self.add_group("", {"plan": plan})
        self.add_group("", {"hazards": hazards, "local": self.build_local()})
        if references := self._build_references():
            self.add_group(_("Reference documents, which the law asks for"), references)

    def build_hazards(self, described: list[str]) -> forms.MultipleChoiceField:
        hint = _("The national register lists these, which the plan will include: %(risks)s.")
        unknown = _("No official list of this commune’s risks is loaded: the most common ones are ticked.")
        return forms.MultipleChoiceField(
            label=_("Risks to prepare for"),
            help_text=hint % {"risks": ", ".join(risk.label for risk in self.known)} if self.known else unknown,
            choices=[(code, capfirst(Hazard(code).label)) for code in model_text.list_hazard_codes()],
            initial=[*COMMON_HAZARDS, *described, *self.held, *([] if self.known else [Hazard.FLOOD])],
            widget=forms.CheckboxSelectMultiple,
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


class TeamForm(StepForm):
    title = gettext_lazy("Crisis team")
    lede = gettext_lazy("List the councillors and staff who will have a role. Their contact details are never public.")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        people = queries.list_known_people(self.territory, self.answers)
        without_email = [(each["name"], each["name"]) for each in people.values() if not each["email"]]
        for key, person in people.items():
            fields: dict[str, forms.Field] = {}
            if not person["name"]:
                if without_email:
                    choices = [("", _("Somebody else")), *without_email]
                    fields[f"{key}_same"] = forms.ChoiceField(
                        label=_("Owner of this address"), choices=choices, required=False
                    )
                fields[f"{key}_name"] = _build_line(_("First name and surname"), 80)
            fields[f"{key}_phone"] = PhoneField(
                label=_("Mobile phone"), initial=person["phone"], max_length=100, required=False
            )
            if not person["email"]:
                fields[f"{key}_email"] = EmailField(label=_("Email address"), max_length=254, required=False)
            self.add_group(person["name"] or person["email"], fields)
        for number in range(1, 8):
            columns: dict[str, forms.Field] = {
                "name": _build_line(_("First name and surname"), 80),
                "phone": PhoneField(label=_("Mobile phone"), required=False),
                "email": EmailField(label=_("Email address"), max_length=254, required=False),
            }
            legend = _("Other person %(number)d") % {"number": number}
            self.add_row(f"{queries.PERSON_PREFIX}{number}", legend, columns, is_open=number == 1)

    def clean(self) -> None:
        """Keep only the numbers that were changed, so that a paused interview cannot undo a later correction."""
        super().clean()
        for name, field in self.fields.items():
            if field.initial and self.cleaned_data.get(name) == field.initial:
                del self.cleaned_data[name]


class RolesForm(StepForm):
    title = gettext_lazy("Who does what")
    lede = gettext_lazy("One person may hold several roles.")
    hints: ClassVar[dict[str, Any]] = {
        "director": gettext_lazy("Directs operations and signs orders."),
        "coordinator": gettext_lazy("Leads the crisis team, and takes any role left vacant."),
        "secretary": gettext_lazy("Answers the phone and keeps the log."),
        "information": gettext_lazy("Alerts and informs residents."),
        "logistics": gettext_lazy("Closes roads and provides equipment."),
        "care": gettext_lazy("Opens shelters and calls vulnerable people."),
        "deputy": gettext_lazy("Is called when the mayor does not answer."),
    }

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        team = queries.list_team(self.territory, self.answers)
        labels = {key: role["name"] for key, role in self.country["roles"].items()}
        fields: dict[str, forms.Field] = {
            key: forms.ChoiceField(
                label=label,
                help_text=self.hints[key],
                choices=[("", ""), *((person, details["name"]) for person, details in team.items())],
                initial=self._find_holder(key, team),
                required=key in ("director", "coordinator"),
                error_messages={"required": _("Choose a person, or add them at the previous step.")},
            )
            for key, label in (labels | {"deputy": self.country["terms"]["deputy"]}).items()
        }
        self.add_group("", fields)

    def _find_holder(self, key: str, team: queries.Team) -> str:
        entry = self.imported.find_role(key)
        return queries.find_person_key(team, entry.contact.name) if entry and entry.contact else ""

    def clean(self) -> None:
        if self.cleaned_data.get("deputy") and self.cleaned_data["deputy"] == self.cleaned_data.get("director"):
            self.add_error("deputy", _("Nobody stands in for themselves."))


class PlacesForm(StepForm):
    title = gettext_lazy("Meeting place and shelters")
    lede = gettext_lazy("Choose buildings outside the exposed areas.")
    contents = (Content.REFUGES,)

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        meeting = LineField(label=_("Where the crisis team meets"), help_text=_("Room and address."), max_length=200)
        if post := self.imported.find_section(self.country["terms"]["post_topic"]):
            meeting.required = False
            meeting.help_text = _("Leave empty if the section “%(title)s” already says it.") % {"title": post}
        if not self.imported.is_drafted:
            self.add_group("", {"meeting": meeting, "fallback": _build_line(_("Fallback location"), 200)})
        has_shelters = bool(self.imported.list_entries(Content.REFUGES))
        for number in range(1, 5):
            columns: dict[str, forms.Field] = {
                "name": _build_line(_("Name of the building")),
                "address": _build_line(_("Address"), 200),
                "seats": _build_number(_("Seats")),
                "beds": _build_number(_("Beds")),
            }
            if not self.is_group:
                columns["is_offered"] = forms.BooleanField(label=_("Offered to the other communes"), required=False)
            legend = _("Shelter %(number)d") % {"number": number}
            self.add_row(f"shelter{number}", legend, columns, is_open=number == 1 and not has_shelters)


class EquipmentForm(StepForm):
    title = gettext_lazy("Means of warning and equipment")
    lede = gettext_lazy("Enter the essentials. You can complete the inventory or import a spreadsheet later.")
    contents = (Content.MEANS,)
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
            self.add_group("", {"channels": channels})
        stock = enumerate(model_text.load("shared")["equipment"])
        known = self.known_entries
        self.add_group(
            str(self.stock_legend),
            {
                f"stock{index}": _build_number(name, least=0)
                for index, (name, _type, pattern) in stock
                if not any(re.search(pattern, fold(each)) for each, _url in known)
            },
        )
        legends = {
            Ownership.PRIVATE: _("Other resource %(number)d: farmer, company"),
            Ownership.POOLED: _("Other resource %(number)d: pooled with neighbouring communes"),
        }
        owners = [Ownership.PRIVATE, Ownership.PRIVATE if self.is_group else Ownership.POOLED, *[Ownership.PRIVATE] * 2]
        for number, ownership in enumerate(owners, start=1):
            columns = {
                "name": _build_line(_("Equipment or service")),
                "holder": _build_line(_("Company or organisation"), 120),
                "phone": PhoneField(label=_("Telephone of the service"), required=False),
                "variety": _build_select(_("Category"), MeansType.choices, MeansType.MACHINE),
                "ownership": _build_select(_("Owner"), Ownership.choices, ownership),
            }
            self.add_row(f"means{number}", legends[ownership] % {"number": number}, columns, is_open=number <= 2)


class ContactsForm(StepForm):
    title = gettext_lazy("Useful numbers and sensitive sites")
    lede = gettext_lazy("National emergency numbers are already in the plan.")
    contents = (Content.DIRECTORY, Content.STAKES)
    site_legend = gettext_lazy("Sensitive site %(number)d: school, care home, campsite")

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        numbers: dict[str, forms.Field] = {
            key: PhoneField(label=label, required=False, allows_short=True)
            for key, label in self.imported.list_missing_services().items()
        }
        if hall := numbers.pop("hall", None):
            hall.help_text = _("Residents will read this number.")
            self.add_group("", {"hall": hall})
        if numbers:
            self.add_group(_("Useful numbers"), numbers)
        recorded = {each.variety for each in self.imported.list_entries(Content.STAKES)}
        if StakeType.VULNERABLE not in recorded and not self.is_group:
            vulnerable = _build_number(_("Number of people on the register of vulnerable people"))
            self.add_group("", {"vulnerable": vulnerable})
        has_sites = bool(recorded - {StakeType.VULNERABLE})
        types = [(code, capfirst(label)) for code, label in StakeType.choices if code != StakeType.VULNERABLE]
        for number in range(1, 7):
            columns = {
                "name": _build_line(_("Name of the site")),
                "variety": forms.ChoiceField(label=_("Category"), choices=[("", ""), *types], required=False),
                "address": _build_line(_("Address"), 200),
                "phone": PhoneField(label=_("Telephone of the service"), required=False),
            }
            legend = str(self.site_legend) % {"number": number}
            self.add_row(f"site{number}", legend, columns, is_open=number == 1 and not has_sites)

    def clean(self) -> None:
        super().clean()
        for key, site in queries.list_rows(self.cleaned_data, "site").items():
            if site.get("variety") == "":
                self.add_error(f"{key}_variety", _("Choose this site’s category."))


STEPS: dict[str, type[StepForm]] = {
    "risks": RisksForm,
    "team": TeamForm,
    "roles": RolesForm,
    "places": PlacesForm,
    "equipment": EquipmentForm,
    "contacts": ContactsForm,
}
