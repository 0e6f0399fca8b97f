"""Editing without Markdown, and merging two edits."""

import pytest

from boucle.before.plans.notes.engine import merge, plain_text

MARKDOWN = """## Où aller

Allez au **gymnase Jean Moulin**, voir [le *nouveau* plan](https://bron.example/a_(b)).

* De l’eau
  * _Deux_ litres \\* 3

| Lieu | Places |
|---|---|
| École | 40 |"""
PLAIN = "Où aller\n\nAllez au gymnase Jean Moulin, voir le nouveau plan.\n\n• De l’eau\n• Deux litres * 3\n\n"
PLAIN += "Lieu · Places\nÉcole · 40"


def test_markup_is_hidden_and_an_untouched_text_comes_back_unchanged():
    assert (plain_text.strip_markup(MARKDOWN), plain_text.apply_edit(MARKDOWN, PLAIN)) == (PLAIN, MARKDOWN)


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (("Jean Moulin", "Curie"), None),
        (("Où aller", "Refuges"), None),
        (("Deux", "Trois"), None),
        (("nouveau", "dernier"), None),
        (("Places", "Lits"), None),
        (("Allez au", "Restez calme.\nCourez au"), None),
        (("gymnase Jean Moulin, ", ""), ("**gymnase Jean Moulin**, ", "")),
        (("l’eau", "l’eau\n• Une radio"), ("l’eau", "l’eau\n* Une radio")),
        (("40", "45\nStade · 90"), ("40 |", "45 |\n| Stade | 90 |")),
        (("l’eau", "[l’eau](x)"), ("l’eau", "\\[l’eau\\](x)")),
    ],
)
def test_an_edit_keeps_the_formatting_around_it(edit, expected):
    result = plain_text.apply_edit(MARKDOWN, PLAIN.replace(*edit))
    assert result == MARKDOWN.replace(*(expected or edit))
    assert plain_text.strip_markup(result) == PLAIN.replace(*edit)


@pytest.mark.parametrize(
    ("current", "proposed", "expected", "conflicts"),
    [
        ("Abc", "aBc", "ABc", 0),
        ("abcd", "abce", "abcde", 0),
        ("abcd", "abcd", "abcd", 0),
        ("abC", "abcd", "abCd", 0),
        ("bc", "abC", "bC", 0),
        ("aXc", "aYc", "aXYc", 1),
        ("ac", "aYc", "aYc", 1),
    ],
)
def test_a_merge_loses_neither_edit(current, proposed, expected, conflicts):
    merged = merge.merge_texts(*("\n".join(lines) for lines in ("abc", current, proposed)))
    assert (merged.text, len(merged.conflicts)) == ("\n".join(expected), conflicts)
