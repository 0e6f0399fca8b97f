"""Calls for interest: a service collects applications, scores them on a grid and gives each a reasoned decision."""
