"""Score a review's validity from eleven yes/no questions.

Inspired by the short validity summary in R. Davies et al., review of after action reviews for the European Centre for
Disease Prevention and Control, 2019. The questions and their wording are ours.
"""

from collections.abc import Collection

QUESTIONS = (
    "purpose",  # its purpose was written beforehand
    "outsider",  # led by someone who was not involved
    "everyone",  # every role that acted was heard
    "residents",  # people who lived through it were heard
    "soon",  # held within six weeks
    "records",  # the log and figures were available
    "sources",  # facts come from two sources at least
    "causes",  # causes were looked for, not culprits
    "disagreement",  # disagreements are recorded
    "read_back",  # participants reviewed the report
    "followed",  # each lesson has an owner and a date
)
SOLID_THRESHOLD, FAIR_THRESHOLD = 9, 6


def compute_score(answers: Collection[str]) -> int:
    return len(set(answers) & set(QUESTIONS))


def compute_grade(answers: Collection[str]) -> str:
    number = compute_score(answers)
    return "solid" if number >= SOLID_THRESHOLD else "fair" if number >= FAIR_THRESHOLD else "thin"
