"""The states of accounts, and the pages of whoever runs the site."""

from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP
from django.conf import settings
from django.urls import reverse

from boucle.before.plans.models import Plan
from boucle.demo import seed
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, groups, mutual_aid
from tests.sweeps import answers
from tests.sweeps.crawl import EVERYWHERE, Walk


def technician():
    """An administrator who may only read the site's content."""
    user = accounts.observer(mutual_aid.place())
    User.objects.filter(pk=user.pk).update(is_staff=True, is_superuser=True)
    user.refresh_from_db()
    yield Walk(user, [reverse("site:setup"), reverse("server:state")], "site server sms standby")


def administrator():
    user = accounts.coordinator(mutual_aid.place())
    User.objects.filter(pk=user.pk).update(is_staff=True, is_superuser=True)
    user.refresh_from_db()
    names = ("site:setup", "accounts:account", "site:datasets", "server:state", "sms:status", "standby:overview")
    yield Walk(user, [reverse(name) for name in names], "site server sms standby accounts")


def lesser_rights():
    """An observer and an operator are offered only what they may open or press."""
    town = villeurbanne.get_town()
    urls = [reverse("site:territory", args=[town.slug]), reverse("moderation:queue")]
    urls += [reverse("plans:changes", args=[plan.slug]) for plan in Plan.objects.filter(territory=town)]
    yield Walk(accounts.observer(town), urls, EVERYWHERE, tries_buttons=True)
    operator = accounts.referent(town, rights=frozenset({Right.SEE, Right.OPERATE}))
    yield Walk(operator, urls, EVERYWHERE, tries_buttons=True)


def invitation():
    place = mutual_aid.place()
    user = accounts.coordinator(place)
    made = accounts_actions.invite(
        by=user, email="lea@boucle.example", offer=accounts_rules.ScopeOffer(territory=place)
    )
    yield Walk(None, [accounts_queries.build_fallback_link(made).removeprefix(settings.ORIGIN)])
    yield Walk(user, [reverse("accounts:people")])


def credentials():
    """A member without a password, and one with a second factor."""
    secret = accounts_rules.build_sign_in_secret(accounts.user(password=None))
    yield Walk(None, [reverse("accounts:link", args=[secret])])
    yield Walk(accounts.user(password=None), ["/account/password/set/"])
    careful = accounts.user(answers.MEMBER, password=seed.PASSWORD)
    TOTP.activate(careful, answers.TOTP_SECRET)
    RecoveryCodes.activate(careful)
    yield Walk(
        careful,
        [
            reverse(name)
            for name in ("mfa_index", "mfa_deactivate_totp", "mfa_reauthenticate", "account_reauthenticate")
        ],
    )


def lost_phone():
    place = Territory.objects.get(name="Feyzin")
    member = accounts.referent(place)
    TOTP.activate(member, answers.TOTP_SECRET)
    yield Walk(accounts.coordinator(place), [reverse("accounts:scope", args=[member.scopes.get().pk])])


def village():
    """The coordinator of a commune that the group hosts, and that is not in crisis."""
    place = groups.village(Territory.objects.get(slug="millery-69").code).place
    names = ("site:membership", "site:group_access", "site:leave_group")
    yield Walk(accounts.coordinator(place), [reverse(name, args=[place.slug]) for name in names])


PARTS = (technician, administrator, lesser_rights, invitation, credentials, lost_phone, village)
