"""One request, and what it did: the tables that it changed, and the errors that it raised on forms or flashed."""

import io
import re
import time
import traceback
import zipfile
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from html import unescape
from typing import Any
from unittest import mock
from urllib.parse import urlencode, urljoin

import pypdf
from allauth.account.internal.flows.login import record_authentication
from django.contrib import messages
from django.core.exceptions import NON_FIELD_ERRORS
from django.db import connection
from django.forms import BaseForm
from django.http import QueryDict
from django.test import Client, RequestFactory, TestCase
from django.test.client import ClientHandler
from lxml import html

from tests import html_forms

WRITE = re.compile(r'(?:INSERT (?:OR \w+ )?INTO|REPLACE INTO|(?<!DO )(?<!FOR )(?<!KEY )UPDATE|DELETE FROM) "?(\w+)')
MULTIPART = "multipart/form-data"


@dataclass
class Exchange:
    url: str
    response: Any = None
    writes: list[str] = field(default_factory=list)  # the statements that changed rows, and the savepoints
    errors: dict[str, str] = field(default_factory=dict)  # by the field's name in the page; "" is the whole form

    @property
    def tables(self):
        return frozenset(table for statement in self.writes for table in WRITE.findall(statement))

    @property
    def status(self):
        return self.response.status_code

    @property
    def location(self):
        """Where a redirection leads."""
        return urljoin(self.url, self.response["Location"]) if self.response.has_header("Location") else ""

    @cached_property
    def page(self):
        is_page = not self.response.streaming and self.response.get("Content-Type", "").startswith("text/html")
        return html.document_fromstring(self.response.text) if is_page and self.response.content.strip() else None

    @property
    def forms(self):
        return [] if self.page is None else [html_forms.Form(node, self.url) for node in self.page.forms]

    @property
    def flashed_errors(self):
        flashed = getattr(self.response.wsgi_request, "_messages", None)
        added = [] if flashed is None else [*flashed._queued_messages, *flashed._loaded_messages]
        return [str(message) for message in added if message.level >= messages.ERROR]

    @property
    def is_refused(self):
        is_sent_to_sign_in = "/account/login/?next=" in self.location
        return bool(self.status >= 400 or self.flashed_errors or is_sent_to_sign_in or self._has_form_errors())

    def _has_form_errors(self):
        """A page may probe its data with a second form, whose errors it does not show."""
        if self.page is None:
            return bool(self.errors)
        text = html_forms.normalize(self.page.text_content())
        return any(html_forms.normalize(error) in text for error in self.errors.values())

    def explain(self):
        if self.response.exc_info:
            return "".join(traceback.format_exception(self.response.exc_info[1], limit=-4))
        title = "" if self.page is None else html_forms.normalize(" ".join(self.page.xpath("//main//h1//text()")))
        return f"{self.status} {self.errors or self.flashed_errors or title}"


class CommittingHandler(ClientHandler):
    """The crawl never commits, so what a view leaves for after the commit, such as an email, runs when it returns."""

    def _get_response(self, request):
        with TestCase.captureOnCommitCallbacks(execute=True):
            return super()._get_response(request)


def open_client(user, cookies):
    client = Client(headers={"accept-language": "fr"}, raise_request_exception=False)
    client.handler = CommittingHandler(enforce_csrf_checks=True)
    client.cookies.load(cookies)
    if user is not None:
        client.force_login(user)
        request = RequestFactory().get("/")
        request.session = client.session
        # The pages of credentials ask for a recent password. This one stays recent for the whole crawl.
        record_authentication(request, user, "password", at=time.time() + 3600, reauthenticated=True)
        request.session.save()
    return client


def get(client, url):
    with _watching(url) as exchange:
        exchange.response = client.get(url)
        if exchange.response.streaming:  # a file is made while it is read
            b"".join(exchange.response.streaming_content)
    return exchange


def post(client, form, button, typed):
    """Press a button. As in a browser, only a multipart form carries its files."""
    data = form.read(button) | typed
    client.cookies.pop("messages", None)  # or an earlier error would be taken for this one's
    with _watching(form.get_action(button)) as exchange:
        if MULTIPART in (form.node.get("enctype"), button.get("formenctype")):
            exchange.response = client.post(exchange.url, data)
        else:
            encoded = urlencode({name: list(map(str, values)) for name, values in data.items()}, doseq=True)
            exchange.response = client.post(exchange.url, encoded, content_type="application/x-www-form-urlencoded")
    return exchange


def read_text(response):
    content = b"".join(response.streaming_content) if response.streaming else response.content
    if content.startswith(b"%PDF"):
        return " ".join(page.extract_text() for page in pypdf.PdfReader(io.BytesIO(content)).pages)
    if content.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            content = b" ".join(archive.read(name) for name in archive.namelist() if name.endswith(".xml"))
    return unescape(content.decode(errors="replace"))


@contextmanager
def _watching(url):
    exchange, forms = Exchange(url), []
    add_error = BaseForm.add_error

    def note_error(form, name, error):
        if isinstance(form.data, QueryDict):  # and not one that checks a row of a file
            forms.append(form)
        add_error(form, name, error)

    def note_write(execute, sql, params, many, context):
        result = execute(sql, params, many, context)
        # SQLite counts the rows of a statement with RETURNING only once they are read.
        has_rows = context["cursor"].rowcount or "RETURNING" in sql
        if sql.startswith("ROLLBACK TO "):  # a dry run writes, then takes it back
            del exchange.writes[exchange.writes.index(sql.removeprefix("ROLLBACK TO ")) + 1 :]
        elif sql.startswith("SAVEPOINT ") or (has_rows and not sql.startswith("SELECT")):
            exchange.writes.append(sql)
        return result

    with mock.patch.object(BaseForm, "add_error", note_error), connection.execute_wrapper(note_write):
        yield exchange
    for form in forms:
        for name, errors in form.errors.items():
            exchange.errors["" if name == NON_FIELD_ERRORS else form.add_prefix(name)] = " ".join(errors)
