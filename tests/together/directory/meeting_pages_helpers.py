"""Helpers that `test_meeting_pages.py` shares with other tests."""

import re
from typing import Any

from django.core import mail

from boucle.foundation.core import clock
from boucle.foundation.guard import forms as guard_forms
from boucle.foundation.messages import jobs as messages_jobs


def stamped(**form_data: Any) -> dict[str, Any]:
    return {"stamp": guard_forms.TIMESTAMP_SIGNER.sign(str(int(clock.now().timestamp()) - 60)), **form_data}


def path_in_mail(word: str) -> str:
    mail.outbox.clear()
    messages_jobs.send_due()
    found = [re.search(rf"/{word}/[^/\s]+/", str(email.body)) for email in mail.outbox]
    return next(each[0] for each in found if each is not None)
