"""Map layers, as zipped Shapefiles and as GeoJSON."""

import io
import json
import math
import random
import zipfile

import pyproj
import shapefile

X, Y = 848_500, 6_516_500  # Bron, in Lambert-93


def square(x=X, y=Y, side=400):
    """Clockwise, as an outer ring is."""
    return [(x, y), (x, y + side), (x + side, y + side), (x + side, y), (x, y)]


def shore(points, x=X, y=Y, radius=1200):
    """A winding ring, with a metre of noise."""
    noise = random.Random(1)
    ring = []
    for index in range(points):
        angle = -2 * math.pi * index / points
        reach = radius * (1 + math.sin(40 * angle) / 8 + math.sin(points // 200 * angle) / 100) + noise.random()
        ring.append((round(x + reach * math.cos(angle), 3), round(y + reach * math.sin(angle), 3)))
    return [*ring, ring[0]]


def members(features, name="zonage", epsg=2154, encoding="utf-8"):
    """Return the files of a layer of (rings, properties), by name."""
    files = {suffix: io.BytesIO() for suffix in ("shp", "shx", "dbf")}
    with shapefile.Writer(**files, encoding=encoding) as writer:
        for column in features[0][1]:
            writer.field(column, "C", 40)
        for rings, properties in features:
            writer.poly(rings)
            writer.record(**properties)
    written = {f"{name}.{suffix}": file.getvalue() for suffix, file in files.items()}
    if epsg:
        written[f"{name}.prj"] = pyproj.CRS(epsg).to_wkt("WKT1_ESRI").encode()
    return written


def pack(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def zipped(features, **options):
    return pack(members(features, **options))


def geojson(features, epsg=2154):
    listed = [{"properties": row, "geometry": {"type": "Polygon", "coordinates": rings}} for rings, row in features]
    crs = epsg and {"type": "name", "properties": {"name": f"urn:ogc:def:crs:EPSG::{epsg}"}}
    return json.dumps({"type": "FeatureCollection", "crs": crs, "features": listed}).encode()
