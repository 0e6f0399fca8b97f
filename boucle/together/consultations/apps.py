from django.apps import AppConfig

REVIEW_DAYS = 3650  # ten years; the consultation's decision has its own review date
ROUNDS_INTERVAL_SECONDS = 20
MAPS_INTERVAL_SECONDS = 10  # how often stale opinion maps are recomputed
DRAWS_INTERVAL_SECONDS = 2  # short: a user is waiting
RECOMPUTE_METHODS = ("opinions", "delphi", "budget", "sortition")


class ConsultationsConfig(AppConfig):
    name = "boucle.together.consultations"
    label = "consultations"

    def ready(self) -> None:
        from boucle.commons.plugins.registry import register_plugin
        from boucle.foundation.core import recompute_registry
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.personal_data.actions import endings
        from boucle.together.consultations.draw import actions as draw_actions
        from boucle.together.consultations.opinions import actions as opinions_actions
        from boucle.together.consultations.opinions import maps
        from boucle.together.consultations.panel import actions as panel_actions
        from boucle.together.consultations.plugin import PLUGIN
        from boucle.together.consultations.rounds import actions as rounds_actions

        register_plugin(PLUGIN)
        endings.REPLAYS["panel"] = panel_actions.replay_opt_outs  # the key is stored
        _register_consultations()
        _register_statements()
        _register_ideas()
        registry.register_job(
            registry.Job("statements", opinions_actions.sync_statement_item, kinds=frozenset({"statement"}))
        )
        registry.register_periodic(
            registry.PeriodicTask(
                "rounds", ROUNDS_INTERVAL_SECONDS, rounds_actions.process_due_rounds, is_irreversible=True
            )
        )
        registry.register_periodic(registry.PeriodicTask("opinion maps", MAPS_INTERVAL_SECONDS, maps.start_map_refresh))
        registry.register_periodic(
            registry.PeriodicTask("draws", DRAWS_INTERVAL_SECONDS, draw_actions.start_draw_thread)
        )
        for name in RECOMPUTE_METHODS:
            recompute_registry.register(name, f"boucle.together.consultations.management.recompute.{name}")


def _register_consultations() -> None:
    from django.utils.translation import gettext_lazy as _

    from boucle.foundation.lifecycle import registry
    from boucle.together.consultations import actions, exports, queries
    from boucle.together.consultations.models import Consultation

    registry.register_kind(
        registry.Kind(
            code="consultation",
            number=2,
            label=_("consultation"),
            plural=_("consultations"),
            model=Consultation,
            content=queries.get_consultation_content,
            apply=actions.save_consultation_content,
            labels=exports.LABELS,
            columns=exports.COLUMNS,
            url_name="consultations:consultation",
            is_moderated=False,
            review_days=REVIEW_DAYS,
        )
    )


def _register_statements() -> None:
    from django.utils.translation import gettext_lazy as _

    from boucle.foundation.lifecycle import registry
    from boucle.together.consultations import actions, exports, queries
    from boucle.together.consultations.models import Statement

    registry.register_kind(
        registry.Kind(
            code="statement",
            number=3,
            label=_("statement"),
            plural=_("statements"),
            model=Statement,
            content=queries.get_statement_content,
            apply=actions.create_statement_if_missing,
            labels=exports.LABELS,
            url_name="consultations:statement",
            follow_name="consultations:follow_statement",
            is_correctable=False,
            review_days=REVIEW_DAYS,
        )
    )


def _register_ideas() -> None:
    from django.utils.translation import gettext_lazy as _

    from boucle.foundation.lifecycle import registry
    from boucle.together.consultations import exports
    from boucle.together.consultations.ideas import actions, queries
    from boucle.together.consultations.models import Idea

    registry.register_job(registry.Job("ideas", actions.drop_project_if_unpublished, kinds=frozenset({"idea"})))
    registry.register_kind(
        registry.Kind(
            code="idea",
            number=16,
            label=_("idea"),
            plural=_("ideas"),
            model=Idea,
            content=queries.get_content,
            apply=actions.create_idea_if_missing,
            labels=exports.LABELS,
            url_name="consultations:idea",
            follow_name="consultations:follow",
            review_days=REVIEW_DAYS,
            before_erase=actions.drop_project,
        )
    )
