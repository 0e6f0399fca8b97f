"""`boucle recompute budget`: allocate a budget from a Pabulib file (docs/reference/recompute-budget.md)."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.foundation.files.cells import numbers
from boucle.foundation.files.engine import encodings
from boucle.together.consultations.engine import allocation, equal_shares, errors, pabulib, payments
from boucle.together.consultations.management.recompute import inputs

HELP = "Compute which projects a budget funds, and why, from a Pabulib file (.pb)."
GREEDY, NO_SKIP, EQUAL_SHARES = RULES = ("greedy", "greedy-no-skip", "equal-shares")
ADD1 = "equalshares/add1"
# Pabulib's names for the rule that a file may declare.
PABULIB_RULES = {
    "greedy": GREEDY,
    "greedy-threshold": GREEDY,
    "greedy-no-skip": NO_SKIP,
    "equalshares": EQUAL_SHARES,
    ADD1: EQUAL_SHARES,
}
MONEY_KEYS = ("cost", "left_before", "paid_most", "supporters_have")


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("file", metavar="FILE.pb")
    parser.add_argument("--rule", choices=RULES, help="default: the rule declared in the file")
    parser.add_argument(
        "--threshold", type=inputs.parse_non_negative_int, help="minimum points per project; default: from the file"
    )
    parser.add_argument(
        "--incompatible",
        nargs=2,
        action="append",
        default=[],
        metavar="ID",
        help="two projects that cannot both be funded",
    )
    parser.add_argument("--satisfaction", choices=equal_shares.SATISFACTIONS, default=payments.COST)
    parser.add_argument(
        "--step", type=inputs.parse_non_negative_int, help="by how much equal shares raise each share; 1 is add1"
    )


def run(options: dict[str, Any]) -> dict[str, Any]:
    try:
        election = pabulib.read(_read_text(options["file"]))
    except errors.TranslatableError as error:
        raise CommandError(_(error.message) % error.values) from None
    _warn_about_projects(options["file"], election)
    rule = options["rule"] or _get_declared_rule(election)
    problem = _build_problem(election, options)
    return _serialize_result(election, problem, rule, _allocate(problem, rule, election, options))


def _read_text(path: str) -> str:
    try:
        with Path(path).open("rb") as file:
            return encodings.decode(file)
    except OSError as error:
        message = _("“%(path)s” cannot be read: %(reason)s.")
        raise CommandError(message % {"path": path, "reason": error.strerror}) from None


def _warn_about_projects(path: str, election: pabulib.Election) -> None:
    for project in election.projects:
        if inputs.SUMMARY.fullmatch(project.id):
            inputs.warn(path, _("“%(id)s” is counted as a project: delete it if it is a total.") % {"id": project.id})
    for amount in election.ambiguous_amounts:
        inputs.warn(path, _(numbers.DECIMALS_NOTE) % {"cell": amount})


def _get_declared_rule(election: pabulib.Election) -> str:
    name = election.meta.get("rule", "")
    if name not in PABULIB_RULES:
        message = _("The file declares the rule “%(rule)s”: say which one to use with --rule.")
        raise CommandError(message % {"rule": name})
    return PABULIB_RULES[name]


def _build_problem(election: pabulib.Election, options: dict[str, Any]) -> allocation.Problem:
    costs = {project.id: project.cost for project in election.projects}
    pairs = [(one, other) for one, other in options["incompatible"]]
    for name in (name for pair in pairs for name in pair):
        if name not in costs:
            raise CommandError(_("No project is called “%(name)s”.") % {"name": name})
    threshold = election.threshold if options["threshold"] is None else options["threshold"]
    return allocation.problem(
        costs,
        election.given,
        election.budget,
        threshold=threshold,
        incompatible=pairs,
        counts_repeats=election.vote_type in pabulib.APPROVAL_TYPES,
    )


def _allocate(
    problem: allocation.Problem, rule: str, election: pabulib.Election, options: dict[str, Any]
) -> allocation.Allocation:
    if rule != EQUAL_SHARES:
        return allocation.greedy(problem, skips=rule == GREEDY)
    if options["step"] == 0:
        raise CommandError(_("--step must be at least 1."))
    if options["rule"] is None and options["step"] is None and election.meta.get("rule") == ADD1:
        return equal_shares.allocate(problem, satisfaction=options["satisfaction"], step=election.unit, fills=False)
    step = options["step"] and options["step"] * election.unit
    return equal_shares.allocate(problem, satisfaction=options["satisfaction"], step=step)


def _serialize_result(
    election: pabulib.Election, problem: allocation.Problem, rule: str, result: allocation.Allocation
) -> dict[str, Any]:
    return {
        "winners": list(result.winners),
        "tied": sorted(allocation.tied(problem, result), key=allocation.natural_sort_key),
        "votes": dict(zip(problem.ids, problem.votes, strict=True)),
        "points": dict(zip(problem.ids, problem.points, strict=True)),
        "spent": election.to_currency(result.spent),
        "budget": election.to_currency(election.budget),
        "rule": rule,
        "explained": {name: serialize_reason(election, reason) for name, reason in result.explained.items()},
    }


def serialize_reason(election: pabulib.Election, reason: allocation.Reason) -> dict[str, Any]:
    result: dict[str, Any] = reason.as_dict()
    return {key: election.to_currency(value) if key in MONEY_KEYS else value for key, value in result.items()}
