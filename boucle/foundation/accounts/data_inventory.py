"""What this package stores about people, why and for how long."""

from datetime import timedelta

from django.contrib.sessions.models import Session
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.accounts import actions
from boucle.foundation.accounts.models import Invitation, Scope
from boucle.foundation.core import clock
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    EVERY_SITUATION,
    Activity,
    Hold,
    Purge,
    Role,
    Rows,
    Table,
    declare,
    declare_impersonal,
)

RETENTION = timedelta(days=3 * 365)  # of an account without rights, after its last sign-in
INVITATION_RETENTION = timedelta(days=90)
FACILITATORS: list[Q] = []  # added by the packages that let somebody work without a scope

ACCOUNTS = Activity(
    name=_("Staff accounts"),
    purpose=_("Sign in, be notified and sign decisions"),
    people=_("Staff, elected officials, facilitators"),
    data=_("Name, email, phone, rights, credentials"),
    recipients=_("Colleagues and coordinators"),
    basis=Basis.PUBLIC_TASK,
    retention=_(
        "While access lasts, then until %(account)d days after the last sign-in. Unused invitations: %(invitation)d"
        " days after they expire"
    ),
    periods={"account": RETENTION, "invitation": INVITATION_RETENTION},
)


def _match_members(territories: Rows) -> Q:
    invited = Invitation.objects.filter(territory__in=territories).values("accepted_by")
    return Q(pk__in=Scope.objects.filter(territory__in=territories).values("user")) | Q(pk__in=invited)


def _match_team() -> Q:
    return Q(is_active=True) & (Q(is_staff=True) | Q(pk__in=Scope.objects.values("user")))


def _match_expired() -> Q:
    limit = clock.now() - RETENTION
    return ~_match_team() & Q(joined_at__lt=limit) & ~Q(last_login__gte=limit)


def _erase(users: Rows) -> None:
    for user in users:
        actions.erase_account(user=user)


declare(
    ACCOUNTS,
    Table("accounts.User", "email name phone"),
    Table("accounts.Invitation", "email name phone"),
    Table("account.EmailAddress", "email"),
    Table("mfa.Authenticator", "data"),
    Table("socialaccount.SocialAccount", "uid extra_data"),
    Table("sessions.Session", "session_data"),
    Role(
        "member",
        _("Staff account"),
        "accounts.User",
        _match_members,
        ~Q(is_active=False, name="", email__endswith=".invalid"),
        name="name",
        phone="phone",
        email="email",
        erase=_erase,
        kept=Hold(lambda: Q(_match_team(), *FACILITATORS, _connector=Q.OR), _("End their access first")),
        expired=_match_expired,
        situation=EVERY_SITUATION,
    ),
    Role(
        "invited",
        _("Invitation to join the team"),
        "accounts.Invitation",
        "territory",
        Q(accepted_by=None),
        name="name",
        phone="phone",
        email="email",
        erase=columns.delete,
        expired=lambda: Q(expires_at__lt=clock.now() - INVITATION_RETENTION),
    ),
    Purge("expired sessions", lambda: columns.delete(Session.objects.filter(expire_date__lt=clock.now()))),
)
declare_impersonal("contenttypes", ContentType="app_label model")
declare_impersonal("auth", Permission="name codename", Group="name")
declare_impersonal("sessions", Session="session_key")
declare_impersonal("accounts", User="password", Invitation="secret_hash")
declare_impersonal("account", EmailConfirmation="key")
declare_impersonal(
    "socialaccount",
    SocialApp="provider provider_id name client_id secret key settings",
    SocialAccount="provider",
    SocialToken="token token_secret",
)
