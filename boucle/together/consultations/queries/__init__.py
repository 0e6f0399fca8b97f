"""Consultation queries; none returns a participant together with a panellist."""
