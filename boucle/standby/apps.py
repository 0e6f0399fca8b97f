from django.apps import AppConfig


class StandbyConfig(AppConfig):
    name = "boucle.standby"

    def ready(self) -> None:
        from boucle.during.watch.open_items import queries as open_items_queries
        from boucle.during.watch.shelters import registry as shelters_registry
        from boucle.foundation.running import events as running_events
        from boucle.standby.journals import queries
        from boucle.standby.laptop import jobs, state
        from boucle.standby.restores import actions as restores_actions

        running_events.restoring.connect(restores_actions.create_point)
        shelters_registry.ID_RESOLVERS.append(queries.find_merged_shelter_id)
        open_items_queries.SOURCE_PROVIDERS.append(queries.list_item_sources)
        if state.is_laptop():
            jobs.configure_process()
