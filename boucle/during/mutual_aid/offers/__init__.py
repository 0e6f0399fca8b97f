"""Offers of help: what a volunteer can do, when, and how far from home."""
