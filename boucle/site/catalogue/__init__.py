"""A territory's open data: file downloads, a DCAT-AP catalogue, OGC API - Features and embeddable pages.

The downloads, the catalogue and the API all read the datasets in `queries`, which decides what is public.
"""
