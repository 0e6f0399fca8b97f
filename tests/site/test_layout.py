"""The page layout: navigation by available routes and permissions, forms, icons, badges."""

import re

from django import forms
from django.template import engines
from django.test import Client
from django.utils import translation

from boucle.during.crisis.workspace.menu import PAGE_BY_ROUTE
from boucle.foundation.core import icons
from boucle.foundation.situations.models import Theme
from boucle.site.access.routes import iter_routes
from boucle.site.registry import navigation
from boucle.site.templatetags import boucle, components
from tests import whitespace
from tests.factories import contributions, library


class Soup(forms.Form):
    title = forms.CharField(label="Un titre court", help_text="Ce que c’est, et où.", max_length=20)
    phone = forms.CharField(label="Téléphone", required=False)
    theme = forms.ChoiceField(label="Thème", choices=[("a", "Manger"), ("b", "Dormir")], widget=forms.RadioSelect)
    consent = forms.BooleanField(label="J’accepte")
    key = forms.CharField(widget=forms.HiddenInput)


def rendered(source: str, **known: object) -> str:
    with translation.override("fr"):
        return whitespace.normalize(engines["django"].from_string(source).render(known).encode()).decode()


def test_a_field_ties_its_label_its_hint_and_its_error() -> None:
    form = Soup({"title": "x" * 30, "key": "1"})
    html = rendered("{% field form.title %}", form=form)
    assert '<label for="id_title">Un titre court</label>' in html
    assert 'id="id_title_helptext">Ce que c’est, et où.</p>' in html
    assert 'id="id_title_error"' in html
    assert 'aria-describedby="id_title_helptext id_title_error"' in html
    assert 'aria-invalid="true"' in html
    assert f'value="{"x" * 30}"' in html


def test_an_optional_field_is_marked_as_such() -> None:
    assert "(facultatif)" in rendered("{% field form.phone %}", form=Soup())


def test_a_choice_is_a_group_with_its_question() -> None:
    html = rendered("{% field form.theme %}", form=Soup({"theme": "c"}))
    assert "<legend>Thème</legend>" in html
    assert html.count('<label class="choice"') == 2
    assert 'id="id_theme_error"' in html


def test_a_checkbox_has_its_label_beside_it() -> None:
    html = rendered("{% field form.consent %}", form=Soup())
    assert html.index('type="checkbox"') < html.index("J’accepte")


def test_a_hidden_field_shows_nothing() -> None:
    assert "<label" not in rendered("{% field form.key %}", form=Soup())


def test_the_error_summary_blames_no_field_for_a_refused_action() -> None:
    form = Soup({"title": "Soupe", "theme": "a", "key": "1", "consent": "on"})
    form.add_error(None, "Déjà servie.")
    html = rendered("{% error_summary form %}", form=form)
    assert "n’a pas abouti" in html and "Déjà servie." in html and "à corriger" not in html


def test_the_error_summary_links_to_each_invalid_field() -> None:
    html = rendered("{% error_summary form %}", form=Soup({"title": "Soupe", "theme": "a", "key": "1"}))
    assert "Un champ est à corriger" in html
    assert '<a href="#id_consent">' in html
    assert "Votre saisie est conservée." in html
    both = rendered("{% error_summary form %}", form=Soup({"title": "", "theme": "a", "key": "1"}))
    assert "2 champs sont à corriger" in both


def test_a_valid_form_has_no_error_summary() -> None:
    assert rendered("{% error_summary form %}", form=Soup()).strip() == ""


def test_a_state_has_a_word_and_a_shape() -> None:
    assert boucle.mark("published", "Publiée") == components.badge("Publiée", "success")
    assert boucle.mark("proposed", "<b>") == components.badge("<b>", "info")


def test_an_icon_is_hidden_from_screen_readers_and_an_unknown_one_is_drawn_too() -> None:
    assert 'aria-hidden="true"' in boucle.theme_icon("eau")
    assert boucle.theme_icon("liens") == boucle.theme_icon("dragon")


def test_every_theme_has_its_icon(db: None) -> None:
    contributions.theme()
    assert sorted({theme.icon for theme in Theme.objects.all()} - set(icons.THEME_ICONS)) == []


def test_the_main_menu_leads_to_the_pages_of_the_territory(db: None) -> None:
    place = contributions.commune("Bron")
    assert [str(room.url) for room in navigation.build_links(navigation.list_main_menu(), place)] == [
        "/t/bron/plans/",
        "/t/bron/list/",
        "/t/bron/lessons/",
        "/t/bron/consultations/",
    ]
    assert navigation.build_links(navigation.list_main_menu(), None) == []


def test_the_menus_name_routes_that_exist() -> None:
    names = {route.name for route in iter_routes()}
    assert set(PAGE_BY_ROUTE) <= names
    namespaces = {namespace for entry in navigation.list_main_menu() for namespace in entry.namespaces}
    assert namespaces <= {name.partition(":")[0] for name in names}


def test_a_navigation_item_is_current_on_the_pages_of_its_package(db: None) -> None:
    place = contributions.commune("Bron")
    rooms = navigation.build_links(navigation.list_main_menu(), place, "initiatives")
    assert [room.is_current for room in rooms] == [False, True, False, False]
    rooms = navigation.build_links(navigation.list_main_menu(), place, "site")
    assert not any(room.is_current for room in rooms)


def test_a_navigation_item_is_current_where_its_contributions_are_followed(db: None, client: Client) -> None:
    """The page belongs to the foundation, the contribution to the item's package."""
    made = contributions.proposed(library.place(), kind="sheet")
    html = client.get(f"/sheet/{made.secret}/", headers={"accept-language": "en"}).content.decode()
    assert set(re.findall(r'aria-current="true">([^<]+)', html)) == {"Learn"}
