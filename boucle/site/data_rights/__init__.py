"""The coordinators' pages for data protection: a person's data, and the record of processing activities."""
