"""The room's wall dashboard, and the statistics for the debrief."""
