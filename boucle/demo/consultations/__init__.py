"""Seed the demo consultations from fictional texts, by calling the real actions under a simulated clock.

Answers are drawn with a fixed random seed. Participants' access codes are random, except two fixed codes that demo
visitors can try.
"""
