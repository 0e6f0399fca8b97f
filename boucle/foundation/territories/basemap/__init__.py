"""Self-hosted street map, rendered from an OpenStreetMap extract so that no page calls a third party.

A trace is a line or ring of one kind (street, river, wood). Tiles are SVG, with light and dark colours, stored at
`ZOOMS` in one file beside the database. Browsers enlarge them up to `MAX_ZOOM`, and media queries then reveal more
labels.
"""
