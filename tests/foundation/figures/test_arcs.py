"""Arc diagrams: every pair is drawn, linked actors are adjacent, shape and colour agree."""

from xml.etree import ElementTree as Xml

from boucle.foundation.figures.engine.arcs import ArcDiagram, Node
from boucle.foundation.figures.engine.shapes import serialize

NAMES = ("recherche", "terrain")


def drawn(*pairs: tuple[int, int], count: int = 5) -> tuple[ArcDiagram, Xml.Element]:
    image = ArcDiagram([Node(f"Acteur {rank}", rank % 2) for rank in range(count)], pairs, NAMES)
    svg = Xml.Element("svg")
    image.draw(svg)
    return image, svg


def test_every_pair_has_its_arc_and_every_actor_its_mark() -> None:
    image, svg = drawn((0, 1), (1, 4), (2, 3))
    assert len(svg.findall("path[@class='l-ink']")) == 3
    assert (len(svg.findall("circle")), len(svg.findall("rect"))) == (3, 2)
    assert [text.text for text in svg.findall("text")] == [f"Acteur {rank}" for rank in range(5)]
    assert image.height == 5 * 32


def test_linked_actors_are_grouped_from_the_most_linked_outward() -> None:
    image, _svg = drawn((3, 0), (3, 4), (1, 2))
    assert image.order_nodes() == [3, 0, 4, 1, 2]


def test_an_arc_stays_inside_the_chart_however_far_its_ends() -> None:
    _picture, svg = drawn((0, 19), *((0, rank) for rank in range(1, 19)), count=20)
    widths = [float(path.attrib["d"].split("A")[1].split()[0]) for path in svg.findall("path")]
    assert max(widths) <= 460 - 292


def test_a_long_name_is_cut_and_the_legend_names_both_marks() -> None:
    image = ArcDiagram([Node("Régie intercommunale des eaux du plateau", 0), Node("Léa", 1)], [(0, 1)], NAMES)
    svg = Xml.Element("svg")
    image.draw(svg)
    assert "…" in serialize(svg)
    assert [name for _swatch, name in image.legend] == list(NAMES)
