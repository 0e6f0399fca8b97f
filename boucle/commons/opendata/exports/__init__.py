"""Export a list page as JSON, CSV, GeoJSON or Atom: `exports.export_response(request, filter, "csv")`."""

from boucle.commons.opendata.exports.responses import FORMATS, export_response, list_export_links, parse_format

__all__ = [
    "FORMATS",
    "export_response",
    "list_export_links",
    "parse_format",
]
