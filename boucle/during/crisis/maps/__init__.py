"""The geometry, streets and drawn maps that zones, alerts and the overview share."""
