"""Combine the answers to the plan questionnaire with the country's model text into the content of a plan."""

from collections.abc import Callable, Sequence
from functools import cached_property
from typing import Any

from django.utils.text import capfirst

from boucle.before.plans.enums import Channel, Hazard
from boucle.before.plans.instructions.alerts import compose_alert
from boucle.before.plans.interview import model_text, queries
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.before.town.enums import Content
from boucle.before.town.models import Risk
from boucle.before.town.review import queries as review_queries
from boucle.foundation.core import sms
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.territories.models import Territory

Row = dict[str, Any]  # an entry's fields
MESSAGE_CHANNELS = (Channel.SMS, Channel.VOICE, Channel.WEB, Channel.DOOR, Channel.POSTER)  # by preference
# What is not asked again once the plan's text exists.
UNASKED: queries.Answers = {
    "risks": {"local": ""},
    "equipment": {"channels": []},
    "support": {"support": "", "tools": "", "competences": [], "has_reserve": False},
}


class Draft:
    """The content of a new plan: the country's model text, completed with the interview's answers."""

    def __init__(self, territory: Territory, answers: queries.Answers) -> None:
        answers = {step: UNASKED.get(step, {}) | answers.get(step, {}) for step in {*UNASKED, *answers}}
        self.territory = territory
        self.answers = answers
        self.imported = ImportedPlan(territory, answers)
        self.known_risks = queries.list_known_risks(territory)
        self.model = model_text.load_model(territory)
        terms = self.model["terms"]
        chosen = [*answers["risks"]["hazards"], Hazard.OTHER.value]
        self.hazards = model_text.fill({code: self._load_hazard(code) for code in chosen}, terms)
        terms = terms | self._build_terms(terms)
        self.country = model_text.fill(self.model, terms)
        self.shared = model_text.fill(model_text.load("shared"), terms)

    def _load_hazard(self, code: str) -> dict[str, Any]:
        return dict(model_text.load("hazards")[code])

    @property
    def _named_hazards(self) -> dict[str, Any]:
        return {code: hazard for code, hazard in self.hazards.items() if code in model_text.list_hazard_codes()}

    def _build_terms(self, terms: dict[str, str]) -> dict[str, str]:
        channels = self.answers["equipment"]["channels"]
        rules = model_text.fill(model_text.load("shared")["channels"], terms)
        with site_language():
            channel_names = ", ".join(str(Channel(code).label) for code in channels)
        risks = self.answers["risks"]
        references = self.model["references"]
        return {
            **{key: risks.get(key, "") for key in references},
            **model_text.build_names(self.territory),
            "channels": "\n".join(f"- {rules[code]}" for code in channels),
            "channel_names": channel_names,
        }

    @property
    def has_risk_without_tasks(self) -> bool:
        return any(risk.hazard not in self.hazards for risk in self.known_risks)

    def get_role(self, key: str) -> Row:
        role = model_text.list_roles(self.country)[key]
        return {"role": role["name"], "discipline": role.get("discipline", "")}

    def list_points(self, section: dict[str, Any]) -> list[str]:
        """Return the legal requirements that a model section covers, given what was answered."""
        answered = [code for key, code in section.get("answered_points", {}).items() if self.answers["risks"].get(key)]
        return [*section.get("points", ()), *answered]

    def list_entries(self, content: str) -> list[Row]:
        """The other lists show the records that the steps have saved."""
        builders: dict[str, Callable[[], list[Row]]] = {
            Content.RISKS: self._list_risks,
            Content.CARDS: self._list_cards,
            Content.MESSAGES: self._list_alerts,
            Content.RETURN: self._list_recovery_steps,
        }
        return builders[content]() if content in builders else []

    def _list_risks(self) -> list[Row]:
        consequences = {code: hazard["consequence"] for code, hazard in self._named_hazards.items()}
        source = self.country["terms"]["register"]
        rows: list[Row] = [
            {"hazard": code, "label": hazard["name"], "consequence": consequences[code]}
            for code, hazard in self._named_hazards.items()
        ]
        by_label = {row["label"].casefold(): row for row in rows}
        single = review_queries.find_single_hazards(self.known_risks)
        by_hazard = {row["hazard"]: row for row in rows if row["hazard"] in single}
        for risk in self.known_risks:
            row = by_label.pop(risk.label.casefold(), None) or by_hazard.get(risk.hazard)
            if row is None:
                rows.append(row := {"hazard": risk.hazard or Hazard.OTHER, "label": fit(Risk, "label", risk.label)})
            row |= {"code": risk.code, "source": source}
        return [row | {"territory": self.territory} for row in rows if not self._is_recorded(row)]

    def _is_recorded(self, risk: Row) -> bool:
        if "code" in risk:
            return risk["code"] not in self._new_codes
        return any(each.hazard == risk["hazard"] for each in self._risks)

    @cached_property
    def _new_codes(self) -> set[str]:
        return {risk.code for risk in review_queries.list_new_risks(self.territory)}

    @cached_property
    def _risks(self) -> Sequence[Any]:
        return self.imported.list_entries(Content.RISKS)

    def _list_cards(self) -> list[Row]:
        """Return the model action cards, except for roles that already have a card in the imported plan."""
        own = {card.role for card in self.imported.list_entries(Content.CARDS)}
        return [
            {"title": self._format_card_title(key), "steps": steps, **self.get_role(key)}
            for key, steps in (self.shared["cards"] | self.country.get("cards", {})).items()
            if self.get_role(key)["role"] not in own
        ]

    def _format_card_title(self, key: str) -> str:
        return f"{self.shared['card']}{model_text.get_colon()}{self.get_role(key)['role']}"

    def _list_alerts(self) -> list[Row]:
        own = {each.hazard: each.instructions for each in self._risks if each.instructions}
        with site_language():
            alerts = [
                (code, hazard["name"], compose_alert(code, own.get(code, "")))
                for code, hazard in self._named_hazards.items()
            ]
        alerts += [("", title, model_text.localize_alert(text)) for title, text in self.shared["alerts"]]
        written = self.imported.list_entries(Content.MESSAGES) if self.imported.is_drafted else []
        if self.imported.is_drafted:
            alerts = [each for each in alerts if each[0] not in {"", *(message.hazard for message in written)}]
        sender = sms.transliterate(self.territory.name)
        chosen = self.answers["equipment"]["channels"] or [message.channel for message in written]
        channel = next((each for each in MESSAGE_CHANNELS if each in chosen), Channel.DOOR)
        common = {"channel": channel, "language": model_text.get_language()}
        return [
            {"title": title, "hazard": code, "text": f"{sender}{model_text.get_colon()}{text}", **common}
            for code, title, text in alerts
        ]

    def _list_recovery_steps(self) -> list[Row]:
        steps = self.shared["recovery"]
        return [{"title": title, "service": self.get_role(key)["role"], "delay": delay} for title, key, delay in steps]


