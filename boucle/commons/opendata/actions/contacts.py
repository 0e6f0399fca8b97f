"""Build and update the private contact of an imported fiche (a published listing), from its row in the file."""

import re
from collections.abc import Mapping
from dataclasses import asdict

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.utils.translation import gettext as _

from boucle.commons.opendata.enums import Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.foundation.core import ids, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import Origin, Purpose
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages import actions as messages_actions


def build_details(cells: Mapping[str, str]) -> lifecycle_actions.ContactDetails:
    return lifecycle_actions.ContactDetails(
        name=fit(Contact, "name", cells.get("name", "")),
        email=next(filter(_is_email, re.findall(r"[^\s,;/<>]+", cells.get("email", ""))), ""),
        phone=fit(Contact, "phone", cells.get("phone", "")),
        street=fit(Contact, "street", cells.get("street", "")),
    )


def _is_email(value: str) -> bool:
    try:
        validate_email(value)
    except ValidationError:
        return False
    return True


def update_contact(
    *, run: ImportRun, row: ImportRow, fiche: Contribution, cells: Mapping[str, str]
) -> tuple[bool, str]:
    """Update a fiche's private contact from its imported row. Return (whether it changed, note for the report).

    `cells` holds the row's filled contact cells, under the keys "name", "email", "phone" and "street". The note quotes
    no contact details, because the report is stored. A dry run saves nothing.
    """
    contact = next((each for each in fiche.contacts.all() if each.purpose == Purpose.AUTHOR), None)
    new = asdict(build_details(cells)) | {"email": text.clean_email(build_details(cells).email)}
    old = {part: getattr(contact, part, "") for part in new}
    # An empty cell clears its field. A missing column or an invalid email address does not.
    provided = [part for part in new if f"contact_{part}" in run.mapping.values() and (new[part] or part not in cells)]
    changes = {part: new[part] for part in provided if new[part] != old[part]}
    details = lifecycle_actions.ContactDetails(**(old | changes))
    if not changes or not (contact or details):
        return False, ""
    if row.problem == ImportRow.WITHDRAWN:
        return False, _("The private contact differs and is not updated, because the row is hidden or struck through.")
    if run.user is None:
        return False, _("The private contact differs and is not updated: only a coordinator corrects it.")
    if fiche.origin != Origin.IMPORT or Contribution.objects.filter(pk=fiche.pk, claims__is_approved=True).exists():
        return False, _("The private contact differs and is not updated, because the listing has its own author.")
    if run.stage != Stage.DRY_RUNNING:
        _save_contact(fiche, contact, details)
    labels = {"name": _("name"), "email": _("email address"), "phone": _("phone number"), "street": _("home address")}
    message = _("Private contact changed: %(fields)s.") % {"fields": ", ".join(labels[part] for part in changes)}
    if old["email"] and "email" in changes:
        message += " " + _("Private links sent to the former address stop working.")
    if old["name"] and "name" in changes and (kept := [part for part in old if old[part] and part not in provided]):
        fields = ", ".join(labels[part] for part in kept)
        message += " " + _("Kept, though it may belong to the former contact: %(fields)s.") % {"fields": fields}
    return True, message


def _save_contact(fiche: Contribution, contact: Contact | None, details: lifecycle_actions.ContactDetails) -> None:
    if contact and contact.email != details.email:  # two people must never share a private link
        messages_actions.cancel_emails(contact.emails.all())
        fiche.secret_hash = ids.hash_secret(ids.generate_secret())
        fiche.save(update_fields=["secret_hash"])
    if contact and not details:
        contact.delete()
    lifecycle_actions.save_contact(contribution=fiche, purpose=Purpose.AUTHOR, details=details, known=contact)
