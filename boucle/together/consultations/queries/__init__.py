"""Consultation queries. To preserve anonymity, none of them joins a participant to a panellist."""
