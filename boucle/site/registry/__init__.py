"""Public navigation, staff menu and accessibility status."""
