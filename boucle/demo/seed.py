"""The demo's data files and accounts."""

import json
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from django.contrib.auth.hashers import make_password

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Post, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

DATA_DIR = Path(__file__).parent / "data"
PASSWORD = "boucle-demo"  # the demo's accounts are public
ALL_RIGHTS = frozenset(Right)


@dataclass(frozen=True)
class Member:
    email: str
    name: str
    theme: str = ""
    post: Post = Post.REFERENT
    rights: frozenset[Right] = ALL_RIGHTS

    def get_user(self) -> User:
        return User.objects.get(email=self.email)


def create_member(member: Member, territory: Territory) -> User:
    user = accounts_actions.create_member(email=member.email, name=localize(member.name))
    user.password = _hash_password()
    user.save(update_fields=["password"])
    theme = Theme.objects.get(slug=member.theme) if member.theme else None
    offer = accounts_rules.ScopeOffer(territory=territory, theme=theme, post=member.post, rights=member.rights)
    accounts_actions.grant_scope(user=user, offer=offer)
    return user


@cache
def _hash_password() -> str:
    """Hashing takes about a second by design, and a public password gains nothing from a salt per account."""
    return make_password(PASSWORD)


def load_json(path: Path) -> Any:
    return localize(json.loads(path.read_text(encoding="utf-8")))


def localize(value: Any) -> Any:
    """In the English demo, translate a text, or those of nested lists and dicts."""
    if isinstance(value, dict):
        return {key: localize(each) for key, each in value.items()}
    if isinstance(value, list):
        return [localize(each) for each in value]
    return load_english().get(value, value) if get_language_code() == "en" else value


@cache
def load_english() -> dict[str, str]:
    return dict(json.loads((DATA_DIR / "english.json").read_text(encoding="utf-8")))
