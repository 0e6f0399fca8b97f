"""The demo's workshops: from questions to three projects, and four models on two axes. Told through the actions that
people use, with the clock moved back, by participants who are invented."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from random import Random
from typing import Any

from django.db import transaction

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.together.workshops.cards import actions as cards
from boucle.together.workshops.cards import marks, projects
from boucle.together.workshops.models import Card, Participant, Step, Workshop
from boucle.together.workshops.people import joining
from boucle.together.workshops.steps import actions

DATA = Path(__file__).parents[1] / "data" / "demo"
SEED = 12
SPREAD = 9  # of places around a model's own, on a scale of 100
HELD = 20  # days ago


@dataclass
class Story:
    """A workshop that is told, and who is in it."""

    workshop: Workshop
    user: User
    people: dict[str, Participant]

    def go_to(self, number: int) -> Step:
        opened = actions.go_to_step(workshop=self.workshop, user=self.user, number=number)
        step = opened.steps.get(number=number)
        step.workshop = opened
        return step

    def write(self, step: Step, lines: list[list[Any]]) -> None:
        """Columns and texts, as whoever facilitates notes them."""
        for lane, text in lines:
            cards.write_card(step=step, text=text, lane=lane)


def is_told(territory: Territory) -> bool:
    return Workshop.objects.filter(contribution__territory=territory).exists()


@transaction.atomic
def tell_workshops(
    *,
    territory: Territory,
    situation: Situation | None,
    user: User,
    say: Callable[[str], object] = lambda sentence: None,
) -> None:
    """Whole or not at all, once for each territory."""
    if is_told(territory):
        return
    say("Ateliers…")
    with clock.at(clock.now() - timedelta(days=HELD + 10)):
        tell_models(begin(territory, situation, user, "models"))
    with clock.at(clock.now() - timedelta(days=HELD)):
        tell_questions(begin(territory, situation, user, "innovation"))


def read_text(chain: str) -> dict[str, Any]:
    name = {"innovation": "questions", "models": "models"}[chain]
    text: dict[str, Any] = json.loads((DATA / f"{name}.json").read_text(encoding="utf-8"))
    return text


def begin(territory: Territory, situation: Situation | None, user: User, chain: str) -> Story:
    text = read_text(chain)
    workshop = actions.create_workshop(
        territory=territory,
        user=user,
        title=text["title"],
        text=text["text"],
        chain=chain,
        situation=situation,
        held_at=clock.now(),
        where=text["where"],
    )
    people = {
        name: joining.join_workshop(workshop=workshop, nickname=name, role=role, is_remote=is_remote)[0]
        for name, role, is_remote in text["people"]
    }
    return Story(workshop, user, people)


def tell_questions(story: Story) -> None:
    text = read_text("innovation")
    collect = story.go_to(1)
    groups: list[list[Card]] = [
        [cards.write_card(step=collect, text=words, author=story.people[name]) for name, words in group["cards"]]
        for group in text["groups"]
    ]
    for name, words in text["alone"]:
        cards.write_card(step=collect, text=words, author=story.people[name])
    grouping = story.go_to(2)
    named = [
        cards.group_cards(step=grouping, user=story.user, cards=members, name=group["name"])
        for members, group in zip(groups, text["groups"], strict=True)
    ]
    choose(story, story.go_to(3), named, [group["weight"] for group in text["groups"]])
    rewriting = story.go_to(4)
    burning = sorted(zip(named, text["groups"], strict=True), key=lambda pair: -pair[1]["weight"])
    powerful = [
        cards.write_card(step=rewriting, text=words, origins=[card])
        for words, (card, _group) in zip(text["powerful"], burning, strict=False)
    ]
    story.write(story.go_to(5), text["forces"])
    sheets = story.go_to(6)
    for origin, each in zip(powerful, text["projects"], strict=True):
        due_at = clock.now() + timedelta(days=HELD + each["days"])
        sheet = projects.Project(each["title"], each["lines"], each["carrier"], due_at)
        projects.write_project(step=sheets, user=story.user, project=sheet, origin=origin)
    story.write(story.go_to(7), text["debrief"])
    actions.end_workshop(workshop=story.workshop, user=story.user)
    actions.set_report_public(workshop=story.workshop, user=story.user, is_public=True)


def choose(story: Story, step: Step, options: list[Card], weights: list[int]) -> None:
    """Two dots each, from their devices; the rest of the room raises hands."""
    rng = Random(SEED)
    for participant in story.people.values():
        first, second = rng.choices(options, weights, k=2)
        dots = {first: 2} if first == second else {first: 1, second: 1}
        marks.place_dots(step=step, participant=participant, dots=dots)
    for option, weight in zip(options, weights, strict=True):
        marks.count_hands(step=step, user=story.user, card=option, number=weight)


def tell_models(story: Story) -> None:
    text = read_text("models")
    rng = Random(SEED)
    story.go_to(1)
    naming = story.go_to(2)
    models = [cards.write_card(step=naming, text=model["name"]) for model in text["models"]]
    story.write(story.go_to(3), text["grid"])
    plane = story.go_to(4)
    for participant in story.people.values():
        for card, model in zip(models, text["models"], strict=True):
            x, y = (min(100, max(0, round(rng.gauss(model[axis], SPREAD)))) for axis in ("x", "y"))
            marks.place_on_plane(step=plane, participant=participant, card=card, x=x, y=y)
    story.write(story.go_to(5), text["debrief"])
    actions.end_workshop(workshop=story.workshop, user=story.user)
    actions.set_report_public(workshop=story.workshop, user=story.user, is_public=True)
