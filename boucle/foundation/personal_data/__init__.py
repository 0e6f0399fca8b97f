"""The inventory of personal data, and the search, export, erasure and purges that it drives."""
