"""The shared components, and the shared way to write a form's view."""

import re
from pathlib import Path

import pytest
from django import forms
from django.contrib.messages import DEFAULT_TAGS
from django.contrib.messages.storage.cookie import CookieStorage
from django.core.exceptions import ValidationError
from django.template import Context, Template, engines
from django.urls import get_resolver

from boucle.before.town.risks import advice
from boucle.foundation.core import icons
from boucle.foundation.core.form_pages import form_page
from boucle.site.templatetags import components
from tests.factories import accounts
from tests.roles import read_main, read_page

SOURCE = Path(__file__).resolve().parents[2] / "boucle"
MARKUP = '<b title="x">&'


def render(source, **context):
    return read_page(engines["django"].from_string(source).render(context))


@pytest.mark.parametrize(
    "source",
    [
        "{% button text name=text %}",
        "{% button_link text '/a/' suffix=text %}",
        "{% post_button text '/a/' field=text %}",
        "{% page_header text text %}{% endpage_header %}",
        "{% card text aside=text footer=text %}{% endcard %}",
        "<ul>{% item text detail=text status=text href=text %}{% enditem %}</ul>",
        "{% table text %}<tr><td>1</td></tr>{% endtable %}",
        "{% stat text text unit=text note=text %}{% badge text %}{% empty_state text text %}{% endempty_state %}",
    ],
)
def test_what_people_wrote_stays_text(source):
    page = render(source, text=MARKUP)
    assert MARKUP in page.text and page.node.xpath(".//*[@title]") == []


def test_an_item_without_an_action_is_one_link():
    page = render("<ul>{% item 'Quay' status='Late' href='/a/' %}{% enditem %}</ul>")
    assert page.names("link") == ["Quay Late"]
    page = render("<ul>{% item 'Quay' status='Late' href='/a/' %}{% button 'Close' %}{% enditem %}</ul>")
    assert (page.names("link"), page.names("button")) == (["Quay"], ["Close"])


def test_a_table_s_cells_carry_their_column_s_name():
    page = render("{% table 'Name' 'Beds' '' %}<tr><th>Gym</th><td>8</td><td>Open</td></tr>{% endtable %}")
    assert [cell.get("data-label") for cell in page.get("row").node] == [None, "Beds", None]


def test_empty_menus_pagers_and_facts_are_left_out():
    assert render("<p>.{% menu %} {% endmenu %}{% pager %}{% fact 'Place' %} {% endfact %}</p>").text == "."


def test_every_icon_exists():
    named = {each.icon for each in advice.ADVICE.values()} | set(icons.THEME_ICONS.values())
    for path in SOURCE.rglob("templates/**/*.html"):
        named |= set(re.findall(r'(?:{% icon |\bicon=)"([a-z0-9-]+)"', path.read_text(encoding="utf-8")))
    assert all("<svg" in icons.render_icon(name) for name in named)


def test_there_are_at_most_twelve_style_sheets():
    assert len(list(SOURCE.rglob("*.css"))) <= 12


class NameForm(forms.Form):
    name = forms.CharField(label="Name")


def post_name(rf, save):
    request = rf.post("/", {"name": "Bron"})
    request.user, request._messages = accounts.stranger(), CookieStorage(request)
    return form_page(request, NameForm, title="Name it", save=save, next_url=lambda result: f"/{result}/")


def test_a_form_page_hands_on_the_result_of_its_action(db, rf):
    assert post_name(rf, lambda data: data["name"].lower()).url == "/bron/"


def test_a_form_page_shows_its_action_s_error_and_keeps_the_input(db, rf):
    def refuse(data):
        raise ValidationError("Already taken.")

    response = post_name(rf, refuse)
    assert response.status_code == 422 and 'value="Bron"' in response.text
    assert "Already taken." in read_main(response).get("alert").text


def test_the_gallery_exists_only_in_the_demo(db, client, settings):
    assert client.get("/demo/components/").status_code == 404
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    assert read_main(client.get("/demo/components/")).names("heading")[0] == "Components"


def test_a_table_leaves_out_a_column_named_none_and_shows_its_note():
    source = '{% table "Nom" None "Rue" note="Deux par jour" %}<tr><td>Léa</td><td>Haute</td></tr>{% endtable %}'
    table = Template(source).render(Context())
    assert table.count("<th ") == 2 and '<td data-label="Rue">Haute' in table and "<caption>Deux par jour" in table


def test_only_a_message_of_success_looks_like_one():
    tones = {level: components.message_tone(level) for level in DEFAULT_TAGS.values() if level != "debug"}
    assert tones == {"info": "info", "success": "success", "warning": "warning", "error": "danger"}


def test_no_label_says_optional_since_the_shared_field_does():
    get_resolver().url_patterns  # noqa: B018  # it imports every view, and so every form
    classes = [forms.BaseForm]
    for each in classes:
        classes += each.__subclasses__()
    labels = {str(field.label) for each in classes for field in getattr(each, "base_fields", {}).values()}
    assert len(labels) > 500
    assert [label for label in labels if re.search(r"\((facultatif|optional)\)", label)] == []
