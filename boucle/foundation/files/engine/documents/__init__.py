"""Read text documents: docx, odt and plain text."""