class GroupDraft(Draft):
    """The content of a PICS. Risks are read from the communes, and alerting residents is left to the mayors."""

    @site_language()
    def _load_hazard(self, code: str) -> dict[str, Any]:
        common = self.model["scenario"]
        own = {
            key: each for key, each in super()._load_hazard(code).items() if key in ("topic", "warnings", "template")
        }
        name = common["other"] if code == Hazard.OTHER else capfirst(str(Hazard(code).label))
        return {**own, **common, "name": name, "tasks": [*self.model["tasks"].get(code, ()), *common["tasks"]]}

    def _build_terms(self, terms: dict[str, str]) -> dict[str, str]:
        answers = self.answers["support"]
        return super()._build_terms(terms) | {
            **{key: answers[key] for key in ("support", "tools")},
            "reserve": terms["has_reserve" if answers["has_reserve"] else "no_reserve"],
            "local_risks": self.answers["risks"]["local"],
        }

    def _list_risks(self) -> list[Row]:
        return []

    def _list_alerts(self) -> list[Row]:
        return []

    def _list_cards(self) -> list[Row]:
        """The cards are open, so that the communes can read what to expect from each role."""
        own = {card.role for card in self.imported.list_entries(Content.CARDS)}
        return [
            {"title": self._format_card_title(key), "steps": steps, "is_open": True, **self.get_role(key)}
            for key, steps in self.country["cards"].items()
            if self.get_role(key)["role"] not in own
        ]

    def _list_recovery_steps(self) -> list[Row]:
        return [self.country["competences"][key] for key in self.answers["support"]["competences"]]


def build_draft(territory: Territory, answers: queries.Answers) -> Draft:
    return (GroupDraft if model_text.writes_pics(territory) else Draft)(territory, answers)
