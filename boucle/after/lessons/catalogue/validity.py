"""Score how soundly a review meeting was run, from eleven yes/no questions.

Inspired by the short validity summary in R. Davies et al., review of after action reviews for the European Centre for
Disease Prevention and Control, 2019. The questions and their wording are ours.
"""

from collections.abc import Collection

from django.utils.translation import gettext_lazy as _

VALIDITY_QUESTIONS = (
    ("purpose", _("its purpose was written down beforehand")),
    ("outsider", _("it was led by someone who was not involved")),
    ("everyone", _("everyone involved was represented")),
    ("residents", _("people affected were heard")),
    ("soon", _("it was held within six weeks")),
    ("records", _("the log and the figures were available")),
    ("sources", _("each fact has at least two sources")),
    ("causes", _("it looked for causes, not blame")),
    ("disagreement", _("disagreements are recorded too")),
    ("read_back", _("participants have reviewed it")),
    ("followed", _("each lesson has an owner and a deadline")),
)


QUESTIONS = tuple(dict(VALIDITY_QUESTIONS))
SOLID_THRESHOLD, FAIR_THRESHOLD = 9, 6


def compute_score(answers: Collection[str]) -> int:
    """Count the questions answered yes. `answers` holds the names of those questions."""
    return len(set(answers) & set(QUESTIONS))


def compute_grade(answers: Collection[str]) -> str:
    score = compute_score(answers)
    if score >= SOLID_THRESHOLD:
        return "solid"
    return "fair" if score >= FAIR_THRESHOLD else "thin"
