"""People take some seconds to read a form, and a form sent faster is refused: a test does not sit through them."""

from datetime import timedelta

from playwright.sync_api import Page

from boucle.foundation.core import clock
from boucle.foundation.guard.forms import sign_timestamp


def read(page: Page) -> None:
    """The form on this page was given out ten seconds earlier."""
    with clock.freeze(clock.now() - timedelta(seconds=10)):
        earlier = sign_timestamp()
    fields = page.locator("input[name=stamp]")
    fields.first.wait_for(state="attached")
    fields.evaluate_all("(fields, earlier) => fields.forEach(field => { field.value = earlier })", earlier)
