"""OGC API - Features, part 1 (core, GeoJSON and OpenAPI 3.0), for QGIS and GDAL."""
