"""Editable versions of a printed plan: docx and ODT."""
