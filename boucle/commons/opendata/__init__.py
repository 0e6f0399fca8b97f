"""Open data: exports, the REST API and file imports.

A *record* is a published contribution in its exported form: the columns common to all kinds, then its kind's own. An
*export* is a list page as JSON, CSV, GeoJSON or Atom, with the same rows in the same order. An *API key* lets a program
submit contributions. An *import run* processes one file and records the outcome of each row.
"""
