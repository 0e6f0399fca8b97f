"""The page that shows the classifier's accuracy, as measured with the bundled weights."""

import json

from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import SHORT_CATEGORY_LABELS, Topic
from boucle.during.crisis.signals import classifier
from boucle.during.crisis.views import RoomContext, render_room, room_view
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, StackedBarChart

CLASS_LABELS = {**dict(Topic.choices), **{key.value: name for key, name in SHORT_CATEGORY_LABELS.items()}}


@room_view("GET")
def classifier_quality(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show the message classifier's recall, precision and F1 score."""
    measured = json.loads(classifier.WEIGHTS_PATH.with_suffix(".json").read_bytes())
    titles = {
        "sent": _("Real messages of people in a disaster, in English"),
        "all": _("The same, mixed with news and posts"),
        "french": _("French messages, invented and labelled by a language model"),
    }
    figures = [_build_score_figure(key, title, measured[key]) for key, title in titles.items()]
    return render_room(request, ctx, "crisis/signals/quality.html", {"figures": figures})


def _build_score_figure(key: str, title: str, scores: dict[str, dict[str, float]]) -> Figure:
    scores = {label: score for label, score in scores.items() if label in CLASS_LABELS}
    names = [str(CLASS_LABELS[label]) for label in scores]
    recall, precision, f1 = (
        [round(100 * score[measure]) for score in scores.values()] for measure in ("recall", "precision", "f1")
    )
    counts = [score["count"] for score in scores.values()]
    return Figure(
        key=key,
        headline=title,
        reading=_("Number of messages recognised automatically, out of 100 of each type."),
        title=title,
        description=", ".join(f"{name}: {share}" for name, share in zip(names, recall, strict=True)) + ".",
        picture=StackedBarChart(
            [Stack(name, [share / 100], str(share)) for name, share in zip(names, recall, strict=True)], has_track=True
        ),
        table=Table(
            caption=title,
            head=[_("Type"), _("Recognised, of 100"), _("Right, of 100 suggested"), "F1", _("Messages measured")],
            rows=[list(row) for row in zip(names, recall, precision, f1, counts, strict=True)],
        ),
    )
