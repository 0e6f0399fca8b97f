"""Export sessions and notebooks as HTML, PDF, docx, ODT or EPUB."""
