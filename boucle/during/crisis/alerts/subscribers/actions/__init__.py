"""Actions that manage subscribers and send them alerts."""
