"""Packages register what can be recomputed; the command hard-codes none of them."""

from boucle.foundation.core import recompute_registry


def test_every_package_has_registered_its_subjects() -> None:
    assert sorted(recompute_registry.subcommands) == [
        "budget",
        "delphi",
        "dominos",
        "matching",
        "opinions",
        "sortition",
    ]


def test_a_subject_is_a_module_with_help_arguments_and_a_run() -> None:
    for name in recompute_registry.subcommands:
        subject = recompute_registry.load(name)
        assert subject.HELP
        assert callable(subject.add_arguments)
        assert callable(subject.run)
