"""Score a review's validity from eleven yes/no questions.

Inspired by the short validity summary in R. Davies et al., review of after action reviews for the European Centre for
Disease Prevention and Control, 2019. The questions and their wording are ours.
"""

from collections.abc import Collection

from django.utils.translation import gettext_lazy as _

VALIDITY_QUESTIONS = (
    ("purpose", _("what it is for was written before")),
    ("outsider", _("somebody who had no part in it led it")),
    ("everyone", _("every role that acted was heard")),
    ("residents", _("people who lived through it were heard")),
    ("soon", _("it was held within six weeks")),
    ("records", _("the log and the figures were on the table")),
    ("sources", _("each fact has two sources at least")),
    ("causes", _("causes were looked for, not culprits")),
    ("disagreement", _("what people disagree on is written too")),
    ("read_back", _("those who took part have read it again")),
    ("followed", _("each lesson has somebody and a date")),
)


QUESTIONS = tuple(dict(VALIDITY_QUESTIONS))
SOLID_THRESHOLD, FAIR_THRESHOLD = 9, 6


def compute_score(answers: Collection[str]) -> int:
    return len(set(answers) & set(QUESTIONS))


def compute_grade(answers: Collection[str]) -> str:
    number = compute_score(answers)
    return "solid" if number >= SOLID_THRESHOLD else "fair" if number >= FAIR_THRESHOLD else "thin"
