"""Participation at any time: consultations, and a directory of people and organisations."""
