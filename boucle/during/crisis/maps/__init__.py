"""The operational map: zones, their geometry and their impact."""
