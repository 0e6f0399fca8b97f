"""Fill in a page's form as a visitor would."""

from datetime import timedelta

from django.core import mail
from django.test import Client

from boucle.foundation.core import clock
from boucle.foundation.messages.actions.deliver import deliver_email
from tests.html_forms import read_form


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def submit(client, url, **values):
    """Submit the form that has the first of `values`, after reading it for ten seconds."""
    with clock.freeze(clock.now() - timedelta(seconds=10)):
        data = read_form(client.get(url), next(iter(values)))
    return client.post(url, data | values)


def read(url):
    response = Client().get(url)
    assert response.status_code == 200
    return " ".join(response.text.split())


def deliver(email):
    deliver_email(email=email, backend=mail.get_connection())
    return mail.outbox[-1].body
