"""Helpers that `test_allocation.py` shares with other tests."""

from hypothesis import strategies as st

from boucle.together.consultations.engine import allocation

Case = tuple[dict[str, int], list[dict[str, int]], int]


def reasons(found: allocation.Allocation) -> dict[str, str]:
    return {name: why.reason for name, why in found.explained.items()}


@st.composite
def cases(draw: st.DrawFn) -> Case:
    names = [str(number) for number in range(draw(st.integers(1, 6)))]
    costs = {name: draw(st.integers(0, 30)) for name in names}
    marks = st.dictionaries(st.sampled_from(names), st.integers(1, 3))
    return costs, draw(st.lists(marks, max_size=8)), draw(st.integers(0, 60))
