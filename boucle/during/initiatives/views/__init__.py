"""Views of initiatives: list, fiche, proposal and private pages."""
