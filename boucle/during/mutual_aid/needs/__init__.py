"""Requests for help, submitted online or entered by staff during a phone call."""
