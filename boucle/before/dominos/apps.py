from django.apps import AppConfig

from boucle.foundation.situations.enums import Phase

CHALLENGE_REVIEW_DAYS = 365  # challenges are part of the inventory's history
POLL_SECONDS = 10  # between checks for pending computations


class DominosConfig(AppConfig):
    name = "boucle.before.dominos"
    label = "dominos"

    def ready(self) -> None:
        from boucle.before.dominos.power_cut import study
        from boucle.before.dominos.runs import actions as runs_actions
        from boucle.before.dominos.sections import panel
        from boucle.before.plans import registry as plans_registry
        from boucle.foundation.core import recompute_registry
        from boucle.foundation.lifecycle import registry

        _register_kinds()
        recompute_registry.register("dominos", "boucle.before.dominos.management.recompute.dominos")
        registry.register_periodic(registry.PeriodicTask("dominos", POLL_SECONDS, runs_actions.start_computations))
        plans_registry.PANELS.append(panel.build_panel)
        plans_registry.STUDY_FINDERS.append(study.find_study)


def _register_kinds() -> None:
    from django.utils.translation import gettext_lazy as _

    from boucle.before.dominos import exports
    from boucle.before.dominos.challenges import actions as challenges_actions
    from boucle.before.dominos.inventory import queries as inventory_queries
    from boucle.before.dominos.models import Challenge
    from boucle.foundation.lifecycle import registry

    registry.register_kind(
        registry.Kind(
            code="challenge",
            number=6,
            phase=Phase.BEFORE,
            label=_("challenged figure"),
            plural=_("challenged figures"),
            model=Challenge,
            content=challenges_actions.serialize_challenge,
            apply=challenges_actions.save_challenge_content,
            labels=exports.LABELS,
            columns=exports.COLUMNS,
            lookups=exports.LOOKUPS,
            url_name="dominos:challenge",
            follow_name="dominos:follow_challenge",
            is_correctable=False,
            review_days=CHALLENGE_REVIEW_DAYS,
            archives_when_overdue=False,
            hidden=inventory_queries.CLOSED_CHALLENGES,
        )
    )
