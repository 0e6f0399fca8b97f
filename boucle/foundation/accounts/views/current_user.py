"""Typed access to `request.user`."""

from django.http import HttpRequest

from boucle.foundation.accounts.models import User


def get_member(request: HttpRequest) -> User:
    assert isinstance(request.user, User)
    return request.user


def get_member_or_none(request: HttpRequest) -> User | None:
    return request.user if isinstance(request.user, User) else None
