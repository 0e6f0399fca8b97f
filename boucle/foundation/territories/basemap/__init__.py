"""Self-hosted street map, rendered from an OpenStreetMap extract so that no page calls a third party.

A *trace* is one line or ring of a map feature, such as a street, a river or a wood. Tiles are SVG, with light and dark
colours. They are stored for each of `ZOOMS`, in one file beside the database. Browsers enlarge them up to `MAX_ZOOM`,
and more labels then appear.
"""
