"""Helpers that `test_links.py` shares with other tests."""

from django.conf import settings
from django.test import Client
from playwright.sync_api import Page
from pytest_django.live_server_helper import LiveServer

from boucle.foundation.accounts.models import User


def sign_in(page: Page, live_server: LiveServer, user: User | None) -> None:
    """Sign in for an email to a member; other recipients' links need no session."""
    page.context.clear_cookies()
    if user is not None:
        client = Client()
        client.force_login(user)
        value = client.cookies[settings.SESSION_COOKIE_NAME].value
        page.context.add_cookies([{"name": settings.SESSION_COOKIE_NAME, "value": value, "url": live_server.url}])
