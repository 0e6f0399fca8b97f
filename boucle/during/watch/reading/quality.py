"""The page that says how often the first reading is right: the figures that were measured with the shipped weights."""

import json

from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.during.watch.enums import BRIEF_READINGS, Topic
from boucle.during.watch.reading import first
from boucle.during.watch.views import enter_room, for_members, render_room
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, Stacks

NAMES = {**dict(Topic.choices), **{key.value: name for key, name in BRIEF_READINGS.items()}}


@require_safe
@for_members
def show_quality(request: HttpRequest, number: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    measured = json.loads(first.SHIPPED.with_suffix(".json").read_bytes())
    titles = {
        "sent": _("Real messages of people in a disaster, in English"),
        "all": _("The same, mixed with news and posts"),
        "french": _("French messages, invented and labelled by a language model"),
    }
    figures = [draw_scores(key, title, measured[key]) for key, title in titles.items()]
    return render_room(request, inside, "watch/signals/quality.html", {"figures": figures})


def draw_scores(key: str, title: str, scores: dict[str, dict[str, float]]) -> Figure:
    scores = {question: score for question, score in scores.items() if question in NAMES}
    names = [str(NAMES[question]) for question in scores]
    recall, precision, f1 = (
        [round(100 * score[measure]) for score in scores.values()] for measure in ("recall", "precision", "f1")
    )
    counts = [score["count"] for score in scores.values()]
    return Figure(
        key=key,
        headline=title,
        reading=_("Of 100 messages of each sort, how many the machine recognises."),
        title=title,
        description=", ".join(f"{name}: {share}" for name, share in zip(names, recall, strict=True)) + ".",
        picture=Stacks(
            [Stack(name, [share / 100], str(share)) for name, share in zip(names, recall, strict=True)], has_ground=True
        ),
        table=Table(
            caption=title,
            head=[_("What it is"), _("Recognised, of 100"), _("Right, of 100 suggested"), "F1", _("Messages measured")],
            rows=[list(row) for row in zip(names, recall, precision, f1, counts, strict=True)],
        ),
    )
