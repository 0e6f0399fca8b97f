"""A territory's open data: its datasets as files, as a DCAT-AP catalogue and as OGC API - Features, and the iframes.

Every output reads the datasets of `queries.datasets`, so what may leave the site is decided once, in `queries`.
"""
