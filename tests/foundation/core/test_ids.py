"""Identifiers."""

from boucle.foundation.core import ids


def test_uuids_sort_by_creation_time() -> None:
    made = [ids.uuid7() for _ in range(50)]
    assert made == sorted(made)
    assert {each.version for each in made} == {7}


def test_a_reference_has_seven_unambiguous_characters() -> None:
    for reference in (ids.generate_reference(), ids.draw_reference()):
        assert len(reference) == 7
        assert not set(reference) & set("ILOU")


def test_the_stored_digest_does_not_reveal_the_secret() -> None:
    secret = ids.generate_secret()
    assert secret not in ids.hash_secret(secret)
    assert ids.hash_secret(secret) == ids.hash_secret(secret)
    assert len(ids.hash_secret(secret)) == 64
