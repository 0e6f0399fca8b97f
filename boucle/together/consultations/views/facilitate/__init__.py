"""Facilitator's dashboard and page layout."""
