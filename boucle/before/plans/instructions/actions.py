"""Carry a risk's new instructions to the prepared messages, the plans and the crises that quote them."""

from collections.abc import Sequence
from typing import Any

from django.db.models import F
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.entries.actions import log_changes
from boucle.before.plans.entries.presets import ACTIVE_STATES
from boucle.before.plans.instructions import paragraph
from boucle.before.plans.instructions.alerts import compose_alert
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Message, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Entry, Risk
from boucle.before.town.risks import queries as risks_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_language
from boucle.foundation.core.text import tokenize
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.situations.models import Situation


@site_language()
def follow_instructions(*, risk: Risk, former: str, user: User | None, **kwargs: Any) -> None:
    _rewrite_crises(risk, former)
    if risk.hazard == Hazard.OTHER or risk.territory_id not in (None, risk.town_id):
        return
    own = {"section__plan__territory": risk.town_id, "section__contribution__state__in": ACTIVE_STATES}
    for message in Message.objects.filter(hazard=risk.hazard, **own).select_related("section__plan__territory"):
        _review_message(message, risk, former, user)
    sections = Section.objects.filter(plan__territory=risk.town_id, contribution__state__in=ACTIVE_STATES)
    for section in sections.filter(hazard=risk.hazard).select_related("contribution", "plan__territory"):
        _remove_paragraph(section, user)


def clear_review(*, entries: Sequence[Entry], verb: EntryVerb, **kwargs: Any) -> None:
    """Whoever edits or checks a message has reviewed it."""
    if isinstance(entries[0], Message) and verb in (EntryVerb.CHANGED, EntryVerb.CHECKED):
        Message.objects.filter(pk__in=[each.pk for each in entries]).update(needs_review=False)


def _review_message(message: Message, risk: Risk, former: str, user: User | None) -> None:
    """Rewrite a message unless somebody wrote it themselves. Either way it is to review."""
    sender, colon, body = message.text.partition(model_text.get_colon())
    is_generated = body in (compose_alert(risk.hazard, former), compose_alert(risk.hazard, ""))
    new = compose_alert(risk.hazard, risk.instructions)
    text = f"{sender}{colon}{new}" if body and new and is_generated else message.text
    Message.objects.filter(pk=message.pk).update(text=text, needs_review=True, version=F("version") + 1)
    if text != message.text:
        log_changes(message.section, [message], user, EntryVerb.CHANGED, {"text": [message.text, text]})
    actions.invalidate_pages(message.section.plan)


def _remove_paragraph(section: Section, user: User | None) -> None:
    """A version that awaits approval is left to its reviewer, because a new revision would replace it."""
    row = section.contribution
    if user and paragraph.find(row.text) and rules.can_write(section, user) and not row.has_waiting_revision:
        content = lifecycle_queries.get_content(row) | {"text": paragraph.remove(row.text)}
        note = _("The instructions are now those of the risk.")
        sections_actions.revise_section(section=section, user=user, content=content, note=note)


def _rewrite_crises(risk: Risk, former: str) -> None:
    """A crisis under way follows, unless its staff have edited its instructions."""
    quoted = tokenize(former or risks_queries.format_model(risk.hazard))  # a form may have changed its spaces
    running = Situation.objects.running().filter(territory__outward__outside=risk.town_id, hazard__in=("", risk.hazard))
    for situation in running.select_related("territory"):
        if tokenize(" ".join(situation.instructions)) == quoted and (former or situation.hazard):
            lines = risks_queries.list_crisis_instructions(situation.territory, risk.hazard, situation.name, ())
            Situation.objects.filter(pk=situation.pk).update(instructions=lines)
            situations_actions.invalidate_pages(situation)
