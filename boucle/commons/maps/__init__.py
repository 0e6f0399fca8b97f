"""Every map: SVG in pages, self-contained SVG for paper, and the interactive map's data.

A list's map has a numbered pin for each row of the current page, and clusters for the other rows.
"""
