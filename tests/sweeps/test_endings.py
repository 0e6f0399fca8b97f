"""Whatever a button erases, hides, withdraws or revokes is still so once an earlier backup has been restored."""

from unittest import mock

import pytest
from allauth.mfa.totp.internal.auth import TOTP
from django.db import connection, transaction

from boucle.during.crisis.log.actions import redaction
from boucle.during.crisis.teams.actions import teams
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.personal_data.actions import columns, endings
from boucle.foundation.server.actions.settings import save_settings
from tests.factories import initiatives, rooms
from tests.foundation.personal_data import canary
from tests.sweeps import answers, exposure

# What a restore may give back: (reason, routes, columns or whole models).
EXCEPTIONS = [
    (
        "staff correct their own work, and a restore loses that like any other edit",
        """
        crisis:act_on_signal crisis:party_outside library:arrange_notebook mutual_aid:registered_person
        plans:entry_remove town:doubt town:remove
        """,
        """
        cases.Case exchange.RegisterPhoneKey library.Entry lifecycle.Contact.lat lifecycle.Contact.lon
        town.PersonPhoneKey town.Refuge town.Site.address_parts
        """,
    ),
    (
        "so is undoing an import, whose people asked for nothing",
        "consultations:paper_import crisis:subscribers mutual_aid:register plans:entries_import town:import",
        """
        consultations.Answer exchange.RegisterPhoneKey exchange.RegisteredPerson lifecycle.Contact town.Equipment
        town.PersonPhoneKey town.Refuge town.Site watch.AlertSubscriber
        """,
    ),
    (
        "the listing follows its crisis, its shelter or its twin, which the restore brings back too",
        "crisis:shelter_settings moderation:merge moderation:situation_close",
        "lifecycle.Contribution.state",
    ),
    (
        "lifting a suspension gives a right, which a replay never does",
        "mutual_aid:need_command mutual_aid:volunteer",
        "exchange.SuspendedContact",
    ),
    (
        "the journal cannot hold a new email address, and the member needs one to sign in",
        "account_confirm_email account_email",
        "account.EmailAddress",
    ),
    (
        "a session's key or an unconfirmed proposal is replaced, and nothing is taken back",
        "account/password/set/ account_change_password initiatives:confirm mfa_authenticate",
        "initiatives.PendingProposal lifecycle.Contact sessions.Session",
    ),
    ("a first password replaces none", "account/password/set/", "accounts.User.password"),
]


def test_nothing_that_a_button_took_back_returns(crawl):
    returned = {f"{request}: {left}" for request, _taken, back in crawl.endings if (left := list_left(request, back))}
    assert sorted(returned) == []


def test_the_crawl_takes_back_something_of_each_kind(crawl):
    kept = {column for _request, taken, back in crawl.endings for column in taken - back}
    assert kept >= {
        *("lifecycle.Contribution.state", "lifecycle.Contact.email", "watch.LogEntry.text"),
        *("watch.Team.link_key", "mfa.Authenticator.id", "accounts.Scope.id"),
    }


def list_left(request, back):
    fitting = [names for _reason, routes, names in EXCEPTIONS if request.route in routes.split()]
    allowed = " ".join(fitting).split()
    return sorted(each for each in back if each not in allowed and each.rpartition(".")[0] not in allowed)


def prepare_steps():
    """Return an action for each shared step, by the kind of ending that it records."""
    crew = rooms.crew()
    listing = initiatives.published(crew.room.situation.territory)
    entry = canary.write_entry(crew, f"Rappeler le +33 6 39 98 77 41, {' '.join(['et puis encore'] * 6)} demain")
    team = teams.assign_streets(room=crew.room, user=crew.mayor, name="Voirie", streets=[])
    factor = TOTP.activate(crew.mayor, answers.TOTP_SECRET).instance
    passages = ["33 6 39 98 77 41", " ".join(["et puis encore"] * 5)]
    return {
        "unpublish": lambda: lifecycle_actions.withdraw(contribution=listing, by=Principal(author_of=listing.uid)),
        "mask": lambda: redaction.redact_entry(entry=entry, user=crew.mayor, role="", passages=passages),
        "update": lambda: teams.replace_link(team=team, user=crew.mayor),
        "delete": factor.delete,
        "blank": lambda: columns.blank(listing.contacts.all()),
        "second factor": lambda: save_settings(values=dict.fromkeys(exposure.REQUIREMENTS, "1")),
    }


def list_returned(act):
    with transaction.atomic():
        act()
        after = exposure.read_after(frozenset(connection.introspection.table_names()))
        transaction.set_rollback(True)
    return exposure.compare(after)[1]


@pytest.mark.parametrize("kind", ["unpublish", "mask", "update", "delete", "blank", "second factor"])
def test_the_sweep_fails_when_a_shared_step_stops_recording(db, kind):
    record = endings.record
    silenced = mock.patch.object(endings, "record", lambda name, **content: name == kind or record(name, **content))
    with silenced, transaction.atomic():
        assert list_returned(prepare_steps()[kind])
        transaction.set_rollback(True)
    assert list_returned(prepare_steps()[kind]) == set()
