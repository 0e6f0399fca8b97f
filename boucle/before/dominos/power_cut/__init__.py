"""Test a power cut on a plan: six questions give an inventory, a timeline, tasks and a section."""
