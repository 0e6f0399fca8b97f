"""Editable versions of a document: docx and ODT."""
