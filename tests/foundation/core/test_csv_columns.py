"""The column-wise CSV writer agrees with the standard library's, which `stream_rows` uses."""

from datetime import UTC

from hypothesis import given, settings
from hypothesis import strategies as st

from boucle.foundation.core import csv_writer

TEXTS = st.text(alphabet='aé ,;"\r\n\t=@+-1.', max_size=5)
CELLS = (
    TEXTS,
    st.floats(allow_nan=False),
    st.integers(),
    st.booleans(),
    st.dates(),
    st.datetimes(timezones=st.just(UTC)),
    st.lists(TEXTS, max_size=2),
    st.dictionaries(TEXTS, TEXTS, max_size=1),
)
ROW_COUNT = 3
KINDS = (TEXTS, st.one_of(st.none(), *CELLS))
COLUMN = st.one_of(st.none(), *(st.lists(each, min_size=ROW_COUNT, max_size=ROW_COUNT) for each in KINDS))


@settings(derandomize=True, max_examples=150, deadline=None)
@given(st.lists(COLUMN, min_size=2, max_size=6), st.booleans())
def test_columns_give_the_same_file_as_rows(columns, for_excel):
    rows = zip(*(column or [None] * ROW_COUNT for column in columns), strict=True)
    expected = b"".join(csv_writer.stream_rows(rows, for_excel=for_excel)).decode().removeprefix("\ufeff")
    assert csv_writer.format_columns(columns, ROW_COUNT, for_excel=for_excel) == expected
