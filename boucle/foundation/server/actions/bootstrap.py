"""First-run setup: tables, territories, themes and the first coordinator."""

from django.db import connection, transaction

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Post, Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import progress
from boucle.foundation.server import schema
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.models import Territory


def has_tables() -> bool:
    return bool(connection.introspection.table_names())


def initialize_database(on_progress: progress.Callback = progress.ignore) -> None:
    """Create the tables and load communes, themes and templates, each only if missing."""
    if not has_tables():
        schema.migrate(on_progress=on_progress)
    if not Territory.objects.exists():
        territories_actions.load_territories(places=data.list_places(countries=list(data.COUNTRIES)))
    if not Theme.objects.exists():
        situations_actions.load_themes()
        situations_actions.load_templates()


def is_site_configured() -> bool:
    return (
        Territory.objects.open().exists() and Scope.objects.filter(post=Post.COORDINATOR, user__is_active=True).exists()
    )


@transaction.atomic
def configure_site(*, territory: Territory, email: str) -> User:
    """Open the territory, and make the owner of `email` its coordinator and an administrator of the site."""
    territories_actions.open_territory(territory=territory)
    user = User.objects.filter(email=email.lower()).first() or accounts_actions.create_member(email=email)
    accounts_actions.grant_scope(user=user, offer=rules.ScopeOffer(territory, None, Post.COORDINATOR, frozenset(Right)))
    accounts_actions.set_administrator(user=user, is_administrator=True)
    return user


def find_new_coordinator() -> User | None:
    """Return the site's first coordinator if they have never signed in, and otherwise None."""
    first = User.objects.filter(scopes__post=Post.COORDINATOR, is_active=True).order_by("pk").first()
    return first if first and first.last_login is None else None
