"""The shapes of zones and of alerts. No database access."""
