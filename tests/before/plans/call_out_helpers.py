"""Helpers that `test_call_out.py` shares with other tests."""

from datetime import timedelta

from boucle.before.plans.activation.actions import call_out
from boucle.before.town.enums import Content
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.situations.enums import Nature
from boucle.foundation.sms import jobs as sms_jobs
from tests.factories import plan_active, plan_entries, plans

HOLDER, SECOND_PHONE, DEPUTY, THIRD = (f"+3363998000{number}" for number in range(1, 5))


def activate(scenario=None, *, holder_periods="", nature=Nature.REAL, **fields):
    return plan_active.activation(scenario or create_scenario(holder_periods), nature=nature, name="Crue", **fields)


def create_scenario(holder_periods=""):
    plan = plans.plan()
    directory = plan_entries.section(Content.DIRECTORY, of=plan)
    if not directory.persons.exists():  # a second plan lists the same people
        fill_directory(directory, holder_periods)
    return plan_active.scenario(plan)


def fill_directory(directory, holder_periods):
    details = ContactDetails(phone="06 39 98 00 01, 04 65 71 00 01 (nuit) / 0639980002")
    holder = plan_entries.entry(directory, details, function="Logistique", rank=1, on_call=holder_periods)
    for number, name, email in ((DEPUTY, "Adjointe", "adjointe@example.org"), (THIRD, "Chef d’atelier", "")):
        plan_entries.entry(
            directory, ContactDetails(phone=number, email=email), function=name, rank=None, stands_in_for=holder
        )


def work(gateway, minutes=0):
    """Return the numbers written to."""
    gateway.sent.clear()
    with clock.freeze(clock.now() + timedelta(minutes=minutes)):
        call_out.advance_call_outs()
        sms_jobs.send_all_due()
        messages_jobs.send_all_due()
    return sorted(number for number, _text in gateway.sent)
