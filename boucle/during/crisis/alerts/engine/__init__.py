"""Pure computation on alerts: translated phrases, areas, texts to paste and CAP XML. No Django."""
