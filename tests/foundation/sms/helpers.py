"""Queue, send and receive SMS in tests."""

from urllib.parse import urlsplit

from django.test import Client

from boucle.foundation.sms import backends, jobs
from boucle.foundation.sms.actions import enqueue, receive

NUMBER = "+33639980001"


def send(text="Restez chez vous", number=NUMBER, batch="alert:1", territory=None, **options):
    message = enqueue.enqueue_sms(batch=batch, number=number, text=text, territory=territory, **options)
    jobs.send_all_due()
    message.refresh_from_db()
    return message


def call_webhook(body, query="", **headers):
    url = urlsplit(backends.build_webhook_url()).path + query
    client = Client(enforce_csrf_checks=True)
    return client.post(url, body, "application/json", headers=headers) if body else client.get(url)


def reply(text, number=NUMBER):
    """Through the generic protocol."""
    assert call_webhook({"from": number, "text": text}).status_code == 200
    receive.dispatch_incoming()
