"""Messages that state a figure, each with the value in the code: both must change together."""

import re
from datetime import timedelta
from typing import Any

import polib
import pytest
from django.contrib.auth.password_validation import get_default_password_validators
from django.utils import translation

from boucle.after.library.references import views as references_views
from boucle.after.library.reports import actions as reports_actions
from boucle.before.dominos.files import forms as files_forms
from boucle.before.plans.activation.actions.exercises import FIRST_INJECT_MINUTE, INJECT_INTERVAL_MINUTES, MAX_LESSONS
from boucle.before.plans.law import actions as law_actions
from boucle.before.plans.law import deadlines
from boucle.commons.moderation import forms as moderation_forms
from boucle.commons.moderation.queries import dashboard
from boucle.commons.opendata import forms as opendata_forms
from boucle.commons.opendata.api import inputs
from boucle.commons.opendata.engine import cells
from boucle.commons.search import enums as search_enums
from boucle.during.crisis.alerts.subscribers import queries as subscribers_queries
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.initiatives.actions.proposals import CONFIRMATION_TIMEOUT
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.actors.actions import requests
from boucle.foundation.core import ids, images
from boucle.foundation.lifecycle.actions import contact, decide
from boucle.foundation.lifecycle.actions.claim import CLAIM_DURATION
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.subscriptions import UNCONFIRMED_RETENTION
from boucle.foundation.tasks import views as tasks_views
from boucle.together.consultations.ballots import codes, validators
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.coding.actions import quotes
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.models import Item
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.panel import imports as panel_imports
from boucle.together.consultations.panel import views as panel_views
from boucle.together.consultations.setup.views import items as items_views
from config import translations
from config.environment import ROOT

MEGABYTE = 1024 * 1024
DAY = timedelta(days=1)
[PASSWORD_LENGTH] = [each.min_length for each in get_default_password_validators() if hasattr(each, "min_length")]
# The message, the figure that it states, and the value that the code uses.
STATED: dict[str, tuple[Any, Any]] = {
    "Many forms are coming from your network right now: this checks that you are not a robot. The link is valid for "
    "two days; without confirmation, your input is deleted.": (2 * DAY, CONFIRMATION_TIMEOUT),
    "Otherwise, ignore this email: unless you confirm, nothing is sent and the text will be deleted in two days.": (
        2 * DAY,
        CONFIRMATION_TIMEOUT,
    ),
    "Never published. Deleted three months after the end of the situation. One of the two is enough.": (
        90 * DAY,
        contact.RETENTION_AFTER_SITUATION,
    ),
    "Otherwise, ignore this email: unless you confirm, you will receive nothing and this address will be deleted in a"
    " week.": (
        7 * DAY,
        UNCONFIRMED_RETENTION,
    ),
    "They have not been given your address. If you accept, you each get the other’s by email; otherwise nothing is "
    "shared. To reply, open this page within a month:": (30 * DAY, requests.REQUEST_LIFETIME),
    "They get a link that works once, for seven days. If the site cannot email it, you pass it on yourself.": (
        7,
        accounts_actions.INVITATION_DAYS,
    ),
    "To accept, follow this link. It works once, for seven days:": (7, accounts_actions.INVITATION_DAYS),
    "Searches made at least five times in a fortnight, with no result. None is linked to a person.": (
        (5, 14),
        (search_enums.MIN_SEARCHERS, dashboard.SEARCH_DAYS),
    ),
    "Nobody is handling it. Claim it to reserve it for twenty minutes.": (timedelta(minutes=20), CLAIM_DURATION),
    "Tick what will still be useful: these listings continue outside the situation and are checked again in six"
    " months. The rest is archived and can be read in the archive.": (180 * DAY, decide.DEFAULT_REVIEW_PERIOD),
    "Completed by me in the last two weeks": (14 * DAY, tasks_views.RECENT_PERIOD),
    "You coordinate these plans. Reminders are sent two months and two weeks before each "
    "deadline, and once if it is overdue.": (
        (60, 14),
        (law_actions.FIRST_REMINDER_DAYS, law_actions.SECOND_REMINDER_DAYS),
    ),
    "Deadlines, reviews and exercises, with a reminder two weeks before.": (14 * DAY, deadlines.ALARM_LEAD_TIME),
    "The finding becomes an inject: the first after fifteen minutes, then one every twenty.": (
        (15, 20),
        (FIRST_INJECT_MINUTE, INJECT_INTERVAL_MINUTES),
    ),
    "Select twelve lessons at most.": (12, MAX_LESSONS),
    "This image is larger than 30 MB: choose a smaller one.": (30 * MEGABYTE, images.MAX_BYTES),
    "The file is larger than 50 MB: split it.": (50 * MEGABYTE, opendata_forms.MAX_UPLOAD_BYTES),
    "These files are larger than 20 MB: split them.": (20 * MEGABYTE, files_forms.MAX_UPLOAD_BYTES),
    "This file is larger than 2 MB: split it.": (
        (2_000_000, 2 * MEGABYTE),
        (panel_views.MAX_FILE_BYTES, references_views.MAX_FILE_BYTES),
    ),
}
NUMBERS = {
    "en": "three four five six seven eight nine ten eleven twelve".split(),
    "fr": "trois quatre cinq six sept huit neuf dix onze douze".split(),
}
UNITS = {"en": "characters|digit|letters", "fr": "caractères|chiffres|lettres|signes"}
# Words of each message that states a length, and the length in the code.
LENGTHS = {
    "at the top of its page": len(ids.generate_reference()),
    "letters and digits": codes.CODE_LENGTH,
    "Express one idea": opinions_actions.MAX_STATEMENT_LENGTH,
    "Shorten your reason": answers.MAX_REASON_LENGTH,
    "Shorten your answer": validators.MAX_ANSWER_LENGTH,
    "too long for an article": reports_actions.MAX_TEXT_LENGTH,
    "The question must be": moderation_forms.DecisionForm.base_fields["question"].max_length,
    "The explanation must be": moderation_forms.DecisionForm.base_fields["note"].max_length,
    "is too long: 3": moderation_forms.MAX_LINE_LENGTH,
    "is too long: 6": items_views.MAX_TEXT_LENGTH,
    "The title was longer": cells.MAX_TITLE_LENGTH,
    "A name has at most": Contact._meta.get_field("name").max_length,
    "At most": inputs.MAX_KEY_LENGTH,
    "code that was sent": len(subscribers_queries.compute_code(AlertSubscriber(pk=1))),
    "-digit code": len(subscribers_queries.compute_code(AlertSubscriber(pk=1))),
    "Without a password": PASSWORD_LENGTH,
    "A title has at most": Item._meta.get_field("text").max_length,
    "Shorten this text": quotes.MAX_QUOTE_LENGTH,
    "Shorten the decision": decisions_actions.MAX_TEXT_LENGTH,
    "Shorten the reason for": decisions_actions.MAX_REASON_LENGTH,
    "Shorten the name": panel_imports.MAX_NAME_LENGTH,
    "Sign-in codes may not": PASSWORD_LENGTH,
}
SET_BY_OTHERS = {
    "an SMS's sender": "letters or digits",
    "an SMS's size": " 70 characters",
    "a postal code": "digits in France",
}


