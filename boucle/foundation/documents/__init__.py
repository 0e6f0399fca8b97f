"""Render Markdown as safe HTML, URLs as QR codes, and Typst templates as PDF.

The HTML has no scripts or styles, only the images that the page allows, and only web, email, phone and footnote links.
"""
