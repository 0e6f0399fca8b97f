"""The room's wall dashboard, and the figures for the debrief."""
