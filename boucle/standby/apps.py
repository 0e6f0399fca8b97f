from django.apps import AppConfig


class StandbyConfig(AppConfig):
    name = "boucle.standby"

    def ready(self) -> None:
        from boucle.during.crisis.open_items import queries as open_items_queries
        from boucle.during.crisis.shelters import registry as shelters_registry
        from boucle.foundation.server import events as server_events
        from boucle.standby.journals import queries
        from boucle.standby.laptop import jobs, state
        from boucle.standby.restores import actions as restores_actions

        server_events.restoring.connect(restores_actions.create_point)
        shelters_registry.ID_RESOLVERS.append(queries.find_merged_shelter_id)
        open_items_queries.SOURCE_PROVIDERS.append(queries.list_item_sources)
        if state.is_laptop():
            jobs.configure_process()
