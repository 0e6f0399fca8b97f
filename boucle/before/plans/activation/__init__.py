"""Scenarios, exercises, their activation, its board and its debrief."""
