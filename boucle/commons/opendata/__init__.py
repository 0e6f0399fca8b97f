"""Open data: exports, the REST API and file imports.

A *record* is a published contribution as reusers read it: the shared columns, then its kind's. *Exports* are the list
page as JSON, CSV, GeoJSON or Atom, with the same filter, rows and order. With a *key*, the API also lets programs
submit and track contributions. An *import run* processes a file and records each *import row*'s outcome.
"""