def test_a_stated_figure_matches_the_code() -> None:
    assert [sentence for sentence, (stated, actual) in STATED.items() if stated != actual] == []
    with translation.override("fr"):
        unused = [sentence for sentence in STATED if translation.gettext(sentence) == sentence]
    assert unused == [], "these messages no longer exist: remove or update them"


def read_length(sentence: str, language: str) -> int | None:
    """Return the first length that a sentence states, in figures or in words."""
    words = NUMBERS[language]
    found = re.search(rf"\b(\d[\d,\s]*|{'|'.join(words)})[\s-](?:{UNITS[language]})", sentence, re.IGNORECASE)
    if found is None:
        return None
    number = found[1].lower()
    return words.index(number) + 3 if number in words else int(re.sub(r"\D", "", number))


@pytest.mark.slow
def test_every_message_that_states_a_length_gives_the_codes_in_both_languages() -> None:
    entries = [entry for path in translations.list_catalogues("fr") for entry in polib.pofile(str(path))]
    stating = [entry for entry in entries if read_length(entry.msgid, "en") and not entry.obsolete]
    ours = [entry for entry in stating if not any(words in entry.msgid for words in SET_BY_OTHERS.values())]
    wrong = {}
    for entry in ours:
        stated = {read_length(entry.msgid, "en"), read_length(entry.msgstr, "fr")}
        true = {length for words, length in LENGTHS.items() if words in entry.msgid}
        if stated != true:
            wrong[entry.msgid] = stated, true
    assert wrong == {}
    assert [words for words in LENGTHS if not any(words in entry.msgid for entry in ours)] == []


@pytest.mark.parametrize(("language", "word"), [("en", "*reference*"), ("fr", "*référence*")])
def test_the_guides_give_a_references_true_length(language: str, word: str) -> None:
    guides = (ROOT / "docs/guides" / language).glob("*.md")
    lines = [line for path in guides for line in path.read_text("utf-8").splitlines() if word in line]
    assert {read_length(line, language) for line in lines} - {None} == {len(ids.generate_reference())}
