"""Consent decisions: a proposal is clarified, objected to, amended, and decided once no objection stands."""
