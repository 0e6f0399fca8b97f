"""The accessibility check itself finds faults."""

import pytest

from tests.site import axe

PAGE = """<html lang="fr"><title>Essai</title><style>body {{ background: white }} {css}</style>
<main><h1>Essai</h1><p>Texte</p>{more}</main><script>document.title = "script"</script>"""


def test_a_page_without_scripts_is_checked_and_stays_without_scripts(page_without_scripts) -> None:
    page_without_scripts.goto("data:text/html," + PAGE.format(css="", more="<button></button>"))
    with pytest.raises(AssertionError, match="button-name"):
        axe.assert_accessible(page_without_scripts)
    page_without_scripts.goto("data:text/html," + PAGE.format(css="", more=""))
    assert page_without_scripts.title() == "Essai"


def test_a_new_dark_colour_is_checked_on_every_page_until_it_passes(page) -> None:
    page.set_content(PAGE.format(css="", more=""))
    axe.assert_accessible(page)
    for _ in range(2):
        page.set_content(PAGE.format(css="@media (prefers-color-scheme: dark) { p { color: silver } }", more=""))
        with pytest.raises(AssertionError, match="dark: color-contrast"):
            axe.assert_accessible(page)
