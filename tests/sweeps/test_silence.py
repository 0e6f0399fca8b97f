"""The directory's dashboard shows what is missing: each empty theme, and each commune that has gone quiet."""

import itertools
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.during.crisis.workspace.actions.start import CrisisDraft, start_crisis
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.models import Template, Theme
from boucle.foundation.territories import actions as territories_actions
from tests import scenes, tiers
from tests.factories import accounts, contributions, situations
from tests.factories.lesson_pages import client_for
from tests.html_forms import get_text

COMMUNES = ("Bron", "Oullins")
DAYS_AGO = {"never": None, "long ago": 20, "today": 0}  # when a commune sent its one listing
HISTORIES = list(itertools.combinations_with_replacement(DAYS_AGO, len(COMMUNES)))
GROUPS = 4  # of model situations, so that CI can run a sample


@scenes.scene
def town():
    situations.loaded()
    communes = [contributions.commune(name) for name in COMMUNES]
    group = territories_actions.open_territory(territory=contributions.metropole())
    return SimpleNamespace(group=group, communes=communes, user=accounts.coordinator(group))


def read_dashboard(town, **query):
    response = client_for(town.user).get(reverse("moderation:dashboard", args=[town.group.slug]), query)
    return html.fromstring(response.text)


def read_coverage(page):
    """Return the cells by commune and theme."""
    [table] = page.xpath("//*[@id='couverture']//table")
    themes = [get_text(each) for each in table.xpath("thead//th")][1:]
    return {
        (get_text(row[0]).split()[0], theme): int(get_text(cell))
        for row in table.xpath("tbody/tr")
        for theme, cell in zip(themes, row[1:], strict=True)
    }


def list_offered_themes(town):
    """Return the main themes under which the form lets a resident propose a listing."""
    page = html.fromstring(Client().get(reverse("initiatives:propose", args=[town.group.slug])).text)
    slugs = page.xpath("//*[@name='theme']//option/@value | //input[@name='theme']/@value")
    return {theme.parent or theme for theme in Theme.objects.filter(slug__in=slugs)}


def list_marks(nodes):
    return {each.get("class") for node in nodes for each in node.xpath(".//*[@class][not(self::text)]")}


@pytest.mark.parametrize("group", tiers.sample(range(GROUPS), [0]))
def test_the_coverage_has_a_cell_for_each_theme_that_residents_are_offered(town, group):
    templates = list(Template.objects.order_by("slug"))[group::GROUPS]
    assert templates
    for template in templates:
        draft = CrisisDraft(template.slug, "real", template=template)
        crisis = start_crisis(territory=town.group, user=town.user, draft=draft)
        themes = sorted(list_offered_themes(town), key=lambda theme: theme.slug)
        contributions.contribution(State.PUBLISHED, territory=town.communes[0], situation=crisis, theme=themes[0].slug)
        expected = {(commune, theme.name): 0 for commune in COMMUNES for theme in themes}
        expected[COMMUNES[0], themes[0].name] = 1
        assert read_coverage(read_dashboard(town, situation=crisis.slug)) == expected, template
        situations.set_closed(is_closed=True)


@pytest.mark.parametrize("history", HISTORIES, ids=" and ".join)
def test_the_headline_names_the_quietest_communes_and_no_legend_explains_a_mark_that_is_not_drawn(town, history):
    for commune, when in zip(town.communes, history, strict=True):
        if DAYS_AGO[when] is not None:
            with clock.freeze(clock.now() - timedelta(days=DAYS_AGO[when])):
                contributions.contribution(State.PUBLISHED, territory=commune)
    page = read_dashboard(town)

    [headline] = page.xpath("//figure[.//*[starts-with(@id, 'muettes')]]/figcaption/strong")
    quietest = "never" if "never" in history else "long ago"
    named = [name for name in COMMUNES if name in get_text(headline)]
    assert named == [name for name, when in zip(COMMUNES, history, strict=True) if when == quietest]

    for figure in page.xpath("//figure"):
        explained = list_marks(figure.xpath("ul[@class='legend']//svg"))
        assert explained <= list_marks(figure.xpath("svg")), get_text(figure[0])
        labels = [get_text(each) for each in figure.xpath("ul[@class='legend']/li")]
        assert len(set(labels)) == len(labels), labels
