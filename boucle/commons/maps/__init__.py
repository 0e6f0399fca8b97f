"""Server-rendered maps of lists, which work without JavaScript.

A map shows the borders, a numbered pin for each row of the current page, and clusters for the other rows.
"""
