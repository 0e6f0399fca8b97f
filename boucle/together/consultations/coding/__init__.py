"""Qualitative coding of open answers, from which the next round's items are derived."""
