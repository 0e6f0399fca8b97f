"""Import the members of a standing panel from a spreadsheet."""

from dataclasses import dataclass, field
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.imports.columns import EMAIL_HEADERS, FIRST_NAME, FULL_NAME, LAST_NAME, PHONE, PRIVATE_PHONE, Column
from boucle.commons.imports.forms import UploadForm
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Display, Row
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.personal_data.enums import ImportedList
from boucle.foundation.personal_data.suppressions import SuppressionList
from boucle.together.workshops.enums import LabGroup
from boucle.together.workshops.lab import actions, queries, representation
from boucle.together.workshops.lab.forms import MemberForm
from boucle.together.workshops.models import Lab, LabMember

RESIDENT_PREFIXES = ("habitant", "resident", "citoyen")
AGREED = ("oui", "o", "yes", "y", "x", "1", "true", "vrai", "ok")


class MembersUploadForm(UploadForm):
    consent = forms.BooleanField(label=gettext_lazy("These people agreed to join the panel"))


@dataclass
class MemberImporter(Importer[LabMember]):
    lab: Lab
    user: User
    suppressed: SuppressionList = field(default_factory=lambda: SuppressionList(ImportedList.PANEL))
    max_rows = 1000
    columns = (
        Column("name", gettext_lazy("Name"), f"{FULL_NAME}|{LAST_NAME}", required=True),
        Column("first_name", gettext_lazy("First name"), FIRST_NAME),
        Column("email", gettext_lazy("Email"), "|".join(EMAIL_HEADERS)),
        Column("phone", gettext_lazy("Phone"), f"{PRIVATE_PHONE}|{PHONE}"),
        Column("group", gettext_lazy("Panel group"), "college|groupe|group|panel group|categorie"),
        Column(
            "role",
            gettext_lazy("Neighbourhood or occupation"),
            "quartier ou metier|quartier|metier|profession|fonction|role|neighbourhood|occupation",
        ),
        Column("profile", gettext_lazy("Profile"), "profil|profile"),
        Column("consent", gettext_lazy("Agreed to join"), "accord|consentement|consent"),
    )

    def parse(self, row: Row[LabMember]) -> LabMember:
        if "consent" in self.mapping.values() and text.fold(row["consent"]) not in AGREED:
            raise NotAllowedError(_("The file does not say that this person agreed."))
        person = self._clean(row)
        details = person.pop("details")
        if self.suppressed.has(details.name, details.phone, details.email):
            raise NotAllowedError(_("This person was erased or removed. Add them by hand if they ask."))
        if not details.email:
            row.doubts.append(_("No email"))
        unsaved = contact.set_details(contact.build_contact(None, Purpose.SUBSCRIBER), details)
        return LabMember(lab=self.lab, contact=unsaved, is_confirmed=True, **person)

    def describe(self, record: LabMember) -> Display:
        person = record.contact
        return Display(
            person.name, [person.email, person.phone, record.get_group_display(), record.role, record.profile]
        )

    def get_key(self, record: LabMember) -> queries.Identity:
        return queries.identify(record.contact)

    def find_known(self, keys: list[Any]) -> dict[queries.Identity, LabMember]:
        return {self.get_key(each): each for each in self.lab.members.select_related("contact")}

    def save(self, rows: list[Row[LabMember]]) -> list[int]:
        return actions.add_members(lab=self.lab, user=self.user, members=[row.record for row in rows])

    def _clean(self, row: Row[LabMember]) -> dict[str, Any]:
        values = {"name": f"{row['first_name']} {row['name']}", "group": _parse_group(row), "consent": "on"}
        form = MemberForm({**row.values, **values, "profile": ""}, lab=self.lab)
        if not form.is_valid():
            raise NotAllowedError(" ".join(f"{each.label} – {error}" for each in form for error in each.errors))
        return form.get_person() | {"profile": representation.find_profile(self.lab, row["profile"]) or row["profile"]}


def _parse_group(row: Row[LabMember]) -> str:
    cell = text.fold(row["group"])
    if cell == "pro" or cell.startswith("profession"):
        return LabGroup.PROFESSIONALS
    if cell and not cell.startswith(RESIDENT_PREFIXES):
        row.doubts.append(
            _("Unknown group “%(name)s”: listed with the residents.") % {"name": text.truncate(row["group"])}
        )
    return LabGroup.RESIDENTS
