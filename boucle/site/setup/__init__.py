"""The administrator's set-up checklist and site-wide settings."""
