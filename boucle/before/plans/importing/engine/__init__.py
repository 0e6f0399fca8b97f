"""Read docx, odt and PDF files into paragraphs and tables, and find their outline."""
