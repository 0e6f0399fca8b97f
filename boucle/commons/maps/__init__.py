"""Server-rendered map of any list: borders, a numbered pin per row of the page, and clusters for the rest.

It needs no JavaScript.
"""
