"""Skip the delay below which a form submission is rejected as a robot's."""

from datetime import timedelta

from playwright.sync_api import Page

from boucle.foundation.core import clock
from boucle.foundation.guard.forms import sign_timestamp


def backdate_form(page: Page) -> None:
    """Make the form on this page look rendered ten seconds earlier."""
    with clock.freeze(clock.now() - timedelta(seconds=10)):
        earlier = sign_timestamp()
    fields = page.locator("input[name=stamp]")
    fields.first.wait_for(state="attached")
    fields.evaluate_all("(fields, earlier) => fields.forEach(field => { field.value = earlier })", earlier)
