"""The files that the sweeps' visitor uploads."""

import io
import json

from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from tests.factories import documents

PEOPLE = "Nom;Prénom;Téléphone;Courriel;Adresse;Collège\nMorel;Léa;06 39 98 00 51;lea@boucle.example;3 rue du Lac;\n"
SQUARE = [[4.87, 45.76], [4.88, 45.76], [4.88, 45.77], [4.87, 45.77], [4.87, 45.76]]


def list_likely(field):
    """Return a file of each usual kind, first those that the field says it accepts."""
    files = [build_table(PEOPLE), build_image(), build_document(), build_zone()]
    accepted = field.get("accept", "")
    return sorted(files, key=lambda file: not any(word in accepted for word in _list_type_words(file)))


def build_table(text):
    return SimpleUploadedFile("liste.csv", text.encode(), "text/csv")


def build_text(text):
    return SimpleUploadedFile("compte-rendu.txt", text.encode(), "text/plain")


def build_image():
    content = io.BytesIO()
    Image.new("RGB", (400, 300), "teal").save(content, "PNG")
    return SimpleUploadedFile("photo.png", content.getvalue(), "image/png")


def build_document():
    body = documents.paragraph("Alerter", style="Heading1"), documents.paragraph("La sirène est sur la mairie.")
    return SimpleUploadedFile("plan.docx", documents.docx(*body), "application/msword")


def build_zone():
    feature = {"type": "Feature", "properties": {}, "geometry": {"type": "Polygon", "coordinates": [SQUARE]}}
    content = json.dumps({"type": "FeatureCollection", "features": [feature]})
    return SimpleUploadedFile("zone.geojson", content.encode(), "application/geo+json")


def _list_type_words(file):
    return [file.name.rpartition(".")[2], file.content_type, file.content_type.partition("/")[0] + "/*"]
