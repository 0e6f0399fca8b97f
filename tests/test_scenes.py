"""Scenes are built once, and a test sees only those that it asks for."""

from boucle.foundation.live.models import Channel
from tests import scenes


def test_a_scene_stands_unchanged_while_those_above_it_come_and_go(db):
    builds = []

    def base():
        builds.append("base")
        return [Channel.objects.create(name="base").name]

    def left(base):
        base.append(Channel.objects.create(name="left").name)

    def right(base):
        base.append(Channel.objects.create(name="right").name)

    stage = scenes.Stage()
    try:
        for wanted in ([base, left], [base, right], [base], [base, left], []):
            makers = {make.__name__: make for make in wanted}
            assert stage.show(makers, is_kept=True).get("base", []) == list(makers)
            assert set(Channel.objects.values_list("name", flat=True)) == set(makers)
    finally:
        stage.clear()
    assert builds == ["base"]
