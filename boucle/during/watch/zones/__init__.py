"""The operational map: closed roads, flooded or evacuated zones and services that are down, with their impact."""
