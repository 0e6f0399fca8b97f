"""Save the facilitator's summary of a Delphi's open answers with its quotes, and email both to the panel."""

import hashlib
from collections.abc import Mapping

from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import use_language
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations import rules
from boucle.together.consultations.coding import themes
from boucle.together.consultations.coding.actions.quotes import clean_quote, set_theme_quote
from boucle.together.consultations.models import Consultation, Synthesis
from boucle.together.consultations.setup.actions import lock_consultation


@transaction.atomic
def save_synthesis(*, consultation: Consultation, user: User, text: str, quotes: Mapping[int, str]) -> None:
    """Save the synthesis and its quotes. `quotes` maps a coding id to the text to publish, or to "" for no quote."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    Synthesis.objects.update_or_create(consultation=locked, defaults={"text": core_text.clean(text)})
    published = themes.load_quotes(locked)
    for coding in themes.select_codings(locked).filter(pk__in=quotes, answer__may_quote=True):
        wanted = clean_quote(quotes[coding.pk])
        current = published.get((coding.code_id, coding.answer_id))
        if wanted != (current.text if current else ""):
            set_theme_quote(coding, wanted)
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)


def format_email_body(consultation: Consultation) -> str:
    table = themes.build_public_theme_table(consultation)
    parts = [themes.get_synthesis(consultation)]
    for theme in table.themes:
        count = ngettext("%(people)d person out of %(total)d", "%(people)d people out of %(total)d", theme.people)
        heading = f"{theme.code.label} ({count % {'people': theme.people, 'total': table.respondents}})"
        parts.append("\n".join([heading, *(_("“%(words)s”") % {"words": quote} for quote in theme.quotes)]))
    return "\n\n".join(filter(None, parts))


@transaction.atomic
def send_synthesis(*, consultation: Consultation, user: User) -> int:
    """Email the synthesis to the panel, and return the number of panellists who have an email address.

    Nobody gets the same text twice. Panellists who opted out get no email but are counted, so that the number does not
    reveal opt-outs.
    """
    rules.check_facilitate(consultation, user)
    language = consultation.contribution.language
    with use_language(language):
        body = format_email_body(consultation)
    if not body:
        raise NotAllowedError(_("There is nothing to send: write a synthesis or code some answers."))
    panel = Contact.objects.filter(panellist__consultation=consultation, panellist__is_struck=False).with_email()
    for contact in panel.filter(panellist__left_on=None):
        messages_actions.notify(
            to=[contact],
            key=f"synthesis:{contact.pk}:{hashlib.sha256(body.encode()).hexdigest()[:16]}",
            email=messages_actions.Email(
                template=Template.PANEL_SYNTHESIS,
                context=messages_actions.build_contribution_context(consultation.contribution),
                once={"name": contact.name, "body": body},
                language=language,
                is_key_personal=True,
            ),
        )
    return panel.count()
