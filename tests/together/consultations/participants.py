"""A simulated participant who only follows their emails: opens the link, fills in the form, presses the main button."""

import re
from dataclasses import dataclass, field
from html.parser import HTMLParser
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.core import mail
from django.test import Client

from boucle.foundation.messages import jobs

LINK = re.compile(r"https?://\S+")
MAX_CLICKS = 12
ACTION_HEADINGS = {"entrer", "envoyer", "faire"}
Fields = dict[str, list[str]]


@dataclass
class Form:
    """What a form would send as it stands; `asked`: names that a person fills or chooses."""

    action: str
    sent: Fields = field(default_factory=dict)
    asked: dict[str, list[str]] = field(default_factory=dict)
    buttons: list[tuple[str, str]] = field(default_factory=list)


class Page(HTMLParser):
    """What the page asks: its answer form, the forms of its action section, and links that look like buttons."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.forms: list[Form] = []
        self.links: list[str] = []
        self.depth = 0
        self.form: Form | None = None
        self.feed(text.partition("<main")[2].partition("</main>")[0])

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attrs}
        marks = given.get("class", "").split()
        is_action = "data-keep" in given or given.get("aria-labelledby") in ACTION_HEADINGS
        if tag in ("section", "form") and (self.depth or is_action):
            self.depth += 1
        if tag == "form" and self.depth:
            self.form = Form(given.get("action", ""))
            self.forms.append(self.form)
        if tag == "a" and "button" in marks and ("button--quiet" not in marks or self.depth):
            self.links.append(given["href"])
        if self.form is not None:
            self.read(tag, given)

    def read(self, tag: str, given: dict[str, str]) -> None:
        assert self.form is not None
        name = given.get("name", "")
        if tag == "button" and given.get("type", "submit") == "submit":
            self.form.buttons.append((name, given.get("value", "")))
        elif tag == "input" and given.get("type") == "hidden":
            self.form.sent.setdefault(name, []).append(given.get("value", ""))
        elif tag in ("input", "textarea", "select") and name:
            self.form.asked.setdefault(name, []).append(given.get("value", ""))

    def handle_endtag(self, tag: str) -> None:
        if tag in ("section", "form") and self.depth:
            self.depth -= 1
        if tag == "form":
            self.form = None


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
            text = page.content.decode()
            self.seen += text
            path = page.request["PATH_INFO"]
            chosen = next_click(Page(text), path, values, done)
            if chosen is None:
                return path
            done.add(chosen[0])
            if len(chosen) > 2:
                page = self.client.post(chosen[1], chosen[2], follow=True)
            else:
                page = self.client.get(chosen[1], follow=True)
        raise AssertionError(f"the pages never end: {path}")


def link(letter: str) -> str:
    """Return the first URL of an email, as a site path."""
    found = LINK.search(letter)
    assert found is not None and found.group().startswith(settings.ORIGIN), letter
    return urlsplit(found.group()).path


def next_click(page: Page, path: str, values: dict[str, Any], done: set[Any]) -> tuple[Any, ...] | None:
    """A form that can be filled, then a link, then a button alone; nothing twice."""
    plain = None
    for place, form in enumerate(page.forms):
        key = (path, place)
        answers = {name: values[name] for name in form.asked if name in values}
        if key in done or (form.asked and not answers):
            continue
        button = dict([form.buttons[0]] if form.buttons and form.buttons[0][0] else [])
        chosen = (key, form.action or path, {**form.sent, **answers, **button})
        if form.asked:
            return chosen
        plain = plain or chosen
    fresh = [href for href in page.links if href not in done]
    return (fresh[0], fresh[0]) if fresh else plain
