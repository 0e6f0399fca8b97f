"""A row's layout on a phone."""

import pytest

ROW = """<div class="item"><span class="item__icon"></span><span class="item__text"><strong>{}</strong></span>
<a class="button">Ouvrir la salle</a></div>"""


@pytest.mark.parametrize(("title", "is_below"), [("Crue", False), ("Inondation du quartier de la gare " * 2, True)])
def test_the_button_goes_below_only_if_it_does_not_fit(page, title, is_below):
    page.set_viewport_size({"width": 375, "height": 667})
    page.goto("/account/login/")
    page.locator("main").evaluate("(main, row) => { main.innerHTML = row }", ROW.format(title))
    icon, text, button = (each.bounding_box() for each in page.locator(".item > *").all())
    assert text["x"] > icon["x"] + icon["width"]
    assert (button["y"] >= text["y"] + text["height"], text["width"] > 240) == (is_below, is_below)
