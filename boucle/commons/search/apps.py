from django.apps import AppConfig

NIGHTLY = 24 * 60 * 60  # seconds


class SearchConfig(AppConfig):
    name = "boucle.commons.search"
    label = "search"

    def ready(self) -> None:
        from boucle.commons.search import jobs
        from boucle.commons.search.counts import actions as counts_actions
        from boucle.commons.search.counts import queries as counts_queries
        from boucle.commons.search.global_search import actions as global_search_actions
        from boucle.commons.search.global_search import alerts
        from boucle.commons.search.indexing.actions import rebuild, update
        from boucle.foundation.core import counters, page_cache
        from boucle.foundation.lifecycle import registry
        from boucle.foundation.lifecycle.enums import Verb
        from boucle.foundation.messages import registry as messages_registry
        from boucle.foundation.personal_data.events import masked

        masked.connect(update.reindex_masked)
        registry.register_facts("search", counts_actions.list_search_facts)
        registry.register_facts("visits", counts_actions.list_visit_facts)
        registry.register_job(registry.Job("index", jobs.reindex_contribution, jobs.INDEXED_VERBS))
        registry.register_job(registry.Job("alerts", jobs.record_alert_hits, frozenset({Verb.PUBLISH})))
        registry.register_periodic(
            registry.PeriodicTask("pieces of the full text", NIGHTLY, rebuild.merge_fts_segments)
        )
        registry.register_periodic(
            registry.PeriodicTask("told alerts", NIGHTLY, global_search_actions.purge_alert_hits, is_irreversible=True)
        )
        page_cache.register_revision_getter(counts_queries.get_revision)
        messages_registry.register_search_provider(
            messages_registry.SavedSearchProvider(
                alerts.describe_alert,
                alerts.build_alert_url,
                alerts.list_pending_hits,
                global_search_actions.mark_hits_notified,
            ),
        )
        counters.register(page_cache.VISITS_COUNTER, counts_actions.save_visits)
        counters.register(counts_actions.EMPTY_SEARCHES, counts_actions.save_searchers)
