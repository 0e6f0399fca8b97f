"""Helpers that `test_decrees.py` shares with other tests."""

from io import BytesIO

from pypdf import PdfReader


def read_pdf(response):
    return [" ".join(page.extract_text().split()) for page in PdfReader(BytesIO(response.content)).pages]
