"""Models of the lessons app."""

from boucle.after.lessons.models.follow_up import Change, Check, Decision, Recommendation
from boucle.after.lessons.models.lesson import Lesson, Move
from boucle.after.lessons.models.review import Review
from boucle.after.lessons.models.testimony import Testimony

__all__ = [
    "Change",
    "Check",
    "Decision",
    "Lesson",
    "Move",
    "Recommendation",
    "Review",
    "Testimony",
]
