"""App configuration; registers the actor contribution kind."""

from django.apps import AppConfig


class DirectoryConfig(AppConfig):
    name = "boucle.together.directory"
    label = "directory"

    def ready(self) -> None:
        from django.utils.translation import gettext_lazy as _

        from boucle.commons.plugins.registry import register_plugin
        from boucle.foundation.actors import rules
        from boucle.foundation.actors.actions import content
        from boucle.foundation.actors.models import Actor
        from boucle.foundation.actors.queries import fields
        from boucle.foundation.lifecycle import registry
        from boucle.together.directory import exports, forms, queries
        from boucle.together.directory.plugin import PLUGIN

        register_plugin(PLUGIN)
        registry.register_kind(
            registry.Kind(
                code="actor",
                number=10,
                label=_("actor"),
                plural=_("actors"),
                model=Actor,
                content=fields.get_actor_content,
                apply=content.save_actor_content,
                labels=exports.LABELS,
                search_text=fields.build_search_text,
                filters=queries.FILTERS,
                open_data_filter=queries.OPEN_DATA_PARAM,
                columns=exports.COLUMNS,
                lookups=exports.LOOKUPS,
                review_months=lambda contribution: 12,
                url_name="directory:actor",
                follow_name="directory:follow",
                form_class="boucle.together.directory.forms.ActorForm",
                initial=forms.build_initial,
                format_value=fields.format_actor_field,
                panels=(queries.build_consent_panel,),
                check=rules.check_consent,
            )
        )
