"""The notice form, which warns about personal data."""

from datetime import datetime
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import MessageCategory, Topic, VerificationLevel
from boucle.during.crisis.models import Notice, Signal
from boucle.during.crisis.signals import privacy, similarity_index
from boucle.during.crisis.signals.engine import independence
from boucle.during.crisis.signals.notices import contradictions
from boucle.during.crisis.signals.notices.actions import DECIMALS
from boucle.foundation.core import clock
from boucle.foundation.core.fields import DateTimeField, LineField, TextField, textarea
from boucle.foundation.privacy import addresses as privacy_addresses
from boucle.foundation.privacy import detector
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.forms import AddressChoiceForm, PlaceForm
from boucle.foundation.territories.models import Territory

PUBLIC_TEXT_FIELDS = ("title", "said", "seen", "text")


def _build_datetime_field(label: Any, help_text: Any = "") -> forms.DateTimeField:
    return DateTimeField(
        label=label,
        help_text=help_text,
        required=False,
        error_messages={"invalid": gettext_lazy("Enter a date and time, such as 28/11/2026 18:00.")},
    )


def _build_contradiction_field(other: Notice, *, is_required: bool) -> forms.ChoiceField:
    label = (
        _("The site says that this is false: “%(text)s”")
        if other.is_denial
        else _("The site says that this is true: “%(text)s”")
    )
    return forms.ChoiceField(
        label=label % {"text": other.said or other.contribution.title},
        choices=[("withdraw", _("This no longer holds: withdraw it")), ("keep", _("This still holds: keep it"))],
        widget=forms.RadioSelect,
        required=is_required,
        error_messages={"required": _("Your notice may contradict this one: choose whether to withdraw it.")},
    )


class NoticeForm(AddressChoiceForm, PlaceForm):
    """Form for a public notice. Nothing that a resident or the staff wrote in private is prefilled."""

    said = LineField(
        label=gettext_lazy("Rumour to deny"),
        help_text=gettext_lazy("In one sentence, as people hear it: “The tap water is poisoned”."),
        max_length=500,
        error_messages={"required": gettext_lazy("Enter the rumour to deny.")},
    )
    title = LineField(
        label=gettext_lazy("Verified fact"),
        max_length=120,
        error_messages={"required": gettext_lazy("Enter the verified information in one sentence.")},
    )
    text = TextField(
        label=gettext_lazy("Additional information"),
        help_text=gettext_lazy("What to do, which way to go, who to ask."),
        max_length=2000,
        required=False,
        widget=textarea(3),
    )
    seen = LineField(
        label=gettext_lazy("Where the rumour is circulating"),
        help_text=gettext_lazy("“Facebook groups of the valley”, “text messages”: never an account."),
        max_length=300,
        required=False,
    )
    topic = forms.ChoiceField(label=gettext_lazy("It is about"), choices=Topic.choices)
    since = _build_datetime_field(gettext_lazy("Since"))
    until = _build_datetime_field(
        gettext_lazy("Until"),
        gettext_lazy("It is then removed from the lists automatically. Leave empty if the end is unknown."),
    )
    is_clean = forms.BooleanField(
        label=gettext_lazy("I have checked: this is not a private person, their number or their home"), required=False
    )

    def __init__(
        self, *args: Any, signal: Signal, notice: Notice | None, opposite: dict[Notice, bool], **options: Any
    ) -> None:
        options["initial"] = _build_initial(signal, notice)
        super().__init__(*args, **options)
        self.home = self.place = signal.room.situation.territory
        self.is_denial = signal.verification_level == VerificationLevel.DENIED
        self.personal: list[str] = []  # possible personal data in the input
        self.fields["address"].label = _("Street or place")
        self.fields["address"].help_text = _("Without its number.")
        self.fields["title"].help_text = (
            _("In one sentence: “The tap water is good to drink”.")
            if self.is_denial
            else _("In one sentence: “Rue de la Gare is closed between the bridge and the church”.")
        )
        if not self.is_denial:
            del self.fields["said"], self.fields["seen"]
        self.opposite = opposite
        for other, is_similar in opposite.items():
            self.fields[f"keeps_{other.pk}"] = _build_contradiction_field(other, is_required=is_similar)
            # The user chose to suspend this notice on the previous form.
            if not is_similar and contradictions.was_suspended_by(other, signal):
                self.initial[f"keeps_{other.pk}"] = "withdraw"

    def list_contradiction_fields(self) -> list[forms.BoundField]:
        return [self[f"keeps_{other.pk}"] for other in self.opposite]

    def list_replaced(self) -> list[Notice]:
        return [other for other in self.opposite if self.cleaned_data[f"keeps_{other.pk}"] == "withdraw"]

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        data["lat"], data["lon"] = self.resolve_place()
        since = data.get("since")
        until = data.get("until")
        if since and until and until <= since:
            self.add_error("until", _("The end must be after the start."))
        elif until and until <= clock.now():
            self.add_error("until", _("This time has passed. If it is over, say so from the signal’s page."))
        public_texts = [data.get(name) or "" for name in PUBLIC_TEXT_FIELDS]
        self.personal = detector.list_texts(
            "\n".join([*public_texts, privacy_addresses.strip_house_number(data.get("address") or "")])
        )
        if self.personal and not data.get("is_clean"):
            self.add_error(
                "is_clean",
                _("This will be public: %(found)s. Remove it, or tick this box if it is public information.")
                % {"found": ", ".join(_("“%(words)s”") % {"words": each} for each in self.personal)},
            )
        return data

    def content(self) -> dict[str, Any]:
        data = self.cleaned_data
        return {
            **{name: data.get(name, "") for name in (*PUBLIC_TEXT_FIELDS, "topic", "address")},
            **{name: _format_datetime(data[name]) for name in ("since", "until")},
            "territory": self.place.code,
            "lat": data["lat"],
            "lon": data["lon"],
        }


