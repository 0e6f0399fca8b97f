"""Export sessions and notebooks as HTML, PDF, ODT or EPUB."""
