"""Access codes: parsed leniently, random, hashed differently for identities and for answers."""

from hypothesis import given, settings
from hypothesis import strategies as some

from boucle.foundation.core import ids
from boucle.together.consultations.ballots import codes

codes_strategy = some.text(alphabet=ids.ALPHABET, min_size=codes.CODE_LENGTH, max_size=codes.CODE_LENGTH)


def test_a_code_is_twelve_characters_in_three_groups() -> None:
    drawn = codes.generate_code()
    assert [len(part) for part in drawn.split("-")] == [4, 4, 4]
    assert codes.format_code(codes.normalize_code(drawn)) == drawn


@settings(max_examples=50)
@given(codes_strategy)
def test_a_code_is_read_however_it_is_entered(value: str) -> None:
    sloppy = " ".join(value.lower()).replace("0", "o").replace("1", "i")
    assert codes.normalize_code(sloppy) == value
    assert codes.hash_for_participant(sloppy) == codes.hash_for_participant(value)


def test_an_invalid_code_parses_to_nothing() -> None:
    assert [codes.normalize_code(value) for value in ("", "7K4P", "7K4P-92QX-M3T!", "U" * 12, "é" * 12)] == [""] * 5


def test_the_two_hashes_of_a_code_have_nothing_in_common() -> None:
    drawn = codes.generate_code()
    assert codes.hash_for_panellist(drawn) != codes.hash_for_participant(drawn)


def test_two_codes_are_never_alike() -> None:
    assert len({codes.generate_code() for _ in range(500)}) == 500
