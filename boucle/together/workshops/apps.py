"""App configuration; registers the workshop contribution kind."""

from django.apps import AppConfig

REVIEW_DAYS = 3650  # ten years: a record of a meeting does not go stale


class WorkshopsConfig(AppConfig):
    name = "boucle.together.workshops"
    label = "workshops"

    def ready(self) -> None:
        from django.utils.translation import gettext_lazy as _

        from boucle.foundation.lifecycle import registry
        from boucle.together.workshops.models import Workshop
        from boucle.together.workshops.results import content
        from boucle.together.workshops.steps.actions import workshop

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
