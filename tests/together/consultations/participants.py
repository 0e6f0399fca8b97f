"""A simulated participant who only follows their emails: opens the link, fills in the form, presses the main button."""

import re
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.core import mail
from django.test import Client

from boucle.foundation.messages import jobs
from tests.html_forms import Form, get_type, submit
from tests.roles import read_main

LINK = re.compile(r"https?://\S+")
MAX_CLICKS = 12
# What a page asks: its answer form, the forms of its action section, and links that look like buttons.
IS_ACTION = "@data-keep or @aria-labelledby='entrer' or @aria-labelledby='envoyer' or @aria-labelledby='faire'"
IN_ACTION = f"ancestor-or-self::*[self::section or self::form][{IS_ACTION}]"
IS_BUTTON = "contains(concat(' ', @class, ' '), ' button ')"
BUTTON_LINKS = f".//a[{IS_BUTTON}][not(contains(@class, 'button--quiet')) or {IN_ACTION}]/@href"


class Person:
    """`address` is empty for somebody with only a paper letter.

    Somebody who keeps no device uses a new one each time.
    """

    def __init__(self, address: str = "", *, keeps_device: bool = True) -> None:
        self.address, self.keeps_device = address, keeps_device
        self.client = Client()
        self.seen = ""  # everything that they read on the last visit

    def letter(self) -> str:
        """The last mail that came."""
        jobs.send_due(500)
        found = [one for one in mail.outbox if one.to == [self.address]]
        assert found, f"no letter came to {self.address}"
        return str(found[-1].body)

    def answer(self, **values: Any) -> str:
        """Opens the first link of the last letter, and does what the pages ask; returns where they end."""
        return self.visit(link(self.letter()), **values)

    def ask_again(self) -> None:
        """Every mail is lost: a new link, by the address alone."""
        assert self.client.post("/take-part/lost/", {"email": self.address}).status_code == 200

    def visit(self, path: str, **values: Any) -> str:
        if not self.keeps_device:
            self.client = Client()
        self.seen = ""
        done: set[Any] = set()
        page = self.client.get(path, follow=True)
        for _click in range(MAX_CLICKS):
            assert page.status_code == 200, (path, page.status_code, page.content.decode()[:2000])
            self.seen += page.text
            path = page.request["PATH_INFO"]
            chosen = next_click(page, values, done)
            if chosen is None:
                return path
            key, form, answers = chosen
            done.add(key)
            page = submit(self.client, form, follow=True, **answers) if form else self.client.get(key, follow=True)
        raise AssertionError(f"the pages never end: {path}")


def link(letter: str) -> str:
    """Return the first URL of an email, as a site path."""
    found = LINK.search(letter)
    assert found is not None and found.group().startswith(settings.ORIGIN), letter
    return urlsplit(found.group()).path


def next_click(page: Any, values: dict[str, Any], done: set[Any]) -> tuple[Any, Form | None, dict[str, Any]] | None:
    """A form that can be filled, then a link, then a button alone; nothing twice. A link is its URL, without a form."""
    main, plain = read_main(page).node, None
    for place, node in enumerate(main.xpath(f".//form[{IN_ACTION}]")):
        form, key = Form(node, page.wsgi_request.get_full_path()), (page.request["PATH_INFO"], place)
        asked = {field.get("name") for field in form.fields if get_type(field) != "hidden"}
        answers = {name: value for name, value in values.items() if name in asked}
        if key in done or (asked and not answers):
            continue
        if asked:
            return key, form, answers
        plain = plain or (key, form, {})
    fresh = [href for href in main.xpath(BUTTON_LINKS) if href not in done]
    return (fresh[0], None, {}) if fresh else plain
