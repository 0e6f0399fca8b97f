"""Helpers that `test_neighbour_sites.py` shares with other tests."""

from dataclasses import dataclass, field
from urllib.parse import urlsplit

from django.test import Client

from boucle.foundation.core import http_client


@dataclass
class Network:
    replies: dict[str, bytes] = field(default_factory=dict)  # by the end of a URL, in place of the site's
    loses_replies: bool = False

    def fetch(self, url, *, method="GET", headers=None, body=None, **options):
        reply = Client().generic(method, urlsplit(url).path, body or b"", "application/json", headers=headers)
        if self.loses_replies:
            raise http_client.FetchError("slow")
        content = next((each for end, each in self.replies.items() if url.endswith(end)), reply.getvalue())
        return http_client.Response(reply.status_code, url, {}, content)
