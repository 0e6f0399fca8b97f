"""Base form for all entry types: own fields, public flag, location and contact."""

from collections.abc import Mapping
from typing import Any, ClassVar

from django import forms
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from boucle.before.town.enums import Content
from boucle.before.town.models import Entry
from boucle.before.town.records import queries, succession, types
from boucle.before.town.records.sets import EntrySet
from boucle.before.town.records.succession import NameChangeMixin, complete_details
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.fields import PhoneField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.addresses.fields import AddressField, AddressMixin
from boucle.foundation.territories.addresses.stored import Addressed
from boucle.foundation.territories.engine import points

ADDRESS_FIELDS = ("address", "place")
CONTACT_FIELDS = ("contact_name", "contact_phone", "contact_email")


class EntryForm(AddressMixin, NameChangeMixin, forms.ModelForm):  # type: ignore[type-arg]  # no type argument at run time
    """Base form for an entry. Its labels come from the entry type.

    `required_errors` overrides the error message of empty required fields.
    """

    required_errors: ClassVar[Mapping[str, Any]] = {}
    help_texts: ClassVar[Mapping[str, Any]] = {}
    rows: ClassVar[Mapping[str, int]] = {}  # height of multi-line fields
    has_conflict = False
    hides_optional = False
    is_typed = False  # False in an import, which cannot ask the user anything

    form_key = FormKeyField()
    seen = forms.IntegerField(widget=forms.HiddenInput, required=False)

    def __init__(self, *args: Any, entry_set: EntrySet, **options: Any) -> None:
        self.entry_set = entry_set
        self.type = entry_set.type
        entry = options.get("instance")
        options["initial"] = {**self.build_initial(entry), **(options.get("initial") or {})}
        super().__init__(*args, **options)
        if types.has_point(self.type.model):
            self.fields["point"] = _build_point_field()
            self.address_territory = entry_set.town
            words = self.instance.WORDS
            self.fields[words] = AddressField(required=self.fields[words].required)
        if self.type.has_contact:
            self.fields.update(_build_contact_fields())
        if isinstance(hazard := self.fields.get("hazard"), forms.ChoiceField):
            hazard.widget = HazardSelect(choices=hazard.widget.choices)
        self.configure_fields()
        self.customize_fields()

    @property
    def phone_country(self) -> str:
        return self.entry_set.town.country

    def build_initial(self, entry: Entry | None) -> dict[str, Any]:
        if entry is None:
            return {"is_open": self.type.is_public_by_default}
        contact = getattr(entry, "contact", None)
        contact_initial = (
            {f"contact_{name}": getattr(contact, name) for name in ("name", "phone", "email")} if contact else {}
        )
        lat, lon = getattr(entry, "lat", None), getattr(entry, "lon", None)
        if isinstance(entry, Addressed):
            contact_initial["location"] = entry.location._replace(pin=None)
        return {"seen": entry.version, "point": f"{lat}, {lon}" if lat is not None else "", **contact_initial}

    def configure_fields(self) -> None:
        for name, label in self.type.labels.items():
            self.fields[name].label = label
        for name, message in self.required_errors.items():
            self.fields[name].error_messages["required"] = message
        for name, hint in self.help_texts.items():
            self.fields[name].help_text = hint
        for name, rows in self.rows.items():
            self.fields[name].widget = forms.Textarea(attrs={"rows": rows})
        for field in self.fields.values():
            if isinstance(field, forms.ChoiceField) and not isinstance(field, forms.ModelChoiceField):
                choices: Any = field.choices  # always (value, label) pairs
                field.choices = [
                    (value, label if value else _get_empty_label(field.required)) for value, label in choices
                ]
        if "is_open" in self.fields:
            self.fields["is_open"].label = _("Row visible to the public")

    def customize_fields(self) -> None:
        """Adjust the form's fields. Subclasses override this."""

    def build_preview(self) -> dict[str, Any] | None:
        """Return the values to show again if a button asked for a preview rather than to save."""
        return None

    def mark_conflict(self, version: int) -> None:
        """Show an edit conflict on the form, and set the form's version to `version`.

        If the user submits the form again, it overwrites the other edit.
        """
        self.has_conflict = True
        self.data = dict(self.data.items()) | {self.add_prefix("seen"): str(version)}

    def clean_point(self) -> tuple[float, float] | None:
        data = self.cleaned_data["point"]
        point = points.parse_point(data) if data else None
        if data and point is None:
            raise forms.ValidationError(_("Invalid location: paste a latitude and longitude, or a map link."))
        return point

    def clean(self) -> dict[str, Any]:
        """Geocode the address if the point is missing or the address has changed.

        The user is asked to choose between matches only if the address contains a digit.
        """
        data: dict[str, Any] = super().clean() or self.cleaned_data
        name = next((name for name in ADDRESS_FIELDS if data.get(name)), "")
        is_point_old = bool(data.get("point")) and name in self.changed_data and "point" not in self.changed_data
        if "point" in self.fields and name and not self.errors and (not data["point"] or is_point_old):
            self.asks_address &= any(char.isdigit() for char in data[name])
            former_pin = self.instance.location.pin if is_point_old else None
            data["point"] = self.read_address(name, self.entry_set.town).position or former_pin
        if self.is_typed and not self.errors and self.type.has_contact:
            self.ask_about_name(self.entry_set.town, self.instance.contact, "contact_")
        return data

    def entry_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.type.labels if name in self.fields] + (
            [self["point"]] if "point" in self.fields else []
        )

    def contact_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in ("member", *CONTACT_FIELDS, *succession.FIELDS) if name in self.fields]

    def get_entry_values(self) -> dict[str, Any]:
        data = self.cleaned_data
        names = [*self.type.labels, *(["is_open"] if "is_open" in self.fields else [])]
        fields = {name: (text.clean(data[name]) if isinstance(data[name], str) else data[name]) for name in names}
        if "point" in self.fields:
            fields["lat"], fields["lon"] = data["point"] or (None, None)
        if self.is_typed and self.location.words:
            fields["location"] = self.location.with_position(*(data["point"] or (None, None)))
        return fields

    @property
    def has_chosen_account(self) -> bool:
        return "member" in self.data and "member" in self.changed_data

    def get_contact_details(self) -> ContactDetails | None:
        if not self.type.has_contact:
            return None
        name, phone, email = (text.clean_line(self.cleaned_data[field]) for field in CONTACT_FIELDS)
        if self.has_chosen_account and (member := self.cleaned_data["member"]):
            name = name or fit(Contact, "name", member.name)
            phone = phone or member.phone
            email = email or member.email
        typed = ContactDetails(name=name, phone=phone, email=email)
        is_newly_named = self.instance.contact is None or fold(self.instance.contact.name) != fold(name)
        return complete_details(self.entry_set.town, typed) if self.is_typed and is_newly_named else typed


