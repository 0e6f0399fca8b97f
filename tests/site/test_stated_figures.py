"""Messages that state a figure, each with the value in the code: both must change together."""

from datetime import timedelta
from typing import Any

from django.utils import translation

from boucle.after.library.references import views as references_views
from boucle.before.dominos.files import forms as files_forms
from boucle.before.plans.activation.actions.exercises import FIRST_INJECT_MINUTE, INJECT_INTERVAL_MINUTES, MAX_LESSONS
from boucle.before.plans.law import actions as law_actions
from boucle.before.plans.law import deadlines
from boucle.commons.moderation.queries import dashboard
from boucle.commons.opendata import forms as opendata_forms
from boucle.commons.search import enums as search_enums
from boucle.during.initiatives.actions.proposals import CONFIRMATION_TIMEOUT
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.actors.actions import requests
from boucle.foundation.core import images
from boucle.foundation.lifecycle.actions import contact, decide
from boucle.foundation.lifecycle.actions.claim import CLAIM_DURATION
from boucle.foundation.messages.actions.subscriptions import UNCONFIRMED_RETENTION
from boucle.foundation.tasks import views as tasks_views
from boucle.together.consultations.ballots import codes, validators
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.panel import views as panel_views

MEGABYTE = 1024 * 1024
DAY = timedelta(days=1)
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
    "A code has twelve letters and digits. It is on your letter, or at the end of the link in your email.": (
        12,
        codes.CODE_LENGTH,
    ),
    "Express one idea in one sentence of up to 120 characters.": (120, opinions_actions.MAX_STATEMENT_LENGTH),
    "Shorten your reason: it has more than 2,000 characters.": (2000, answers.MAX_REASON_LENGTH),
    "Shorten your answer: it has more than 4,000 characters.": (4000, validators.MAX_ANSWER_LENGTH),
}


def test_a_stated_figure_matches_the_code() -> None:
    assert [sentence for sentence, (stated, actual) in STATED.items() if stated != actual] == []
    with translation.override("fr"):
        unused = [sentence for sentence in STATED if translation.gettext(sentence) == sentence]
    assert unused == [], "these messages no longer exist: remove or update them"
