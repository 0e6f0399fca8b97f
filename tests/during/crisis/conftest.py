import socket

import pytest


@pytest.fixture
def mail_down():
    """Settings under which every email fails: a port of ours on which nothing listens."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield {
            "EMAIL_BACKEND": "django.core.mail.backends.smtp.EmailBackend",
            "EMAIL_HOST": "127.0.0.1",
            "EMAIL_PORT": reserved.getsockname()[1],
        }