def _format_datetime(value: datetime | None) -> str:
    return value.isoformat() if value else ""


def _build_initial(signal: Signal, notice: Notice | None) -> dict[str, Any]:
    if notice is None:
        named = Territory.objects.filter(level=Level.COMMUNE, lat__isnull=False, lat=signal.lat, lon=signal.lon).first()
        # If only a commune was named, do not put its centre on the public map.
        where = {"commune": named.name} if named else {"point": _format_point(signal.lat, signal.lon)}
        initial = {"topic": signal.topic, **where}
        if not named and (street := privacy.get_shareable_street(signal)):
            initial["address"] = street
        if signal.verification_level == VerificationLevel.CONFIRMED:
            # If it was once denied, it may not have been true since `first_at`.
            was_false = signal.checks.filter(target=VerificationLevel.DENIED).exists()
            return {**initial, "title": _suggest_fact(signal), "since": None if was_false else signal.first_at}
        return {**initial, "said": signal.title if privacy.can_share_title(signal) else ""}
    row = notice.contribution
    place = notice.contribution.territory
    own = {name: getattr(notice, name) for name in ("said", "seen", "topic", "since", "until")}
    shared = {"title": row.title, "text": row.text, "address": row.address, "point": _format_point(row.lat, row.lon)}
    return {**own, **shared, "commune": _get_commune_name(place, signal.room.situation.territory)}


def _suggest_fact(signal: Signal) -> str:
    """Return a suggested title for the notice of a confirmed event, or "".

    Use the signal's title only if staff rewrote it, because the original title quotes a private message. Otherwise, if
    staff once denied the event publicly, use the rumour as their denial quoted it.
    """
    texts = signal.messages.values_list("text", flat=True)
    if not any(similarity_index.build_title(text) == signal.title for text in texts):
        return signal.title if signal.reading != MessageCategory.REQUEST else ""
    denial = signal.notices.filter(is_denial=True).order_by("-pk").first()
    return denial.said if denial and not independence.is_hearsay(denial.said) else ""


def _get_commune_name(place: Territory, home: Territory) -> str:
    return "" if place.pk == home.pk else place.name


def _format_point(lat: float | None, lon: float | None) -> str:
    return "" if lat is None or lon is None else f"{lat:.{DECIMALS}f}, {lon:.{DECIMALS}f}"
