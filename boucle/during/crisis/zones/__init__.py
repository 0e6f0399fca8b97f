"""The operational map. It shows closed roads, flooded or evacuated zones, service outages, and their impact."""
