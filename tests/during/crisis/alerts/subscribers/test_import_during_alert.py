"""A list that is imported during an alert is saved in batches, and each new subscriber gets that alert."""

import io

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from boucle.during.crisis.alerts.subscribers.actions import importer
from boucle.during.crisis.models import AlertSubscriber
from boucle.foundation.sms.models import OutgoingSms
from tests import import_pages
from tests.during.crisis.alerts.alerts_helpers import send
from tests.factories import rooms

pytestmark = pytest.mark.essential


def import_numbers(crew, numbers):
    lines = ["Nom;Téléphone;Adresse", *(f"Anne Roux;06399800{each:02};{each} rue Haute" for each in numbers)]
    people = importer.SubscriberImporter(crew.room.situation.territory, crew.mayor)
    with CaptureQueriesContext(connection) as statements:
        report = import_pages.import_as_guessed(people, io.BytesIO("\n".join(lines).encode()))
    return report, sum("watch_publicalert" in each["sql"] for each in statements)


@pytest.mark.django_db
def test_the_alert_is_read_once_for_a_whole_list_and_sent_to_everybody(gateway):
    crew = rooms.crew()
    send(crew)
    import_numbers(crew, [1])
    _report, for_two = import_numbers(crew, [2, 3])
    report, for_forty = import_numbers(crew, range(4, 44))
    assert for_forty == for_two > 0
    assert len(report.saved_ids) == 40 and OutgoingSms.objects.filter(batch__startswith="alert:").count() == 43


@pytest.mark.django_db(transaction=True)
def test_a_list_imported_twice_outside_a_transaction_adds_nobody():
    """As a request does. PostgreSQL refuses to lock a row there."""
    crew = rooms.crew()
    import_numbers(crew, [1, 2, 2])
    report, _count = import_numbers(crew, [1, 2, 3])
    assert len(report.saved_ids) == 1 and AlertSubscriber.objects.count() == 3
