"""Subscribe people and run the worker's part of an alert."""

from boucle.during.crisis.alerts.subscribers.actions import dispatch, subscriptions
from boucle.during.crisis.enums import AlertChannel
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.sms import jobs as sms_jobs
from boucle.foundation.territories.addresses import reader


def subscribe(crew, destination, channel=AlertChannel.SMS, **fields):
    fields = {"territory": crew.room.situation.territory, "language": "fr", **fields}
    address = reader.read_address(fields.pop("address", ""), fields["territory"])
    fields["location"] = address.with_position(fields.pop("lat", None), fields.pop("lon", None))
    subscriptions.enrol(subscriptions.Details(channel=channel, destination=destination, **fields), user=crew.mayor)


def work():
    while dispatch.queue_next_chunks():
        pass
    dispatch.stop_expired()
    sms_jobs.send_all_due()
    messages_jobs.send_all_due()
    dispatch.update_call_lists()


def call_next(client, room):
    """Press "Next call", and return the page that it leads to."""
    return client.post(f"/room/{room.pk}/people/next-call/", follow=True)
