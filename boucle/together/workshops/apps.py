"""App configuration; registers the workshop contribution kind."""

from django.apps import AppConfig

REVIEW_DAYS = 3650  # ten years: a record of a meeting does not go stale


class WorkshopsConfig(AppConfig):
    name = "boucle.together.workshops"
    label = "workshops"

    def ready(self) -> None:
        from django.utils.translation import gettext_lazy as _

        from boucle.before.plans import events as plans_events
        from boucle.before.plans import registry as plans_registry
        from boucle.commons.plugins.registry import register_plugin
        from boucle.foundation.lifecycle import registry
        from boucle.together.consultations import events as consultations_events
        from boucle.together.workshops.lineage import actions as lineage_actions
        from boucle.together.workshops.lineage import queries as lineage_queries
        from boucle.together.workshops.models import Workshop
        from boucle.together.workshops.plugin import PLUGIN
        from boucle.together.workshops.results import content
        from boucle.together.workshops.steps.actions import workshop

        register_plugin(PLUGIN)
        plans_registry.NOTE_PANELS.append(lineage_queries.build_section_panel)
        consultations_events.round_closed.connect(lineage_actions.refresh_verdicts)
        consultations_events.consultation_closed.connect(lineage_actions.refresh_verdicts)
        plans_events.note_answered.connect(lineage_actions.notify_plan_decision)
        registry.register_kind(
            registry.Kind(
                code="workshop",
                number=11,
                label=_("workshop"),
                plural=_("workshops"),
                model=Workshop,
                content=content.get_content,
                apply=workshop.create_workshop_if_missing,
                labels=content.LABELS,
                columns=content.COLUMNS,
                url_name="workshops:workshop",
                is_moderated=False,
                review_days=REVIEW_DAYS,
            )
        )
