"""Add, enable, disable and remove sources."""

import re

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import rules
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.during.crisis.sources import error_messages, presets
from boucle.during.crisis.sources.engine import kiwis
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, encryption, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

MAX_SOURCES = 50  # per territory
API_KEY = re.compile(r"[!-~]{1,8000}")  # what an HTTP header can hold


@transaction.atomic
def add_source(
    *, territory: Territory, user: User, type_: SourceType, address: str, query: str = "", name: str = ""
) -> Source:
    """Create a source that is polled within seconds. If it already exists, enable and return it."""
    rules.check_manage(territory, user)
    existing = Source.objects.filter(territory=territory, address=address, query=query).first()
    if existing is not None:
        set_source_enabled(source=existing, user=user, is_on=True)
        return existing
    if Source.objects.filter(territory=territory).count() >= MAX_SOURCES:
        raise NotAllowedError(_("Fifty sources are watched already: remove one first."))
    territories_actions.bump_revision(territory_id=territory.pk)
    return Source.objects.create(
        territory=territory,
        type=type_,
        name=fit(Source, "name", text.clean_line(name)) or fit(Source, "name", address),
        address=address,
        query=query,
        next_at=clock.now(),
        added_by=user,
    )


@transaction.atomic
def set_source_enabled(*, source: Source, user: User, is_on: bool) -> None:
    """Enable a source, which is then polled at once, or disable it, which also hides its alerts."""
    rules.check_manage(source.territory, user)
    source.is_on = is_on
    source.next_at = clock.now()
    source.failures = 0
    source.error_type = ""
    source.save(update_fields=["is_on", "next_at", "failures", "error_type"])
    territories_actions.bump_revision(territory_id=source.territory_id)


@transaction.atomic
def delete_source(*, source: Source, user: User) -> None:
    """Delete a source and its alerts. Its messages stay in their rooms."""
    rules.check_manage(source.territory, user)
    source.delete()
    territories_actions.bump_revision(territory_id=source.territory_id)


@transaction.atomic
def add_preset(*, territory: Territory, user: User, preset: presets.SourcePreset, api_key: str = "") -> Source:
    """Add an official source, or replace its key. Raise NotAllowedError if it needs credentials that are missing."""
    rules.check_manage(territory, user)
    if preset.lacks_credentials:
        raise NotAllowedError(error_messages.format_error("no credentials"))
    api_key = "".join(api_key.split()) if preset.needs_key else ""  # a long key is often pasted with line breaks
    if preset.needs_key and not API_KEY.fullmatch(api_key):
        raise NotAllowedError(_("Paste the API key from your account at portail-api.meteofrance.fr."))
    source = add_source(territory=territory, user=user, type_=preset.type, address=preset.address, name=preset.name)
    source.api_key = encryption.encrypt(api_key)
    source.save(update_fields=["api_key"])
    return source


def add_gauge(*, territory: Territory, user: User, station: str, name: str) -> Source:
    return add_source(
        territory=territory,
        user=user,
        type_=SourceType.GAUGE,
        address=presets.KIWIS_URLS.get(kiwis.get_network(station), presets.HUBEAU_URL),
        query=station,
        name=name or station,
    )


def encrypt_former_keys(**_signal: object) -> None:
    for source in Source.objects.exclude(api_key="").exclude(api_key__startswith=encryption.PREFIX):
        source.api_key = encryption.encrypt(source.api_key)
        source.save(update_fields=["api_key"])
