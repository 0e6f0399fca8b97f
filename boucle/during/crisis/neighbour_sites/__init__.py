"""Requests and loans between the communes of a group or between Boucle sites, and those sites' public data."""
