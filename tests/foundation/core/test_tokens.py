"""Links that earlier releases signed with Django's signers stay valid."""

from datetime import timedelta

from django.core import signing

from boucle.foundation.core.tokens import TokenSigner


def test_a_token_is_valid_only_under_its_salt():
    token = signing.Signer(salt="one").sign("12")
    assert (TokenSigner("one").sign(12), TokenSigner("one").unsign(token)) == (token, "12")
    assert TokenSigner("two").unsign(token) == TokenSigner("one").unsign(f"3{token}") == ""


def test_a_timed_token_expires():
    token = signing.TimestampSigner(salt="one").sign("12")
    assert TokenSigner("one", timedelta(days=1)).unsign(token) == "12"
    assert TokenSigner("one", timedelta(days=-1)).unsign(token) == ""
