"""The plans and sections that a proposal may change, and the section that it most likely concerns."""

from django.db.models import Q

from boucle.before.plans import rules
from boucle.before.plans.models import Plan
from boucle.before.plans.sections import tree
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution

MIN_STEM_LENGTH = 4  # shorter words are mostly articles and prepositions


def list_targets(source: Contribution, user: User) -> list[tree.SectionNode]:
    """Return the sections that the user may read, in the plans of the source's territory, then within and around it."""
    nodes = []
    for plan in _list_plans(source, Q()):
        if (is_staff := rules.is_staff(plan, user)) or plan.is_public:
            nodes += tree.build_tree(plan, is_staff=is_staff).nodes
    return nodes


def list_task_plans(source: Contribution, user: User) -> list[Plan]:
    """Return the plans that have scenarios, and whose crisis staff the user works with."""
    plans = _list_plans(source, Q(scenarios__isnull=False))
    return [plan for plan in plans if rules.is_staff(plan, user, Right.OPERATE)]


def _list_plans(source: Contribution, condition: Q) -> list[Plan]:
    place = source.territory_id
    near = Q(territory__inward__inside=place) | Q(territory__outward__outside=place) | Q(shared_with=place)
    plans = Plan.objects.filter(near, condition).distinct()
    return sorted(plans, key=lambda plan: (plan.territory_id != place, plan.pk))


def suggest_target(nodes: list[tree.SectionNode], source: Contribution, text: str) -> tree.SectionNode | None:
    """Return the section that the source is linked to, or the one whose title alone shares most words with `text`."""
    linked = set(source.links_out.filter(type=LinkType.CHANGES).values_list("target", flat=True))
    stems = {stem for stem in core_text.list_stems(text) if len(stem) >= MIN_STEM_LENGTH}
    scores = {node: (node.section.pk in linked, len(stems & set(core_text.list_stems(node.title)))) for node in nodes}
    highest = max(scores.values(), default=None)
    best = [node for node in nodes if scores[node] == highest]
    return best[0] if len(best) == 1 else None
