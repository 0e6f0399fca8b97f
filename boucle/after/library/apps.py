from django.apps import AppConfig

LINK_CHECK_INTERVAL_SECONDS = 10 * 60


class LibraryConfig(AppConfig):
    name = "boucle.after.library"
    label = "library"

    def ready(self) -> None:
        from django.utils.translation import gettext_lazy as _

        from boucle.after.library import actions, exports, queries
        from boucle.after.library.articles import forms, images
        from boucle.after.library.articles import queries as articles_queries
        from boucle.after.library.models import Article
        from boucle.after.library.plugin import PLUGIN
        from boucle.commons.plugins.registry import register_plugin
        from boucle.foundation.lifecycle import registry

        registry.register_kind(
            registry.Kind(
                code="sheet",
                number=9,
                label=_("library article"),
                plural=_("library articles"),
                model=Article,
                content=queries.get_article_content,
                apply=actions.save_article_content,
                labels=exports.LABELS,
                search_text=queries.get_search_text,
                filters=articles_queries.FILTERS,
                columns=exports.COLUMNS,
                lookups=exports.LOOKUPS,
                review_months=queries.get_review_months,
                archives_when_overdue=False,
                url_name="library:sheet",
                follow_name="library:follow",
                form_class="boucle.after.library.articles.forms.ArticleForm",
                initial=forms.get_form_initial,
                format_value=queries.format_field,
                panels=(images.build_image_panel,),
            )
        )
        register_plugin(PLUGIN)
        _register_upkeep()


def _register_upkeep() -> None:
    from boucle.after.library import actions, jobs
    from boucle.after.library.enquiries import open_items
    from boucle.after.library.models import Article
    from boucle.foundation.lifecycle import registry
    from boucle.foundation.open_items.registry import PROVIDERS
    from boucle.foundation.personal_data.events import masked

    PROVIDERS.append(open_items.list_kinds)
    masked.connect(actions.sync_masked, sender=Article)
    registry.register_periodic(registry.PeriodicTask("library reports", 1, jobs.publish_next_queued_session))
    registry.register_periodic(
        registry.PeriodicTask("library links", LINK_CHECK_INTERVAL_SECONDS, jobs.check_links, threads=1)
    )