def _get_empty_label(is_required: bool) -> str:
    return pgettext("entry", "to be chosen") if is_required else pgettext("entry", "none")


def _build_point_field() -> forms.CharField:
    return forms.CharField(
        label=gettext_lazy("Location on the map"),
        help_text=gettext_lazy("Paste a latitude and longitude, or a map link."),
        max_length=300,
        required=False,
    )


def _build_contact_fields() -> dict[str, forms.Field]:
    return {
        "contact_name": forms.CharField(
            label=gettext_lazy("Name of the person"),
            help_text=gettext_lazy("For somebody who is already in the contacts, the name is enough."),
            max_length=80,
            required=False,
        ),
        "contact_phone": PhoneField(
            label=gettext_lazy("Their telephone"),
            help_text=gettext_lazy("Separate several numbers with commas."),
            max_length=100,
            allows_short=True,
            required=False,
        ),
        "contact_email": forms.EmailField(label=gettext_lazy("Their email address"), required=False),
    }


def build_entry_form(entry_set: EntrySet, *args: Any, **options: Any) -> EntryForm:
    """Instantiate the form in which a member types one of the set's entries."""
    form: EntryForm = import_string(entry_set.type.form_class)(*args, entry_set=entry_set, **options)
    form.asks_address = form.is_typed = True
    if entry_set.type.content == Content.DIRECTORY:
        contact = form.instance.contact
        form.fields["member"] = forms.ModelChoiceField(
            queries.select_members(entry_set.town),
            initial=lambda: (
                queries.select_members(entry_set.town).filter(pk=contact and contact.holder.account_id).first()
            ),
            label=_("Member of this site"),
            help_text=_("Their name, email address and phone number fill the fields that you leave empty."),
            required=False,
        )
    return form
